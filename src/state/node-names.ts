import type { Host } from '../fleet/fleet.js';
import { isOrWasServer } from './host-index.js';
import { memoize } from './memoize.js';
import { Claims, type ManagedCluster } from './name-claims.js';
import type { NodeTies } from './observation.js';
import type { ClusterState, Desired, DesiredHost } from './state.js';

// Ties each host to its Node and its etcd member, both of which go by the node name. No other code may decide that.
//
// The inventory rarely declares that name, so it comes from the host, which can be wrong. A reported name is used only if
// no other host reports it, and a second source agrees: the inventory name, the address of the member or the Node, or the
// node password. Otherwise the host has a conflict, and no name.
//
// For example, the agent n4 is cloned from n3 and reports the name n3. If that were believed, n4 would be an agent with
// an etcd member, and an apply would remove the member of the healthy n3.

/** Kubernetes accepts no longer name, and a host may report any text. */
export const MAX_NAME_LENGTH = 253;

/** The node name to use for a host that was not observed. */
export function assumedNodeName(host: Host): string {
  return host.nodeName ?? host.name;
}

/** An added host may reuse the inventory name of one that leaves. */
const assumedNames = memoize(({ hosts }: Desired): ReadonlyMap<string, string> => {
  const taken = new Set(hosts.flatMap(({ before }) => (before === null ? [] : assumedNodeName(before))));
  const assumed = ({ host, before }: DesiredHost): string =>
    before !== null ? assumedNodeName(before) : taken.has(host.name) ? `${host.name} (new)` : host.name;
  return new Map(hosts.map((entry) => [entry.host.name, entry.host.nodeName ?? assumed(entry)]));
});

/** The names in an offline plan depend only on the inventory, so they are the same at every step. */
export const assumedTies = memoize(
  (desired: Desired): NodeTies => ({ names: assumedNames(desired), conflicts: new Map() }),
);

/** The names as declared or reported, before any check. They serve only to find the managed cluster. */
export function claimedNames({ desired, observed }: ClusterState): NodeTies['names'] {
  return new Map(
    desired.hosts.map(({ host }) => {
      const observation = observed.hosts.get(host.name);
      return [host.name, host.nodeName ?? (observation?.kind === 'reached' ? observation.nodeName : null)];
    }),
  );
}

const namedStates = memoize((_: NodeTies['names']) => new WeakMap<Desired, Desired>());

/** A plan asks for this at each of its steps, so the result is kept. */
export function withNodeNames(state: ClusterState, names: NodeTies['names']): ClusterState {
  const { desired } = state;
  const named = (entry: DesiredHost): DesiredHost => ({
    ...entry,
    host: { ...entry.host, nodeName: names.get(entry.host.name) ?? null },
  });
  const result = namedStates(names).get(desired) ?? { ...desired, hosts: desired.hosts.map(named) };
  namedStates(names).set(desired, result);
  return { ...state, desired: result };
}

export function tieHosts(state: ClusterState, cluster: ManagedCluster): NodeTies {
  const claims = new Claims(state, cluster, claimedNames(state));
  const conflicts = new Map(
    state.desired.hosts.flatMap((entry) => {
      const conflict = claims.conflictOf(entry);
      return conflict === null ? [] : [[entry.host.name, conflict] as const];
    }),
  );
  const names = new Map(
    state.desired.hosts.map((entry) => {
      const { name, nodeName } = entry.host;
      return [name, conflicts.has(name) ? nodeName : claims.nameOf(entry)];
    }),
  );
  const used = new Set(names.values());
  const isMemberListTied = cluster.all.every(({ nodeName }) => used.has(nodeName));
  // A host whose Docker engine is down may be as unable to report its name as one that does not answer.
  const unreachable = state.desired.hosts.filter((entry) => {
    const observation = state.observed.hosts.get(entry.host.name);
    return claims.nameOf(entry) === null && (observation?.kind === 'unreachable' || observation?.engine !== undefined);
  });
  const lost =
    conflicts.size === 0 && unreachable.length > 0
      ? findLostServer(state.desired, cluster, (entry) => claims.nameOf(entry) ?? claims.likeliestFor(entry))
      : null;
  // An etcd member that matches no host may belong to an unreachable one, whose assumed name is then uncertain.
  const likeliest = (entry: DesiredHost): string | null =>
    (entry === lost?.entry ? lost.node : claims.likeliestFor(entry)) ??
    (isMemberListTied ? (assumedNames(state.desired).get(entry.host.name) ?? null) : null);
  for (const [name, [entry, ...others]] of Map.groupBy(unreachable, likeliest))
    if (entry !== undefined && others.length === 0 && !used.has(name)) names.set(entry.host.name, name);
  return { names, conflicts };
}

/**
 * On a mesh, the inventory may have neither the name nor the address of a server that has died. It is still certain which
 * node that was, if the cluster has one server that is down and matches no host, and no other host may be that one.
 */
function findLostServer(
  { hosts, cluster }: Desired,
  { all: members, nodes, record }: ManagedCluster,
  nameOf: (entry: DesiredHost) => string | undefined,
): { readonly entry: DesiredHost; readonly node: string } | null {
  // An inventory without a bootstrap server lists only a part of the cluster.
  if (nodes === null || cluster.bootstrap === null) return null;
  const tied = new Set(hosts.map(nameOf));
  const untiedMembers = members.flatMap(({ nodeName }) => (nodeName === null || tied.has(nodeName) ? [] : nodeName));
  // The Node outlasts the member, and has to be deleted next.
  const untiedNodes = [...nodes].flatMap(([name, each]) => (each.hasServerMetadata && !tied.has(name) ? name : []));
  const [node, ...otherNodes] = untiedMembers.length > 0 ? untiedMembers : untiedNodes;
  // Once the replacement has been applied, only the record shows that the host was the server whose member is gone.
  const deferred = untiedMembers.length > 0 ? [] : (record?.pending?.deferred ?? []);
  const isDeferred = ({ host }: DesiredHost): boolean => deferred.includes(host.name);
  const [entry, ...otherHosts] = hosts.filter(
    (each) => nameOf(each) === undefined && (each.before === null || isOrWasServer(each) || isDeferred(each)),
  );
  if (node === undefined || entry === undefined || otherNodes.length + otherHosts.length > 0) return null;
  const wasServer = (entry.before ?? entry.host).role === 'server' || isDeferred(entry);
  return wasServer && nodes.get(node)?.ready !== true ? { entry, node } : null;
}
