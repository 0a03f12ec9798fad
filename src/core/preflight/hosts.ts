import { wrongClock } from '#core/diagnosis/cluster/clocks.js';
import { oldestOf, parseK3sVersion } from '#core/fleet/k3s-version.js';
import { haveDifferentEtcdMinors } from '#core/fleet/upgrade/upgrade-path.js';
import type { Step } from '#core/operations/step.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { type Known, valueOr } from '#core/state/observed/known.js';
import { isAmong } from '#core/state/observed/last-applied-record.js';
import { type HostProbes, measured } from '#core/state/observed/preflight-evidence.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { findCommonCommands } from '#core/state/role-change/agent-commands.js';
import type { ConfigProblem } from '#core/state/role-change/config-problem.js';
import { checkCriticalFlags } from '#core/state/role-change/critical-flags.js';
import { hasUnfinishedUpgrade } from '#core/state/upgrade/progress.js';
import { formatBytes, MIB } from '#core/text/sizes.js';
import { type CheckCode, type CheckResult, createResultBuilder } from './check.js';
import { canProbe, type Scope } from './scope.js';
import { adviseOnOtherRelease, adviseOnSkew } from './upgrade/skew.js';

// Checks of what the probes measure on a host: its disk space, k3s version and clock, and its new configuration.

/** etcd keeps five write-ahead log files of 64 MB, and preallocates another. */
const WAL_BYTES = 512 * MIB;
/** etcd's default quota. */
const RECOMMENDED_BYTES = 2048 * MIB;
/** Enough to write configuration files and certificates. */
const MINIMUM_BYTES = 16 * MIB;

/**
 * The result for a failed measurement. It blocks the plan, unless no k3s container runs on the host: such a host cannot
 * be measured, and has no running node to lose either.
 */
function notMeasured(code: CheckCode, host: HostFacts, what: string, why: string): CheckResult {
  const result = createResultBuilder(code);
  const lead = `The ${what} of ${host.name} could not be read`;
  const fix = `Check the ${what} on the host.`;
  if (canProbe(host)) return result('unknown', [host.name], `${lead}: ${why}.`, fix);
  return result('warning', [host.name], `${lead}: no k3s container runs.`, fix);
}

const backsUp = (step: Pick<Step, 'action'>): boolean => 'backsUp' in step;

export function checkDiskSpace(scope: Scope, probes: HostProbes): readonly CheckResult[] {
  const serverProbes = scope.servers.map(({ name }) => probes.get(name));
  const sizes = serverProbes.map((probe) => (probe?.kind === 'known' ? probe.value.datastoreBytes : 0));
  const datastoreBytes = Math.max(0, ...sizes);
  return scope.facts.hosts
    .filter((host) => scope.joining.includes(host) || scope.has(host, 'prepare-service', 'snapshot', backsUp))
    .filter((host) => !scope.isStoppedForChange(host))
    .map((host) => checkHostDisk(scope, probes, host, datastoreBytes));
}

function checkHostDisk(scope: Scope, probes: HostProbes, host: HostFacts, datastoreBytes: number): CheckResult {
  const result = createResultBuilder('disk-space');
  const disk = measured(probes, host.name, (evidence) => evidence.disk);
  if (disk.kind === 'unknown') return notMeasured('disk-space', host, 'free disk space', disk.why);
  const { path, freeBytes } = disk.value;
  const startsEtcd = scope.joining.includes(host) || scope.has(host, (step) => 'toEtcd' in step);
  const { bytes, purpose } = estimateSpace(startsEtcd, scope.stepsOf(host), datastoreBytes);
  const need = `${purpose} needs ${formatBytes(bytes)}`;
  const evidence = `${host.name} has ${formatBytes(freeBytes)} free in ${path}, and ${need}.`;
  const fix = 'Free some space there, or enlarge the file system.';
  if (freeBytes < bytes) return result('failure', [host.name], evidence, fix);
  if (startsEtcd && freeBytes < RECOMMENDED_BYTES)
    return result('warning', [host.name], `${evidence} etcd can grow to 2 GiB by default.`, fix);
  return result('pass', [host.name], evidence);
}

/** k3s defragments etcd at every start, which copies the database. */
export const estimateSpaceOfMember = (datastoreBytes: number): number => WAL_BYTES + 2 * datastoreBytes;

function estimateSpace(
  startsEtcd: boolean,
  steps: readonly Step[],
  datastoreBytes: number,
): { readonly bytes: number; readonly purpose: string } {
  const memberBytes = estimateSpaceOfMember(datastoreBytes);
  if (steps.some(backsUp)) {
    if (startsEtcd) return { bytes: memberBytes + datastoreBytes, purpose: 'the migration to etcd with its backup' };
    // sqlite-copy.sh makes the same check, and gives the reason.
    return { bytes: MINIMUM_BYTES + 3 * datastoreBytes, purpose: 'the SQLite backup with its restore' };
  }
  if (startsEtcd) return { bytes: memberBytes, purpose: 'a new etcd member' };
  const savesSnapshot = steps.some(({ action }) => action === 'snapshot');
  if (savesSnapshot) return { bytes: MINIMUM_BYTES + datastoreBytes, purpose: 'the etcd snapshot' };
  return { bytes: MINIMUM_BYTES, purpose: 'its new role' };
}

/** The servers to compare a host with. A leaving one, whose clock may be why it leaves, counts only if all leave. */
function listReferenceServers({ servers }: Scope): readonly HostFacts[] {
  const staying = servers.filter(({ desiredRole }) => desiredRole === 'server');
  return staying.length > 0 ? staying : servers;
}

/**
 * Each server brings its own etcd and applies its own packaged manifests, so all must run one minor version. This
 * checks the binary that is installed on `hosts`.
 */
export function checkVersionSkew(
  scope: Scope,
  probes: HostProbes,
  hosts: readonly HostFacts[],
): readonly CheckResult[] {
  return hosts
    .filter((host) => !scope.isStoppedForChange(host))
    .map((host) => {
      const { name } = host;
      const installed = measured(probes, name, ({ version }) => version);
      if (installed.kind === 'unknown') return notMeasured('version-skew', host, 'k3s version', installed.why);
      const oldest = oldestOf(listReferenceServers(scope).map(({ nodeVersion }) => nodeVersion));
      const fix = adviseOnOtherRelease(host, installed.value, oldest);
      return compareWithServers(scope, probes, { name, label: name, installed: installed.value, maxLag: 0, fix });
    });
}

/** A k3s binary or image that a host will start. */
interface Installation {
  /** The host's inventory name. */
  readonly name: string;
  /** What has the version, as the start of a sentence. */
  readonly label: string;
  readonly installed: string;
  /** How many minor versions it may be behind the servers. */
  readonly maxLag: number;
  readonly fix: string;
}

/** Passes only for the servers' exact version. Another one is a warning if its minor version is allowed. */
export function compareWithServers(scope: Scope, probes: HostProbes, installation: Installation): CheckResult {
  const { name, label, installed, maxLag, fix } = installation;
  const result = createResultBuilder('version-skew');
  const versionOf = (server: HostFacts): string | null => {
    const probed = measured(probes, server.name, ({ version }) => version);
    return server.node?.version ?? valueOr(probed, null);
  };
  const versions = [...new Set(listReferenceServers(scope).map(versionOf))];
  if (versions.length === 0 || !versions.every((version) => version !== null))
    return result('unknown', [name], "A server's k3s version is unknown.", 'Check that every server has a Node.');
  const evidence = `${label} has k3s ${installed}, and the servers run ${versions.join(' and ')}.`;
  if (versions.every((version) => version === installed)) return result('pass', [name], evidence);
  const minorOf = (version: string): number => parseK3sVersion(version)?.minor ?? Number.NaN;
  const lags = versions.map((version) => minorOf(version) - minorOf(installed));
  // The first server of a minor upgrade runs a newer release than the others in any case. If only its etcd member is
  // at fault, it may therefore rejoin on that release.
  const isUpgraded = isAmong(installed, currentMaintenance(scope.facts)?.target);
  const minLag = isUpgraded && scope.facts.host(name)?.hasStaleMember ? -1 : 0;
  // A playbook that has missed a server can leave it two minor releases behind. Matching the others is then not enough.
  const isAllowed = lags.some((lag) => lag >= minLag && lag <= maxLag) && !lags.some((lag) => lag < -1);
  // etcd rejects an older member, and a newer one may fail to join (k3s issue 13271).
  const joinsEtcd = scope.joining.some((host) => host.name === name);
  const mixesEtcd = isAllowed && joinsEtcd && versions.every((version) => haveDifferentEtcdMinors(version, installed));
  // An unfinished upgrade explains the difference, and ends it.
  if (isAllowed && !mixesEtcd && hasUnfinishedUpgrade(scope.facts)) return result('pass', [name], evidence);
  if (isAllowed && !mixesEtcd) return result('warning', [name], evidence, fix);
  const cause = mixesEtcd ? `${evidence} These have different minor releases of etcd.` : evidence;
  const failure = { ...result('failure', [name], cause, fix), ...adviseOnSkew(scope.facts, name, installed) };
  return joinsEtcd ? { ...failure, bindsRepair: true } : failure;
}

/** etcd warns about a peer beyond one second. Service account tokens have one minute of leeway. */
const SKEW_SECONDS = { warning: 1, failure: 60 };

export function checkClockSkew(scope: Scope, probes: HostProbes): readonly CheckResult[] {
  return scope.joining
    .filter((host) => !scope.isStoppedForChange(host))
    .map((host) => checkHostClock(scope, probes, host));
}

function checkHostClock(scope: Scope, probes: HostProbes, host: HostFacts): CheckResult {
  const result = createResultBuilder('clock-skew');
  const own = measured(probes, host.name, ({ clockOffset }) => clockOffset);
  if (own.kind === 'unknown') return notMeasured('clock-skew', host, 'clock', own.why);
  let worst = { seconds: 0, peer: '' };
  for (const peer of listReferenceServers(scope)) {
    const other = measured(probes, peer.name, ({ clockOffset }) => clockOffset);
    if (other.kind === 'unknown') return { ...notMeasured('clock-skew', peer, 'clock', other.why), hosts: [host.name] };
    // Each offset is a range. Only the gap between two ranges is proven, so a slow connection never looks like skew.
    const seconds = Math.max(own.value.min - other.value.max, other.value.min - own.value.max) / 1000;
    if (seconds > worst.seconds) worst = { seconds, peer: peer.name };
  }
  if (worst.seconds <= SKEW_SECONDS.warning)
    return result('pass', [host.name], `No clock skew was measured between ${host.name} and the servers.`);

  const status = worst.seconds > SKEW_SECONDS.failure ? 'failure' : 'warning';
  // If the other machines show which of the two clocks is wrong, the result names that one.
  const pair = [host, ...scope.servers.filter(({ name }) => name === worst.peer)];
  const [wrong] = pair.flatMap((each) => wrongClock(scope.facts, each) ?? []);
  if (wrong !== undefined) return result(status, [host.name], wrong.cause, wrong.fix.text);
  const evidence = `The clocks of ${host.name} and ${worst.peer} differ by at least ${Math.floor(worst.seconds)} s.`;
  return result(
    status,
    [host.name],
    evidence,
    'Synchronize both with NTP, for example with "timedatectl set-ntp true".',
  );
}

/** The problems of each host's new configuration, by inventory name. */
export type ConfigEvidence = ReadonlyMap<string, Known<readonly ConfigProblem[]>>;

export function checkConfiguration(scope: Scope, configs: ConfigEvidence): readonly CheckResult[] {
  const result = createResultBuilder('configuration');
  const common = findCommonCommands(scope.facts.hosts);
  return [...configs].flatMap(([name, problems]) => {
    if (problems.kind === 'unknown') {
      const evidence = `The new configuration of ${name} could not be checked: ${problems.why.replace(/\.$/, '')}.`;
      return result('unknown', [name], evidence, 'Fix that, then run this again.');
    }
    // A command that most running agents have is not specific to the template's host, so it is no problem.
    const specific = problems.value.filter(({ command }) => command === undefined || !common.has(command));
    const found = [...specific, ...checkComposeFlags(scope, name)];
    if (found.length === 0) return result('pass', [name], `The new configuration of ${name} can be generated.`);
    return found.map(({ severity, evidence, fix }) => result(severity, [name], evidence, fix));
  });
}

/** A Compose project defines its server in advance, so the observation has the flags with which it would join. */
function checkComposeFlags(scope: Scope, name: string): readonly ConfigProblem[] {
  const host = scope.facts.host(name);
  if (host === undefined || host.runsUnderSystemd) return [];
  const targets = scope.stepsOf(host).find((step) => step.action === 'prepare-service')?.targets ?? [];
  return checkCriticalFlags({ name, flags: host.service('server')?.criticalFlags, runsUnderSystemd: false }, targets);
}
