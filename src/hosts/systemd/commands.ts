import type { Unreachable } from '../../plan/observation.js';
import { firstLine } from '../output.js';
import type { Connection } from '../ssh/connection.js';

/** Something on the host that stops a look or a step, in a sentence. */
export class HostError extends Error {
  /** Set where the host could not be asked at all. */
  readonly unreachable: Unreachable | null;

  constructor(message: string, unreachable: Unreachable | null = null) {
    super(message);
    this.unreachable = unreachable;
  }
}

/** Runs a script on the host, its input line by line, and gives what it printed. Throws a HostFault. */
export async function run(
  connection: Connection,
  script: string,
  input: readonly string[] = [],
  seconds = 30,
): Promise<string> {
  const result = await connection.run(script, input.map((line) => `${line}\n`).join(''), seconds);
  if (result.kind === 'done') return result.stdout;
  if (result.kind === 'unreachable') throw new HostError(result.message, result);
  if (result.kind === 'exited')
    throw new HostError(`The host refused: ${firstLine(result.stderr) || `exit status ${result.code}`}.`);
  throw new HostError(
    `The host did not finish within ${result.seconds} seconds. Look at what keeps it busy, then run this again.`,
  );
}
