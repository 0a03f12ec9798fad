import { join } from 'shlex';
import { findDumps } from '#core/inventory/dumps.js';
import type { CommitFiles } from '#core/inventory/paths.js';
import { searchRounds } from '#core/inventory/search-rounds.js';
import { type Block, commandBlock } from '#core/report/block.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import type { Checkout } from '#workstation/inventory-editor/checkout.js';
import type { Export } from './draft-export.js';
import type { Sources } from './find-sources.js';
import { hostsIn } from './listing.js';

/** Says what the export has written, and which commands to run next. `edits` are the exports that changed. */
export async function describeNextSteps(
  checkout: Checkout,
  files: CommitFiles,
  sources: Sources,
  edits: readonly Export[],
): Promise<readonly Block[]> {
  const dumps = await findOtherDumps(files, sources);
  const isFirstExport = edits.length === sources.dynamic.size && edits.every(({ before }) => before === null);
  const blocks: Block[] = [{ kind: 'text', lines: describeEdits(edits) }];

  // After the first export, the steps of init include the commit.
  if (!isFirstExport && edits.length > 0) {
    const paths = edits.map(({ path }) => path);
    blocks.push(
      commandsInRoot(checkout, 'See what the export changes, and commit it:', [
        ownCommand('plan', sources),
        join(['git', 'add', '--', ...paths]),
        join(['git', 'commit', '-m', 'Export the inventory', '--', ...paths]),
      ]),
    );
  }

  const init = [ownCommand('init', sources)];
  if (dumps.length > 0) {
    const editInput = sources.named === null ? 'remove its line from' : `write ${sources.named} instead in`;
    const title = `If the export replaces ${formatList(dumps)}, delete ${dumps.length === 1 ? 'that file' : 'those files'}, and ${editInput} any workflow that names it. Commit those edits together with the result of:`;
    blocks.push(commandsInRoot(checkout, title, init));
  } else if (isFirstExport) {
    blocks.push(commandsInRoot(checkout, 'Export again whenever the hosts change. Now run:', init));
  }
  return blocks;
}

/** A dump is saved output of `ansible-inventory`, which an export makes unnecessary. */
async function findOtherDumps(files: CommitFiles, sources: Sources): Promise<readonly string[]> {
  const inventoryFiles = searchRounds(files.entries, new Map()).byName.flatMap((each) => each.files);
  const others = [...new Set(inventoryFiles)].filter((path) => !sources.files.includes(path));
  const dumps = await findDumps(files, { path: '', files: others });
  return dumps.map(({ file }) => file);
}

function describeEdits(edits: readonly Export[]): readonly string[] {
  if (edits.length === 0) return ['The export is up to date.'];
  return edits.map(({ path, listing }) => `Wrote ${path} with ${count(hostsIn(listing).size, 'host')}.`);
}

function ownCommand(command: string, { named }: Sources): string {
  const words = ['fleet-role', command];
  if (named !== null) words.push('-i', named);
  return join(words);
}

/** The commands have paths from the repository's root, so they start with a `cd` if the operator is elsewhere. */
function commandsInRoot({ root }: Checkout, title: string, commands: readonly string[]): Block {
  return commandBlock(title, root === process.cwd() ? commands : [join(['cd', root]), ...commands]);
}
