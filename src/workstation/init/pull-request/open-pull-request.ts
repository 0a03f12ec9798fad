// Commits init's files and opens their pull request. Git and GitHub show how far an earlier run has come.

import { spawnSync } from 'node:child_process';
import { oneLine } from '#adapters/hosts/remote/output.js';
import { ENABLED, PINS } from '#core/fleet/variables.js';
import { UserError } from '#core/messages/errors.js';
import type { GitHubRepository } from '#workstation/environment/github-cli.js';
import type { Checkout, FileEdit } from '#workstation/inventory-editor/checkout.js';
import { linesOf, listUnpushed } from '#workstation/inventory-editor/unpublished.js';
import { CANCELLED } from '../interrupt.js';
import type { DraftedWorkflow } from '../workflow/draft-workflow.js';
import type { Names } from '../workflow/workflow-names.js';
import { COMMIT_SUBJECT, type Commit, planCommit } from './commit.js';

export interface PullRequest {
  readonly number: number;
  readonly html_url: string;
  readonly base: { readonly ref: string };
  readonly head: { readonly ref: string; readonly sha: string; readonly repo: { readonly full_name: string } | null };
}

export interface Proposal {
  readonly base: string;
  readonly head: string;
  readonly existing: PullRequest | undefined;
  readonly commit: Commit;
  /** The number of earlier commits that the push publishes. */
  readonly unpushed: number;
  readonly hasWorkflow: boolean;
  /** The base lacks the workflow, and the variables that enable fleet-role. */
  readonly isAdoption: boolean;
  /** The base has the workflow already, and this is not a branch on which an earlier init has stopped. */
  readonly startsUpdate: boolean;
}

/** The open pull requests, without those from forks, whose branches can have any name. */
export async function listPullRequests(github: GitHubRepository): Promise<readonly PullRequest[]> {
  const all = await github.list<PullRequest>('pulls?state=open');
  return all.filter(({ head }) => head.repo?.full_name === github.name);
}

export function isInitBranch(branch: string, { name }: Names): boolean {
  return branch.replace(/-\d+$/, '') === `${name}-init`;
}

/**
 * Null if the base has init's files already. Any other edit, such as a new host, is for the user to propose.
 * @param paths the workflows, and the files with init's variables.
 */
export async function planProposal(
  github: GitHubRepository,
  workflow: DraftedWorkflow,
  paths: readonly string[],
  edits: readonly FileEdit[],
): Promise<Proposal | null> {
  const { project, names } = workflow;
  const { checkout } = project;
  const base = workflow.spec.branch;
  const remote = fetchBase(checkout, github, base);
  const forkPoint = checkout.git('merge-base', 'HEAD', remote) ?? remote;
  const textAt = (commit: string, path: string): string => checkout.readAt(commit, path).trim();
  const outdated = edits.find(({ path }) => textAt(forkPoint, path) !== textAt(remote, path));
  if (outdated !== undefined) {
    const update = `${checkout.gitCommand('switch', base)} && ${checkout.gitCommand('pull', 'origin', base)}`;
    throw new UserError(`${outdated.path} has changed on GitHub. Run "${update}", and then this again.`);
  }

  // A file that equals the fork point's is merely behind, and one that equals the base's was merged by a squash.
  const isNew = (path: string, partOf = (text: string): string => text): boolean => {
    const text = edits.find((edit) => edit.path === path)?.after ?? checkout.read(path) ?? '';
    return [forkPoint, remote].every((commit) => partOf(textAt(commit, path)) !== partOf(text.trim()));
  };
  const setsNew = (variable: string): boolean =>
    paths.some((path) => isNew(path, (text) => String(text.match(new RegExp(`${variable}.*`, 'g')))));
  const current = checkout.topicBranch(base) ?? base;
  const open = await listPullRequests(github);
  const existing = open.find(({ head }) => head.ref === current && current !== base);
  const ownFiles = isInitBranch(current, names) ? paths : [names.path, names.nightlyPath];
  if (edits.length === 0 && !setsNew(ENABLED) && !setsNew(PINS) && !ownFiles.some((path) => isNew(path))) return null;

  const earlier = open.find(({ head }) => isInitBranch(head.ref, names));
  if (earlier !== undefined && existing === undefined) {
    const resume = `${checkout.gitCommand('fetch', 'origin')} && ${checkout.gitCommand('switch', earlier.head.ref)}`;
    throw new UserError(`${earlier.html_url} is open already. Run "${resume}", and then this again.`);
  }
  // Without a name and an email address, the commit would fail after the key has been stored.
  git(checkout, 'var', 'GIT_AUTHOR_IDENT');
  const hasWorkflow = textAt(remote, names.path) !== '';
  const isAdoption = !hasWorkflow && setsNew(ENABLED);
  const startsUpdate = hasWorkflow && !isInitBranch(current, names);
  const unpushed = Number(checkout.git('rev-list', '--count', 'HEAD', '--not', '--remotes=origin'));
  const head = current === base ? unusedBranch(checkout, names) : current;
  const commit = planCommit(project, paths, workflow, edits);
  return { base, head, existing, commit, unpushed, hasWorkflow, isAdoption, startsUpdate };
}

/**
 * Returns the base's remote-tracking ref. All those refs are updated, because they decide which commits GitHub has
 * already, and so is the clone's record of the default branch.
 */
function fetchBase(checkout: Checkout, { name, defaultBranch }: GitHubRepository, base: string): string {
  git(checkout, 'fetch', '--quiet', '--prune', '--no-prune-tags', 'origin', '+refs/heads/*:refs/remotes/origin/*');
  git(checkout, 'symbolic-ref', 'refs/remotes/origin/HEAD', `refs/remotes/origin/${defaultBranch}`);
  const remote = `refs/remotes/origin/${base}`;
  if (checkout.git('rev-parse', '--verify', remote) !== null) return remote;
  const rename =
    base === defaultBranch ? '' : ` If ${defaultBranch} has replaced it, add --branch ${defaultBranch} instead.`;
  throw new UserError(`${name} has no branch ${base}. Push that branch, and run this again.${rename}`);
}

function unusedBranch(checkout: Checkout, { name }: Names): string {
  for (let attempt = 1; ; attempt++) {
    const branch = `${name}-init${attempt === 1 ? '' : `-${attempt}`}`;
    if (!checkout.git('branch', '--all', '--list', branch, `origin/${branch}`)) return branch;
  }
}

export function switchToHead(checkout: Checkout, { head }: Proposal): void {
  if (checkout.currentBranch() !== head) git(checkout, 'switch', '--quiet', '--create', head);
}

/** Commits only `files`, whatever else is staged. Returns the pull request's URL. */
export async function propose(
  checkout: Checkout,
  github: GitHubRepository,
  { base, head, existing, commit: { files, reviewed } }: Proposal,
): Promise<string> {
  if (files.length > 0) {
    git(checkout, 'add', '--', ...files.filter((path) => checkout.stat(path)));
    git(checkout, 'commit', '--quiet', '--message', COMMIT_SUBJECT, '--', ...files);
  }
  rejectUnreviewedLines(checkout, reviewed, files.length > 0 ? checkout.git('rev-parse', 'HEAD') : null);
  git(checkout, 'push', '--quiet', '--no-follow-tags', '--set-upstream', 'origin', `HEAD:refs/heads/${head}`);
  // The pull request was opened before the user corrected the fleet branch.
  if (existing && existing.base.ref !== base) await github.send('PATCH', `pulls/${existing.number}`, { base });
  const body = 'Written by `fleet-role init`. The check run `fleet-role plan` shows what an apply will change.';
  return (existing ?? (await github.send<PullRequest>('POST', 'pulls', { title: COMMIT_SUBJECT, body, base, head })))
    .html_url;
}

/** The user may have edited or committed since they agreed, and a hook may have added to init's own commit. */
function rejectUnreviewedLines(checkout: Checkout, reviewed: ReadonlySet<string>, ownCommit: string | null): void {
  for (const { path, commit, before, after } of listUnpushed(checkout)) {
    // A hook that adds a trailer to every message would otherwise stop every first run.
    if (path === null && commit === ownCommit) continue;
    const earlier = linesOf(before);
    if ([...linesOf(after)].some((line) => !earlier.has(line) && !reviewed.has(line)))
      throw new UserError(
        `${path ?? 'A commit message'} has changed since you agreed, so nothing was pushed. To review it, run this again.`,
      );
  }
}

const GIT_FIXES: readonly (readonly [RegExp, string])[] = [
  [/without .?workflow.? scope/, 'Run "gh auth refresh -s workflow"'],
  [/fetch first|non-fast-forward/, 'Run "git pull --no-rebase"'],
];

/** This blocks, so that no progress line overwrites a prompt for a passphrase. */
function git({ root }: Checkout, ...args: readonly string[]): void {
  const { status, signal, stdout, stderr } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  if (status === 0) return;
  if (signal === 'SIGINT') throw new UserError(CANCELLED);
  const otherwise = args[0] === 'commit' ? 'Fix that or commit the staged files yourself' : 'Fix that';
  const [, fix = otherwise] = GIT_FIXES.find(([pattern]) => pattern.test(stderr)) ?? [];
  const lines = (stderr || stdout)
    .split('\n')
    .map(oneLine)
    .filter((line) => line !== '' && !line.startsWith('hint:'));
  throw new UserError(`"git ${args[0]}" failed: ${lines.join('\n')}\n${fix}, and run this again.`);
}
