// `fleet-role purge-keys HOST` deletes the CA keys, datastores and credentials that a former server has left on an
// agent. In order, it:
//
// 1. checks that the host is an agent of a managed cluster, and that the commit is the one that the operator means;
// 2. reads the cluster's status, and lists the files;
// 3. asks for the cluster's name, unless `confirm` gives it;
// 4. acquires the lock, and plans again;
// 5. saves a snapshot if the files may be the only backup, and deletes them.
//
// `planPurge` decides the steps.

import { UserError } from '#core/messages/errors.js';
import { commandFor } from '#core/messages/option-names.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import type { RunReport } from '#core/report/run-report.js';
import { assessPurge, executePurge, type PurgeOptions } from '#engine/reconcile/purge-keys.js';
import { checkSource } from './commit-checks/local-commit.js';
import { askForName, refuseAsUnconfirmed, requireManagedAndNamed } from './confirmation/confirm-destructive.js';
import { withClients } from './execution/clients.js';
import { adviseRetry, describeRepeat, toFailure } from './execution/failures.js';
import { type CommandContext, createPreview, createReport } from './invocation/context.js';
import { findClusterOfHost } from './invocation/select-clusters.js';

export async function purgeKeys(context: CommandContext): Promise<RunReport> {
  const { settings, io } = context;
  const host = settings.host ?? '';
  const input = selectCluster(context, host);
  const { name } = input.desired.cluster;
  await checkSource(context);
  return withClients({ ...context, inputs: [input] }, async (access) => {
    const options: PurgeOptions = {
      ...access.clients(io.wait),
      host,
      signal: io.signal,
      assess: (clients) => access.assess(input, clients),
      progress: (plan) => io.progress(createReport(context, [plan])),
    };
    const purge = await io.during(`Observing ${name}`, () => assessPurge(options));
    const preview = createPreview(context, [purge.plan]);
    if (settings.dryRun || purge.plan.steps.length === 0 || io.signal.aborted)
      return { ...preview, cancelled: io.signal.aborted };

    const question = `Delete these files on ${host}?`;
    const isConfirmed = settings.confirm !== null || (await askForName(io, preview, question, name));
    if (!isConfirmed) return createPreview(context, [refuseAsUnconfirmed(purge.plan)]);

    const { plan, failures } = await io.during('Checking the cluster', () => executePurge(purge, options));
    return {
      ...createReport(context, [plan]),
      failures: failures.map((failure) => toFailure(failure, adviseRetry(describeRepeat(context)))),
      repeat: describeRepeat(context),
      isFinished: true,
      cancelled: io.signal.aborted,
    };
  });
}

/** @throws UserError unless the host is an agent of a managed cluster, which `confirm` names if it is set. */
function selectCluster(context: CommandContext, host: string): PlanInput {
  const input = findClusterOfHost(context);
  if (input.desired.cluster.servers.includes(host))
    throw new UserError(
      `${host} is declared as a server, and needs its keys. Choose an agent that ${commandFor('status')} names.`,
    );
  requireManagedAndNamed(context, input);
  return input;
}
