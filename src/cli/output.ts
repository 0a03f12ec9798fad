import type { FrontEnd } from '../commands/invoke.js';
import type { Operator } from '../commands/io.js';
import { isOnRunner, terminalOptions } from '../github/logger.js';
import type { Logger } from '../log.js';
import { COMMANDS } from '../operations/command-properties.js';
import type { Block, Retry } from '../report/block.js';
import { briefOf } from '../report/brief.js';
import { documentOf } from '../report/document.js';
import { visible } from '../report/escape.js';
import { paragraph } from '../report/paragraph.js';
import type { RunReport } from '../report/run.js';
import { toTerminal } from '../report/terminal.js';
import type { Options } from './arguments.js';
import { phaseView } from './live-progress.js';
import { ask } from './prompt.js';

/** Sends all further output, including that of libraries, to stderr. Returns the only way to write to stdout. */
export function reserveStdout(): (text: string) => void {
  const write = process.stdout.write.bind(process.stdout);
  // The spinner replaces stderr's method while it runs.
  process.stdout.write = (...args: unknown[]): boolean => Reflect.apply(process.stderr.write, process.stderr, args);
  return write;
}

/** Renders blocks for this terminal. */
export function render(blocks: readonly Block[]): string {
  return toTerminal(blocks, terminalOptions());
}

export interface Output extends Pick<FrontEnd, 'terminal'> {
  /** Shows the plan and asks. Both go to stderr, so that they stay visible if stdout is redirected. */
  readonly confirm: NonNullable<Operator['confirm']>;
}

/** A workflow's log has everything, as with --verbose. So does a run that was asked to measure the hosts. */
export function createOutput(options: Options, logger: Logger, retry: Retry): Output {
  const isVerbose = options.verbose === 'true' || options.measure === 'true' || isOnRunner();
  const shown = new Set<string>();
  const brief = { host: options.host ?? null, retry, wasShown: (text: string) => shown.size === shown.add(text).size };
  let hasPrelude = false;
  const preludeOf = (report: RunReport): string => {
    hasPrelude = true;
    const plan = { ...report, dryRun: true, isFinished: true };
    return `\n${render(isVerbose ? documentOf(plan) : briefOf(plan, { ...brief, isPrelude: true }))}\n`;
  };
  const confirm: Output['confirm'] = async (report, question, signal, phrase) => {
    process.stderr.write(preludeOf(report));
    const lines = paragraph(question, terminalOptions().columns, '');
    const answer = await ask(`\n${lines.join('\n')}\nType ${visible(phrase ?? 'yes')} to continue: `, { signal });
    return phrase === undefined ? answer?.trim().toLowerCase() === 'yes' : answer?.trim() === phrase;
  };
  if (isVerbose) return { confirm };
  const view = phaseView(logger);
  let hasPhases = false;
  return {
    confirm,
    terminal: {
      progress: {
        ...view,
        phaseEnd(...args) {
          hasPhases = true;
          view.phaseEnd?.(...args);
        },
        begin(report) {
          // A recovery that is confirmed by an option prints its own plan.
          if (hasPrelude || COMMANDS[report.plan.mode].run === 'recovery') return;
          view.tick(null);
          process.stdout.write(`${preludeOf(report)}\n`);
        },
      },
      blocksOf(report) {
        if (hasPhases) logger.info('');
        return briefOf(report, brief);
      },
    },
  };
}
