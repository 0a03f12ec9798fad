// `fleet-role purge-keys HOST` deletes the CA keys, datastores and credentials that a former server has left on its
// host. In order, it:
//
// 1. checks that the host is an agent of a managed cluster or was removed from one, and that the commit is the one that
//    the operator means;
// 2. reads the cluster's status, and lists the files;
// 3. asks for the cluster's name, unless `confirm` gives it;
// 4. acquires the lock, and plans again;
// 5. saves a snapshot if the files may be the only backup, and deletes them.
//
// `planPurge` decides the steps.

import { UserError } from '#core/messages/errors.js';
import { commandFor } from '#core/messages/option-names.js';
import { withFormerHosts } from '#core/plan/inputs/former-hosts.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import type { RunReport } from '#core/report/run-report.js';
import type { DesiredHost } from '#core/state/desired.js';
import { assessPurge, executePurge, type PurgeOptions } from '#engine/reconcile/purge-keys.js';
import { findLastListing } from '#engine/revisions/find-removed-host.js';
import { checkSource } from './commit-checks/local-commit.js';
import { askForName, refuseAsUnconfirmed, requireManagedAndNamed } from './confirmation/confirm-destructive.js';
import { withClients } from './execution/clients.js';
import { adviseRetry, describeRepeat, toFailure } from './execution/failures.js';
import { type CommandContext, createPreview, createReport } from './invocation/context.js';
import { findClusterOfHost } from './invocation/select-clusters.js';

export async function purgeKeys(context: CommandContext): Promise<RunReport> {
  const { settings, io } = context;
  const host = settings.host ?? '';
  const former = await findRemovedHost(context, host);
  const input = selectCluster(context, host, former?.input);
  const { name } = input.desired.cluster;
  await checkSource(context);
  return withClients({ ...context, inputs: [input] }, async (access) => {
    const options: PurgeOptions = {
      ...access.clients(io.wait),
      host,
      removed: former?.entry,
      signal: io.signal,
      assess: (clients) => access.assess(input, clients),
      progress: (plan, change) => io.progress(() => createReport(context, [plan()]), { change }),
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

/** The cluster that an earlier commit lists the host in, and its entry there. */
async function findRemovedHost(
  { repository, fleets, inputs }: CommandContext,
  host: string,
): Promise<{ readonly input: PlanInput; readonly entry: DesiredHost } | undefined> {
  const listing = await findLastListing(repository, fleets, host);
  if (listing === null) return undefined;
  for (const input of inputs) {
    const entry = withFormerHosts(input, fleets.head, listing).desired.hosts.find((each) => each.host.name === host);
    if (entry !== undefined) return { input, entry };
  }
  return undefined;
}

/** @throws UserError if the host is a server, or its cluster is not managed or is not the one that `confirm` names. */
function selectCluster(context: CommandContext, host: string, input = findClusterOfHost(context)): PlanInput {
  if (input.desired.cluster.servers.includes(host))
    throw new UserError(
      `${host} is declared as a server, and needs its keys. Choose an agent that ${commandFor('status')} names.`,
    );
  requireManagedAndNamed(context, input);
  return input;
}
