// The collection can run Headscale, the control server of the nodes' mesh network, as a static pod of one server. That
// server's container starts off the mesh, until the pod answers. If etcd has other members, k3s cannot reach them from
// there, and may never start the pod. The collection's recovery playbook breaks that circle with a temporary Headscale.

import { manualLink } from '#core/messages/manual.js';
import type { Cluster, Host } from '../fleet.js';

export const RECOVERY_PLAYBOOK = 'exadev.github_runner.recover_in_cluster_mesh';

export function explainManualRestart({ name }: { readonly name: string }): string {
  return `${name} runs the in-cluster Headscale and cannot rejoin by itself after a restart, so fleet-role does not restart it.`;
}

/** @param purpose what the restart is for, as a verb. */
export function adviseManualRestart(purpose: 'restart' | 'upgrade'): string {
  return `To ${purpose} it by hand, with the playbook ${RECOVERY_PLAYBOOK}, follow ${manualLink('docs/reference/collection.md#an-in-cluster-headscale')}.`;
}

/** The declared server of an in-cluster Headscale, unless it is the only server and so survives a restart. */
export function findManuallyRestartedServer({ hosts, servers }: Cluster): Host | undefined {
  return servers.length > 1 ? hosts.find(({ hostsHeadscale }) => hostsHeadscale) : undefined;
}
