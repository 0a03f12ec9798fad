import { memoize } from '#core/cache/memoize.js';
import { type Cluster, ROLES } from '#core/fleet/fleet.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { MaintenanceRecord } from '#core/operations/restart-record.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDeferred } from '#core/state/lost-hosts/absence.js';
import { wasServer } from '#core/state/lost-hosts/deferred-work.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { hasOutdatedSettings } from '#core/state/restart/outdated-settings.js';
import { runsNewerVersion, runsVersion } from '#core/state/upgrade/progress.js';

// Which hosts `restart` and `upgrade` work on, and in which order. A run that begins selects them from the inventory,
// and stores them in the cluster's record. From then on, it follows that record.
//
// For example, n1 to n3 are servers, and n1 leads etcd. The agent n4 is asleep, and n5 runs the declared release
// already. An upgrade selects n2, n3, n1 and n4, and ends without n4 unless that has woken by its turn.

/** The hosts that a new run restarts, in order. */
export function selectHosts(facts: Facts, request: MaintenanceRequest): readonly HostFacts[] {
  const selected = facts.hosts.filter((host) => isSelected(facts, host, request));
  // Each restart of the etcd leader costs an election, so it is the last server.
  const isLeader = ({ name }: HostFacts): boolean => name === facts.state.observed.leader;
  const leaderLast = selected.toSorted((a, b) => Number(isLeader(a)) - Number(isLeader(b)));
  return ROLES.flatMap((role) => leaderLast.filter(({ desiredRole }) => desiredRole === role));
}

function isSelected(facts: Facts, host: HostFacts, request: MaintenanceRequest): boolean {
  // The upgrade that ends an apply downgrades no node.
  if (!needsMaintenance(host, request) || (request.followsApply && runsNewerVersion(host))) return false;
  if (request.onlyOutdated && !hasOutdatedSettings(host)) return false;
  if (request.host !== null) return host.name === request.host;
  // A restart leaves out the Headscale server. An upgrade cannot, because no agent may overtake a server, so it selects
  // that server and is refused.
  if (host.needsManualRestart) return COMMANDS[request.mode].upgrades;
  const isLostServer = host.current === null && wasServer(host) && isDeferred(facts, host);
  const awaitsInstallation = host.current !== null && host.node === null && !host.isProvisioned;
  return !isLostServer && !awaitsInstallation;
}

/** A restart has work to do on every host, and an upgrade only on those with another version. */
export function needsMaintenance(host: HostFacts, request: MaintenanceRequest): boolean {
  return !COMMANDS[request.mode].upgrades || needsUpgrade(host, request);
}

export function needsUpgrade(host: HostFacts, { mode, host: named }: MaintenanceRequest): boolean {
  // While k3s does not start, the Node shows the last release that did, and not the one that is installed.
  const isVersionInDoubt = host.name === named && host.keepsExiting;
  return COMMANDS[mode].upgrades && (isVersionInDoubt || !runsVersion(host));
}

const declaredRoles = memoize(({ hosts }: Cluster) => new Map(hosts.map(({ name, role }) => [name, role])));

/**
 * The record's pending hosts that the inventory still lists, servers first. This reads the inventory and not
 * `facts.hosts`, which lacks some hosts when a subset of the cluster is planned.
 */
export function listPendingNames({ state }: Facts, { pending }: MaintenanceRecord): readonly string[] {
  const roles = declaredRoles(state.desired.cluster);
  return ROLES.flatMap((role) => pending.filter((name) => roles.get(name) === role));
}

/**
 * The record's pending hosts, in the order of their restarts. The node in progress may be down, so it goes first. A node
 * that this run has drained keeps its turn, even if a laptop that was ahead of it has woken meanwhile.
 */
export function listUnfinishedHosts(facts: Facts, record: MaintenanceRecord): readonly HostFacts[] {
  const planned = new Map(facts.hosts.map((host) => [host.name, host]));
  const isInProgress = ({ name }: HostFacts): boolean => name === record.active?.host;
  const isDrained = (host: HostFacts): boolean => host.did('drain', 'uncordon');
  return listPendingNames(facts, record)
    .flatMap((name) => planned.get(name) ?? [])
    .toSorted(
      (a, b) => Number(isInProgress(b)) - Number(isInProgress(a)) || Number(isDrained(b)) - Number(isDrained(a)),
    );
}

/** The run goes on without an agent that does not answer or is taken out. */
export function isLeftForLater(facts: Facts, host: HostFacts): boolean {
  const active = currentMaintenance(facts)?.active;
  // The agent in progress may be silent because of its restart, so the run must not go on. A server in progress can be
  // away only if it has been replaced since.
  const isAgentInProgress = active?.host === host.name && active.member === null && !active.awaitsWorkloads;
  const isAway = isDeferred(facts, host) || (host.isTakenOut && host.desiredRole === 'agent');
  return isAway && !isAgentInProgress;
}

/**
 * Whether the run ends without this agent, which the next one finds by its version or its settings. Any other restart
 * has no such evidence, so the agent stays in its record. So it does if it awaits a second turn, and if the operator's
 * run meets anything but a machine that is asleep.
 */
export function catchesUpLater(facts: Facts, request: MaintenanceRequest, host: HostFacts): boolean {
  const isFirstTurn = !currentMaintenance(facts)?.finished.includes(host.name);
  const hasEvidence = COMMANDS[request.mode].upgrades || (request.onlyOutdated && isFirstTurn);
  if (!hasEvidence || request.host !== null || !isLeftForLater(facts, host)) return false;
  return request.followsApply === true || !(host.answersSsh || host.isTakenOut);
}
