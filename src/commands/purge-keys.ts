import { UserError } from '../errors.js';
import type { ClusterPlan } from '../plan/plan.js';
import { assessPurge, executePurge, type PurgeOptions } from '../reconcile/purge-keys.js';
import type { RunReport } from '../report/run.js';
import { toFailure } from './apply.js';
import { withClients } from './clients.js';
import { type CommandContext, createReport } from './context.js';
import { askForName, clusterOfHost, requireManagedAndNamed, unconfirmed } from './destructive.js';
import { checkSource } from './source.js';

const ADVICE = 'Fix the cause and run the same command again.';

/** Deletes the CA keys, datastores and credentials that a former server has left on an agent. */
export async function purgeKeys(context: CommandContext): Promise<RunReport> {
  const { settings, io } = context;
  const host = settings.host ?? '';
  const input = clusterOfHost(context);
  const { name, servers } = input.desired.cluster;
  if (servers.includes(host))
    throw new UserError(
      `${host} is declared as a server, and needs its keys. Choose an agent that "fleet-role status" names.`,
    );
  requireManagedAndNamed(context, input);
  await checkSource(context);
  return withClients({ ...context, inputs: [input] }, async (access) => {
    const reportOf = (plan: ClusterPlan): RunReport => createReport(context, [plan]);
    const preview = (plan: ClusterPlan): RunReport => ({ ...reportOf(plan), dryRun: true, isFinished: true });
    const options: PurgeOptions = {
      ...access.clients(io.wait),
      host,
      signal: io.signal,
      assess: (clients) => access.assess(input, clients),
      progress: (plan) => io.progress(reportOf(plan)),
    };
    const purge = await io.during(`Observing ${name}`, () => assessPurge(options));
    if (settings.dryRun || purge.plan.steps.length === 0 || io.signal.aborted)
      return { ...preview(purge.plan), cancelled: io.signal.aborted };
    if (
      settings.confirm === null &&
      !(await askForName(io, preview(purge.plan), `Delete these files on ${host}?`, name))
    )
      return preview(unconfirmed(purge.plan));
    const { plan, failures } = await io.during('Checking the cluster', () => executePurge(purge, options));
    return {
      ...reportOf(plan),
      failures: failures.map((each) => toFailure(each, ADVICE)),
      isFinished: true,
      cancelled: io.signal.aborted,
    };
  });
}
