// What a run on the model is asked to do. Tests are not type-checked, so a request that was written out here would lack
// each field that the product gains. The commands' own constructors build them instead.

import { createIntent } from '../../src/commands/invocation/context.js';
import type { Io } from '../../src/commands/invocation/io.js';
import { createMaintenanceRequest } from '../../src/commands/maintenance/restart-and-upgrade.js';
import { createRecoveryOptions } from '../../src/commands/recover.js';
import type { MaintenanceMode } from '../../src/operations/restart-record.js';
import type { RecoveryOptions } from '../../src/reconcile/recovery/gather-evidence.js';
import { readSettings, type Settings } from '../../src/settings/settings.js';
import type { Intent, MaintenanceRequest } from '../../src/state/cluster-state.js';

const DEFAULTS = readSettings(() => '');

/** An apply from a terminal, without options, of a commit that follows the last applied one. */
export const INTENT: Intent = {
  ...createIntent(DEFAULTS, { mode: 'apply', head: 'head', repository: 'fleet' }, { workstation: {} } as Io),
  relation: 'forward',
};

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
