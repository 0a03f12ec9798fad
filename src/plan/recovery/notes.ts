import type { Note } from '../../operations/refusal.js';
import { APPLY, remedyOf } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { valueOr } from '../../state/observation.js';
import { formatTime } from '../../state/recovery-history.js';
import { backupName, hasDamagedDatabase, type RecoveryRequest } from '../../state/recovery-request.js';
import { isCrashingInRecovery } from '../../state/server-faults.js';
import { isObserved, mayBeServer, runningMajority } from '../../state/voters.js';
import { listOf } from '../../text/lists.js';
import { checkAccess, checkReset, listUnlistedMembers } from './checks.js';
import { describeSuperseded, isWritable } from './superseded.js';

function noteOn(code: Note['code'], hosts: readonly { readonly name: string }[], message: string): readonly Note[] {
  return hosts.length === 0 ? [] : [{ code, message, hosts: hosts.map(({ name }) => name) }];
}

/** Reports the servers that an earlier recovery left behind. */
export function supersededNotes(facts: Facts): readonly Note[] {
  if (facts.members.recoveries.pending.length > 0) return [];
  const hosts = facts.hosts.filter((host) => host.isSuperseded && host.member === 'none');
  const cause = describeSuperseded(
    facts,
    hosts.map(({ name }) => name),
  );
  return noteOn(
    'superseded',
    hosts,
    `${cause} To fence such servers and set their datastores aside, run "fleet-role apply".`,
  ).map((note) => ({ ...note, remedy: remedyOf(APPLY) }));
}

/** What a recovery may lose, what it keeps, and which hosts it leaves out. */
export function recoveryNotes(facts: Facts, request: RecoveryRequest): readonly Note[] {
  const { hosts, members, state } = facts;
  const survivor = facts.host(state.intent.host ?? '');
  if (survivor?.current == null || request.abandons) return [];
  const isReset = members.recoveries.lastReset?.id === request.id;
  if (!isReset && checkReset(facts, survivor, request).length > 0) return [];
  const unfenced = hosts.filter((host) => !isObserved(host) && mayBeServer(host));
  const lost = [...unfenced, ...listUnlistedMembers(facts, survivor, request).map((name) => ({ name }))];
  const old = hosts.filter(({ name }) => members.recoveries.oldServers.has(name));
  const skipped = hosts.filter((host) => !isWritable(host) && !unfenced.includes(host));
  return [
    ...(isReset
      ? noteOn(
          'data-loss',
          old,
          `${listOf(old)} still run the old cluster. Every write made there since the outage will be lost.`,
        )
      : noteOn('data-loss', [survivor], describeLoss(facts, survivor, request))),
    ...noteOn(
      'unfenced',
      lost,
      `${listOf(lost)} cannot be fenced, and may still be running behind a network partition. Old servers that come back can form a second cluster. Keep them powered off until you can run "fleet-role apply" right after they boot.`,
    ),
    ...skipped.flatMap((host) => {
      const cause = checkAccess(facts, host)[0]?.message ?? 'k3s is not installed there.';
      return noteOn(
        'unreachable',
        [host],
        `The recovery leaves out ${host.name}. ${cause} Afterwards, run "fleet-role status".`,
      );
    }),
    ...noteOn(
      'datastore-copy',
      [survivor],
      `Nothing is deleted. ${survivor.name} keeps a copy of its datastore in ${survivor.current.dataDir}/server/${backupName(request.id)}, and other servers keep theirs in server/db.demoted.`,
    ),
  ];
}

function describeLoss(facts: Facts, survivor: HostFacts, { snapshot, evidence }: RecoveryRequest): string {
  const timeOf = ({ name }: HostFacts): string => {
    const found = evidence.datastores.get(name);
    const modified = found && valueOr(found, null)?.modified;
    return modified == null ? 'an unknown time' : formatTime(modified);
  };
  const others = facts.hosts.filter(
    (host) => host !== survivor && mayBeServer(host) && host.hasEtcdDatastore && !host.isSuperseded,
  );
  // A reset that has begun writes to the log itself.
  const written = survivor.recovery.marker === null ? ` Its etcd log was last written at ${timeOf(survivor)}.` : '';
  const isDamaged = ({ name }: HostFacts): boolean => hasDamagedDatabase(evidence, name);
  const crashes = (host: HostFacts): boolean => isCrashingInRecovery(host, evidence);
  const running = runningMajority(facts, (host) => isDamaged(host) || crashes(host));
  const fixable = runningMajority(facts, isDamaged).filter(crashes);
  return [
    ...(snapshot === null && survivor.isSuperseded ? [describeSuperseded(facts, [survivor.name])] : []),
    snapshot === null
      ? `Every write that did not reach ${survivor.name} will be lost.${written}`
      : `Every change since the snapshot will be lost. It dates from ${timeOf(survivor)}.`,
    ...others.map((host) =>
      isDamaged(host)
        ? `The database on ${host.name} is damaged.`
        : `The etcd log on ${host.name} was last written at ${timeOf(host)}.`,
    ),
    ...(fixable.length > 0
      ? [`k3s keeps exiting on ${listOf(fixable)}: first try to fix the error in its log, which loses nothing.`]
      : []),
    ...(running.length > 1
      ? [`${listOf(running)} are a majority and are running: first check that they can reach each other on port 2380.`]
      : []),
  ].join(' ');
}
