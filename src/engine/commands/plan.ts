// `fleet-role plan` shows what an apply would change, and changes nothing. By default it is offline: it assumes healthy
// hosts that match the last applied commit. With `observe`, if the event permits contacting hosts, it instead:
//
// 1. observes every cluster;
// 2. rates each host's fitness for the server role;
// 3. plans from the observed state, and runs the preflight checks.
//
// `planApply` decides the steps, as for an apply. `makePlan` simulates them to get the whole plan.

import { joinPlans } from '#core/plan/outline/join-plans.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { RunReport } from '#core/report/run-report.js';
import type { Assessment } from '#engine/reconcile/assess/assess.js';
import type { Clients } from '#engine/reconcile/clients.js';
import { planUpgradeWithPreflight, planWithPreflight } from '#engine/reconcile/preflight/run-checks.js';
import { withClients } from './execution/clients.js';
import { measureAndPlan } from './execution/measure-and-plan.js';
import type { CommandContext } from './invocation/context.js';
import { planMerge, readMerge } from './merge-prediction/plan-merge.js';

export async function plan(context: CommandContext): Promise<RunReport> {
  if (!context.event.contactsHosts) return planMerge(context);
  const report = await context.io.during('Checking the hosts', () =>
    withClients(context, async (access) => {
      const assessments = await access.assessAll();
      return measureAndPlan(context, access, assessments, planObserved);
    }),
  );
  return { ...report, merge: await readMerge(context) };
}

async function planObserved(assessment: Assessment, clients: Clients): Promise<ClusterPlan> {
  const apply = await planWithPreflight(assessment, clients);
  return joinPlans(apply, await planUpgradeWithPreflight(assessment, apply, clients));
}
