import { memoize } from '#core/cache/memoize.js';
import type { ClusterState } from './cluster-state.js';
import { hostsNamed } from './desired.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import type { NodeObservation } from './observed/cluster.js';
import type { HostObservation } from './observed/host.js';
import { known } from './observed/known.js';
import type { Observation } from './observed/observation.js';

// Cuts a cluster's state down to a subset of its hosts and their Nodes, and merges such subsets again. The planner's
// work on a subset does not depend on the number of hosts that were left out. `desired.cluster` and the cluster's
// records still list them.
//
// For example, a plan that restarts 1,000 agents simulates each restart in a subset, instead of rebuilding the facts of
// all hosts after every step.

type Servers = Observation['servers'];

/** The state of `hosts` alone. `servers` supplies the members and the records, and may be that of an earlier subset. */
export function buildSubset(whole: Facts, hosts: readonly HostFacts[], servers: Servers): ClusterState {
  const { desired, observed, intent } = whole.state;
  const names = hosts.map(({ name }) => name);
  const observations = new Map<string, HostObservation>();
  for (const { name, observation } of hosts) if (observation !== null) observations.set(name, observation);
  const nodes = new Map(nodesWithoutHost(whole));
  for (const { host, node } of hosts) if (node !== null) nodes.set(host.nodeName ?? '', node);
  // Without a finished step, the planner would take the run for a new one. The first step may be another host's.
  const first = observed.done.slice(0, 1).filter(({ host }) => !names.includes(host));
  const done = [...first, ...hosts.flatMap(({ doneSteps }) => doneSteps)];
  return {
    intent,
    desired: { ...desired, hosts: hostsNamed(desired.hosts, names) },
    observed: {
      ...observed,
      hosts: observations,
      servers: withNodes(servers, nodes),
      done,
      nodeMapping: whole.nodeMapping,
    },
  };
}

/** The whole observation, with each host and Node as the last of `subsets` that has it shows it. */
export function mergeSubsets({ state, members }: Facts, subsets: readonly Facts[]): Observation {
  const { observed } = state;
  const hosts = new Map([...observed.hosts, ...subsets.flatMap((each) => [...each.state.observed.hosts])]);
  const nodes = new Map([...(members.nodes ?? []), ...subsets.flatMap((each) => [...(each.members.nodes ?? [])])]);
  const latest = subsets.at(-1)?.state.observed ?? observed;
  return { ...latest, hosts, servers: withNodes(latest.servers, nodes), done: observed.done };
}

/** The Nodes that belong to no host of the inventory. Every subset keeps them. */
const nodesWithoutHost = memoize(({ hosts, members }: Facts) => {
  const names = new Set(hosts.map(({ host }) => host.nodeName));
  return [...(members.nodes ?? [])].filter(([name]) => !names.has(name));
});

function withNodes(servers: Servers, nodes: ReadonlyMap<string, NodeObservation>): Servers {
  return new Map(
    [...servers].map(([name, each]) => [name, each.nodes.kind === 'known' ? { ...each, nodes: known(nodes) } : each]),
  );
}
