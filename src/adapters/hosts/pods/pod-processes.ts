import { remoteScript } from '../remote/script.js';

// k3s units have KillMode=process, so pods outlive k3s. Its containerd does not, so they are found through their shims.

export const K3S_CONTAINERD = '/run/k3s/containerd/containerd.sock';

/** `shims` prints the Kubernetes shims of the containerd at `socket`, except those of a k3s in a container. */
export function podFunctions(socket: string): string {
  return remoteScript('adapters/hosts/pods/pod-processes.sh', { SOCKET: socket });
}

/** Stops every pod, with ten seconds of grace. */
export function stopPodsScript(socket: string): string {
  return `${podFunctions(socket)}stop_pods`;
}

/**
 * Stops kube-vip and removes the control plane's virtual address, which a killed kube-vip leaves on its interface. The
 * address is read from the running process and from the manifests in `$1`, the data directory. An interface's primary
 * address is never removed.
 */
export function releaseVirtualAddressScript(socket: string): string {
  return `${podFunctions(socket)}${remoteScript('adapters/hosts/pods/release-virtual-address.sh')}`;
}
