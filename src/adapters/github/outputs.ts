import { messageOf } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import type { Annotation, AnnotationLevel } from '#core/report/formats/annotations.js';
import type { Result } from '#core/report/verdict.js';
import { count } from '#core/text/sentences.js';
import { toolkit } from './toolkit.js';

/** The runner's limit for one step. */
const RUNNER_ANNOTATIONS_PER_LEVEL = 10;

/** GitHub allows 1 MB for all outputs of a job, counted in UTF-16. */
const JOB_OUTPUT_CHARACTERS = 500_000;

/** Leaves most of a job's allowance to the plan, and fits into an environment variable (128 KiB on Linux). */
export const SUMMARY_OUTPUT_BYTES = 100_000;

/** Every output is always set. Null is written as an empty string. */
export interface Outputs {
  readonly result: Result;
  readonly changed: boolean;
  /** Null if the run ended without a plan. */
  readonly plan: object | null;
  /** Only in status mode. */
  readonly status?: object | undefined;
  /** Markdown. */
  readonly summary: string;
  readonly checkRunUrl: string | null;
  /** `ACTION HOST`, or "". */
  readonly failedStep: string;
  /** One line, or "". */
  readonly failureReason: string;
}

/** Does nothing without GITHUB_OUTPUT, because `@actions/core` would print the outputs instead. */
export function writeOutputs(outputs: Outputs): void {
  if (!process.env.GITHUB_OUTPUT) return;
  const core = toolkit();
  core.setOutput('result', outputs.result);
  core.setOutput('changed', outputs.changed);
  core.setOutput('plan', outputs.plan ?? '');
  core.setOutput('status', outputs.status ?? '');
  core.setOutput('summary', outputs.summary);
  core.setOutput('check-run-url', outputs.checkRunUrl ?? '');
  core.setOutput('failed-step', outputs.failedStep);
  core.setOutput('failure-reason', outputs.failureReason);
}

/** The plan is never shortened: a partial plan would mislead its consumer, and later steps can read any size. */
export function checkOutputSize({ plan, status, summary }: Outputs, logger: Logger): void {
  if (JSON.stringify(status ?? plan).length + summary.length <= JOB_OUTPUT_CHARACTERS) return;
  logger.notice(
    `The ${status === undefined ? 'plan' : 'status'} and summary outputs exceed GitHub's limit of 1 MB for job outputs. Use them in this job, or pass on single fields with fromJSON().`,
  );
}

/** A write error is logged as a notice and does not fail the run. */
export async function writeJobSummary(markdown: string, logger: Logger): Promise<void> {
  if (!process.env.GITHUB_STEP_SUMMARY) return;
  try {
    // A failed write leaves its text in the buffer.
    await toolkit().summary.emptyBuffer().addRaw(markdown).write();
  } catch (error) {
    logger.notice(`Cannot write the job summary: ${messageOf(error)}`);
  }
}

/** Writes annotations to the log when there is no check run, and reports how many exceed the runner's limit. */
export function annotateLines(logger: Logger, annotations: readonly Annotation[]): void {
  const counts: Record<AnnotationLevel, number> = { failure: 0, warning: 0, notice: 0 };
  let omitted = 0;
  for (const { path, line, level, title, message } of annotations) {
    if (counts[level]++ >= RUNNER_ANNOTATIONS_PER_LEVEL) {
      omitted++;
      continue;
    }
    const location = { file: path, line, title };
    if (level === 'failure') logger.error(message, location);
    else if (level === 'warning') logger.warning(message, location);
    else logger.notice(message, location);
  }
  if (omitted > 0) logger.info(`Omitted ${count(omitted, 'annotation')}. See the job summary for the full report.`);
}
