import type { Role } from '#core/fleet/fleet.js';
import { PUT_BACK_GUIDE } from '#core/fleet/upgrade/upgrade-path.js';
import { manualLink } from '#core/messages/manual.js';
import { commandFor, flagOf } from '#core/messages/option-names.js';
import { type Advice, advise, inlineCommands, withFallback } from '#core/operations/advice.js';
import { quoteCommands, type RemedyAction, STATUS } from '#core/operations/remedy.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { runningMajority } from '#core/state/etcd/regaining-quorum.js';
import { findServerFault, type ServerFault } from '#core/state/etcd/server-faults.js';
import { estimateMembership, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { findOnlyServer, isLaterPatchDeclared } from '#core/state/upgrade/progress.js';
import { quoteLogLine } from '#core/text/code-spans.js';
import { listOf } from '#core/text/lists.js';
import { capitalize } from '#core/text/sentences.js';
import { FOR_MORE_LOG, readLog } from '../advice/host-commands.js';
import { powerOff, reconnect } from '../advice/manual-actions.js';
import { addStaleIdentityAdvice } from '../advice/stale-identity.js';
import { adviseRebuild } from './recovery-source.js';

// The advice on an outage that starting a server would not end. A rebuild of the control plane can lose the latest
// writes, so it is the remedy's fallback for as long as anything else could restore quorum.
//
// For example, n1 runs, and n2 and n3 do not answer SSH. The advice is to reconnect n2 and n3. Only if that is
// impossible should the operator keep them powered off and recover from n1.

interface Outage {
  /** The possible servers that could not be reached. */
  readonly unreachable: readonly HostFacts[];
  /** The running voters with an undamaged database, if there are enough of them for quorum. Otherwise empty. */
  readonly running: readonly HostFacts[];
  /** How to rebuild. Its text continues the words "Rebuild the control plane". */
  readonly rebuild: Advice;
  /** The actions of the rebuild, including those that give up the unreachable hosts. */
  readonly lastResort: readonly RemedyAction[];
}

export function adviseLostQuorum(facts: Facts, evidence: StatusEvidence | undefined): Advice {
  const damaged = listVotersWithFault('damaged', facts, evidence);
  const crashing = listVotersWithFault('crashing', facts, evidence);
  const faults: string[] = [];
  if (damaged.length > 0) faults.push(`The etcd database is damaged on ${listOf(damaged)}.`);
  if (crashing.length > 0) faults.push(`k3s keeps exiting on ${listOf(crashing)}.`);
  // A report cuts a long message short, so the lines of more servers could push the advice out.
  for (const { name, exitLine } of crashing.slice(0, 3))
    if (exitLine !== null) faults.push(`${name} ${quoteLogLine(exitLine)}.`);
  const fix = chooseFix(facts, evidence, crashing);
  const advice = { ...fix, text: [...faults, suggestFailedUpgrade(facts, crashing) + fix.text].join(' ') };
  // A SQLite server may be the cluster's, with nothing against it but an identity left over from another cluster.
  const { certain, possible } = estimateMembership(facts);
  const mayBeSqlite = certain.length === 0 && possible.some((host) => host.isOnSqlite);
  return mayBeSqlite ? addStaleIdentityAdvice(facts, advice) : advice;
}

function chooseFix(facts: Facts, evidence: StatusEvidence | undefined, crashing: readonly HostFacts[]): Advice {
  const { possible } = estimateMembership(facts);
  const unreachable = possible.filter((host) => host.current === null);
  const running = runningMajority(facts, (host) => findServerFault(host, evidence) === 'damaged');
  const rebuild = adviseRebuild(facts, evidence);
  const outage = { unreachable, running, rebuild, lastResort: listLastResort(unreachable, rebuild) };
  if (crashing.some((host) => isOnlyServer(facts, host))) {
    const text = `Only if its datastore is at fault, rebuild the control plane ${inlineCommands(rebuild).message} ${capitalize(describeCrashFix(crashing))}`;
    return withFallback(advise(text, ...crashing.map(readLog)), ...outage.lastResort);
  }
  if (running.length === 0) return adviseWithoutMajority(outage);

  // A majority of the expected servers runs. If the unreachable hosts vote too, it may not be a majority of etcd.
  const mayLackVoters = unreachable.length > 0 && running.length < quorumOf(possible.length);
  if (mayLackVoters && !hasManagedHost(facts)) return adviseReconnectBeforeAdoption(outage);
  const faultless = runningMajority(facts, (host) => findServerFault(host, evidence) !== null);
  if (running.length > 1 && faultless.length === 0) return adviseFixingCrashes(outage, crashing);
  return adviseCheckingPeers(outage, mayLackVoters);
}

function describeCrashFix(crashing: readonly HostFacts[]): string {
  const isQuoted = crashing.every(({ exitLine }) => exitLine !== null);
  return isQuoted ? `fix the cause. ${FOR_MORE_LOG}` : 'fix the error in the k3s log:';
}

/** The inventory may declare more servers already. Until they join, the only one has no join URL. */
function isOnlyServer(facts: Facts, host: HostFacts): boolean {
  // Before adoption, its datastore may be that of a cluster which it has bootstrapped by accident.
  if (!host.hasRecordedDatastore) return false;
  const { certain, expected } = estimateMembership(facts);
  return expected.length === 1 || (certain.length === 1 && host.current?.joinUrl === '' && expected.every(isObserved));
}

/**
 * A sentence to put before the advice on a crash whose upgrade no record shows: a playbook has made it, or the API is
 * down. Without this hint, the operator might try a recovery, which would start the same release.
 */
export function suggestFailedUpgrade(facts: Facts, hosts: readonly HostFacts[], role: Role = 'server'): string {
  if (!hosts.some((host) => host.service(role)?.isCrashLooping && host.host.k3sVersion !== null)) return '';
  const server = hosts.find((host) => host === findOnlyServer(facts) && isLaterPatchDeclared(host));
  // The server may be back on its old release after a rollback, which only the operator can tell from that version.
  const suspect = server ? `its present release, ${server.current?.installedRelease}` : 'a new k3s release';
  const forward = server ? `install the declared release with ${commandFor('upgrade')}, or ` : '';
  return `If that began with ${suspect}, ${forward}put one back that works on ${listOf(hosts)}: see ${manualLink(PUT_BACK_GUIDE)}. `;
}

export function listLastResort(unreachable: readonly HostFacts[], rebuild: Advice): readonly RemedyAction[] {
  if (unreachable.length === 0) return rebuild.shown;
  const forced = rebuild.shown.map((action) =>
    action.kind === 'recover' ? { ...action, forceUnreachable: true } : action,
  );
  return [...unreachable.map(powerOff), ...forced];
}

/** Too few voters run, so only the unreachable hosts or a rebuild can restore quorum. */
function adviseWithoutMajority({ unreachable, rebuild, lastResort }: Outage): Advice {
  if (unreachable.length === 0) return { ...rebuild, text: `Rebuild the control plane ${rebuild.text}` };
  const reach = capitalize(describeHowToReach(unreachable));
  const them = unreachable.length === 1 ? 'it' : 'them';
  // The printed command lacks the flag, so that pasting it cannot start a second cluster.
  const text =
    `${reach}. Only if that is impossible, keep ${them} powered off and add ${flagOf('force-unreachable')} ` +
    `to rebuild the control plane ${rebuild.text}`;
  return { text, shown: rebuild.shown, remedy: { actions: unreachable.map(reconnect), fallback: lastResort } };
}

/**
 * Before adoption, the running servers may have bootstrapped a new cluster. Only the unreachable ones would show it.
 */
function adviseReconnectBeforeAdoption({ unreachable, running, rebuild, lastResort }: Outage): Advice {
  const logs = running.map(readLog);
  const text =
    `If you can, first ${describeHowToReach(unreachable)} and run this again: ` +
    `no host has recorded which datastore is the cluster's. ${describeLastResort(rebuild)} ` +
    'Otherwise, check that TCP port 2380 is open between the servers, and fix the errors in their logs:';
  const actions = [...unreachable.map(reconnect), STATUS];
  return { text, shown: logs, remedy: { actions, fallback: [...logs, ...lastResort] } };
}

/**
 * The majority includes servers that keep exiting. The cause may be as simple as a full disk, so fixing it is first.
 */
function adviseFixingCrashes(outage: Outage, crashing: readonly HostFacts[]): Advice {
  const { unreachable, running, rebuild, lastResort } = outage;
  // A recovery writes to every server that answers, which fails on a broken disk.
  const hasSurvivor = crashing.length < running.length;
  const ifBroken = hasSurvivor ? ' power off any server whose disk has failed, and' : '';
  const parts = [
    'Try to fix that first, because a rebuild can lose the latest writes.',
    `Only if you cannot,${ifBroken} rebuild the control plane ${inlineCommands(rebuild).message}`,
    'To avoid that,',
  ];
  if (unreachable.length > 0) parts.push(`${describeHowToReach(unreachable)}, or`);
  // Servers that cannot reach each other all exit.
  if (!hasSurvivor) parts.push('check that TCP port 2380 is open between the servers, and');
  parts.push(describeCrashFix(crashing));
  const advice = advise(parts.join(' '), ...unreachable.map(reconnect), ...crashing.map(readLog));
  return withFallback(advice, ...lastResort);
}

/**
 * The running servers should have quorum. Either they cannot reach each other, or etcd has more voters than expected.
 */
function adviseCheckingPeers({ unreachable, running, rebuild, lastResort }: Outage, mayLackVoters: boolean): Advice {
  const logs = running.map(readLog);
  const check = 'Check that TCP port 2380 is open between the servers, and fix the errors in their logs:';
  if (!mayLackVoters) {
    // etcd knows its members by address. A recovery is the only way to change those while there is no quorum.
    const ifMoved = `If the servers' addresses have changed, restore them, or rebuild the control plane ${inlineCommands(rebuild).message}`;
    const text = `If servers were deleted from the inventory during the outage, put them back. ${ifMoved} ${check}`;
    return withFallback(advise(text, ...logs), ...lastResort);
  }
  const bringBack = `Bring back ${listOf(unreachable)}, which may still be in etcd whatever the inventory declares.`;
  const text = `${describeLastResort(rebuild)} ${bringBack} ${check}`;
  return withFallback(advise(text, ...unreachable.map(reconnect), ...logs), ...lastResort);
}

function describeLastResort(rebuild: Advice): string {
  return `Only if a majority is permanently lost, run ${quoteCommands(...rebuild.shown)}.`;
}

export function listVotersWithFault(
  fault: ServerFault,
  facts: Facts,
  evidence: StatusEvidence | undefined,
): readonly HostFacts[] {
  return estimateMembership(facts).certain.filter((host) => findServerFault(host, evidence) === fault);
}

/**
 * A clause such as `wake or reconnect n2`. A host that answers SSH, as one with a changed host key does, needs no
 * waking and has an error of its own in the report.
 */
export function describeHowToReach(hosts: readonly HostFacts[]): string {
  const silent = hosts.filter((host) => !host.answersSsh);
  const answering = hosts.filter((host) => host.answersSsh);
  const clauses: string[] = [];
  if (silent.length > 0) clauses.push(`wake or reconnect ${listOf(silent)}`);
  if (answering.length > 0) clauses.push(`fix the error reported for ${listOf(answering)}`);
  return clauses.join(' and ');
}

/** Whether any host has a recorded cluster identity or a role file. Without the API, only those show an adoption. */
export function hasManagedHost({ hosts }: Facts): boolean {
  return hosts.some(({ current, hasRoleFile }) => current?.clusterId != null || hasRoleFile);
}
