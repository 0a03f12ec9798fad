// `fleet-role apply` changes the hosts to match the inventory. In order, it:
//
// 1. looks up the reviewed plan, if `require-reviewed-plan` is set;
// 2. checks that the commit is the one that the operator means;
// 3. observes every cluster;
// 4. plans, asks for confirmation, and executes one cluster after the other;
// 5. records the commit in each cluster that matches it.
//
// `planApply` decides the steps, or `planStopManaging` if the commit disables fleet-role.

import { unreviewed } from '../github/reviewed-plan.js';
import type { RunReport } from '../report/run-report.js';
import type { Review } from '../state/cluster-state.js';
import { withClients } from './shared/clients.js';
import { checkSource } from './shared/commit-checks.js';
import type { CommandContext } from './shared/context.js';
import { RETRY_COMMIT } from './shared/failures.js';
import { reconcileFleet } from './shared/reconcile-fleet.js';

export async function apply(request: CommandContext): Promise<RunReport> {
  let context = request;
  if (request.settings.requireReviewedPlan)
    context = { ...request, intent: { ...request.intent, review: await loadReview(request) } };
  await checkSource(context);
  return withClients(context, async (access) => {
    const assessments = await access.assessAll();
    return reconcileFleet(context, access, assessments, { advice: RETRY_COMMIT });
  });
}

async function loadReview({ fleets: { head }, io }: CommandContext): Promise<Review> {
  if (io.findReview !== undefined) return io.findReview(head.commit, head.inventory);
  return unreviewed('Only a workflow of the fleet repository can look up the reviewed plan.');
}
