import { relative, resolve } from 'node:path';
import { join } from 'shlex';
import { credentialIn } from '../../inventory/credentials.js';
import type { Block } from '../../report/block.js';
import { formatList } from '../../text/lists.js';
import { isCredentialName } from '../../text/secret-names.js';
import type { Draft } from '../inventory-editor/draft.js';
import { editBlocks } from '../inventory-editor/edit-diff.js';
import { plainTokenWarnings } from '../inventory-editor/ignored-files.js';
import { groupWarnings } from './group-warnings.js';
import { inheritanceWarnings } from './keep-settings.js';
import type { Move } from './request.js';

export function text(...lines: readonly string[]): readonly Block[] {
  return lines.length === 0 ? [] : [{ kind: 'text', lines }];
}

/** A moved entry may hold a password. */
export function diffBlocks({ edits }: Draft): readonly Block[] {
  return edits.flatMap((edit) => editBlocks(edit, withoutCredentials));
}

function withoutCredentials(lines: readonly string[]): readonly string[] {
  // The indentation of a credential's key, whose value may continue on the lines below it.
  let depth = Number.POSITIVE_INFINITY;
  return lines.map((line) => {
    const indent = line.search(/\S/);
    if (indent < 0) return line;
    if (indent > depth) return `${line.slice(0, indent)}…`;
    const key = [...line.matchAll(/(\w+)["']?[=:] ?/g)].find(([, name = '']) => isCredentialName(name));
    depth = key?.index === indent ? indent : Number.POSITIVE_INFINITY;
    const { length } = line.trimEnd();
    const end = Math.min(length - credentialIn(line).length, key === undefined ? length : key.index + key[0].length);
    return end < length ? `${line.slice(0, end)}…` : line;
  });
}

/** What the operator has to check in the edit. */
export function warningBlocks(draft: Draft, move: Move): readonly Block[] {
  const inherited = move.cluster.hosts.flatMap(({ name }) => inheritanceWarnings(draft, name));
  return text(...[...groupWarnings(draft, move), ...inherited].map((warning) => `Warning: ${warning}`));
}

export function manualEdit({ obstacles, instructions }: Draft): readonly Block[] {
  const items = [...new Set(instructions)].map((each) => ({ code: null, text: each }));
  return [
    ...text('Nothing was written.', ...obstacles),
    { kind: 'list', title: 'To make the edit by hand', items },
    ...text('Then check it with "fleet-role plan".'),
  ];
}

/** How to commit and apply the edit from the current directory. It must be called before the edit is written. */
export function nextCommands(
  { before, edits }: Draft,
  move: Move,
  branch: string | null,
  apply: string,
): readonly Block[] {
  const { checkout, files, source } = before;
  const { from, to, isLost, isDeclared } = move;
  const written = edits.map(({ path }) => path);
  // The plan covers the whole working tree, such as an earlier move that is not committed yet.
  const read = move.cluster.hosts.flatMap(({ sources }) => [...sources.values()].map(({ file }) => file));
  const earlier = [...checkout.uncommitted()].filter((path) => [...written, ...source.files, ...read].includes(path));
  const isInside = checkout.containsWorkingDirectory;
  const git = (...words: readonly string[]): string => checkout.gitCommand(...words);
  const paths = [...new Set([...written, ...earlier])];
  const local = paths.map((path) => (isInside ? relative('.', resolve(checkout.root, path)) : path));
  const subject =
    isDeclared && earlier.length === 0
      ? `Declare ${from} lost`
      : `Replace the ${isLost ? 'lost ' : ''}server ${from} with ${to}`;
  const commit = [git('add', '--', ...local), git('commit', '-m', subject, '--', ...local)];
  const push = checkout.git('rev-parse', '--verify', '--quiet', '@{upstream}') ? [git('push')] : [];
  const commands = (title: string, lines: readonly string[]): Block => ({
    kind: 'preformatted',
    isCommand: true,
    title,
    lines,
  });
  const hasWorkflow = [...files.entries.keys()].some(
    (path) => path.startsWith('.github/workflows/') && /fleet-role/.test(checkout.read(path) ?? ''),
  );
  const needsBranch = [null, branch ?? checkout.defaultBranch()].includes(checkout.currentBranch());
  // The same two hosts may have been moved before, on a branch that still exists.
  const topic = `move-${from}-${to}-${files.commit.slice(0, 7)}`.replace(/[^\w-]/g, '-');
  return [
    ...text(
      `Wrote ${formatList(written)}.`,
      // Otherwise the plan says so.
      ...(isLost && isDeclared ? [`If ${from} is off, keep it off until the apply has finished.`] : []),
      ...(move.cluster.lostHosts?.includes(to)
        ? [`${to} is no longer declared lost. The apply needs it to be up.`]
        : []),
      ...(earlier.length === 0 ? [] : [`The commit will include your earlier edits of ${formatList(earlier)}.`]),
      ...plainTokenWarnings(checkout, earlier),
    ),
    hasWorkflow
      ? commands('Open a pull request, and merge it:', [
          ...(needsBranch ? [git('switch', '-c', topic)] : []),
          ...commit,
          git('push', '-u', 'origin', 'HEAD'),
          isInside ? 'gh pr create --fill' : `(${join(['cd', checkout.root])} && gh pr create --fill)`,
        ])
      : commands('Commit and apply:', [...commit, ...push, apply]),
  ];
}
