// The notes that the executor adds to the report when a run ends.

import { findLikeliestLine } from '#adapters/hosts/probes/logs.js';
import type { Note } from '#core/operations/refusal.js';
import { leavesNodeOut } from '#core/operations/step.js';
import { expectsRunningService } from '#core/operations/step-properties.js';
import { memberCountNotes, nodeStateNote } from '#core/plan/notes/after-failure.js';
import { leftoverKeysNotes } from '#core/plan/notes/former-servers.js';
import { failedMigrationNotes } from '#core/plan/notes/sqlite-migration.js';
import { gainedTaintNotes } from '#core/plan/notes/taints.js';
import { failedBeforeStart } from '#core/plan/restart/maintenance/roll-back.js';
import { maintenanceNotes } from '#core/plan/restart/maintenance/unfinished.js';
import { findStoppedHosts } from '#core/plan/role-change/rollback.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { Workloads } from '#core/state/pods/workloads.js';
import { listTaintsBefore } from '#core/state/restart/gained-taints.js';
import { quoteLogLine } from '#core/text/code-spans.js';
import { checkForUnschedulablePods } from '../unschedulable-pods.js';
import type { ClusterRun } from './cluster-run.js';

/** Quotes the log of each k3s service that failed to start or to join. */
export async function noteFailureLogs({ view, steps, outcome, notes, options }: ClusterRun): Promise<void> {
  const facts = view.facts();
  const failedStarts = steps.started.filter((step) => step.state === 'failed' && expectsRunningService(step));
  // k3s may exit after its start has succeeded. The failure is then a later step's, or the loss of the lock.
  const lastStart = steps.started.findLast(expectsRunningService);
  const hasExited = facts.host(lastStart?.host ?? '')?.keepsExiting;
  if (failedStarts.length === 0 && outcome.failures.length > 0 && lastStart && hasExited) failedStarts.push(lastStart);
  for (const step of failedStarts) {
    const host = facts.host(step.host);
    const role = 'role' in step && step.role === 'agent' ? 'agent' : 'server';
    const service = host?.service(role)?.name;
    if (host === undefined || !service || failedBeforeStart(view.start.facts, facts, step)) continue;
    // If the operator's command fails while its node is in service, the cause is in the command's own output.
    if (step.action === 'run-command' && host.isInService) continue;
    const lines = await options.hosts.log(host.host, service);
    const likeliest = findLikeliestLine(lines);
    for (const line of lines) {
      const logged = `on ${host.name} ${quoteLogLine(line)}`;
      const brief = line === likeliest ? `k3s ${logged}` : null;
      notes.push({ code: 'k3s-log', message: `${service} ${logged}`, hosts: [host.name], brief });
    }
  }
}

/** After a run that did not finish, says in which state it leaves each node that it has touched. */
export function noteNodeStates({ view, steps, outcome, lock, notes }: ClusterRun): void {
  const hasStarted = steps.started.length > 0;
  if (!hasStarted && outcome.failures.length === 0) return;

  // The run never got the lock. The run that holds it has gone on since the observation, so its progress is unknown.
  if (!hasStarted && !lock.isHeld) {
    steps.replaceRemainingNotes(steps.remaining.notes.filter((note) => !isMaintenanceProgress(note)));
    return;
  }

  const facts = view.factsAfterSteps();
  const isCancelled = outcome.ending === 'cancelled';
  const stopped = findStoppedHosts(steps.started, isCancelled);
  const touched = facts.hosts.filter((host) => {
    if (outcome.failedHosts.includes(host.name)) return true;
    const hasLeftCluster = host.desiredRole === 'nobody' && host.node === null;
    const isChanged = host.isCordonedByUs || host.did('drain') || (host.hasFenceFile && host.did('write-role'));
    return !hasLeftCluster && (isChanged || stopped.has(host.name));
  });
  // Any other run has observed the hosts since their last step.
  const nodeStates = touched.map((host) => nodeStateNote(facts, host, isCancelled && stopped.has(host.name)));
  notes.unshift(...nodeStates, ...memberCountNotes(facts));

  notes.push(...failedMigrationNotes(facts, steps.started));

  // The remaining plan predates those steps too, and may say that a node is still cordoned.
  const [progress] = steps.remaining.notes.filter(isMaintenanceProgress);
  const kept = steps.remaining.notes.filter((note) => note === progress || !isMaintenanceProgress(note));
  steps.replaceRemainingNotes(kept.flatMap((note) => (note === progress ? maintenanceNotes(facts) : note)));
}

/** Such a note says how far an unfinished restart or upgrade has come. */
function isMaintenanceProgress({ code }: Note): boolean {
  return code === 'maintenance-pending';
}

/**
 * Names what is left to the operator: the restarted nodes that take no pods and, after a run that finished, the keys on
 * former servers and the pods without a node. Returns the workloads if it has read them.
 */
export async function noteRemainingWork(run: ClusterRun): Promise<Workloads | undefined> {
  const { view, steps, outcome, preflight, notes, options } = run;
  const facts = view.facts();
  const expected = listExpectedTaints(run);
  let workloads: Workloads | undefined;
  const observe = async (): Promise<Workloads> =>
    (workloads ??= await options.cluster.observeWorkloads(facts.members.apiServers));
  if (expected.size > 0 && outcome.allowed.continues && facts.members.isApiUp)
    notes.push(...gainedTaintNotes(await observe(), expected));
  if (outcome.ending !== 'finished') return workloads;
  notes.push(...leftoverKeysNotes(view.start.facts, steps.started));
  notes.push(...(await checkForUnschedulablePods(facts, preflight.latest, observe)));
  return workloads;
}

/** For each node that the run has returned to service: its taints before the drain, and those that the run has added. */
function listExpectedTaints({ view, steps, taintsAtDrain }: ClusterRun): ReadonlyMap<HostFacts, readonly string[]> {
  const [start, end] = [view.start.facts, view.facts()];
  const expected = new Map<HostFacts, readonly string[]>();
  for (const [name, own] of Map.groupBy(steps.started, ({ host }) => host)) {
    const [before, host] = [start.host(name), end.host(name)];
    const isReturned = own.some((step) => step.action === 'await-workloads' && !leavesNodeOut(step));
    if (!isReturned || !before?.node || host === undefined) continue;
    const added = own.flatMap((step) => (step.action === 'sync-taints' ? step.add : []));
    expected.set(host, [...listTaintsBefore(start, before), ...(taintsAtDrain.get(name) ?? []), ...added]);
  }
  return expected;
}
