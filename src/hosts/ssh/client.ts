import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { HostConnection } from '../../fleet/fleet.js';
import type { Unreachable } from '../../plan/observation.js';
import type { ConnectorOptions } from './connection.js';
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

/** Why a host cannot be worked on: what happened, and the way out. The host's name is still to be put before it. */
export function unreachable(message: string): Unreachable {
  return { kind: 'unreachable', message };
}

// ssh has one exit status for everything that goes wrong, so its words must tell. The first that fits is the cause.
const CAUSES: readonly (readonly [words: RegExp, message: string])[] = [
  [
    /requires an additional check/,
    'Tailscale SSH wants somebody to confirm the login. Visit the address that it names, then run this again.',
  ],
  [
    /tailnet policy|SSH policy|Tailscale SSH|\(tailscale\)/,
    'the policy of the tailnet keeps the runner out. Accept runner and user under "ssh" in that policy.',
  ],
  [
    /Too many authentication failures/,
    'it ended the login before every key was tried (MaxAuthTries). Name the host in the comment of its key (ssh-keygen -c), and that key is tried first.',
  ],
  [/Permission denied/, 'it took no key. Check ansible_user and ssh-private-key, and authorized_keys there.'],
  [
    /Host key verification failed/,
    'the host key of its jump host is not the one in ssh-known-hosts. Compare the two, and correct ssh-known-hosts.',
  ],
  [/Could not resolve hostname/, 'its name has no address. Check ansible_host, and the name service here.'],
  [/ssh: not found/, 'there is no ssh here. Install the OpenSSH client on the runner.'],
  [/^/, 'nothing connects to it. Check that it is on, and ansible_host and ansible_port.'],
];

/** What a failed login means, by what `ssh -v` printed. Its words, the host's banner among them, stand last. */
export function loginFailure(log: string): Unreachable {
  const [, message = ''] = CAUSES.find(([words]) => words.test(log)) ?? [];
  // What stands before is about a jump host that let ssh in.
  const login = log.split(/^Authenticated to .*$/m).at(-1) ?? '';
  const tried = login.match(/^debug1: Offering public key/gm)?.length ?? 0;
  const keys = tried > 0 ? ` Keys that were tried: ${tried}.` : '';
  const words = oneLine(login.replace(/^(?:debug1: |OpenSSH_).*$/gm, '')) || 'nothing';
  return unreachable(`${message}${keys} ssh says: ${words}`);
}

/** The failure of a host whose key is not the known one; `line` is its line for known_hosts. */
function hostKeyFailure(log: string, line: string): Unreachable {
  const key = Buffer.from(line.split(' ')[2] ?? '', 'base64');
  const fingerprint = createHash('sha256').update(key).digest('base64').replace(/=+$/, '');
  const known = log.includes('IDENTIFICATION HAS CHANGED') ? 'not the one in' : 'not in';
  return unreachable(
    `its host key SHA256:${fingerprint} is ${known} ssh-known-hosts. If \`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub\` on the machine says the same, the line for ssh-known-hosts is: ${line}`,
  );
}

/** What a program printed as one line without control characters; of a long text the end. */
export function oneLine(text: string): string {
  const line = text.replace(/[\p{C}\p{Z}]+/gu, ' ').trim();
  return line.length > 600 ? `…${line.slice(-600)}` : line;
}
