import type { Fitness } from '../fitness/fitness.js';
import { makePlan } from '../plan/make-plan.js';
import type { ClusterPlan } from '../plan/plan.js';
import { measure } from '../reconcile/measure.js';
import { planWithPreflight } from '../reconcile/preflight.js';
import { withFitness } from '../report/fitness.js';
import type { RunReport } from '../report/run.js';
import { type FleetAccess, withClients } from './clients.js';
import { type CommandContext, createReport } from './context.js';

/** Shows what an apply would change. Hosts are contacted only with `observe`, and only if the event permits it. */
export async function plan(context: CommandContext): Promise<RunReport> {
  return context.event.contactsHosts ? planObserved(context) : planOffline(context);
}

/** Plans from the inventory alone. */
export function planOffline(context: CommandContext): RunReport {
  const plans = context.inputs.map((input) => makePlan(input, context.intent, null));
  return { ...createReport(context, plans), isFinished: true };
}

/** Plans from the observed state, and rates each host's fitness for the server role. */
export function planObserved(
  context: CommandContext,
  assessAll = (access: FleetAccess) => access.assessAll(),
  planCluster = planWithPreflight,
): Promise<RunReport> {
  const observe = async (access: FleetAccess): Promise<RunReport> => {
    const plans: ClusterPlan[] = [];
    const fitness = new Map<string, readonly Fitness[]>();
    for (const assessment of await assessAll(access)) {
      const { input } = assessment;
      const ratings = await measure(assessment, access.clients(), context.settings.measure);
      plans.push(withFitness(await planCluster(assessment, access.clients()), ratings));
      fitness.set(input.desired.cluster.name, ratings);
    }
    return { ...createReport(context, plans), fitness, isFinished: true, cancelled: context.io.signal.aborted };
  };
  return context.io.during('Checking the hosts', () => withClients(context, observe));
}
