// `fleet-role apply` changes the hosts to match the inventory. In order, it:
//
// 1. checks that the commit is the one that the operator means;
// 2. observes every cluster;
// 3. plans, asks for confirmation, and executes one cluster after the other;
// 4. records the commit in each cluster that matches it;
// 5. with `fleet_role_upgrade`, upgrades the nodes to the declared k3s version.
//
// `planApply` decides the steps, or `planStopManaging` if the commit disables fleet-role.

import type { RunReport } from '#core/report/run-report.js';
import { checkSource } from './commit-checks/local-commit.js';
import { withClients } from './execution/clients.js';
import { reconcileFleet } from './execution/reconcile-fleet.js';
import type { CommandContext } from './invocation/context.js';
import { applyAndUpgrade, upgradesAnyCluster } from './maintenance/upgrade-after-apply.js';

export async function apply(context: CommandContext): Promise<RunReport> {
  await checkSource(context);
  return withClients(context, async (access) => {
    const assessments = await access.assessAll();
    if (upgradesAnyCluster(context)) return applyAndUpgrade(context, access, assessments);
    return reconcileFleet(context, access, assessments);
  });
}
