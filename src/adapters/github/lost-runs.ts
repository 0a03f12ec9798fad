// A job whose runner is lost gets no post step, so its check run stays in progress. A later run of the same name and
// commit closes it, but must not mistake a run that waits for the cluster's lock for a lost one.
//
// So a run marks its check run once it takes steps in a cluster, for which it holds that cluster's lock. A later run
// notes the marked check runs when it starts. If it then changes the same cluster, it has had the lock after them, and
// one that has reported nothing in all that time is lost.

import type { Logger } from '#core/messages/logger.js';
import { type ClusterPlan, hasBegunSteps } from '#core/plan/plan.js';
import type { RunReport } from '#core/report/run-report.js';
import { describeApiError } from './api-errors.js';
import type { GitHub } from './client.js';
import { shortHash } from './hashes.js';

/** The check runs of one name, commit and GitHub App. */
export interface CheckRunSeries {
  readonly owner: string;
  readonly repo: string;
  readonly name: string;
  readonly headSha: string;
  readonly appId: number | null;
}

/** A check run in progress whose run has taken steps. */
export interface MarkedRun {
  readonly id: number;
  readonly mark: string;
  readonly summary: string;
}

const MARK_START = '<!-- fleet-role changes ';

/** The mark of a run in progress, for the cluster that it is changing. Null before its first step, and at its end. */
export function markProgress(report: RunReport): string | null {
  return report.isFinished ? null : (markChangedClusters(report).at(-1) ?? null);
}

/** A mark for each cluster in which the run has begun a step. */
export function markChangedClusters({ plan }: RunReport): readonly string[] {
  return plan.clusters.filter(hasBegunSteps).map(markOf);
}

/** The name is hashed, because it could end the comment. */
function markOf({ cluster }: ClusterPlan): string {
  return `${MARK_START}${shortHash(cluster.name)} -->`;
}

/** Empty if GitHub does not answer. */
export async function listMarkedRuns(
  github: GitHub,
  { owner, repo, name, headSha, appId }: CheckRunSeries,
  logger: Logger,
): Promise<readonly MarkedRun[]> {
  try {
    const query = { owner, repo, ref: headSha, check_name: name, status: 'in_progress', filter: 'all' } as const;
    const { data } = await github.rest.checks.listForRef(query);
    return data.check_runs
      .filter((run) => run.name === name && run.status === 'in_progress' && run.app?.id === appId)
      .map(({ id, output }) => ({ id, mark: output.text ?? '', summary: output.summary ?? '' }))
      .filter(({ mark }) => mark.startsWith(MARK_START));
  } catch (error) {
    logger.debug(`Cannot list the earlier check runs. ${describeApiError(error, 'checks: write')}`);
    return [];
  }
}
