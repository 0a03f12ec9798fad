import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { messageOf } from '../../errors.js';
import type { HostConnection } from '../../fleet/fleet.js';
import type { Unreachable } from '../../plan/observation.js';
import { type SshLogin, sshArguments, sshLogin, writeSshFiles } from './client.js';
import { loginFailure, oneLine, unreachable } from './failures.js';
import type { ConnectorOptions } from './options.js';
import { execute, frame, type ProcessResult } from './shell.js';

/** The outcome of a script. Failures are returned, never thrown. */
export type Result =
  | { readonly kind: 'done'; readonly stdout: string }
  /** The script ended with a status other than 0. */
  | { readonly kind: 'exited'; readonly code: number; readonly stdout: string; readonly stderr: string }
  | Unreachable
  | { readonly kind: 'timed-out'; readonly seconds: number };

export interface Connection {
  /**
   * Runs `script` with the host's `sh` and kills it after `seconds`. `$1` is the connecting user's home directory. The
   * script and `stdin` are sent verbatim over standard input and never appear on a command line. `stdin` must not
   * contain NUL. A missing final newline is added.
   */
  run(script: string, stdin: string, seconds: number): Promise<Result>;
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

  const loginTo = (name: string, connection: HostConnection): SshLogin => {
    if (logins.length === 0) {
      options.onSecretFiles?.([directory]);
      writeSshFiles(directory, options);
    }
    const login = sshLogin(directory, `host${logins.length + 1}`, sshArguments(name, connection, options), signal);
    logins.push(login);
    return login;
  };

  return {
    connect(name, connection) {
      const login = connection.type === 'ssh' ? loginTo(name, connection) : null;
      // This syntax works in bash, dash, zsh, fish and csh. Root skips sudo, which may not be installed.
      const shell = connection.become
        ? `exec sh -c '[ "$(id -u)" = 0 ] || exec sudo -H -n sh -s "$0"; exec sh -s "$0"' "$HOME"`
        : 'exec sh -s "$HOME"';
      const command = [...(login?.command ?? ['sh', '-c']), shell];
      const cwd = login === null ? undefined : directory;
      const attempt = async (script: string, stdin: string, seconds: number): Promise<Result> => {
        const failure = (await login?.open()) ?? null;
        if (failure !== null) return failure;
        const mark = `fleet-role-${randomUUID()}`;
        const result = await execute(command, { input: frame(script, stdin, seconds, mark), seconds, signal, cwd });
        return result.timedOut ? { kind: 'timed-out', seconds } : resultOf(result, mark);
      };
      return {
        async run(script, stdin, seconds) {
          const result = signal.aborted ? SHUTTING_DOWN : await attempt(script, stdin, seconds);
          if (result.kind !== 'unreachable') return result;
          const failure = signal.aborted ? SHUTTING_DOWN : result;
          return { ...failure, message: `${name}: ${failure.message}` };
        },
      };
    },
    async close() {
      shutdown.abort();
      await Promise.all(logins.map((login) => login.close()));
      try {
        rmSync(directory, { recursive: true, force: true });
      } catch (error) {
        options.logger.warning(`Could not remove ${directory}: ${messageOf(error)}. Remove it by hand.`);
      }
    },
  };
}

const SHUTTING_DOWN = unreachable('The command was cancelled because the run is shutting down.');
const LOST = unreachable('The connection was lost while a script was running. Check that the host is up, then retry.');

/** Parses the output of a framed script. Anything before the mark comes from the login shell. */
function resultOf({ code, ...output }: ProcessResult, mark: string): Result {
  const [before = '', stdout] = output.stdout.split(`\n${mark}\n`);
  const [errorsBefore = '', stderr = ''] = output.stderr.split(`\n${mark}\n`);
  if (code === null || code === 255) return stdout === undefined ? loginFailure(errorsBefore) : LOST;
  if (stdout !== undefined) return code === 0 ? { kind: 'done', stdout } : { kind: 'exited', code, stdout, stderr };
  const detail = oneLine(errorsBefore) || oneLine(before) || `exit status ${code}`;
  return /sudo/i.test(detail)
    ? unreachable(`sudo failed. Allow passwordless sudo (NOPASSWD), or remove ansible_become. Output: ${detail}`)
    : unreachable(
        `The login shell could not run \`sh\`. Log in as the same user to check the shell. Output: ${detail}`,
      );
}
