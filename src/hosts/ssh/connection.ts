import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { messageOf } from '../../errors.js';
import type { HostConnection } from '../../fleet/fleet.js';
import type { Unreachable } from '../../plan/observation.js';
import { type SshLogin, sshArguments, sshLogin, writeSshFiles } from './client.js';
import { loginFailure, oneLine, unreachable } from './failures.js';
import type { ConnectorOptions } from './options.js';
import { type Ended, execute, frame } from './shell.js';

/** What became of one script on one host: always a value, never an exception. */
export type Result =
  | { readonly kind: 'done'; readonly stdout: string }
  /** The script ended with a status other than 0. */
  | { readonly kind: 'exited'; readonly code: number; readonly stdout: string; readonly stderr: string }
  | Unreachable
  | { readonly kind: 'timed-out'; readonly seconds: number };

/** The whole interface to a host. */
export interface Connection {
  /**
   * Runs `script` by the host's `sh`, with `stdin` as its standard input and the connecting user's home as `$1`, for at
   * most `seconds`: then it is ended there. Both travel over standard input only: nothing of them stands on a command
   * line or is expanded. `stdin` is text without NUL; a missing final newline is added.
   */
  run(script: string, stdin: string, seconds: number): Promise<Result>;
}

export interface Connector {
  /** A connection to one host; nothing is contacted before its first `run`. `name` is the inventory name, for words. */
  connect(name: string, connection: HostConnection): Connection;
  /** Ends what still runs, here and on the hosts, closes every connection and removes every file. */
  close(): Promise<void>;
}

/** Makes connections that share one set of keys, known hosts and temporary files. */
export function createConnector(options: ConnectorOptions): Connector {
  const directory = join(resolve(options.temp), `fleet-role-${randomUUID()}`);
  const logins: SshLogin[] = [];
  const ending = new AbortController();
  const { signal } = ending;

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
      // Every login shell takes this for the same: bash, dash, zsh, fish, csh. Root needs no sudo, and may have none.
      const shell = connection.become
        ? `exec sh -c '[ "$(id -u)" = 0 ] || exec sudo -H -n sh -s "$0"; exec sh -s "$0"' "$HOME"`
        : 'exec sh -s "$HOME"';
      const command = [...(login?.command ?? ['sh', '-c']), shell];
      const cwd = login === null ? undefined : directory;
      const attempt = async (script: string, stdin: string, seconds: number): Promise<Result> => {
        const failure = (await login?.open()) ?? null;
        if (failure !== null) return failure;
        const mark = `fleet-role-${randomUUID()}`;
        const ended = await execute(command, { input: frame(script, stdin, seconds, mark), seconds, signal, cwd });
        return ended.late ? { kind: 'timed-out', seconds } : resultOf(ended, mark);
      };
      return {
        async run(script, stdin, seconds) {
          const result = signal.aborted ? ENDING : await attempt(script, stdin, seconds);
          if (result.kind !== 'unreachable') return result;
          const failure = signal.aborted ? ENDING : result;
          return { ...failure, message: `${name}: ${failure.message}` };
        },
      };
    },
    async close() {
      ending.abort();
      await Promise.all(logins.map((login) => login.close()));
      try {
        rmSync(directory, { recursive: true, force: true });
      } catch (error) {
        options.logger.warning(`Could not remove ${directory}: ${messageOf(error)}. Remove it by hand.`);
      }
    },
  };
}

const ENDING = unreachable('the run is ending and does nothing more there.');
const LOST = unreachable(
  'the connection was lost while a script ran there. Check that the machine is on, and run this again.',
);

/** What became of a framed script. What was printed before the mark is the login shell's. */
function resultOf({ code, ...said }: Ended, mark: string): Result {
  const [before = '', stdout] = said.stdout.split(`\n${mark}\n`);
  const [errorsBefore = '', stderr = ''] = said.stderr.split(`\n${mark}\n`);
  if (code === null || code === 255) return stdout === undefined ? loginFailure(errorsBefore) : LOST;
  if (stdout !== undefined) return code === 0 ? { kind: 'done', stdout } : { kind: 'exited', code, stdout, stderr };
  const words = oneLine(errorsBefore) || oneLine(before) || `exit status ${code}`;
  return /sudo/i.test(words)
    ? unreachable(`sudo refused. Allow it without a password (NOPASSWD), or drop ansible_become. It says: ${words}`)
    : unreachable(`its login shell ran no \`sh\`. Log in as that user and try it. It says: ${words}`);
}
