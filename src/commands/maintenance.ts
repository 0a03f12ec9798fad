import { UserError } from '../errors.js';
import { type AnsibleRun, readAnsibleRun } from '../fleet/tools/ansible-run.js';
import { FILE_LIMIT } from '../git/repository.js';
import { COMMANDS } from '../operations/command-properties.js';
import type { MaintenanceMode } from '../operations/maintenance-record.js';
import { optionNamed } from '../options.js';
import type { Assessment } from '../reconcile/assess.js';
import { awaitBoot, findBootingHost } from '../reconcile/await-boot.js';
import type { RunReport } from '../report/run.js';
import { formatList } from '../text/lists.js';
import { type FleetRun, maintenanceIn, reconcileFleet } from './apply.js';
import { type CommandContext, requireHost } from './context.js';
import { runOperatorCommand } from './operator-command.js';

const ADVICE = 'Fix the cause and run the same command again. It continues without restarting the finished nodes.';
const adviceForClusters = (): string =>
  `Fix the cause and run the command again, with the ${optionNamed('cluster-groups')} set to the clusters that have not finished.`;

/** Restarts or upgrades the nodes of the managed clusters, one at a time. */
export async function maintain(mode: MaintenanceMode, context: CommandContext): Promise<RunReport> {
  requireHost(context);
  const { settings, repository, io } = context;
  const { host, command, allowUnchanged: allowsUnchanged, abandon: abandons, stepTimeout: timeoutSeconds } = settings;
  const inputs = managedClusters(context);
  const ansibleRun = command === null ? null : await inspectCommand(command, context);
  const clusters = inputs.map(({ desired }) => desired.cluster.name);
  const maintenance = {
    mode,
    host,
    clusters,
    usesCommand: command !== null,
    allowsUnchanged,
    abandons,
    timeoutSeconds,
    ansibleRun,
  };
  const intent = { ...context.intent, maintenance, skipsRollout: true, forceUnreachable: false };
  const needsOtherOptions = clusters.length > 1 && !COMMANDS[mode].upgrades;
  let run: FleetRun = {
    advice: needsOtherOptions ? adviceForClusters() : ADVICE,
    needsOtherOptions,
    isAllOrNothing: !abandons,
    ...(!abandons && !COMMANDS[mode].upgrades && { select: unfinishedClusters }),
  };
  if (command !== null && !settings.dryRun && !abandons) {
    const directory = await repository.checkOut(intent.head);
    run = { ...run, runCommand: (request) => runOperatorCommand(command, directory, request, io) };
  }
  return reconcileFleet({ ...context, inputs, intent }, run);
}

/** Takes one node out of service, or returns it. */
export function maintainOne(context: CommandContext): Promise<RunReport> {
  requireHost(context);
  const intent = { ...context.intent, skipsRollout: true, forceUnreachable: false };
  const advice = 'Fix the cause and run the same command again.';
  const { settings, io } = context;
  // The operator usually runs an uncordon right after turning the machine on.
  const afterBoot: FleetRun['select'] = async (assessments, access) => {
    const [host] = assessments.flatMap((each) => findBootingHost(each) ?? []);
    if (host === undefined) return assessments;
    await io.during(`Waiting for ${host.name} to boot`, () =>
      awaitBoot(host, access.clients(io.wait), settings.stepTimeout),
    );
    return io.signal.aborted ? assessments : access.assessAll();
  };
  const waits = COMMANDS[intent.mode].run === 'uncordon' && !settings.dryRun;
  return reconcileFleet(
    { ...context, inputs: managedClusters(context), intent },
    { advice, ...(waits && { select: afterBoot }) },
  );
}

function managedClusters({ inputs, settings: { host } }: CommandContext): CommandContext['inputs'] {
  const named = inputs.filter(
    ({ desired }) => host === null || desired.cluster.hosts.some(({ name }) => name === host),
  );
  const managed = named.filter(({ desired }) => desired.cluster.isEnabled !== false);
  if (managed.length > 0) return managed;
  const names = formatList(named.map(({ desired }) => desired.cluster.name));
  throw new UserError(`fleet-role does not manage ${names}. Set fleet_role_enabled: true and apply it first.`);
}

/** A finished restart leaves no trace. Clusters take turns, so those before an unfinished one have had theirs. */
function unfinishedClusters(assessments: readonly Assessment[]): readonly Assessment[] {
  const records = assessments.map(maintenanceIn);
  return assessments.filter(
    ({ input }, index) =>
      records[index] || !records.slice(index).some((later) => later?.clusters.includes(input.desired.cluster.name)),
  );
}

/** Reads the command's playbooks from the commit that it will run in. */
async function inspectCommand(command: string, { repository, intent }: CommandContext): Promise<AnsibleRun> {
  const files = await repository.files(intent.head);
  return readAnsibleRun(command, async (path) => {
    if ((files.entries.get(path)?.size ?? Infinity) > FILE_LIMIT) return null;
    const bytes = (await files.read([path])).get(path);
    return bytes === undefined ? null : new TextDecoder().decode(bytes);
  });
}
