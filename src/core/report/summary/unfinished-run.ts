// What a report says about a run that is still in progress, has failed or was cancelled.

import type { ClusterPlan } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import { count, sentence } from '#core/text/sentences.js';
import type { RunReport } from '../run-report.js';
import { listReportedFailures } from '../select-findings.js';
import { describeStep } from '../step-descriptions.js';
import { executesSteps } from '../verdict.js';
import { describePurpose } from './purpose.js';

export const SAME_COMMAND = 'the same command again';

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

/** Whether the run has ended without reaching the end of its plan, because it was interrupted or refused. */
export function hasStoppedShort(report: RunReport, { steps, refusals }: ClusterPlan): boolean {
  if (!executesSteps(report) || !report.isFinished) return false;
  return isInterrupted(report) || refusals.length > 0 || countDoneSteps(steps) < steps.length;
}

/**
 * Such as `Cancelled after 3 of 8 steps.` After a failure, the remaining steps are no longer those that were planned,
 * so the total is omitted.
 */
export function describeCancellation(report: RunReport): string {
  const steps = report.plan.clusters.flatMap((plan) => plan.steps).filter(({ isRollback }) => !isRollback);
  const done = countDoneSteps(steps);
  if (!executesSteps(report) || done === 0) return 'Cancelled.';
  const hasFailed = listReportedFailures(report).length > 0;
  return `Cancelled after ${hasFailed ? count(done, 'step') : `${done} of ${count(steps.length, 'step')}`}.`;
}

/** The purpose of a run in progress, how far it has come, and its current step. */
export function describeProgress({ waitsFor }: RunReport, plan: ClusterPlan): readonly string[] {
  const { steps } = plan;
  const completed = `Completed ${countDoneSteps(steps)} of ${count(steps.length, 'step')}.`;
  const running = steps.filter(({ state }) => state === 'running').map(describeStep);
  const lines = [
    describePurpose(plan),
    running.length === 0 ? completed : `${completed} In progress: ${running.join('. ')}.`,
  ];
  if (waitsFor !== null) lines.push(sentence(waitsFor));
  const next = steps.find(({ state }) => state === 'to-come');
  if (next !== undefined) lines.push(`Next: ${describeStep(next)}.`);
  return lines;
}

/** What an interrupted run has and has not achieved in a cluster. An apply and its upgrade get a line each. */
export function describeWork(report: RunReport, plan: ClusterPlan): readonly string[] {
  const parts = plan.parts === undefined ? [plan] : [plan.parts.apply, plan.parts.upgrade];
  return parts.flatMap((part) => {
    // The plan of a failed upgrade ends at the failed node, so its purpose would omit the nodes that still wait.
    const purpose = part.purpose.filter(({ kind }) => kind !== 'roll-back' && (kind !== 'upgrade' || report.cancelled));
    if (purpose.length === 0 || part.steps.length === 0) return [];
    const work = describePurpose({ ...part, purpose });
    if (countDoneSteps(part.steps) < part.steps.length) return `Unfinished: ${work}`;
    // If this is all that the run was for, "Finished" would contradict the line that says that it has stopped.
    return parts.length > 1 || report.plan.clusters.length > 1 ? `Finished: ${work}` : [];
  });
}
