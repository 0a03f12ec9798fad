import type { ConfigProblem } from '../../state/config-problem.js';
import { HostError } from './commands.js';

/** A problem that leaves no configuration to write. */
export class ConfigError extends HostError {
  readonly problem: ConfigProblem;

  constructor(problem: ConfigProblem) {
    super(`${problem.evidence} ${problem.fix}`);
    this.problem = problem;
  }
}
