// Publishes the end of a run to every destination that exists: the check run, the step's outputs, the job summary and
// the log. A run ends with a report, with an error that prevented a report, or with nothing to do.

import type { Logger } from '#core/messages/logger.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import { type Block, textBlocks } from '#core/report/block.js';
import { describeFirstError } from '#core/report/commands/status.js';
import { buildDocument, formatTitle } from '#core/report/document.js';
import { fitTitle } from '#core/report/fit-title.js';
import { buildAnnotations } from '#core/report/formats/annotations.js';
import { withCodeReference } from '#core/report/formats/code-reference.js';
import { escapeInvisible } from '#core/report/formats/escape.js';
import { LIMITS, toMarkdown, type WebSource } from '#core/report/formats/markdown.js';
import { planToJson } from '#core/report/formats/plan-json.js';
import { type TerminalOptions, toTerminal } from '#core/report/formats/terminal.js';
import { buildLogEnding } from '#core/report/log-ending.js';
import { omitTitle } from '#core/report/omit-title.js';
import type { Failure, RunReport } from '#core/report/run-report.js';
import { computeVerdict, type Verdict } from '#core/report/verdict.js';
import { firstSentence } from '#core/text/sentences.js';
import type { CheckRun, CheckRunOutput } from './check-run.js';
import { isOnRunner } from './logger.js';
import { markChangedClusters, markProgress } from './lost-runs.js';
import type { Outputs } from './outputs.js';
import { annotateLines, checkOutputSize, SUMMARY_OUTPUT_BYTES, writeJobSummary, writeOutputs } from './outputs.js';
import { recordPlan } from './reviewed-plan.js';

/** Where a report is published, in addition to the outputs and the job summary. */
export interface Destinations {
  /** Null if check runs are disabled or unavailable. */
  readonly checkRun: CheckRun | null;
  readonly pullRequest?: number | undefined;
  /** Set if the run leaves state records: their text. */
  readonly stateRecords?: string | undefined;
  readonly logger: Logger;
  readonly terminal: TerminalOptions;
  /** The URL of the message reference, if known. */
  readonly docs: string | null;
  /** What the log shows instead of the whole report. */
  readonly loggedBlocks?: ((report: RunReport) => readonly Block[]) | undefined;
}

/** Reserved for the heading of a summary. */
const HEADING_BYTES = 100;

export function checkRunOutput(report: RunReport, docs: string | null): CheckRunOutput {
  const title = titleOf(report);
  const summary = toMarkdown(omitTitle(buildDocument(report), title), LIMITS.checkRun, docs, sourceOf(report));
  const output = { title, summary };
  const text = markProgress(report);
  return text === null ? output : { ...output, text };
}

function titleOf(report: RunReport): string {
  const hosts = report.plan.clusters.flatMap(({ cluster, changes }) => [
    ...cluster.hosts.map(({ name }) => name),
    ...changes.map(({ host }) => host),
  ]);
  return fitTitle(formatTitle(report), hosts);
}

/** Where the report's file names link to; null if its inventory is not on GitHub. */
function sourceOf({ repositoryUrl, isWorkTree, plan }: RunReport): WebSource | null {
  // A drift check reads the inventory of the last applied commit.
  const commit = COMMANDS[plan.mode].report === 'drift' ? (plan.base ?? plan.head) : plan.head;
  return repositoryUrl && !isWorkTree ? { repositoryUrl, commit } : null;
}

/**
 * Publishes a report to the check run, outputs, job summary and log.
 * @param annotate false if the inventory is in another repository, whose lines cannot be annotated.
 */
export async function publishReport(
  report: RunReport,
  annotate: boolean,
  destinations: Destinations,
): Promise<Verdict> {
  const { checkRun, logger, docs } = destinations;
  const { plan, status } = report;
  const verdict = computeVerdict(report);
  const hasFailed = verdict.exitCode === 1;
  // GitHub shows the check run of a name that was completed last, so this run's own has to follow.
  if (!hasFailed) await checkRun?.closeLostRuns(markChangedClusters(report));
  await publishCheckRun(report, verdict, annotate, destinations);

  const blocks = buildDocument(report);
  await writeOutputsAndSummary((bytes) => toMarkdown(blocks, bytes, docs, sourceOf(report)), plan.mode, logger, {
    result: verdict.result,
    changed: verdict.changed,
    plan: status === undefined ? planToJson(plan) : null,
    status,
    checkRunUrl: checkRun?.url ?? null,
    failedStep: report.failures[0]?.step ?? '',
    failureReason: hasFailed ? escapeInvisible(findFailureReason(report) ?? formatTitle(report)) : '',
  });

  logReport(report, blocks, hasFailed, destinations);
  return verdict;
}

/** Closes the check run. Without one, a runner gets the annotations through its log. */
async function publishCheckRun(
  report: RunReport,
  { conclusion }: Verdict,
  annotate: boolean,
  { checkRun, logger, docs, pullRequest, stateRecords }: Destinations,
): Promise<void> {
  const reportKind = COMMANDS[report.plan.mode].report;
  const annotations = annotate && reportKind !== 'explanation' ? buildAnnotations(report.plan, report.testMerge) : [];
  // The apply after the merge reads this record, to see which changes were reviewed.
  const text = reportKind === 'proposal' && pullRequest !== undefined ? recordPlan(report, pullRequest) : stateRecords;
  const replaced = text === undefined ? {} : { text };
  // Without a check run, its text is not rendered.
  await checkRun?.close({ output: { ...checkRunOutput(report, docs), ...replaced }, annotations, conclusion });
  const url = checkRun?.url ?? null;
  if (url === null && isOnRunner()) annotateLines(logger, annotations);
}

function findFailureReason({ failures, status, plan }: RunReport): string | null | undefined {
  const [failure] = failures;
  if (failure !== undefined) return failure.cause;
  if (status !== undefined) return describeFirstError(status);
  const [problem] = plan.clusters.flatMap(({ cluster, refusals }) => [...cluster.problems, ...refusals]);
  return problem?.message;
}

/** A job's log folds the whole report, and ends with the result. An explanation has no result besides its text. */
function logReport(report: RunReport, blocks: readonly Block[], hasFailed: boolean, destinations: Destinations): void {
  const { logger, loggedBlocks } = destinations;
  const isFolded = isOnRunner() && loggedBlocks === undefined && report.explanation === null;
  if (isFolded) logger.group('Full report');
  logBlocks(loggedBlocks?.(report) ?? withCodeReference(blocks), destinations);
  if (isFolded) logger.group(null);
  if (isFolded) logBlocks(buildLogEnding(report), destinations);
  if (hasFailed && isOnRunner()) logger.error(titleOf(report));
}

function logBlocks(blocks: readonly Block[], { terminal, logger }: Destinations): void {
  const text = toTerminal(blocks, terminal);
  // The text is already sanitized, and the logger would escape its colour codes.
  if (terminal.colours) process.stdout.write(`${text}\n`);
  else logger.info(text);
}

export function renderComment(report: RunReport, docs: string | null): string {
  return toMarkdown(buildDocument(report), LIMITS.issue, docs, sourceOf(report));
}

export function renderIssue(
  report: RunReport,
  docs: string | null,
  closing: readonly string[],
): { readonly title: string; readonly body: string } {
  const title = titleOf(report);
  const blocks = omitTitle([...buildDocument(report), ...textBlocks(closing)], title);
  return { title, body: toMarkdown(blocks, LIMITS.issue, docs, sourceOf(report)) };
}

/** Publishes an error that ended the run without a report. */
export async function publishFailure({ cause, fix }: Failure, destinations: Destinations): Promise<void> {
  const { checkRun, logger, docs, stateRecords: text } = destinations;
  const blocks: readonly Block[] = [{ kind: 'text', lines: [cause, ...(fix === null ? [] : [fix])] }];
  const title = fitTitle(firstSentence(cause));
  const output = { title, summary: toMarkdown(omitTitle(blocks, title), LIMITS.checkRun, docs) };
  await checkRun?.close({ output: text ? { ...output, text } : output, annotations: [], conclusion: 'failure' });
  const outputs = {
    ...EMPTY_OUTPUTS,
    result: 'failed',
    checkRunUrl: checkRun?.url ?? null,
    failureReason: escapeInvisible(cause),
  } as const;
  await writeOutputsAndSummary((bytes) => toMarkdown(blocks, bytes, docs), 'failed', logger, outputs);
  logger.error(fix === null ? cause : `${cause} ${fix}`);
}

/** Publishes the result of an event that requires no work. */
export async function publishSkipped(reason: string, { logger, docs }: Destinations): Promise<void> {
  const text = `Nothing to do: ${reason}.`;
  await writeOutputsAndSummary((bytes) => toMarkdown([{ kind: 'text', lines: [text] }], bytes, docs), '', logger, {
    ...EMPTY_OUTPUTS,
    result: 'unchanged',
  });
  logger.info(text);
}

/** @param markdown renders the report within a size limit. The `summary` output may need a shorter version. */
async function writeOutputsAndSummary(
  markdown: (bytes: number) => string,
  heading: string,
  logger: Logger,
  outputs: Omit<Outputs, 'summary'>,
): Promise<void> {
  if (!isOnRunner() && !process.env.GITHUB_OUTPUT && !process.env.GITHUB_STEP_SUMMARY) return;
  const render = (bytes: number): string => `## fleet-role ${heading}\n\n${markdown(bytes - HEADING_BYTES)}\n`;
  const full = render(LIMITS.jobSummary);
  const isTooLarge = isOnRunner() && Buffer.byteLength(full) > SUMMARY_OUTPUT_BYTES;
  const values = { ...outputs, summary: isTooLarge ? render(SUMMARY_OUTPUT_BYTES) : full };
  writeOutputs(values);
  if (isOnRunner()) checkOutputSize(values, logger);
  await writeJobSummary(full, logger);
}

const EMPTY_OUTPUTS = { changed: false, plan: null, checkRunUrl: null, failedStep: '', failureReason: '' } as const;
