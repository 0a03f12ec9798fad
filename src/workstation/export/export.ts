// `fleet-role export` saves the hosts of a dynamic inventory. Plans and applies read commits and never run an inventory
// plugin or script. This command runs them through Ansible, and writes their hosts, groups and addresses to a file
// beside each one, for the operator to commit.

import { UserError } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import { readSettings } from '#core/settings/settings.js';
import type { FrontEnd } from '#engine/commands/invocation/invoke.js';
import type { Options } from '#workstation/environment/options.js';
import { editBlocks } from '#workstation/inventory-editor/edit-diff.js';
import { readIgnoredFiles } from '#workstation/inventory-editor/ignored-files.js';
import { inventoryInputs, type Workspace, withWorkspace } from '#workstation/inventory-editor/workspace.js';
import { say, show } from '#workstation/terminal/print.js';
import { exportSource } from './draft-export.js';
import { findSources } from './find-sources.js';
import { describeNextSteps } from './next-steps.js';
import { checkOmitted } from './omitted-variables.js';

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
  const { settings, checkout, repository } = workspace;

  // 1. Find the inventory's plugins and scripts.
  const { files } = await readIgnoredFiles(checkout, await repository.workTree(), settings.inventory);
  const sources = await findSources(checkout, files, settings.inventory, settings.vaultPassword);

  // 2. Run each of them through Ansible.
  const exports = [...sources.dynamic.keys()].map((path) =>
    exportSource(checkout, sources, path, settings.vaultPassword),
  );

  // 3. Check that the variables that an export omits change no role.
  say(...(await checkOmitted(sources.files, files, exports, inventoryInputs(workspace))));

  // 4. Write the exports that have changed, and print what to do next.
  const edits = exports.filter(({ before, after }) => before !== after);
  if (settings.dryRun && edits.length > 0) {
    show(edits.flatMap((edit) => editBlocks(edit)));
    return say('This was a dry run. Nothing was written.');
  }
  checkout.write(edits);
  show(await describeNextSteps(checkout, files, sources, edits));
}
