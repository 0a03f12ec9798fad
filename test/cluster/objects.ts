import type { MemoryCluster } from '../helpers/kubectl.js';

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
