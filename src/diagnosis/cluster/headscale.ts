// The collection can run Headscale, the control server of the nodes' mesh network, as a static pod of one server. That
// server's container starts off the mesh, until the pod answers. If etcd has other members, k3s cannot reach them from
// there, and may never start the pod. The collection's recovery playbook breaks that circle with a temporary Headscale.

import { manualLink } from '../../messages/manual.js';
import type { HostFacts } from '../../state/host-facts.js';
import { formatList } from '../../text/lists.js';
import { type ClusterDetector, finding } from '../finding.js';

export const RECOVERY_PLAYBOOK = 'exadev.github_runner.recover_in_cluster_mesh';

export function explainManualRestart({ name }: { readonly name: string }): string {
  return `${name} runs the in-cluster Headscale and cannot rejoin by itself after a restart, so fleet-role does not restart it.`;
}

/** @param purpose what the restart is for, as a verb. */
export function adviseManualRestart(purpose: 'restart' | 'upgrade'): string {
  return `To ${purpose} it by hand, with the playbook ${RECOVERY_PLAYBOOK}, follow ${manualLink('docs/collection.md#an-in-cluster-headscale')}.`;
}

function listPendingSettings(host: HostFacts): readonly string[] {
  const guards = host.service('server')?.guarded === false ? ['the guards'] : [];
  return [...guards, ...host.staleSettings.map((name) => `the new ${name}`)];
}

/** The Headscale server has not come back from a restart, or has settings that a rollout has left inactive. */
export const headscaleServer: ClusterDetector = (facts) => {
  const host = facts.hosts.find((each) => each.needsManualRestart);
  if (host === undefined) return [];
  const hosts = [host.name];
  if (!host.isApiReady) {
    const cause = `${host.name} runs the in-cluster Headscale, and cannot rejoin by itself after a restart.`;
    return [{ ...finding(cause, `If it has restarted, run the playbook ${RECOVERY_PLAYBOOK}.`), hosts }];
  }
  const pending = listPendingSettings(host);
  if (pending.length === 0) return [];
  const cause = `${explainManualRestart(host)} A restart is still needed to activate ${formatList(pending)} there.`;
  const fix = `Your next playbook run would recreate that container and leave it down. ${adviseManualRestart('restart')}`;
  return [{ ...finding(cause, fix), hosts }];
};
