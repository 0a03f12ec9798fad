import type { ActiveHost, MaintenanceRecord } from '../operations/maintenance-record.js';
import type { RunnerAction, Step } from '../operations/step.js';
import { expectsRunningService, stopsService } from '../operations/step-properties.js';
import { failed, OK, type StepResult } from '../operations/step-result.js';
import { apiServersFor, watchedServers } from '../plan/watched-servers.js';
import type { HostFacts } from '../state/host-facts.js';
import { maintenanceOf, stateBeforeRestart } from '../state/maintenance.js';
import { valueOr } from '../state/observation.js';
import { abbreviate } from '../state/workloads.js';
import { waitFor } from '../wait.js';
import { hostLimit } from './observe.js';
import type { StepContext } from './step-context.js';

// How the executor carries out the steps of a restart or an upgrade.

/** fleet-role's own restart allows k3s two minutes to stop. */
const RESTART_SECONDS = 180;
const DEADLINE_POLL_SECONDS = 5;

export function executeRunnerStep(
  step: Step & RunnerAction,
  host: HostFacts,
  context: StepContext,
): Promise<StepResult> {
  switch (step.action) {
    case 'run-command':
      return runCommand(step, host, context);
    case 'await-deadline':
      return awaitDeadline(step.deadline, context);
    case 'record-maintenance':
      return store({ ...step.record, snapshot: step.record.snapshot ?? context.snapshots[0] ?? null }, host, context);
    case 'end-maintenance':
      return store(null, host, context);
  }
}

/** Records a host's restart before it begins, because a killed run stores nothing afterwards, and then its outcome. */
export async function withCheckpoints(
  step: Step,
  host: HostFacts,
  context: StepContext,
  execute: () => Promise<StepResult>,
): Promise<StepResult> {
  const { facts, clients } = context;
  const record = maintenanceOf(facts);
  if (facts.state.intent.maintenance === undefined || record === null) return execute();
  // The checks at the end need a new observation of every host. The next node may have fallen asleep.
  const next = step.action === 'record-maintenance' ? step.record.pending[0] : null;
  if (next === undefined) context.observations.clear();
  else if (next !== null) context.observations.delete(next);
  if (!expectsRunningService(step)) return execute();
  const checkpoint = (active: ActiveHost | null): Promise<StepResult> => store({ ...record, active }, host, context);
  if (!stopsService(step)) {
    const result = await execute();
    if (!result.ok && !interruptionOf(context).aborted && record.active !== null)
      await checkpoint({ ...record.active, isLate: true });
    return result;
  }
  const reachesKubelet = await clients.cluster.reachesKubelet(
    apiServersFor(facts, host.name),
    host.host.nodeName ?? '',
  );
  const before = { reachesKubelet, ...stateBeforeRestart(facts, host) };
  const seconds = step.action === 'run-command' ? step.timeoutSeconds : RESTART_SECONDS;
  const begun = await checkpoint({ ...before, deadline: clients.clock() + seconds * 1000 });
  if (!begun.ok) return begun;
  const result = await execute();
  if (interruptionOf(context).aborted) return result;
  if (!result.ok) {
    // If this write fails too, the deadline stays, and the next run waits for it.
    await checkpoint(await afterFailure(before, result.hasTimedOut === true, host, context));
    return result;
  }
  // The check of the lock also waits for the API of a cluster's only server.
  const [held] = await Promise.all([context.verifyLock(), beginWatch(step, host, context)]);
  return held.ok ? checkpoint(before) : held;
}

/** An operator's command may return while the previous k3s process still runs, so only our own restart begins a watch. */
async function beginWatch(step: Step, { name, host }: HostFacts, { facts, clients }: StepContext): Promise<void> {
  if (step.action !== 'restart-service' || host.nodeName === null) return;
  const voters = watchedServers(facts, { action: 'await-ready', role: step.role, host: name, why: step.why });
  await clients.cluster.beginWatch(
    apiServersFor(facts, name),
    name,
    host.nodeName,
    voters.map((each) => each.host),
  );
}

/** What the next run is to do with a host whose restart has failed. Null if the node is as it was. */
async function afterFailure(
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
  return isUntouched && maintenanceOf(facts)?.active?.host !== name ? null : { ...before, failed: true };
}

async function store(
  record: MaintenanceRecord | null,
  host: HostFacts,
  { facts, clients }: StepContext,
): Promise<StepResult> {
  // The host may be restarting, so it is asked last.
  const servers = facts.members.apiServers.toSorted(
    (a, b) => Number(a.name === host.name) - Number(b.name === host.name),
  );
  const result = await clients.cluster.recordMaintenance(servers, record);
  return result.ok ? OK : failed(`Could not write the ConfigMap kube-system/fleet-role: ${result.reason}`);
}

function interruptionOf({ signal, clients }: StepContext): AbortSignal {
  return AbortSignal.any([signal, clients.cluster.lockLoss]);
}

async function awaitDeadline(deadline: number, context: StepContext): Promise<StepResult> {
  const { clock, sleep } = context.clients;
  const interruption = interruptionOf(context);
  const hasPassed = async (): Promise<boolean> => clock() >= deadline;
  await waitFor(hasPassed, { sleep, signal: interruption, pauseSeconds: DEADLINE_POLL_SECONDS, until: Boolean });
  context.observations.clear();
  return interruption.aborted ? failed('The run was cancelled, or lost the cluster lock, while waiting.') : OK;
}

/** Nothing confines the command to its host, so the other hosts are compared before and after it. */
async function runCommand(
  { version, timeoutSeconds }: Step & { readonly action: 'run-command' },
  host: HostFacts,
  context: StepContext,
): Promise<StepResult> {
  const { facts, clients } = context;
  if (clients.runCommand === undefined) throw new Error('A step runs the command, but none was given.');
  const others = facts.hosts.filter((each) => each !== host && each.isSteady);
  const before = await observeInstances(others, context);
  const signal = interruptionOf(context);
  const result = await clients.runCommand({ host: host.host, version: version ?? null, timeoutSeconds, signal });
  if (signal.aborted) return result;
  const after = await observeInstances(others, context);
  const disturbed = others.filter((_, index) => before[index] !== null && before[index] !== after[index]);
  if (disturbed.length === 0) return result;
  const reason = `k3s also restarted, stopped or became unreachable on ${abbreviate(disturbed.map(({ name }) => name))}. Limit the command to "$FLEET_ROLE_HOST".`;
  return failed(result.ok ? reason : `${result.reason} ${reason}`);
}

/** Null for a host on which k3s is not seen to run. */
function observeInstances(
  hosts: readonly HostFacts[],
  { clients, observations }: StepContext,
): Promise<readonly (string | null)[]> {
  return hostLimit(clients).map(hosts, async ({ name, host }) => {
    const first = await clients.hosts.observe(host);
    // One dropped connection must not fail a command.
    const observed = first.kind === 'reached' ? first : await clients.hosts.observe(host);
    observations.set(name, observed);
    const service = observed.kind === 'reached' ? valueOr(observed.services, null)?.[host.role] : undefined;
    return service?.state === 'running' ? service.instance : null;
  });
}
