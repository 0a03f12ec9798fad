// Shows a run's progress as plain log lines, which are never redrawn. `createStepLog` logs every step. `createWaitLog`
// logs only the waits, and other views use it too. During a long step, it repeats what is in progress, so that the run
// does not look stuck.

import type { Logger } from '#core/messages/logger.js';
import { deletedKeysNotes } from '#core/plan/notes/former-servers.js';
import { wrap } from '#core/report/formats/paragraph.js';
import { describeStep } from '#core/report/step-descriptions.js';
import type { ProgressView } from './progress.js';

/** The longest that a log stays silent while something is in progress. */
const SILENCE_MILLISECONDS = 25_000;
const WAIT_INDENT = '      ';

/** The view that logs every step, for the Action and for --verbose. */
export function createStepLog(logger: Logger, columns?: number): ProgressView {
  const { print, wait, tick } = createWaitLog(logger, columns);
  return {
    wait,
    tick,
    step(step, total) {
      const prefix = step.isRollback ? 'Rollback:' : `${step.number}/${total} `;
      const line = `${prefix} ${describeStep(step)}`;
      // Only the operator's command has enough output to be worth folding.
      const isFolded = step.action === 'run-command';
      logger.group(null);
      for (const { message } of deletedKeysNotes([step])) print(() => logger.info(`Warning: ${message}`));
      print(() => (isFolded ? logger.group(line) : logger.info(line)));
    },
  };
}

/** The part of a view that shows waits as plain lines. */
interface WaitLog extends Required<Pick<ProgressView, 'wait' | 'tick'>> {
  /** The view writes its other lines through this, so that they count as the end of a silence. */
  print(write: () => void): void;
}

/** Logs what is awaited, and repeats the current activity during a long silence. Lines are wrapped to `columns`. */
export function createWaitLog(logger: Logger, columns?: number): WaitLog {
  /** Null while nothing is in progress. */
  let silentSince: number | null = null;
  const print = (write: () => void): void => {
    silentSince = Date.now();
    write();
  };
  const printIndented = (text: string): void => {
    const lines = columns ? wrap(text, columns - WAIT_INDENT.length, '') : [text];
    for (const line of lines) print(() => logger.info(WAIT_INDENT + line));
  };
  return {
    print,
    wait: printIndented,
    tick(activity) {
      if (activity === null) {
        silentSince = null;
        return;
      }
      silentSince ??= Date.now();
      if (Date.now() - silentSince >= SILENCE_MILLISECONDS) printIndented(`[${activity.time}] ${activity.text}`);
    },
  };
}
