import { isUnapplied, isWorse } from '../diagnosis/views/drift.js';
import { type Assessment, factsOf } from '../reconcile/assess.js';
import { confirmDrift } from '../reconcile/confirm-drift.js';
import { checkDrift } from '../reconcile/drift.js';
import type { RunReport } from '../report/run.js';
import { valueOr } from '../state/observation.js';
import type { FleetAccess } from './clients.js';
import type { CommandContext } from './context.js';
import { planObserved } from './plan.js';
import { checkSource } from './source.js';

/** The job that applies a merge needs about this long to get a runner and take the lock. */
const APPLY_START_SECONDS = 60;

/** Compares the hosts with the last applied commit. In drift mode, `assess` makes that commit the desired state. */
export async function drift(context: CommandContext): Promise<RunReport> {
  await checkSource(context);
  return planObserved(
    context,
    (access) => assessBetweenApplies(context, access),
    (assessment, clients) => checkDrift(assessment, context, clients),
  );
}

async function assessBetweenApplies(context: CommandContext, access: FleetAccess): Promise<readonly Assessment[]> {
  const { inputs, settings, io } = context;
  const clients = access.clients();
  const options = {
    async readLock(assessment: Assessment) {
      const { apiServers } = factsOf(assessment).members;
      return valueOr(await clients.cluster.lockState(apiServers), null);
    },
    sleep: clients.sleep,
    signal: io.signal,
    lockTimeoutSeconds: settings.lockTimeout,
    onWait: (text: string) => io.wait?.(text, settings.lockTimeout),
  };
  const assessments: Assessment[] = [];
  for (const input of inputs) {
    const observe = (): Promise<Assessment> => access.assess(input, clients);
    const phase = `Observing ${input.desired.cluster.name}`;
    const first = await io.during(phase, observe);
    const { notes, drift: rating } = await checkDrift(first, context);
    if (notes.some(isUnapplied) && io.workstation === undefined) {
      const seconds = Math.min(APPLY_START_SECONDS, settings.lockTimeout);
      await io.during('Waiting for the apply of the newest commit to start', () => clients.sleep(seconds * 1000));
    }
    // An apply that is in progress looks like an interrupted one.
    const isSettled = !factsOf(first).members.hasUnfinishedApply && !isWorse(rating?.severity ?? 'none', 'warning');
    assessments.push(isSettled ? first : await io.during(phase, () => confirmDrift(first, { ...options, observe })));
  }
  return assessments;
}
