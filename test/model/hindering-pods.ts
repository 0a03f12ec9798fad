import { putDnsDeployment, putDnsPod, putPod, READY } from '../adapters/kubernetes/objects.js';
import type { StatefulPods } from './stateful-pods.js';

// Workloads for which some change of their node is refused, and a few that only resemble them. Each has `culprit` in
// the name of its pod or volume.

const NAME = 'culprit';

export const HINDRANCES: Record<string, (pods: StatefulPods, node: string, name?: string) => void> = {
  'a database with one instance': (pods, node, name = NAME) => pods.database(name, node),
  'a strict budget': (pods, node, name = NAME) => pods.guarded(name, node, 'strict'),
  'a relaxed budget': (pods, node, name = NAME) => pods.guarded(name, node, 'relaxed'),
  'a pod without a controller': (pods, node, name = NAME) => pods.bare(name, node),
  'a debugging pod': (pods, node, name = NAME) => pods.debugger(name, node, 'Running'),
  'a hostPath': (pods, node, name = NAME) => pods.withDirectory(name, node),
  'a claimed hostPath': (pods, node, name = NAME) => pods.withDirectory(name, node, { isClaimed: true }),
  'a local-path volume': (pods, node, name = NAME) => pods.deploy(name, node, { volume: 'local-path' }),
  'a retained volume': (pods, node, name = NAME) => pods.retainedVolume(name, node),
  'one Longhorn replica': (pods, node, name = NAME) => pods.onLonghorn(name, node),
  'a nodeSelector': (pods, node, name = NAME) => pods.app(name, node, { isPinned: true }),
  'a Job': (pods, node, name = NAME) => pods.job(name, node, 900),
  'a busy runner': (pods, node, name = NAME) => pods.busyRunner(name, node, 900),
};

/** The only DNS pod, which a nodeSelector ties to this node. */
export function pinDns(pods: StatefulPods, node: string): void {
  putDnsDeployment(pods, { a1: 1 });
  putDnsPod(pods, 'coredns-a1-1', node);
  const pod = pods.get('pods', 'coredns-a1-1', 'kube-system');
  pods.put('pods', { ...pod, spec: { ...pod.spec, nodeSelector: { 'kubernetes.io/hostname': node } } });
}

/** A pod of a Deployment that can run only on nodes with this label, which only `node` has. */
export function needLabel(pods: StatefulPods, node: string, label: string): void {
  const stored = pods.get('nodes', node);
  pods.put('nodes', {
    ...stored,
    metadata: { ...stored.metadata, labels: { ...stored.metadata.labels, [label]: 'true' } },
  });
  putPod(pods, NAME, { spec: { nodeName: node, nodeSelector: { [label]: 'true' } }, status: READY });
}
