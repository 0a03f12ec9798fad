import { isOlderThan, minorReleaseOf, oldestOf } from '../../../fleet/k3s-version.js';
import { spellForInventory } from '../../../fleet/tools/advice.js';
import { toolOf } from '../../../fleet/tools/tools.js';
import { BACKUPS, mayGoBackInPlace } from '../../../fleet/upgrade/upgrade-path.js';
import { manualLink } from '../../../messages/manual.js';
import { byFrontEnd, withIgnoredChecks } from '../../../messages/option-names.js';
import type { Note } from '../../../operations/refusal.js';
import {
  APPLY,
  MANUAL,
  type MaintenanceCommand,
  quoteCommands,
  type Remedy,
  remedyOf,
} from '../../../operations/remedy.js';
import type { MaintenanceRecord } from '../../../operations/restart-record.js';
import type { Facts } from '../../../state/facts.js';
import type { HostFacts } from '../../../state/host-facts.js';
import { currentMaintenance } from '../../../state/restart/maintenance-progress.js';
import {
  findFailedNode,
  findUnstartedRelease,
  hasNoServer,
  isDown,
  isHalted,
  listTriedReleases,
  runsVersion,
  targetVersionOf,
  upgradesOnApply,
} from '../../../state/upgrade/progress.js';
import { recordedWayBack } from '../../../state/upgrade/way-back.js';
import { formatList, namesOf } from '../../../text/lists.js';
import { formatAge, formatTime } from '../../../text/time.js';
import { hostBlocker } from '../../rules/host-blockers.js';
import { checkRole } from '../node-restart-checks.js';
import { listUnfinishedHosts } from './select-hosts.js';

// Advice on going back from an unfinished upgrade, which loses as little as possible. If the release has failed on an
// agent, the servers keep it. A datastore that a new minor release has used cannot go back in place, and needs the
// backup of the recorded way back.

const GO_BACK = 'docs/upgrade-k3s.md#go-back';

export interface RecordAdvice {
  readonly text: string;
  readonly remedy: Remedy;
}

/** The release that the failed node returns to; null if none is on record. An agent may have had one of its own. */
function findPreviousVersion(facts: Facts, { active, target }: MaintenanceRecord, failed: HostFacts): string | null {
  const own = hasNoServer(failed) && active?.host === failed.name ? active.version : undefined;
  const version = own ?? recordedWayBack(facts).release;
  return target?.split(', ').some((each) => isOlderThan(version, each)) ? version : null;
}

/** The edit that gives only these hosts a version, as an imperative clause. */
export function declareAgainFor(hosts: readonly [HostFacts, ...HostFacts[]], version: string): string {
  const [{ host }] = hosts;
  const variable = host.k3sVersion?.variable ?? toolOf(host).versionVariable;
  return `declare ${spellForInventory(host, version)} again for ${formatList(namesOf(hosts), hosts.length)} only (as the host variable ${variable})`;
}

/** The edit and the commands that take back the release which is still declared, as an imperative clause. */
export function describeWayBack(facts: Facts, record: MaintenanceRecord, upgrade: MaintenanceCommand): string {
  const failed = findFailedNode(facts) ?? listUnfinishedHosts(facts, record)[0];
  const previous = failed ? findPreviousVersion(facts, record, failed) : null;
  // Only the operator knows whether their command can install an older release.
  if (previous === null || failed === undefined || record.usesCommand) return `see ${manualLink(GO_BACK)}.`;
  // The agents that still wait would get the release next. A server that has failed may have been demoted since.
  const affected = [...new Set([failed, ...listUnfinishedHosts(facts, record)])];
  const [first, ...others] = affected.filter(({ entry }) => !entry.leaving);
  if (first === undefined || !affected.every(hasNoServer) || targetVersionOf(failed) === '') {
    const edit = `declare ${spellForInventory(failed.host, previous)} again, and `;
    return adviseGoingBack(facts, upgrade, () => previous, edit).text;
  }
  const agents = [first, ...others] as const;
  const edit = `${declareAgainFor(agents, previous)}, and `;
  return adviseGoingBack(facts, upgrade, (host) => (agents.includes(host) ? previous : ''), edit).text;
}

/** A server whose datastore cannot go back in place to the version that `previousOf` gives for it. */
export function findServerPastReturn(facts: Facts, previousOf: (host: HostFacts) => string): HostFacts | undefined {
  return facts.hosts.find((host) => {
    const [running, previous] = [host.nodeVersion, previousOf(host)];
    return !hasNoServer(host) && isOlderThan(previous, running) && !mayGoBackInPlace(running, previous, host.isMember);
  });
}

/**
 * How the nodes return to the version that `previousOf` gives for each. The text is an imperative clause, which begins
 * with `edit` if the inventory has to change first.
 */
export function adviseGoingBack(
  facts: Facts,
  upgrade: MaintenanceCommand,
  previousOf: (host: HostFacts) => string,
  edit = '',
): RecordAdvice {
  const server = findServerPastReturn(facts, previousOf);
  if (server !== undefined) {
    const forward = `declare a later release that fixes the fault, and run ${quoteCommands(upgrade)}.`;
    const restore = describeRestore(facts);
    const text =
      restore === null
        ? `${forward} ${describeMissingBackup(server)}`
        : `${restore} That loses every later change. To keep them, ${forward}`;
    return { text, remedy: MANUAL };
  }
  if (isApplyEnough(facts, previousOf))
    return { text: `${edit}${describeApply(edit !== '')}`, remedy: remedyOf(APPLY) };
  const isDowngrade = facts.hosts.some((host) => isOlderThan(previousOf(host), host.nodeVersion));
  const downgrade = isDowngrade ? { ...upgrade, ignorePreflight: withIgnoredChecks('upgrade-path') } : upgrade;
  // An upgrade records no commit.
  return {
    text: `${edit}run ${quoteCommands(downgrade, APPLY)}: see ${manualLink(GO_BACK)}.`,
    remedy: remedyOf(downgrade, APPLY),
  };
}

/** An imperative clause. On GitHub, the merge of an edit starts the apply. */
export function describeApply(followsEdit: boolean): string {
  const run = `run ${quoteCommands(APPLY)}.`;
  return followsEdit ? byFrontEnd({ action: 'merge that.', cli: run }) : run;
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
function isApplyEnough(facts: Facts, previousOf: (host: HostFacts) => string): boolean {
  const failed = findFailedNode(facts);
  const repaired = failed !== undefined && awaitsRepair(facts, failed) ? failed : undefined;
  const continues = upgradesOnApply(facts) && currentMaintenance(facts)?.host === null && failed?.isInService !== false;
  if (repaired === undefined && !continues) return false;
  return facts.hosts.every((host) => {
    const [running, wanted] = [host.nodeVersion, previousOf(host)];
    if (isOlderThan(wanted, running)) return host === repaired;
    return !isOlderThan(running, wanted) || !isHalted(facts, wanted);
  });
}

/** A run that ends during the restart of a SQLite server cannot record the backup that it has made. */
function describeMissingBackup({ name, isOnSqlite }: HostFacts): string {
  if (!isOnSqlite) return 'The servers cannot go back in place, and no backup is on record.';
  return `To go back instead, look for a backup on ${name}, since the cluster has none on record: see ${manualLink(BACKUPS.sqlite.guide)}.`;
}

/** An imperative clause; null unless the way back has a backup. */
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

/** The version was reverted, although `server` cannot go back in place. */
export function adviseKeepingRelease(facts: Facts, server: HostFacts, upgrade: MaintenanceCommand): string {
  const running = server.nodeVersion;
  const failed = findFailedNode(facts);
  const servers = facts.hosts.filter((host) => host !== server && !hasNoServer(host));
  const haveServersFinished = servers.every((host) => runsVersion(host, running));
  const cause = `${server.name} has run ${running}, so its datastore cannot go back in place.`;
  const [first, ...others] = facts.hosts.filter(
    (host) => hasNoServer(host) && !host.entry.leaving && (host === failed || !runsVersion(host, running)),
  );
  if (first !== undefined && (failed === undefined || hasNoServer(failed)) && haveServersFinished) {
    const agents = [first, ...others] as const;
    const edit = `declare ${spellForInventory(server.host, running)} again for the cluster, and ${declareAgainFor(agents, targetVersionOf(first))}, and `;
    const declaredOf = (host: HostFacts): string => (agents.includes(host) ? targetVersionOf(host) : '');
    return `${cause} To take the agents back, ${adviseGoingBack(facts, upgrade, declaredOf, edit).text}`;
  }
  const restore = describeRestore(facts);
  const keep = `To lose no data, declare ${spellForInventory(server.host, running)} again or a later release, and run ${quoteCommands(upgrade)}.`;
  return `${cause} ${keep}${restore === null ? '' : ` Otherwise, ${restore}`}`;
}

/** The next playbook run installs what is declared, so that must not be older than what a datastore needs. */
export function adviseOnHalted(facts: Facts, halted: readonly [HostFacts, ...HostFacts[]]): string {
  if (halted.every(hasNoServer))
    return `Declare a later release, or ${declareAgainFor(halted, halted[0].node?.version ?? '')}.`;
  // Some servers may have got an earlier release that then failed on the next one.
  const previous = oldestOf(halted.flatMap((host) => (hasNoServer(host) ? [] : (host.node?.version ?? []))));
  if (findServerPastReturn(facts, () => previous) !== undefined) return 'Declare a later release.';
  return `Declare ${spellForInventory(halted[0].host, previous)} again or a later release.`;
}

/** If no record names the node, only a run for the node itself replaces a release that does not start there. */
export function strandedReleaseNotes(facts: Facts): readonly (Note & { readonly remedy: Remedy })[] {
  return facts.hosts.flatMap((host) => {
    const release = findUnstartedRelease(facts, host);
    if (release === null || currentMaintenance(facts)?.active?.host === host.name) return [];
    const previous = host.nodeVersion;
    const declare =
      hasNoServer(host) || findServerPastReturn(facts, () => previous)
        ? declareAgainFor([host], previous)
        : `declare ${spellForInventory(host.host, previous)} again`;
    const declared = targetVersionOf(host);
    const isFixDeclared = isOlderThan(release, declared) && minorReleaseOf(release) === minorReleaseOf(declared);
    const edit = runsVersion(host) || isFixDeclared ? '' : `${declare}, and `;
    const upgrade = { kind: 'maintenance', mode: 'upgrade', host: host.name } as const;
    const commands = awaitsRepair(facts, host) && (edit || !isHalted(facts, declared)) ? [APPLY] : [upgrade, APPLY];
    const message = `An upgrade has left ${release} on ${host.name}, where it does not start. To replace it, ${edit}run ${quoteCommands(...commands)}.`;
    return { code: 'maintenance-pending', message, hosts: [host.name], remedy: edit ? MANUAL : remedyOf(...commands) };
  });
}
