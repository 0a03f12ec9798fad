// Gives a command what the Action gets from its workflow: the inputs. On a workstation, they come from the options, the
// environment, ansible.cfg, files and password prompts.

import type { Logger } from '#core/messages/logger.js';
import { commandNamed, needsHosts } from '#core/operations/command-properties.js';
import type { FrontEnd } from '#engine/commands/invocation/invoke.js';
import type { Operator } from '#engine/commands/invocation/io.js';
import { readAnsibleConfig } from '#workstation/environment/ansible-config.js';
import { listRunsWithGh } from '#workstation/environment/check-runs.js';
import type { Options } from '#workstation/environment/options.js';
import { absolutePath } from '#workstation/environment/paths.js';
import { readSshSettings, type SshSettings } from '#workstation/environment/ssh-settings.js';
import type { Output } from '#workstation/terminal/output.js';
import { resolvePaths } from './inventory-path.js';
import { readPassword } from './passwords.js';

/** Shells cannot export a name such as INPUT_VAULT-PASSWORD, so secrets also have variables of their own. */
const SECRET_VARIABLES: Options = {
  token: 'FLEET_ROLE_TOKEN',
  'vault-password': 'FLEET_ROLE_VAULT_PASSWORD',
  'become-password': 'FLEET_ROLE_BECOME_PASSWORD',
};

/**
 * Resolves paths and credentials, and may prompt for passwords. Options take precedence over environment variables.
 * @param usesShortOption whether the inventory was given as `-i`, which prefers the current directory.
 */
export async function prepareFrontEnd(
  options: Options,
  usesShortOption: boolean,
  confirm: Output['confirm'],
  logger: Logger,
): Promise<FrontEnd> {
  // Each stage below adds to `inputs`, and later stages see its values through `readInput`.
  const inputs: Record<string, string> = { ...takeSecretsFromEnvironment(), ...options };
  const readInput = (name: string): string => (inputs[name] ?? process.env[`INPUT_${name.toUpperCase()}`] ?? '').trim();

  Object.assign(inputs, resolvePaths(options, readInput('repository'), usesShortOption, logger));

  // A workflow's checkout may be a pull request, so a workflow reads no ansible.cfg.
  const isWorkflow = Boolean(process.env.GITHUB_EVENT_NAME);
  const searchFrom = ['.', options.inventory ?? '.', readInput('repository')].map((path) => absolutePath(path));
  const config = isWorkflow ? () => null : readAnsibleConfig(searchFrom, logger);

  const logsIn = mayLogIn(options, readInput);
  const ssh: SshSettings = logsIn ? readSshSettings(readInput, config) : { inputs: {} };
  Object.assign(inputs, ssh.inputs);

  const vault = await readPassword('vault', options, readInput, config, logger);
  inputs['vault-password'] = vault.text;
  if (logsIn) {
    const become = await readPassword('become', options, readInput, config, logger);
    inputs['become-password'] = become.text;
  }

  const isInteractive = !isWorkflow && process.stdin.isTTY === true;
  let operator: Operator = { isInteractive, vaultPasswordFile: vault.file };
  if (ssh.workstation !== undefined) operator = { ...operator, workstation: ssh.workstation };
  if (isInteractive)
    operator = { ...operator, listEarlierRuns: listRunsWithGh(readInput('repository') || null, logger) };
  // A destructive command asks for confirmation even with --yes.
  const asksToConfirm = !options.yes || commandNamed(options.mode)?.isDestructive;
  if (isInteractive && asksToConfirm) operator = { ...operator, confirm };
  return { readInput, operator };
}

/** Returns the secrets by input name, and deletes their variables so that child processes do not inherit them. */
function takeSecretsFromEnvironment(): Options {
  const secrets: Record<string, string> = {};
  for (const [name, variable] of Object.entries(SECRET_VARIABLES)) {
    const value = process.env[variable];
    if (value) secrets[name] = value;
    delete process.env[variable];
  }
  return secrets;
}

/** Whether the command needs SSH settings and a sudo password. */
function mayLogIn(options: Options, readInput: (name: string) => string): boolean {
  if (options.mode === 'move' || options.mode === 'export') return false;
  const command = commandNamed(options.mode);
  // `init` and `auto` decide later whether to contact the hosts.
  if (command === undefined) return true;
  return needsHosts(command, /^true$/i.test(readInput('observe')));
}
