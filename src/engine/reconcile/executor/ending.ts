import type { Refusal } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';

export type RunFailure =
  | {
      readonly kind: 'step';
      readonly step: Step & { readonly isRollback?: boolean };
      readonly reason: string;
      /** The run had not been cancelled when the step failed, so the report shows a cause of its own. */
      readonly precedesCancellation?: boolean;
    }
  | {
      readonly kind:
        | 'lock-unavailable'
        | 'lock-lost'
        | 'lock-not-released'
        // The run needs a step that the operator has not confirmed.
        | 'unconfirmed'
        // `authorizeStep` has rejected a step.
        | 'not-authorized'
        // The last-applied record could not be written.
        | 'not-recorded'
        // The servers may hold different data after a recovery.
        | 'diverged';
      readonly reason: string;
    };

/** `aborted`: no further step is safe on any host. `failed`: a host's step failed, and the others went on. */
export type Ending = 'cancelled' | 'lock-lost' | 'aborted' | 'failed' | 'refused' | 'finished';

/** How the run would end now. The endings are tested from the most to the least severe. */
export function decideEnding(
  isCancelled: boolean,
  failures: readonly RunFailure[],
  refused: readonly Refusal[],
): Ending {
  if (isCancelled) return 'cancelled';
  if (failures.some(({ kind }) => kind === 'lock-lost')) return 'lock-lost';
  // Only a failed step is confined to its host. The snapshot is an exception: no membership may change without it.
  if (failures.some((each) => each.kind !== 'step' || each.step.action === 'snapshot')) return 'aborted';
  if (failures.length > 0) return 'failed';
  return refused.length > 0 ? 'refused' : 'finished';
}

/** What a run may still do, given its ending. */
export interface Cleanup {
  /** Take further steps, including a rollback, and write its record. */
  readonly continues: boolean;
  /** Lift its own cordons. After the lock is lost, they may belong to another run. */
  readonly uncordons: boolean;
  /** Read the logs of failed services. A cancelled job has no time for that: GitHub kills it within ten seconds. */
  readonly diagnoses: boolean;
}

export const CLEANUP: { readonly [E in Ending]: Cleanup } = {
  cancelled: { continues: false, uncordons: true, diagnoses: false },
  'lock-lost': { continues: false, uncordons: false, diagnoses: true },
  aborted: { continues: false, uncordons: true, diagnoses: true },
  failed: { continues: true, uncordons: true, diagnoses: true },
  refused: { continues: true, uncordons: true, diagnoses: true },
  finished: { continues: true, uncordons: true, diagnoses: false },
};
