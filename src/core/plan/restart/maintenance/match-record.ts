import { memoize } from '#core/cache/memoize.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import { isRecordOf, type MaintenanceRecord } from '#core/operations/restart-record.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { formatTarget, runsOlderVersion, targetVersionOf } from '#core/state/upgrade/progress.js';

// Whether a run may take over the record of an unfinished restart or upgrade.
//
// For example, `upgrade` to v1.36.2 has stopped at n2. The same command *continues* that record. Once the inventory
// declares v1.36.3, it *retargets* the record, and starts over. `restart` and `upgrade n3` do neither.

/** What the operator has asked for. A record has these fields too, so it can stand for the run that wrote it. */
type Invocation = Pick<MaintenanceRequest, 'mode' | 'host' | 'usesCommand' | 'onlyOutdated'>;

const targetOfCluster = memoize(({ hosts }: Cluster) => formatTarget(hosts));

/**
 * The versions that the invocation would install now; null for a restart. This reads the inventory, because a planned
 * subset that lacks the only agent with another version would seem to have a new target.
 */
export function findTarget({ state }: Facts, { mode, host }: Invocation): string | null {
  if (!COMMANDS[mode].upgrades) return null;
  const { cluster } = state.desired;
  return host === null ? targetOfCluster(cluster) : formatTarget(cluster.hosts.filter(({ name }) => name === host));
}

/**
 * An upgrade may continue with or without the operator's command, because the version of each node shows the result. A
 * restart may not, because a restart of k3s cannot stand in for a reboot. Nor may it leave out a recorded node because
 * that node has the declared settings.
 */
export function continuesRecord(facts: Facts, request: Invocation, record: MaintenanceRecord): boolean {
  if (!isRecordOf(record, request)) return false;
  if (COMMANDS[request.mode].upgrades) return findTarget(facts, request) === record.target;
  return request.usesCommand === record.usesCommand && (!request.onlyOutdated || record.onlyOutdated === true);
}

/**
 * Whether this run continues the recorded restart, but has to select its nodes again. A playbook has given the
 * finished nodes the settings of another commit, and any commit or playbook run can change which nodes are outdated.
 */
export function renewsRecord(facts: Facts): boolean {
  const [request, record] = [facts.state.intent.maintenance, currentMaintenance(facts)];
  if (request === undefined || record?.target !== null || !continuesRecord(facts, request, record)) return false;
  const runsPlaybook = request.allowsUnchanged || Boolean(request.ansibleRun?.playbooks.length);
  return record.onlyOutdated === true || (runsPlaybook && record.commit !== facts.state.intent.head);
}

/** Whether the request is the upgrade that wrote the record, but the inventory now declares other exact releases. */
export function retargetsRecord(facts: Facts, request: Invocation, record: MaintenanceRecord): boolean {
  // The operator's command may be unable to replace a release that it has half installed.
  if (request.usesCommand || record.usesCommand) return false;
  if (!isRecordOf(record, request) || findTarget(facts, request) === record.target) return false;
  const covered = facts.hosts.filter(({ name }) => request.host === null || name === request.host);
  return covered.every((host) => host.entry.leaving || targetVersionOf(host) !== '');
}

/**
 * Whether the request is an upgrade that does the rest of the recorded restart: only agents remain, as when a laptop
 * was asleep, and each of them needs the new release.
 */
export function replacesRestart(facts: Facts, request: Invocation, record: MaintenanceRecord): boolean {
  if (!COMMANDS[request.mode].upgrades || request.host !== null) return false;
  if (record.target !== null || record.usesCommand || record.active !== null) return false;
  const pending = record.pending.flatMap((name) => facts.host(name) ?? []);
  return pending.length > 0 && pending.every((host) => host.desiredRole === 'agent' && runsOlderVersion(host));
}
