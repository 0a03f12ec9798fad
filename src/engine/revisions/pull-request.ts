// Selects what the plan of a pull request reads. The merge applies the pull request together with everything that its
// base branch has got meanwhile, and git may combine two edits into a third one.
//
// For example, a branch replaces the server n3 with n5, and the base branch has since replaced it with n4. Where the
// order of hosts assigns the roles, their merge demotes n2, which neither edit names. So a pull request that is behind
// is planned from GitHub's test merge, and compared with the commit of the base branch that this merge was made on.

import { diffArrays } from 'diff';
import { rethrowFetchError } from '#adapters/git/fetch.js';
import { branchRef } from '#adapters/git/refs.js';
import type { CommitFiles, Repository } from '#adapters/git/repository.js';
import type { PullRequestBase } from '#adapters/github/events.js';
import type { LinesAtHead } from '#core/fleet/diff/moved-base.js';
import { changedFiles, type FleetAtCommit } from './fleet-reader.js';

interface PullRequestCommits {
  /** The test merge, or else the pull request's head. */
  readonly head: string;
  /** Null if the pull request has no merge base with its base branch. */
  readonly base: string | null;
  /** The newest commit of the base branch. */
  readonly tip: string;
}

/** Comparing files that differ in more lines would take long, and few annotations would find their line. */
const MAX_EDITED_LINES = 2_000;

export async function selectPullRequestCommits(
  repository: Repository,
  spec: PullRequestBase,
  head: string,
): Promise<PullRequestCommits> {
  const tip = await findTip(repository, spec, head);
  const mergeBase = await repository.mergeBase(tip, head);
  if (mergeBase === tip) return { head, base: tip, tip };
  for (const ref of spec.testMerges) {
    const merge = await repository.resolve(ref, 'ref').catch(rethrowFetchError);
    if (merge === undefined) continue;
    const [base, merged] = await repository.parents(merge);
    if (base !== undefined && merged === head) return { head: merge, base, tip };
  }
  // A clone may lack the test merge, and GitHub makes none for a pull request with conflicts.
  return { head, base: mergeBase, tip };
}

/** The event's commit of the base branch can be days old, so the branch is read again. */
async function findTip(repository: Repository, spec: PullRequestBase, head: string): Promise<string> {
  if (!repository.isRemote) return spec.tip;
  const tip = await repository.resolve(branchRef(spec.branch), 'base-ref').catch(rethrowFetchError);
  // The pull request may have been merged before its job started. Compared with that merge, it would change nothing.
  if (tip === undefined || (await repository.isAncestor(head, tip)) !== 'no') return spec.tip;
  return tip;
}

/** GitHub shows a check run's annotations on the files of the pull request's head, whose lines may be elsewhere. */
export async function findLinesAtHead(merge: FleetAtCommit, head: CommitFiles): Promise<readonly LinesAtHead[]> {
  const paths = changedFiles(merge.paths, merge.files, head);
  const [inMerge, inHead] = [await merge.files.read(paths), await head.read(paths)];
  return paths.map((path) => ({
    path,
    lines: matchLines(splitLines(inMerge.get(path)), splitLines(inHead.get(path))),
  }));
}

function splitLines(content: Uint8Array | undefined): string[] {
  return content === undefined ? [] : new TextDecoder().decode(content).split(/\r?\n/);
}

function matchLines(inMerge: string[], inHead: string[]): LinesAtHead['lines'] {
  const lines: (number | null)[] = [];
  let lineAtHead = 0;
  for (const { added, removed, count } of diffArrays(inHead, inMerge, { maxEditLength: MAX_EDITED_LINES }) ?? []) {
    if (removed) lineAtHead += count;
    else for (let index = 0; index < count; index++) lines.push(added ? null : ++lineAtHead);
  }
  return lines;
}
