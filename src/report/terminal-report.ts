// The terminal's report. The check run is a document to review, and has everything. This report only says what will
// happen or has happened, and ends with what the operator has to do next.
//
// `buildSection` chooses one of five layouts for each cluster. For example, a plan with steps is laid out as the body
// of its summary, the changed nodes, the warnings, the number of steps, and last the summary's "Merge to apply".

import { COMMANDS } from '../operations/command-properties.js';
import { shellWords } from '../operations/remedy.js';
import { hasGoal } from '../plan/outline/goals.js';
import type { ClusterPlan, PlannedStep } from '../plan/plan.js';
import { isBlocked } from '../preflight/check.js';
import { formatList } from '../text/lists.js';
import { count, sentence } from '../text/sentences.js';
import {
  type Block,
  type Item,
  type Line,
  listBlocks,
  omitShownItems,
  type Retry,
  retryBlock,
  textBlocks,
} from './block.js';
import { describeIncompleteDrain } from './commands/drain-and-uncordon.js';
import { purgedPathBlocks } from './commands/purge-keys.js';
import { describeRestartedHosts } from './commands/restart-and-upgrade.js';
import { statusBlocks } from './commands/status.js';
import { buildClusterSections, buildDocument, describeMovedBase } from './document.js';
import { withLegend } from './formats/legend.js';
import type { RunReport } from './run-report.js';
import { listCauses } from './sections/causes.js';
import { nodeDiffBlocks } from './sections/node-diff.js';
import { listPreflightWarnings } from './sections/preflight.js';
import { timelineBlocks } from './sections/timeline.js';
import { listReportedFailures, selectFindings } from './select-findings.js';
import { formatTypicalDuration } from './summary/impact.js';
import { describeUnchangedClusters } from './summary/no-steps.js';
import { joinSummary, type Summary } from './summary/parts.js';
import { describeInvalidInventory, summarizeWithoutFindings } from './summary/summary.js';
import {
  countDoneSteps,
  formatDoneSteps,
  hasEndedMaintenance,
  isInterrupted,
  NOTHING_TO_RESUME,
} from './summary/unfinished-run.js';
import { executesSteps } from './verdict.js';

export interface BriefOptions {
  /** The HOST argument, which the command that resumes an interrupted run repeats. */
  readonly host: string | null;
  /** The operator's options, which that command repeats too. */
  readonly retry?: Retry;
  /** Whether an item has been shown before, as at the prompt. Calling this function marks the item as shown. */
  readonly wasShown: (text: string) => boolean;
  /** Set for the plan that precedes a prompt or the run's steps. It omits the advice on what to do next. */
  readonly isPrelude?: boolean;
}

/** The lists of a cluster's findings, which the layouts arrange in different orders. */
interface FindingBlocks {
  readonly warningsAndNotes: readonly Block[];
  /** The notes that ask the operator to do something. */
  readonly toDo: readonly Block[];
  readonly refusals: readonly Block[];
}

/** If a prompt concerns every host and there are more than this, it counts them instead of naming them. */
const MAX_NAMED_HOSTS = 10;

/** Builds the report of a run that has ended, or the plan that precedes a run. */
export function buildTerminalReport(report: RunReport, options: BriefOptions): readonly Block[] {
  const { clusters } = report.plan;
  if (report.status !== undefined) return withLegend(statusBlocks(report.status, false), report.legend);
  if (report.explanation !== null || clusters.length === 0) return buildDocument(report);
  const { sections, unchanged } = buildClusterSections(clusters, (plan) => buildSection(report, plan, options));
  const introduction = textBlocks([...describeUnchangedClusters(report, unchanged), ...describeMovedBase(report)]);
  const ending = isInterrupted(report) ? interruptionBlocks(report, options) : [];
  return withLegend([...introduction, ...sections, ...ending], report.legend);
}

function buildSection(report: RunReport, plan: ClusterPlan, options: BriefOptions): readonly Block[] {
  if (!plan.cluster.valid) {
    return [...textBlocks([describeInvalidInventory(plan)]), ...listBlocks('Errors', selectFindings(plan).errors)];
  }
  if (isInterrupted(report)) {
    // The plan is not printed again. The report's ending says how far the run has come.
    const { warningsAndNotes, toDo, refusals } = buildFindingBlocks(report, plan, [], options);
    return [...warningsAndNotes, ...toDo, ...refusals];
  }
  const summary = summarizeWithoutFindings(report, plan);
  const lines = joinSummary(summary);
  const findings = buildFindingBlocks(report, plan, lines, options);
  if (plan.situation !== undefined) return layOutSituation(plan, plan.situation, lines, findings);
  // The summary of a blocked or refused plan has one line at most, and its steps are not worth presenting.
  const presentsSteps = !executesSteps(report) && plan.steps.length > 0 && lines.length > 1;
  if (presentsSteps) return layOutPlan(report, plan, summary, findings, options);
  return layOutResult(report, plan, lines, findings, options);
}

function buildFindingBlocks(
  report: RunReport,
  plan: ClusterPlan,
  summary: readonly Line[],
  options: BriefOptions,
): FindingBlocks {
  const findings = selectFindings(plan);
  // The summary of a recovery includes its risks.
  const risks = omitShownItems(takeNewItems(findings.risks, options), summary);
  const warnings = takeNewItems([...findings.warnings, ...listPreflightWarnings(plan.preflight)], options);
  const notes = takeNewItems(findings.remarks, options);
  const hasCompleted = executesSteps(report) && !isInterrupted(report);
  const toDoTitle = hasCompleted ? 'Next' : 'To do';
  return {
    warningsAndNotes: [...listBlocks('Warnings', [...risks, ...warnings]), ...listBlocks('Notes', notes)],
    toDo: options.isPrelude ? [] : listBlocks(toDoTitle, findings.remedies),
    refusals: listBlocks(findings.refusalLabel, findings.refusals),
  };
}

/** Returns the items that have not been shown before, and marks them as shown. */
function takeNewItems(items: readonly Item[], options: BriefOptions): readonly Item[] {
  return items.filter(({ text }) => !options.wasShown(text));
}

/** Every demotion has a note about leftover keys, so it is a line of the summary instead of a list of its own. */
function takeLeftoverKeyLines(plan: ClusterPlan, options: BriefOptions): readonly string[] {
  return takeNewItems(selectFindings(plan).leftoverKeys, options).map(({ text }) => text);
}

/** A drift check that one situation explains. The summary states that situation and its fix, so it comes last. */
function layOutSituation(
  { base, changes }: ClusterPlan,
  situation: NonNullable<ClusterPlan['situation']>,
  summary: readonly Line[],
  { warningsAndNotes, toDo, refusals }: FindingBlocks,
): readonly Block[] {
  const unexplained = changes.filter(({ kind, host }) => kind !== 'join-url' && !situation.hosts.includes(host));
  // The steps that remain of an interrupted change reach other hosts too, and are not drift.
  const differences = base === null || situation.kind === 'interrupted' ? [] : listCauses(unexplained, base);
  return [...listBlocks('Differences', differences), ...refusals, ...warningsAndNotes, ...toDo, ...textBlocks(summary)];
}

/** Steps that have not been executed. What they do comes first, and what the operator does next comes last. */
function layOutPlan(
  report: RunReport,
  plan: ClusterPlan,
  summary: Summary,
  { warningsAndNotes, toDo, refusals }: FindingBlocks,
  options: BriefOptions,
): readonly Block[] {
  const { closing = [], ...opening } = summary;
  const overview = [...joinSummary(opening), ...describeNewJoinUrls(plan), ...takeLeftoverKeyLines(plan, options)];
  const timeline = COMMANDS[report.plan.mode].report === 'proposal' ? timelineBlocks(plan) : [];
  const repairs = plan.changes.filter(({ kind }) => kind === 'repaired');
  const differences = plan.base === null ? [] : listCauses(repairs, plan.base);
  const notices = plan.preflight.results.flatMap(({ notice }) => notice ?? []);
  const extent = [...notices, describeExtent(plan, options)].join(' ');
  const lastLines = options.isPrelude ? [extent] : [...describeGuessedGroups(report, plan), extent, ...closing];
  return [
    ...textBlocks(overview),
    ...nodeDiffBlocks(plan, { withCounts: false }),
    ...purgedPathBlocks(plan),
    ...timeline,
    ...listBlocks('Differences', differences),
    ...warningsAndNotes,
    ...toDo,
    ...textBlocks(lastLines),
    ...refusals,
  ];
}

/** A run that has executed its steps, has none, or is refused. Its result follows the warnings. */
function layOutResult(
  report: RunReport,
  plan: ClusterPlan,
  summary: readonly Line[],
  { warningsAndNotes, toDo, refusals }: FindingBlocks,
  options: BriefOptions,
): readonly Block[] {
  // The note about leftover keys is printed only after executed steps, but is marked as shown in any case.
  const leftoverKeys = takeLeftoverKeyLines(plan, options);
  const introduction = executesSteps(report) ? leftoverKeys : describeGuessedGroups(report, plan);
  const lines: Line[] = [...introduction, ...summary];
  if (options.isPrelude && plan.steps.length > 0) lines.push(describeExtent(plan, options));
  lines.push(...describeNodesOutOfService(plan));
  // A restart that was stopped can continue only once the cause of the refusal is gone, so the refusal comes first.
  const actions = hasGoal(plan, 'restart') ? [...refusals, ...toDo] : [...toDo, ...refusals];
  return [...warningsAndNotes, ...textBlocks(lines), ...actions];
}

/** The number of steps. Before a prompt, it adds their hosts and their duration. */
function describeExtent(plan: ClusterPlan, { isPrelude }: BriefOptions): string {
  const stepCount = count(plan.steps.length, 'step');
  if (!isPrelude) return `${stepCount}. --verbose lists them.`;
  const lead = isBlocked(plan.preflight) ? 'The whole plan has ' : '';
  const duration = formatTypicalDuration(plan.steps);
  return `${lead}${stepCount} on ${formatHostsWithSteps(plan)}, about ${duration}. --verbose lists them.`;
}

/** The operator confirms every step, so this list is never cut short. */
function formatHostsWithSteps({ cluster, steps }: ClusterPlan): string {
  const hosts = new Set(steps.map(({ host }) => host));
  const declared = cluster.hosts.map(({ name }) => name).filter((name) => hosts.has(name));
  const isWholeCluster = hosts.size === cluster.hosts.length && declared.length === cluster.hosts.length;
  if (isWholeCluster && hosts.size > MAX_NAMED_HOSTS) return `all ${hosts.size} hosts`;
  // The declared hosts come in the inventory's order, followed by those that have left it.
  return formatList([...new Set([...declared, ...hosts])], hosts.size);
}

function describeNewJoinUrls({ impact }: ClusterPlan): readonly string[] {
  if (impact.joinUrls.length === 0) return [];
  const byUrl = Map.groupBy(impact.joinUrls, ({ url, isAssumed }) => (isAssumed ? `${url} (assumed)` : url));
  const phrases = [...byUrl].map(([url, group]) => `on ${formatList(group.map(({ host }) => host))} to ${url}`);
  return [`Join URLs change ${phrases.join(', and ')}.`];
}

/** Unless the cluster's groups are set explicitly, fleet-role has guessed them, so a plan shows that guess. */
function describeGuessedGroups({ plan, outside }: RunReport, { cluster }: ClusterPlan): readonly string[] {
  if (COMMANDS[plan.mode].report !== 'proposal' || cluster.hasExplicitGroups) return [];
  if (outside.length === 0) return [cluster.discoverySummary];
  return [`${cluster.discoverySummary} Other hosts: ${formatList(outside)}.`];
}

/** The state in which an incomplete run has left its nodes. A note whose `brief` is null says that all is well. */
function describeNodesOutOfService(plan: ClusterPlan): readonly string[] {
  const notes = selectFindings(plan).nodeStates.filter(({ brief }) => brief !== null);
  return notes.map(({ brief, message }) => brief ?? message);
}

/** The ending of a run that has failed or was cancelled: how far it came, why it stopped, and how to continue. */
function interruptionBlocks(report: RunReport, { host, retry }: BriefOptions): readonly Block[] {
  const { mode, clusters } = report.plan;
  const failures = listReportedFailures(report);
  const hasFailed = failures.length > 0;
  const steps = clusters.flatMap((plan) => plan.steps).filter(({ isRollback }) => !isRollback);
  const nodesOutOfService = clusters.flatMap(describeNodesOutOfService);
  const lines = [
    describeStop(report, steps, hasFailed),
    ...failures.map(({ cause }) => sentence(cause)),
    ...clusters.flatMap(({ purpose: [goal] }) => (goal?.kind === 'restart' ? describeRestartedHosts(goal) : [])),
    ...clusters.flatMap(({ purpose: [goal] }) => (goal?.kind === 'drain' ? describeIncompleteDrain(goal) : [])),
    ...nodesOutOfService,
  ];
  if (!executesSteps(report)) return textBlocks(lines);
  if (hasEndedMaintenance(steps)) return textBlocks([...lines, NOTHING_TO_RESUME]);
  if (hasFailed && COMMANDS[mode].upgrades && nodesOutOfService.length > 0) {
    lines.push('If the new release is at fault, see docs/maintenance.md#go-back.');
  }

  // Repeating the command does not fix a final failure, so that failure's advice takes the place of the command.
  const finalFailure = failures.find(({ isFinal }) => isFinal);
  if (finalFailure !== undefined) {
    if (finalFailure.fix !== null) lines.push(finalFailure.fix);
    return textBlocks(lines);
  }
  const command = shellWords(host === null ? ['fleet-role', mode] : ['fleet-role', mode, host]);
  return [...textBlocks(lines), retryBlock(hasFailed ? 'Fix the cause, then' : 'To continue,', command, retry)];
}

/** Such as `Cancelled after 3 of 8 steps.` */
function describeStop(report: RunReport, steps: readonly PlannedStep[], hasFailed: boolean): string {
  const outcome = report.cancelled ? 'Cancelled' : 'Failed';
  if (!executesSteps(report) || countDoneSteps(steps) === 0) return `${outcome}.`;
  return `${outcome} after ${formatDoneSteps(steps, hasFailed)}.`;
}
