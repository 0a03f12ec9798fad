// Reads the check runs that fleet-role has left on a commit of the fleet branch. The plan of a pull request cannot ask
// the cluster what has been applied, because its job has no SSH key.

import { MODES, type Mode } from '#core/operations/command-properties.js';
import type { Settings } from '#core/settings/settings.js';
import { digest } from './hashes.js';
import { parseStateRecords, type StoredRecord } from './state-record.js';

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
  readonly id: number;
  readonly external_id: string | null;
  readonly name: string;
  readonly conclusion: string | null;
  readonly started_at: string | null;
  readonly completed_at: string | null;
  readonly output: { readonly summary: string | null; readonly text: string | null };
}

export interface EarlierRun {
  /** A dry run counts as a plan. */
  readonly mode: Mode;
  readonly conclusion: string | null;
  /** When it ended or, if it has not, when it began. In milliseconds since 1970. */
  readonly time: number;
  /** Null for a run of an earlier release, and for one that has not published its report. */
  readonly records: readonly StoredRecord[] | null;
  /** It was refused for lack of a reviewed plan. */
  readonly isStopped: boolean;
}

/**
 * Gives null if the commit's check runs cannot be read.
 * @param inventory the inventory's path, for a reader that does not have the workflow's inputs.
 */
export type ListEarlierRuns = (commit: string, inventory?: string | null) => Promise<readonly EarlierRun[] | null>;

/**
 * Newest first.
 * @param inventories the values that the workflow's input `inventory` may have.
 */
export function readEarlierRuns(
  runs: readonly ListedCheckRun[],
  inventories: readonly (string | null)[],
): readonly EarlierRun[] {
  const modes = new Map<string, Mode>();
  for (const inventory of inventories) {
    for (const mode of MODES) {
      modes.set(checkRunId(mode, { inventory, dryRun: false }), mode);
      modes.set(checkRunId(mode, { inventory, dryRun: true }), 'plan');
      // Earlier releases set no ID.
      modes.set(defaultCheckName(mode, { inventory }), mode);
    }
  }
  return runs
    .toSorted((a, b) => b.id - a.id)
    .flatMap(({ external_id: id, name, conclusion, started_at: start, completed_at: end, output }) => {
      const mode = modes.get(id || name);
      if (mode === undefined) return [];
      const records = parseStateRecords(output.text ?? '');
      // Earlier releases show a stop only in their report.
      const isStopped = records?.some((each) => each.isStopped) ?? output.summary?.includes('plan-differs') === true;
      return { mode, conclusion, time: Date.parse(end ?? start ?? ''), records, isStopped };
    });
}

/**
 * - `unfinished`: each apply has failed, was refused or cancelled, or is still running.
 * - `drifted`: there was no apply, and a drift check has found something, which may be an unapplied commit.
 */
type ApplyOutcome = 'applied' | 'unfinished' | 'drifted' | 'none';

/** What the results of a commit's runs suggest. Unlike a state record, they say nothing about the k3s releases. */
export function inferOutcome(runs: readonly EarlierRun[]): ApplyOutcome {
  const runsOf = (wanted: Mode): readonly EarlierRun[] => runs.filter(({ mode }) => mode === wanted);
  const [applies, driftChecks] = [runsOf('apply'), runsOf('drift')];
  // The commit may have been applied from a terminal. A drift check fails as long as a commit is unapplied.
  if ([...applies, ...driftChecks].some(({ conclusion }) => conclusion === 'success')) return 'applied';
  if (applies.length > 0) return 'unfinished';
  return driftChecks.length > 0 ? 'drifted' : 'none';
}
