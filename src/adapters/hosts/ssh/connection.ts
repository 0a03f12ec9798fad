// Runs scripts on a host, over SSH or locally.
//
// Each script passes through three layers. The login is opened if necessary (client.ts). A shell is chosen, with sudo
// if the host needs it (sudo.ts). That shell then gets the script on its input, wrapped so that it is killed on a
// timeout or a disconnect, and so that its output can be told from that of the login shell (script-frame.ts).

import { randomUUID } from 'node:crypto';
import { join, resolve } from 'node:path';
import { removeDirectory } from '#adapters/os/remove-directory.js';
import { type Clocks, readAwake, runningTime, sleptFromNow } from '#adapters/os/running-time.js';
import type { HostConnection } from '#core/fleet/fleet.js';
import { messageOf } from '#core/messages/errors.js';
import type { Unreachable } from '#core/state/observed/host.js';
import { oneLine } from '../remote/output.js';
import { redactSecrets } from '../remote/redact-secrets.js';
import { type SshLogin, sshArguments, sshLogin, writeSshFiles } from './client.js';
import { answered, loginFailure, unreachable } from './failures.js';
import type { ConnectorOptions } from './options.js';
import { Process, type ProcessResult } from './process.js';
import { frame, frameToFinish } from './script-frame.js';
import { type Question, Session } from './session.js';
import {
  CHECK_PASSWORD,
  missingPassword,
  RECEIVE_FILE,
  ROOT_SHELL,
  ROOT_SHELL_WITH_PASSWORD,
  rejectedPassword,
  USER_SHELL,
} from './sudo.js';

/** The outcome of a script. Failures are returned, never thrown. */
export type Result =
  | { readonly kind: 'done'; readonly stdout: string }
  /** The script ended with a status other than 0. `stderr` is redacted. */
  | { readonly kind: 'exited'; readonly code: number; readonly stdout: string; readonly stderr: string }
  | Unreachable
  | { readonly kind: 'timed-out'; readonly seconds: number };

export interface Connection {
  /**
   * Runs `script` with the host's `sh` and kills it after `seconds`. `$1` is the connecting user's home directory. The
   * script and `stdin` are sent verbatim over standard input and never appear on a command line. `stdin` must not
   * contain NUL. A missing final newline is added. A disconnect kills the script too, unless it `outlivesConnection`.
   */
  run(script: string, stdin: string, seconds: number, options?: { outlivesConnection: boolean }): Promise<Result>;
  /**
   * Like `run`, for a script that answers each question on its input and changes nothing. The script keeps running for
   * the next question. A question may be asked twice.
   */
  ask?(script: string, question: Question): Promise<Result>;
  /** Writes a new file as the connecting user. `path` must need no quoting. A failed write leaves no file. */
  send(path: string, content: Buffer, seconds: number): Promise<Result>;
}

export interface Connector {
  /** The host is not contacted until the first `run`. `name` is its inventory name, used in messages. */
  connect(name: string, connection: HostConnection): Connection;
  /** Stops running commands, closes all connections and removes the temporary files. */
  close(): Promise<void>;
}

/** Makes connections that share one set of keys, known hosts and temporary files. */
export function createConnector(options: ConnectorOptions): Connector {
  const directory = join(resolve(options.temp), `fleet-role-${randomUUID()}`);
  const logins: SshLogin[] = [];
  const shutdown = new AbortController();
  const { signal } = shutdown;
  const usesUserSshConfig = options.workstation !== undefined;

  const clocks: Clocks = { clock: Date.now, timeAsleep: options.timeAsleep };
  const retriesUntil = runningTime(clocks) + (options.propagationSeconds ?? 0) * 1000;

  const loginTo = (name: string, connection: HostConnection): SshLogin => {
    if (logins.length === 0) {
      options.onSecretFiles?.([directory]);
      writeSshFiles(directory, options);
    }
    const args = sshArguments(name, connection, options);
    const login = sshLogin(directory, `host${logins.length + 1}`, args, {
      signal,
      usesUserSshConfig,
      clocks,
      retriesUntil,
    });
    logins.push(login);
    return login;
  };

  return {
    connect(name, connection) {
      const login = connection.type === 'ssh' ? loginTo(name, connection) : null;
      const location =
        login === null
          ? { cwd: undefined }
          : { cwd: directory, detached: true, inheritsEnvironment: usesUserSshConfig };
      const start: StartCommand = (command) =>
        new Process([...(login?.command ?? ['sh', '-c']), command], { signal, ...location });
      const inShell = createShellSelector(start, connection, options);
      const afterLogin = async (work: () => Promise<Result>): Promise<Result> => {
        const loginError = signal.aborted ? SHUTTING_DOWN : await login?.open();
        const result = loginError ?? (await work());
        if (result.kind !== 'unreachable') return result;
        const failure = signal.aborted ? SHUTTING_DOWN : result;
        return { ...failure, message: `${name}: ${failure.message}` };
      };
      const run: Connection['run'] = (script, stdin, seconds, runOptions) =>
        afterLogin(() =>
          inShell(async (shell, prefix) => {
            const mark = `fleet-role-${randomUUID()}`;
            const framed = (runOptions?.outlivesConnection ? frameToFinish : frame)(script, stdin, seconds, mark);
            const result = await start(shell).exchange(prefix + framed, seconds);
            return parseFramedResult(result, mark, seconds);
          }),
        );
      return {
        run,
        ask: createSessionKeeper(start, (attempt) => afterLogin(() => inShell(attempt)), run, clocks),
        send: (...args) => afterLogin(() => sendFile(start, ...args)),
      };
    },
    async close() {
      shutdown.abort();
      await Promise.all(logins.map((login) => login.close()));
      try {
        await removeDirectory(directory);
      } catch (error) {
        options.logger.warning(`Could not remove ${directory}: ${messageOf(error)}. Remove it by hand.`);
      }
    },
  };
}

const SHUTTING_DOWN = unreachable('The command was cancelled because the run is shutting down.');
const LOST = unreachable('The connection was lost while a script was running.', 'Check that the host is up.');

const OVERFLOWED = answered(
  unreachable(
    'A command printed too much output, and was stopped.',
    "Check the login shell's startup files on the host.",
  ),
);

/** ssh exits with 255 for its own errors, and a process that was killed has no status. */
function isConnectionFailure(code: number | null): code is 255 | null {
  return code === null || code === 255;
}

type StartCommand = (command: string) => Process;

/** A script cannot carry a large file, because some shells read their input one byte at a time. */
async function sendFile(start: StartCommand, path: string, content: Buffer, seconds: number): Promise<Result> {
  const receiver = start(`${RECEIVE_FILE} ${path}`);
  const { code, stdout, stderr, timedOut, overflowed } = await receiver.exchange(content, seconds);
  if (overflowed) return OVERFLOWED;
  if (timedOut) return { kind: 'timed-out', seconds };
  if (isConnectionFailure(code)) return LOST;
  return code === 0 ? { kind: 'done', stdout } : { kind: 'exited', code, stdout, stderr: redactSecrets(stderr) };
}

/** sudo exited before the script started. */
interface SudoFailure {
  readonly kind: 'sudo-failed';
  readonly output: string;
}

const PASSWORD_CHECK_SECONDS = 60;

/** Runs a script with the command `shell`, whose input begins with `prefix`. */
type Attempt = (shell: string, prefix: string) => Promise<Result | SudoFailure>;
type InShell = (attempt: Attempt) => Promise<Result>;

/** Runs scripts as the user or as root. A password is sent only if sudo needs it, and never again once rejected. */
function createShellSelector(start: StartCommand, connection: HostConnection, options: ConnectorOptions): InShell {
  // Null until sudo has needed a password. From then on, the password that it accepted, or the failure to return.
  let verified: Promise<string | Unreachable> | null = null;
  let isFromInventory = false;
  const verify = async (password: string): Promise<string | Unreachable> => {
    options.mask?.(password);
    const { code, stderr } = await start(CHECK_PASSWORD).exchange(`${password}\n`, PASSWORD_CHECK_SECONDS);
    if (code === 0) return password;
    if (!isConnectionFailure(code)) return answered(rejectedPassword(oneLine(stderr), isFromInventory));
    // The password was not judged, so the next script starts over.
    verified = null;
    return LOST;
  };
  return async (runIn) => {
    if (verified === null) {
      const result = await runIn(connection.become ? ROOT_SHELL : USER_SHELL, '');
      if (result.kind !== 'sudo-failed') return result;
      if (!connection.become) return shellFailure(result.output);
      const own = connection.becomePassword?.() ?? null;
      const candidate = own ?? options.becomePassword ?? null;
      if (candidate === null) return answered(missingPassword(result.output, connection.becomePassword !== undefined));
      isFromInventory = own !== null;
      // A concurrent script may have started the check.
      verified ??= verify(candidate);
    }
    const password = await verified;
    if (typeof password !== 'string') return password;
    const result = await runIn(ROOT_SHELL_WITH_PASSWORD, `${password}\n\n`);
    if (result.kind !== 'sudo-failed') return result;
    const rejection = answered(rejectedPassword(result.output, isFromInventory));
    verified = Promise.resolve(rejection);
    return rejection;
  };
}

/** Keeps one session open. While it is busy, further questions get a command of their own, so that none has to wait. */
function createSessionKeeper(
  start: StartCommand,
  inShell: InShell,
  run: Connection['run'],
  clocks: Clocks,
): Required<Connection>['ask'] {
  let session: Session | null = null;
  let isBusy = false;
  const askInSession = async (script: string, question: Question): Promise<Result> => {
    if (session?.canAnswer(script, question)) {
      const result = parseFramedResult(await session.ask(question), session.mark, question.seconds);
      // A reboot or a new container may have ended the session a moment ago, which says nothing about the host now.
      if (result.kind === 'done' || result.kind === 'timed-out') return result;
    }
    session?.close();
    return inShell(async (shell, prefix) => {
      session = new Session(start(shell), script, sleptFromNow(clocks));
      return parseFramedResult(await session.open(prefix, question), session.mark, question.seconds);
    });
  };
  const ask = (script: string, question: Question): Promise<Result> => {
    if (isBusy) return run(script, question.input, question.seconds);
    isBusy = true;
    return askInSession(script, question).finally(() => {
      isBusy = false;
    });
  };
  return (script, question) => readAwake(clocks, () => ask(script, question));
}

/** Parses the output of a framed script. Anything before the mark comes from the login shell. */
function parseFramedResult({ code, ...output }: ProcessResult, mark: string, seconds: number): Result | SudoFailure {
  if (output.timedOut) return { kind: 'timed-out', seconds };
  if (output.overflowed) return OVERFLOWED;
  const [before = '', stdout] = output.stdout.split(`\n${mark}\n`);
  const [errorsBefore = '', stderr = ''] = output.stderr.split(`\n${mark}\n`);
  // Without the mark, `stdout` is undefined, and the script never started.
  if (isConnectionFailure(code)) return stdout === undefined ? loginFailure(errorsBefore) : LOST;
  if (stdout !== undefined)
    return code === 0 ? { kind: 'done', stdout } : { kind: 'exited', code, stdout, stderr: redactSecrets(stderr) };
  const detail = oneLine(errorsBefore) || oneLine(before) || `exit status ${code}`;
  return /sudo/i.test(detail) ? { kind: 'sudo-failed', output: detail } : shellFailure(detail);
}

function shellFailure(output: string): Unreachable {
  return answered(
    unreachable(
      `The login shell could not run \`sh\`. Output: ${output}`,
      'Log in as the same user to check the shell.',
    ),
  );
}
