import { readLog } from '#core/diagnosis/advice/host-commands.js';
import { commandFor } from '#core/messages/option-names.js';
import type { RecoveryRecord } from '#core/operations/host-files.js';
import type { Refusal } from '#core/operations/refusal.js';
import { quoteCommands, remedyOf, STATUS } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import { mayBeServer } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { datastoreAction, type RecoveryRequest } from '#core/state/recovery/request.js';
import { listOf } from '#core/text/lists.js';
import { type NextSteps, runSteps, step, stop } from '../host-plan.js';
import { planAbandonment } from './abandon.js';
import { isWritable } from './access.js';
import { inspectionOf } from './evidence.js';
import { planMarker, planMarkerRemoval, planRecoveryFiles } from './files.js';
import { planShutdown } from './old-servers.js';
import { planRebuild } from './rebuild.js';
import { checkReset, expectedIdentity } from './reset-checks.js';
import { planLastSnapshot } from './rewind.js';
import { checkSurvivorAccess } from './survivor-and-snapshot-checks.js';
import { abandonRecoveryCommand, checkRecoveryFiles, refusePending } from './unfinished.js';

// Plans `fleet-role recover HOST`, which rebuilds a cluster that has lost quorum from one server, the survivor. Each
// stage ends on every server before the next begins:
//
//   1. Save a snapshot if the cluster still works (rewind.ts). Mark the hosts, so that no other run interferes.
//   2. Fence and stop all servers.
//   3. Copy the survivor's datastore, reset it to a cluster of one member, and record the reset.
//   4. Start the survivor.
//   5. Rejoin the other servers, and verify every node (rebuild.ts).
//   6. Remove the markers.
//
// The stage follows from the hosts' files. For example, a run that finds markers and the record of their reset skips
// the checks before a reset, and continues with stage 4.

/** The ID of the recovery that this command continues, or else of a new one. `now` is in seconds since 1970. */
export function recoveryId({ members, hosts, state }: Facts, snapshot: string | null, now: number): number {
  const { pending, lastReset } = members.recoveries;
  // If a recovery was killed while it removed its markers, the cluster responds and some markers remain.
  const remaining = members.isApiUp ? hosts.flatMap(({ recovery }) => recovery.marker ?? []) : [];
  const own = [...pending, ...remaining].find((each) => each.host === state.intent.host && each.snapshot === snapshot);
  return own?.id ?? Math.max(now, (lastReset?.id ?? 0) + 1);
}

export function planRecovery(facts: Facts, request: RecoveryRequest): NextSteps {
  const { pending, lastReset } = facts.members.recoveries;
  const survivor = facts.host(facts.state.intent.host ?? '');
  if (survivor === undefined) throw new Error('The host to recover from is not in this cluster.');
  const conflicts = [...checkRecoveryFiles(facts), ...checkOwnership(facts, request)];
  if (conflicts.length > 0) return stop(conflicts);
  if (request.abandons) return planAbandonment(facts, survivor, request);
  const otherRecovery = pending.find(
    (each) => each.host !== survivor.name || each.snapshot !== request.snapshot || each.id > request.id,
  );
  if (otherRecovery !== undefined) return stop([refusePending(facts, otherRecovery)]);

  const isReset = lastReset !== null && lastReset.id >= request.id;
  if (isReset && pending.length === 0) return planEnding(facts, survivor);
  const refused = isReset ? checkSurvivorAccess(facts, survivor, request) : checkReset(facts, survivor, request);
  if (refused.length > 0) return stop(refused);
  const lastSnapshot = planLastSnapshot(facts, survivor);
  return lastSnapshot.length > 0 ? runSteps(lastSnapshot) : planStages(facts, survivor, request, isReset);
}

function planStages(facts: Facts, survivor: HostFacts, request: RecoveryRequest, isReset: boolean): NextSteps {
  const hosts = facts.hosts.filter(isWritable);
  const record = buildRecord(facts, survivor, request);
  const files = hosts.flatMap((host) => {
    if (host.recovery.marker?.run !== request.run) return [planMarker(host, record, request.run)];
    return isReset ? planRecoveryFiles(facts, host) : [];
  });
  // The control plane waits for the files of every server, but not for an agent whose files cannot be written.
  const awaitingFiles = new Set(files.map(({ host }) => host));
  if (hosts.some((host) => awaitingFiles.has(host.name) && mayBeServer(host))) return runSteps(files);

  const next = planControlPlane(facts, survivor, request, record, isReset);
  const steps = [...files, ...next.steps.filter(({ host }) => !awaitingFiles.has(host))];
  const isComplete = steps.length === 0 && next.refused.length === 0;
  return isComplete ? runSteps(planMarkerRemoval(facts.hosts)) : { steps, refused: next.refused };
}

/** A server may fail while the markers are removed, so the last observation decides. */
function planEnding({ hosts, members }: Facts, survivor: HostFacts): NextSteps {
  const steps = planMarkerRemoval(hosts);
  const isHealthy = survivor.isHealthyVoter && members.all.every((member) => members.isHealthy(member));
  if (steps.length > 0 || isHealthy) return runSteps(steps);
  const message = `The recovery has ended, but a server is no longer healthy. Run ${quoteCommands(STATUS)}.`;
  return stop([{ code: 'unhealthy-voter', message, hosts: [], retryable: true, remedy: remedyOf(STATUS) }]);
}

/** Stages 2 to 5. */
function planControlPlane(
  facts: Facts,
  survivor: HostFacts,
  request: RecoveryRequest,
  record: RecoveryRecord,
  isReset: boolean,
): NextSteps {
  // Before the reset, every server belongs to the old cluster, including the survivor.
  const isOld = (host: HostFacts): boolean =>
    !isReset || (!facts.members.recoveries.isCurrent(host.name) && !host.isMember);
  const shutdown = facts.hosts
    .filter((host) => isWritable(host) && mayBeServer(host) && isOld(host))
    .flatMap((host) => planShutdown(host, 'No server of the old cluster may run.'));
  if (shutdown.length > 0) return runSteps(shutdown);

  if (!isReset) {
    const why = 'The cluster is rebuilt from this server.';
    return runSteps([
      step(survivor, datastoreAction('back-up-datastore', request), why),
      step(survivor, datastoreAction('reset-cluster', request), 'A finished reset is not repeated.'),
      step(survivor, { action: 'record-recovery', record }, why),
    ]);
  }
  return facts.members.isApiUp ? planRebuild(facts, survivor) : planStart(facts, survivor);
}

/** The content of this recovery's markers, and of its record after the reset. */
function buildRecord(facts: Facts, survivor: HostFacts, request: RecoveryRequest): RecoveryRecord {
  const { id, snapshot } = request;
  // The reset renames the member, so a continued recovery takes the former name from its marker.
  const { identity, formerMember } = facts.members.recoveries.pending.find((marker) => marker.id === id) ?? {
    identity: expectedIdentity(facts, survivor),
    formerMember: inspectionOf(request, survivor)?.member ?? null,
  };
  return { id, host: survivor.name, snapshot, identity, formerMember, member: null };
}

/** A killed run cannot be told from a slow one, so the newest run takes over and the earlier one stops. */
function checkOwnership({ hosts }: Facts, { run }: RecoveryRequest): readonly Refusal[] {
  const takenOver = hosts.filter(
    (host) => isWritable(host) && host.did('mark-recovery', 'unmark-recovery') && host.recovery.marker?.run !== run,
  );
  if (takenOver.length === 0) return [];
  const message = `Another run has taken over or abandoned the recovery on ${listOf(takenOver)}. Let it finish, then run ${commandFor('status')}.`;
  return [{ code: 'recovery-pending', message, hosts: [], remedy: remedyOf({ kind: 'wait' }, STATUS) }];
}

/** Starts the survivor, and any server that has already joined it. */
function planStart(facts: Facts, survivor: HostFacts): NextSteps {
  const { hosts, members } = facts;
  const why = 'The recovered cluster needs this server.';
  const servers = hosts.filter(
    (host) => isWritable(host) && host.hasEtcdDatastore && members.recoveries.isCurrent(host.name),
  );
  const steps: Step[] = [];
  for (const host of servers.filter((each) => !each.isUp('server'))) {
    // The survivor's join URL may name a lost server. k3s would start regardless, but the collection first waits for
    // that name to resolve, so the URL is cleared on the hosts that the collection may have set up.
    const mayWaitForUrl = !host.runsUnderSystemd || host.current?.keepsRoleFile === true;
    if (host === survivor && mayWaitForUrl && host.current?.joinUrl !== '') {
      steps.push(step(host, { action: 'write-join-url', url: '', like: null }, why));
    }
    steps.push(step(host, { action: 'write-role', role: 'server' }, why));
    steps.push(step(host, { action: 'start-service', role: 'server' }, why));
  }
  if (steps.length > 0) return runSteps(steps);
  const remedy = { actions: [readLog(survivor)], fallback: [abandonRecoveryCommand(facts, survivor.name)] };
  const message = `The reset on ${survivor.name} has finished, but the recovered cluster does not respond. Check the k3s log with ${quoteCommands(...remedy.actions)}, then run this again. To start over, run ${quoteCommands(...remedy.fallback)}.`;
  return stop([{ code: 'no-majority', message, hosts: [survivor.name], retryable: true, remedy }]);
}
