import { relative, resolve } from 'node:path';
import { join } from 'shlex';
import { findMergeEffect } from '#adapters/github/merge-effect.js';
import { type Block, commandBlock } from '#core/report/block.js';
import type { MergeEffect } from '#core/report/run-report.js';
import { formatList } from '#core/text/lists.js';
import type { Checkout } from '#workstation/inventory-editor/checkout.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { listUncommitted, listUnpushed, reviewChanges } from '#workstation/inventory-editor/unpublished.js';
import { adviseAdoption, text } from './display.js';
import type { Move } from './request.js';

interface CommitReview {
  readonly files: readonly string[];
  readonly editedEarlier: readonly string[];
  readonly mergeEffect: MergeEffect | null;
  readonly pushes: boolean;
  /** The commit or its push would publish a secret. */
  readonly isRefused: boolean;
  /** That refusal, or the operator's own lines that the push publishes. */
  readonly review: readonly Block[];
}

/** It must be called before the edit is written. */
export async function reviewCommit({ before, edits }: Draft, move: Move): Promise<CommitReview> {
  const { checkout } = before;
  const written = edits.map(({ path }) => path);
  const editedEarlier = findUncommittedInventoryFiles(before, move, written);
  const files = [...new Set([...written, ...editedEarlier])];
  const mergeEffect = await findMergeEffect(before.files, before.inputs.inventory);
  const pushes = mergeEffect !== null || checkout.git('rev-parse', '--verify', '--quiet', '@{upstream}') !== null;
  const changes = [...(pushes ? listUnpushed(checkout) : []), ...listUncommitted(checkout, files)];
  const { refusal, diff } = reviewChanges(checkout, changes);
  const review = refusal === null ? [] : [...text(refusal)];
  const title = 'The push also publishes these lines, which this move did not write. Check them for secrets:';
  if (pushes && diff.length > 0) review.push({ kind: 'preformatted', isDiff: true, title, lines: diff });
  return { files, editedEarlier, mergeEffect, pushes, isRefused: refusal !== null, review };
}

/**
 * Says what was written, and how to commit and apply it from the current directory. It must be called before the edit
 * is written, because it looks for the operator's own uncommitted edits.
 * @param fleetBranch null for the default branch.
 */
export async function nextCommands(
  draft: Draft,
  move: Move,
  fleetBranch: string | null,
  applyCommand: string,
): Promise<readonly Block[]> {
  const { checkout } = draft.before;
  const { files, editedEarlier, mergeEffect, pushes, isRefused, review } = await reviewCommit(draft, move);
  const written = draft.edits.map(({ path }) => path);
  const notes = [...text(...describeEdit(move, written, editedEarlier)), ...review];
  if (isRefused) {
    const next = mergeEffect === null ? `run "${applyCommand}"` : 'open a pull request';
    return [...notes, ...text(`Then commit ${formatList(files, files.length)}, and ${next}.`)];
  }

  const commit = commitCommands(checkout, files, commitSubject(move, editedEarlier));
  if (mergeEffect !== null) {
    const lines = pullRequestCommands(draft.before, move, fleetBranch, commit);
    const blocks = [...notes, commandBlock('Open a pull request, and merge it:', lines)];
    if (mergeEffect === 'applies') return blocks;
    const toBase = checkout.gitCommand('switch', fleetBranch ?? checkout.defaultBranch() ?? '-');
    return [
      ...blocks,
      commandBlock('After the merge, pull and apply:', [toBase, checkout.gitCommand('pull'), applyCommand]),
    ];
  }
  const lines = [...commit];
  if (pushes) lines.push(checkout.gitCommand('push'));
  lines.push(applyCommand);
  return [...notes, commandBlock('Commit and apply:', lines)];
}

/**
 * Replaces `nextCommands` in a cluster that does not enable fleet-role. An adoption needs an inventory that matches the
 * running roles, so the edit has to be set aside until then.
 */
export function adoptionCommands({ before, edits }: Draft, move: Move, init: string): readonly Block[] {
  const { checkout } = before;
  const written = edits.map(({ path }) => path);
  const notes = text(
    `Wrote ${formatList(written)}. Do not commit this edit or run your playbook with it.`,
    adviseAdoption(move),
  );
  // With a dead server, init's check of the hosts would fail, and only an adoption that includes this edit can succeed.
  const initCommand = move.isLost ? `${init} --no-observe` : init;
  const afterwards = text(`${move.isLost ? 'Before you merge or apply' : 'After the adoption'}, run this move again.`);
  // A stash would also take the operator's own edits, or a whole inventory that was never committed.
  const uncommitted = checkout.uncommitted();
  if (written.some((path) => uncommitted.has(path)))
    return [...notes, commandBlock('Undo the edit by hand, and run init:', [initCommand]), ...afterwards];
  const stash = checkout.gitCommand('stash', 'push', '--include-untracked', '--', ...asArguments(checkout, written));
  return [...notes, commandBlock('Set the edit aside, and run init:', [stash, initCommand]), ...afterwards];
}

/** The plan covered the whole working tree, such as an earlier move, so the commit has to include those edits too. */
function findUncommittedInventoryFiles(
  { checkout, source }: Project,
  { cluster }: Move,
  written: readonly string[],
): readonly string[] {
  const variablesFiles = cluster.hosts.flatMap(({ sources }) => [...sources.values()].map(({ file }) => file));
  const inventoryFiles = [...written, ...source.files, ...variablesFiles];
  return [...checkout.uncommitted()].filter((path) => inventoryFiles.includes(path));
}

function describeEdit(
  { from, to, isLost, isDeclared, cluster }: Move,
  written: readonly string[],
  editedEarlier: readonly string[],
): readonly string[] {
  const lines = [`Wrote ${formatList(written)}.`];
  // If the edit changes the roles too, its plan gives this advice.
  if (isLost && isDeclared) lines.push(`If ${from} is off, keep it off until the apply has finished.`);
  if (cluster.lostHosts?.includes(to)) lines.push(`${to} is no longer declared lost. The apply needs it to be up.`);
  if (editedEarlier.length > 0)
    lines.push(`The commit will include your earlier edits of ${formatList(editedEarlier)}.`);
  return lines;
}

function commitSubject({ from, to, isLost, isDeclared }: Move, editedEarlier: readonly string[]): string {
  if (isDeclared && editedEarlier.length === 0) return `Declare ${from} lost`;
  return `Replace the ${isLost ? 'lost ' : ''}server ${from} with ${to}`;
}

/** The paths as `gitCommand` needs them. */
function asArguments(checkout: Checkout, paths: readonly string[]): readonly string[] {
  const fromCurrentDirectory = (path: string): string =>
    checkout.containsWorkingDirectory ? relative('.', resolve(checkout.root, path)) : path;
  return paths.map(fromCurrentDirectory);
}

function commitCommands(checkout: Checkout, paths: readonly string[], subject: string): readonly string[] {
  const files = asArguments(checkout, paths);
  // A repository that uses Conventional Commits may have a hook that rejects any other subject.
  const isConventional = /^[a-z]+(?:\(.*\))?!?: /.test(checkout.git('log', '-1', '--no-merges', '--format=%s') ?? '');
  const message = isConventional ? `chore: ${subject.replace(/^./, (first) => first.toLowerCase())}` : subject;
  return [checkout.gitCommand('add', '--', ...files), checkout.gitCommand('commit', '-m', message, '--', ...files)];
}

function pullRequestCommands(
  { checkout, files }: Project,
  { from, to }: Move,
  fleetBranch: string | null,
  commit: readonly string[],
): readonly string[] {
  const lines: string[] = [];
  if (checkout.topicBranch(fleetBranch) === null) {
    // The name includes the commit, because the same two hosts may have been moved on a branch that still exists.
    const topic = `move-${from}-${to}-${files.commit.slice(0, 7)}`.replace(/[^\w-]/g, '-');
    lines.push(checkout.gitCommand('switch', '-c', topic));
  }
  lines.push(...commit, checkout.gitCommand('push', '-u', 'origin', 'HEAD'));
  // In a fork, gh would send the pull request to the parent unless the repository is named.
  const repository = checkout.originName();
  const words = ['gh', 'pr', 'create', '--fill'];
  if (repository !== null) words.push('--repo', repository);
  if (fleetBranch !== null) words.push('--base', fleetBranch);
  const create = join(words);
  lines.push(checkout.containsWorkingDirectory ? create : `(${join(['cd', checkout.root])} && ${create})`);
  return lines;
}
