import type { Logger, LogLocation } from '#core/messages/logger.js';
import { legendFor } from '#core/report/formats/legend.js';
import type { RunReport } from '#core/report/run-report.js';
import type { CommandContext } from './context.js';
import type { Io } from './io.js';

/** Runs a command, and hides the inventory's confidential values in all that it logs, asks, returns or throws. */
export async function withConfidentialOutput(
  context: CommandContext,
  command: (context: CommandContext) => RunReport | Promise<RunReport>,
): Promise<RunReport> {
  const { io, fleets } = context;
  const hide = <T>(data: T): T => fleets.confidential.hide(data);
  const hideReport = (report: RunReport): RunReport => ({ ...hide(report), legend: fleets.confidential.legend });
  const explained = new Set<string>();
  const log =
    (level: 'info' | 'notice' | 'warning' | 'error') =>
    (message: string, at?: LogLocation): void => {
      const hidden = hide(message);
      io.logger[level](hidden, hide(at));
      if (hidden === message) return;
      for (const line of legendFor(hidden, fleets.confidential.legend)) {
        if (!explained.has(line)) io.logger.info(line);
        explained.add(line);
      }
    };
  const logger: Logger = {
    debug: (message) => io.logger.debug(hide(message)),
    info: log('info'),
    notice: log('notice'),
    warning: log('warning'),
    error: log('error'),
    group: (name) => io.logger.group(hide(name)),
  };
  const { confirm } = io;
  const hiding: Io = {
    ...io,
    logger,
    during: (text, work, done) => io.during(hide(text), work, hide(done)),
    wait: (text, limit) => io.wait?.(hide(text), limit),
    progress: (report, event) => io.progress(() => hideReport(report()), hide(event)),
    ...(confirm && { confirm: (report, question, ...rest) => confirm(hideReport(report), hide(question), ...rest) }),
  };
  try {
    return hideReport(await command({ ...context, io: hiding }));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const hidden = hide(error.message);
    const message = [hidden, ...legendFor(hidden, fleets.confidential.legend)].join(' ');
    // The message of a DOMException, such as that of an aborted request, cannot be assigned.
    Object.defineProperties(error, { stack: { value: hide(error.stack) }, message: { value: message } });
    throw error;
  }
}
