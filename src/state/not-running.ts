import { type Unknown, unknown } from './observation.js';

/** A value is unknown because the host showed that the process which would report it is not running. */
export interface NotRunning extends Unknown {
  readonly cause: 'not-running';
}

export function notRunning(why: string): NotRunning {
  return { ...unknown(why), cause: 'not-running' };
}

export function isNotRunning(fact: Unknown): boolean {
  return 'cause' in fact && fact.cause === 'not-running';
}
