import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { messageOf, UserError } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import type { AnsibleConfig } from '#workstation/environment/ansible-config.js';
import type { Options } from '#workstation/environment/options.js';
import { absolutePath, isFile } from '#workstation/environment/paths.js';
import { askPassword } from '#workstation/terminal/prompt.js';

/** `askKey` and `askSection` name the setting in ansible.cfg that makes Ansible prompt for the password. */
const KINDS = {
  vault: { label: 'Vault password', askKey: 'ask_vault_pass', askSection: 'defaults' },
  become: { label: 'sudo password', askKey: 'become_ask_pass', askSection: 'privilege_escalation' },
};

export interface Password {
  /** Empty if it is unset. */
  readonly text: string;
  /** The absolute path of the file or program that it came from. */
  readonly file?: string;
}

/** Takes a password from the options, the environment or Ansible's configuration, in that order. */
export async function readPassword(
  kind: keyof typeof KINDS,
  options: Options,
  readInput: (name: string) => string,
  config: AnsibleConfig,
  logger: Logger,
): Promise<Password> {
  const { label, askKey, askSection } = KINDS[kind];
  const fileOption = `--${kind}-password-file`;
  if (options[`ask-${kind}-pass`]) return { text: await askPassword(label, fileOption) };

  const file = options[`${kind}-password-file`];
  if (file !== undefined) return readPasswordFile(absolutePath(file), fileOption);

  const given = readInput(`${kind}-password`);
  if (given !== '') return { text: given };

  const configured = config(`${kind}_password_file`);
  if (configured !== null) {
    const { path, source, isTrusted } = configured;
    // A project's ansible.cfg may come from a pull request. It must not run a program, or choose a local file to send
    // to the hosts as the sudo password.
    const isHarmless = (): boolean => kind === 'vault' && !isProgram(path);
    if (isFile(path) && (isTrusted || isHarmless())) return readPasswordFile(path, source);
    const reason = isFile(path) ? `If you trust it, pass ${fileOption} ${path}` : `There is no file ${path}`;
    logger.warning(`${source} is ignored. ${reason}.`);
  }

  const asks = /^(?:true|yes|on|1)$/i.test(config(askKey, askSection)?.value ?? '');
  return { text: asks && process.stdin.isTTY ? await askPassword(label, fileOption) : '' };
}

function isProgram(path: string): boolean {
  return isFile(path) && (statSync(path).mode & 0o111) !== 0;
}

function readPasswordFile(path: string, source: string): Password {
  let text: string;
  try {
    const content = readFileSync(path, 'utf8');
    // Some file systems mark every file as executable. A shell would then run a plain password, and print it in its
    // error. So only a script or a binary is run.
    const isRunnable = isProgram(path) && (content.startsWith('#!') || content.includes('\0'));
    text = isRunnable ? execFileSync(path, { encoding: 'utf8', stdio: ['inherit', 'pipe', 'inherit'] }) : content;
  } catch (error) {
    throw new UserError(`Cannot read a password from ${path}: ${messageOf(error)}. Check ${source}.`);
  }
  if (text.trim() === '') throw new UserError(`The password from ${path} is empty. Check ${source}.`);
  return { text: text.trim(), file: path };
}
