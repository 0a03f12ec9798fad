// `fleet-role uncordon HOST` returns a node to service after `fleet-role drain` has taken it out. In order, it:
//
// 1. selects the host's cluster;
// 2. checks that the commit is the one that the operator means;
// 3. observes the cluster, and waits for the host if it is still booting;
// 4. plans, asks for confirmation, and then removes the taken-out mark, verifies the node and uncordons it.
//
// `planUncordon` decides the steps.

import type { RunReport } from '#core/report/run-report.js';
import type { Assessment } from '#engine/reconcile/assess/assess.js';
import { awaitBoot, findBootingHost } from '#engine/reconcile/uncordon.js';
import { checkSource } from './commit-checks/local-commit.js';
import { type FleetAccess, withClients } from './execution/clients.js';
import { reconcileFleet } from './execution/reconcile-fleet.js';
import type { CommandContext } from './invocation/context.js';
import { selectForNodeOperation } from './invocation/select-clusters.js';

export async function uncordon(request: CommandContext): Promise<RunReport> {
  const context = selectForNodeOperation(request);
  await checkSource(context);
  return withClients(context, async (access) => {
    let assessments = await access.assessAll();
    if (!context.settings.dryRun) assessments = await assessAfterBoot(context, access, assessments);
    return reconcileFleet(context, access, assessments);
  });
}

/** The operator usually runs this right after turning the machine on. If it is booting, waits and observes again. */
async function assessAfterBoot(
  { settings, io }: CommandContext,
  access: FleetAccess,
  assessments: readonly Assessment[],
): Promise<readonly Assessment[]> {
  const [host] = assessments.flatMap((assessment) => findBootingHost(assessment) ?? []);
  if (host === undefined) return assessments;
  await io.during(`Waiting for ${host.name} to boot`, () =>
    awaitBoot(host, access.clients(io.wait), settings.stepTimeout),
  );
  return io.signal.aborted ? assessments : access.assessAll();
}
