import type { Note } from '#core/operations/refusal.js';
import type { WayBack } from '#core/operations/restart-record.js';
import type { StepResult } from '#core/operations/step-result.js';
import type { Facts } from '#core/state/facts.js';
import type { HostObservation } from '#core/state/observed/host.js';
import type { Clients } from '../clients.js';

/** What `executeStep` needs of the run that a step belongs to. */
export interface StepContext {
  /** The state that the step was planned from. */
  readonly facts: Facts;
  readonly clients: Clients;
  /** False in an outage, because the lock needs the API. */
  readonly holdsLock: boolean;
  /** Confirms that the lock is still held, and waits out an API outage to do so. See `RunLock.verifyOrAbort`. */
  readonly verifyLock: (expectsOutage: boolean) => Promise<StepResult>;
  /** Whether this machine has slept since `facts` were observed. */
  readonly hasSlept: () => boolean;
  /** Aborted when the run is cancelled. */
  readonly signal: AbortSignal;
  /** The observations that are still current, by host. A step removes a host to have it observed again. */
  readonly observations: Map<string, HostObservation>;
  /** Receives what the step adds to the report. */
  readonly notes: Note[];
  /** Receives each backup that the record of a restart or an upgrade may name. */
  readonly backups: Backup[];
  /** Receives the taints that a drain has found, by host. */
  readonly taintsAtDrain: Map<string, readonly string[]>;
}

export type Backup = Omit<WayBack, 'release'>;

/** A signal that is aborted when the run is cancelled or loses the lock. */
export function createInterruptSignal({ signal, clients }: StepContext): AbortSignal {
  return AbortSignal.any([signal, clients.cluster.lockLoss]);
}
