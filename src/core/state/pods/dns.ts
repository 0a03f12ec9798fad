import { isActivePod, type Pod, type SchedulingNode, SYSTEM_NAMESPACE } from './workloads.js';

/** The selector of the Service kube-dns. k3s's CoreDNS Deployment has the same label. */
export const DNS_SELECTOR = 'k8s-app=kube-dns';
/** A drain moves a DNS pod's `pod-template-hash` to this label, which releases the pod from its ReplicaSet. */
export const RELEASED_LABEL = 'fleet-role/pod-template-hash';

export function isDnsPod(pod: Pod): boolean {
  return pod.namespace === SYSTEM_NAMESPACE && pod.labels['k8s-app'] === 'kube-dns' && isActivePod(pod);
}

/** A drain has released the pod from its ReplicaSet, so that it keeps answering while its replacement starts. */
export function isReleased({ labels }: Pod): boolean {
  return RELEASED_LABEL in labels;
}

/** A pod keeps its last status for a while after its node has gone, so the Node must be Ready too. */
export function readyDnsPods(pods: readonly Pod[], nodes: readonly SchedulingNode[]): readonly Pod[] {
  return pods.filter(
    (pod) => isDnsPod(pod) && pod.ready && nodes.some(({ name, ready }) => name === pod.node && ready),
  );
}

export function scaleDnsArguments(replicas: number): readonly string[] {
  return ['scale', 'deployment', '-n', SYSTEM_NAMESPACE, '-l', DNS_SELECTOR, `--replicas=${replicas}`];
}
