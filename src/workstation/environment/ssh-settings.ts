import { existsSync, readFileSync, statSync } from 'node:fs';
import type { Workstation } from '#adapters/hosts/ssh/options.js';
import { isUserName } from '#core/fleet/topology/connection.js';
import { UserError } from '#core/messages/errors.js';
import type { AnsibleConfig, AnsibleSetting } from './ansible-config.js';
import type { Options } from './options.js';
import { absolutePath, isFile } from './paths.js';

type ReadInput = (name: string) => string;

export interface SshSettings {
  /** Replacements for the inputs that were given as paths. The Action's inputs hold the content of such a file. */
  readonly inputs: Options;
  /** Absent in a workflow, which does not use the runner's SSH configuration. */
  readonly workstation?: Workstation;
}

/** Collects the user's SSH settings from the options, ansible.cfg and ~/.ssh. */
export function readSshSettings(readInput: ReadInput, config: AnsibleConfig): SshSettings {
  const keyPath = readPathInput(readInput, 'ssh-private-key', /PRIVATE KEY/);
  const knownHostsPath = readPathInput(readInput, 'ssh-known-hosts', /\s/);
  const knownHostsFile = absolutePath('~/.ssh/known_hosts');
  const isWorkflow = Boolean(process.env.GITHUB_EVENT_NAME);

  const inputs: Record<string, string> = {};
  // On a workstation, ssh gets a regular file by name, so that the agent can supply a key that has a passphrase.
  const keyFile = keyPath !== null && !isWorkflow && isFile(keyPath) ? keyPath : null;
  if (keyPath !== null) inputs['ssh-private-key'] = keyFile === null ? readFileSync(keyPath, 'utf8') : '';
  // The added comment line keeps an empty file from counting as unset, which would trust the default file.
  if (knownHostsPath !== null) inputs['ssh-known-hosts'] = `#\n${readFileSync(knownHostsPath, 'utf8')}`;

  const usesConfig = readInput('ssh-config') !== 'none';
  const configFile = usesConfig ? readPathInput(readInput, 'ssh-config') : null;
  if (isWorkflow) {
    if (configFile !== null)
      throw new UserError('A workflow cannot use --ssh-config. Set the values in the inventory.');
    if (readInput('ssh-known-hosts') === '' && isFile(knownHostsFile)) {
      inputs['ssh-known-hosts'] = readFileSync(knownHostsFile, 'utf8');
    }
    return { inputs };
  }

  const defaultConfigFiles = usesConfig ? [absolutePath('~/.ssh/config'), '/etc/ssh/ssh_config'] : [];
  return {
    inputs,
    workstation: {
      configFiles: configFile === null ? defaultConfigFiles : [configFile],
      knownHostsFile,
      keyFile,
      defaultKeyFile: config('private_key_file')?.path ?? null,
      ...readDefaultUser(readInput, config),
      defaultPort: readDefaultPort(config),
    },
  };
}

/**
 * The absolute path in an input. Null if the input is unset, or holds the file's content instead.
 * @param content recognises such content.
 */
function readPathInput(readInput: ReadInput, name: string, content?: RegExp): string | null {
  const value = readInput(name);
  if (value === '') return null;
  const path = absolutePath(value);
  if (existsSync(path) && !statSync(path).isDirectory()) return path;
  if (content?.test(value)) return null;
  // The value is not repeated, because it may be a damaged key.
  throw new UserError(`The file given as --${name} does not exist. Check the path.`);
}

/** An invalid user in ansible.cfg is returned as an error, because it matters only for a host without a user. */
function readDefaultUser(
  readInput: ReadInput,
  config: AnsibleConfig,
): { readonly defaultUser: string | null; readonly defaultUserError: string | undefined } {
  const given = readInput('ssh-user');
  if (given !== '') return { defaultUser: given, defaultUserError: undefined };
  const user = config('remote_user');
  if (user === null || isUserName(user.value)) return { defaultUser: user?.value ?? null, defaultUserError: undefined };
  return { defaultUser: null, defaultUserError: describeInvalid(user, 'a plain user name') };
}

function readDefaultPort(config: AnsibleConfig): number | null {
  const port = config('remote_port');
  if (port === null) return null;
  if (/^[1-9]\d*$/.test(port.value) && Number(port.value) < 65_536) return Number(port.value);
  throw new UserError(describeInvalid(port, 'a port number'));
}

function describeInvalid({ source, value }: AnsibleSetting, accepted: string): string {
  return `${source} is ${JSON.stringify(value)}. Set it to ${accepted}.`;
}
