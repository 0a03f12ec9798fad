import { join } from 'shlex';
import type { Options } from '../arguments.js';
import { absolutePath } from '../paths.js';
import type { Login } from './logins.js';
import type { Names } from './names.js';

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
  const config = options['ssh-config'];
  const configWords = config === undefined ? [] : ['-F', config === 'none' ? config : absolutePath(config)];
  const via = (jumps: readonly string[]): readonly string[] => [
    ...configWords,
    ...(jumps.length === 0 ? [] : ['-o', `ProxyJump=${jumps.join(',')}`]),
  ];
  const portWords = (port: number): readonly string[] => (port === 22 ? [] : ['-p', String(port)]);
  const copies = logins.map(({ host, port, user, jumps, keyFile }) => {
    // ssh-copy-id passes its options through eval, so only a plain path is safe.
    const identity = keyFile !== null && /^[\w~./-]+$/.test(keyFile) ? ['-o', `IdentityFile=${keyFile}`] : [];
    // Without -f, a login with the user's own key would count as proof that the new one is installed.
    return `ssh-copy-id -f -i ${key}.pub ${join([...via(jumps), ...identity, ...portWords(port), user === null ? host : `${user}@${host}`])}`;
  });
  const scans = [...Map.groupBy(logins, ({ port, jumps }) => `${port} ${jumps}`).values()].map((group, index) => {
    const [{ port, jumps }] = group as [Login];
    const scan = join(['ssh-keyscan', ...portWords(port), ...new Set(group.map(({ host }) => host))]);
    const last = jumps.at(-1);
    const command = last === undefined ? scan : join(['ssh', '-n', ...via(jumps.slice(0, -1)), `ssh://${last}`, scan]);
    return `${command} ${index === 0 ? '>' : '>>'} ${knownHosts}`;
  });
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
