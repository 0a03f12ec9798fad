// Replaces the kubelet, the node lifecycle controller and the Job controller in a fleet without workloads.

import * as api from './kubernetes.mjs';
import { everyHeartbeat, retry } from './loops.mjs';
import { RELEASE } from './release.mjs';
import { ADDRESS, NODE, optionList, TIMES } from './settings.mjs';

const LEASES = api.leasesIn('kube-node-lease');
const startedJobs = new Set();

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
  for (const job of await api.list('/apis/batch/v1/jobs')) {
    if (isLive(job.spec.template.spec.nodeName) && !startedJobs.has(job.metadata.uid)) await startJob(job);
  }
}

/** A hollow node has no image, so the Job's pod gets as far as under a kubelet that may not pull it. */
async function startJob({ metadata: { name, namespace, uid }, spec: { template } }) {
  const pods = `/api/v1/namespaces/${namespace}/pods`;
  const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'Job', name, uid, controller: true }];
  await api.create(pods, { metadata: { ...template.metadata, name, ownerReferences }, spec: template.spec });
  const state = { waiting: { reason: 'ErrImageNeverPull' } };
  const containerStatuses = template.spec.containers.map(({ name, image }) => ({ name, image, state }));
  await api.patch(`${pods}/${name}/status`, { status: { containerStatuses } });
  startedJobs.add(uid);
}
