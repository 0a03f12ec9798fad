// What a command shows on a terminal. By default, that is a short plan, a line for each phase as it finishes, and a
// short report. With --verbose, it is the log of every step and the whole report, as in a workflow.

import { isOnRunner, terminalOptions } from '#adapters/github/logger.js';
import type { Logger } from '#core/messages/logger.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Step } from '#core/operations/step.js';
import { deletedKeysNotes } from '#core/plan/notes/former-servers.js';
import type { Block, Retry } from '#core/report/block.js';
import { buildDocument } from '#core/report/document.js';
import { withCodeReference } from '#core/report/formats/code-reference.js';
import { escapeInvisible } from '#core/report/formats/escape.js';
import { layOutParagraph } from '#core/report/formats/paragraph.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import type { RunReport } from '#core/report/run-report.js';
import { buildTerminalReport } from '#core/report/terminal-report.js';
import type { FrontEnd } from '#engine/commands/invocation/invoke.js';
import type { Operator } from '#engine/commands/invocation/io.js';
import type { ProgressView } from '#engine/commands/progress/progress.js';
import type { Options } from '#workstation/environment/options.js';
import { phaseView } from './live-progress.js';
import { ask } from './prompt.js';

/** Sends all further output, including that of libraries, to stderr. Returns the only way to write to stdout. */
export function reserveStdout(): (text: string) => void {
  const write = process.stdout.write.bind(process.stdout);
  // The spinner replaces stderr's method while it runs, so that method is looked up at each call.
  process.stdout.write = (...args: unknown[]): boolean => Reflect.apply(process.stderr.write, process.stderr, args);
  return write;
}

export function render(blocks: readonly Block[]): string {
  return toTerminal(blocks, terminalOptions());
}

export interface Output extends Pick<FrontEnd, 'terminal'> {
  /** Shows the plan and asks. Both go to stderr, so that they stay visible if stdout is redirected. */
  readonly confirm: NonNullable<Operator['confirm']>;
}

export function createOutput(options: Options, logger: Logger, retry: Retry): Output {
  // A workflow's log has everything, as with --verbose. So does a run that was asked to measure the hosts.
  const isVerbose = options.verbose === 'true' || options.measure === 'true' || isOnRunner();
  const reportOptions = { host: options.host ?? null, retry, checkAndMarkShown: createRepeatDetector() };

  // The prelude is the plan as it is shown before the first change: at the prompt, or else when the run begins.
  let prelude: RunReport | undefined;
  const renderPrelude = (report: RunReport): string => {
    prelude = report;
    const plan = { ...report, dryRun: true, isFinished: true };
    const blocks = isVerbose ? buildDocument(plan) : buildTerminalReport(plan, { ...reportOptions, precedesRun: true });
    return `\n${render(withCodeReference(blocks, reportOptions.checkAndMarkShown))}\n`;
  };

  const confirm: Output['confirm'] = async (report, question, signal, phrase) => {
    process.stderr.write(renderPrelude(report));
    return askToContinue(question, signal, phrase);
  };
  if (isVerbose) return { confirm };

  const view = phaseView(logger);
  let hasShownPhase = false;
  const progress: ProgressView = {
    ...view,
    phaseEnd(...args) {
      hasShownPhase = true;
      view.phaseEnd?.(...args);
    },
    step(step) {
      // A run that first has to restore the API plans the rest, and so a deletion, only after the prelude.
      const [warning] = deletedKeysNotes([step]);
      const isSame = ({ action, host }: Step): boolean => action === step.action && host === step.host;
      if (warning === undefined || prelude?.plan.clusters.some(({ steps }) => steps.some(isSame))) return;
      view.tick(null);
      logger.warning(warning.message);
    },
    begin(report) {
      // A recovery that is confirmed by an option prints its own plan.
      if (prelude !== undefined || COMMANDS[report.plan.mode].run === 'recovery') return;
      view.tick(null);
      process.stdout.write(`${renderPrelude(report)}\n`);
    },
  };
  const blocksOf = (report: RunReport): readonly Block[] => {
    // A blank line separates the phases from the report.
    if (hasShownPhase) logger.info('');
    return withCodeReference(buildTerminalReport(report, reportOptions), reportOptions.checkAndMarkShown);
  };
  return { confirm, terminal: { progress, blocksOf } };
}

/** Returns a function that says whether it has seen a text before. The report thus omits what the prelude has said. */
function createRepeatDetector(): (text: string) => boolean {
  const seen = new Set<string>();
  return (text) => {
    const isRepeat = seen.has(text);
    seen.add(text);
    return isRepeat;
  };
}

/** The operator has to type `phrase` exactly, or if there is none, yes in any letter case. */
async function askToContinue(question: string, signal: AbortSignal, phrase: string | undefined): Promise<boolean> {
  const lines = layOutParagraph(question, terminalOptions().columns, '');
  const answer = await ask(`\n${lines.join('\n')}\nType ${escapeInvisible(phrase ?? 'yes')} to continue: `, { signal });
  if (phrase === undefined) return answer?.trim().toLowerCase() === 'yes';
  return answer?.trim() === phrase;
}
