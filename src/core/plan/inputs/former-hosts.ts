import { compareClusters } from '#core/fleet/diff/compare-clusters.js';
import { projectOf } from '#core/fleet/diff/host-pairs.js';
import { allHosts, type Fleet } from '#core/fleet/fleet.js';
import { trustsForeignCa } from '#core/state/certificates/foreign-ca.js';
import type { DesiredHost } from '#core/state/desired.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { namesOf } from '#core/text/lists.js';
import { findClusterAtBase, type PlanInput } from './plan-inputs.js';

// A former host is one that neither the base nor the head lists, but that may still be in the cluster. Either a commit
// in between listed it, or it was unreachable when it was removed. It is planned as a host that leaves.
//
// For example, one commit adds n5, its apply fails half way, and the next commit reverts it. The inventory is as
// before, but n5 may be running k3s.

export interface EarlierCommit {
  readonly commit: string;
  readonly fleet: Fleet;
  /** Limits the search to one inventory name. */
  readonly host?: string;
}

/** Adds the hosts of an earlier commit as leaving, unless some cluster lists their machine at the head. */
export function withFormerHosts(input: PlanInput, head: Fleet, earlier: EarlierCommit): PlanInput {
  const { desired } = input;
  const earlierCluster = findClusterAtBase(earlier.fleet, desired.cluster, head);
  if (earlierCluster === null) return input;
  if (![earlierCluster, desired.cluster].every(({ valid, isEnabled }) => valid && isEnabled)) return input;

  const planned = desired.hosts.map(({ host }) => host);
  const listedMachines = new Set([...planned, ...allHosts(head)].map(projectOf));
  const { leaving, changes } = compareClusters(earlierCluster, desired.cluster);
  const former = leaving
    .filter(({ name }) => earlier.host === undefined || name === earlier.host)
    .filter((host) => !planned.some(({ name }) => name === host.name) && !listedMachines.has(projectOf(host)))
    .map((host): DesiredHost => ({ host, leaving: true, before: host, movedAcross: null, listedAt: earlier.commit }));
  if (former.length === 0) return input;

  const removals = changes
    .filter((change) => former.some(({ host }) => host.name === change.host))
    // The host's line is in neither of the commits that a report refers to.
    .map((change) => ({ ...change, cause: { ...change.cause, line: null } }));
  return {
    ...input,
    desired: { ...desired, hosts: [...desired.hosts, ...former] },
    changes: [...input.changes, ...removals],
  };
}

/** Drops the former hosts that show no sign of being this cluster's. Such a machine may have another use by now. */
export function withoutUnrelatedFormerHosts(input: PlanInput, facts: Facts): PlanInput {
  const unrelated = facts.hosts.filter((host) => host.entry.listedAt !== undefined && !mayBelongToCluster(facts, host));
  if (unrelated.length === 0) return input;
  const names = new Set(namesOf(unrelated));
  const hosts = input.desired.hosts.filter(({ host }) => !names.has(host.name));
  const forgotten = unrelated.filter((host) => host.observation?.kind === 'unreachable' && isOnRecord(facts, host));
  return {
    ...input,
    forgottenHosts: facts.state.intent.forceUnreachable ? namesOf(forgotten) : [],
    desired: { ...input.desired, hosts },
    changes: input.changes.filter(({ host }) => !names.has(host)),
  };
}

/**
 * The strongest evidence decides: the etcd member, then the CA and the Node, then the host's files, then the record.
 */
function mayBelongToCluster(facts: Facts, host: HostFacts): boolean {
  const { nodeName } = host.host;
  // A machine that has another use by now may report any node name. If a listed host has that name, the member and the
  // Node of that name are the listed host's.
  const isNameTaken =
    nodeName !== null &&
    facts.hosts.some((other) => other.entry.listedAt === undefined && other.host.nodeName === nodeName);
  if (isNameTaken || facts.nodeMapping.conflicts.get(host.name)?.other) return false;

  if (host.isMember) return true;
  if (trustsForeignCa(facts, host) || facts.members.servesForeignCluster(host.name)) return false;
  if (host.node !== null) return true;

  // A host that could be inspected counts only if it runs k3s, and has a role file.
  const wasInspected = host.service('agent') !== null;
  if (wasInspected) return host.runningRole !== null && host.hasRoleFile;

  // Any other counts if an unfinished apply may have changed it, until the operator gives it up.
  return isOnRecord(facts, host) && !facts.state.intent.forceUnreachable;
}

function isOnRecord(facts: Facts, host: HostFacts): boolean {
  const { commits = [], removed = [] } = facts.members.record?.pending ?? {};
  return commits.includes(host.entry.listedAt ?? '') || removed.some((each) => each.host === host.name);
}
