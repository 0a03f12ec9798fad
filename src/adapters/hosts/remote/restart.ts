import type { RestartService } from '#core/operations/step.js';
import { restartSeconds } from '#core/operations/step-properties.js';
import type { Connection, Result } from '../ssh/connection.js';
import { HostError } from './command.js';

export type RestartLimit = Pick<RestartService, 'backsUp' | 'deadline'>;

/** The time in which a script reaches the host, and in which its processes end after its time limit. */
const MARGIN_SECONDS = 5;
/** With less time than this, a script could be ended between the stop and the start. */
const MINIMUM_SECONDS = 90;

/**
 * Runs a script that stops k3s and starts it again. Nothing else would start k3s if the run were killed in between, so
 * the script outlives the connection. It ends before the step's deadline, which is when the next run may begin.
 */
export async function runRestart(connection: Connection, script: string, step: RestartLimit): Promise<Result> {
  const remaining = step.deadline === undefined ? restartSeconds(step) : (step.deadline - Date.now()) / 1000;
  if (remaining < MINIMUM_SECONDS)
    throw new HostError('The host answered too slowly for k3s to be restarted in time. Check its load, then retry.');
  return connection.run(script, '', Math.floor(remaining) - MARGIN_SECONDS, { outlivesConnection: true });
}
