// The report of the command `purge-keys`.

import type { PurgeGoal } from '#core/plan/outline/goals.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { Block } from '../block.js';
import type { RunReport } from '../run-report.js';
import { type FindingLines, NOTHING_CHANGED, type Summary } from '../summary/parts.js';
import { describePurpose } from '../summary/purpose.js';
import { describeProgress, isUnfinished } from '../summary/unfinished-run.js';
import { executesSteps } from '../verdict.js';

export function summarizePurge(report: RunReport, goal: PurgeGoal, plan: ClusterPlan, findings: FindingLines): Summary {
  if (isUnfinished(report)) return { body: describeProgress(report, plan) };
  const [host] = goal.hosts;
  const isRefused = plan.refusals.length > 0;
  const refusal = isRefused ? findings.firstFinding : [];
  if (plan.steps.length === 0) {
    if (isRefused) return { body: [...refusal, 'Nothing was deleted.'] };
    return { body: [`Nothing to do: ${host} has no files of a former server to delete.`] };
  }
  if (executesSteps(report)) {
    return { body: [...refusal, `Deleted the former server's CA keys, datastores and snapshots on ${host}.`] };
  }
  const snapshotHost = plan.steps.find(({ action }) => action === 'snapshot')?.host;
  const snapshot = snapshotHost === undefined ? '' : `A new snapshot is saved on ${snapshotHost} first. `;
  return {
    body: [...refusal, describePurpose(plan), `This cannot be undone. ${snapshot}Nothing restarts.`],
    closing: [NOTHING_CHANGED],
  };
}

/** Lists every path that is deleted, because the operator confirms this list. */
export function purgedPathBlocks({ steps }: ClusterPlan): readonly Block[] {
  return steps.flatMap((step) =>
    step.action === 'purge-keys' && step.paths ? { kind: 'preformatted', lines: step.paths } : [],
  );
}
