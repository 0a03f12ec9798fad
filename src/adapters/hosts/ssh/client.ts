// Drives the OpenSSH client: its files, its arguments, and one shared login per host.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Clocks, runningTime, sleptFromNow } from '#adapters/os/running-time.js';
import { realSleep, waitFor } from '#adapters/os/wait.js';
import type { HostConnection } from '#core/fleet/fleet.js';
import { UserError } from '#core/messages/errors.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { Unreachable } from '#core/state/observed/host.js';
import { sshConfig } from './config.js';
import { hasOfferedTooManyKeys, hostKeyFailure, isNotFound, lacksNetwork, loginFailure } from './failures.js';
import type { ConnectorOptions } from './options.js';
import { isKeyFor } from './private-key.js';
import { execute } from './process.js';

/**
 * Writes the configuration (`ssh -F`), host keys and private keys. ssh runs in `directory`, so that paths need no
 * quoting and fit in a socket address.
 */
export function writeSshFiles(directory: string, options: ConnectorOptions): void {
  const keys = options.privateKeys.map((key, index) => [keyName(index), key] as const);
  const keyFiles = keys.map(([name]) => name);
  const files = [
    ['config', sshConfig(options, keyFiles)],
    ['known_hosts', `${options.knownHosts ?? ''}\n`],
    ...keys,
  ] as const;
  mkdirSync(directory, { mode: 0o700 });
  for (const [name, text] of files) writeFileSync(join(directory, name), text, { mode: 0o600 });
}

function keyName(index: number): string {
  return `key${index + 1}`;
}

/** The ssh arguments, ending with the host. Names and options were validated when the inventory was read. */
export function sshArguments(name: string, connection: HostConnection, options: ConnectorOptions): string[] {
  const { workstation } = options;
  const { host } = connection;
  const port = workstation === undefined || connection.hasExplicitPort ? connection.port : workstation.defaultPort;
  if (connection.user === null && workstation?.defaultUserError !== undefined)
    throw new UserError(workstation.defaultUserError);
  const user = connection.user ?? workstation?.defaultUser ?? null;
  const keyFile = workstation?.keyFile ?? connection.keyFile ?? workstation?.defaultKeyFile ?? null;
  const settings = connection.options.map(({ keyword, value }) => `-o${keyword}=${value}`);
  // sshd allows only a few attempts (MaxAuthTries), so keys whose comment names the host are tried first.
  const named = options.privateKeys.flatMap((key, index) =>
    isKeyFor(key, [name, host]) ? [`-oIdentityFile=${keyName(index)}`] : [],
  );
  const ownFile = options.useInventoryKeyFiles && options.privateKeys.length === 0 ? keyFile : null;
  const args = ['-F', 'config'];
  if (port !== null) args.push('-p', String(port));
  if (user !== null) args.push('-l', user);
  if (ownFile !== null) args.push('-i', ownFile.startsWith('~') ? ownFile : resolve(ownFile));
  return [...args, ...settings, ...named, host];
}

/** Allows for jump hosts and for a login that needs manual approval. */
const LOGIN_SECONDS = 60;
const LOGIN_RETRY_SECONDS = 3;
/** How long Wi-Fi and a VPN get to reconnect after this machine has slept. */
const RECONNECT_SECONDS = 45;

/** One login to a host, which all commands share. */
export interface SshLogin {
  /** The prefix for a remote command. It must run in the directory passed to `writeSshFiles`. */
  readonly command: readonly string[];
  /** Logs in unless the connection is already open. Returns the failure, if any. */
  open(): Promise<Unreachable | null>;
  close(): Promise<void>;
}

interface LoginOptions {
  /** Aborts a login in progress. */
  readonly signal: AbortSignal;
  readonly usesUserSshConfig: boolean;
  readonly clocks: Clocks;
  /** Until this running time, the first login is repeated if the host cannot be found. */
  readonly retriesUntil: number;
}

/**
 * Shares one login through a background ssh process (ControlMaster). `socket` is the name of the control socket in
 * `directory`, and `args` come from `sshArguments`.
 */
export function sshLogin(
  directory: string,
  socket: string,
  args: readonly string[],
  { signal, usesUserSshConfig, clocks, retriesUntil }: LoginOptions,
): SshLogin {
  const isOpen = (): boolean => existsSync(join(directory, socket));
  /** A failure's reason is the ssh log. It goes to a file, because the background process would keep a pipe open. */
  const ssh = async (flags: readonly string[], until: AbortSignal): Promise<StepResult> => {
    const command = ['sh', '-c', 'exec ssh "$@" >"$0" 2>&1', `${socket}.log`, ...flags, '-S', socket, ...args];
    const { code } = await execute(command, {
      input: '',
      seconds: LOGIN_SECONDS,
      signal: until,
      cwd: directory,
      detached: true,
      inheritsEnvironment: usesUserSshConfig,
    });
    return code === 0 ? OK : failed(readFileSync(join(directory, `${socket}.log`), 'utf8'));
  };
  let isFirst = true;
  let keyFlags: readonly string[] = [];
  let hasSlept = sleptFromNow(clocks);
  let reconnectsUntil = Number.NEGATIVE_INFINITY;
  /**
   * The host may have dropped the connection during a sleep, and a command on it would hang until ssh notices. So the
   * background process is told to take no more commands. It ends with those that it still runs.
   */
  const retireIfSlept = async (): Promise<void> => {
    if (!hasSlept()) return;
    hasSlept = sleptFromNow(clocks);
    reconnectsUntil = runningTime(clocks) + RECONNECT_SECONDS * 1000;
    if (isOpen()) await ssh(['-O', 'stop'], signal);
  };
  const logIn = async (): Promise<Unreachable | null> => {
    let last: StepResult | undefined;
    const attempt = async (): Promise<StepResult> => {
      // `waitFor` checks once more after a pause that was cancelled. That check keeps the earlier failure.
      if (last !== undefined && signal.aborted) return last;
      await retireIfSlept();
      // The flags log verbosely, go to the background, run no command and share the connection.
      last = await ssh(['-vfNM', ...keyFlags], signal);
      // ssh offers an agent's keys before the key file, so an agent with many keys uses up sshd's attempts. They are
      // not left out from the start, because a host may accept only one of them.
      if (!last.ok && keyFlags.length === 0 && args.includes('-i') && hasOfferedTooManyKeys(last.reason)) {
        keyFlags = ['-oIdentitiesOnly=yes'];
        return attempt();
      }
      return last;
    };
    const mayRetry = (log: string): boolean => {
      const nextAttemptAt = runningTime(clocks) + LOGIN_RETRY_SECONDS * 1000;
      if (isFirst && isNotFound(log) && nextAttemptAt < retriesUntil) return true;
      return hasSlept() || (lacksNetwork(log) && nextAttemptAt < reconnectsUntil);
    };
    const until = (each: StepResult): boolean => each.ok || !mayRetry(each.reason);
    const result = await waitFor(attempt, {
      sleep: realSleep(signal),
      signal,
      pauseSeconds: LOGIN_RETRY_SECONDS,
      until,
    });
    isFirst = false;
    if (result.ok) return null;
    const log = result.reason;
    if (!log.includes('Host key verification failed')) return loginFailure(log, usesUserSshConfig);
    // ssh does not print an unknown host key, so record it in a scratch file. This connection offers no credentials and
    // changes nothing on the host.
    const scannedKeys = `${socket}.seen`;
    const acceptNewKey = ['-oStrictHostKeyChecking=accept-new', `-oUserKnownHostsFile=${scannedKeys}`];
    await ssh([...acceptNewKey, '-oPreferredAuthentications=none', '-oRemoteCommand=exit'], signal);
    const path = join(directory, scannedKeys);
    return existsSync(path)
      ? hostKeyFailure(log, readFileSync(path, 'utf8').trim(), usesUserSshConfig)
      : loginFailure(log, usesUserSshConfig);
  };
  let opening: Promise<Unreachable | null> | null = null;
  return {
    command: ['ssh', '-S', socket, ...args],
    async open() {
      if (isOpen() && !hasSlept()) return opening;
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
