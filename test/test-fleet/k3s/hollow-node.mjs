// Replaces the kubelet and the node lifecycle controller in a fleet without workloads.

import * as api from './kubernetes.mjs';
import { everyHeartbeat, retry } from './loops.mjs';
import { RELEASE } from './release.mjs';
import { ADDRESS, NODE, optionList, TIMES } from './settings.mjs';

const LEASES = api.leasesIn('kube-node-lease');

/** Registers the Node and keeps it Ready. Like a kubelet, it does not recreate a deleted Node until it restarts. */
export async function startHollowNode() {
  await retry('node registration', register);
  void everyHeartbeat(async () => {
    const node = await api.get(`${api.NODES}/${NODE}`);
    if (node === null) return;
    const lease = { metadata: { name: NODE }, spec: { holderIdentity: NODE, renewTime: api.microTime() } };
    if ((await api.patch(`${LEASES}/${NODE}`, lease)) === null) await api.create(LEASES, lease);
    await api.setCondition(node, 'Ready', 'True', 'KubeletReady');
  });
}

/** Labels are written at every start, taints only when the Node is created. */
async function register() {
  const labels = Object.fromEntries(optionList('node-label').map((each) => each.split('=')));
  const taints = optionList('node-taint').map((each) => {
    const [, key, value, effect] = /^([^=:]+)(?:=([^:]*))?:(\w+)$/.exec(each);
    return { key, value, effect };
  });
  const metadata = { name: NODE, labels: { 'kubernetes.io/hostname': NODE, ...labels } };
  const addresses = [
    { type: 'InternalIP', address: ADDRESS },
    { type: 'Hostname', address: NODE },
  ];
  const status = { addresses, nodeInfo: { kubeletVersion: RELEASE.version } };
  const created = await api.create(api.NODES, { metadata, spec: { taints }, status });
  if (created === null) await api.patch(`${api.NODES}/${NODE}/status`, { metadata, status });
}

/** Marks Nodes without a recent heartbeat as Unknown, and completes the deletion of pods on the others. */
export async function monitorHollowNodes(nodes) {
  const renewals = new Map(
    (await api.list(LEASES)).map((each) => [each.metadata.name, Date.parse(each.spec.renewTime)]),
  );
  const isLive = (name) => Date.now() - renewals.get(name) < TIMES.heartbeatGrace;
  for (const node of nodes) {
    if (!isLive(node.metadata.name)) await api.setCondition(node, 'Ready', 'Unknown', 'NodeStatusUnknown');
  }
  for (const { metadata, spec } of await api.list('/api/v1/pods')) {
    if (metadata.deletionTimestamp === undefined || !isLive(spec.nodeName)) continue;
    await api.remove(`/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}?gracePeriodSeconds=0`);
  }
}
