// A k3s node registers with a password that stays on its machine, and the cluster keeps a hash of it for each node
// name. That shows which machine a Node belongs to. Reading the hashes costs an extra query, so an observation between
// two steps reads them only in the cases below.

import type { Desired } from '#core/state/desired.js';
import { isNamedLike } from '#core/state/node-names/evidence.js';
import type { ServerObservation } from '#core/state/observed/cluster.js';
import { valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';

/** Whether the planner may need the password hashes of the Nodes that this server has listed. */
export function needsNodePasswords(server: ServerObservation, desired: Desired, hosts: Observation['hosts']): boolean {
  return hasDownOrDemotedNode(server) || hasUnconfirmedName(server, desired, hosts);
}

/**
 * Whether a Node is not Ready, or belongs to a server that has left etcd. A new machine may have taken over its name.
 * k3s rejects that machine until the stored password is reset, so the planner has to compare the passwords.
 */
function hasDownOrDemotedNode({ nodes, members }: ServerObservation): boolean {
  const hasLeftEtcd = (name: string): boolean =>
    members.kind === 'known' && members.value.every(({ nodeName }) => nodeName !== name);
  return [...valueOr(nodes, [])].some(([name, node]) => {
    const isFormerServer = node.hasServerMetadata && hasLeftEtcd(name);
    return !node.ready || isFormerServer;
  });
}

/**
 * Whether some host reports a node name that only its password can confirm. For example, the host n3 reports the name
 * box-n3, and that Node lists only its address on a mesh VPN, which the inventory does not have.
 */
function hasUnconfirmedName({ nodes }: ServerObservation, desired: Desired, hosts: Observation['hosts']): boolean {
  const hostsByAddress = Map.groupBy(desired.hosts, ({ host }) => host.address);
  return desired.hosts.some((entry) => {
    const { name, nodeName: declaredName, address } = entry.host;
    // A node name that the inventory declares needs no confirmation.
    if (declaredName !== null) return false;

    const observed = hosts.get(name);
    const reportedName = observed?.kind === 'reached' ? observed.nodeName : null;
    if (reportedName === null) return false;
    // The host's inventory name confirms a node name that resembles it.
    if (isNamedLike(entry, reportedName)) return false;

    const node = valueOr(nodes, null)?.get(reportedName);
    if (node === undefined) return false;
    // So does its address, if the Node lists that address and no other host shares it.
    const isConfirmedByAddress = node.addresses?.includes(address) && hostsByAddress.get(address)?.length === 1;
    return !isConfirmedByAddress;
  });
}
