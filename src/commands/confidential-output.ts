import type { Logger } from '../log.js';
import type { RunReport } from '../report/run.js';
import type { CommandContext } from './context.js';
import type { Io } from './io.js';

/** Runs a command, and hides the inventory's confidential values in all that it logs, asks, returns or throws. */
export async function withConfidentialOutput(
  context: CommandContext,
  command: (context: CommandContext) => RunReport | Promise<RunReport>,
): Promise<RunReport> {
  const { io, fleets } = context;
  const hide = <T>(data: T): T => fleets.confidential.hide(data);
  const logger: Logger = {
    debug: (...args) => io.logger.debug(...hide(args)),
    info: (...args) => io.logger.info(...hide(args)),
    notice: (...args) => io.logger.notice(...hide(args)),
    warning: (...args) => io.logger.warning(...hide(args)),
    error: (...args) => io.logger.error(...hide(args)),
    group: (...args) => io.logger.group(...hide(args)),
  };
  const { confirm } = io;
  const hiding: Io = {
    ...io,
    logger,
    during: (text, work, done) => io.during(hide(text), work, hide(done)),
    wait: (text, limit) => io.wait?.(hide(text), limit),
    progress: (report) => io.progress(hide(report)),
    ...(confirm && { confirm: (report, question, ...rest) => confirm(hide(report), hide(question), ...rest) }),
  };
  try {
    return hide(await command({ ...context, io: hiding }));
  } catch (error) {
    // The message of a DOMException, such as that of an aborted request, cannot be assigned.
    if (error instanceof Error)
      Object.defineProperties(error, { stack: { value: hide(error.stack) }, message: { value: hide(error.message) } });
    throw error;
  }
}
