import { makePlan } from '../plan/make-plan.js';
import type { Assessment } from '../reconcile/assess.js';
import { confirmDrift } from '../reconcile/confirm-drift.js';
import type { RunReport } from '../report/run.js';
import { Facts } from '../state/facts.js';
import { valueOr } from '../state/observation.js';
import type { FleetAccess } from './clients.js';
import type { CommandContext } from './context.js';
import { planObserved } from './plan.js';

/** Compares the hosts with the last applied commit. In drift mode, `assess` makes that commit the desired state. */
export function drift(context: CommandContext): Promise<RunReport> {
  return planObserved(context, (access) => assessBetweenApplies(context, access));
}

async function assessBetweenApplies(
  { inputs, settings, io }: CommandContext,
  access: FleetAccess,
): Promise<readonly Assessment[]> {
  const clients = access.clients();
  const options = {
    async readLock({ input: { desired }, observed, intent }: Assessment) {
      const { apiServers } = new Facts({ desired, observed, intent }).members;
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
    const { steps, refusals } = makePlan(first.input, first.intent, first.observed);
    assessments.push(
      steps.length + refusals.length === 0
        ? first
        : await io.during(phase, () => confirmDrift(first, { ...options, observe })),
    );
  }
  return assessments;
}
