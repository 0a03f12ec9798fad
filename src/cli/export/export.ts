import { relative, resolve } from 'node:path';
import { join } from 'shlex';
import type { FrontEnd } from '../../commands/invoke.js';
import { withRepository } from '../../commands/run.js';
import { UserError } from '../../errors.js';
import { findDumps } from '../../inventory/dumps.js';
import { checksumOf, exportPathOf } from '../../inventory/exports.js';
import { type CommitFiles, searchRounds } from '../../inventory/paths.js';
import { createSops } from '../../loading/sops.js';
import type { Logger } from '../../log.js';
import type { Block } from '../../report/block.js';
import { readSettings } from '../../settings/settings.js';
import { formatList } from '../../text/lists.js';
import { count } from '../../text/sentences.js';
import type { Options } from '../arguments.js';
import { openCheckout, quietIo } from '../editing.js';
import { say, show } from '../init/display.js';
import type { Checkout, FileEdit } from '../inventory-editor/checkout.js';
import { editBlocks } from '../inventory-editor/edit-diff.js';
import { requireTracked, withFile, withIgnoredConfigs } from '../inventory-editor/ignored-files.js';
import { listInventory } from './ansible.js';
import { contribution, EXPORTED, formatExport, hostsIn, type Listing } from './listing.js';
import { affectsRuns, checkOmitted } from './omitted.js';
import { findSources, type Sources } from './sources.js';

interface Export extends FileEdit {
  readonly listing: Listing;
}

/** Runs the inventory's plugins and scripts through Ansible, and writes their hosts, groups and addresses beside them. */
export async function runExport(options: Options, { readInput, operator }: FrontEnd, logger: Logger): Promise<number> {
  const unsupported = ['ref', 'base-ref', 'json', 'detailed-exitcode'].find((name) => name in options);
  if (unsupported !== undefined) throw new UserError(`The export command does not accept --${unsupported}. Remove it.`);
  const settings = readSettings((name) => (name === 'mode' ? 'status' : readInput(name)));
  const checkout = openCheckout(settings, 'export');
  const io = quietIo(operator, logger);
  await withRepository(settings, io, async (repository) => {
    const ignored = checkout.ignoredAnsibleFiles();
    const files = withIgnoredConfigs(checkout, await repository.workTree(), ignored);
    await requireTracked(checkout, files, settings.inventory, ignored);
    const sources = await findSources(checkout, files, settings.inventory, settings.vaultPassword);
    const exports = [...sources.dynamic.keys()].map((path) =>
      exportOf(checkout, sources, path, settings.vaultPassword),
    );
    const treeWith = (textOf: (each: Export) => string): CommitFiles =>
      exports.reduce((all, each) => withFile(all, each.path, textOf(each)), files);
    const warnings = await checkOmitted(
      sources.files,
      treeWith(({ after }) => after),
      treeWith(({ listing }) => formatExport(listing, '', (name) => EXPORTED.includes(name) || affectsRuns(name))),
      { ...settings, sops: createSops({ env: io.env, temp: io.temp, isTrusted: true }) },
    );
    const edits = exports.filter(({ before, after }) => before !== after);
    for (const warning of warnings) say(warning);
    if (settings.dryRun && edits.length > 0) {
      show(edits.flatMap((edit) => editBlocks(edit)));
      return say('This was a dry run. Nothing was written.');
    }
    checkout.write(edits);
    show(await nextSteps(checkout, files, sources, edits));
  });
  return 0;
}

function exportOf(
  checkout: Checkout,
  { files, dynamic, directory }: Sources,
  source: string,
  vaultPassword: string | null,
): Export {
  const path = exportPathOf(source);
  if (!checkout.isEditable(path))
    throw new UserError(
      `${path} is ignored by git, or is a link. Add the line !.*.export.json to .gitignore, or remove the link.`,
    );
  const list = (paths: readonly string[], readsVariables: boolean): Listing =>
    listInventory(
      paths.map((each) => relative(directory, resolve(checkout.root, each))),
      { directory, vaultPassword, readsVariables },
    );
  const earlier = files.slice(0, files.indexOf(source));
  // `constructed` can group by group_vars and host_vars. Both listings then have those variables, so neither is exported.
  const readsVariables = [...earlier, source].some((each) =>
    /^\s*use_vars_plugins:\s*(?:true|yes|on)/im.test(dynamic.get(each) ?? ''),
  );
  const alone = list([source], false);
  // A source with hosts of its own depends on no other.
  const listing =
    earlier.length === 0 || hostsIn(alone).size > 0
      ? alone
      : contribution(list([...earlier, source], readsVariables), list(earlier, readsVariables));
  const before = checkout.read(path);
  // An API answers a token without permissions, and Terraform a missing state, with an empty list.
  if (hostsIn(listing).size === 0 && (files.length === 1 || before?.includes('"hosts": [')))
    throw new UserError(
      `${source} lists no hosts, so nothing was written. Check its credentials. ${files.length === 1 ? 'If it groups the hosts of other sources, name their directory with -i.' : `If its hosts are gone, delete ${path} and export again.`}`,
    );
  const texts = [...(listing === alone ? [] : earlier), source].map((each) => checkout.read(each) ?? '');
  return { path, before, after: formatExport(listing, checksumOf(texts)), listing };
}

async function nextSteps(
  checkout: Checkout,
  files: CommitFiles,
  { named, dynamic, files: own }: Sources,
  edits: readonly Export[],
): Promise<readonly Block[]> {
  const candidates = searchRounds(files.entries, new Map()).byName.flatMap((each) => each.files);
  const dumps = (
    await findDumps(files, { path: '', files: [...new Set(candidates)].filter((path) => !own.includes(path)) })
  ).map(({ file }) => file);
  const paths = edits.map(({ path }) => path);
  const isFirst = edits.length === dynamic.size && edits.every(({ before }) => before === null);
  const run = (command: string): string => join(['fleet-role', command, ...(named === null ? [] : ['-i', named])]);
  const commands = (title: string, ...lines: readonly string[]): Block => ({
    kind: 'preformatted',
    isCommand: true,
    title,
    lines: [...(checkout.root === process.cwd() ? [] : [join(['cd', checkout.root])]), ...lines],
  });
  const commit = [
    join(['git', 'add', '--', ...paths]),
    join(['git', 'commit', '-m', 'Export the inventory', '--', ...paths]),
  ];
  const wrote: Block = {
    kind: 'text',
    lines:
      edits.length === 0
        ? ['The export is up to date.']
        : edits.map(({ path, listing }) => `Wrote ${path} with ${count(hostsIn(listing).size, 'host')}.`),
  };
  const input = named === null ? 'remove its line from' : `write ${named} instead in`;
  const replace = `If this replaces ${formatList(dumps)}, delete that, and ${input} any workflow that names it. Commit that together with the result of:`;
  return [
    wrote,
    ...(isFirst || edits.length === 0
      ? []
      : [commands('See what that changes, and commit it:', run('plan'), ...commit)]),
    ...(isFirst || dumps.length > 0
      ? [commands(dumps.length > 0 ? replace : 'Export again whenever the hosts change. Now run:', run('init'))]
      : []),
  ];
}
