// Which k3s a fleet runs, and the options of `docker create` that give a machine its programs.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { command } from '../helpers/command.js';

/** Installed by .ci/install.sh. */
const KUBERNETES = '/opt/fleet-role-tools/bin';
const ETCD = '/opt/fleet-role-etcd';
/** The oldest bash that conda-forge has. macOS's `sh` is bash 3.2. */
export const OLD_BASH = '/opt/fleet-role-mac/bin/bash';
/** The kubelet of the minor release before that of the other programs. */
export const OLD_KUBELET = '/opt/fleet-role-old-kubelet/bin/kubelet';
const KUBERNETES_PROGRAMS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubelet', 'kubectl'];

export interface K3sSource {
  /** The binary (systemd layouts) or image (Compose layouts) that the environment names, if any. */
  readonly supplied: string | null;
  readonly isReal: boolean;
}

/** Throws if real k3s is supplied only for the other kind of layout: such a run must not pass on the stand-in. */
export function k3sSource(usesCompose: boolean, env: NodeJS.ProcessEnv = process.env): K3sSource {
  if (!env.FLEET_ROLE_K3S_BINARY && !env.FLEET_ROLE_K3S_IMAGE) return { supplied: null, isReal: false };
  const variable = usesCompose ? 'FLEET_ROLE_K3S_IMAGE' : 'FLEET_ROLE_K3S_BINARY';
  const supplied = env[variable];
  if (!supplied) throw new Error(`This layout needs ${variable} to run real k3s: set it.`);
  if (!usesCompose && !existsSync(supplied)) throw new Error(`${variable} names ${supplied}, which does not exist.`);
  return { supplied: usesCompose ? supplied : resolve(supplied), isReal: env.FLEET_ROLE_K3S_REHEARSAL !== '1' };
}

/** Real k3s needs a privileged machine, and file systems that can hold overlay mounts. */
export const REAL_K3S_OPTIONS: readonly string[] = [
  '--privileged',
  '--volume=/lib/modules:/lib/modules:ro',
  '--volume=/var/lib/rancher',
  '--volume=/var/lib/kubelet',
];

/** The option that mounts a local path read-only. A relative target is in the stand-in's directory. */
export function mount(source: string, target: string): string {
  if (!existsSync(source)) throw new Error(`${source} is not installed: run "bash .ci/install.sh"`);
  return `--volume=${source}:${resolve('/opt/stand-in', target)}:ro`;
}

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

/** Node.js and the scripts in k3s/. */
export function scriptMounts(): readonly string[] {
  return [
    mount(process.execPath, 'bin/node'),
    mount(pathOf('k3s'), 'k3s'),
    mount(pathOf('../../node_modules/yaml'), 'node_modules/yaml'),
  ];
}

/** The stand-in and the real programs that it starts. */
export async function standInOptions(hasWorkloads: boolean): Promise<readonly string[]> {
  const mounts = [
    ...scriptMounts(),
    // The programs that cost.ts counts add a line to a file here, also from a container.
    '--tmpfs=/opt/stand-in/starts',
    mount('/usr/bin/openssl', 'bin/openssl'),
    ...['etcd', 'etcdctl', 'etcdutl'].map((name) => mount(`${ETCD}/${name}`, `bin/${name}`)),
    ...KUBERNETES_PROGRAMS.map((name) => mount(`${KUBERNETES}/${name}`, `bin/${name}`)),
  ];
  if (!hasWorkloads) return mounts;
  for (const name of ['containerd', 'containerd-shim-runc-v2', 'ctr', 'runc']) {
    mounts.push(mount((await command('which', [name])).trim(), `bin/${name}`));
  }
  return [
    ...mounts,
    mount('/usr/lib/cni', 'cni'),
    '--cap-add=NET_ADMIN',
    '--cap-add=SYS_PTRACE',
    '--security-opt=seccomp=unconfined',
    '--volume=/var/lib/containerd',
    '--volume=/var/lib/kubelet',
  ];
}
