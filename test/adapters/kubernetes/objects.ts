import type { MemoryCluster } from '../../helpers/kubectl.js';

export interface PodOptions {
  /** The kind of the pod's controller, or null for a bare pod. */
  readonly owner?: string | null;
  readonly metadata?: object;
  readonly spec?: object;
  readonly status?: object;
}

/** By default, a running pod of a ReplicaSet in the namespace `apps` on the node `mini`. */
export function putPod(
  cluster: MemoryCluster,
  name: string,
  { owner = 'ReplicaSet', metadata, spec, status }: PodOptions = {},
): void {
  const app = name.replace(/-\d$/, '');
  const ownerReferences = owner === null ? undefined : [{ kind: owner, name: app, controller: true }];
  cluster.put('pods', {
    metadata: { name, namespace: 'apps', uid: name, labels: { app }, ownerReferences, ...metadata },
    spec: { nodeName: 'mini', ...spec },
    status: { phase: 'Running', ...status },
  });
}

export function putBudget(
  cluster: MemoryCluster,
  app: string,
  disruptionsAllowed: number,
  metadata: object = {},
): void {
  cluster.put('poddisruptionbudgets.policy', {
    metadata: { name: `${app}-budget`, namespace: 'apps', ...metadata },
    spec: { selector: { matchLabels: { app } } },
    status: { disruptionsAllowed },
  });
}

/** What `checkWorkloads` needs of a run's settings, at the present time. */
export const drainSettings = (drain = 'wait') => ({ drain, drainTimeoutSeconds: 3600, now: Date.now() });

/** The status of a pod that the kubelet accepted so many seconds ago. */
export const startedAgo = (seconds: number) => ({ startTime: new Date(Date.now() - seconds * 1000).toISOString() });

export const READY = { conditions: [{ type: 'Ready', status: 'True' }] };
export const waiting = (reason: string) => ({ containerStatuses: [{ state: { waiting: { reason } } }] });

export const UNSCHEDULABLE = {
  phase: 'Pending',
  conditions: [{ type: 'PodScheduled', status: 'False', message: '1 node(s) were unschedulable' }],
};
export const CRASHING = { conditions: [{ type: 'Ready', status: 'False' }], ...waiting('CrashLoopBackOff') };

/** A pod of k3s's CoreDNS Deployment. `name` is `coredns-HASH-DIGIT`. */
export function putDnsPod(cluster: MemoryCluster, name: string, nodeName: string, status: object = READY): void {
  const labels = { 'k8s-app': 'kube-dns', 'pod-template-hash': name.split('-')[1] };
  putPod(cluster, name, { metadata: { namespace: 'kube-system', labels }, spec: { nodeName }, status });
}

/** The Deployment, and its ReplicaSets with their replicas by hash. */
export function putDnsDeployment(cluster: MemoryCluster, sets: Record<string, number>, replicas = 1): void {
  const metadata = { name: 'coredns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } };
  cluster.put('deployments.apps', { metadata, spec: { replicas } });
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'Deployment', name: 'coredns', controller: true }];
  for (const [hash, replicas] of Object.entries(sets))
    cluster.put('replicasets.apps', {
      metadata: { ...metadata, name: `coredns-${hash}`, ownerReferences },
      spec: { replicas },
    });
}

const LONGHORN = 'longhorn-system';
/** The spec of a replica in each state, as in longhorn-manager 1.13.1. A failed replica keeps its `healthyAt`. */
const REPLICA_STATES = {
  healthy: { healthyAt: '2026-01-01T00:00:00Z', failedAt: '', desireState: 'running' },
  failed: { healthyAt: '2026-01-01T00:00:00Z', failedAt: '2026-01-02T00:00:00Z', desireState: 'stopped' },
  building: { healthyAt: '', failedAt: '', desireState: 'running' },
  unused: { healthyAt: '', failedAt: '', desireState: 'stopped' },
};

export interface LonghornVolumeOptions {
  readonly attachedTo?: string;
  readonly isDegraded?: boolean;
  /** Longhorn has found no node for a replica that the volume lacks. */
  readonly hasNoRoom?: boolean;
  readonly dataLocality?: string;
}

/** The Longhorn volume of the claim `apps/CLAIM`, with the state of its replica on each node. */
export function putLonghornVolume(
  cluster: MemoryCluster,
  claim: string,
  replicas: Record<string, keyof typeof REPLICA_STATES | undefined>,
  { attachedTo = '', isDegraded, hasNoRoom, dataLocality = 'disabled' }: LonghornVolumeOptions = {},
): void {
  const volumeName = `pvc-${claim}`;
  for (const [nodeID, state] of Object.entries(replicas)) {
    const metadata = { name: `${volumeName}-r-${nodeID}`, namespace: LONGHORN };
    if (state === undefined) cluster.delete('replicas.longhorn.io', metadata.name, LONGHORN);
    else cluster.put('replicas.longhorn.io', { metadata, spec: { volumeName, nodeID, ...REPLICA_STATES[state] } });
  }
  const robustness = isDegraded ? 'degraded' : 'healthy';
  cluster.put('volumes.longhorn.io', {
    metadata: { name: volumeName, namespace: LONGHORN },
    spec: { dataLocality },
    status: {
      currentNodeID: attachedTo,
      robustness: attachedTo === '' ? 'unknown' : robustness,
      conditions: [{ type: 'Scheduled', status: hasNoRoom ? 'False' : 'True' }],
      kubernetesStatus: { namespace: 'apps', pvcName: claim },
    },
  });
}

export function putDrainPolicy(cluster: MemoryCluster, value = 'block-if-contains-last-replica'): void {
  cluster.put('settings.longhorn.io', { metadata: { name: 'node-drain-policy', namespace: LONGHORN }, value });
}
