import ora, { type Ora } from 'ora';
import type { Logger } from '#core/messages/logger.js';
import { wrap } from '#core/report/formats/paragraph.js';
import { formatDuration } from '#core/text/time.js';
import type { Activity, ProgressView } from '#engine/commands/progress/progress.js';
import { createWaitLog } from '#engine/commands/progress/progress-log.js';

const MAX_COLUMNS = 72;
/** A wait can name twenty pods, so its text is cut off. If the wait fails, the report names them all. */
const MAX_LIVE_LINES = 3;

/** One line for each finished phase. On a terminal, a live line below them shows what is in progress. */
export function phaseView(logger: Logger, stream: NodeJS.WriteStream = process.stderr): ProgressView {
  const isLive = stream.isTTY && stream.columns > 0 && process.env.TERM !== 'dumb' && !process.env.CI;
  const { print, ...waits } = createWaitLog(logger, stream.columns);
  // The spinner leaves standard input alone, so that Ctrl-C reaches fleet-role as a signal.
  let spinner: Ora | undefined;
  const start = (): Ora =>
    ora({ stream, isEnabled: true, discardStdin: false, color: process.env.NO_COLOR ? false : 'cyan' });
  const phaseEnd: ProgressView['phaseEnd'] = (text, seconds, ok) => {
    const duration = formatDuration(seconds);
    const width = Math.min(MAX_COLUMNS, stream.columns || MAX_COLUMNS) - duration.length - 2;
    spinner?.stop();
    const label = `${ok ? '✔' : '✖'} ${text}`;
    print(() => logger.info(`${label.padEnd(width)}  ${duration}`));
  };
  if (!isLive) return { ...waits, phaseEnd };
  return {
    phaseEnd,
    tick(activity) {
      if (activity === null) return void spinner?.stop();
      spinner ??= start();
      spinner.text = formatLiveText(activity, stream.columns);
      if (!spinner.isSpinning) spinner.start();
    },
  };
}

/** The text after the spinner. It is wrapped here, because a terminal would break it in the middle of a word. */
export function formatLiveText({ text, time }: Activity, columns: number): string {
  const lines = wrap(text, columns - `⠋  …  ${time} `.length, '  ');
  return `${lines.slice(0, MAX_LIVE_LINES).join('\n')}${lines.length > MAX_LIVE_LINES ? ' …' : ''}  ${time}`;
}
