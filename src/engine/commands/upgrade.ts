// `fleet-role upgrade [HOST]` brings one node, or every node of the managed clusters, to the k3s version that the
// inventory declares, one at a time. In order, it:
//
// 1. selects the clusters, and checks out the commit for the operator's command, if there is one;
// 2. checks that the commit is the one that the operator means;
// 3. observes the clusters;
// 4. plans them all, asks for confirmation, and then drains, upgrades, verifies and uncordons each outdated node.
//
// With `abandon`, it ends an unfinished upgrade instead. `planMaintenance` decides the steps.

import type { RunReport } from '#core/report/run-report.js';
import { checkSource } from './commit-checks/local-commit.js';
import { withClients } from './execution/clients.js';
import { reconcileFleet } from './execution/reconcile-fleet.js';
import type { CommandContext } from './invocation/context.js';
import { selectForNodeOperation } from './invocation/select-clusters.js';
import { prepareOperatorCommand, withMaintenanceRequest } from './maintenance/restart-and-upgrade.js';

export async function upgrade(request: CommandContext): Promise<RunReport> {
  const context = await withMaintenanceRequest('upgrade', selectForNodeOperation(request));
  const runCommand = await prepareOperatorCommand(context);
  await checkSource(context);
  return withClients(context, async (access) => {
    const assessments = await access.assessAll();
    return reconcileFleet(context, access, assessments, {
      runCommand,
      isAllOrNothing: !context.settings.abandon,
      // The versions show which nodes are finished, so the next upgrade repeats nothing in the later clusters. A
      // restart has no such evidence, and has to stop at a cluster that it cannot finish.
      continuesAfterDeferral: true,
    });
  });
}
