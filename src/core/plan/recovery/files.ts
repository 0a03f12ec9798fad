import type { RecoveryRecord } from '#core/operations/host-files.js';
import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { step } from '../host-plan.js';
import { isWritable } from './access.js';

// A recovery keeps two files on each host, because the API that holds fleet-role's lock and record is down. The marker
// says that a recovery is unfinished, and keeps other runs out. The record says that a reset has happened, and that any
// datastore on this host is from after it.

export function planMarker(host: HostFacts, recovery: RecoveryRecord, run: string): Step {
  // The recovery will overwrite the host's record of an earlier one. Abandoning it must bring that back, so the marker
  // keeps a copy.
  const own = host.recovery;
  const previous = own.record?.id === recovery.id ? own.marker?.previous : own.record;
  const marker = previous ? { ...recovery, run, previous } : { ...recovery, run };
  return step(host, { action: 'mark-recovery', marker }, 'The marker keeps other runs out.');
}

/** Gives the record to a host that has no old datastore, and removes the marker of a recovery that has ended. */
export function planRecoveryFiles(facts: Facts, host: HostFacts): readonly Step[] {
  const { lastReset, pending } = facts.members.recoveries;
  if (lastReset === null || !isWritable(host)) return [];
  const steps = [...planRecord(facts, host, lastReset)];
  if (pending.length === 0) steps.push(...planMarkerRemoval([host]));
  return steps;
}

function planRecord({ members }: Facts, host: HostFacts, lastReset: RecoveryRecord): readonly Step[] {
  // The survivor's new member name, and sometimes the identity, are known only once the recovered cluster responds.
  const identity = lastReset.identity ?? members.identity;
  const member =
    lastReset.member ?? members.voters.find((each) => members.hostOf(each) === lastReset.host)?.name ?? null;

  const mayHaveOldDatastore = !host.isHealthyVoter && (host.hasServerData || host.isUp('server'));
  const isRecordOfOtherCluster = members.isApiUp && identity !== members.identity;
  if (mayHaveOldDatastore || isRecordOfOtherCluster || host.desiredRole === 'nobody') return [];

  const own = host.recovery.record;
  const hasRecord = own?.id === lastReset.id;
  if (hasRecord && own.identity === identity && own.member === member) return [];
  const why = hasRecord
    ? 'The record needs the new member name of the server that was reset.'
    : 'The record distinguishes the recovered cluster from the old one.';
  return [step(host, { action: 'record-recovery', record: { ...lastReset, identity, member } }, why)];
}

/** A marker outlives an uninstall of k3s, so it is removed from a host without k3s too. */
export function planMarkerRemoval(hosts: readonly HostFacts[]): readonly Step[] {
  return hosts
    .filter(
      (host) => host.recovery.marker !== null && host.current?.obstacle === null && host.service('server') !== null,
    )
    .map((host) => step(host, { action: 'unmark-recovery' }, 'The recovery has ended.'));
}
