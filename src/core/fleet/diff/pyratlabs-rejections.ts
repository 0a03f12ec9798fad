import type { Inventory } from '#core/inventory/inventory.js';
import type { Warning } from '#core/messages/problem.js';
import type { Cluster, Host } from '../fleet.js';
import { formatAssignment } from '../topology/playbook-checks/rejection.js';
import { VariableReader } from '../variable-reader.js';
import type { Edit } from './edit.js';

// The assertions in tasks/pre_checks_control_node_count.yml of PyratLabs/ansible-role-k3s.

const ETCD = 'k3s_etcd_datastore';
const UNSUPPORTED = 'k3s_use_unsupported_config';

/** If the base would fail for the same variable, the play must be setting it, so only a new failure is reported. */
export function rejectedServerCount({ before, after, baseInventory, inventory }: Edit): readonly Warning[] {
  const count = after.servers.length;
  return [ETCD, UNSUPPORTED].flatMap((name) => {
    const hosts = serversLacking(name, after, inventory);
    if (hosts[0] === undefined || serversLacking(name, before, baseInventory).length > 0) return [];
    const { location } = hosts[0];
    const reason =
      name === ETCD ? `${count} servers need etcd` : 'it wants an odd number of at least three etcd servers';
    const message = `The PyratLabs role would fail because ${reason}. Set ${formatAssignment(location, name, true)} for the whole cluster in this edit.`;
    return { code: 'playbook-rejects', message, ...location, hosts: hosts.map((host) => host.name) };
  });
}

function serversLacking(name: string, { hosts, servers: { length } }: Cluster, inventory: Inventory): readonly Host[] {
  return hosts.filter((host) => {
    if (host.tool !== 'pyratlabs' || host.role !== 'server') return false;
    const reader = new VariableReader(inventory, host.name, host.location);
    // A value that cannot be resolved may be true.
    const isOff = (variable: string): boolean => !reader.boolean(variable, reader.isSet(variable));
    const isNeeded = name === ETCD ? length > 1 : length % 2 === 0 || (length === 1 && host.provisioning.declaresEtcd);
    return isNeeded && isOff(name) && isOff('k3s_skip_validation');
  });
}
