// Where the commit of a run lies in git history, relative to what the cluster has applied. The planner refuses a commit
// that does not descend from that, because applying it would undo the newer changes.

import type { Repository } from '#adapters/git/repository.js';
import { isCommitStale } from '#core/diagnosis/cluster/stale-commit.js';
import type { Intent, Relation } from '#core/state/cluster-state.js';
import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';

export type Ancestry = Pick<Intent, 'relation' | 'appliedCommit'>;

/** The head must follow two commits: an unfinished one that has changed a role, if any, and the last completed one. */
export async function findAncestry(
  record: LastAppliedRecord | null,
  head: string,
  repository: Pick<Repository, 'isAncestor' | 'placeOf'>,
): Promise<Ancestry> {
  if (record === null) return { relation: 'none' };
  const completed = record.commit;
  const unfinished = record.pending?.latest ?? head;
  for (const commit of [unfinished, completed]) {
    const relation = await relateHead(repository, head, commit);
    if (!isCommitStale({ relation })) continue;
    const appliedCommit = { commit, repository: record.repository, place: await repository.placeOf(commit, head) };
    if (commit === completed) return { relation, appliedCommit };
    const relationToCompleted = await relateHead(repository, head, completed);
    return { relation, appliedCommit: { ...appliedCommit, relationToCompleted } };
  }
  return { relation: head === completed ? 'same' : 'forward' };
}

async function relateHead(repository: Pick<Repository, 'isAncestor'>, head: string, commit: string): Promise<Relation> {
  if (commit === head) return 'same';
  const isBehind = await repository.isAncestor(head, commit);
  const isForward = await repository.isAncestor(commit, head);
  if (isBehind === 'yes') return 'behind';
  if (isForward === 'yes') return 'forward';
  return isBehind === 'unknown' || isForward === 'unknown' ? 'unknown' : 'diverged';
}
