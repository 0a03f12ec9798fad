import { connectionFixOf } from '#core/diagnosis/host/access.js';
import { adviseRejoinBefore } from '#core/diagnosis/host/service.js';
import { withArticle } from '#core/fleet/fleet.js';
import { isOlderThan } from '#core/fleet/k3s-version.js';
import { VOTE_ONLY } from '#core/fleet/tools/collection.js';
import { bareOption, optionToChange } from '#core/messages/option-names.js';
import type { Note, Refusal } from '#core/operations/refusal.js';
import {
  MANUAL,
  type MaintenanceCommand,
  quoteCommands,
  type Remedy,
  rejoin,
  remedyOf,
  uncordon,
} from '#core/operations/remedy.js';
import type { MaintenanceRecord } from '#core/operations/restart-record.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import { listTakenOutHosts } from '#core/state/drain.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isAmong, listReleases } from '#core/state/observed/last-applied-record.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { currentMaintenance, hasTurn, openDeadline } from '#core/state/restart/maintenance-progress.js';
import { isDriftCheck } from '#core/state/run-kind.js';
import {
  continuesOnApply,
  findFailedNode,
  findNodeAwaitingWorkloads,
  findUnstartedRelease,
  formatTarget,
  hasUpgradeFailed,
  isHalted,
  listHaltedHosts,
  runsNewerVersion,
  runsVersion,
  targetVersionOf,
  upgradesOnApply,
} from '#core/state/upgrade/progress.js';
import { recordedWayBack } from '#core/state/upgrade/way-back.js';
import { namesOf } from '#core/text/lists.js';
import { sentence } from '#core/text/sentences.js';
import {
  adviseGoingBack,
  adviseKeepingRelease,
  declareAgain,
  describeApplyAfterEdit,
  describeWayBack,
  findFaultOfHost,
  findServerNeedingRestore,
  type RecordAdvice,
  unstartedReleaseNote,
} from './go-back-advice.js';
import { findTarget, retargetsRecord } from './match-record.js';

// What every command says about a restart or an upgrade that has not finished.

function resume({ mode, host, onlyOutdated }: MaintenanceRecord): MaintenanceCommand {
  return { kind: 'maintenance', mode, ...(host !== null && { host }), ...(onlyOutdated && { onlyOutdated }) };
}

/** The options that the operator has to add to `resume`, because the record does not store their command. */
function ownOptions({ allowsUnchanged, onlyOutdated }: MaintenanceRecord): string {
  if (!allowsUnchanged || onlyOutdated) return `your ${optionToChange('command')}`;
  return `your ${bareOption('command')} and ${optionToChange('allow-unchanged')}`;
}

export function abandon(record: MaintenanceRecord): MaintenanceCommand {
  return { ...resume({ ...record, onlyOutdated: undefined }), abandon: true };
}

function orAbandon(record: MaintenanceRecord, remedy: Remedy): Remedy {
  return { ...remedy, fallback: [abandon(record)] };
}

type UnfinishedNotice = Note & Refusal & { readonly remedy: Remedy };

/** `request` is set for a restart or an upgrade that is refused because it does not continue the record. */
export function describeUnfinished(
  facts: Facts,
  record: MaintenanceRecord,
  request?: MaintenanceRequest,
): UnfinishedNotice {
  const { target, active } = record;
  // An agent that has caught up out of turn stays in the record until the next run.
  const hasCaughtUp = (host: HostFacts): boolean =>
    host.name !== active?.host && host.isInService && runsVersion(host, target ?? '');
  const caughtUp = namesOf(facts.hosts.filter(hasCaughtUp));
  const pending = record.pending.filter((name) => !caughtUp.includes(name));
  const isDowngrade = facts.hosts.some(
    (host) => pending.includes(host.name) && runsNewerVersion(host) && isAmong(host.declaredVersion, target),
  );
  const work = target === null ? 'A restart' : `${isDowngrade ? 'A downgrade' : 'An upgrade'} to ${target}`;
  const progress =
    pending.length === 0 ? 'awaits its final health check' : `has not finished on ${listObjects(pending)}`;
  const sentences = [`${work} ${progress}.`];
  const cordoned = facts.hosts.find((host) => host.isCordonedByUs && hasTurn(facts, host));
  if (cordoned !== undefined) sentences.push(`${cordoned.name} is cordoned.`);
  else if (active !== null && target !== null)
    sentences.push(`The new release has not been verified on ${active.host}.`);
  if (record.commit && record.commit !== facts.state.intent.head && record.finished.length > 0)
    sentences.push('The commit has changed, so a playbook would also run on the finished nodes again.');
  const fault = findFaultOfHost(facts);
  if (fault !== null) sentences.push(fault);
  const { text, remedy } = adviseOnRecord(facts, record, request);
  return {
    code: 'maintenance-pending',
    message: [...sentences, text, ...nameBackup(facts, record)].join(' '),
    hosts: pending,
    remedy,
  };
}

/** After a failure or a revert, a server may need a restore to go back. The advice on that names the backup itself. */
function nameBackup(facts: Facts, record: MaintenanceRecord): readonly string[] {
  const { backup, release } =
    record.target === null ? { backup: record.snapshot, release: '' } : recordedWayBack(facts);
  const goal = hasUpgradeFailed(facts) ? () => release : targetVersionOf;
  if (backup === null || findServerNeedingRestore(facts, goal)) return [];
  return [`The ${facts.members.isSqlite ? 'SQLite backup' : 'etcd snapshot'} from before it began is ${backup}.`];
}

function adviseOnRecord(facts: Facts, record: MaintenanceRecord, request?: MaintenanceRequest): RecordAdvice {
  const newTarget = findNewTarget(facts, record);
  const stoppedAt = findFailedNode(facts) ?? facts.host(record.active?.host ?? '');
  if (stoppedAt?.hasStaleMember && newTarget === null && !record.usesCommand) {
    const remedy = orAbandon(record, remedyOf(rejoin(stoppedAt.name), resume(record)));
    return { text: adviseRejoinBefore(resume(record), stoppedAt), remedy };
  }
  const reverted = newTarget === null || record.usesCommand ? null : adviseOnRevertedFix(facts, record);
  if (reverted !== null) return reverted;
  // The release that was to fix the recorded one may have failed too, which leaves the same two choices.
  const isNewTargetHalted = listHaltedHosts(facts).some((host) => formatTarget([host.host]) === newTarget);
  if (newTarget !== null && !isNewTargetHalted) return adviseOnNewTarget(facts, record, newTarget);
  // The record is that of the way back, which cannot simply continue while it would downgrade nodes.
  const isGoingBack = record.target !== null && !record.usesCommand && facts.hosts.some(runsNewerVersion);
  if (isGoingBack && request === undefined && !mayPredateUpgrade(facts))
    return adviseInstallingDeclared(facts, record, 'To continue,');

  const sentences = isNewTargetHalted ? [`The inventory now declares ${newTarget}, which has failed.`] : [];
  if (request !== undefined) sentences.push(describeDifference(record, request));
  let condition = 'If its run has ended';
  if (stoppedAt?.keepsExiting) condition = `Once you have fixed the error in the k3s log of ${stoppedAt.name}`;
  else if (continuesOnApply(facts))
    condition = 'Once its workloads are ready, the next apply continues. If you cannot wait';
  let options = '';
  if (record.usesCommand) options = ` and ${ownOptions(record)}`;
  else if (request?.usesCommand && record.target === null) options = ` without ${bareOption('command')}`;
  const commands = [...listServersInTheWay(facts, record).map(uncordon), resume(record)];
  const wayOn = `${condition}, continue with ${quoteCommands(...commands)}${options}`;
  // A run that is refused because of the record is another one, which the operator may prefer to the recorded one.
  if (!hasUpgradeFailed(facts) || request !== undefined)
    sentences.push(`${wayOn}, or give it up with ${quoteCommands(abandon(record))}.`);
  else if (findFaultOfHost(facts) !== null || mayAwaitVoteOnly(facts)) sentences.push(`${wayOn}.`);
  else sentences.push(`${wayOn}. If the new release is at fault, ${describeWayBack(facts, record, resume(record))}`);
  const remedy = orAbandon(record, record.usesCommand ? MANUAL : remedyOf(...commands));
  return { text: sentences.join(' '), remedy };
}

/** The upgrade waits for pods, which may have no node while a server has this taint. Going back would prolong that. */
function mayAwaitVoteOnly(facts: Facts): boolean {
  const isTainted = facts.hosts.some(({ node }) => node?.otherTaints?.includes(VOTE_ONLY));
  return isTainted && findNodeAwaitingWorkloads(facts) !== undefined;
}

/** No working server restarts while a server is taken out. */
function listServersInTheWay(facts: Facts, { pending }: MaintenanceRecord): readonly string[] {
  const restartsServer = pending.some((name) => facts.host(name)?.isHealthyVoter);
  return restartsServer ? namesOf(listTakenOutHosts(facts).filter(({ isMember }) => isMember)) : [];
}

/**
 * The recorded upgrade was to fix a release that had failed, and the revert of its commit has declared that release
 * again. To continue would install it once more. Null in any other situation.
 */
function adviseOnRevertedFix(facts: Facts, record: MaintenanceRecord): RecordAdvice | null {
  const fix = listReleases(record.target).at(-1) ?? '';
  const host = facts.hosts.find((each) => {
    const declared = targetVersionOf(each);
    const isReverted = isOlderThan(declared, fix) && !isAmong(declared, record.target);
    return isReverted && isHalted(facts, declared) && !runsVersion(each);
  });
  // A release that has failed only on an agent can still be the servers' way back from a fix that has failed too.
  const hasFixFailed = hasUpgradeFailed(facts);
  if (host === undefined || (hasFixFailed && isAmong(targetVersionOf(host), recordedWayBack(facts).release)))
    return null;
  const isMergeEnough = upgradesOnApply(facts) && record.host === null;
  const run = isMergeEnough ? describeApplyAfterEdit() : `run ${quoteCommands(resume(record))}.`;
  const next = hasFixFailed
    ? `go back, ${describeWayBack(facts, record, resume(record))}`
    : `continue, ${declareAgain(host, fix)}, and ${run}`;
  const text = `The inventory now declares ${targetVersionOf(host)}, which has failed or was abandoned. To ${next}`;
  return { text, remedy: orAbandon(record, MANUAL) };
}

/** The inventory no longer declares the versions of the recorded upgrade, but `declared`. */
function adviseOnNewTarget(facts: Facts, record: MaintenanceRecord, declared: string): RecordAdvice {
  const lead = findFaultOfHost(facts) === null ? 'To install that,' : 'Once you have fixed the fault,';
  if (retargetsRecord(facts, record, record))
    return adviseInstallingDeclared(facts, record, `The inventory now declares ${declared}. ${lead}`);
  const cause = `It cannot continue, because the inventory now declares ${declared || 'no k3s version'}.`;
  if (!hasUpgradeFailed(facts) || record.usesCommand)
    return {
      text: `${cause} To give it up, run ${quoteCommands(abandon(record))}.`,
      remedy: remedyOf(abandon(record)),
    };
  // The revert of a commit that added the version leaves none, and the node that failed needs one to go back to.
  const text = `${cause} To go back, ${describeWayBack(facts, record, resume(record))}`;
  return { text, remedy: orAbandon(record, MANUAL) };
}

function adviseInstallingDeclared(facts: Facts, record: MaintenanceRecord, lead: string): RecordAdvice {
  const server = findServerNeedingRestore(facts);
  if (server !== undefined) {
    const text = `The inventory now declares ${targetVersionOf(server)}, but ${adviseKeepingRelease(facts, server, resume(record))}`;
    return { text, remedy: orAbandon(record, MANUAL) };
  }
  // The revert of a commit may also take back the role change that preceded its upgrade. A restart changes no role,
  // and a role change would start the same release.
  const failed = findFailedNode(facts);
  const role = failed?.isInService ? null : failed?.runningRole;
  const changesRole = failed && role && role !== failed.desiredRole;
  const edit = changesRole ? `first keep ${failed.name} ${withArticle(role)} in the inventory` : '';
  const { text, remedy } = adviseGoingBack(facts, resume(record), targetVersionOf, edit);
  return { text: `${lead} ${text}`, remedy: orAbandon(record, edit ? MANUAL : remedy) };
}

/** A drift check reads the last applied commit, which may predate the version that the upgrade took from the head. */
function mayPredateUpgrade({ members, state: { intent } }: Facts): boolean {
  return isDriftCheck(intent) && members.record?.commit !== intent.head;
}

/** The versions that the inventory declares, if they are no longer those of the recorded upgrade; otherwise null. */
export function findNewTarget(facts: Facts, record: MaintenanceRecord): string | null {
  if (mayPredateUpgrade(facts)) return null;
  const target = findTarget(facts, record);
  return target === record.target ? null : target;
}

/** Why the request does not continue the record, although the declared versions are the same. */
function describeDifference(record: MaintenanceRecord, request: MaintenanceRequest): string {
  if (request.mode !== record.mode) return `No ${request.mode} can begin until it is over.`;
  if (request.host !== record.host) {
    return `It covers ${record.host ?? 'every host'}, but this run is for ${request.host ?? 'every host'}.`;
  }
  if (request.usesCommand === record.usesCommand) return `It began without ${bareOption('only-outdated')}.`;
  const [began, now] = record.usesCommand ? ['with', 'none'] : ['without', 'one'];
  return `It began ${began} ${bareOption('command')}, but this run has ${now}.`;
}

/** For a run that has finished every node except `hosts`, which are taken out or could not be reached. */
export function describeDeferred(record: MaintenanceRecord, hosts: readonly HostFacts[]): Refusal {
  const names = namesOf(hosts);
  const uncordons = hosts.filter((host) => host.isTakenOut).map(({ name }) => uncordon(name));
  const unreachable = hosts.filter((host) => !host.isTakenOut);
  const fixes: string[] = [];
  if (uncordons.length > 0) {
    fixes.push(`The ${record.mode} skips nodes that are taken out. Run ${quoteCommands(...uncordons)}.`);
  }
  if (unreachable.length > 0) fixes.push(describeUnreachableHosts(record, unreachable));
  const options = record.usesCommand ? ` with ${ownOptions(record)}` : '';
  const message = `${fixes.join(' ')} Then run ${quoteCommands(resume(record))}${options}. It skips the finished nodes${record.commit ? ', unless it runs a playbook in another commit' : ''}.`;
  const reconnect = names.map((host) => ({ kind: 'reconnect', host }) as const);
  const actions = [...reconnect, ...uncordons, record.usesCommand ? ({ kind: 'manual' } as const) : resume(record)];
  return { code: 'maintenance-pending', message, hosts: names, remedy: orAbandon(record, { actions }), defers: true };
}

function describeUnreachableHosts(record: MaintenanceRecord, hosts: readonly HostFacts[]): string {
  const names = namesOf(hosts);
  const [does, it] = names.length === 1 ? ['does', 'it'] : ['do', 'them'];
  const errors = hosts.flatMap(({ observation }) =>
    observation?.kind === 'unreachable' ? sentence(observation.message) : [],
  );
  const lacksFix = hosts.some((host) => host.answersSsh && connectionFixOf(host) === null);
  return hosts.some((host) => host.answersSsh || connectionFixOf(host) !== null)
    ? `The ${record.mode} is pending on ${listObjects(names)}. ${errors.join(' ')}${lacksFix ? ' Fix that error.' : ''}`
    : `${listObjects(names)} ${does} not answer SSH, so the ${record.mode} is pending there. Wake or reconnect ${it}.`;
}

export function maintenanceNotes(facts: Facts): readonly (Note & { readonly remedy: Remedy })[] {
  const record = currentMaintenance(facts);
  const unstarted = facts.hosts.flatMap((host) => unstartedReleaseNote(facts, host) ?? []);
  return record === null ? unstarted : [...unstarted, describeUnfinished(facts, record)];
}

/** A rejoin would remove the server's member, and then fail to start the same release. */
export function checkRejoinAfterUpgrade(facts: Facts, host: HostFacts | undefined): readonly Refusal[] {
  const record = currentMaintenance(facts);
  if (record === null || host === undefined || findUnstartedRelease(facts, host) === null) return [];
  // k3s has started far enough to compare itself with the member list, so the release is not the cause.
  if (host.hasStaleMember) return [];
  const notice = describeUnfinished(facts, record);
  const cause = `The new release has never started on ${host.name}, so a rejoin would leave etcd without that member.`;
  const override = `If its log shows a damaged datastore, run ${quoteCommands(abandon(record))} before the rejoin.`;
  return [{ ...notice, message: `${cause} ${notice.message} ${override}`, hosts: [host.name] }];
}

/**
 * The operator's command can outlive its run and the lock. Until its time limit has passed, other commands are refused,
 * because starting k3s on that host could catch an installation half way.
 */
export function checkCommandDeadline(facts: Facts): readonly Refusal[] {
  const record = currentMaintenance(facts);
  const deadline = openDeadline(facts);
  if (!record?.active || deadline === null) return [];
  const { host } = record.active;
  const message = `The ${record.mode} of ${host} may be in progress until ${new Date(deadline).toISOString()}. Wait until then. If nothing is running there any more, end it with ${quoteCommands(abandon(record))}.`;
  const remedy = orAbandon(record, remedyOf({ kind: 'wait' }));
  return [{ code: 'maintenance-pending', message, hosts: [host], remedy, retryable: true }];
}
