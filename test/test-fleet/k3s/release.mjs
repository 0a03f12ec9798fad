// The k3s release that the stand-in imitates. `k3s --version` loads only this module, because every preflight runs it.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

const KUBELET = '/opt/stand-in/bin/kubelet';

/**
 * Differences between k3s releases. `removeStays`: a removal leaves the `remove` annotation, and does not transfer
 * leadership first. `removedFirst`: what a server with a tombstone and no join URL does. `outlivesRemoval`: k3s keeps
 * running without etcd after its member's removal, as v1.34.1 does. `needsBootstrapData`: k3s does not
 * start on an existing etcd without that data, as in the source of March 2026.
 */
const RELEASES = {
  worst: { version: 'v1.33.6+k3s1', removeStays: false, removedFirst: 'new cluster' },
  oldest: { version: 'v1.30.2+k3s2', removeStays: true, removedFirst: 'crash', lacksEtcdServerFlag: true },
  old: { version: 'v1.32.9+k3s1', removeStays: true, removedFirst: 'crash' },
  lingering: { version: 'v1.33.6+k3s1', removeStays: false, removedFirst: 'new cluster', outlivesRemoval: true },
  strict: { version: 'v1.33.6+k3s1', removeStays: false, removedFirst: 'new cluster', needsBootstrapData: true },
  new: { version: 'v1.33.8+k3s1', removeStays: false, removedFirst: 'refuse' },
};
/** The second file outlives a container. */
const RELEASE_FILES = ['/opt/stand-in/release', '/var/lib/rancher/k3s/stand-in-release'];
/** A running server calls this at its removal, so that a scenario can select the release without a restart. */
export function readRelease() {
  const file = RELEASE_FILES.find(existsSync);
  return RELEASES[file === undefined ? 'worst' : readFileSync(file, 'utf8').trim()];
}
const release = readRelease();
/** An image sets its own version in STAND_IN_VERSION. */
export const RELEASE = { ...release, version: process.env.STAND_IN_VERSION ?? release.version };

/** A kubelet accepts another version to report only if it differs in the suffix, such as the k3s revision. */
export function kubeletVersion() {
  const own = () => execFileSync(KUBELET, ['--version'], { encoding: 'utf8' }).trim().split(' ').at(-1);
  return process.env.STAND_IN_VERSION ?? `${own()}+k3s1`;
}
