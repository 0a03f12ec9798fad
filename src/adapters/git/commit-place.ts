import type { CommitPlace } from '#core/state/cluster-state.js';
import { type Git, GitError } from './git.js';

interface Clone {
  readonly git: Git;
  readonly gitDir: string;
}

/** How many commits, paths and reflog entries the search for a rewritten commit considers. */
const SEARCH_LIMIT = 200;

/**
 * Looks for `commit` in a clone with a working tree, so that a message can advise how to get to it, for example with a
 * pull. `head` is the commit that the run works from.
 */
export async function findInClone(git: Git, gitDir: string, commit: string, head: string): Promise<CommitPlace> {
  const clone = { git, gitDir };
  const ask = (...args: readonly string[]): Promise<string | null> => query(clone, args);
  const isShallow = (await ask('rev-parse', '--is-shallow-repository')) === 'true';
  if (isShallow) return { kind: 'shallow' };

  const exists = (await ask('cat-file', '-t', commit)) === 'commit';
  if (!exists) {
    // A pull is a fast-forward if the branch has an upstream, and no commit that its upstream lacks.
    const canPull = (await ask('rev-list', '--max-count=1', '@{upstream}..HEAD')) === '';
    return { kind: 'missing', canPull };
  }

  const isHeadCheckedOut = (await ask('rev-parse', 'HEAD')) === head;
  if (!isHeadCheckedOut) return { kind: 'no-checkout' };

  const base = await ask('merge-base', commit, head);
  const hasDiverged = base !== null && base !== head && base !== commit;
  if (hasDiverged && (await hasSameChanges(clone, base, commit, head))) return { kind: 'rewritten' };
  if (hasDiverged && (await wasOnCurrentBranch(clone, commit))) return { kind: 'replaced' };

  const isInUpstream = (await ask('rev-list', '--max-count=1', commit, '^@{upstream}')) === '';
  if (isInUpstream) return { kind: 'upstream' };

  const listed = await ask('for-each-ref', `--contains=${commit}`, '--format=%(refname:lstrip=2)', 'refs/heads');
  const branches = linesOf(listed);
  const name = branches.find((each) => each === 'main' || each === 'master') ?? branches[0];
  return name === undefined ? { kind: 'unreferenced' } : { kind: 'branch', name };
}

/** Whether `head` has every change from `base` to `commit`, be it commit by commit or squashed into one. */
async function hasSameChanges(clone: Clone, base: string, commit: string, head: string): Promise<boolean> {
  const names = await query(clone, ['diff-tree', '-r', '-z', '--name-only', base, commit]);
  if (names === null) return false;
  const paths = names.split('\0').filter((name) => name !== '');
  if (paths.length === 0) return true;
  // Too many paths would not fit on git's command line.
  if (paths.length > SEARCH_LIMIT) return false;

  const listCommits = async (tip: string, ...options: readonly string[]): Promise<readonly string[]> =>
    linesOf(await query(clone, ['rev-list', ...options, `${base}..${tip}`]));
  const own = await listCommits(commit);
  const ofHead = await listPatchIds(clone, await listCommits(head, `--max-count=${SEARCH_LIMIT}`), paths);
  const [squashed] = await listPatchIds(clone, [`${commit} ${base}`], paths);
  if (squashed !== undefined && ofHead.includes(squashed)) return true;
  // A merge has no patch ID, so it never counts as found.
  const found = (await listPatchIds(clone, own, paths)).filter((id) => ofHead.includes(id));
  return found.length > 0 && found.length === own.length;
}

/**
 * The IDs of the commits' changes to `paths`. Unlike a commit's ID, these survive a rebase. A commit is compared with
 * its parent, or with a second commit that follows it after a space.
 */
async function listPatchIds(
  clone: Clone,
  commits: readonly string[],
  paths: readonly string[],
): Promise<readonly string[]> {
  // The ID covers the context too. One line fixes the place of a change, and more would let any nearby edit change the ID.
  const diffTree = ['--literal-pathspecs', 'diff-tree', '--stdin', '--unified=1', '--', ...paths];
  const patches = await query(clone, diffTree, `${commits.join('\n')}\n`);
  if (!patches) return [];
  return linesOf(await query(clone, ['patch-id', '--stable'], `${patches}\n`)).map((line) => line.replace(/ .*/, ''));
}

/** Whether the reflog shows that the checked-out branch used to contain the commit. */
async function wasOnCurrentBranch(clone: Clone, commit: string): Promise<boolean> {
  const branch = await query(clone, ['symbolic-ref', '--quiet', 'HEAD']);
  if (branch === null) return false;
  const formerTips = linesOf(await query(clone, ['rev-list', '--walk-reflogs', `--max-count=${SEARCH_LIMIT}`, branch]));
  return (await query(clone, ['rev-list', '--max-count=1', commit, '--not', ...formerTips])) === '';
}

/** Null if git rejects the query, as it does for a missing commit or a branch without an upstream. */
async function query({ git, gitDir }: Clone, args: readonly string[], input?: string): Promise<string | null> {
  try {
    return (await git.run(gitDir, args, input)).toString().replace(/\n$/, '');
  } catch (error) {
    if (error instanceof GitError) return null;
    throw error;
  }
}

function linesOf(output: string | null): readonly string[] {
  return output ? output.split('\n') : [];
}
