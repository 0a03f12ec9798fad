import type { Role } from '../fleet/fleet.js';
import { versionsDiffer } from '../fleet/k3s-version.js';
import type { HostFacts } from '../state/host-facts.js';
import { type Known, valueOr } from '../state/observation.js';
import type { HostProbes, ImageEvidence, StartEvidence } from '../state/preflight-evidence.js';
import { type CheckResult, resultsOf } from './check.js';
import { compareWithServers } from './hosts.js';
import type { Scope } from './scope.js';

// Checks of what a service will start with, which need not be what the node runs now.

export interface Start {
  readonly host: HostFacts;
  readonly role: Role;
  /** The target of an upgrade. */
  readonly version?: string | undefined;
  /** A systemd unit restarts. */
  readonly isBinary?: boolean;
  readonly evidence: Known<StartEvidence>;
}

/** Kubernetes supports a kubelet that is up to three minor versions older than the API server, and none that is newer. */
export const MAX_KUBELET_SKEW = 3;

/** The other checks of a start pass over a service that could not be inspected. */
export function checkInspections(starts: readonly Start[]): readonly CheckResult[] {
  return starts.flatMap(({ host, role, version, isBinary, evidence }) => {
    if (evidence.kind === 'known') return [];
    const result = resultsOf(!isBinary ? 'image' : version === undefined ? 'version-skew' : 'binary');
    const text = `The ${role} service of ${host.name} could not be inspected: ${evidence.why}.`;
    return result('unknown', [host.name], text, 'Fix that, then run this again.');
  });
}

export function checkImages(scope: Scope, starts: readonly Start[], probes: HostProbes): readonly CheckResult[] {
  return starts.flatMap((start) => {
    const image = valueOr(start.evidence, null)?.image ?? null;
    return image === null
      ? []
      : [checkImage(start, image), checkImageVersion(scope, start, image, probes) ?? []].flat();
  });
}

function checkImage({ host: { name }, role, version }: Start, image: ImageEvidence): CheckResult {
  const result = resultsOf('image');
  const subject = `The ${role} image ${image.name} on ${name}`;
  if (image.state === 'ready') return result('pass', [name], `${subject} exists.`);
  const [done, does] = image.source === 'build' ? ['built', 'builds'] : ['pulled', 'pulls'];
  const run = `run "${image.command}" on ${name}`;
  if (image.error !== null) {
    // An existing image may still be close enough, which version-skew decides.
    const status = image.state === 'missing' ? 'failure' : 'warning';
    return result(status, [name], `${subject} could not be ${done}: ${image.error}.`, `Fix that and ${run}.`);
  }
  const state =
    image.state === 'missing'
      ? 'does not exist yet'
      : `has k3s ${valueOr(image.version, '')}, ${version ? `not ${version}` : 'unlike the servers'}`;
  const evidence = `${subject} ${state}. The ${version ? 'upgrade' : 'apply'} ${does} it before its first step.`;
  return { ...result('pass', [name], evidence), notice: `The ${role} image for ${name} is ${done} first.` };
}

/** Null for an image that the run has yet to build. Its version is checked then. */
function checkImageVersion(
  scope: Scope,
  { host, role, version }: Start,
  image: ImageEvidence,
  probes: HostProbes,
): CheckResult | null {
  const result = resultsOf('version-skew');
  const subject = `The ${role} image of ${host.name}`;
  if (image.state === 'missing' || (image.state === 'stale' && image.error === null)) {
    return null;
  }
  const wanted = version ?? (role === (host.runningRole ?? role) && scope.keepsVersion(host) && host.node?.version);
  const fix = `Pin ${wanted ? `k3s ${wanted} in .env` : "the servers' k3s version"} on ${host.name}, and run "${image.command}" there.`;
  if (image.version.kind === 'unknown')
    return result('unknown', [host.name], `${subject} reports no k3s version: ${image.version.why}.`, fix);
  const installed = image.version.value;
  if (wanted)
    return versionsDiffer(installed, wanted)
      ? result('failure', [host.name], `${subject} has k3s ${installed}, not ${wanted}.`, fix)
      : result('pass', [host.name], `${subject} has k3s ${installed}.`);
  const maxLag = role === 'agent' ? MAX_KUBELET_SKEW : 0;
  return compareWithServers(scope, probes, { name: host.name, subject, installed, maxLag, fix });
}
