// The entry point of the CLI. It parses the command line, and loads the rest of the program only for a command that
// needs it, so that the help and a mistyped option are answered quickly.

import { processLogger } from '#adapters/github/logger.js';
import { loadToolkit, needsToolkit } from '#adapters/github/toolkit.js';
import { releaseFilesUrl } from '#adapters/github/urls.js';
import { installationDirectory } from '#assets.js';
import { messageOf, UserError } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import { setManualRoot } from '#core/messages/manual.js';
import { setFrontEnd } from '#core/messages/option-names.js';
import { readCommandLine } from './arguments.js';
import { printCompletionScript } from './completion/script.js';
import { givenOptions } from './given-options.js';
import { describeUnsupportedNodeJs } from './node-version.js';

/** Runs a command line and returns the exit code. */
export async function runCli(args: readonly string[]): Promise<number> {
  // The CLI and the GitHub Action are fleet-role's two front ends, and share their messages. This setting is global,
  // and makes every message name an option in the CLI's way: `--drain none` instead of the Action's `drain: none`.
  setFrontEnd('cli');
  setManualRoot(releaseFilesUrl() ?? installationDirectory());
  if (needsToolkit()) await loadToolkit();
  const logger = processLogger();
  try {
    return await parseAndRun(args, logger);
  } catch (error) {
    logger.error(messageOf(error));
    return 1;
  }
}

async function parseAndRun(args: readonly string[], logger: Logger): Promise<number> {
  // At each Tab, a completion script sends an unfinished line, which the parser would reject.
  if (args[0] === 'complete' && args[1] === '--') {
    const { printSuggestions } = await import('./completion/suggestions.js');
    printSuggestions(args.slice(2));
    return 0;
  }

  const options = readCommandLine(args);
  // The parser has printed the help or the version.
  if (options === null) return 0;

  // `shell` is set only by `fleet-role completion SHELL`.
  if (options.shell !== undefined) {
    printCompletionScript(options.shell);
    return 0;
  }

  const nodeVersionProblem = describeUnsupportedNodeJs();
  if (nodeVersionProblem !== null) throw new UserError(nodeVersionProblem);

  // `-i` and `--inventory` can select different files, because `-i` prefers the current directory. The parsed options
  // do not say which of the two was typed.
  const usesShortOption = args.some((arg) => arg.startsWith('-i'));
  // Messages suggest commands, which must reach the same cluster: after `fleet-role status -i prod`, the suggestion is
  // `fleet-role apply -i prod`. The options are known only after parsing, so this second call adds them to the setting.
  const given = givenOptions(options, usesShortOption);
  setFrontEnd('cli', given.forCommand);
  const { runCommand } = await import('./run-command.js');
  return runCommand(options, given, usesShortOption, logger);
}
