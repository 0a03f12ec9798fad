// A cluster's report begins with a summary: the change, its effect on workloads and availability, the first warning,
// and what to do next. This file chooses the kind of summary, and each kind is worded in a file of its own.
//
// For example, the summary of a pull request that replaces a server reads:
//
//   body     Promote n4 to server and demote n3 to agent.
//            Both nodes are drained, one at a time. GitHub Actions jobs finish first.
//            etcd members: 3 → 4 → 3. The cluster tolerates one server failure throughout.
//   closing  Merge to apply. The apply takes about 4 minutes, plus any wait for running jobs.
//
// Two things take the place of such a summary, in this order:
//
// 1. An invalid inventory, for which nothing is planned.
// 2. A *situation*: one circumstance that explains what a drift check has found, such as an interrupted apply.

import type { ClusterPlan } from '#core/plan/plan.js';
import { count, firstSentence } from '#core/text/sentences.js';
import { type Item, type Line, prefixLabel } from '../block.js';
import { summarizeApply } from '../commands/apply.js';
import { summarizeApplyAndUpgrade } from '../commands/apply-and-upgrade.js';
import { summarizeDrainOrUncordon } from '../commands/drain-and-uncordon.js';
import { summarizePurge } from '../commands/purge-keys.js';
import { summarizeRecovery } from '../commands/recover.js';
import { summarizeMaintenance } from '../commands/restart-and-upgrade.js';
import type { RunReport } from '../run-report.js';
import { summarizePreflight } from '../sections/preflight.js';
import { selectFindings } from '../select-findings.js';
import { requestAgentFirst } from './how-to-apply.js';
import { withNextRestarts } from './next-restarts.js';
import { explainNoSteps } from './no-steps.js';
import { describeNodesOutOfService } from './node-states.js';
import { type FindingLines, joinSummary, type Summary } from './parts.js';
import { describeDoubt } from './state-record.js';
import { describeChangesDespiteRefusals } from './steps-despite-refusals.js';
import { describeWork, isInterrupted, isUnfinished } from './unfinished-run.js';

/** The whole summary as lines, including the first refusal or warning. Nodes that need a repair come first. */
export function listSummaryLines(report: RunReport, plan: ClusterPlan): readonly Line[] {
  // `describeInterruption` sums up such a run for all of its clusters.
  if (isInterrupted(report) && plan.cluster.valid) return describeWork(report, plan);
  return [...describeNodesOutOfService(plan), ...joinSummary(summarizeWithFindings(report, plan))];
}

/** The summary for the end of a log. Nothing follows it there, so it does not refer to further findings. */
export function listClosingLines(report: RunReport, plan: ClusterPlan): readonly Line[] {
  if (!plan.cluster.valid) return [describeInvalidInventory(plan), ...selectFindings(plan).errors.slice(0, 1)];
  const findings = { firstFinding: describeFirstFinding(plan).slice(0, 1), preflight: [] };
  return [...describeNodesOutOfService(plan), ...joinSummary(summarize(report, plan, findings))];
}

/** The summary for a caller that lists all refusals and warnings itself. */
export function summarizeWithoutFindings(report: RunReport, plan: ClusterPlan): Summary {
  return summarize(report, plan, { firstFinding: [], preflight: [] });
}

/**
 * One line that states a cluster's result, for a title. It is the summary's first line, unless there is a more telling
 * one: the headline of a drift check, the first error of an invalid inventory, or the short form of a situation.
 */
export function describeResult(report: RunReport, plan: ClusterPlan): string {
  // A drift check may have put its worst finding into one line already, such as "The Kubernetes API is down."
  if (plan.drift?.headline) return plan.drift.headline;
  if (!plan.cluster.valid) {
    const [firstError] = selectFindings(plan).errors;
    return asTitle(firstError ?? describeInvalidInventory(plan));
  }
  // A stale commit without any drift does not lead the summary, so it does not become the title either.
  if (plan.situation !== undefined && !isStaleWithoutDrift(plan)) return plan.situation.summary;
  const { previewNotice, body } = summarizeWithFindings(report, plan);
  // Such a check is green, so a reviewer who reads only the title would merge it.
  const request = requestAgentFirst(report, plan);
  const firstLine = [...(request === null ? [] : [request]), asTitle(body[0] ?? '')].join(' ');
  return previewNotice === undefined ? firstLine : `Preview: ${firstLine}`;
}

/** A finding begins with its cause. Its fix and its code are left to the summary. */
function asTitle(line: Line): string {
  return typeof line === 'string' ? line : prefixLabel(line, firstSentence(line.text));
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

function summarize(report: RunReport, plan: ClusterPlan, findings: FindingLines): Summary {
  if (!plan.cluster.valid) return summarizeInvalidInventory(plan);
  // These lines state `plan.situation` and its fix. There are none if a refusal states that situation already.
  const situationLines = selectFindings(plan).situation;
  if (situationLines.length > 0) return withNextRestarts(summarizeSituation(report, plan, situationLines), plan);
  const summary = withNextRestarts(summarizeByGoal(report, plan, findings), plan);
  const isComplete = !isUnfinished(report) && plan.refusals.length === 0;
  const failure = isComplete ? plan.notes.flatMap((note) => note.failure ?? []).slice(-1) : [];
  const body = [...failure, ...summary.body, ...describeDoubt(plan)];
  return { ...summary, body, despiteRefusals: summary.despiteRefusals ?? describeChangesDespiteRefusals(report, plan) };
}

function summarizeSituation(report: RunReport, plan: ClusterPlan, situationLines: readonly Line[]): Summary {
  if (isStaleWithoutDrift(plan)) return { body: [explainNoSteps(report, plan), ...situationLines] };
  return { body: situationLines };
}

/**
 * `plan.purpose` lists the goals of the run. An apply can have many, such as a promotion and a demotion. The commands
 * below have exactly one, so the first goal identifies them.
 */
function summarizeByGoal(report: RunReport, plan: ClusterPlan, findings: FindingLines): Summary {
  if (plan.parts !== undefined) return summarizeApplyAndUpgrade(report, plan, plan.parts, findings);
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

/**
 * A commit is stale if it does not descend from the last applied one, as in a clone that has not been pulled. A drift
 * check compares the hosts with the applied commit, so it can still find that nothing has drifted. That result then
 * comes first, and the stale commit second.
 */
function isStaleWithoutDrift({ situation, steps, refusals, drift }: ClusterPlan): boolean {
  return situation?.kind === 'stale-commit' && !drift?.headline && steps.length === 0 && refusals.length === 0;
}

/** The first refusal or, if there is none, the first warning. A migration to etcd adds the command that follows it. */
function describeFirstFinding(plan: ClusterPlan): readonly Line[] {
  const { refusals, refusalLabel, warnings, remedies } = selectFindings(plan);
  const noun = plan.drift === undefined ? 'more refusal' : 'more problem';
  if (refusals.length > 0) return showFirstAndCountOthers(refusals, refusalLabel, noun);
  const next = remedies.filter(({ code }) => code === 'stale-watches').map((item) => ({ ...item, label: 'Next' }));
  return [...showFirstAndCountOthers(warnings, 'Warning', 'more warning'), ...next];
}

function showFirstAndCountOthers(items: readonly Item[], label: string, noun: string): readonly Line[] {
  const [first, ...others] = items;
  if (first === undefined) return [];
  const lines: Line[] = [{ ...first, label }];
  if (others.length > 0) lines.push(`See ${count(others.length, noun)} below.`);
  return lines;
}
