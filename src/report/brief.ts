import { COMMANDS } from '../operations/command-properties.js';
import { shellWords } from '../operations/remedy.js';
import type { ClusterPlan } from '../plan/plan.js';
import { hasGoal } from '../plan/purpose.js';
import { isBlocked } from '../preflight/check.js';
import { formatList } from '../text/lists.js';
import { count, sentence } from '../text/sentences.js';
import { type Block, type Item, type Line, type Retry, retryBlock, without } from './block.js';
import { causes, describeMovedBase, documentOf } from './document.js';
import { driftHeadline } from './drift.js';
import { minutesOf } from './impact.js';
import { withLegend } from './legend.js';
import { describeOutcome } from './maintenance.js';
import { nodeDiff } from './node-diff.js';
import { preflightWarnings } from './preflight.js';
import { purgedPaths } from './purge.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';
import { failuresOf, findingsOf, isUnchanged } from './selection.js';
import { statusBlocks } from './status.js';
import { describeUnchanged, summaryOf } from './summary.js';
import { describeUncleared } from './take-out.js';
import { timelineOf } from './timeline.js';

// The terminal's report. The check run is a document to review, and has everything. This one says what will happen or has
// happened, and ends with what the operator has to do next.

export interface BriefOptions {
  /** The HOST argument. */
  readonly host: string | null;
  readonly retry?: Retry;
  /** Whether an item has been shown before, as at the prompt. Asking marks it as shown. */
  readonly wasShown: (text: string) => boolean;
  /** A prompt or the run's steps follow. */
  readonly isPrelude?: boolean;
}

const text = (lines: readonly Line[]): readonly Block[] => (lines.length === 0 ? [] : [{ kind: 'text', lines }]);
const list = (title: string, items: readonly Item[]): readonly Block[] =>
  items.length === 0 ? [] : [{ kind: 'list', title, items }];

export function briefOf(report: RunReport, options: BriefOptions): readonly Block[] {
  const { clusters } = report.plan;
  if (report.status !== undefined) return withLegend(statusBlocks(report.status, false), report.legend);
  if (report.explanation !== null || clusters.length === 0) return documentOf(report);
  const unchanged = clusters.length === 1 ? [] : clusters.filter(isUnchanged);
  const sections = clusters
    .filter((plan) => !unchanged.includes(plan))
    .flatMap((plan): readonly Block[] => [
      ...(clusters.length === 1 ? [] : [{ kind: 'heading', text: plan.cluster.name } as const]),
      ...driftHeadline(plan),
      ...sectionOf(report, plan, options),
    ]);
  const introduction = text([...describeUnchanged(report, unchanged), ...describeMovedBase(report)]);
  return withLegend([...introduction, ...sections, ...interruptionOf(report, options)], report.legend);
}

const isInterrupted = ({ failures, cancelled }: RunReport): boolean => failures.length > 0 || cancelled;

function sectionOf(report: RunReport, plan: ClusterPlan, options: BriefOptions): readonly Block[] {
  const { cluster, steps, preflight } = plan;
  const { errors, refusals, refusalLabel, warnings, risks, remedies, remarks, leftoverKeys } = findingsOf(plan);
  const summary = isInterrupted(report) && cluster.valid ? [] : summaryOf(report, plan, false);
  if (!cluster.valid) return [...text(summary.slice(0, 1)), ...list('Errors', errors)];
  const isNew = ({ text }: Item): boolean => !options.wasShown(text);
  const otherRisks = without(risks.filter(isNew), summary);
  const details = [
    ...list('Warnings', [...otherRisks, ...[...warnings, ...preflightWarnings(preflight)].filter(isNew)]),
    ...list('Notes', remarks.filter(isNew)),
  ];
  const hasRun = executesSteps(report);
  const next = options.isPrelude ? [] : list(hasRun && !isInterrupted(report) ? 'Next' : 'To do', remedies);
  const refused = list(refusalLabel, refusals);
  if (isInterrupted(report)) return [...details, ...next, ...refused];
  if (plan.situation !== undefined) {
    const { hosts } = plan.situation;
    const drifted = plan.changes.filter(({ kind, host }) => kind !== 'join-url' && !hosts.includes(host));
    // The steps that remain of an interrupted change reach other hosts too, and are not drift.
    const isDrift = plan.base !== null && plan.situation.kind !== 'interrupted';
    return [
      ...list('Differences', isDrift ? causes(drifted, plan.base) : []),
      ...refused,
      ...details,
      ...next,
      ...text(summary),
    ];
  }
  // Every demotion has this note, so it is a line of the summary instead of a list of its own.
  const keys = leftoverKeys.filter(isNew).map(({ text }) => text);
  if (hasRun || steps.length === 0 || summary.length < 2) {
    const extent = options.isPrelude && steps.length > 0 ? [describeExtent(plan, options)] : [];
    const guessed = hasRun ? [] : guessesOf(report, plan);
    return [
      ...details,
      ...text([...guessed, ...(hasRun ? keys : []), ...summary, ...extent, ...leftOutOfService(plan)]),
      // A restart that was stopped can continue only once the cause of the refusal is gone.
      ...(hasGoal(plan, 'restart') ? [...refused, ...next] : [...next, ...refused]),
    ];
  }
  // A summary ends with what to do, except that of a recovery.
  const [head, closing] = hasGoal(plan, 'recover', 'abandon-recovery')
    ? [summary, []]
    : [summary.slice(0, -1), summary.slice(-1)];
  const chart = COMMANDS[report.plan.mode].report === 'proposal' ? timelineOf(plan) : [];
  const drifted = plan.changes.filter(({ kind }) => kind === 'repaired');
  return [
    ...text([...head, ...newJoinUrls(plan), ...keys]),
    ...nodeDiff(plan, false),
    ...purgedPaths(plan),
    ...(chart.length === 0 ? [] : [{ kind: 'preformatted', lines: chart } as const]),
    ...list('Differences', plan.base === null ? [] : causes(drifted, plan.base)),
    ...details,
    ...next,
    ...text([
      ...(options.isPrelude ? [] : guessesOf(report, plan)),
      [...preflight.results.flatMap(({ notice }) => notice ?? []), describeExtent(plan, options)].join(' '),
      ...(options.isPrelude ? [] : closing),
    ]),
    ...refused,
  ];
}

/** The operator confirms every step, so a prompt names each host that has one, however long the list. */
function describeExtent({ cluster, steps, preflight }: ClusterPlan, { isPrelude }: BriefOptions): string {
  const length = count(steps.length, 'step');
  if (!isPrelude) return `${length}. --verbose lists them.`;
  const hosts = new Set(steps.map(({ host }) => host));
  const declared = cluster.hosts.flatMap(({ name }) => (hosts.has(name) ? name : []));
  const isLongAndWhole =
    hosts.size > 10 && [hosts.size, declared.length].every((size) => size === cluster.hosts.length);
  const names = isLongAndWhole
    ? `all ${hosts.size} hosts`
    : formatList([...new Set([...declared, ...hosts])], hosts.size);
  return `${isBlocked(preflight) ? 'The whole plan has ' : ''}${length} on ${names}, about ${minutesOf(steps)}. --verbose lists them.`;
}

function newJoinUrls({ impact }: ClusterPlan): readonly string[] {
  const groups = [...Map.groupBy(impact.joinUrls, ({ url, isAssumed }) => (isAssumed ? `${url} (assumed)` : url))].map(
    ([url, group]) => `on ${formatList(group.map(({ host }) => host))} to ${url}`,
  );
  return groups.length === 0 ? [] : [`Join URLs change ${groups.join(', and ')}.`];
}

/** Groups that were not pinned may have been guessed wrongly. */
function guessesOf({ plan, outside }: RunReport, { cluster }: ClusterPlan): readonly string[] {
  if (COMMANDS[plan.mode].report !== 'proposal' || cluster.hasExplicitGroups) return [];
  return [
    [cluster.discoverySummary, ...(outside.length === 0 ? [] : [`Other hosts: ${formatList(outside)}.`])].join(' '),
  ];
}

function leftOutOfService(plan: ClusterPlan): readonly string[] {
  return findingsOf(plan).nodeStates.flatMap(({ brief, message }) => (brief === null ? [] : (brief ?? message)));
}

/** The plan is not printed again. */
function interruptionOf(report: RunReport, { host, retry }: BriefOptions): readonly Block[] {
  if (!isInterrupted(report)) return [];
  const { plan, cancelled } = report;
  const failures = failuresOf(report);
  const steps = plan.clusters.flatMap((each) => each.steps).filter(({ isRollback }) => !isRollback);
  const done = steps.filter(({ state }) => state === 'done');
  // After a failure, the remaining steps are no longer those that were planned.
  const extent =
    failures.length === 0 ? `${done.length} of ${count(steps.length, 'step')}` : count(done.length, 'step');
  const progress = done.length === 0 || !executesSteps(report) ? '' : ` after ${extent}`;
  const lines = [
    `${cancelled ? 'Cancelled' : 'Failed'}${progress}.`,
    ...failures.map(({ reason }) => sentence(reason)),
    ...plan.clusters.flatMap(({ purpose: [goal] }) => (goal?.kind === 'restart' ? describeOutcome(goal) : [])),
    ...plan.clusters.flatMap(({ purpose: [goal] }) => (goal?.kind === 'drain' ? describeUncleared(goal) : [])),
    ...plan.clusters.flatMap(leftOutOfService),
  ];
  if (!executesSteps(report)) return text(lines);
  // Without its record, the same restart would begin anew.
  if (done.some(({ action }) => action === 'end-maintenance'))
    return text([...lines, 'Nothing is left to resume. Check the result with "fleet-role status".']);
  if (failures.length > 0 && COMMANDS[plan.mode].upgrades && plan.clusters.flatMap(leftOutOfService).length > 0)
    lines.push('If the new release is at fault, see docs/maintenance.md#go-back.');
  const special = failures.find(({ isFinal }) => isFinal);
  if (special !== undefined) return text([...lines, special.advice ?? []].flat());
  const command = shellWords(['fleet-role', plan.mode, ...(host === null ? [] : [host])]);
  return [...text(lines), retryBlock(failures.length === 0 ? 'To continue,' : 'Fix the cause, then', command, retry)];
}
