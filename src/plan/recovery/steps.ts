import { readLog } from '../../diagnosis/advice/host-commands.js';
import type { RecoveryRecord } from '../../operations/host-files.js';
import type { Refusal } from '../../operations/refusal.js';
import { quoteCommands, remedyOf, STATUS } from '../../operations/remedy.js';
import type { Step } from '../../operations/step.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { valueOr } from '../../state/observation.js';
import { datastoreAction, type RecoveryRequest } from '../../state/recovery-request.js';
import { mayBeServer } from '../../state/voters.js';
import { listOf } from '../../text/lists.js';
import { type NextSteps, step, stop } from '../host-plan.js';
import { planAbandonment } from './abandon.js';
import { checkReset, checkSurvivorAccess, expectedIdentity } from './checks.js';
import { planRebuild } from './rebuild.js';
import {
  abandonRecoveryCommand,
  checkRecoveryFiles,
  isWritable,
  planMarkerRemoval,
  planRecoveryFiles,
  planShutdown,
  refusePending,
} from './superseded.js';

const proceed = (steps: readonly Step[]): NextSteps => ({ steps, refused: [] });

/** The ID of the recovery that this command continues, or else of a new one. `now` is in seconds since 1970. */
export function recoveryId({ members, hosts, state }: Facts, snapshot: string | null, now: number): number {
  const { pending, lastReset: record } = members.recoveries;
  // Markers outlast a recovery that was killed while it removed them.
  const leftover = members.identity === null ? [] : hosts.flatMap(({ recovery }) => recovery.marker ?? []);
  const own = [...pending, ...leftover].find((each) => each.host === state.intent.host && each.snapshot === snapshot);
  return own?.id ?? Math.max(now, (record?.id ?? 0) + 1);
}

/**
 * The next steps of a recovery: mark the hosts, stop all servers, reset the survivor, start it, rebuild the cluster
 * around it and remove the markers. Each stage ends on every server before the next begins.
 */
export function planRecovery(facts: Facts, request: RecoveryRequest): NextSteps {
  const { pending, lastReset: record } = facts.members.recoveries;
  const survivor = facts.host(facts.state.intent.host ?? '');
  if (survivor === undefined) throw new Error('The host to recover from is not in this cluster.');
  const conflicts = [...checkRecoveryFiles(facts), ...checkOwnership(facts, request)];
  if (conflicts.length > 0) return stop(conflicts);
  if (request.abandons) return planAbandonment(facts, survivor, request);
  const other = pending.find(
    (each) => each.host !== survivor.name || each.snapshot !== request.snapshot || each.id > request.id,
  );
  if (other !== undefined) return stop([refusePending(facts, other)]);

  const hosts = facts.hosts.filter(isWritable);
  const isReset = record !== null && record.id >= request.id;
  if (isReset && pending.length === 0) return planEnding(facts, survivor);
  const refused = isReset ? checkSurvivorAccess(facts, survivor, request) : checkReset(facts, survivor, request);
  if (refused.length > 0) return stop(refused);

  const recovery = describeRecovery(facts, survivor, request);
  const filesOf = (host: HostFacts): readonly Step[] => {
    if (host.recovery.marker?.run === request.run) return isReset ? planRecoveryFiles(facts, host) : [];
    // This recovery overwrites the host's record, which abandoning it must bring back.
    const own = host.recovery;
    const previous = own.record?.id === request.id ? own.marker?.previous : own.record;
    const marker = { ...recovery, run: request.run, ...(previous && { previous }) };
    return [step(host, { action: 'mark-recovery', marker }, 'The marker keeps other runs out.')];
  };
  const files = hosts.flatMap(filesOf);
  const busy = new Set(files.map(({ host }) => host));
  // The control plane does not wait for an agent whose files cannot be written.
  if (hosts.some((host) => busy.has(host.name) && mayBeServer(host))) return proceed(files);
  const next = planControlPlane(facts, survivor, request, isReset ? null : recovery);
  const steps = [...files, ...next.steps.filter(({ host }) => !busy.has(host))];
  return steps.length + next.refused.length > 0 ? { ...next, steps } : proceed(planMarkerRemoval(facts.hosts));
}

/** A server may fail while the markers are removed, so the last observation decides. */
function planEnding({ hosts, members }: Facts, survivor: HostFacts): NextSteps {
  const steps = planMarkerRemoval(hosts);
  const isHealthy = survivor.isHealthyVoter && members.all.every((member) => members.isHealthy(member));
  if (steps.length > 0 || isHealthy) return proceed(steps);
  const message = `The recovery has ended, but a server is no longer healthy. Run ${quoteCommands(STATUS)}.`;
  return stop([{ code: 'unhealthy-voter', message, hosts: [], retryable: true, remedy: remedyOf(STATUS) }]);
}

/** `record` is what to record after the reset, or null if that is done. */
function planControlPlane(
  facts: Facts,
  survivor: HostFacts,
  request: RecoveryRequest,
  record: RecoveryRecord | null,
): NextSteps {
  const hosts = facts.hosts.filter(isWritable);
  const isOld = (host: HostFacts): boolean =>
    record !== null || !(facts.members.recoveries.isCurrent(host.name) || host.isMember);
  const shutdown = hosts
    .filter((host) => mayBeServer(host) && isOld(host))
    .flatMap((host) => planShutdown(facts, host, 'No server of the old cluster may run.'));
  if (shutdown.length > 0) return proceed(shutdown);

  if (record !== null) {
    const why = 'The cluster is rebuilt from this server.';
    return proceed([
      step(survivor, datastoreAction('back-up-datastore', request), why),
      step(survivor, datastoreAction('reset-cluster', request), 'A finished reset is not repeated.'),
      step(survivor, { action: 'record-recovery', record }, why),
    ]);
  }
  return facts.members.identity === null ? planStart(facts, survivor) : planRebuild(facts, survivor);
}

function describeRecovery(
  facts: Facts,
  survivor: HostFacts,
  { id, snapshot, evidence }: RecoveryRequest,
): RecoveryRecord {
  const datastore = evidence.datastores.get(survivor.name);
  // The reset renames the member, so a continued recovery takes the name from its marker.
  const { identity, formerMember } = facts.members.recoveries.pending.find((marker) => marker.id === id) ?? {
    identity: expectedIdentity(facts, survivor),
    formerMember: (datastore && valueOr(datastore, null)?.member) ?? null,
  };
  return { id, host: survivor.name, snapshot, identity, formerMember, member: null };
}

/** A killed run cannot be told from a slow one, so the newest run takes over and the earlier one stops. */
function checkOwnership({ hosts }: Facts, { run }: RecoveryRequest): readonly Refusal[] {
  const lost = hosts.filter(
    (host) => isWritable(host) && host.did('mark-recovery', 'unmark-recovery') && host.recovery.marker?.run !== run,
  );
  if (lost.length === 0) return [];
  const message = `Another run has taken over or abandoned the recovery on ${listOf(lost)}. Let it finish, then run "fleet-role status".`;
  return [{ code: 'recovery-pending', message, hosts: [], remedy: remedyOf({ kind: 'wait' }, STATUS) }];
}

/** Starts the survivor, and any server that has already joined it. */
function planStart(facts: Facts, survivor: HostFacts): NextSteps {
  const { hosts, members } = facts;
  const why = 'The recovered cluster needs this server.';
  const servers = hosts.filter(
    (host) => isWritable(host) && host.hasEtcdDatastore && members.recoveries.isCurrent(host.name),
  );
  const steps = servers
    .filter((host) => !host.isUp('server'))
    .flatMap((host) => {
      // k3s starts although its join URL is dead, but the collection first waits for that name to resolve.
      const mayWait = !host.runsUnderSystemd || host.current?.keepsRoleFile === true;
      const clearsUrl = host === survivor && mayWait && host.current?.joinUrl !== '';
      return [
        ...(clearsUrl ? [step(host, { action: 'write-join-url', url: '', like: null }, why)] : []),
        step(host, { action: 'write-role', role: 'server' }, why),
        step(host, { action: 'start-service', role: 'server' }, why),
      ];
    });
  if (steps.length > 0) return proceed(steps);
  const remedy = { actions: [readLog(survivor)], fallback: [abandonRecoveryCommand(facts, survivor.name)] };
  const message = `The reset on ${survivor.name} has finished, but the recovered cluster does not respond. Check the k3s log with ${quoteCommands(...remedy.actions)}, then run this again. To start over, run ${quoteCommands(...remedy.fallback)}.`;
  return stop([{ code: 'no-majority', message, hosts: [survivor.name], retryable: true, remedy }]);
}
