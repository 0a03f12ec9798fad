// The terminal's report. GitHub's check run gets the full document. This shorter report only says what will happen or
// has happened, and ends with what the operator has to do next.
//
// A command that changes hosts prints two reports: its plan before the run, and its result afterwards. The second one
// omits the warnings and notes that the first has shown. The functions named `take…` have the side effect that this
// needs: they mark such items as shown.
//
// `buildSection` chooses one of five layouts for each cluster: an invalid inventory, an interrupted run, drift with a
// single explanation, a plan with steps, or a result.

import type { Situation } from '#core/diagnosis/situation.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import { hasGoal } from '#core/plan/outline/goals.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { isBlocked } from '#core/preflight/check.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import { type Block, type Item, type Line, listBlocks, omitShownItems, textBlocks } from './block.js';
import { purgedPathBlocks } from './commands/purge-keys.js';
import { statusBlocks } from './commands/status.js';
import { buildClusterSections, buildDocument } from './document.js';
import { withLegend } from './formats/legend.js';
import type { RunReport } from './run-report.js';
import { listCauses } from './sections/causes.js';
import { nodeDiffBlocks } from './sections/node-diff.js';
import { listPreflightWarnings } from './sections/preflight.js';
import { timelineBlocks } from './sections/timeline.js';
import { selectFindings } from './select-findings.js';
import { formatTypicalDuration } from './summary/impact.js';
import { describeInterruption, type Invocation } from './summary/interruption.js';
import { listMergeNotices } from './summary/merge-notices.js';
import { describeUnchangedClusters } from './summary/no-steps.js';
import { describeNodesOutOfService } from './summary/node-states.js';
import { joinSummary, type Summary } from './summary/parts.js';
import { formatRecordTimes } from './summary/state-record.js';
import { describeInvalidInventory, summarizeWithoutFindings } from './summary/summary.js';
import { isInterrupted } from './summary/unfinished-run.js';
import { executesSteps } from './verdict.js';

interface TerminalReportOptions extends Invocation {
  /** Records that a text has been shown, and returns whether it had been before. Both reports of a run share it. */
  readonly checkAndMarkShown: (text: string) => boolean;
  /** Set for the plan that precedes a prompt or the run's steps. It omits the advice on what to do next. */
  readonly precedesRun?: boolean;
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

const UNKNOWN_BASE = 'This plan assumes that the last merge was applied, because gh could not read its check run.';

/** Builds the report of a run that has ended, or the plan that precedes a run. */
export function buildTerminalReport(report: RunReport, options: TerminalReportOptions): readonly Block[] {
  if (report.status !== undefined)
    return withLegend(statusBlocks(report.status, false, report.mayRestart), report.legend);
  if (report.explanation !== null || report.plan.clusters.length === 0) return buildDocument(report);
  const interruption = isInterrupted(report) ? describeInterruption(report, options) : undefined;
  const { summary = [], details = [], clusters = report.plan.clusters } = interruption ?? {};
  const { sections, unchanged } = buildClusterSections(clusters, (plan) => buildSection(report, plan, options));
  const recordedAt = formatRecordTimes(clusters);
  const introduction = textBlocks([
    ...listMergeNotices(report).flat(),
    ...(report.unapplied === 'unknown' ? [UNKNOWN_BASE] : []),
    ...(recordedAt === null ? [] : [`This plan starts from the state that a run on GitHub recorded at ${recordedAt}.`]),
    ...describeUnchangedClusters(report, unchanged),
  ]);
  return withLegend([...introduction, ...sections, ...details, ...summary], report.legend);
}

function buildSection(report: RunReport, plan: ClusterPlan, options: TerminalReportOptions): readonly Block[] {
  if (!plan.cluster.valid) {
    return [...textBlocks([describeInvalidInventory(plan)]), ...listBlocks('Errors', selectFindings(plan).errors)];
  }
  if (isInterrupted(report)) {
    // The plan is not printed again. The report's ending has the choices, so no list is titled "To do".
    const { warningsAndNotes, refusals } = takeFindingBlocks(report, plan, [], options);
    return [...warningsAndNotes, ...refusals];
  }
  const summary = summarizeWithoutFindings(report, plan);
  const lines = joinSummary(summary);
  const findings = takeFindingBlocks(report, plan, lines, options);
  if (plan.situation !== undefined) return layOutSituation(plan, plan.situation, lines, findings);
  const hasStepsAhead = !executesSteps(report) && plan.steps.length > 0;
  if (hasStepsAhead && presentsSteps(summary)) return layOutPlan(report, plan, summary, findings, options);
  return layOutResult(report, plan, lines, findings, options);
}

/**
 * A plan can have steps although refusals stop it. Its summary then has one line at most, such as "Blocked: Promote n4
 * to server." Any other summary of steps has several lines: their purpose, their impact and how to apply them.
 */
function presentsSteps(summary: Summary): boolean {
  return joinSummary({ ...summary, despiteRefusals: [] }).length > 1;
}

/** Builds the lists of findings, and marks their warnings and informative notes as shown. */
function takeFindingBlocks(
  report: RunReport,
  plan: ClusterPlan,
  summary: readonly Line[],
  options: TerminalReportOptions,
): FindingBlocks {
  const findings = selectFindings(plan);
  // The summary of a recovery includes its risks, such as lost writes, so the list does not repeat them.
  const risks = omitShownItems(takeUnshownItems(findings.risks, options), summary);
  const warnings = takeUnshownItems([...findings.warnings, ...listPreflightWarnings(plan.preflight)], options);
  const informativeNotes = [
    ...takeUnshownItems([...findings.background, ...findings.remarks], options),
    ...(isInterrupted(report) ? findings.remedies : []),
  ];
  const toDoTitle = executesSteps(report) ? 'Next' : 'To do';
  return {
    warningsAndNotes: [...listBlocks('Warnings', [...risks, ...warnings]), ...listBlocks('Notes', informativeNotes)],
    toDo: options.precedesRun ? [] : listBlocks(toDoTitle, findings.remedies),
    refusals: listBlocks(findings.refusalLabel, findings.refusals),
  };
}

/** Returns the items that have not been shown before, and marks them as shown. */
function takeUnshownItems(items: readonly Item[], options: TerminalReportOptions): readonly Item[] {
  return items.filter(({ text }) => !options.checkAndMarkShown(text));
}

/**
 * Every demotion has a note that the former server still has the cluster's keys. As it is routine, it is a line of the
 * summary instead of a list of its own. This marks the note as shown.
 */
function takeLeftoverKeyLines(plan: ClusterPlan, options: TerminalReportOptions): readonly string[] {
  return takeUnshownItems(selectFindings(plan).leftoverKeys, options).map(({ text }) => text);
}

/**
 * A drift check whose findings have one explanation, its *situation*, such as an apply that was interrupted or a commit
 * that has not been applied. The summary states that situation and its fix, so it comes last.
 */
function layOutSituation(
  plan: ClusterPlan,
  situation: Situation,
  summary: readonly Line[],
  { warningsAndNotes, toDo, refusals }: FindingBlocks,
): readonly Block[] {
  const differences = listUnexplainedDifferences(plan, situation);
  return [...listBlocks('Differences', differences), ...refusals, ...warningsAndNotes, ...toDo, ...textBlocks(summary)];
}

/** The differences on hosts that the situation does not involve, apart from their join URLs. */
function listUnexplainedDifferences({ base, changes }: ClusterPlan, situation: Situation): readonly Item[] {
  // Without an earlier commit, there is nothing to compare with.
  if (base === null) return [];
  // The steps that remain of an interrupted change reach other hosts too, and are not drift.
  if (situation.kind === 'interrupted') return [];
  const unexplained = changes.filter(({ kind, host }) => kind !== 'join-url' && !situation.hosts.includes(host));
  return listCauses(unexplained, base);
}

/**
 * Steps that have not been executed. What they do comes first, followed by the warnings and notes, the number of steps,
 * and the summary's closing line, such as "Merge to apply". Any refusals come last.
 */
function layOutPlan(
  report: RunReport,
  plan: ClusterPlan,
  summary: Summary,
  { warningsAndNotes, toDo, refusals }: FindingBlocks,
  options: TerminalReportOptions,
): readonly Block[] {
  const { closing = [], ...opening } = summary;
  const overview = [...joinSummary(opening), ...describeNewJoinUrls(plan), ...takeLeftoverKeyLines(plan, options)];
  const timeline = isProposal(report) ? timelineBlocks(plan) : [];
  // A repair corrects a host that has drifted from the inventory.
  const repairs = plan.changes.filter(({ kind }) => kind === 'repaired');
  const differences = plan.base === null ? [] : listCauses(repairs, plan.base);
  const preflightNotices = new Set(plan.preflight.results.flatMap(({ notice }) => notice ?? []));
  const stepCount = [...preflightNotices, describeStepCount(plan, options)].join(' ');
  const lastLines = options.precedesRun ? [stepCount] : [...describeGuessedGroups(report, plan), stepCount, ...closing];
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
  options: TerminalReportOptions,
): readonly Block[] {
  // The note about a former server's keys is printed only if the run executes its steps, but is always marked as shown.
  // If a refused plan with that note precedes a run, neither of the two reports therefore prints it.
  const leftoverKeys = takeLeftoverKeyLines(plan, options);
  const introduction = executesSteps(report) ? leftoverKeys : describeGuessedGroups(report, plan);
  const lines: Line[] = [...introduction, ...summary];
  if (options.precedesRun && plan.steps.length > 0) lines.push(describeStepCount(plan, options));
  lines.push(...describeNodesOutOfService(plan));
  // A restart that was stopped can continue only once the cause of the refusal is gone, so the refusal comes first.
  const actions = hasGoal(plan, 'restart') ? [...refusals, ...toDo] : [...toDo, ...refusals];
  return [...warningsAndNotes, ...textBlocks(lines), ...actions];
}

/** The number of steps. Before a prompt, it adds their hosts and their duration. */
function describeStepCount(plan: ClusterPlan, { precedesRun }: TerminalReportOptions): string {
  const stepCount = count(plan.steps.length, 'step');
  if (!precedesRun) return `${stepCount}. --verbose lists them.`;
  const lead = isBlocked(plan.preflight) ? 'The whole plan has ' : '';
  const duration = formatTypicalDuration(plan.steps);
  return `${lead}${stepCount} on ${formatHostsWithSteps(plan)}, about ${duration}. --verbose lists them.`;
}

/** The operator confirms the steps of every host, so the text covers them all: by name, or as "all 12 hosts". */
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

/** Whether the report is for someone who reviews an edit, as that of `fleet-role plan` is. */
function isProposal({ plan }: RunReport): boolean {
  return COMMANDS[plan.mode].report === 'proposal';
}

/** Unless the inventory groups of the servers and agents are set, fleet-role guesses them. A plan shows that guess. */
function describeGuessedGroups(report: RunReport, { cluster }: ClusterPlan): readonly string[] {
  if (!isProposal(report) || cluster.hasExplicitGroups) return [];
  if (report.outside.length === 0) return [cluster.discoverySummary];
  return [`${cluster.discoverySummary} Other hosts: ${formatList(report.outside)}.`];
}
