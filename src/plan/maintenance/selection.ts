import { type Cluster, ROLES } from '../../fleet/fleet.js';
import { parseK3sVersion } from '../../fleet/k3s-version.js';
import { COMMANDS } from '../../operations/command-properties.js';
import type { MaintenanceRecord } from '../../operations/maintenance-record.js';
import { isDeferred } from '../../state/absence.js';
import { wasServer } from '../../state/deferred-work.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { maintenanceOf } from '../../state/maintenance.js';
import type { MaintenanceRequest } from '../../state/maintenance-request.js';
import { memoize } from '../../state/memoize.js';
import { namesOf } from '../../text/lists.js';
import { runsVersion } from '../turn/checks.js';

// Which hosts a restart or an upgrade covers, and in which order.

/** Null unless the inventory declares an exact release. */
export function targetOf({ host }: HostFacts): string | null {
  return parseK3sVersion(host.k3sVersion?.text ?? '')?.text ?? null;
}

export function needsUpgrade(host: HostFacts, { mode }: MaintenanceRequest): boolean {
  return COMMANDS[mode].upgrades && !runsVersion(host, targetOf(host));
}

export function needsMaintenance(host: HostFacts, request: MaintenanceRequest): boolean {
  return !COMMANDS[request.mode].upgrades || needsUpgrade(host, request);
}

function serversFirst(hosts: readonly HostFacts[], only: string | null): readonly HostFacts[] {
  const named = hosts.filter(({ name }) => name === (only ?? name));
  return ROLES.flatMap((role) => named.filter(({ desiredRole }) => desiredRole === role));
}

/**
 * An agent that still awaits its installation is left out unless it is named, and so is a lost server, which may never
 * return. Each restart of the etcd leader costs an election, so it is the last server.
 */
export function selectHosts(facts: Facts, request: MaintenanceRequest): readonly HostFacts[] {
  const { hosts, state } = facts;
  const isLeftOut = (host: HostFacts): boolean =>
    host.current === null ? wasServer(host) && isDeferred(facts, host) : host.node === null && !host.isProvisioned;
  const isLeader = ({ name }: HostFacts): number => Number(name === state.observed.leader);
  return serversFirst(
    hosts.toSorted((a, b) => isLeader(a) - isLeader(b)),
    request.host,
  )
    .filter((host) => request.host !== null || !isLeftOut(host))
    .filter((host) => needsMaintenance(host, request));
}

const declaredRoles = memoize(({ hosts }: Cluster) => new Map(hosts.map(({ name, role }) => [name, role])));

/** Those of a record's `pending` hosts that the inventory still lists, servers first. An excerpt may lack some of them. */
export function stillListed({ state }: Facts, pending: readonly string[]): readonly string[] {
  const roles = declaredRoles(state.desired.cluster);
  return ROLES.flatMap((role) => pending.filter((name) => roles.get(name) === role));
}

/** The unfinished hosts in the order of their turns. The active one may be down, so it goes first. */
export function queueOf(facts: Facts, { pending, active }: MaintenanceRecord): readonly HostFacts[] {
  const present = new Set(namesOf(facts.hosts));
  const names = pending.filter((name) => present.has(name));
  return stillListed(facts, names)
    .flatMap((name) => facts.host(name) ?? [])
    .toSorted((a, b) => Number(b.name === active?.host) - Number(a.name === active?.host));
}

/** An agent that sleeps or is taken out is left for a later run, unless its own restart may be why it does not answer. */
export function isLeftForLater(facts: Facts, host: HostFacts): boolean {
  const isAway = isDeferred(facts, host) || (host.isTakenOut && host.desiredRole === 'agent');
  return isAway && maintenanceOf(facts)?.active?.host !== host.name;
}

/** The fields of the record that identify an invocation. */
export function invocationOf(
  facts: Facts,
  { mode, host, usesCommand }: MaintenanceRequest,
): Pick<MaintenanceRecord, 'mode' | 'host' | 'target' | 'usesCommand'> {
  const versions = new Set(serversFirst(facts.hosts, host).map((each) => each.host.k3sVersion?.text));
  return { mode, host, usesCommand, target: COMMANDS[mode].upgrades ? [...versions].sort().join(', ') : null };
}

/** An upgrade may change its means, because its result is checked. A restart cannot stand in for a reboot. */
export function continuesRecord(facts: Facts, request: MaintenanceRequest, record: MaintenanceRecord): boolean {
  const { mode, host, target, usesCommand } = invocationOf(facts, request);
  const isSameWork = COMMANDS[mode].upgrades ? target === record.target : usesCommand === record.usesCommand;
  return mode === record.mode && host === record.host && isSameWork;
}
