import { isOlderThan, minorReleaseOf, oldestOf, versionsDiffer } from '#core/fleet/k3s-version.js';
import { spellForInventory } from '#core/fleet/tools/advice.js';
import { toolOf } from '#core/fleet/tools/tools.js';
import { BACKUPS, mayGoBackInPlace } from '#core/fleet/upgrade/upgrade-path.js';
import { manualLink } from '#core/messages/manual.js';
import { byFrontEnd, withIgnoredChecks } from '#core/messages/option-names.js';
import type { Note } from '#core/operations/refusal.js';
import {
  APPLY,
  MANUAL,
  type MaintenanceCommand,
  quoteCommands,
  type Remedy,
  remedyOf,
} from '#core/operations/remedy.js';
import type { MaintenanceRecord } from '#core/operations/restart-record.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listReleases } from '#core/state/observed/last-applied-record.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import {
  findFailedNode,
  findNodeAwaitingWorkloads,
  findUnstartedRelease,
  hasFailedTrial,
  isDown,
  isHalted,
  listTriedReleases,
  runsVersion,
  targetVersionOf,
  upgradesOnApply,
} from '#core/state/upgrade/progress.js';
import { recordedWayBack } from '#core/state/upgrade/way-back.js';
import { formatList, namesOf } from '#core/text/lists.js';
import { formatAge, formatTime } from '#core/text/time.js';
import { hostBlocker } from '../../rules/host-blockers.js';
import { checkRole } from '../node-restart-checks.js';
import { isSafeToRollBack } from './roll-back.js';
import { listUnfinishedHosts } from './select-hosts.js';

// The advice on giving up a k3s release whose upgrade has not finished. It names the way that loses least:
// - If the release does not start on an agent, the unfinished agents alone go back, and the servers keep it.
// - If a patch release has failed on a server, or has broken pods, all nodes go back in place.
// - If a server has run a new minor release, the operator restores a backup, or declares a later release with a fix.
//
// For example, v1.36.2 works on the servers, but crashes on the agent n4. Reverting the commit would need a restore,
// because v1.35.6 may be unable to read the datastore now. So the advice is to declare v1.35.6 for n4 only.
//
// A *clause* is an instruction in lower case, which the caller puts after words such as "To go back,".

const GO_BACK = 'docs/trouble/upgrade-problems.md#go-back';

export interface RecordAdvice {
  readonly text: string;
  readonly remedy: Remedy;
}

/** The release that each host is to run in the end. Empty for a host that keeps its release. */
type Goal = (host: HostFacts) => string;

/** A clause for the edit that gives the whole cluster this version. */
export function declareAgain({ host }: HostFacts, version: string): string {
  return `declare ${spellForInventory(host, version)} again`;
}

/** A clause for the edit that gives only these hosts the version. */
export function declareAgainFor(hosts: readonly [HostFacts, ...HostFacts[]], version: string): string {
  const [first] = hosts;
  const variable = first.host.k3sVersion?.variable ?? toolOf(first.host).versionVariable;
  return `${declareAgain(first, version)} for ${formatList(namesOf(hosts), hosts.length)} only (as the host variable ${variable})`;
}

/**
 * A clause for the edit and the commands that take back a release which is still declared. `broken` is a host on which
 * the release is seen to break pods.
 */
export function describeWayBack(
  facts: Facts,
  record: MaintenanceRecord | null,
  upgrade: MaintenanceCommand,
  broken?: HostFacts,
): string {
  const unfinished = record === null ? [] : listUnfinishedHosts(facts, record);
  const failed = broken ?? findFailedNode(facts) ?? unfinished[0];
  const previous = failed && findPreviousVersion(facts, record ?? { active: null, target: failed.nodeVersion }, failed);
  // Only the operator knows whether their command can install an older release.
  if (!failed || !previous || record?.usesCommand) return `see ${manualLink(GO_BACK)}.`;

  // The hosts that still wait would get the release next, so the edit has to cover them too.
  let affected = [failed, ...unfinished];
  if (!hasFailedTrial(failed) && (broken !== undefined || findNodeAwaitingWorkloads(facts) !== undefined)) {
    // Pods move, so any node that this upgrade has finished may break them. Servers stay only to avoid a restore.
    const upgraded = facts.hosts.filter(
      (host) => record?.finished.includes(host.name) ?? runsVersion(host, failed.nodeVersion),
    );
    const keepsServers = findServerNeedingRestore(facts, () => previous) !== undefined;
    affected = [...affected, ...upgraded.filter((host) => !(host.hasServer && keepsServers))];
  }
  const [first, ...others] = [...new Set(affected)].filter(({ entry }) => !entry.leaving);
  const isLimitedToAgents = !affected.some((host) => host.hasServer) && targetVersionOf(failed) !== '';
  if (first && isLimitedToAgents) return describeTakingAgentsBack(facts, upgrade, [first, ...others], () => previous);
  return describeTakingAllBack(facts, upgrade, failed, previous);
}

/**
 * A sentence in place of the way back, if k3s keeps exiting on the `previous` release too. Null after a new minor
 * release, which may have converted the datastore, and so be the cause all the same.
 */
export function describeFaultOfHost(host: HostFacts, release: string, previous: string | null): string | null {
  if (previous === null || versionsDiffer(host.current?.installedRelease ?? release, previous)) return null;
  if (!isSafeToRollBack(host, { release, before: { version: previous } })) return null;
  return `k3s exits on ${previous} too, so the fault is probably on ${host.name}, and not in the new release.`;
}

/** The same for the node at which the recorded upgrade has stopped. */
export function findFaultOfHost(facts: Facts): string | null {
  const [record, failed] = [currentMaintenance(facts), findFailedNode(facts)];
  if (!record || !failed) return null;
  return describeFaultOfHost(
    failed,
    listReleases(record.target).at(-1) ?? '',
    findPreviousVersion(facts, record, failed),
  );
}

/** The release that the failed node returns to; null if the record has none that is older than the upgrade's. */
function findPreviousVersion(
  facts: Facts,
  { active, target }: Pick<MaintenanceRecord, 'active' | 'target'>,
  failed: HostFacts,
): string | null {
  // An agent may have run another release than the servers.
  const before = active?.host === failed.name ? active : failed.node?.beforeRestart;
  const version = (failed.hasServer ? undefined : before?.version) ?? recordedWayBack(facts).release;
  return listReleases(target).some((each) => isOlderThan(version, each)) ? version : null;
}

export function describeTakingAllBack(
  facts: Facts,
  upgrade: MaintenanceCommand,
  failed: HostFacts,
  previous: string,
): string {
  return adviseGoingBack(facts, upgrade, () => previous, declareAgain(failed, previous)).text;
}

export function describeTakingAgentsBack(
  facts: Facts,
  upgrade: MaintenanceCommand,
  agents: readonly [HostFacts, ...HostFacts[]],
  goal: Goal,
): string {
  const edit = declareAgainFor(agents, goal(agents[0]));
  return adviseGoingBack(facts, upgrade, (host) => (agents.includes(host) ? goal(host) : ''), edit).text;
}

/** A server that runs a newer release than its goal, which may be unable to read the server's datastore. */
export function findServerNeedingRestore(facts: Facts, goal: Goal = targetVersionOf): HostFacts | undefined {
  return facts.hosts.find((host) => {
    const isDowngrade = isOlderThan(goal(host), host.nodeVersion);
    return host.hasServer && isDowngrade && !mayGoBackInPlace(host.nodeVersion, goal(host), host.isMember);
  });
}

/** A clause for how the nodes reach the goal. `edit` is the clause for what the inventory needs first, if anything. */
export function adviseGoingBack(facts: Facts, upgrade: MaintenanceCommand, goal: Goal, edit: string): RecordAdvice {
  const server = findServerNeedingRestore(facts, goal);
  if (server !== undefined) return { text: describeRestoreOrFix(facts, server, upgrade), remedy: MANUAL };

  const editFirst = edit && `${edit}, and `;
  if (isApplyEnough(facts, goal)) {
    const apply = edit ? describeApplyAfterEdit() : `run ${quoteCommands(APPLY)}.`;
    return { text: `${editFirst}${apply}`, remedy: remedyOf(APPLY) };
  }
  const isDowngrade = facts.hosts.some((host) => isOlderThan(goal(host), host.nodeVersion));
  const install = isDowngrade ? { ...upgrade, ignorePreflight: withIgnoredChecks('upgrade-path') } : upgrade;
  // An upgrade records no commit, so an apply has to follow it.
  const text = `${editFirst}run ${quoteCommands(install, APPLY)}: see ${manualLink(GO_BACK)}.`;
  return { text, remedy: remedyOf(install, APPLY) };
}

/** A clause. On GitHub, the merge of the edit starts the apply. */
export function describeApplyAfterEdit(): string {
  return byFrontEnd({ action: 'merge that.', cli: `run ${quoteCommands(APPLY)}.` });
}

/** An upgrade has left the node down, and an apply can give it another release. Nothing else is under way there. */
export function awaitsRepair(facts: Facts, host: HostFacts): boolean {
  if (listTriedReleases(facts, host).length === 0 || currentMaintenance(facts)?.usesCommand) return false;
  if (!isDown(facts, host) || host.isApiReady || host.isTakenOut) return false;
  // A member without its datastore has no blocker during its own rejoin, but has one in an apply.
  if (host.isMember && !host.hasEtcdDatastore) return false;
  return !host.entry.leaving && checkRole(facts, host).length === 0 && hostBlocker(facts, host) === null;
}

/** An apply repairs the node that is down. It downgrades no other, and installs no release that is halted. */
function isApplyEnough(facts: Facts, goal: Goal): boolean {
  const failed = findFailedNode(facts);
  const repaired = failed && awaitsRepair(facts, failed) ? failed : undefined;
  const coversAllHosts = currentMaintenance(facts)?.host === null;
  const continuesUpgrade = upgradesOnApply(facts) && coversAllHosts && (failed === undefined || failed.isInService);
  if (repaired === undefined && !continuesUpgrade) return false;
  return facts.hosts.every((host) => {
    if (isOlderThan(goal(host), host.nodeVersion)) return host === repaired;
    const needsHaltedRelease = isOlderThan(host.nodeVersion, goal(host)) && isHalted(facts, goal(host));
    return !needsHaltedRelease;
  });
}

/** A clause for the two choices that remain if `server` cannot go back in place. */
function describeRestoreOrFix(facts: Facts, server: HostFacts, upgrade: MaintenanceCommand): string {
  const fix = `declare a later release that fixes the fault, and run ${quoteCommands(upgrade)}.`;
  const restore = describeRestore(facts);
  if (restore !== null) return `${restore} That loses every later change. To keep them, ${fix}`;
  if (!server.isOnSqlite) return `${fix} The servers cannot go back in place, and no backup is on record.`;
  // A run that ends during the restart of a SQLite server cannot record the backup that it has made.
  return `${fix} To go back instead, look for a backup on ${server.name}, since the cluster has none on record: see ${manualLink(BACKUPS.sqlite.guide)}.`;
}

/** A clause; null unless the way back has a backup. */
export function describeRestore(facts: Facts, { release, backup, savedAt } = recordedWayBack(facts)): string | null {
  if (backup === null) return null;
  const { name, guide } = BACKUPS[facts.members.datastore ?? 'etcd'];
  return `go back to ${release} by the ${name} ${backup}, ${describeAge(facts, savedAt)}: see ${manualLink(guide)}.`;
}

/** A check run may be read days after it was written, so the age comes with the time. */
function describeAge({ state }: Facts, savedAt: number | null): string {
  if (savedAt === null) return 'whose age is not on record';
  const seconds = Math.max(0, (state.observed.time ?? 0) - savedAt) / 1000;
  return `saved ${formatAge(seconds)} ago (${formatTime(savedAt / 1000)})`;
}

/** The operator has reverted the version, but `server` could follow that only by a restore. */
export function adviseKeepingRelease(facts: Facts, server: HostFacts, upgrade: MaintenanceCommand): string {
  const release = server.nodeVersion;
  const cause = `${server.name} has run ${release}, so its datastore cannot go back in place.`;
  const keep = declareAgain(server, release);

  const failed = findFailedNode(facts);
  const unfinished = facts.hosts.filter((host) => host === failed || !runsVersion(host, release));
  const [first, ...others] = unfinished.filter(({ entry }) => !entry.leaving);
  if (first && !unfinished.some((host) => host.hasServer)) {
    const takeBack = describeTakingAgentsBack(facts, upgrade, [first, ...others], targetVersionOf);
    return `${cause} To take the agents back, ${keep} for the cluster, and ${takeBack}`;
  }
  const restore = describeRestore(facts);
  const otherwise = restore === null ? '' : ` Otherwise, ${restore}`;
  return `${cause} To lose no data, ${keep} or a later release, and run ${quoteCommands(upgrade)}.${otherwise}`;
}

/**
 * What to declare for hosts whose upgrade is halted. The next playbook run installs the declared version, so that must
 * not be older than what a datastore needs.
 */
export function adviseOnHalted(facts: Facts, halted: readonly [HostFacts, ...HostFacts[]]): string {
  const [first] = halted;
  const servers = halted.filter((host) => host.hasServer);
  if (servers.length === 0) return `Declare a later release, or ${declareAgainFor(halted, first.nodeVersion)}.`;
  // Some servers may have got an earlier release that then failed on the next one.
  const previous = oldestOf(servers.map((host) => host.nodeVersion));
  if (findServerNeedingRestore(facts, () => previous)) return 'Declare a later release.';
  return `Declare ${spellForInventory(first.host, previous)} again or a later release.`;
}

/** For a host on which an upgrade's release does not start, although no record has it as the node in progress. */
export function unstartedReleaseNote(facts: Facts, host: HostFacts): (Note & { readonly remedy: Remedy }) | null {
  const release = findUnstartedRelease(facts, host);
  if (release === null || currentMaintenance(facts)?.active?.host === host.name) return null;
  const previous = host.nodeVersion;
  const othersKeepRelease = !host.hasServer || findServerNeedingRestore(facts, () => previous);
  const declare = othersKeepRelease ? declareAgainFor([host], previous) : declareAgain(host, previous);

  const declared = targetVersionOf(host);
  const isFixDeclared = isOlderThan(release, declared) && minorReleaseOf(release) === minorReleaseOf(declared);
  const edit = runsVersion(host) || isFixDeclared ? '' : `${declare}, and `;
  const isRepairedByApply = awaitsRepair(facts, host) && (edit !== '' || !isHalted(facts, declared));
  const upgrade = { kind: 'maintenance', mode: 'upgrade', host: host.name } as const;
  const commands = isRepairedByApply ? [APPLY] : [upgrade, APPLY];
  const message = `An upgrade has left ${release} on ${host.name}, where it does not start. To replace it, ${edit}run ${quoteCommands(...commands)}.`;
  return { code: 'maintenance-pending', message, hosts: [host.name], remedy: edit ? MANUAL : remedyOf(...commands) };
}
