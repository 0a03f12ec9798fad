// The k3s release that the stand-in imitates. `k3s --version` loads only this module, because every preflight runs it.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

const KUBELET = '/opt/stand-in/bin/kubelet';

/**
 * Differences between k3s releases. `removeStays`: a removal leaves the `remove` annotation, and does not transfer
 * leadership first. `removedFirst`: what a server with a tombstone and no join URL does. `outlivesRemoval`: k3s keeps
 * running without etcd after its member's removal, as v1.34.1 does.
 */
const RELEASES = {
  worst: { version: 'v1.33.6+k3s1', removeStays: false, removedFirst: 'new cluster' },
  oldest: { version: 'v1.30.2+k3s2', removeStays: true, removedFirst: 'crash', lacksEtcdServerFlag: true },
  old: { version: 'v1.32.9+k3s1', removeStays: true, removedFirst: 'crash' },
  lingering: { version: 'v1.33.6+k3s1', removeStays: false, removedFirst: 'new cluster', outlivesRemoval: true },
  new: { version: 'v1.33.8+k3s1', removeStays: false, removedFirst: 'refuse' },
};
const RELEASE_FILE = '/opt/stand-in/release';
/** A running server calls this at its removal, so that a scenario can select the release without a restart. */
export const readRelease = () =>
  RELEASES[existsSync(RELEASE_FILE) ? readFileSync(RELEASE_FILE, 'utf8').trim() : 'worst'];
const release = readRelease();
/** An image sets its own version in STAND_IN_VERSION. */
export const RELEASE = { ...release, version: process.env.STAND_IN_VERSION ?? release.version };

/** A kubelet accepts another version to report only if it differs in the suffix, such as the k3s revision. */
export function kubeletVersion() {
  const own = () => execFileSync(KUBELET, ['--version'], { encoding: 'utf8' }).trim().split(' ').at(-1);
  return process.env.STAND_IN_VERSION ?? `${own()}+k3s1`;
}
