// `fleet-role restart [HOST]` restarts k3s on one node, or on every node of the managed clusters, one at a time. In
// order, it:
//
// 1. selects the clusters, and checks out the commit for the operator's command, if there is one;
// 2. checks that the commit is the one that the operator means;
// 3. observes the clusters, and leaves out those that an interrupted restart has already finished;
// 4. plans them all, asks for confirmation, and then drains, restarts, verifies and uncordons each node.
//
// With `abandon`, it ends an unfinished restart instead. `planMaintenance` decides the steps.

import { optionNamed } from '#core/messages/option-names.js';
import { renewsRecord } from '#core/plan/restart/maintenance/match-record.js';
import type { RunReport } from '#core/report/run-report.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { type Assessment, factsOf } from '#engine/reconcile/assess/assess.js';
import { checkSource } from './commit-checks/local-commit.js';
import { withClients } from './execution/clients.js';
import { reconcileFleet } from './execution/reconcile-fleet.js';
import type { CommandContext } from './invocation/context.js';
import { selectForNodeOperation } from './invocation/select-clusters.js';
import { prepareOperatorCommand, withMaintenanceRequest } from './maintenance/restart-and-upgrade.js';

export async function restart(request: CommandContext): Promise<RunReport> {
  const context = await withMaintenanceRequest('restart', selectForNodeOperation(request));
  const runCommand = await prepareOperatorCommand(context);
  await checkSource(context);
  return withClients(context, async (access) => {
    const { abandon } = context.settings;
    const observed = await access.assessAll();
    const assessments = abandon ? observed : omitFinishedClusters(observed);
    return reconcileFleet(context, access, assessments, {
      advice: chooseAdvice(context),
      runCommand,
      isAllOrNothing: !abandon,
    });
  });
}

/**
 * A finished restart leaves no trace in its cluster. But clusters are restarted in order, and the record of an
 * unfinished restart lists every cluster of its run. So a cluster is finished if the record of a later cluster lists
 * it, unless the nodes of that restart have to be selected again.
 */
function omitFinishedClusters(assessments: readonly Assessment[]): readonly Assessment[] {
  if (assessments.map(factsOf).some(renewsRecord)) return assessments;
  const records = assessments.map((assessment) => currentMaintenance(factsOf(assessment)));
  return assessments.filter(({ input }, index) => {
    if (records[index]) return true;
    const laterRecords = records.slice(index + 1);
    return !laterRecords.some((record) => record?.clusters.includes(input.desired.cluster.name));
  });
}

/**
 * With several clusters, the same command could restart the finished ones again, so the operator has to name the rest.
 */
function chooseAdvice({ inputs }: CommandContext): string | undefined {
  if (inputs.length === 1) return undefined;
  return `To retry, fix that and run the command again, with the ${optionNamed('cluster-groups')} set to the clusters that have not finished.`;
}
