import type { Fitness } from '#core/etcd-fitness/fitness.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { RunReport } from '#core/report/run-report.js';
import { selectRatings, withFitnessWarnings } from '#core/report/sections/fitness.js';
import type { Assessment } from '#engine/reconcile/assess/assess.js';
import type { Clients } from '#engine/reconcile/clients.js';
import { measureFitness } from '#engine/reconcile/fitness.js';
import { type CommandContext, createReport } from '../invocation/context.js';
import type { FleetAccess } from './clients.js';

/**
 * The report of an observed plan and of a drift check. For each observed cluster, it rates the hosts' fitness for the
 * server role, and has `planCluster` make the plan.
 */
export async function measureAndPlan(
  context: CommandContext,
  access: FleetAccess,
  assessments: readonly Assessment[],
  planCluster: (assessment: Assessment, clients: Clients) => Promise<ClusterPlan>,
): Promise<RunReport> {
  const plans: ClusterPlan[] = [];
  const fitness = new Map<string, readonly Fitness[]>();
  for (const assessment of assessments) {
    const ratings = await measureFitness(assessment, access.clients(), context.settings.measure);
    const plan = await planCluster(assessment, access.clients());
    plans.push(withFitnessWarnings(plan, ratings));
    fitness.set(assessment.input.desired.cluster.name, selectRatings(plan, ratings, context.settings.measure));
  }
  return { ...createReport(context, plans), fitness, isFinished: true, cancelled: context.io.signal.aborted };
}
