import { commandFor } from '#core/messages/option-names.js';
import type { Note } from '#core/operations/refusal.js';
import { APPLY, quoteCommands, remedyOf } from '#core/operations/remedy.js';
import { runningMajority } from '#core/state/etcd/regaining-quorum.js';
import { isCrashingInRecovery } from '#core/state/etcd/server-faults.js';
import { isObserved, mayBeServer } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { backupName, hasDamagedDatabase, type RecoveryRequest } from '#core/state/recovery/request.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { formatTime } from '#core/text/time.js';
import { checkAccess, isWritable } from './access.js';
import { inspectionOf, listUnlistedMembers, mayBeOldServer } from './evidence.js';
import { checkReset } from './reset-checks.js';
import { describeDisruption, findDifferingFlags, isAboutToRewind } from './rewind.js';
import { describeSuperseded } from './unfinished.js';

/** Reports the servers that an earlier recovery left behind. */
export function supersededNotes(facts: Facts): readonly Note[] {
  if (facts.members.recoveries.isUnfinished) return [];
  const hosts = namesOf(facts.hosts.filter((host) => host.isSuperseded && host.member === 'none'));
  if (hosts.length === 0) return [];
  const message = `${describeSuperseded(facts, hosts)} To fence such servers and set their datastores aside, run ${commandFor('apply')}.`;
  return [{ code: 'superseded', message, hosts, remedy: remedyOf(APPLY) }];
}

/** What a recovery may lose, what it keeps, and which hosts it leaves out. */
export function recoveryNotes(facts: Facts, request: RecoveryRequest): readonly Note[] {
  const { hosts, members, state } = facts;
  const survivor = facts.host(state.intent.host ?? '');
  if (survivor?.current == null || request.abandons) return [];
  const isReset = members.recoveries.lastReset?.id === request.id;
  if (!isReset && checkReset(facts, survivor, request).length > 0) return [];
  const notes: Note[] = [];

  const oldServers = hosts.filter(({ name }) => members.recoveries.oldServers.has(name));
  if (!isReset) {
    notes.push({ code: 'data-loss', message: describeLoss(facts, survivor, request), hosts: [survivor.name] });
  } else if (oldServers.length > 0) {
    const message = `${listOf(oldServers)} still ${oldServers.length === 1 ? 'runs' : 'run'} the old cluster. Every write made there since the outage will be lost.`;
    notes.push({ code: 'data-loss', message, hosts: namesOf(oldServers) });
  }

  const unobservedServers = hosts.filter((host) => !isObserved(host) && mayBeOldServer(request, host));
  const unfenced = [...namesOf(unobservedServers), ...listUnlistedMembers(facts, survivor, request)];
  if (unfenced.length > 0) {
    const message = `${unfenced.join(', ')} cannot be fenced, and may still be running behind a network partition. Old servers that come back can form a second cluster. Keep them powered off. If you repair one, run ${commandFor('apply')} as soon as it boots.`;
    notes.push({ code: 'unfenced', message, hosts: unfenced });
  }

  // In an outage, a server that could not rejoin does not hold up the reset, because one server is better than none.
  notes.push(...findDifferingFlags(facts, survivor));

  const leftOut = hosts.filter((host) => !isWritable(host) && !unobservedServers.includes(host));
  for (const host of leftOut) {
    const cause = checkAccess(facts, host)[0]?.message ?? 'k3s is not installed there.';
    // An agent that has only slept keeps its kubelet, which would miss the restored pods.
    const needsRestart = request.snapshot !== null && host.desiredRole === 'agent' && host.current === null;
    const next = needsRestart
      ? `Once it is back, run ${quoteCommands({ kind: 'maintenance', mode: 'restart', host: host.name })}.`
      : `Afterwards, run ${commandFor('status')}.`;
    const message = `The recovery leaves out ${host.name}. ${cause} ${next}`;
    notes.push({ code: 'unreachable', message, hosts: [host.name] });
  }

  const message = `Nothing is deleted. ${survivor.name} keeps a copy of its datastore in ${survivor.current.dataDir}/server/${backupName(request.id)}, and other servers keep theirs, with their snapshots, in server/db.demoted.`;
  notes.push({ code: 'datastore-copy', message, hosts: [survivor.name] });
  return notes;
}

/** What the reset will lose, how recent the other servers' data is, and what to try first instead. */
function describeLoss(facts: Facts, survivor: HostFacts, request: RecoveryRequest): string {
  const { snapshot, evidence } = request;
  const lastWrite = (host: HostFacts): string => {
    const modified = inspectionOf(request, host)?.modified;
    return modified == null ? 'an unknown time' : formatTime(modified);
  };
  const isDamaged = ({ name }: HostFacts): boolean => hasDamagedDatabase(evidence, name);
  const crashes = (host: HostFacts): boolean => isCrashingInRecovery(host, evidence);
  const sentences: string[] = [];

  if (snapshot === null) {
    if (survivor.isSuperseded) sentences.push(describeSuperseded(facts, [survivor.name]));
    // A reset writes to the log itself, so the time means nothing once a recovery has begun.
    const written =
      survivor.recovery.marker === null ? ` Its etcd log was last written at ${lastWrite(survivor)}.` : '';
    sentences.push(`Every write that did not reach ${survivor.name} will be lost.${written}`);
  } else {
    sentences.push(`Every change since the snapshot will be lost. It dates from ${lastWrite(survivor)}.`);
    sentences.push('The data in volumes is not restored.');
  }
  if (isAboutToRewind(facts)) sentences.push(...describeDisruption(facts));
  // The operator has chosen to discard the servers' data, so neither its age nor a way to keep it matters.
  if (request.rewinds) return sentences.join(' ');

  const otherServers = facts.hosts.filter(
    (host) => host !== survivor && mayBeServer(host) && host.hasEtcdDatastore && !host.isSuperseded,
  );
  for (const host of otherServers) {
    if (isDamaged(host)) sentences.push(`The database on ${host.name} is damaged.`);
    else sentences.push(`The etcd log on ${host.name} was last written at ${lastWrite(host)}.`);
  }

  const fixable = runningMajority(facts, isDamaged).filter(crashes);
  if (fixable.length > 0) {
    sentences.push(
      `k3s keeps exiting on ${listOf(fixable)}: first try to fix the error in the k3s log, which loses nothing.`,
    );
  }
  const running = runningMajority(facts, (host) => isDamaged(host) || crashes(host));
  if (running.length > 1) {
    sentences.push(
      `${listOf(running)} are a majority and are running: first check that they can reach each other on port 2380.`,
    );
  }
  return sentences.join(' ');
}
