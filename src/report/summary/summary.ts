// A cluster's report begins with a summary: the change, its effect on workloads and availability, the first warning,
// and what to do next. This file chooses the kind of summary, and each kind is worded in a file of its own.
//
// For example, the summary of a pull request that replaces a server reads:
//
//   body     Promote n4 to server and demote n3 to agent.
//            Both nodes are drained, one at a time. Running GitHub Actions jobs finish first.
//            etcd members: 3 → 4 → 3. The cluster tolerates one server failure throughout.
//   closing  Merge to apply. The apply takes about 4 minutes, plus any wait for running jobs.

import type { ClusterPlan } from '../../plan/plan.js';
import { count } from '../../text/sentences.js';
import { type Line, lineText } from '../block.js';
import { summarizeApply } from '../commands/apply.js';
import { summarizeDrainOrUncordon } from '../commands/drain-and-uncordon.js';
import { summarizePurge } from '../commands/purge-keys.js';
import { summarizeRecovery } from '../commands/recover.js';
import { summarizeMaintenance } from '../commands/restart-and-upgrade.js';
import type { RunReport } from '../run-report.js';
import { summarizePreflight } from '../sections/preflight.js';
import { selectFindings } from '../select-findings.js';
import { explainNoSteps } from './no-steps.js';
import { type FindingLines, joinSummary, type Summary } from './parts.js';

/** The whole summary as lines, including the first refusal or warning. */
export function listSummaryLines(report: RunReport, plan: ClusterPlan): readonly Line[] {
  return joinSummary(summarizeWithFindings(report, plan));
}

/** The summary for a caller that lists all refusals and warnings itself. */
export function summarizeWithoutFindings(report: RunReport, plan: ClusterPlan): Summary {
  return summarize(report, plan, { firstFinding: [], preflight: [] });
}

/** One line that states a cluster's result, or its first inventory error. */
export function describeResult(report: RunReport, plan: ClusterPlan): string {
  if (plan.drift?.headline) return plan.drift.headline;
  if (plan.situation !== undefined && !isStaleWithoutDrift(plan)) return plan.situation.summary;
  if (!plan.cluster.valid) {
    const [firstError] = selectFindings(plan).errors;
    return lineText(firstError ?? describeInvalidInventory(plan));
  }
  const { previewNotice, body } = summarizeWithFindings(report, plan);
  const firstLine = lineText(body[0] ?? '');
  return previewNotice === undefined ? firstLine : `Preview: ${firstLine}`;
}

/** The sentence that introduces the errors of an invalid cluster. */
export function describeInvalidInventory(plan: ClusterPlan): string {
  if (!plan.cluster.readable) return 'Nothing can be planned.';
  const { errors } = selectFindings(plan);
  return `Nothing can be applied because the inventory has ${errors.length > 1 ? 'errors' : 'an error'}.`;
}

function summarizeWithFindings(report: RunReport, plan: ClusterPlan): Summary {
  const findings = { firstFinding: describeFirstFinding(plan), preflight: summarizePreflight(plan.preflight) };
  return summarize(report, plan, findings);
}

/** An invalid inventory has no plan, and a situation explains the whole plan, so both take precedence over it. */
function summarize(report: RunReport, plan: ClusterPlan, findings: FindingLines): Summary {
  if (!plan.cluster.valid) return summarizeInvalidInventory(plan);
  const { situation } = selectFindings(plan);
  if (situation.length === 0) return summarizeByGoal(report, plan, findings);
  if (isStaleWithoutDrift(plan)) return { body: [explainNoSteps(report, plan), ...situation] };
  return { body: situation };
}

/** Each command that has a summary of its own has exactly one goal, so the first goal identifies it. */
function summarizeByGoal(report: RunReport, plan: ClusterPlan, findings: FindingLines): Summary {
  const [goal] = plan.purpose;
  switch (goal?.kind) {
    case 'purge-keys':
      return summarizePurge(report, goal, plan, findings);
    case 'restart':
    case 'upgrade':
    case 'abandon-maintenance':
      return summarizeMaintenance(report, goal, plan, findings);
    case 'drain':
    case 'uncordon':
      return summarizeDrainOrUncordon(report, goal, plan, findings);
    case 'recover':
    case 'abandon-recovery':
      return summarizeRecovery(report, goal, plan, findings);
    default:
      return summarizeApply(report, plan, findings);
  }
}

function summarizeInvalidInventory(plan: ClusterPlan): Summary {
  const [firstError, ...others] = selectFindings(plan).errors;
  const body: Line[] = [describeInvalidInventory(plan), firstError ?? ''];
  if (others.length > 0) body.push(`See ${count(others.length, 'more error')} below.`);
  return { body };
}

/** A drift check in a stale clone can still find that nothing has drifted. */
function isStaleWithoutDrift({ situation, steps, refusals }: ClusterPlan): boolean {
  return situation?.kind === 'stale-commit' && steps.length === 0 && refusals.length === 0;
}

function describeFirstFinding(plan: ClusterPlan): readonly Line[] {
  const { refusals, refusalLabel, warnings } = selectFindings(plan);
  const isRefused = refusals.length > 0;
  const [first, ...others] = isRefused ? refusals : warnings;
  if (first === undefined) return [];
  const lines: Line[] = [{ ...first, label: isRefused ? refusalLabel : 'Warning' }];
  if (others.length > 0) lines.push(`See ${count(others.length, isRefused ? 'more refusal' : 'more warning')} below.`);
  return lines;
}
