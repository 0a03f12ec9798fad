import type { Host } from '../../fleet/fleet.js';
import type { ClusterState } from '../cluster-state.js';
import { type Desired, type DesiredHost, isOrWasServer } from '../desired.js';
import { memoize } from '../memoize.js';
import type { NameConflict, NodeMapping } from '../observed/observation.js';
import { findNameConflict } from './conflict-rules.js';
import { type ManagedCluster, NameSources } from './sources.js';

// Maps each host to its Node and its etcd member, both of which go by the node name. No other code may decide that.
//
// The inventory rarely declares that name, so it comes from the host, which can be wrong. A reported name is used only
// if no other host has a better right to it, and a second source agrees: the inventory name, the address of the member
// or the Node, or the node password. Otherwise the host has a name conflict, and its report is not used. The name of a
// host that cannot be asked is inferred from the inventory and the cluster.
//
// For example, the agent n4 is cloned from n3 and reports the name n3. If that were believed, n4 would be an agent with
// an etcd member, and an apply would remove the member of the healthy n3.

/** Kubernetes accepts no longer name, and a host may report any text. */
export const MAX_NAME_LENGTH = 253;

type Names = NodeMapping['names'];

// --- Live runs

/** The names as declared or reported, before any check. They serve to find the managed cluster. */
export function listUncheckedNames({ desired, observed }: ClusterState): Names {
  return new Map(
    desired.hosts.map(({ host }) => {
      const observation = observed.hosts.get(host.name);
      const reported = observation?.kind === 'reached' ? observation.nodeName : null;
      return [host.name, host.nodeName ?? reported];
    }),
  );
}

export function mapHostsToNodes(state: ClusterState, cluster: ManagedCluster): NodeMapping {
  const sources = new NameSources(state, cluster, listUncheckedNames(state));
  const conflicts = new Map<string, NameConflict>();
  for (const entry of state.desired.hosts) {
    const conflict = findNameConflict(sources, entry);
    if (conflict !== null) conflicts.set(entry.host.name, conflict);
  }

  const checked = new Map<string, string | null>();
  for (const entry of state.desired.hosts) {
    const { name, nodeName: declared } = entry.host;
    checked.set(name, conflicts.has(name) ? declared : sources.uncheckedNameOf(entry));
  }

  const inferred = inferMissingNames(sources, { names: checked, conflicts });
  return { names: new Map([...checked, ...inferred]), conflicts };
}

/** The names of the hosts that could not be asked. A host gets one only if no other host has it or would get it too. */
function inferMissingNames(sources: NameSources, checked: NodeMapping): Names {
  const { desired, observed } = sources.state;
  const unasked = desired.hosts.filter((entry) => {
    const observation = observed.hosts.get(entry.host.name);
    // A host whose Docker engine is down may be as unable to report its name as one that does not answer.
    const isUnavailable = observation?.kind === 'unreachable' || observation?.engine !== undefined;
    return isUnavailable && sources.uncheckedNameOf(entry) === null;
  });
  if (unasked.length === 0) return new Map();

  const usedNames = new Set(checked.names.values());
  const areAllMembersMapped = sources.cluster.all.every(({ nodeName }) => usedNames.has(nodeName));
  const deadServer = checked.conflicts.size === 0 ? findDeadServerByElimination(sources) : null;
  const guessName = (entry: DesiredHost): string | null => {
    if (entry === deadServer?.entry) return deadServer.node;
    const likeliest = sources.likeliestNodeOf(entry);
    if (likeliest !== undefined) return likeliest;
    // An etcd member that matches no host may belong to this one, whose assumed name is then uncertain.
    if (!areAllMembersMapped) return null;
    return assumeMapping(desired).names.get(entry.host.name) ?? null;
  };

  const inferred = new Map<string, string | null>();
  for (const [node, [entry, ...others]] of Map.groupBy(unasked, guessName)) {
    if (entry !== undefined && others.length === 0 && !usedNames.has(node)) inferred.set(entry.host.name, node);
  }
  return inferred;
}

/**
 * On a mesh VPN, the inventory may have neither the name nor the address of a server that has died. It is still certain
 * which node that was, if the cluster has one server that is down and matches no host, and only one host may be that
 * one.
 */
function findDeadServerByElimination(
  sources: NameSources,
): { readonly entry: DesiredHost; readonly node: string } | null {
  const { hosts, cluster } = sources.state.desired;
  const { all: members, nodes, record } = sources.cluster;
  // An inventory without a bootstrap server lists only a part of the cluster.
  if (nodes === null || cluster.bootstrap === null) return null;
  const nodeOf = (entry: DesiredHost): string | undefined =>
    sources.uncheckedNameOf(entry) ?? sources.likeliestNodeOf(entry);
  const mapped = new Set(hosts.map(nodeOf));

  let unmapped = members.flatMap(({ nodeName }) => nodeName ?? []).filter((name) => !mapped.has(name));
  let deferred: readonly string[] = [];
  if (unmapped.length === 0) {
    // The member may have been removed already. Its Node outlasts it, and has to be deleted next.
    unmapped = [...nodes].filter(([name, each]) => each.hasServerMetadata && !mapped.has(name)).map(([name]) => name);
    // Once the replacement has been applied, only the apply record shows that the host was a server.
    deferred = record?.pending?.deferred ?? [];
  }
  const [node, ...otherNodes] = unmapped;
  if (node === undefined || otherNodes.length > 0) return null;

  const isDeferred = ({ host }: DesiredHost): boolean => deferred.includes(host.name);
  const mayBeThatServer = (each: DesiredHost): boolean =>
    nodeOf(each) === undefined && (each.before === null || isOrWasServer(each) || isDeferred(each));
  const [entry, ...otherHosts] = hosts.filter(mayBeThatServer);
  if (entry === undefined || otherHosts.length > 0) return null;

  const wasServer = (entry.before ?? entry.host).role === 'server' || isDeferred(entry);
  return wasServer && nodes.get(node)?.ready !== true ? { entry, node } : null;
}

// --- Offline plans

/** The node name to use for a host that was not observed. */
export function assumedNodeName(host: Host): string {
  return host.nodeName ?? host.name;
}

/** The names in an offline plan depend only on the inventory, so they are the same at every step. */
export const assumeMapping = memoize(({ hosts }: Desired): NodeMapping => {
  const namesAtBase = new Set(hosts.flatMap(({ before }) => (before === null ? [] : assumedNodeName(before))));
  const assumeName = ({ host, before }: DesiredHost): string => {
    if (host.nodeName !== null) return host.nodeName;
    if (before !== null) return assumedNodeName(before);
    // An added host may reuse the inventory name of one that leaves.
    return namesAtBase.has(host.name) ? `${host.name} (new)` : host.name;
  };
  return { names: new Map(hosts.map((entry) => [entry.host.name, assumeName(entry)])), conflicts: new Map() };
});

// --- Using the result

/** The state with each host's `nodeName` set from `names`. */
export function withNodeNames(state: ClusterState, names: Names): ClusterState {
  return { ...state, desired: applyNames(names)(state.desired) };
}

/** A plan asks for this at each of its steps, so the result is kept for each pair of arguments. */
const applyNames = memoize((names: Names) =>
  memoize((desired: Desired): Desired => {
    const hosts = desired.hosts.map((entry) => {
      const nodeName = names.get(entry.host.name) ?? null;
      return { ...entry, host: { ...entry.host, nodeName } };
    });
    return { ...desired, hosts };
  }),
);
