import type { Warning } from '#core/messages/problem.js';
import type { ClusterSettings, Host } from '../fleet.js';
import { ROLE_SOURCE } from '../variables.js';
import type { DeclaredHost } from './declared-host.js';
import { checkLanAddresses, checkNetworkMode } from './playbook-checks/network.js';
import { checkRegrading } from './playbook-checks/regrade.js';
import type { CheckedHost } from './playbook-checks/rejection.js';
import { checkRoleController } from './playbook-checks/role-controller.js';
import { checkEtcdTiming, checkTlsSans } from './playbook-checks/servers.js';
import { checkVersionTag } from './playbook-checks/version.js';

const DRY_RUN = 'github_runner_arc_role_controller_dry_run';

const CHECKS = [
  checkRoleController,
  checkLanAddresses,
  checkEtcdTiming,
  checkRegrading,
  checkTlsSans,
  checkNetworkMode,
  checkVersionTag,
  automaticSwaps,
];

/**
 * Warnings about exadev.github_runner, for inventories in that collection's layout. `hosts` are the `declared` hosts
 * with their roles. The warnings depend on one commit only, so they remain after a merge until the cause is fixed.
 */
export function collectionWarnings(
  declared: readonly DeclaredHost[],
  hosts: readonly Host[],
  settings: ClusterSettings,
): readonly Warning[] {
  if (hosts.some(({ sources }) => sources.has(ROLE_SOURCE))) return [];
  const checked = declared.map(({ read }, index) => ({ ...(hosts[index] as Host), reader: read.lenientReader }));
  return CHECKS.flatMap((check) => check(checked, settings));
}

function automaticSwaps(hosts: readonly CheckedHost[], settings: ClusterSettings): readonly Warning[] {
  if (!settings.isEnabled || !hosts.some(({ collectionController }) => collectionController)) return [];
  const eligible = hosts.filter((host) => host.eligible === true).map(({ name }) => name);
  const active = hosts.find(({ reader }) => !reader.boolean(DRY_RUN, true));
  if (active === undefined || eligible.length === 0) return [];
  const message = `${DRY_RUN} is false, so exadev.github_runner's role controller may swap servers at any time. fleet-role applies nothing after a swap until you update the inventory to match. Set the variable to true to disable automatic swaps.`;
  return [{ code: 'collection-swaps', message, ...active.reader.location(DRY_RUN), hosts: eligible }];
}
