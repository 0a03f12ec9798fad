// Finds out from a commit's check runs whether it has been applied. The plan of a pull request cannot ask the cluster,
// because its job has no SSH key.

import type { Mode } from '../operations/command-properties.js';
import type { Settings } from '../settings/settings.js';
import { digest } from './hashes.js';

/**
 * - `unfinished`: each apply has failed, was refused or cancelled, or is still running.
 * - `stopped`: the same, and one of them was refused for lack of a reviewed plan.
 * - `drifted`: there was no apply, and a drift check has found something, which may be an unapplied commit.
 */
export type ApplyOutcome = 'applied' | 'unfinished' | 'stopped' | 'drifted' | 'none';

type FleetInputs = Pick<Settings, 'inventory' | 'dryRun'>;

/**
 * The `external_id` of a run's check run, which identifies it under any `check-name`. Later versions read it, so its
 * format is fixed.
 */
export function checkRunId(mode: Mode, { inventory, dryRun }: FleetInputs): string {
  return `fleet-role ${mode}${dryRun ? ' preview' : ''} ${digest(inventory)}`;
}

/** A repository with several inventories has one job for each, and their check runs need distinct names. */
export function defaultCheckName(mode: Mode, { inventory }: Pick<Settings, 'inventory'>): string {
  return ['fleet-role', mode, inventory ?? ''].join(' ').trim();
}

/** The fields of the REST API. */
export interface ListedCheckRun {
  readonly external_id: string | null;
  readonly name: string;
  readonly conclusion: string | null;
  readonly completed_at: string | null;
  readonly output: { readonly summary: string | null };
}

interface OutcomeQuery {
  /** The inventory's path, for a reader that does not have the workflow's inputs. */
  readonly inventory?: string | null;
  /** A time in ISO format. Only the runs that had ended by then count. */
  readonly before?: string;
}

/** Gives null if the commit's check runs cannot be read. */
export type FindApplyOutcome = (commit: string, query?: OutcomeQuery) => Promise<ApplyOutcome | null>;

/** @param inventories the values that the workflow's input `inventory` may have. */
export function readApplyOutcome(
  runs: readonly ListedCheckRun[],
  inventories: readonly (string | null)[],
  before?: string,
): ApplyOutcome {
  const ended = runs.filter(
    ({ completed_at: end }) => before === undefined || Date.parse(end ?? '') < Date.parse(before),
  );
  const isRunOf = (mode: Mode, { external_id: id, name }: ListedCheckRun): boolean =>
    inventories.some((inventory) =>
      // Earlier releases set no ID.
      id ? id === checkRunId(mode, { inventory, dryRun: false }) : name === defaultCheckName(mode, { inventory }),
    );
  const applies = ended.filter((run) => isRunOf('apply', run));
  const driftChecks = ended.filter((run) => isRunOf('drift', run));
  // The commit may have been applied from a terminal. A drift check fails as long as a commit is unapplied.
  if ([...applies, ...driftChecks].some(({ conclusion }) => conclusion === 'success')) return 'applied';
  if (applies.some(({ output }) => output.summary?.includes('plan-differs'))) return 'stopped';
  if (applies.length > 0) return 'unfinished';
  return driftChecks.length > 0 ? 'drifted' : 'none';
}
