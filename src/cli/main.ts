import { invoke } from '../commands/invoke.js';
import { messageOf } from '../errors.js';
import { processLogger, terminalOptions } from '../github/logger.js';
import { readCommandLine } from './arguments.js';
import { helpText } from './help.js';

/** Runs a command line and returns the exit code. Options take precedence over `INPUT_*` environment variables. */
export async function runCli(args: readonly string[]): Promise<number> {
  const logger = processLogger();
  try {
    const options = readCommandLine(args);
    if (options === null) {
      logger.info(helpText(terminalOptions().columns));
      return 0;
    }
    const readInput = (name: string): string =>
      (options[name] ?? process.env[`INPUT_${name.toUpperCase()}`] ?? '').trim();
    return await invoke({ readInput });
  } catch (error) {
    logger.error(messageOf(error));
    return 1;
  }
}
