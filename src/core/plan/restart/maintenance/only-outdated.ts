import { listDifferingFlags } from '#core/fleet/compare-flags.js';
import { formatFlags } from '#core/fleet/node-flags.js';
import { adviseOnSettings, supplyPlaybook } from '#core/fleet/tools/advice.js';
import { manualLink } from '#core/messages/manual.js';
import { bareOption } from '#core/messages/option-names.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listComparedFlags, listOutdatedFlags } from '#core/state/restart/outdated-settings.js';
import { refuse } from '../node-restart-checks.js';

// The checks of `restart --only-outdated`, which selects the nodes that lack a declared k3s setting.

/** Where no setting can be compared, no node is selected, and a green run would hide that. */
export function checkSettingsReadable({ state: { desired } }: Facts): readonly Refusal[] {
  const { name, hosts } = desired.cluster;
  if (hosts.some(({ tool }) => tool !== 'collection' && tool !== 'unknown')) return [];
  const fix = adviseOnSettings(desired.cluster, { isDetectable: false, critical: [] });
  const message = `fleet-role cannot read the k3s settings that your playbook gives ${name} (see ${manualLink('docs/reference/status.md#k3s-settings')}), so leave out ${bareOption('only-outdated')}. ${fix}`;
  return [{ code: 'unknown-state', message, hosts: [] }];
}

/** Without a command, the restart helps only if the host's files have the settings already. */
export function checkSettingsWritten({ state }: Facts, host: HostFacts): readonly Refusal[] {
  const configured = host.service(host.host.role)?.listFlags?.();
  const missing = configured ? listDifferingFlags(listComparedFlags(host), configured, configured) : [];
  if (missing.length === 0) return [];
  const message = `The files on ${host.name} lack the declared ${formatFlags(missing)}, and a restart alone writes none. ${supplyPlaybook(state.desired.cluster)}`;
  return refuse('needs-command', host, message);
}

/** What has not brought the settings to one node would not bring them to the next. */
export function checkSettingsArrived({ hosts }: Facts): readonly Refusal[] {
  return hosts.flatMap((host) => {
    const missing = host.wasStarted ? listOutdatedFlags(host) : [];
    if (missing.length === 0) return [];
    const message = `k3s on ${host.name} still does not run with the declared ${formatFlags(missing)}. Make sure that your command writes the setting and restarts k3s, and that no play variable or drop-in overrides it. Then run this again.`;
    return refuse('not-verified', host, message);
  });
}
