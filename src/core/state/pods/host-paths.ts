// Tells the `hostPath` volumes that may hold a pod's data from those through which a pod reaches the node itself.

import { valueOr } from '../observed/known.js';
import { createRunnerTest, hasRunnerOwner, isLonghornPod, isVolumeHelper, keyOf, type Workloads } from './workloads.js';

// Each node has or recreates its own system directories, so none of them is lost.

/** These directories, but not what is in them. */
const SYSTEM_PARENT = /^\/(?:var(?:\/lib(?:\/rancher(?:\/k3s)?)?)?)?\/?$/;
/** These directories, and everything in them. */
const SYSTEM_TREES = [
  /^\/(?:proc|sys|dev|run|tmp|etc|boot|usr|s?bin|lib(?:64)?|opt\/cni|var\/(?:run|log))(?:\/|$)/,
  /^\/var\/lib\/(?:kubelet|cni|calico|containerd|docker|rancher\/k3s\/(?:agent|data|server))(?:\/|$)/,
];

export interface HostPath {
  readonly path: string;
  /** What uses the path, such as `pod default/web`. */
  readonly name: string;
  /** It may hold more than a cache, so its loss fails the check `local-volumes`. */
  readonly isData: boolean;
}

/**
 * The directories in which the node's pods may keep files. A finished pod counts too, because between the runs of a
 * CronJob nothing else shows where it keeps its backups. The files of DaemonSets and runners are taken for caches.
 */
export function listHostPaths({ pods, runners }: Workloads, node: string): readonly HostPath[] {
  const isRunner = createRunnerTest(runners.kind === 'known' ? runners.value : []);
  const isSystem = (path: string): boolean => [SYSTEM_PARENT, ...SYSTEM_TREES].some((each) => each.test(path));
  return valueOr(pods, []).flatMap((pod) => {
    if (pod.node !== node || isLonghornPod(pod) || isVolumeHelper(pod)) return [];
    const isData = pod.controller?.kind !== 'DaemonSet' && !isRunner(pod) && !hasRunnerOwner(pod);
    return pod.hostPaths.filter((path) => !isSystem(path)).map((path) => ({ path, name: `pod ${keyOf(pod)}`, isData }));
  });
}
