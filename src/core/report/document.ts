// The full report, for the check run, the job summary and `--verbose`. Each cluster gets a section with its summary,
// its changed nodes, its findings and its steps. What asks for no decision, such as the footer that says what was
// compared, is marked as background, which Markdown collapses.

import type { ClusterPlan } from '#core/plan/plan.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import { type Block, fold, type Item, type Line, listBlocks, omitShownItems, textBlocks } from './block.js';
import { lacksReview } from './commands/apply.js';
import { driftHeadlineBlocks, findWorstCluster } from './commands/drift.js';
import { describeHostRole, explanationBlocks } from './commands/explain.js';
import { purgedPathBlocks } from './commands/purge-keys.js';
import { forecastBlocks, statusBlocks, statusTitle } from './commands/status.js';
import { withLegend } from './formats/legend.js';
import { groupFindings } from './group-findings.js';
import type { RunReport } from './run-report.js';
import { listCauses } from './sections/causes.js';
import { fitnessBlocks } from './sections/fitness.js';
import { nodeDiffBlocks } from './sections/node-diff.js';
import { preflightBlocks } from './sections/preflight.js';
import { stepTableBlocks } from './sections/step-table.js';
import { timelineBlocks } from './sections/timeline.js';
import { isUnchanged, selectFindings } from './select-findings.js';
import { describeInterruption } from './summary/interruption.js';
import { listMergeNotices } from './summary/merge-notices.js';
import { describeUnchangedClusters } from './summary/no-steps.js';
import { listNodeDetails, nameNodesOutOfService } from './summary/node-states.js';
import { describePurpose } from './summary/purpose.js';
import { formatRecordTimes, isRefusedRepair } from './summary/state-record.js';
import { nameChangesDespiteRefusals } from './summary/steps-despite-refusals.js';
import { describeResult, listSummaryLines } from './summary/summary.js';
import { hasStoppedShort, isInterrupted } from './summary/unfinished-run.js';
import { executesSteps, failsForPrerequisite } from './verdict.js';

const UNKNOWN_BASE =
  'GitHub did not say whether the base commit has been applied. If it has not, the merge applies it too.';

/** The whole report, with the summary first and the details last. */
export function buildDocument(report: RunReport): readonly Block[] {
  return withLegend(buildContent(report), report.legend);
}

/** A one-line summary, with the most important sentence first. `fitTitle` shortens it for GitHub. */
export function formatTitle(report: RunReport): string {
  const { plan, explanation } = report;
  if (report.status !== undefined) return statusTitle(report.status);
  if (explanation !== null) return describeHostRole(explanation)[0] ?? '';
  if (isInterrupted(report)) return describeInterruption(report).title;
  const changes = nameChangesDespiteRefusals(report);
  // The verdict of a run is that it is partly done. That of a plan is its refusal, and so is that of a run which has
  // only lifted a cordon, as the re-run of an interrupted upgrade does.
  const done = plan.clusters.flatMap(({ steps }) => steps).filter(({ state }) => state === 'done');
  const isPartlyDone = executesSteps(report) && done.some(({ action }) => action !== 'uncordon');
  const result = isPartlyDone ? [...changes, describeMainCluster(report)] : [describeMainCluster(report), ...changes];
  return [...nameNodesOutOfService(plan.clusters), ...result].join(' ');
}

function describeMainCluster(report: RunReport): string {
  const { plan } = report;
  // The title has room for one cluster, so it names the one that most needs attention.
  const changed = plan.clusters.filter((each) => !isUnchanged(each));
  const refused = changed.find(({ cluster, refusals }) => !cluster.valid || refusals.length > 0);
  const withSteps = changed.find(({ steps }) => steps.length > 0);
  const chosen = findWorstCluster(plan) ?? refused ?? withSteps ?? changed[0] ?? plan.clusters[0];
  if (chosen === undefined) return 'No cluster was found.';
  const [notice] = listMergeNotices(report);
  if (notice !== undefined && (refused === undefined || isRefusedRepair(refused))) return notice[0];
  // The title must not read as if the edit had caused the error.
  const isInherited = refused !== undefined && report.isPullRequest && report.sameInventory && !plan.observed;
  const result = `${isInherited ? 'Already on the base branch: ' : ''}${describeResult(report, chosen)}`;
  if (changed.length <= 1) return result;
  return `${chosen.cluster.name}: ${result} The report covers ${count(changed.length - 1, 'more cluster')}.`;
}

/**
 * Builds a section for each cluster. If there are several, each section has a heading, and the clusters without
 * anything to report are returned as `unchanged` instead.
 */
export function buildClusterSections(
  clusters: readonly ClusterPlan[],
  buildSection: (plan: ClusterPlan) => readonly Block[],
): { readonly sections: readonly Block[]; readonly unchanged: readonly ClusterPlan[] } {
  const hasSeveral = clusters.length > 1;
  const sections: Block[] = [];
  const unchanged: ClusterPlan[] = [];
  for (const plan of clusters) {
    if (hasSeveral && isUnchanged(plan) && plan.forgottenHosts === undefined) {
      unchanged.push(plan);
      continue;
    }
    if (hasSeveral) sections.push({ kind: 'heading', text: plan.cluster.name });
    sections.push(...driftHeadlineBlocks(plan), ...buildSection(plan));
  }
  return { sections, unchanged };
}

function buildContent(report: RunReport): readonly Block[] {
  if (report.status !== undefined)
    return [...statusBlocks(report.status, true, report.mayRestart), ...forecastBlocks(report)];
  if (report.explanation !== null) return explanationBlocks(report.explanation);
  const interruption = isInterrupted(report) ? describeInterruption(report) : undefined;
  const { summary = [], details = [], clusters = report.plan.clusters } = interruption ?? {};
  const { sections, unchanged } = buildClusterSections(clusters, (plan) => {
    // The reader has to repeat this check before the merge, and needs the plan only then.
    const isPremature = failsForPrerequisite(report) && plan.basis?.record?.lacksPrerequisite;
    return isPremature ? fold(buildSection(report, plan), 'The plan') : buildSection(report, plan);
  });
  const notices = listMergeNotices(report).map((lines): Block => ({ kind: 'text', lines, hasHeadline: true }));
  // The first section may be that of a cluster which was refused and left alone.
  const changes = textBlocks(report.plan.clusters.length > 1 ? nameChangesDespiteRefusals(report) : []);
  return [...summary, ...details, ...changes, ...notices, ...sections, ...footerBlocks(report, unchanged)];
}

function buildSection(report: RunReport, plan: ClusterPlan): readonly Block[] {
  const summary = listSummaryLines(report, plan);
  // The diff and the chart show where the plan leads. After a run that has not got there, they would read as its result.
  // An unreviewed plan is the exception, because the operator is asked to accept it.
  const showsEndState = !hasStoppedShort(report, plan) || lacksReview(plan);
  const endState = showsEndState ? [...nodeDiffBlocks(plan, { withCounts: true }), ...timelineBlocks(plan)] : [];
  return [
    ...summaryBlocks(report, plan, summary),
    // They help to judge a plan. After the run, they only repeat its result.
    ...(executesSteps(report) && report.isFinished && !lacksReview(plan) ? fold(endState) : endState),
    ...purgedPathBlocks(plan),
    ...findingBlocks(plan, summary),
    ...preflightBlocks(plan.preflight, summary),
    ...fitnessBlocks(plan, report.fitness.get(plan.cluster.name) ?? []),
    ...stepTableBlocks(report, plan.steps),
  ];
}

/** If the summary of a plan opens with its purpose, that line becomes a bold headline. */
function summaryBlocks(report: RunReport, plan: ClusterPlan, summary: readonly Line[]): readonly Block[] {
  if (summary.length === 0) return [];
  const showsPlan = !executesSteps(report) && plan.steps.length > 0;
  const opensWithPurpose = summary[0] === describePurpose(plan);
  const isBackground = (line: Line): boolean => typeof line !== 'string' && line.isBackground === true;
  const lines = summary.filter((line) => !isBackground(line));
  const hasHeadline = (showsPlan && opensWithPurpose) || lacksReview(plan);
  return [{ kind: 'text', lines, hasHeadline }, ...fold(textBlocks(summary.filter(isBackground)))];
}

/** Lists the findings under their titles, without repeating the one that the summary shows. */
function findingBlocks(plan: ClusterPlan, summary: readonly Line[]): readonly Block[] {
  const findings = selectFindings(plan);
  const nodeStates = groupFindings(listNodeDetails(plan), plan.cluster);
  const list = (title: string, items: readonly Item[]): readonly Block[] =>
    listBlocks(title, omitShownItems(items, summary));
  const causes = list('Causes', listCausesOfPlan(plan));
  // The author of an edit knows its lines. Drift has causes that no one has seen, and a refusal may need a line changed.
  const areCausesKnown = plan.refusals.length === 0 && plan.changes.every(({ kind }) => kind !== 'repaired');
  return [
    ...list('Inventory errors', findings.errors),
    ...list(findings.refusalLabel, findings.refusals),
    ...list('Symptoms', findings.symptoms),
    ...(areCausesKnown ? fold(causes) : causes),
    ...list('Warnings', [...findings.risks, ...findings.warnings]),
    ...list('Notes', [...nodeStates, ...findings.remedies, ...findings.remarks, ...findings.leftoverKeys]),
    ...fold(list('Notes', findings.background)),
  ];
}

function listCausesOfPlan({ cluster, base, changes, refusals }: ClusterPlan): readonly Item[] {
  if (!cluster.valid || base === null) return [];
  // The purpose in the summary explains each renamed host already, unless a refusal has taken its place there.
  if (refusals.length > 0) return listCauses(changes, base);
  const withoutRenames = changes.filter(({ kind }) => kind !== 'renamed');
  return listCauses(withoutRenames, base);
}

function footerBlocks(report: RunReport, unchanged: readonly ClusterPlan[]): readonly Block[] {
  const discoveries = report.plan.clusters
    .filter(({ cluster }) => cluster.valid && cluster.discoverySummary !== '')
    .map(({ cluster }) => cluster.discoverySummary);
  const lines = [...new Set(discoveries)];
  if (discoveries.length > 0 && report.outside.length > 0) lines.push(`Other hosts: ${formatList(report.outside)}.`);
  const doubt = report.unapplied === 'unknown' && !report.plan.observed ? [UNKNOWN_BASE] : [];
  return [
    ...textBlocks([...describeUnchangedClusters(report, unchanged), ...doubt]),
    ...fold(textBlocks([...lines, describeComparison(report)])),
  ];
}

/** Such as `hosts.yml was read at c0ffee00c0ff and compared with ba5eba11ba5e.` */
function describeComparison(report: RunReport): string {
  const { inventory, head, observed } = report.plan;
  const merge = report.testMerge ? `, the merge of this branch into ${report.testMerge.branch},` : '';
  const source = report.isWorkTree ? 'from the working tree' : `at ${shortenCommit(head)}${merge}`;
  const comparison = `${inventory ?? 'The inventory'} was read ${source}${describeBase(report)}.`;
  if (observed || report.unapplied === 'unknown') return comparison;
  const assumed = report.skippedBase
    ? `that commit, because the later commit ${shortenCommit(report.skippedBase)} is not known to be applied`
    : 'the base commit';
  const offline = `${comparison} This plan is offline: hosts were not contacted, and are assumed to be healthy and to match ${assumed}`;
  const times = formatRecordTimes(report.plan.clusters);
  if (times !== null) return `${offline}, apart from the state that was recorded at ${times}.`;
  const lacksRecord = report.plan.clusters.some(({ basis, cluster }) => cluster.isEnabled && basis && !basis.isAtWork);
  return lacksRecord ? `${offline}. No state record was found, so their k3s version is assumed too.` : `${offline}.`;
}

function describeBase({ plan: { base, clusters } }: RunReport): string {
  if (base !== null) return ` and compared with ${shortenCommit(base)}`;
  // In these two cases a base commit may exist, although the plan as a whole names none.
  const hasDifferentBases = new Set(clusters.map((each) => each.base)).size > 1;
  const hasUnreadableCluster = clusters.some(({ cluster }) => !cluster.readable);
  return hasDifferentBases || hasUnreadableCluster ? '' : ', with no base commit to compare with';
}

function shortenCommit(commit: string): string {
  return commit.slice(0, 12);
}
