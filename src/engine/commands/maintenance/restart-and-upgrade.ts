// What restart and upgrade share. Both restart k3s on one node after the other, either by themselves or through a
// command of the operator, such as a playbook.

import { FILE_LIMIT } from '#adapters/git/repository.js';
import { type AnsibleRun, readAnsibleRun } from '#core/fleet/tools/ansible-run.js';
import type { MaintenanceMode } from '#core/operations/restart-record.js';
import type { Settings } from '#core/settings/settings.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Clients } from '#engine/reconcile/clients.js';
import type { CommandContext } from '../invocation/context.js';
import { runOperatorCommand } from './restart-operator-command.js';

/** Adds the options of the restart or upgrade to the intent, where the planner reads them. */
export async function withMaintenanceRequest(mode: MaintenanceMode, context: CommandContext): Promise<CommandContext> {
  const { settings, inputs, intent } = context;
  const clusters = inputs.map(({ desired }) => desired.cluster.name);
  const ansibleRun = settings.command === null ? null : await inspectCommand(settings.command, context);
  const maintenance = createMaintenanceRequest(settings, { mode, clusters, ansibleRun });
  return { ...context, intent: { ...intent, maintenance } };
}

export function createMaintenanceRequest(
  settings: Settings,
  run: Pick<MaintenanceRequest, 'mode' | 'clusters' | 'ansibleRun'>,
): MaintenanceRequest {
  return {
    ...run,
    host: settings.host,
    usesCommand: settings.command !== null,
    // A node's settings show more exactly than a new process whether the command has worked.
    allowsUnchanged: settings.allowUnchanged || (settings.onlyOutdated && settings.command !== null),
    onlyOutdated: settings.onlyOutdated,
    abandons: settings.abandon,
    timeoutSeconds: settings.stepTimeout,
  };
}

/** Reads the command's playbooks from the commit that it will run in, for the preflight checks. */
async function inspectCommand(command: string, { repository, intent }: CommandContext): Promise<AnsibleRun> {
  const files = await repository.files(intent.head);
  return readAnsibleRun(command, async (path) => {
    const size = files.entries.get(path)?.size;
    if (size === undefined || size > FILE_LIMIT) return null;
    const bytes = (await files.read([path])).get(path);
    return bytes === undefined ? null : new TextDecoder().decode(bytes);
  });
}

/**
 * Checks out the commit, and returns a function that runs the operator's command there for one host. Undefined if there
 * is no command, or if this run will not execute it.
 */
export async function prepareOperatorCommand(context: CommandContext): Promise<Clients['runCommand']> {
  const { settings, repository, intent, io } = context;
  const { command } = settings;
  if (command === null || settings.dryRun || settings.abandon) return undefined;
  const directory = await repository.checkOut(intent.head);
  return (request) => runOperatorCommand(command, directory, request, io);
}
