import { type Cluster, ROLES } from '../../../fleet/fleet.js';
import { COMMANDS } from '../../../operations/command-properties.js';
import type { MaintenanceRecord } from '../../../operations/restart-record.js';
import type { MaintenanceRequest } from '../../../state/cluster-state.js';
import type { Facts } from '../../../state/facts.js';
import type { HostFacts } from '../../../state/host-facts.js';
import { isDeferred } from '../../../state/lost-hosts/absence.js';
import { wasServer } from '../../../state/lost-hosts/deferred-work.js';
import { memoize } from '../../../state/memoize.js';
import { currentMaintenance } from '../../../state/restart/maintenance-progress.js';
import { formatTarget, runsNewerVersion, runsVersion, targetVersionOf } from '../../../state/upgrade/progress.js';
import { namesOf } from '../../../text/lists.js';

// Which hosts a restart or an upgrade covers, and in which order.

export function needsUpgrade(host: HostFacts, { mode, host: named }: MaintenanceRequest): boolean {
  // While k3s does not start, the Node shows the last release that did, and not the one that is installed.
  const isVersionInDoubt = host.name === named && host.keepsExiting;
  return COMMANDS[mode].upgrades && (isVersionInDoubt || !runsVersion(host));
}

/** A restart covers every selected host, and an upgrade only those on another version. */
export function needsMaintenance(host: HostFacts, request: MaintenanceRequest): boolean {
  return !COMMANDS[request.mode].upgrades || needsUpgrade(host, request);
}

/** The hosts that the command covers, servers first. `named` is the host that the operator has named, if any. */
function listCoveredHosts(hosts: readonly HostFacts[], named: string | null): readonly HostFacts[] {
  const covered = named === null ? hosts : hosts.filter(({ name }) => name === named);
  return ROLES.flatMap((role) => covered.filter(({ desiredRole }) => desiredRole === role));
}

/** The hosts to restart, in order. The upgrade that ends an apply downgrades no node. */
export function selectHosts(facts: Facts, request: MaintenanceRequest): readonly HostFacts[] {
  // Each restart of the etcd leader costs an election, so it is the last server.
  const leaderRank = ({ name }: HostFacts): number => Number(name === facts.state.observed.leader);
  const leaderLast = facts.hosts.toSorted((a, b) => leaderRank(a) - leaderRank(b));
  return listCoveredHosts(leaderLast, request.host)
    .filter((host) => request.host !== null || !isLeftOutUnlessNamed(facts, host, request))
    .filter((host) => needsMaintenance(host, request) && !(request.followsApply && runsNewerVersion(host)));
}

/** A lost server, which may never return, an agent that still awaits its installation, or the Headscale server. */
function isLeftOutUnlessNamed(facts: Facts, host: HostFacts, { mode }: MaintenanceRequest): boolean {
  // No agent may overtake a server, so an upgrade cannot leave that one out. It is refused instead.
  if (host.needsManualRestart) return !COMMANDS[mode].upgrades;
  if (host.current === null) return wasServer(host) && isDeferred(facts, host);
  return host.node === null && !host.isProvisioned;
}

const declaredRoles = memoize(({ hosts }: Cluster) => new Map(hosts.map(({ name, role }) => [name, role])));

/**
 * Those of a record's `pending` hosts that the inventory still lists, servers first. This reads the inventory and not
 * `facts.hosts`, which lacks some hosts when a subset of the cluster is planned.
 */
export function stillListed({ state }: Facts, pending: readonly string[]): readonly string[] {
  const roles = declaredRoles(state.desired.cluster);
  return ROLES.flatMap((role) => pending.filter((name) => roles.get(name) === role));
}

/** The unfinished hosts, in the order of their restarts. The node in progress may be down, so it goes first. */
export function listUnfinishedHosts(facts: Facts, { pending, active }: MaintenanceRecord): readonly HostFacts[] {
  const present = new Set(namesOf(facts.hosts));
  const names = pending.filter((name) => present.has(name));
  return stillListed(facts, names)
    .flatMap((name) => facts.host(name) ?? [])
    .toSorted((a, b) => Number(b.name === active?.host) - Number(a.name === active?.host));
}

/**
 * An agent that does not answer or is taken out is left for a later run. The node in progress is not, because its
 * restart may be why it does not answer, unless it is a server that has been replaced since.
 */
export function isLeftForLater(facts: Facts, host: HostFacts): boolean {
  const isAway = isDeferred(facts, host) || (host.isTakenOut && host.desiredRole === 'agent');
  const active = currentMaintenance(facts)?.active;
  return isAway && (active?.host !== host.name || active.member !== null);
}

const targetOfCluster = memoize(({ hosts }: Cluster) => formatTarget(hosts));

/**
 * The versions that an upgrade of the `named` host, or of all hosts, installs. Like `stillListed`, this reads the
 * inventory: a subset that lacks the only agent with another version would otherwise seem to have a new target.
 */
function findTarget({ state }: Facts, named: string | null): string {
  const { cluster } = state.desired;
  return named === null ? targetOfCluster(cluster) : formatTarget(cluster.hosts.filter(({ name }) => name === named));
}

/** The fields of the record that identify an invocation. */
export function buildInvocation(
  facts: Facts,
  { mode, host, usesCommand }: Pick<MaintenanceRequest, 'mode' | 'host' | 'usesCommand'>,
): Pick<MaintenanceRecord, 'mode' | 'host' | 'target' | 'usesCommand'> {
  const target = COMMANDS[mode].upgrades ? findTarget(facts, host) : null;
  return { mode, host, usesCommand, target };
}

/**
 * Whether the request is the one that wrote the record. An upgrade may continue with or without a command, because the
 * version of each node shows the result. A restart may not, because a restart of k3s cannot stand in for a reboot.
 */
export function continuesRecord(facts: Facts, request: MaintenanceRequest, record: MaintenanceRecord): boolean {
  const { mode, host, target, usesCommand } = buildInvocation(facts, request);
  const isSameWork = COMMANDS[mode].upgrades ? target === record.target : usesCommand === record.usesCommand;
  return mode === record.mode && host === record.host && isSameWork;
}

/**
 * Whether the request is the upgrade that wrote the record, but the inventory now declares other exact releases. The
 * operator's command may be unable to replace a release that it has half installed, so it never changes its target.
 */
export function retargetsRecord(
  facts: Facts,
  request: Pick<MaintenanceRequest, 'mode' | 'host' | 'usesCommand'>,
  record: MaintenanceRecord,
): boolean {
  const { mode, host, target } = buildInvocation(facts, request);
  if (request.usesCommand || record.usesCommand) return false;
  if (mode !== record.mode || host !== record.host || target === record.target) return false;
  return listCoveredHosts(facts.hosts, host).every((each) => targetVersionOf(each) !== '');
}
