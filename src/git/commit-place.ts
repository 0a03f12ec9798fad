import type { CommitPlace } from '../state/cluster-state.js';
import { type Git, GitError } from './git.js';

/**
 * Looks for `commit` in a clone with a working tree, so that a message can advise how to get to it, for example with a
 * pull. `head` is the commit that the run works from.
 */
export async function findInClone(git: Git, gitDir: string, commit: string, head: string): Promise<CommitPlace> {
  /** Null if git rejects the query, as it does for a missing commit or a branch without an upstream. */
  const ask = async (...args: readonly string[]): Promise<string | null> => {
    try {
      return (await git.run(gitDir, args)).toString().trim();
    } catch (error) {
      if (error instanceof GitError) return null;
      throw error;
    }
  };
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

  const isInUpstream = (await ask('rev-list', '--max-count=1', commit, '^@{upstream}')) === '';
  if (isInUpstream) return { kind: 'upstream' };

  const listed = await ask('for-each-ref', `--contains=${commit}`, '--format=%(refname:lstrip=2)', 'refs/heads');
  const branches = listed ? listed.split('\n') : [];
  const name = branches.find((each) => each === 'main' || each === 'master') ?? branches[0];
  return name === undefined ? { kind: 'unreferenced' } : { kind: 'branch', name };
}
