// What a run on the model is asked to do. Tests are not type-checked, so a request that was written out here would lack
// each field that the product gains. The commands' own constructors build them instead.

import type { Switches } from '#core/operations/remedy.js';
import type { MaintenanceMode } from '#core/operations/restart-record.js';
import { readSettings, type Settings } from '#core/settings/settings.js';
import type { Intent, MaintenanceRequest } from '#core/state/cluster-state.js';
import { createIntent } from '#engine/commands/invocation/context.js';
import type { Io } from '#engine/commands/invocation/io.js';
import { createMaintenanceRequest } from '#engine/commands/maintenance/restart-and-upgrade.js';
import { createRecoveryOptions } from '#engine/commands/recover.js';
import type { RecoveryOptions } from '#engine/reconcile/recovery/gather-evidence.js';

const DEFAULTS = readSettings(() => '');

/** An apply from a terminal, without options, of a commit that follows the last applied one. */
export const INTENT: Intent = {
  ...createIntent(DEFAULTS, { mode: 'apply', head: 'head', repository: 'fleet' }, { workstation: {} } as Io),
  relation: 'forward',
};

/** The value that the switches of an advised command stand for. */
export function rolloutOf({ rollout, rolloutAgents, noRollout }: Switches): Intent['rollout'] {
  if (noRollout) return 'none';
  if (rolloutAgents) return 'all';
  return rollout ? 'servers' : 'declared';
}

/** `run` replaces the random ID, so that a test can be replayed. */
export function recoveryOptions(run: string, settings: Partial<Settings>): RecoveryOptions {
  return { ...createRecoveryOptions({ ...DEFAULTS, ...settings }), run };
}

export function maintenanceRequest(
  mode: MaintenanceMode,
  cluster: string,
  settings: Partial<Settings>,
): MaintenanceRequest {
  return createMaintenanceRequest({ ...DEFAULTS, ...settings }, { mode, clusters: [cluster], ansibleRun: null });
}
