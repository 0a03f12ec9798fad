import type { Note } from '../operations/refusal.js';
import type { StepResult } from '../operations/step-result.js';
import type { Facts } from '../state/facts.js';
import type { HostObservation } from '../state/observation.js';
import type { Clients } from './observe.js';

export interface StepContext {
  /** The state that the step was planned from. */
  readonly facts: Facts;
  readonly clients: Clients;
  readonly holdsLock: boolean;
  /** Waits out an API outage. A failure ends the run. */
  readonly verifyLock: () => Promise<StepResult>;
  readonly signal: AbortSignal;
  /** A host step removes its host from here, so that the next step observes it again. */
  readonly observations: Map<string, HostObservation>;
  /** Receives what the step adds to the report. */
  readonly notes: Note[];
  /** Receives `HOST:PATH` of each snapshot that the run saves. */
  readonly snapshots: string[];
}
