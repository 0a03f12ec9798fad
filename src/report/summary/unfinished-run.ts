// What a report says about a run that is still in progress, has failed or was cancelled.

import { commandFor } from '../../messages/option-names.js';
import { COMMANDS } from '../../operations/command-properties.js';
import type { ClusterPlan } from '../../plan/plan.js';
import type { PlannedStep } from '../../plan/planned-step.js';
import { count, sentence } from '../../text/sentences.js';
import type { Line } from '../block.js';
import type { RunReport } from '../run-report.js';
import { describeStep } from '../step-descriptions.js';
import { describePurpose } from './purpose.js';

export const describeNothingToResume = (): string =>
  `Nothing is left to resume. Check the result with ${commandFor('status')}.`;

/** Whether the run has failed or was cancelled. */
export function isInterrupted({ failures, cancelled }: RunReport): boolean {
  return failures.length > 0 || cancelled;
}

/** Whether the run is still in progress, or was interrupted. */
export function isUnfinished(report: RunReport): boolean {
  return !report.isFinished || isInterrupted(report);
}

export function countDoneSteps(steps: readonly PlannedStep[]): number {
  return steps.filter(({ state }) => state === 'done').length;
}

/**
 * Formats the completed steps, as in `3 of 8 steps`. After a failure, the remaining steps are no longer those that were
 * planned, so the total is omitted.
 */
export function formatDoneSteps(steps: readonly PlannedStep[], hasFailed: boolean): string {
  const done = countDoneSteps(steps);
  return hasFailed ? count(done, 'step') : `${done} of ${count(steps.length, 'step')}`;
}

/** Once a restart or an upgrade has deleted its record, the same command would begin anew instead of resuming. */
export function hasEndedMaintenance(steps: readonly PlannedStep[]): boolean {
  return steps.some(({ action, state }) => action === 'end-maintenance' && state === 'done');
}

/** The purpose of the run, how far it has come, and either its current step or how to resume it. */
export function describeUnfinishedRun(report: RunReport, plan: ClusterPlan): readonly Line[] {
  const purpose = describePurpose(plan);
  const completed = `Completed ${formatDoneSteps(plan.steps, report.failures.length > 0)}.`;
  if (!report.isFinished) return [purpose, ...describeProgress(report, plan, completed)];
  return [purpose, describeInterruption(report), `${completed} ${describeHowToResume(report, plan)}`];
}

function describeProgress({ waitsFor }: RunReport, { steps }: ClusterPlan, completed: string): readonly string[] {
  const running = steps.filter(({ state }) => state === 'running').map(describeStep);
  const lines = [running.length === 0 ? completed : `${completed} In progress: ${running.join('. ')}.`];
  if (waitsFor !== null) lines.push(sentence(waitsFor));
  const next = steps.find(({ state }) => state === 'to-come');
  if (next !== undefined) lines.push(`Next: ${describeStep(next)}.`);
  return lines;
}

function describeInterruption({ cancelled, failures }: RunReport): Line {
  if (cancelled) return 'The run was cancelled.';
  return { code: null, label: 'Failed', text: sentence(failures[0]?.cause ?? '') };
}

function describeHowToResume({ failures, plan: { mode } }: RunReport, { steps }: ClusterPlan): string {
  if (hasEndedMaintenance(steps)) return describeNothingToResume();
  const isApply = COMMANDS[mode].run === 'apply' && !COMMANDS[mode].isDestructive;
  const repeat = isApply ? 'Apply the same commit' : 'Run the same command';
  return failures[0]?.fix ?? `${repeat} again to resume.`;
}
