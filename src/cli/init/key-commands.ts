// The shell commands with which the user gives the workflow an SSH key of its own, and the host keys to trust.

import { join } from 'shlex';
import type { Options } from '../arguments.js';
import { absolutePath } from '../paths.js';
import type { Login } from './logins.js';
import type { Names } from './workflow-names.js';

export interface KeyCommands {
  /** Creates the workflow's key, unless it exists, and authorises it. */
  readonly authorise: readonly string[];
  /** Collects the host keys and prints their fingerprints. */
  readonly scan: readonly string[];
  /** Stores both on GitHub. */
  readonly store: readonly string[];
}

/** `repository` distinguishes the key from those of other repositories. */
export function keyCommands(
  repository: string,
  { name, suffix }: Names,
  logins: readonly Login[],
  options: Options,
): KeyCommands {
  const key = `~/.ssh/${name}-${repository.replace(/[^\w.-]/g, '_')}`;
  const knownHosts = `${key}.known_hosts`;
  const configOptions = sshConfigOptions(options['ssh-config']);
  const copies = logins.map((login) => copyKeyCommand(key, login, configOptions));
  // One ssh-keyscan covers the hosts with the same port and the same jump hosts.
  const routes = [...Map.groupBy(logins, ({ port, jumps }) => `${port} ${jumps}`).values()];
  const scans = routes.map(
    (route, index) => `${scanCommand(route, configOptions)} ${index === 0 ? '>' : '>>'} ${knownHosts}`,
  );
  return {
    authorise: [
      'mkdir -p -m 700 ~/.ssh',
      `test -f ${key} || ssh-keygen -q -t ed25519 -N '' -C fleet-role -f ${key}`,
      ...new Set(copies),
    ],
    scan: [...scans, `ssh-keygen -l -f ${knownHosts}`],
    store: [
      `gh secret set FLEET_SSH_KEY${suffix} < ${key}`,
      `gh variable set FLEET_KNOWN_HOSTS${suffix} < ${knownHosts}`,
    ],
  };
}

function copyKeyCommand(key: string, login: Login, configOptions: readonly string[]): string {
  const { host, port, user, jumps, keyFile } = login;
  const words = [...configOptions, ...jumpOptions(jumps)];
  // ssh-copy-id passes its options through eval, so only a plain path is safe.
  if (keyFile !== null && /^[\w~./-]+$/.test(keyFile)) words.push('-o', `IdentityFile=${keyFile}`);
  words.push(...portOptions(port), user === null ? host : `${user}@${host}`);
  // Without -f, a login with the user's own key would count as proof that the new one is installed.
  return `ssh-copy-id -f -i ${key}.pub ${join(words)}`;
}

/** ssh-keyscan cannot use a jump host, so it runs on the last one. All `logins` have the same port and jump hosts. */
function scanCommand(logins: readonly Login[], configOptions: readonly string[]): string {
  const { port, jumps } = logins[0] as Login;
  const hosts = new Set(logins.map(({ host }) => host));
  const scan = join(['ssh-keyscan', ...portOptions(port), ...hosts]);
  const lastJump = jumps.at(-1);
  if (lastJump === undefined) return scan;
  return join(['ssh', '-n', ...configOptions, ...jumpOptions(jumps.slice(0, -1)), `ssh://${lastJump}`, scan]);
}

function sshConfigOptions(config: string | undefined): readonly string[] {
  if (config === undefined) return [];
  return ['-F', config === 'none' ? config : absolutePath(config)];
}

function jumpOptions(jumps: readonly string[]): readonly string[] {
  return jumps.length === 0 ? [] : ['-o', `ProxyJump=${jumps.join(',')}`];
}

function portOptions(port: number): readonly string[] {
  return port === 22 ? [] : ['-p', String(port)];
}
