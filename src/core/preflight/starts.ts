import type { Role } from '#core/fleet/fleet.js';
import { versionsDiffer } from '#core/fleet/k3s-version.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { type Known, valueOr } from '#core/state/observed/known.js';
import type { HostProbes, ImageEvidence, StartEvidence } from '#core/state/observed/preflight-evidence.js';
import { explainNeedOfRestore } from '#core/state/upgrade/faults.js';
import { type CheckCode, type CheckResult, createResultBuilder } from './check.js';
import { compareWithServers } from './hosts.js';
import type { Scope } from './scope.js';

// Checks of what a service will start with, which need not be what the node runs now.

export interface Start {
  readonly host: HostFacts;
  readonly role: Role;
  /** Set in an upgrade: the version to start. */
  readonly version?: string | undefined;
  /** True if an existing systemd unit restarts. False for a container, and for a service in a new role. */
  readonly restartsUnit?: boolean;
  readonly evidence: Known<StartEvidence>;
}

/**
 * Kubernetes supports a kubelet that is up to three minor versions older than the API server, and none that is newer.
 */
export const MAX_KUBELET_SKEW = 3;

/** Reports the services that could not be inspected. The other checks of a start skip those. */
export function checkInspections(starts: readonly Start[]): readonly CheckResult[] {
  return starts.flatMap((start) => {
    const { host, role, evidence } = start;
    if (evidence.kind === 'known') return [];
    const text = `The ${role} service of ${host.name} could not be inspected: ${evidence.why}.`;
    const result = createResultBuilder(chooseMainCheck(start));
    return requireRelease(start, result('unknown', [host.name], text, 'Fix that, then run this again.'));
  });
}

/** Neither a repair nor an override can install a release that could not be built or downloaded. */
export function requireRelease({ version }: Pick<Start, 'version'>, result: CheckResult): CheckResult {
  return version === undefined ? result : { ...result, bindsRepair: true, isMandatory: true };
}

/** A restart would start the server with `version`. No override allows that if the server would need a restore. */
export function protectDatastore(host: HostFacts, version: string, result: CheckResult): CheckResult {
  const fault = result.status === 'failure' ? explainNeedOfRestore(host, version) : null;
  return fault === null ? result : { ...result, fix: `${fault} ${result.fix}`, isMandatory: true };
}

/** The check that depends most on the inspection of this start. */
function chooseMainCheck({ restartsUnit, version }: Start): CheckCode {
  if (!restartsUnit) return 'image';
  return version === undefined ? 'version-skew' : 'binary';
}

export function checkImages(scope: Scope, starts: readonly Start[], probes: HostProbes): readonly CheckResult[] {
  return starts.flatMap((start) => {
    const image = valueOr(start.evidence, null)?.image ?? null;
    if (image === null) return [];
    const existence = checkImage(start, image);
    const version = checkImageVersion(scope, start, image, probes);
    return (version === null ? [existence] : [existence, version]).map((result) => requireRelease(start, result));
  });
}

function checkImage({ host: { name }, role, version }: Start, image: ImageEvidence): CheckResult {
  const result = createResultBuilder('image');
  const label = `The ${role} image ${image.name} on ${name}`;
  if (image.state === 'ready') return result('pass', [name], `${label} exists.`);
  const done = image.source === 'build' ? 'built' : 'pulled';
  const run = `run "${image.command}" on ${name}`;
  if (image.error !== null) {
    // Outside an upgrade, an existing image may still be close enough, which the check `version-skew` decides.
    const status = image.state === 'missing' || version !== undefined ? 'failure' : 'warning';
    return result(status, [name], `${label} could not be ${done}: ${image.error}.`, `Fix that and ${run}.`);
  }
  const mismatch = version ? `not ${version}` : 'unlike the servers';
  const state = image.state === 'missing' ? 'does not exist yet' : `has k3s ${valueOr(image.version, '')}, ${mismatch}`;
  const does = image.source === 'build' ? 'builds' : 'pulls';
  const evidence = `${label} ${state}. The ${version ? 'upgrade' : 'apply'} ${does} it before its first step.`;
  // An upgrade needs an image on every host, so all its results have the same notice.
  const notice = version ? `The new images are ${done} first.` : `The ${role} image for ${name} is ${done} first.`;
  return { ...result('pass', [name], evidence), notice };
}

/** Null for an image that the run has yet to build. Its version is checked then. */
function checkImageVersion(
  scope: Scope,
  { host, role, version }: Start,
  image: ImageEvidence,
  probes: HostProbes,
): CheckResult | null {
  const result = createResultBuilder('version-skew');
  const label = `The ${role} image of ${host.name}`;
  const startsStaleImage = image.state === 'stale' && image.error !== null && version === undefined;
  if (image.state !== 'ready' && !startsStaleImage) return null;
  // An upgrade needs its target, and a restart in the same role the running version. Otherwise the servers decide.
  const keepsRole = host.runningRole === null || host.runningRole === role;
  const wanted = version ?? (keepsRole && scope.keepsVersion(host) ? host.node?.version : undefined);
  const pin = wanted ? `k3s ${wanted} in .env` : "the servers' k3s version";
  const fix = version
    ? `Make the Compose project on ${host.name} take the image's k3s version from K3S_VERSION, then run this again.`
    : `Pin ${pin} on ${host.name}, and run "${image.command}" there.`;
  if (image.version.kind === 'unknown')
    return result('unknown', [host.name], `${label} reports no k3s version: ${image.version.why}.`, fix);
  const installed = image.version.value;
  if (wanted) {
    if (!versionsDiffer(installed, wanted)) return result('pass', [host.name], `${label} has k3s ${installed}.`);
    const failure = result('failure', [host.name], `${label} has k3s ${installed}, not ${wanted}.`, fix);
    return protectDatastore(host, installed, failure);
  }
  const maxLag = role === 'agent' ? MAX_KUBELET_SKEW : 0;
  return compareWithServers(scope, probes, { name: host.name, label, installed, maxLag, fix });
}
