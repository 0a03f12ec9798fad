import { putPod, waiting } from '../adapters/kubernetes/objects.js';
import type { MemoryCluster } from '../helpers/kubectl.js';

// Kubernetes' controllers for Jobs and their time to live, and a kubelet that lacks the Job's image. drain.e2e.ts shows
// the same with the real programs.

interface Obstacles {
  readonly isRejected?: boolean;
  readonly isAsleep?: (node: string) => boolean;
  readonly sandboxErrorOn?: (node: string) => string | undefined;
}

export class Jobs {
  readonly #cluster: MemoryCluster;
  readonly #starts = new Map<string, number>();

  constructor(cluster: MemoryCluster) {
    this.#cluster = cluster;
  }

  run(seconds: number, { isRejected, isAsleep, sandboxErrorOn }: Obstacles = {}): void {
    const cluster = this.#cluster;
    for (const { metadata, spec } of cluster.list('jobs.batch')) {
      const { name, namespace } = metadata;
      const warn = (involvedObject: object, reason: string, message: string) =>
        cluster.put('events', { metadata, involvedObject, reason, message });
      const startedAt = this.#starts.get(name) ?? seconds;
      this.#starts.set(name, startedAt);
      if (seconds - startedAt >= spec.activeDeadlineSeconds) {
        cluster.delete('pods', name, namespace);
        if (spec.ttlSecondsAfterFinished === 0) cluster.delete('jobs.batch', name, namespace);
      } else if (isRejected) {
        warn({ name }, 'FailedCreate', 'Error creating: the policy "signed-images" denied the request');
      } else {
        const { nodeName } = spec.template.spec;
        const isSilent = isAsleep?.(nodeName);
        const error = isSilent ? undefined : sandboxErrorOn?.(nodeName);
        const status = {
          phase: 'Pending',
          ...(!isSilent && waiting(error ? 'ContainerCreating' : 'ErrImageNeverPull')),
        };
        const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'Job', name, controller: true }];
        const { labels } = spec.template.metadata;
        putPod(cluster, name, { metadata: { namespace, labels, ownerReferences }, spec: spec.template.spec, status });
        if (error) warn({ uid: name }, 'FailedCreatePodSandBox', error);
      }
    }
  }
}
