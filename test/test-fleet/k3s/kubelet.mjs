// The real kubelet and containerd of a fleet with workloads.

import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { promisify } from 'node:util';
import { COMPONENT_KUBECONFIG } from './kubernetes.mjs';
import { provisionVolumes } from './local-path.mjs';
import { every, retry } from './loops.mjs';
import { superviseProgram } from './processes.mjs';
import { kubeletVersion } from './release.mjs';
import { ADDRESS, DATA, HOME, NODE, optionList, TIMES, WORKLOAD_IMAGE } from './settings.mjs';

const run = promisify(execFile);
const SOCKET = '/run/k3s/containerd/containerd.sock';
const CONFIG = `${HOME}/k3s/config`;
const KUBELET_PATH = `${HOME}/k3s/kubelet-bin:${process.env.PATH}`;

export async function startKubelet() {
  superviseProgram('containerd', { config: `${CONFIG}/containerd.toml` });
  await run('mount', ['--make-rshared', '/var/lib/kubelet']);
  await retry('containerd', () =>
    run(`${HOME}/bin/ctr`, ['-a', SOCKET, '-n', 'k8s.io', 'images', 'import', WORKLOAD_IMAGE]),
  );
  const staticPods = `${DATA}/agent/pod-manifests`;
  mkdirSync(staticPods, { recursive: true });
  const flags = {
    version: kubeletVersion(),
    'pod-manifest-path': staticPods,
    config: `${CONFIG}/kubelet.yaml`,
    kubeconfig: COMPONENT_KUBECONFIG,
    'hostname-override': NODE,
    'node-ip': ADDRESS,
    'node-labels': optionList('node-label'),
    'register-with-taints': optionList('node-taint'),
  };
  // In its rootless mode the kubelet needs neither the kernel log nor writable kernel settings.
  superviseProgram('kubelet', flags, ['unshare', '--user', '--map-root-user', 'env', `PATH=${KUBELET_PATH}`]);
  void every(TIMES.controllerTick, provisionVolumes);
}
