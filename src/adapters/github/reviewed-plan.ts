// Stores and reads what the plan of a pull request showed, for the input `require-reviewed-plan`. The plan records a
// digest of each role change in its check run. After the merge, an apply finds the pull request of a commit, and looks
// up its own changes among those digests.

import { messageOf } from '#core/messages/errors.js';
import type { Note } from '#core/operations/refusal.js';
import { showsRoleChange } from '#core/operations/step-properties.js';
import { deletedKeysNotes } from '#core/plan/notes/former-servers.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { RunReport } from '#core/report/run-report.js';
import type { Review } from '#core/state/cluster-state.js';
import { needing } from './api-errors.js';
import type { ListCheckRuns } from './check-run.js';
import type { GitHub } from './client.js';
import { digest } from './hashes.js';
import { findMergedPullRequest, type MergeQuery } from './merged-pull-request.js';

// A plan records its role changes in the `text` of its check run, which holds no user text. Later versions read
// this record, so its format is fixed.
const RECORD = /^<!-- fleet-role plan v1 pull=(\d+) inventory=(\w+) changes=([\w,]*) -->$/;

/** The record of the role changes, membership changes and deletions that a pull request's plan shows. */
export function recordPlan({ plan: { inventory, clusters }, unapplied }: RunReport, pullRequest: number): string {
  const { own = clusters, alternatives = [], awaitsReview = false } = (unapplied !== 'unknown' && unapplied) || {};
  const isReview = countsAsReview(own);
  const shown = awaitsReview ? [] : [...clusters, ...alternatives].flatMap(listRoleChanges);
  const digests = [
    ...shown.map((change) => (isReview ? digest(...change) : digest(...change, 'retry'))),
    ...clusters
      .filter(hasKnownChanges)
      .flatMap(({ cluster }) => (cluster.lostHosts ?? []).map((host) => digest(cluster.name, host, 'lost'))),
    ...clusters.flatMap((plan) => digestDeletions(plan, plan.notes)),
    ...(awaitsReview ? [] : alternatives).flatMap((plan) => digestDeletions(plan, deletedKeysNotes(plan.steps))),
  ];
  return `<!-- fleet-role plan v1 pull=${pullRequest} inventory=${digest(inventory)} changes=${[...new Set(digests)].join(',')} -->`;
}

function digestDeletions({ cluster }: ClusterPlan, shown: readonly Note[]): readonly string[] {
  const hosts = shown.flatMap((note) => (note.code === 'data-loss' ? note.hosts : []));
  return hosts.map((host) => digest(cluster.name, host, 'purge'));
}

/**
 * A pull request without a role change of its own may be merged unattended, by a bot. It announces that an earlier
 * change is retried, but cannot be the review of that change.
 */
export function countsAsReview(own: readonly ClusterPlan[]): boolean {
  return own.some((plan) => !plan.cluster.valid || listRoleChanges(plan).length > 0);
}

/** Without a readable base, every host counts as added, and the report says that the changes are unknown. */
function hasKnownChanges({ base, steps }: ClusterPlan): boolean {
  return base !== null || steps.length > 0;
}

function listRoleChanges(plan: ClusterPlan): readonly (readonly [cluster: string, host: string, role: string])[] {
  if (!hasKnownChanges(plan)) return [];
  // An observed plan also shows repairs, in which the declared role stays the same.
  const repaired = new Set(plan.steps.filter(showsRoleChange).map(({ host }) => host));
  return plan.changes
    .filter(({ host, role }) => role.from !== role.to || repaired.has(host))
    .map(({ host, role }) => [plan.cluster.name, host, role.to ?? 'nobody']);
}

export interface ReviewQuery extends MergeQuery {
  readonly inventory: string | null;
  /** The GitHub App that owns this run's check run. Null means GitHub Actions. */
  readonly appId: number | null;
}

export interface PullRequestReview extends Review {
  /** No pull request brought in the commit. */
  readonly isDirectPush?: boolean;
  /** When the pull request was merged, if one was found. */
  readonly mergedAt?: string;
  /** Whether its check said that the merge retries this change. */
  readonly announces?: Review['includes'];
}

/**
 * Reads what the plan showed of the pull request that brought in the first commit. If that cannot be determined, no
 * change counts as reviewed.
 */
export async function findReview(
  github: GitHub,
  query: ReviewQuery,
  listCheckRuns: ListCheckRuns,
): Promise<PullRequestReview> {
  const { inventory, appId } = query;
  try {
    const pull = await findMergedPullRequest(github, query);
    if ('reason' in pull) return { ...unreviewed(pull.reason), isDirectPush: pull.isDirectPush };

    const runs = await listCheckRuns(pull.headRefOid).catch(needing('checks: write'));
    const plans: { readonly name: string; readonly changes: string }[] = [];
    for (const { app, name, output } of runs.toSorted((a, b) => b.id - a.id)) {
      const [, pullNumber, inventoryDigest, changes = ''] = RECORD.exec(output.text ?? '') ?? [];
      const isTrusted = appId === null ? app?.slug === 'github-actions' : app?.id === appId;
      const isThisPlan = Number(pullNumber) === pull.number && inventoryDigest === digest(inventory);
      if (isTrusted && isThisPlan) plans.push({ name, changes });
    }
    if (plans.length === 0) {
      const reason = `Pull request ${pull.number} has no recorded plan of ${inventory} on its last commit.`;
      return { ...unreviewed(reason), mergedAt: pull.mergedAt };
    }
    // A pull request displays only the latest check run of each name.
    const byName = [...Map.groupBy(plans, ({ name }) => name).values()];
    const shown = new Set(byName.flatMap(([latest]) => latest?.changes.split(',') ?? []));
    return {
      includes: (cluster, host, role) => shown.has(digest(cluster, host, role)),
      announces: (cluster, host, role) => shown.has(digest(cluster, host, role, 'retry')),
      mergedAt: pull.mergedAt,
      reason: `The plan of pull request ${pull.number} did not show this change.`,
    };
  } catch (error) {
    return unreviewed(`The reviewed plan could not be read. ${messageOf(error)}`);
  }
}

/** A review that includes no change. */
export function unreviewed(reason: string): Review {
  return { includes: () => false, reason };
}
