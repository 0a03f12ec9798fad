import { COMMANDS } from '../operations/command-properties.js';
import type { Note } from '../operations/refusal.js';
import { shellWords } from '../operations/remedy.js';
import type { ClusterPlan } from '../plan/plan.js';
import { hasGoal } from '../plan/purpose.js';
import { type Block, type Item, type Line, type Retry, retryBlock } from './block.js';
import { causes, describeMovedBase, documentOf, isUnchanged } from './document.js';
import { groupFindings } from './findings.js';
import { minutesOf } from './impact.js';
import { nodeDiff } from './node-diff.js';
import { preflightWarnings } from './preflight.js';
import { purgedPaths } from './purge.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';
import { summaryOf } from './summary.js';
import { count, formatList, sentence } from './text.js';
import { timelineOf } from './timeline.js';
import { isWarningNote, warningsOf } from './warnings.js';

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
  if (report.status !== undefined || report.explanation !== null || clusters.length === 0) return documentOf(report);
  const unchanged = clusters.length === 1 ? [] : clusters.filter(isUnchanged);
  const sections = clusters
    .filter((plan) => !unchanged.includes(plan))
    .flatMap((plan): readonly Block[] => [
      ...(clusters.length === 1 ? [] : [{ kind: 'heading', text: plan.cluster.name } as const]),
      ...sectionOf(report, plan, options),
    ]);
  const idle =
    unchanged.length === 0 ? [] : [`Nothing to do in ${formatList(unchanged.map(({ cluster }) => cluster.name))}.`];
  return [...text([...idle, ...describeMovedBase(report)]), ...sections, ...interruptionOf(report, options)];
}

const isInterrupted = ({ failures, cancelled }: RunReport): boolean => failures.length > 0 || cancelled;

function sectionOf(report: RunReport, plan: ClusterPlan, options: BriefOptions): readonly Block[] {
  const { cluster, refusals, notes, steps, preflight } = plan;
  const summary = summaryOf(report, plan, false);
  if (!cluster.valid)
    return [...text(summary.slice(0, 1)), ...list('Errors', groupFindings(cluster.problems, cluster))];
  const isNew = ({ text }: Item): boolean => !options.wasShown(text);
  // The summary has the risks of a recovery.
  const others = notes.filter(
    (note) => !isWarningNote(note) && !['node-state', 'data-loss', 'unfenced', 'leftover-keys'].includes(note.code),
  );
  const { true: required = [], false: remarks = [] } = Object.groupBy(others, (note) => `${hasFix(note)}`);
  const warnings = list(
    'Warnings',
    [...groupFindings(warningsOf(plan), cluster), ...preflightWarnings(preflight)].filter(isNew),
  );
  const details = [...warnings, ...list('Notes', groupFindings(remarks, cluster).filter(isNew))];
  if (isInterrupted(report)) return details;
  const hasRun = executesSteps(report);
  // Every demotion has this note, so it is a line of the summary instead of a list of its own.
  const keys = notes.flatMap(({ code, message }) =>
    code === 'leftover-keys' && !options.wasShown(message) ? message : [],
  );
  const refused = list(
    refusals.every(({ defers }) => defers) ? 'Pending' : 'Refused',
    groupFindings(refusals, cluster),
  );
  const next = options.isPrelude
    ? []
    : list(
        hasRun ? 'Next' : 'To do',
        groupFindings(
          required.filter(({ hosts }) => !isCovered(hosts, plan)),
          cluster,
        ),
      );
  if (hasRun || steps.length === 0 || summary.length < 2) {
    const guessed = hasRun ? [] : guessesOf(report, plan);
    return [
      ...details,
      ...text([...guessed, ...(hasRun ? keys : []), ...summary, ...leftOutOfService(plan)]),
      ...next,
      ...refused,
    ];
  }
  // A summary ends with what to do, except that of a recovery.
  const [head, closing] = hasGoal(plan, 'recover', 'abandon-recovery')
    ? [summary, []]
    : [summary.slice(0, -1), summary.slice(-1)];
  const chart = COMMANDS[report.plan.mode].report === 'proposal' ? timelineOf(plan) : [];
  const drifted = plan.changes.filter(({ kind }) => kind === 'repaired');
  const length = `${count(steps.length, 'step')}${options.isPrelude ? `, about ${minutesOf(steps)}` : ''}. --verbose lists them.`;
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
      [...preflight.results.flatMap(({ notice }) => notice ?? []), length].join(' '),
      ...(options.isPrelude ? [] : closing),
    ]),
    ...refused,
  ];
}

function newJoinUrls({ steps }: ClusterPlan): readonly string[] {
  const urls = new Set(steps.flatMap((step) => (step.action === 'write-join-url' && step.url) || []));
  return urls.size === 0 ? [] : [`Join URLs change to ${formatList([...urls])}.`];
}

function hasFix({ remedy }: Note): boolean {
  return remedy !== undefined;
}

/** A refusal that leaves these hosts pending already says how to continue. */
function isCovered(hosts: readonly string[], { refusals }: ClusterPlan): boolean {
  return refusals.some((refusal) => refusal.defers && hosts.every((name) => refusal.hosts.includes(name)));
}

/** Groups that were not pinned may have been guessed wrongly. */
function guessesOf({ plan, outside }: RunReport, { cluster }: ClusterPlan): readonly string[] {
  if (COMMANDS[plan.mode].report !== 'proposal' || cluster.hasExplicitGroups) return [];
  return [
    [cluster.discoverySummary, ...(outside.length === 0 ? [] : [`Other hosts: ${formatList(outside)}.`])].join(' '),
  ];
}

function leftOutOfService({ notes }: ClusterPlan): readonly string[] {
  return notes.flatMap(({ code, brief, message }) =>
    code === 'node-state' && brief !== null ? (brief ?? message) : [],
  );
}

/** The plan is not printed again. */
function interruptionOf(report: RunReport, { host, retry }: BriefOptions): readonly Block[] {
  if (!isInterrupted(report)) return [];
  const { plan, failures, cancelled } = report;
  const steps = plan.clusters.flatMap((each) => each.steps).filter(({ isRollback }) => !isRollback);
  const done = steps.filter(({ state }) => state === 'done');
  // After a failure, the remaining steps are no longer those that were planned.
  const extent = cancelled ? `${done.length} of ${count(steps.length, 'step')}` : count(done.length, 'step');
  const progress = done.length === 0 || !executesSteps(report) ? '' : ` after ${extent}`;
  const lines = [
    `${cancelled ? 'Cancelled' : 'Failed'}${progress}.`,
    ...(cancelled ? [] : failures.map(({ reason }) => sentence(reason))),
    ...plan.clusters.flatMap(leftOutOfService),
  ];
  if (!executesSteps(report)) return text(lines);
  // Without its record, the same restart would begin anew.
  if (done.some(({ action }) => action === 'end-maintenance'))
    return text([...lines, 'Nothing is left to resume. Check the result with "fleet-role status".']);
  if (!cancelled && COMMANDS[plan.mode].upgrades && plan.clusters.flatMap(leftOutOfService).length > 0)
    lines.push('If the new release is at fault, see docs/maintenance.md#go-back.');
  const special = cancelled ? undefined : failures.find(({ isFinal }) => isFinal);
  if (special !== undefined) return text([...lines, special.advice ?? []].flat());
  const command = shellWords(['fleet-role', plan.mode, ...(host === null ? [] : [host])]);
  return [...text(lines), retryBlock(cancelled ? 'To continue,' : 'Fix the cause, then', command, retry)];
}
