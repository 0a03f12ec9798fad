// What a report says about a run that is still in progress, has failed or was cancelled.

import { commandFor } from '../../messages/option-names.js';
import { changesRoles } from '../../plan/outline/goals.js';
import { type ClusterPlan, hasBegunSteps } from '../../plan/plan.js';
import type { PlannedStep } from '../../plan/planned-step.js';
import { formatList } from '../../text/lists.js';
import { count, sentence } from '../../text/sentences.js';
import type { Item, Line } from '../block.js';
import type { RunReport } from '../run-report.js';
import { listReportedFailures, selectFindings } from '../select-findings.js';
import { describeStep } from '../step-descriptions.js';
import { executesSteps } from '../verdict.js';
import { describePurpose } from './purpose.js';

export const describeNothingToResume = (): string =>
  `Nothing is left to resume. Check the result with ${commandFor('status')}.`;
export const SAME_COMMAND = 'the same command again';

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

/** Whether the run has ended without reaching the end of its plan, because it was interrupted or refused. */
export function hasStoppedShort(report: RunReport, { steps, refusals }: ClusterPlan): boolean {
  if (!executesSteps(report) || !report.isFinished) return false;
  return isInterrupted(report) || refusals.length > 0 || countDoneSteps(steps) < steps.length;
}

/**
 * Such as `Cancelled after 3 of 8 steps.` After a failure, the remaining steps are no longer those that were planned,
 * so the total is omitted.
 */
export function describeStop(report: RunReport, clusters: readonly ClusterPlan[]): string {
  const outcome = report.cancelled ? 'Cancelled' : 'Failed';
  const steps = clusters.flatMap((plan) => plan.steps).filter(({ isRollback }) => !isRollback);
  const done = countDoneSteps(steps);
  if (!executesSteps(report) || done === 0) return `${outcome}.`;
  const hasFailed = listReportedFailures(report).length > 0;
  return `${outcome} after ${hasFailed ? count(done, 'step') : `${done} of ${count(steps.length, 'step')}`}.`;
}

/** Once a restart or an upgrade has deleted its record, the same command would begin anew instead of resuming. */
export function hasEndedMaintenance(steps: readonly PlannedStep[]): boolean {
  return steps.some(({ action, state }) => action === 'end-maintenance' && state === 'done');
}

/** Whether an apply has gone on to its upgrade. If that stops, the same command may not continue it. */
export function hasBegunUpgrade({ parts }: ClusterPlan): boolean {
  return parts !== undefined && hasBegunSteps(parts.upgrade);
}

/**
 * How far the run has come, its purpose, and either its current step or why it stopped and how to resume it. `advice`
 * replaces the usual words on how to resume.
 */
export function describeUnfinishedRun(report: RunReport, plan: ClusterPlan, advice?: Line): readonly Line[] {
  if (!report.isFinished) return [describePurpose(plan), ...describeProgress(report, plan)];
  const lines: Line[] = [describeStop(report, [plan])];
  const [failure] = listReportedFailures(report);
  if (failure !== undefined) lines.push({ code: null, label: 'Cause', text: sentence(failure.cause) });
  return [
    ...lines,
    ...describeRollback(plan),
    ...describeRemainingWork(plan),
    ...(advice === undefined ? describeWayOn(report, plan) : [advice]),
  ];
}

function describeProgress({ waitsFor }: RunReport, { steps }: ClusterPlan): readonly string[] {
  const completed = `Completed ${countDoneSteps(steps)} of ${count(steps.length, 'step')}.`;
  const running = steps.filter(({ state }) => state === 'running').map(describeStep);
  const lines = [running.length === 0 ? completed : `${completed} In progress: ${running.join('. ')}.`];
  if (waitsFor !== null) lines.push(sentence(waitsFor));
  const next = steps.find(({ state }) => state === 'to-come');
  if (next !== undefined) lines.push(`Next: ${describeStep(next)}.`);
  return lines;
}

function describeRollback(plan: ClusterPlan): readonly string[] {
  const needRepair = selectFindings(plan).nodeStates.flatMap(({ brief, hosts }) => (brief === null ? [] : hosts));
  const rolledBack = plan.purpose.flatMap(({ kind, hosts }) => (kind === 'roll-back' ? hosts : []));
  const returned = rolledBack.filter((name) => !needRepair.includes(name));
  return returned.length === 0 ? [] : [`The rollback returned ${formatList(returned)} to service.`];
}

function describeRemainingWork(plan: ClusterPlan): readonly string[] {
  if (countDoneSteps(plan.steps) === plan.steps.length) return [];
  const purpose = plan.purpose.filter(({ kind }) => kind !== 'roll-back');
  return purpose.length === 0 ? [] : [`Unfinished: ${describePurpose({ ...plan, purpose })}`];
}

/** The refusal or the note that leads back from a failed migration to etcd, where no repeat or revert would help. */
export function findWayBackToSqlite(plan: ClusterPlan): Item | undefined {
  const { refusals, remedies } = selectFindings(plan);
  return [...refusals, ...remedies].find(({ code }) => code === 'unfinished-migration');
}

function describeWayOn(report: RunReport, plan: ClusterPlan): readonly Line[] {
  const wayBack = findWayBackToSqlite(plan);
  if (wayBack === undefined) return [describeHowToResume(report, plan)];
  // The summary shows its first refusal anyway.
  return plan.refusals.length > 0 ? [] : [wayBack];
}

function describeHowToResume(report: RunReport, { steps, purpose }: ClusterPlan): string {
  if (hasEndedMaintenance(steps)) return describeNothingToResume();
  const resume = listReportedFailures(report)[0]?.fix ?? `To continue, run ${report.repeat ?? SAME_COMMAND}.`;
  const canBeReverted = purpose.some((goal) => changesRoles(goal) && goal.kind !== 'rejoin');
  return canBeReverted ? `${resume} To give the change up, revert its commit.` : resume;
}
