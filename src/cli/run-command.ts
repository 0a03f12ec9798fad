// Prepares the terminal for a parsed command line, and dispatches to the command.

import type { Logger } from '#core/messages/logger.js';
import { planToJson } from '#core/report/formats/plan-json.js';
import { type FrontEnd, invoke } from '#engine/commands/invocation/invoke.js';
import type { GivenOptions, Options } from '#workstation/environment/options.js';
import { createOutput, reserveStdout } from '#workstation/terminal/output.js';
import { runDemo } from './demo.js';
import { prepareFrontEnd } from './front-end.js';

/** The results that --detailed-exitcode reports with the exit code 2: changes, drift or an unhealthy status. */
const RESULTS_WITH_EXIT_CODE_2: readonly string[] = ['planned', 'applied', 'drifted', 'unhealthy'];

/** @param usesShortOption whether the inventory was given as `-i`, and not as `--inventory`. */
export async function runCommand(
  options: Options,
  given: GivenOptions,
  usesShortOption: boolean,
  logger: Logger,
): Promise<number> {
  const finish = createFinish(options);
  const { confirm, terminal } = createOutput(options, logger, given.retry);

  // The demo has its own repository, so it reads none of the operator's settings or passwords.
  if (options.mode === 'demo') return runDemo({ finish, terminal }, logger);

  // Resolves the paths and credentials, and may ask for passwords. A command reads its inputs from the result.
  const context = await prepareFrontEnd(options, usesShortOption, confirm, logger);
  switch (options.mode) {
    case 'init': {
      const { runInit } = await import('#workstation/init/init.js');
      return runInit(options, context, logger);
    }
    case 'export': {
      const { runExport } = await import('#workstation/export/export.js');
      return runExport(options, context, logger);
    }
    case 'move': {
      const { runMove } = await import('#workstation/move/move.js');
      return runMove(options, { ...context, terminal }, given, logger);
    }
    default:
      // The remaining commands, such as plan and apply, are shared with the Action. `invoke` runs them.
      return invoke({ ...context, finish, terminal });
  }
}

/** Returns what runs after the report is published: it prints the JSON of --json, and chooses the exit code. */
function createFinish(options: Options): NonNullable<FrontEnd['finish']> {
  const writeJson = options.json ? reserveStdout() : null;
  return (report, { result, exitCode }) => {
    writeJson?.(`${JSON.stringify(report.status ?? planToJson(report.plan), null, 2)}\n`);
    if (options['detailed-exitcode'] && RESULTS_WITH_EXIT_CODE_2.includes(result)) return 2;
    return exitCode;
  };
}
