import type { Refusal } from '../operations/refusal.js';
import type { Step } from '../operations/step.js';

export type RunFailure =
  | { readonly kind: 'step'; readonly step: Step; readonly reason: string; readonly precedesCancellation?: boolean }
  | {
      readonly kind:
        | 'lock-unavailable'
        | 'lock-lost'
        | 'lock-not-released'
        | 'unconfirmed'
        | 'no-mandate'
        | 'not-recorded'
        | 'diverged';
      readonly reason: string;
    };

/** `aborted`: no further step is safe on any host. `failed`: a host's step failed, and the others went on. */
export type Ending = 'cancelled' | 'lock-lost' | 'aborted' | 'failed' | 'refused' | 'finished';

/** How the run would end now. */
export function endingOf(isCancelled: boolean, failures: readonly RunFailure[], refused: readonly Refusal[]): Ending {
  if (isCancelled) return 'cancelled';
  if (failures.some(({ kind }) => kind === 'lock-lost')) return 'lock-lost';
  // No membership changes without the snapshot.
  if (failures.some((each) => each.kind !== 'step' || each.step.action === 'snapshot')) return 'aborted';
  return failures.length > 0 ? 'failed' : refused.length > 0 ? 'refused' : 'finished';
}

/** What a run may still do, given its ending. */
export interface Cleanup {
  /** Take further steps, including a rollback, and write its record. */
  readonly continues: boolean;
  /** Lift its own cordons. After the lock is lost, they may belong to another run. */
  readonly uncordons: boolean;
  /** Read logs. GitHub kills a cancelled job within ten seconds. */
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
