import { type FrontEnd, invoke } from '../commands/invoke.js';
import { messageOf, UserError } from '../errors.js';
import { processLogger } from '../github/logger.js';
import type { Logger } from '../log.js';
import { commandNamed, needsHosts } from '../operations/command-properties.js';
import { setFrontEnd } from '../options.js';
import { planToJson } from '../report/plan-json.js';
import { readAnsibleConfig } from './ansible-config.js';
import { type Options, readCommandLine } from './arguments.js';
import { printCompletionScript } from './completion/script.js';
import { printSuggestions } from './completion/suggestions.js';
import { runDemo } from './demo.js';
import { runExport } from './export/export.js';
import { givenOptions } from './given-options.js';
import { runInit } from './init/init.js';
import { runMove } from './move/move.js';
import { unsupportedNode } from './node-version.js';
import { createOutput, type Output, reserveStdout } from './output.js';
import { readPassword } from './passwords.js';
import { absolutePath, resolvePaths } from './paths.js';
import { readSshSettings, type SshSettings } from './ssh-settings.js';

/** Runs a command line and returns the exit code. */
export async function runCli(args: readonly string[]): Promise<number> {
  setFrontEnd('cli');
  const logger = processLogger();
  try {
    // A completion script sends an unfinished line, which the parser would reject.
    if (args[0] === 'complete' && args[1] === '--') {
      printSuggestions(args.slice(2));
      return 0;
    }
    const options = readCommandLine(args);
    if (options === null) return 0;
    if (options.shell !== undefined) {
      printCompletionScript(options.shell);
      return 0;
    }
    const unsupported = unsupportedNode();
    if (unsupported !== null) throw new UserError(unsupported);
    const usesShortOption = args.some((arg) => arg.startsWith('-i'));
    const given = givenOptions(options, usesShortOption);
    setFrontEnd('cli', given.forCommand);
    const finish = createFinish(options);
    const { confirm, terminal } = createOutput(options, logger, given.retry);
    if (options.mode === 'demo') {
      return await runDemo((inputs) => invoke({ readInput: (name) => inputs[name] ?? '', finish, terminal }), logger);
    }
    const frontEnd = await prepare(options, usesShortOption, confirm, logger);
    if (options.mode === 'export') return await runExport(options, frontEnd, logger);
    if (options.mode === 'move') return await runMove(options, { ...frontEnd, terminal }, given, logger);
    if (options.mode !== 'init') return await invoke({ ...frontEnd, finish, terminal });
    await runInit(options, frontEnd, logger);
    return 0;
  } catch (error) {
    logger.error(messageOf(error));
    return 1;
  }
}

/** Shells cannot export a name such as INPUT_VAULT-PASSWORD, so secrets also have variables of their own. */
const SECRET_VARIABLES: Options = {
  token: 'FLEET_ROLE_TOKEN',
  'vault-password': 'FLEET_ROLE_VAULT_PASSWORD',
  'become-password': 'FLEET_ROLE_BECOME_PASSWORD',
};

/** Resolves paths and credentials. Options take precedence over environment variables. */
async function prepare(
  options: Options,
  usesShortOption: boolean,
  confirm: Output['confirm'],
  logger: Logger,
): Promise<FrontEnd> {
  const { env } = process;
  const inputs: Record<string, string> = { ...options };
  for (const [name, variable] of Object.entries(SECRET_VARIABLES)) {
    const value = env[variable];
    if (value) inputs[name] ??= value;
    // Child processes must not inherit it.
    delete env[variable];
  }
  const readInput = (name: string): string => (inputs[name] ?? env[`INPUT_${name.toUpperCase()}`] ?? '').trim();
  Object.assign(inputs, resolvePaths(options, readInput('repository'), usesShortOption, logger));
  const isLocal = !env.GITHUB_EVENT_NAME;
  const starts = ['.', options.inventory ?? '.', readInput('repository')].map((path) => absolutePath(path));
  // A workflow's checkout may be a pull request.
  const config = isLocal ? readAnsibleConfig(starts, logger) : () => null;
  const command = commandNamed(options.mode);
  const isOffline =
    options.mode === 'move' ||
    options.mode === 'export' ||
    (command !== undefined && !needsHosts(command, /^true$/i.test(readInput('observe'))));
  const { inputs: files, ...ssh }: SshSettings = isOffline ? { inputs: {} } : readSshSettings(readInput, config);
  Object.assign(inputs, files);
  const vault = await readPassword('vault', options, readInput, config, logger);
  inputs['vault-password'] = vault.text;
  if (!isOffline) inputs['become-password'] = (await readPassword('become', options, readInput, config, logger)).text;
  const isInteractive = isLocal && process.stdin.isTTY === true;
  const asks = isInteractive && (!options.yes || command?.isDestructive);
  return { readInput, operator: { ...ssh, isInteractive, vaultPasswordFile: vault.file, ...(asks && { confirm }) } };
}

function createFinish(options: Options): NonNullable<FrontEnd['finish']> {
  const writeJson = options.json ? reserveStdout() : null;
  return (report, { result, exitCode }) => {
    writeJson?.(`${JSON.stringify(report.status ?? planToJson(report.plan), null, 2)}\n`);
    const hasChanges = result === 'planned' || result === 'applied' || result === 'drifted';
    return options['detailed-exitcode'] && (hasChanges || result === 'unhealthy') ? 2 : exitCode;
  };
}
