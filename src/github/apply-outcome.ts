// Finds out from a commit's check runs whether it has been applied. The plan of a pull request cannot ask the cluster,
// because its job has no SSH key.

import type { Mode } from '../operations/command-properties.js';
import type { Settings } from '../settings/settings.js';
import type { GitHub } from './client.js';
import { digest } from './hashes.js';

/**
 * - `unfinished`: each apply has failed, was refused or cancelled, or is still running.
 * - `drifted`: there was no apply, and a drift check has found something, which may be an unapplied commit.
 */
export type ApplyOutcome = 'applied' | 'unfinished' | 'drifted' | 'none';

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

export async function findApplyOutcome(
  github: GitHub,
  target: { readonly owner: string; readonly repo: string; readonly ref: string },
  { inventory }: Pick<Settings, 'inventory'>,
): Promise<ApplyOutcome> {
  const runs = await github.paginate(github.rest.checks.listForRef, { ...target, filter: 'all', per_page: 100 });
  const inputs = { inventory, dryRun: false };
  const conclusionsOf = (mode: Mode): readonly (string | null)[] =>
    runs
      // Earlier releases set no ID.
      .filter(({ external_id: id, name }) =>
        id ? id === checkRunId(mode, inputs) : name === defaultCheckName(mode, inputs),
      )
      .map(({ conclusion }) => conclusion);
  const [applies, driftChecks] = [conclusionsOf('apply'), conclusionsOf('drift')];
  // The commit may have been applied from a terminal. A drift check fails as long as a commit is unapplied.
  if ([...applies, ...driftChecks].includes('success')) return 'applied';
  if (applies.length > 0) return 'unfinished';
  return driftChecks.length > 0 ? 'drifted' : 'none';
}
