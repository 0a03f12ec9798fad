import { compareClusters } from '../fleet/diff/compare-clusters.js';
import { projectOf } from '../fleet/diff/host-pairs.js';
import type { Fleet } from '../fleet/fleet.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import type { DesiredHost } from '../state/state.js';
import { trustsForeignCa } from '../state/trust.js';
import { clusterIn, type PlanInput } from './plan-inputs.js';

// Hosts that neither the base nor the head lists, but that may still be in the cluster: those of a commit in between,
// and those that were unreachable when they were removed.

export interface EarlierCommit {
  readonly commit: string;
  readonly fleet: Fleet;
  /** Limits the search to one inventory name. */
  readonly host?: string;
}

/** Adds the hosts of an earlier commit as leaving, unless some cluster lists their machine now. */
export function withFormerHosts(
  input: PlanInput,
  head: Fleet,
  { commit, fleet, host: only }: EarlierCommit,
): PlanInput {
  const { desired } = input;
  const earlier = clusterIn(fleet, desired.cluster, head);
  if (earlier === null || ![earlier, desired.cluster].every(({ valid, isEnabled }) => valid && isEnabled)) return input;
  const planned = desired.hosts.map(({ host }) => host);
  const machines = new Set([...planned, ...head.clusters.flatMap(({ hosts }) => hosts)].map(projectOf));
  const { leaving, changes } = compareClusters(earlier, desired.cluster);
  const former = leaving
    .filter(({ name }) => name === (only ?? name) && !planned.some((other) => other.name === name))
    .filter((host) => !machines.has(projectOf(host)))
    .map((host): DesiredHost => ({ host, leaving: true, before: host, movedAcross: null, listedAt: commit }));
  if (former.length === 0) return input;
  const removals = changes
    .filter((change) => former.some(({ host }) => host.name === change.host))
    // The line is in neither of the commits that a report refers to.
    .map((change) => ({ ...change, cause: { ...change.cause, line: null } }));
  return {
    ...input,
    desired: { ...desired, hosts: [...desired.hosts, ...former] },
    changes: [...input.changes, ...removals],
  };
}

/** Drops the former hosts that show no sign of being this cluster's. Such a machine may have another use by now. */
export function withoutStrangers(input: PlanInput, facts: Facts): PlanInput {
  const strangers = facts.hosts.filter((host) => host.entry.listedAt !== undefined && !mayBelong(facts, host));
  if (strangers.length === 0) return input;
  const names = new Set(strangers.map(({ name }) => name));
  const hosts = input.desired.hosts.filter(({ host }) => !names.has(host.name));
  return {
    ...input,
    desired: { ...input.desired, hosts },
    changes: input.changes.filter(({ host }) => !names.has(host)),
  };
}

function mayBelong(facts: Facts, host: HostFacts): boolean {
  const { nodeName } = host.host;
  const isNameTaken = facts.hosts.some(
    (other) => other.entry.listedAt === undefined && other.host.nodeName === nodeName,
  );
  // A machine that has another use by now may report any name.
  if ((nodeName !== null && isNameTaken) || facts.ties.conflicts.get(host.name)?.other) return false;
  if (host.isMember) return true;
  if (trustsForeignCa(facts, host) || facts.members.servesForeignCluster(host.name)) return false;
  if (host.node !== null) return true;
  if (host.service('agent') !== null) return host.runningRole !== null && host.current?.roleFile !== null;
  const { commits = [], removed = [] } = facts.members.record?.pending ?? {};
  const isOnRecord = commits.includes(host.entry.listedAt ?? '') || removed.some((each) => each.host === host.name);
  return isOnRecord && !facts.state.intent.forceUnreachable;
}
