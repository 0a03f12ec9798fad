import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { Unreachable } from '#core/state/observed/host.js';
import { type Known, unknown } from '#core/state/observed/known.js';
import type { ConfigProblem } from '#core/state/role-change/config-problem.js';
import type { Connection, Result } from '../ssh/connection.js';
import { firstLine } from './output.js';
import { redactSecrets } from './redact-secrets.js';

/** A problem on the host that prevents an observation or a step. The message is shown to the user. */
export class HostError extends Error {
  /** Set if the host could not be reached. */
  readonly unreachable: Unreachable | null;

  constructor(message: string, unreachable: Unreachable | null = null) {
    super(message);
    this.unreachable = unreachable;
  }
}

/** A script that ran on the host and failed. */
export class CommandError extends HostError {
  /** The script's own error, without a full stop. */
  readonly output: string;

  constructor(output: string) {
    super(`A command failed on the host: ${output}.`);
    this.output = output;
  }
}

/** Runs a script with the given input lines and returns its output. Throws a HostError on failure. */
export async function run(
  connection: Connection,
  script: string,
  input: readonly string[] = [],
  seconds = 30,
): Promise<string> {
  return outputOf(await connection.run(script, input.map((line) => `${line}\n`).join(''), seconds));
}

/** Throws a HostError unless the script has succeeded. */
export function outputOf(result: Result): string {
  if (result.kind === 'done') return result.stdout;
  if (result.kind === 'unreachable') throw new HostError(result.message, result);
  if (result.kind === 'exited') throw new CommandError(firstLine(result.stderr) || `exit status ${result.code}`);
  throw new HostError(`A command timed out after ${result.seconds} seconds. Check the load on the host, then retry.`);
}

/** A problem that leaves no configuration to write. */
export class ConfigError extends HostError {
  readonly problem: ConfigProblem;

  constructor(problem: ConfigProblem) {
    super(`${problem.evidence} ${problem.fix}`);
    this.problem = problem;
  }
}

/** A handler for `catch` that turns a HostError into a result. Any other error is a bug, and is thrown again. */
export function onHostError<T>(toResult: (error: HostError) => T): (error: unknown) => T {
  return (error) => {
    if (!(error instanceof HostError)) throw error;
    return toResult(error);
  };
}

const failure = (reason: string, wasDisconnected: boolean): StepResult =>
  wasDisconnected ? { ok: false, reason, wasDisconnected } : failed(reason);

export const asFailure = onHostError(({ message, unreachable }) => failure(message, unreachable !== null));
/** The reason becomes part of another sentence, so it loses its full stop. */
export const asUnknown = onHostError<Known<never>>(({ message }) => unknown(message.replace(/\.$/, '')));

/** Docker may follow an error with a pointer to its help, or to the page of a build in Docker Desktop. */
const DOCKER_POINTER = /^\s*(?:(?:Run|See) 'docker [\w ]+ --help'|View build details: )/;

/** Describes a failed command in one line without a full stop. */
export function describeFailure(result: Exclude<Result, { kind: 'done' }>): string {
  switch (result.kind) {
    case 'unreachable':
      return result.message.replace(/\.$/, '');
    case 'timed-out':
      return `the command timed out after ${result.seconds} seconds`;
    case 'exited': {
      // The error usually follows the progress output.
      const lines = redactSecrets(result.stderr)
        .split('\n')
        .filter((line) => line.trim() !== '' && !DOCKER_POINTER.test(line));
      return firstLine(lines.at(-1) ?? '') || `the command exited with status ${result.code}`;
    }
  }
}

/** The result of a step's script. It names any backup that the script has made, even if a later command failed. */
export function toStepResult(result: Result): StepResult {
  const outcome = result.kind === 'done' ? OK : failure(`${describeFailure(result)}.`, result.kind === 'unreachable');
  const backup = 'stdout' in result ? /^backup (.+)$/m.exec(result.stdout)?.[1] : undefined;
  return backup === undefined ? outcome : { ...outcome, backup };
}

/** Long enough for ssh's keepalive messages to end a connection whose host is gone. */
const CONFIRM_SECONDS = 60;

/**
 * A command also times out when its host goes to sleep, because ssh notices that only later. With the returned
 * connection, such a host is unreachable, and a timeout means that sshd still answers.
 */
export function confirmingTimeouts(connection: Connection): Connection {
  return {
    ...connection,
    async run(...args) {
      const result = await connection.run(...args);
      if (result.kind !== 'timed-out') return result;
      const check = await connection.run(':', '', CONFIRM_SECONDS);
      return check.kind === 'unreachable' ? check : result;
    },
  };
}
