import type { Unreachable } from '../../state/observed/host.js';
import type { ConfigProblem } from '../../state/role-change/config-problem.js';
import { firstLine } from '../remote/output.js';
import type { Connection } from '../ssh/connection.js';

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
  const result = await connection.run(script, input.map((line) => `${line}\n`).join(''), seconds);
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
