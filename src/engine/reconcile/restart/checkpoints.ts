// The commands `restart` and `upgrade` store their progress in a ConfigMap, so that the next run can continue them. A
// step of the plan, `record-maintenance`, stores which hosts are finished. This file stores the checkpoints in between:
// how far the restart of the current host has come. They are the field `active` of the record:
//
//   `active`          Meaning                                  What the next run normally does
//   null              k3s is untouched on the next host.       It begins that host's restart.
//   with `deadline`   The restart is under way.                It waits for the deadline, then checks the node.
//   with `isLate`     The node was not back in time.           It repeats the restart, unless the node is back by then.
//   with `failed`     The restart has failed.                  It repeats the restart.
//   without these     The restart has returned successfully.   It checks the node.
//
// With `awaitsWorkloads`, the node has passed those checks too, so that even an apply may repeat them and go on.
//
// For example, before k3s restarts on n2, `active` names n2, its current k3s process and a deadline. If the run is
// killed, the next one waits for that deadline, and then sees from the process whether n2 has restarted.

import type { UpgradeHistory } from '#adapters/kubernetes/last-applied-record.js';
import type { ActiveHost, MaintenanceRecord } from '#core/operations/restart-record.js';
import type { Step } from '#core/operations/step.js';
import { expectsRunningService, restartSeconds } from '#core/operations/step-properties.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { apiServersFor, watchedServers } from '#core/plan/etcd/watched-servers.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { currentMaintenance, ownMaintenance, stateBeforeRestart } from '#core/state/restart/maintenance-progress.js';
import { recordedWayBack } from '#core/state/upgrade/way-back.js';
import { createInterruptSignal, type StepContext } from '../executor/step-context.js';

type Execute = (step: Step) => Promise<StepResult>;

/** Calls `execute` to perform the step. In a restart or an upgrade, it also writes the step's checkpoints. */
export async function withCheckpoints(
  step: Step,
  host: HostFacts,
  context: StepContext,
  execute: Execute,
): Promise<StepResult> {
  const record = ownMaintenance(context.facts);
  if (record === null) return execute(step);

  if (step.action === 'restart-service' || step.action === 'run-command')
    return restartWithCheckpoints(step, host, record, context, execute);

  // A step that starts k3s, or waits for the node or its workloads, needs a checkpoint only if it fails.
  const result = await execute(step);
  if (result.ok || record.active === null || isInterrupted(context)) return result;
  const isLate = expectsRunningService(step);
  // A rollback waits for workloads too, but has halted the release by then, and may have deleted this record.
  const isOwnTurn = record.active.host === host.name && context.facts.state.intent.revertsUpgrade === undefined;
  const awaitsWorkloads = step.action === 'await-workloads' && result.hasTimedOut && !result.failsTrial && isOwnTurn;
  if (isLate || awaitsWorkloads)
    await storeMaintenance({ ...record, active: { ...record.active, isLate, awaitsWorkloads } }, host, context);
  return result;
}

/** Executes `restart-service`, or `run-command`, in which the operator's own command restarts k3s. */
async function restartWithCheckpoints(
  step: Step & { readonly action: 'restart-service' | 'run-command' },
  host: HostFacts,
  record: MaintenanceRecord,
  context: StepContext,
  execute: Execute,
): Promise<StepResult> {
  const { facts, clients } = context;
  // SQLite is backed up during the restart, so the record names that backup only from the second checkpoint on.
  const checkpoint = (active: ActiveHost | null): Promise<StepResult> =>
    storeMaintenance({ ...record, active }, host, context);

  // 1. Store the node's present state, for comparison afterwards, and a deadline. A killed run could not do so later.
  const servers = apiServersFor(facts, host.name);
  const reachesKubelet = await clients.cluster.reachesKubelet(servers, host.host.nodeName ?? '');
  const before: ActiveHost = { reachesKubelet, ...stateBeforeRestart(facts, host) };
  const deadline =
    clients.clock() + (step.action === 'run-command' ? step.timeoutSeconds : restartSeconds(step)) * 1000;
  const stored = await checkpoint({ ...before, deadline });
  if (!stored.ok) return stored;

  // 2. Restart. If the run is interrupted, the restart continues on the host, so the deadline stays.
  const result = await execute(step.action === 'restart-service' ? { ...step, deadline } : step);
  if (isInterrupted(context)) return result;
  if (!result.ok) {
    // A sleep of this machine may only have ended the connection, so the restart's outcome is just as unknown.
    if (step.action === 'restart-service' && context.hasSlept()) return result;
    // An error of this write is ignored: the deadline then stays, and the next run waits for it.
    await checkpoint(await classifyFailedRestart(before, result.hasTimedOut === true, host, context));
    return result;
  }

  // 3. Wait for the API, which is down now if the host is the only server. `verifyLock` blocks until it answers, and
  // confirms that this run still holds the cluster lock. The watch is independent of that, and begins at the same time.
  // If the API stays down after an upgrade, only the step fails, so that the run can put the old release back.
  const isUpgrade = step.action === 'restart-service' && step.version !== undefined;
  const [lockCheck] = await Promise.all([context.verifyLock(isUpgrade), beginWatch(step, host, context)]);
  if (!lockCheck.ok)
    return isUpgrade && lockCheck.hasTimedOut ? failed('The Kubernetes API has not come back.') : lockCheck;

  // 4. Clear the deadline, to record that the restart has returned successfully.
  return checkpoint({ ...before, deadline: null });
}

/** The run has been cancelled, or has lost the cluster lock. */
function isInterrupted(context: StepContext): boolean {
  return createInterruptSignal(context).aborted;
}

/**
 * Starts to watch the Node's heartbeat and the voters' health in the background. The steps after a restart wait for
 * both, and finish sooner if the watch has a head start.
 */
async function beginWatch(step: Step, { name, host }: HostFacts, { facts, clients }: StepContext): Promise<void> {
  // An operator's command may return while the old k3s process still runs, whose heartbeat would prove nothing.
  if (step.action !== 'restart-service' || host.nodeName === null) return;
  // Watch the same servers that the coming step `await-ready` will check.
  const awaitReady: Step = { action: 'await-ready', role: step.role, host: name, why: step.why };
  const voters = watchedServers(facts, awaitReady).map((server) => server.host);
  await clients.cluster.beginWatch(apiServersFor(facts, name), name, host.nodeName, voters);
}

/** Inspects a host whose restart has failed, and returns the value to store as `active`. */
async function classifyFailedRestart(
  before: ActiveHost,
  hasTimedOut: boolean,
  { host, name }: HostFacts,
  { facts, clients }: StepContext,
): Promise<ActiveHost | null> {
  const observed = await clients.hosts.observe(host);
  const service = observed.kind === 'reached' ? valueOr(observed.services, null)?.[host.role] : undefined;
  // The service cannot be read if the machine is unreachable, or if its Docker engine is down.
  const isServiceUnreadable = service === undefined;
  // The operator's command may have rebooted the machine, and failed only because the machine is slow to return.
  if (isServiceUnreadable || hasTimedOut) return { ...before, isLate: true };

  // If the old k3s process still runs and no earlier run has tried this host, there is nothing to resume.
  const runsSameProcess = service.state === 'running' && service.instance === before.instance;
  const isFirstAttempt = currentMaintenance(facts)?.active?.host !== name;
  if (runsSameProcess && isFirstAttempt) return null;

  return { ...before, failed: true };
}

/**
 * Writes the record to the ConfigMap. Null removes the record, which marks the restart or upgrade as over. The planner
 * cannot know the path of a backup that this run has saved, so it is filled in here.
 */
export async function storeMaintenance(
  planned: MaintenanceRecord | null,
  host: HostFacts,
  { facts, clients, backups }: StepContext,
  history: UpgradeHistory = {},
): Promise<StepResult> {
  const latest = backups.at(-1);
  const wayBack = planned?.target ? { ...(history.wayBack ?? recordedWayBack(facts)), ...latest } : undefined;
  const record = planned && {
    ...planned,
    snapshot: wayBack ? wayBack.backup : (planned.snapshot ?? latest?.backup ?? null),
  };
  // Any API server can write it. The step's host may be restarting, so it is tried last.
  const { apiServers } = facts.members;
  const others = apiServers.filter(({ name }) => name !== host.name);
  const own = apiServers.filter(({ name }) => name === host.name);
  const result = await clients.cluster.recordMaintenance([...others, ...own], record, { ...history, wayBack });
  return result.ok ? OK : failed(`Could not write the ConfigMap kube-system/fleet-role: ${result.reason}`);
}
