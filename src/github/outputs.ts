import * as core from '@actions/core';
import { messageOf } from '../errors.js';
import type { Logger } from '../log.js';
import type { Annotation, AnnotationLevel } from '../report/annotations.js';
import type { Result } from '../report/result.js';
import { count } from '../report/text.js';

/** The runner keeps so many annotations of each level for a step. */
const RUNNER_ANNOTATIONS_PER_LEVEL = 10;

/** Every output of the Action; all are always set. */
export interface Outputs {
  readonly result: Result;
  readonly changed: boolean;
  /** Null when the run ended before there was a plan: the output is then empty. */
  readonly plan: object | null;
  /** Markdown. */
  readonly summary: string;
  /** Null without a check run: empty. */
  readonly checkRunUrl: string | null;
  /** `ACTION HOST`, or "". */
  readonly failedStep: string;
  /** One line, or "". */
  readonly failureReason: string;
}

/** Sets every output; none in a terminal, where no file takes them and `@actions/core` would print them. */
export function writeOutputs(outputs: Outputs): void {
  if (!process.env.GITHUB_OUTPUT) return;
  core.setOutput('result', outputs.result);
  core.setOutput('changed', outputs.changed);
  core.setOutput('plan', outputs.plan ?? '');
  core.setOutput('summary', outputs.summary);
  core.setOutput('check-run-url', outputs.checkRunUrl ?? '');
  core.setOutput('failed-step', outputs.failedStep);
  core.setOutput('failure-reason', outputs.failureReason);
}

/** Writes the job summary; where that is not possible a notice says so and the run goes on. */
export async function writeJobSummary(markdown: string, logger: Logger): Promise<void> {
  if (!process.env.GITHUB_STEP_SUMMARY) return;
  try {
    // Without what an attempt that failed left there.
    await core.summary.emptyBuffer().addRaw(markdown).write();
  } catch (error) {
    logger.notice(`The job summary is not written: ${messageOf(error)}`);
  }
}

/**
 * Puts annotations on their lines without a check run. The runner keeps ten of each level for a step: the worst are
 * given, and the log says how many are not.
 */
export function annotateLines(logger: Logger, annotations: readonly Annotation[]): void {
  const given: Record<AnnotationLevel, number> = { failure: 0, warning: 0, notice: 0 };
  let left = 0;
  for (const { path, line, level, title, message } of annotations) {
    if (given[level]++ >= RUNNER_ANNOTATIONS_PER_LEVEL) {
      left++;
      continue;
    }
    const place = { file: path, line, title };
    if (level === 'failure') logger.error(message, place);
    else if (level === 'warning') logger.warning(message, place);
    else logger.notice(message, place);
  }
  if (left > 0) logger.info(`${count(left, 'more annotation')} had no room: the job summary has everything.`);
}
