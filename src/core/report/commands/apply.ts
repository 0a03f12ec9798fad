// The summary of the commands that bring the hosts in line with the inventory, or say how they would: plan, apply,
// rejoin and drift.
//
// Several descriptions can be true of one run. For example, an apply can refuse one host while it changes another,
// and its summary must report the progress. `RULES` lists the descriptions in their order of precedence.

import { COMMANDS } from '#core/operations/command-properties.js';
import { hasGoal } from '#core/plan/outline/goals.js';
import { type ClusterPlan, hasBegunSteps } from '#core/plan/plan.js';
import { isBlocked } from '#core/preflight/check.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import { backgroundLine, type Line } from '../block.js';
import type { RunReport } from '../run-report.js';
import { describeUnmanaged } from '../sections/topology.js';
import { describeHowToApply } from '../summary/how-to-apply.js';
import { describeAvailability, describeDisruption } from '../summary/impact.js';
import { comparesNothing, explainNoSteps, suggestDryRun } from '../summary/no-steps.js';
import type { FindingLines, Summary } from '../summary/parts.js';
import { describePurpose, describeUnfinishedAdoption } from '../summary/purpose.js';
import {
  describeCourseOfRefusedRun,
  isRefused,
  isStoppedByRefusal,
  listChangedHosts,
} from '../summary/steps-despite-refusals.js';
import { countDoneSteps, describeProgress, isUnfinished } from '../summary/unfinished-run.js';
import { executesSteps } from '../verdict.js';

const PREVIEW_NOTICE =
  'This is a preview: nothing is written until fleet_role_enabled is true. ' +
  'Enable it in a separate merge before this edit.';
const OFFLINE_NOTICE =
  'Offline plan: preflight checks have not run, so the effect on pods is unknown. The apply runs them first.';

interface Rule {
  readonly when: (report: RunReport, plan: ClusterPlan) => boolean;
  readonly summarize: (report: RunReport, plan: ClusterPlan, findings: FindingLines) => Summary;
}

/** The first rule that applies gives the summary. */
const RULES: readonly Rule[] = [
  // A run that has begun its steps reports its progress, whatever it has refused.
  { when: (report, plan) => isUnfinished(report) && hasBegunSteps(plan), summarize: summarizeUnfinished },
  { when: (report, plan) => !isUnfinished(report) && lacksReview(plan), summarize: summarizeUnreviewed },
  // A blocked plan has refusals too, but its summary also names the change that is blocked.
  { when: (report, plan) => !isUnfinished(report) && isWholePlanBlocked(plan), summarize: summarizeBlocked },
  // A refused plan often has no steps, and the next rule would report that as "Nothing to do".
  { when: hasOnlyRefusalsToReport, summarize: summarizeRefused },
  { when: (_report, plan) => plan.steps.length === 0, summarize: summarizeNoSteps },
  // The run has steps, and has not reached the first of them.
  { when: isUnfinished, summarize: summarizeUnfinished },
  { when: executesSteps, summarize: summarizeApplied },
];

export function summarizeApply(report: RunReport, plan: ClusterPlan, findings: FindingLines): Summary {
  const rule = RULES.find(({ when }) => when(report, plan));
  if (rule !== undefined) return rule.summarize(report, plan, findings);
  return summarizePlanned(report, plan, findings);
}

/** The run was stopped by `require-reviewed-plan` before its first step. */
export function lacksReview(plan: ClusterPlan): boolean {
  return plan.steps.length > 0 && !hasBegunSteps(plan) && plan.refusals.some(({ code }) => code === 'plan-differs');
}

/** A preflight check blocks the plan, or the API is too slow for the change that the run was asked to make. */
function isWholePlanBlocked({ preflight, refusals, purpose, drift }: ClusterPlan): boolean {
  const isApiSlow = refusals.some(({ situation }) => situation === 'slow-api');
  const isDriftCheck = drift !== undefined;
  return isBlocked(preflight) || (isApiSlow && purpose.length > 0 && !isDriftCheck);
}

/** Beside a refusal, the other goals and their impact are described only if they start or restart k3s. */
function hasOnlyRefusalsToReport(report: RunReport, plan: ClusterPlan): boolean {
  if (plan.refusals.length === 0) return false;
  // While the API is down, a plan ends with the steps that restore it, so the other changes are not known yet.
  if (!executesSteps(report) && hasGoal(plan, 'restore-quorum')) return true;
  const hasOtherGoals = withoutRefusedGoals(plan).purpose.length > 0;
  const startsK3s = plan.impact.restarted.length > 0 || plan.impact.started.length > 0;
  return !(hasOtherGoals && startsK3s);
}

function summarizeUnfinished(report: RunReport, plan: ClusterPlan, { firstFinding }: FindingLines): Summary {
  return { body: [...describeProgress(report, plan), ...firstFinding] };
}

/** The operator has to decide on a plan that no pull request showed, so it is described in the same detail. */
function summarizeUnreviewed(_report: RunReport, plan: ClusterPlan, { firstFinding }: FindingLines): Summary {
  const headline = `Stopped before any change, because this plan was not reviewed: ${describePurpose(plan)}`;
  return { body: [headline, describeDisruption(plan), ...describeAvailability(plan), ...firstFinding] };
}

function summarizeBlocked(report: RunReport, plan: ClusterPlan, { firstFinding }: FindingLines): Summary {
  return { body: [...firstFinding, describeBlocked(report, plan)] };
}

function describeBlocked(report: RunReport, plan: ClusterPlan): string {
  const makesProgress = listChangedHosts(report, plan).length > 0;
  const blocked = `${makesProgress ? 'This plan cannot be finished yet' : 'Blocked'}: ${describePurpose(plan)}`;
  if (!executesSteps(report)) return `${blocked} ${describeCourseOfRefusedRun(report, plan)}`.trimEnd();
  const done = countDoneSteps(plan.steps);
  if (done === 0) return `${blocked} Nothing was changed.`;
  return `The run stopped after ${count(done, 'step')}.`;
}

function summarizeRefused(report: RunReport, plan: ClusterPlan, { firstFinding }: FindingLines): Summary {
  const course = describeCourseOfRefusedRun(report, plan);
  return { body: course === '' ? firstFinding : [...firstFinding, course] };
}

function summarizeNoSteps(report: RunReport, plan: ClusterPlan, { firstFinding }: FindingLines): Summary {
  // The headline of a drift check precedes the summary, and states the result already.
  if (plan.drift?.headline) return { body: [] };
  const forgotten = describeForgottenHosts(report, plan);
  if (forgotten.length > 0) return { body: [...forgotten, ...firstFinding] };
  const body: Line[] = [explainNoSteps(report, plan), ...firstFinding];
  const isUnmanaged = COMMANDS[report.plan.mode].report === 'proposal' && plan.cluster.isEnabled === false;
  if (isUnmanaged) body.push(...describeUnmanaged(plan.cluster));
  if (comparesNothing(report, plan)) body.push(suggestDryRun());
  return { body };
}

function describeForgottenHosts(report: RunReport, { forgottenHosts: hosts }: ClusterPlan): readonly string[] {
  if (hosts === undefined || isUnfinished(report)) return [];
  const verb = executesSteps(report) ? 'Forgot' : 'Forget';
  return [
    `${verb} ${formatList(hosts, hosts.length)}, which the inventory no longer lists and fleet-role cannot reach.`,
    `No later run will stop k3s there, so wipe ${hosts.length === 1 ? 'the' : 'each'} machine before it returns to the network.`,
  ];
}

function summarizeApplied(report: RunReport, plan: ClusterPlan, { firstFinding }: FindingLines): Summary {
  // The line "Partly done" says what a refused run has changed.
  if (isStoppedByRefusal(plan)) return { body: firstFinding };
  const applied = describeApplied(report, withoutRefusedGoals(plan));
  // The first line becomes the report's title, so a host that is pending precedes the result, and a warning follows it.
  if (plan.refusals.length > 0) return { body: [...firstFinding, applied] };
  return { body: [applied, ...describeForgottenHosts(report, plan), ...firstFinding] };
}

function describeApplied(report: RunReport, plan: ClusterPlan): string {
  // "Applied" is the verdict of a whole run, which another cluster's refusal prevents.
  const label = isRefused(report) ? 'Finished' : 'Applied';
  const unfinished = describeUnfinishedAdoption(plan);
  if (unfinished === null) return `${label}: ${describePurpose(plan)}`;
  const purpose = plan.purpose.filter(({ kind }) => kind !== 'adopt');
  return purpose.length === 0 ? unfinished : `${unfinished} ${label}: ${describePurpose({ ...plan, purpose })}`;
}

/** The summary of steps that this run only shows: in a plan, a dry run or a drift check. */
export function summarizePlanned(
  report: RunReport,
  plan: ClusterPlan,
  { firstFinding, preflight }: FindingLines,
  impact: readonly Line[] = [describeDisruption(plan, report.plan.observed), ...describeAvailability(plan)],
): Summary {
  const body: Line[] = [];
  if (plan.refusals.length > 0) {
    body.push(...firstFinding, describePurpose(withoutRefusedGoals(plan)), ...impact);
  } else {
    body.push(describePurpose(plan), ...impact, ...describeForgottenHosts(report, plan), ...firstFinding, ...preflight);
    if (!report.plan.observed && affectsNodes(plan)) body.push(backgroundLine(OFFLINE_NOTICE));
    const unfinished = describeUnfinishedAdoption(plan);
    if (unfinished !== null) body.push(`${unfinished} This plan does not activate them.`);
  }
  const closing = describeHowToApply(report, plan);
  // The command that shows a draft does write its edit, and says itself what has to come first.
  return plan.preview && !report.isDraft ? { previewNotice: PREVIEW_NOTICE, body, closing } : { body, closing };
}

function affectsNodes({ impact: { drained, restarted, stopped, started } }: ClusterPlan): boolean {
  return [drained, restarted, stopped, started].some((hosts) => hosts.length > 0);
}

/** The plan with only the goals that can be reached despite its refusals. */
function withoutRefusedGoals(plan: ClusterPlan): ClusterPlan {
  const refused = new Set(plan.refusals.flatMap(({ hosts }) => hosts));
  if (refused.size === 0) return plan;
  const purpose = plan.purpose
    .map((goal) => ({ ...goal, hosts: goal.hosts.filter((name) => !refused.has(name)) }))
    // This also drops a goal of the whole cluster, which names no host and is not reached while any host is refused.
    .filter(({ hosts }) => hosts.length > 0);
  return { ...plan, purpose };
}
