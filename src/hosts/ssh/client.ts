import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { HostConnection } from '../../fleet/fleet.js';
import type { Unreachable } from '../../plan/observation.js';
import { hostKeyFailure, loginFailure } from './failures.js';
import type { ConnectorOptions } from './options.js';
import { isKeyFor } from './private-key.js';
import { execute } from './shell.js';

/**
 * Writes what ssh needs for hosts and jump hosts alike; it reads no other config (`ssh -F`). Host keys must be known,
 * nobody is asked anything, nothing is forwarded, and a dead connection ends by itself. ssh runs in `directory`: so its
 * files have short names, which need no quotes and always fit into a socket's address.
 */
export function writeSshFiles(directory: string, options: ConnectorOptions): void {
  const keys = options.privateKeys.map((key, index) => [keyName(index), key] as const);
  const config = [
    'BatchMode yes',
    'ConnectTimeout 15',
    'ServerAliveInterval 15',
    'StrictHostKeyChecking yes',
    'UserKnownHostsFile known_hosts',
    // Seconds that a shared connection waits for another command: a run that was killed does not close it.
    'ControlPersist 120',
    ...(options.sshUser === null ? [] : [`User ${options.sshUser}`]),
    ...(keys.length === 0 ? [] : ['IdentitiesOnly yes']),
    ...keys.map(([name]) => `IdentityFile ${name}`),
  ];
  const files = [
    ['config', `${config.join('\n')}\n`],
    ['known_hosts', `${options.knownHosts ?? ''}\n`],
    ...keys,
  ] as const;
  mkdirSync(directory, { mode: 0o700 });
  for (const [name, text] of files) writeFileSync(join(directory, name), text, { mode: 0o600 });
}

function keyName(index: number): string {
  return `key${index + 1}`;
}

/** ssh's arguments for a host, the host last. `fleet/connection` has checked every name and option in them. */
export function sshArguments(name: string, connection: HostConnection, options: ConnectorOptions): string[] {
  const { host, port, user, keyFile } = connection;
  const settings = connection.options.map(({ keyword, value }) => `-o${keyword}=${value}`);
  // Hosts end a login after a few keys (MaxAuthTries): one that names the host in its comment comes first.
  const named = options.privateKeys.flatMap((key, index) =>
    isKeyFor(key, [name, host]) ? [`-oIdentityFile=${keyName(index)}`] : [],
  );
  const ownFile = options.useInventoryKeyFiles && options.privateKeys.length === 0 ? keyFile : null;
  return [
    '-F',
    'config',
    '-p',
    String(port),
    ...(user === null ? [] : ['-l', user]),
    ...(ownFile === null ? [] : ['-i', ownFile.startsWith('~') ? ownFile : resolve(ownFile)]),
    ...settings,
    ...named,
    host,
  ];
}

/** Seconds for a login with its jump hosts; somebody may have to confirm it meanwhile. */
const LOGIN_SECONDS = 60;

/** One login to a host, which all commands share. */
export interface SshLogin {
  /** What goes before a command line for the host's login shell; it runs in the directory of `writeSshFiles`. */
  readonly command: readonly string[];
  /** Logs in where that is not done yet, or was lost; null when commands can be run. */
  open(): Promise<Unreachable | null>;
  close(): Promise<void>;
}

/**
 * A login that is an ssh in the background with a socket (ControlMaster), by which other ssh reach it. `socket` is its
 * name in `directory`; `args` are those of `sshArguments`; `signal` ends a login that is under way.
 */
export function sshLogin(directory: string, socket: string, args: readonly string[], signal: AbortSignal): SshLogin {
  const isOpen = (): boolean => existsSync(join(directory, socket));
  /** Runs ssh and gives its words; null when all went well. They go to a file: what stays behind must hold no pipe. */
  const ssh = async (words: readonly string[], until: AbortSignal): Promise<string | null> => {
    const command = ['sh', '-c', 'exec ssh "$@" >"$0" 2>&1', `${socket}.log`, ...words, '-S', socket, ...args];
    const { code } = await execute(command, { input: '', seconds: LOGIN_SECONDS, signal: until, cwd: directory });
    return code === 0 ? null : readFileSync(join(directory, `${socket}.log`), 'utf8');
  };
  const logIn = async (): Promise<Unreachable | null> => {
    const log = await ssh(['-vfNM'], signal);
    if (log === null) return null;
    if (!log.includes('Host key verification failed')) return loginFailure(log);
    // ssh does not show a key that it does not know, but writes it down where it may take any: here it shows no key of
    // ours and does nothing there.
    const seen = `${socket}.seen`;
    const any = ['-oStrictHostKeyChecking=accept-new', `-oUserKnownHostsFile=${seen}`];
    await ssh([...any, '-oPreferredAuthentications=none', '-oRemoteCommand=exit'], signal);
    const path = join(directory, seen);
    return existsSync(path) ? hostKeyFailure(log, readFileSync(path, 'utf8').trim()) : loginFailure(log);
  };
  let opening: Promise<Unreachable | null> | null = null;
  return {
    command: ['ssh', '-S', socket, ...args],
    async open() {
      if (isOpen()) return null;
      opening ??= logIn().finally(() => {
        opening = null;
      });
      return opening;
    },
    async close() {
      await opening;
      if (isOpen()) await ssh(['-O', 'exit'], AbortSignal.timeout(5000));
    },
  };
}
