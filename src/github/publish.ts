import type { CheckRun, CheckRunOutput } from './check-run.js';
import { annotateLines, writeJobSummary, writeOutputs } from './outputs.js';
import { recordPlan } from './reviewed-plan.js';
import type { Logger } from '../log.js';
import { annotationsOf } from '../report/annotations.js';
import { type Block, documentOf, titleOf } from '../report/document.js';
import { visible } from '../report/escape.js';
import { cut, LIMITS, toMarkdown } from '../report/markdown.js';
import { planToJson } from '../report/plan-json.js';
import { type Verdict, verdictOf } from '../report/result.js';
import type { Failure, RunReport } from '../report/run.js';
import { type TerminalOptions, toTerminal } from '../report/terminal.js';

/** Who is told what a run came to, beside the outputs and the job summary. */
export interface Destinations {
  /** Null: none is wanted or possible. */
  readonly checkRun: CheckRun | null;
  /** The number of the pull request that is planned. */
  readonly pullRequest?: number | undefined;
  readonly logger: Logger;
  readonly terminal: TerminalOptions;
  /** The address of the page that explains each code; null: there is none to link. */
  readonly docs: string | null;
}

/** Bytes of a title that a list of checks can show. */
const TITLE_BYTES = 200;

/** A report as a check run shows it. */
export function checkRunOutput(report: RunReport, docs: string | null): CheckRunOutput {
  const title = cut(visible(titleOf(report)), TITLE_BYTES);
  return { title, summary: toMarkdown(documentOf(report), LIMITS.checkRun, docs) };
}

/**
 * Tells what a run came to: check run, annotations, outputs, job summary, log. `hasLines`: a line of the inventory is a
 * line for whoever reads the run.
 */
export async function publishReport(report: RunReport, hasLines: boolean, readers: Destinations): Promise<Verdict> {
  const { checkRun, logger, terminal, docs, pullRequest } = readers;
  const verdict = verdictOf(report);
  const { mode, clusters } = report.plan;
  const annotations = hasLines && mode !== 'explain' ? annotationsOf(report.plan) : [];
  const record = mode === 'plan' && pullRequest !== undefined && { text: recordPlan(report.plan, pullRequest) };
  const output = { ...checkRunOutput(report, docs), ...record };
  await checkRun?.close({ output, annotations, conclusion: verdict.conclusion });
  const url = checkRun?.url ?? null;
  if (url === null && process.env.GITHUB_ACTIONS === 'true') annotateLines(logger, annotations);
  const blocks = documentOf(report);
  const [failure] = report.failures;
  const [reason] = clusters.flatMap(({ cluster, refusals }) => [...cluster.problems, ...refusals]);
  const isBad = verdict.exitCode === 1;
  await write(blocks, mode, docs, logger, {
    result: verdict.result,
    changed: verdict.changed,
    plan: planToJson(report.plan),
    checkRunUrl: url,
    failedStep: failure?.step ?? '',
    failureReason: isBad ? visible(failure?.reason ?? reason?.message ?? titleOf(report)) : '',
  });
  const text = toTerminal(blocks, terminal);
  // What it quotes is safe already, and a log would show its colours as characters.
  if (terminal.colours) process.stdout.write(`${text}\n`);
  else logger.info(text);
  if (isBad && process.env.GITHUB_ACTIONS === 'true') logger.error(titleOf(report));
  return verdict;
}

/** The report as an issue: its title, and its body within the limit of an issue. */
export function issueOf(report: RunReport, docs: string | null): { readonly title: string; readonly body: string } {
  const { title } = checkRunOutput(report, docs);
  return { title, body: toMarkdown(documentOf(report), LIMITS.issue, docs) };
}

/** Tells that a run ended before it had a plan. */
export async function publishFailure({ reason, advice }: Failure, readers: Destinations): Promise<void> {
  const { checkRun, logger, docs } = readers;
  const blocks: readonly Block[] = [{ kind: 'text', lines: [reason, ...(advice === null ? [] : [advice])] }];
  const output = { title: cut(visible(reason), TITLE_BYTES), summary: toMarkdown(blocks, LIMITS.checkRun, docs) };
  await checkRun?.close({ output, annotations: [], conclusion: 'failure' });
  const outputs = {
    ...NOTHING,
    result: 'failed',
    checkRunUrl: checkRun?.url ?? null,
    failureReason: visible(reason),
  } as const;
  await write(blocks, 'failed', docs, logger, outputs);
  logger.error(advice === null ? reason : `${reason} ${advice}`);
}

/** Tells that the event asks for nothing. */
export async function publishSkipped(reason: string, { logger, docs }: Destinations): Promise<void> {
  const text = `Nothing to do: ${reason}.`;
  await write([{ kind: 'text', lines: [text] }], '', docs, logger, { ...NOTHING, result: 'unchanged' });
  logger.info(text);
}

async function write(
  blocks: readonly Block[],
  what: string,
  docs: string | null,
  logger: Logger,
  outputs: Omit<Parameters<typeof writeOutputs>[0], 'summary'>,
): Promise<void> {
  const summary = `## fleet-role ${what}\n\n${toMarkdown(blocks, LIMITS.jobSummary - 100, docs)}\n`;
  writeOutputs({ ...outputs, summary });
  await writeJobSummary(summary, logger);
}

const NOTHING = { changed: false, plan: null, checkRunUrl: null, failedStep: '', failureReason: '' } as const;
