// `fleet-role drift` compares the hosts with the last applied commit, and changes nothing. In order, it:
//
// 1. warns if the working tree differs from the commit;
// 2. observes each cluster, with the last applied commit as its desired state;
// 3. if a cluster seems to have drifted, waits until no apply is at work there, and observes it again;
// 4. rates each host's fitness, plans the steps that would undo the drift, and rates the drift.
//
// `planDrift` decides the steps. They are reported as differences, and never executed.

import type { LockState } from '#adapters/kubernetes/lock/cluster-lock.js';
import { isUnapplied, isWorse } from '#core/diagnosis/views/drift.js';
import { takesPartInController } from '#core/fleet/tools/collection-override.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import type { RunReport } from '#core/report/run-report.js';
import { valueOr } from '#core/state/observed/known.js';
import { type Assessment, factsOf } from '#engine/reconcile/assess/assess.js';
import type { Clients } from '#engine/reconcile/clients.js';
import { checkDrift } from '#engine/reconcile/drift/check-drift.js';
import { confirmDrift } from '#engine/reconcile/drift/confirm-drift.js';
import { checkSource } from './commit-checks/local-commit.js';
import { type FleetAccess, withClients } from './execution/clients.js';
import { measureAndPlan } from './execution/measure-and-plan.js';
import type { CommandContext } from './invocation/context.js';

/** The job that applies a merge needs about this long to get a runner and take the lock. */
const APPLY_START_SECONDS = 60;

export async function drift(context: CommandContext): Promise<RunReport> {
  await checkSource(context);
  return context.io.during('Checking the hosts', () =>
    withClients(context, async (access) => {
      const clients = access.clients();
      const assessments: Assessment[] = [];
      for (const input of context.inputs) assessments.push(await assessBetweenApplies(context, access, clients, input));
      return measureAndPlan(context, access, assessments, (assessment, own) => checkDrift(assessment, context, own));
    }),
  );
}

/**
 * An apply that is in progress looks like drift, or like an interrupted apply. So such a finding is confirmed first.
 */
async function assessBetweenApplies(
  context: CommandContext,
  access: FleetAccess,
  clients: Clients,
  input: PlanInput,
): Promise<Assessment> {
  const { settings, io } = context;
  const observe = (): Promise<Assessment> => access.assess(input, clients);
  const phase = `Observing ${input.desired.cluster.name}`;
  const first = await io.during(phase, observe);
  const { notes, drift: rating } = await checkDrift(first, context);

  // In a workflow, a commit may be unapplied only because its own job has not started yet.
  const isWorkflow = io.workstation === undefined;
  if (notes.some(isUnapplied) && isWorkflow) {
    const seconds = Math.min(APPLY_START_SECONDS, settings.lockTimeout);
    await io.during('Waiting for the apply of the newest commit to start', () => clients.sleep(seconds * 1000));
  }

  const needsConfirming = factsOf(first).members.hasUnfinishedApply || isWorse(rating?.severity ?? 'none', 'warning');
  const readLock = async (assessment: Assessment): Promise<LockState | null> =>
    valueOr(await clients.cluster.lockState(factsOf(assessment).members.apiServers), null);
  // A swap that has stalled in its first steps causes no drift, but it blocks every apply.
  const maySwap = input.desired.cluster.hosts.some(takesPartInController);
  if (!needsConfirming && !(maySwap && (await readLock(first))?.isSwap)) return first;
  const { sleep, signal } = clients;
  const onWait = (text: string): void => io.wait?.(text, settings.lockTimeout);
  const options = { observe, readLock, sleep, signal, onWait, lockTimeoutSeconds: settings.lockTimeout };
  try {
    return await io.during(phase, () => confirmDrift(first, options));
  } catch (error) {
    // The state record has to show a swap that has ended this check.
    if (maySwap) await io.completeRecord?.(clients);
    throw error;
  }
}
