// A playbook may pass `--cluster-init` to the host that has a flag such as `k3s_init: true`. If that flag leaves the
// servers with its host, the playbook runs its server role on an agent, or starts a second cluster after a reinstall.

import type { Inventory } from '../../inventory/inventory.js';
import type { Warning } from '../../problem.js';
import { NO_LOCATION } from '../discovery/discovered-cluster.js';
import { meansFirstServer } from '../discovery/role-groups.js';
import type { Cluster } from '../fleet.js';
import { VariableReader } from '../variable-reader.js';
import type { Edit } from './edit.js';

/** The meaning of these variables is known. */
const KNOWN = /^(?:ansible|fleet_role|github_runner)_/;

export function isFlagSet(inventory: Inventory, host: string, name: string): boolean {
  const written = inventory.valuesOf(host, name)[0]?.written;
  // A count, a list or a secret is no flag.
  const mayBeFlag = written === true || (typeof written === 'string' && /^(?:true|yes|on)$|^\{\{/i.test(written));
  const isPublic = mayBeFlag && inventory.renderPublic(host, written) !== undefined;
  return (written === true || isPublic) && new VariableReader(inventory, host, NO_LOCATION).boolean(name, false);
}

/** The flags that are true for this host, and for no other host of its cluster. */
export function flagsOnlyOf(inventory: Inventory, { hosts }: Cluster, host: string): readonly string[] {
  return inventory
    .namesOf(host)
    .filter((name) => isFlagSet(inventory, host, name))
    .filter((name) => !hosts.some((other) => other.name !== host && isFlagSet(inventory, other.name, name)));
}

export function lostFirstServerFlags({ before, after, baseInventory, inventory, kept }: Edit): readonly Warning[] {
  const remaining = kept.filter(({ old, host }) => old.role === 'server' && host.role === 'server');
  const successor = remaining[0]?.host.name ?? after.servers[0];
  const formerServers = before.servers.filter((name) => !remaining.some(({ old }) => old.name === name));
  return formerServers.flatMap((server) =>
    flagsOnlyOf(baseInventory, before, server)
      .filter((name) => !KNOWN.test(name) && (server === before.bootstrap || meansFirstServer(name)))
      .filter((name) => !after.servers.some((host) => isFlagSet(inventory, host, name)))
      .map((name): Warning => {
        const { file, line } = inventory.valuesOf(server, name)[0] ?? NO_LOCATION;
        const message = `${name} was true only for ${server}, and is now true for no server. If it marks the first server, set it for ${successor} instead before your playbook runs.`;
        return { code: 'former-server', message, file, line, hosts: [server] };
      }),
  );
}
