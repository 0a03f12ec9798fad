// Tells the `hostPath` volumes that may hold a pod's data from those through which a pod reaches the node itself.

import { valueOr } from '../observed/known.js';
import {
  createRunnerTest,
  hasRunnerOwner,
  isLonghornPod,
  isVolumeHelper,
  keyOf,
  type Pod,
  type Workloads,
} from './workloads.js';

// Each node has or recreates its own system directories, so none of them is lost. Applications keep data in /etc and
// /usr/local too, such as /etc/pihole, so only their known parts count.
const SYSTEM_PATHS = [
  // These directories, but not what is in them
  /^\/(?:etc|usr(?:\/local)?|var(?:\/lib(?:\/rancher(?:\/k3s)?)?)?)?\/?$/,
  // These, and everything in them
  /^\/(?:proc|sys|dev|run|tmp|boot|usr\/(?!local\b)[^/]+|(?:usr\/local\/)?(?:s?bin|lib(?:64|exec)?)|opt\/cni|var\/(?:run|log))(?:\/|$)/,
  /^\/(?:etc|var\/lib)\/(?:kubelet|kubernetes|cni|calico|containerd|docker|systemd|iscsi|udev)(?:\/|$)/,
  /^\/(?:etc\/(?:rancher|ssl|pki)|(?:etc|usr\/local\/share)\/ca-certificates|var\/lib\/rancher\/k3s\/(?:agent|data|server))(?:\/|$)/,
  /^\/etc\/(?:localtime|timezone|machine-id|\w+-release|hosts|hostname|resolv\.conf|passwd|group)$/,
  // A socket that its pod has not declared as one, and the sockets and logs of Ceph's daemons and CSI controllers
  /\.sock$|\/rook\/(?:exporter|[^/]+\/(?:log|crash))$|\.csi\.ceph\.com(?:-ctrlplugin|\/log\/controller-plugin)$/,
];

export function mayHoldData(path: string): boolean {
  return path !== '' && !SYSTEM_PATHS.some((each) => each.test(path));
}

/** The pod's directories in which it may keep files. Longhorn looks after its own, and a helper pod's are a volume's. */
export function listOwnPaths(pod: Pod): readonly string[] {
  if (isLonghornPod(pod) || isVolumeHelper(pod)) return [];
  return pod.hostPaths.filter(mayHoldData);
}

export interface HostPath {
  readonly path: string;
  /** What uses the path, such as `pod default/web`. */
  readonly name: string;
  /** It may hold more than a cache, so its loss fails the check `local-volumes`. */
  readonly isData: boolean;
}

/**
 * The directories in which the node's pods may keep files. A finished pod counts too, because between the runs of a
 * CronJob nothing else shows where it keeps its backups. The files of DaemonSets and runners are taken for caches, and
 * so are those of a pod that is safe to evict.
 */
export function listHostPaths({ pods, runners }: Workloads, node: string): readonly HostPath[] {
  const isRunner = createRunnerTest(runners.kind === 'known' ? runners.value : []);
  return valueOr(pods, []).flatMap((pod) => {
    if (pod.node !== node) return [];
    const isData = pod.controller?.kind !== 'DaemonSet' && !pod.isSafeToEvict && !isRunner(pod) && !hasRunnerOwner(pod);
    return listOwnPaths(pod).map((path) => ({ path, name: `pod ${keyOf(pod)}`, isData }));
  });
}
