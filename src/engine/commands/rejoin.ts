// `fleet-role rejoin HOST` makes a broken server a new member of its cluster. In order, it:
//
// 1. checks that the host is a server of a managed cluster, and selects that cluster;
// 2. checks that the commit is the one that the operator means;
// 3. observes the cluster;
// 4. plans, asks for confirmation, and then removes the server's etcd member, moves its datastore aside, and joins it
//    to the cluster again.
//
// `planRejoin` decides the steps.

import { UserError } from '#core/messages/errors.js';
import type { RunReport } from '#core/report/run-report.js';
import { checkSource } from './commit-checks/local-commit.js';
import { withClients } from './execution/clients.js';
import { reconcileFleet } from './execution/reconcile-fleet.js';
import type { CommandContext } from './invocation/context.js';
import { listClustersOfHost, requireHost } from './invocation/select-clusters.js';

export async function rejoin(request: CommandContext): Promise<RunReport> {
  requireHost(request);
  requireManagedServer(request);
  const context = { ...request, inputs: listClustersOfHost(request) };
  await checkSource(context);
  return withClients(context, async (access) => reconcileFleet(context, access, await access.assessAll()));
}

function requireManagedServer({ fleets, settings }: CommandContext): void {
  for (const { isEnabled, name, hosts } of fleets.head.clusters) {
    const host = hosts.find((each) => each.name === settings.host);
    if (host === undefined) continue;
    if (host.role !== 'server') {
      throw new UserError(
        `${host.name} is declared as an agent, but only a server can rejoin. Choose a server, or change its role in the inventory.`,
      );
    }
    if (isEnabled !== true) {
      throw new UserError(`fleet-role does not manage ${name}. Set fleet_role_enabled: true and apply it first.`);
    }
  }
}
