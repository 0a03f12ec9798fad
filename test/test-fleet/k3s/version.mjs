// `k3s --version`. The real launcher answers without loading k3s, so this does not load the rest of the stand-in.

import { existsSync } from 'node:fs';
import { kubeletVersion, RELEASE } from './release.mjs';

// k3s has the version that its Node reports. With workloads, which need containerd, that is the real kubelet's.
const version = existsSync('/opt/stand-in/bin/containerd') ? kubeletVersion() : RELEASE.version;
console.log(`k3s version ${version} (stand-in)`);
