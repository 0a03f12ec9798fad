// `fleet-role drain HOST` takes a node out of service, so that the operator can work on the machine. In order, it:
//
// 1. selects the host's cluster;
// 2. checks that the commit is the one that the operator means;
// 3. observes the cluster;
// 4. plans, asks for confirmation, and then drains the node and marks it as taken out.
//
// `planDrain` decides the steps. `fleet-role uncordon` returns the node to service.

import type { RunReport } from '#core/report/run-report.js';
import { checkSource } from './commit-checks/local-commit.js';
import { withClients } from './execution/clients.js';
import { reconcileFleet } from './execution/reconcile-fleet.js';
import type { CommandContext } from './invocation/context.js';
import { selectForNodeOperation } from './invocation/select-clusters.js';

export async function drain(request: CommandContext): Promise<RunReport> {
  const context = selectForNodeOperation(request);
  await checkSource(context);
  return withClients(context, async (access) => reconcileFleet(context, access, await access.assessAll()));
}
