// A playbook may pass `--cluster-init` to the host that has a flag such as `k3s_init: true`. If that flag leaves the
// servers with its host, the playbook runs its server role on an agent, or starts a second cluster after a reinstall.

import type { Inventory } from '#core/inventory/inventory.js';
import type { Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { NO_LOCATION } from '../discovery/discovered-cluster.js';
import { meansFirstServer } from '../discovery/group-names.js';
import { VariableReader } from '../variable-reader.js';
import { type Edit, findSurvivingServer } from './edit.js';

/** The meaning of these variables is known, and none of them is such a flag. */
const UNDERSTOOD = /^(?:ansible|fleet_role|github_runner)_/;
/** The k3s setting, unless it is set to false. */
const CLUSTER_INIT = /cluster-init(?!"?[:=] ?"?false)/;

function isFlagSet(inventory: Inventory, host: string, name: string): boolean {
  const written = inventory.valuesOf(host, name)[0]?.written;
  if (written === true) return true;
  // A count, a list or a secret is no flag.
  if (typeof written !== 'string' || !/^(?:true|yes|on)$|^\{\{/i.test(written)) return false;
  if (inventory.renderPublic(host, written) === undefined) return false;
  return new VariableReader(inventory, host, NO_LOCATION).boolean(name, false);
}

/** Whether a variable is true, or passes `cluster-init` to k3s as `k3s_server: {cluster-init: true}` does. */
function mayMarkFirstServer(inventory: Inventory, host: string, name: string): boolean {
  const written = inventory.valuesOf(host, name)[0]?.written ?? null;
  return isFlagSet(inventory, host, name) || CLUSTER_INIT.test(JSON.stringify(written));
}

/** Warns about each demoted or removed server that was the only host with a flag that no server has any more. */
export function lostFirstServerFlags(edit: Edit): readonly Warning[] {
  const { before, after, baseInventory, inventory, kept } = edit;
  const remaining = kept.filter(({ old, host }) => old.role === 'server' && host.role === 'server');
  const successor = findSurvivingServer(edit);
  const formerServers = before.servers.filter((name) => !remaining.some(({ old }) => old.name === name));
  return formerServers.flatMap((server): Warning | [] => {
    const wasOnlyItsOwn = (name: string): boolean =>
      mayMarkFirstServer(baseInventory, server, name) &&
      !before.hosts.some((other) => other.name !== server && mayMarkFirstServer(baseInventory, other.name, name));
    // Any flag of the bootstrap server may mark it as the first. On another server, the flag's name must say so.
    const isCandidate = (name: string): boolean =>
      !UNDERSTOOD.test(name) && (server === before.bootstrap || meansFirstServer(name));
    const isOnAnyServer = (name: string): boolean =>
      after.servers.some((host) => mayMarkFirstServer(inventory, host, name));
    const names = baseInventory
      .namesOf(server)
      .filter((name) => isCandidate(name) && wasOnlyItsOwn(name) && !isOnAnyServer(name));
    if (names[0] === undefined) return [];
    const flags = names.map((name) => (isFlagSet(baseInventory, server, name) ? name : `cluster-init in ${name}`));
    const { file, line } = inventory.valuesOf(server, names[0])[0] ?? NO_LOCATION;
    const message = `Only ${server} had ${listNames(flags)}, and no server has ${flags.length === 1 ? 'it' : 'them'} now. If ${flags.length === 1 ? 'it' : 'one of them'} marks the first server, move it to ${successor} before your playbook runs.`;
    return { code: 'former-server', message, file, line, hosts: [server] };
  });
}
