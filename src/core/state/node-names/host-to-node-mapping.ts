import { memoize } from '#core/cache/memoize.js';
import type { Host } from '#core/fleet/fleet.js';
import type { ClusterState } from '../cluster-state.js';
import type { Desired, DesiredHost } from '../desired.js';
import type { NameConflict, NodeMapping } from '../observed/observation.js';
import { findNameConflict } from './conflict-rules.js';
import { findDeadServerByElimination } from './dead-server.js';
import { type ManagedCluster, NameSources } from './sources.js';

// Maps each host to its Node and its etcd member, both of which go by the node name. No other code may decide that.
//
// The inventory rarely declares that name, so it comes from the host, which can be wrong. conflict-rules.ts checks each
// reported name. If a rule objects, as when another host has a better right to the name, the host has a name conflict
// and its report is not used. The name of a host that cannot be asked is inferred from the inventory and the cluster.
//
// A reported name that an existing Node or etcd member has must also be confirmed, usually by a second source: the
// inventory name, the address of the member or the Node, or the node password. confirmation.ts has the full list.
// Confirmation is skipped for a name that the cluster does not have, and in an outage, when no Nodes can be listed.
//
// For example, the agent n4 is cloned from n3 and reports the name n3. If that were believed, n4 would be an agent with
// an etcd member, and an apply would remove the member of the healthy n3.

/** The node name of each host, by inventory name. It is null if it is unknown or cannot be believed. */
type Names = NodeMapping['names'];

// --- Live runs

/** The names as declared or reported, before any check. */
export function listUncheckedNames({ desired, observed }: ClusterState): Names {
  return new Map(
    desired.hosts.map(({ host }) => {
      const observation = observed.hosts.get(host.name);
      const reported = observation?.kind === 'reached' ? observation.nodeName : null;
      return [host.name, host.nodeName ?? reported];
    }),
  );
}

/** Checks every reported name, and then infers the names of the hosts that could not be asked. */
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
    // A conflict discards only the host's report. A name that the inventory declares still holds.
    checked.set(name, conflicts.has(name) ? declared : sources.uncheckedNameOf(entry));
  }

  const inferred = inferMissingNames(sources, { names: checked, conflicts });
  return { names: new Map([...checked, ...inferred]), conflicts };
}

/** The names of the hosts that could not be asked. A host for which no name is safe to assume is left out. */
function inferMissingNames(sources: NameSources, checked: NodeMapping): Names {
  const unasked = sources.hostsWithoutName().filter((entry) => isUnavailable(sources.state, entry));
  if (unasked.length === 0) return new Map();

  const usedNames = new Set(checked.names.values());
  const areAllMembersMapped = sources.members.every(({ nodeName }) => usedNames.has(nodeName));
  // Elimination relies on the names of all other hosts, so a single conflict rules it out.
  const deadServer = checked.conflicts.size === 0 ? findDeadServerByElimination(sources) : null;

  const guessName = (entry: DesiredHost): string | null => {
    // 1. The host is the only server without a node, and one server node has no host.
    if (entry === deadServer?.entry) return deadServer.node;
    // 2. The host's address or inventory name matches a node.
    const matchingNode = sources.likeliestNodeOf(entry);
    if (matchingNode !== undefined) return matchingNode;
    // 3. Assume the inventory name, as an offline plan does. That is unsafe while an etcd member has no host, because
    // the member may be this host's under another name.
    if (!areAllMembersMapped) return null;
    return assumeMapping(sources.state.desired).names.get(entry.host.name) ?? null;
  };

  const inferred = new Map<string, string | null>();
  for (const [guess, hosts] of Map.groupBy(unasked, guessName)) {
    const isContested = hosts.length > 1 || usedNames.has(guess);
    if (guess === null || isContested) continue;
    for (const { host } of hosts) inferred.set(host.name, guess);
  }
  return inferred;
}

/** The host does not answer, or its Docker engine is down, which can hide its node name just as well. */
function isUnavailable({ observed }: ClusterState, { host }: DesiredHost): boolean {
  const observation = observed.hosts.get(host.name);
  const isEngineDown = observation?.kind === 'reached' && observation.engine !== undefined;
  return observation?.kind === 'unreachable' || isEngineDown;
}

// --- Offline plans

/** The node name to use for a host that was not observed. */
export function assumedNodeName(host: Host): string {
  return host.nodeName ?? host.name;
}

/** The names in an offline plan depend only on the inventory, so they are the same at every step. */
export const assumeMapping = memoize(({ hosts }: Desired): NodeMapping => {
  const namesBeforeEdit = new Set(hosts.flatMap(({ before }) => (before === null ? [] : assumedNodeName(before))));
  const assumeName = ({ host, before }: DesiredHost): string => {
    if (host.nodeName !== null) return host.nodeName;
    if (before !== null) return assumedNodeName(before);
    // The edit adds this host. If an existing host has that node name, the suffix keeps the two apart.
    return namesBeforeEdit.has(host.name) ? `${host.name} (new)` : host.name;
  };
  return { names: new Map(hosts.map((entry) => [entry.host.name, assumeName(entry)])), conflicts: new Map() };
});

// --- Using the result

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
