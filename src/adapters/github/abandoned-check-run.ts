import type { Logger } from '#core/messages/logger.js';
import type { Verdict } from '#core/report/verdict.js';
import { describeApiError } from './api-errors.js';
import type { GitHub } from './client.js';

/** Identifies a check run that the post step may need to close. */
export interface OpenCheckRun {
  readonly owner: string;
  readonly repo: string;
  readonly id: number;
  /** Set once the run has a result, in case the final update fails. */
  readonly outcome?: { readonly conclusion: Verdict['conclusion']; readonly title: string };
}

/** Closes a check run that its job has left open: with the run's result if it has one, or else as cancelled. */
export async function closeAbandonedCheckRun(
  github: GitHub,
  { owner, repo, id, outcome }: OpenCheckRun,
  logger: Logger,
): Promise<void> {
  const { conclusion, title } = outcome ?? { conclusion: 'cancelled', title: 'The run was interrupted' };
  const summary =
    outcome === undefined
      ? 'The run ended without a report, and may have left a node cordoned or stopped. Check the job log, then run the workflow again. It observes every host and performs the remaining steps.'
      : 'The report could not be sent to this check run. See the job summary and log.';
  await completeCheckRun(github, { owner, repo, id }, conclusion, { title, summary }, logger);
}

export async function completeCheckRun(
  github: GitHub,
  { owner, repo, id }: OpenCheckRun,
  conclusion: Verdict['conclusion'],
  output: { readonly title: string; readonly summary: string },
  logger: Logger,
): Promise<void> {
  try {
    await github.rest.checks.update({ owner, repo, check_run_id: id, status: 'completed', conclusion, output });
  } catch (error) {
    logger.notice(`Cannot close check run ${id}. ${describeApiError(error, 'checks: write')}`);
  }
}
