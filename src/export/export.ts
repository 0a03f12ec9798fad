// `fleet-role export` saves the hosts of a dynamic inventory. Plans and applies read commits and never run an inventory
// plugin or script. This command runs them through Ansible, and writes their hosts, groups and addresses to a file
// beside each one, for the operator to commit.

import type { FrontEnd } from '../commands/invocation/invoke.js';
import type { CommitFiles } from '../inventory/paths.js';
import { editBlocks } from '../inventory-editor/edit-diff.js';
import { requireTracked, withIgnoredConfigs } from '../inventory-editor/ignored-files.js';
import { inventoryInputs, type Workspace, withWorkspace } from '../inventory-editor/workspace.js';
import { UserError } from '../messages/errors.js';
import type { Logger } from '../messages/logger.js';
import { readSettings } from '../settings/settings.js';
import { say, show } from '../terminal/print.js';
import type { Options } from '../workstation/options.js';
import { exportSource } from './export-source.js';
import { describeNextSteps } from './next-steps.js';
import { checkOmitted } from './omitted-variables.js';
import { findSources } from './sources.js';

/** Returns the exit code. */
export async function runExport(options: Options, { readInput, operator }: FrontEnd, logger: Logger): Promise<number> {
  const unsupported = ['ref', 'base-ref', 'json', 'detailed-exitcode'].find((name) => name in options);
  if (unsupported !== undefined) throw new UserError(`The export command does not accept --${unsupported}. Remove it.`);
  // `export` is not a mode of the Action, so its inputs are validated as those of `status`.
  const settings = readSettings((name) => (name === 'mode' ? 'status' : readInput(name)));
  await withWorkspace('export', settings, operator, logger, exportInventory);
  return 0;
}

async function exportInventory(workspace: Workspace): Promise<void> {
  const { settings, checkout } = workspace;

  // 1. Find the inventory's plugins and scripts.
  const files = await readWorkingTree(workspace);
  const sources = await findSources(checkout, files, settings.inventory, settings.vaultPassword);

  // 2. Run each of them through Ansible.
  const exports = [...sources.dynamic.keys()].map((path) =>
    exportSource(checkout, sources, path, settings.vaultPassword),
  );

  // 3. Check that the variables that an export omits change no role.
  const warnings = await checkOmitted(sources.files, files, exports, inventoryInputs(workspace));
  for (const warning of warnings) say(warning);

  // 4. Write the exports that have changed, and print what to do next.
  const edits = exports.filter(({ before, after }) => before !== after);
  if (settings.dryRun && edits.length > 0) {
    show(edits.flatMap((edit) => editBlocks(edit)));
    return say('This was a dry run. Nothing was written.');
  }
  checkout.write(edits);
  show(await describeNextSteps(checkout, files, sources, edits));
}

/**
 * The working tree, including any ansible.cfg that git ignores.
 * @throws UserError if git ignores the inventory itself.
 */
async function readWorkingTree({ settings, checkout, repository }: Workspace): Promise<CommitFiles> {
  const ignored = checkout.ignoredAnsibleFiles();
  const files = withIgnoredConfigs(checkout, await repository.workTree(), ignored);
  await requireTracked(checkout, files, settings.inventory, ignored);
  return files;
}
