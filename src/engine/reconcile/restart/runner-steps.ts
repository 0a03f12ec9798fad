// The steps that fleet-role carries out on its own machine: running the operator's command, waiting for the deadline of
// an interrupted restart, and storing the progress of a restart or an upgrade.

import { waitFor } from '#adapters/os/wait.js';
import type { RunnerAction, Step } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { describeTurn, formatHalted, isOperatorsUpgrade } from '#core/state/upgrade/progress.js';
import { hostLimit } from '../clients.js';
import { createInterruptSignal, type StepContext } from '../executor/step-context.js';
import { failForWorkloads } from '../executor/unready-workloads.js';
import { storeMaintenance } from './checkpoints.js';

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
    case 'record-maintenance': {
      const { record, wayBack, halts } = step;
      const resumed = isOperatorsUpgrade(context.facts) ? record.target : null;
      const haltedUpgrade = formatHalted(context.facts, halts, resumed);
      return storeMaintenance(record, host, context, { haltedUpgrade, wayBack });
    }
    case 'end-maintenance':
      return endMaintenance(step.halts, host, context);
  }
}

/** Unless the run gives up, the workloads are compared once more. If they fall short, the record stays. */
async function endMaintenance(
  halts: string | null | undefined,
  host: HostFacts,
  context: StepContext,
): Promise<StepResult> {
  const { facts, clients } = context;
  const turn = describeTurn(facts);
  if (halts === undefined && turn !== undefined && (turn.release !== '' || !turn.isOverridden)) {
    const compared = await clients.cluster.awaitBaseline(facts.members.apiServers, turn);
    if (!compared.ok) return failForWorkloads(compared, context);
  }
  return storeMaintenance(null, host, context, { haltedUpgrade: formatHalted(facts, halts) });
}

/** Waits until a restart or a command that an earlier run began can no longer be at work. */
async function awaitDeadline(deadline: number, context: StepContext): Promise<StepResult> {
  const { clock, sleep } = context.clients;
  const signal = createInterruptSignal(context);
  const hasPassed = async (): Promise<boolean> => clock() >= deadline;
  await waitFor(hasPassed, { sleep, signal, pauseSeconds: DEADLINE_POLL_SECONDS, until: Boolean });
  context.observations.clear();
  return signal.aborted ? failed('The run was cancelled, or lost the cluster lock, while waiting.') : OK;
}

/** Nothing confines the command to its host, so the step fails if k3s has restarted or stopped on any other host. */
async function runCommand(
  { version, timeoutSeconds }: Step & { readonly action: 'run-command' },
  host: HostFacts,
  context: StepContext,
): Promise<StepResult> {
  const { facts, clients } = context;
  if (clients.runCommand === undefined) throw new Error('A step runs the command, but none was given.');
  const others = facts.hosts.filter((other) => other !== host && other.isSteady);
  const before = await observeProcesses(others, context);

  const signal = createInterruptSignal(context);
  const result = await clients.runCommand({ host: host.host, version: version ?? null, timeoutSeconds, signal });
  if (signal.aborted) return result;

  const after = await observeProcesses(others, context);
  const disturbed = others.filter((_, index) => before[index] !== null && before[index] !== after[index]);
  if (disturbed.length === 0) return result;
  const reason = `k3s also restarted, stopped or became unreachable on ${listObjects(disturbed.map(({ name }) => name))}. Limit the command to "$FLEET_ROLE_HOST".`;
  return failed(result.ok ? reason : `${result.reason} ${reason}`);
}

/** For each host, an ID of its k3s process that changes with every start. Null if k3s is not seen to run there. */
function observeProcesses(
  hosts: readonly HostFacts[],
  { clients, observations }: StepContext,
): Promise<readonly (string | null)[]> {
  return hostLimit(clients).map(hosts, async ({ name, host }) => {
    let observed = await clients.hosts.observe(host);
    // One dropped connection must not fail a command.
    if (observed.kind !== 'reached') observed = await clients.hosts.observe(host);
    observations.set(name, observed);
    const service = observed.kind === 'reached' ? valueOr(observed.services, null)?.[host.role] : undefined;
    return service?.state === 'running' ? service.instance : null;
  });
}
