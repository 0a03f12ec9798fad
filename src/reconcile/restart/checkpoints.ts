// A restart or an upgrade stores its progress in the cluster, so that the next run can continue it. The planner has
// steps that record each finished host. The checkpoints here record what happens within the restart of one host, as the
// record's `active` host.
//
// For example, before k3s restarts on n2, the record names n2, its current k3s process and a deadline. If the run is
// killed, the next one waits for that deadline, and then sees from the process whether n2 has restarted.

import type { ActiveHost, MaintenanceRecord } from '../../operations/restart-record.js';
import type { Step } from '../../operations/step.js';
import { expectsRunningService, stopsService } from '../../operations/step-properties.js';
import { failed, OK, type StepResult } from '../../operations/step-result.js';
import { apiServersFor, watchedServers } from '../../plan/etcd/watched-servers.js';
import type { HostFacts } from '../../state/host-facts.js';
import { valueOr } from '../../state/observed/known.js';
import { currentMaintenance, stateBeforeRestart } from '../../state/restart/maintenance-progress.js';
import { createInterruptSignal, type StepContext } from '../executor/step-context.js';

/** fleet-role's own restart allows k3s two minutes to stop. */
const RESTART_SECONDS = 180;

type Execute = () => Promise<StepResult>;

/** Executes a step with the checkpoints that it needs. Outside a restart or an upgrade, it needs none. */
export async function withCheckpoints(
  step: Step,
  host: HostFacts,
  context: StepContext,
  execute: Execute,
): Promise<StepResult> {
  const record = currentMaintenance(context.facts);
  if (context.facts.state.intent.maintenance === undefined || record === null) return execute();
  if (step.action === 'record-maintenance') expireObservations(step.record, context);
  if (!expectsRunningService(step)) return execute();
  if (stopsService(step)) return restartWithCheckpoints(step, host, record, context, execute);

  // The step starts k3s or waits for it. After a failure, the next run checks whether the node has come back since.
  const result = await execute();
  if (!result.ok && !createInterruptSignal(context).aborted && record.active !== null)
    await storeMaintenance({ ...record, active: { ...record.active, isLate: true } }, host, context);
  return result;
}

/** The next host may have fallen asleep, so it is observed again. The checks after the last host need every host. */
function expireObservations({ pending: [nextHost] }: MaintenanceRecord, { observations }: StepContext): void {
  if (nextHost === undefined) observations.clear();
  else observations.delete(nextHost);
}

/** Records a host's restart before it begins, because a killed run stores nothing afterwards, and then its outcome. */
async function restartWithCheckpoints(
  step: Step,
  host: HostFacts,
  record: MaintenanceRecord,
  context: StepContext,
  execute: Execute,
): Promise<StepResult> {
  const { facts, clients } = context;
  const checkpoint = (active: ActiveHost | null): Promise<StepResult> =>
    storeMaintenance({ ...record, active }, host, context);

  const through = apiServersFor(facts, host.name);
  const reachesKubelet = await clients.cluster.reachesKubelet(through, host.host.nodeName ?? '');
  const before = { reachesKubelet, ...stateBeforeRestart(facts, host) };
  const seconds = step.action === 'run-command' ? step.timeoutSeconds : RESTART_SECONDS;
  const begun = await checkpoint({ ...before, deadline: clients.clock() + seconds * 1000 });
  if (!begun.ok) return begun;

  const result = await execute();
  if (createInterruptSignal(context).aborted) return result;
  if (!result.ok) {
    // If this write fails too, the deadline stays, and the next run waits for it.
    await checkpoint(await classifyFailedRestart(before, result.hasTimedOut === true, host, context));
    return result;
  }

  // The check of the lock also waits for the API of a cluster's only server.
  const [held] = await Promise.all([context.verifyLock(), beginWatch(step, host, context)]);
  if (!held.ok) return held;
  // `before` has no deadline, which tells the next run that the restart has returned.
  return checkpoint(before);
}

/**
 * Begins to gather the evidence for the wait steps that follow. An operator's command may return while the previous k3s
 * process still runs, so only fleet-role's own restart does this.
 */
async function beginWatch(step: Step, { name, host }: HostFacts, { facts, clients }: StepContext): Promise<void> {
  if (step.action !== 'restart-service' || host.nodeName === null) return;
  const awaitReady: Step = { action: 'await-ready', role: step.role, host: name, why: step.why };
  const voters = watchedServers(facts, awaitReady).map((server) => server.host);
  await clients.cluster.beginWatch(apiServersFor(facts, name), name, host.nodeName, voters);
}

/** What the next run is to know about a host whose restart has failed. Null if the node is as it was. */
async function classifyFailedRestart(
  before: ActiveHost,
  hasTimedOut: boolean,
  { host, name }: HostFacts,
  { facts, clients }: StepContext,
): Promise<ActiveHost | null> {
  const observed = await clients.hosts.observe(host);
  const service = observed.kind === 'reached' ? valueOr(observed.services, null)?.[host.role] : undefined;
  // A command that waits for a reboot fails if the machine or its Docker engine is slow to return.
  if (service === undefined || hasTimedOut) return { ...before, isLate: true };
  const isUntouched = service.state === 'running' && service.instance === before.instance;
  const isFirstAttempt = currentMaintenance(facts)?.active?.host !== name;
  if (isUntouched && isFirstAttempt) return null;
  return { ...before, failed: true };
}

/** Writes the progress of the restart or upgrade. Null ends it. */
export async function storeMaintenance(
  record: MaintenanceRecord | null,
  host: HostFacts,
  { facts, clients }: StepContext,
): Promise<StepResult> {
  // The step's host may be restarting, so it is asked last.
  const { apiServers } = facts.members;
  const others = apiServers.filter(({ name }) => name !== host.name);
  const own = apiServers.filter(({ name }) => name === host.name);
  const result = await clients.cluster.recordMaintenance([...others, ...own], record);
  return result.ok ? OK : failed(`Could not write the ConfigMap kube-system/fleet-role: ${result.reason}`);
}
