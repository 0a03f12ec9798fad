import { wrongClock } from '../diagnosis/cluster/clocks.js';
import { parseK3sVersion } from '../fleet/k3s-version.js';
import { commonCommands } from '../state/agent-commands.js';
import type { ConfigProblem } from '../state/config-problem.js';
import type { HostFacts } from '../state/host-facts.js';
import { type Known, valueOr } from '../state/observation.js';
import { type HostProbes, measured } from '../state/preflight-evidence.js';
import { type CheckCode, type CheckResult, resultsOf } from './check.js';
import { canProbe, type Scope } from './scope.js';

const MIB = 2 ** 20;
/** etcd keeps five write-ahead log files of 64 MB, and preallocates another. */
const WAL_BYTES = 512 * MIB;
/** etcd's default quota. */
const RECOMMENDED_BYTES = 2048 * MIB;
/** Enough to write configuration files and certificates. */
const MINIMUM_BYTES = 16 * MIB;

export function formatBytes(bytes: number): string {
  return bytes < 1024 * MIB ? `${Math.floor(bytes / MIB)} MiB` : `${(bytes / 1024 / MIB).toFixed(1)} GiB`;
}

/** A host without a running container cannot be measured, and has no running node to lose either. */
function notMeasured(code: CheckCode, host: HostFacts, what: string, why: string): CheckResult {
  const [status, cause] = canProbe(host)
    ? (['unknown', why] as const)
    : (['warning', 'no k3s container runs'] as const);
  const evidence = `The ${what} of ${host.name} could not be read: ${cause}.`;
  return resultsOf(code)(status, [host.name], evidence, `Check the ${what} on the host.`);
}

export function checkDiskSpace(scope: Scope, probes: HostProbes): readonly CheckResult[] {
  const result = resultsOf('disk-space');
  const sizes = scope.servers.map(({ name }) => probes.get(name));
  const datastore = Math.max(0, ...sizes.map((probe) => (probe?.kind === 'known' ? probe.value.datastoreBytes : 0)));
  const hosts = scope.facts.hosts.filter(
    (host) => scope.joining.includes(host) || scope.has(host, 'prepare-service', 'snapshot'),
  );
  return hosts
    .filter((host) => !scope.isStoppedForChange(host))
    .map((host) => {
      const disk = measured(probes, host.name, (evidence) => evidence.disk);
      if (disk.kind === 'unknown') return notMeasured('disk-space', host, 'free disk space', disk.why);
      const { path, freeBytes } = disk.value;
      const startsEtcd = scope.joining.includes(host) || (host.isOnSqlite && host.desiredRole === 'server');
      // k3s defragments etcd at every start, which copies the database.
      const [needed, purpose] = startsEtcd
        ? [WAL_BYTES + 2 * datastore, 'a new etcd member']
        : scope.has(host, 'snapshot')
          ? [MINIMUM_BYTES + datastore, 'the etcd snapshot']
          : [MINIMUM_BYTES, 'its new role'];
      const evidence = `${host.name} has ${formatBytes(freeBytes)} free in ${path}, and ${purpose} needs ${formatBytes(needed)}.`;
      const fix = 'Free some space there, or enlarge the file system.';
      if (freeBytes < needed) return result('failure', [host.name], evidence, fix);
      return startsEtcd && freeBytes < RECOMMENDED_BYTES
        ? result('warning', [host.name], `${evidence} etcd can grow to 2 GiB by default.`, fix)
        : result('pass', [host.name], evidence);
    });
}

/**
 * Each server brings its own etcd and applies its own packaged manifests, so all must run one minor version. This checks
 * the binary that is installed on `hosts`.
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
      const fix = `Install the same k3s version on ${name} and the servers.`;
      return compareWithServers(scope, probes, { name, subject: name, installed: installed.value, maxLag: 0, fix });
    });
}

interface Installation {
  readonly name: string;
  /** What has the version, as the start of a sentence. */
  readonly subject: string;
  readonly installed: string;
  /** How many minor versions it may be behind the servers. */
  readonly maxLag: number;
  readonly fix: string;
}

export function compareWithServers(scope: Scope, probes: HostProbes, installation: Installation): CheckResult {
  const { name, subject, installed, maxLag, fix } = installation;
  const result = resultsOf('version-skew');
  const versionOf = (peer: HostFacts): string | null =>
    peer.node?.version ??
    valueOr(
      measured(probes, peer.name, ({ version }) => version),
      null,
    );
  // A server that leaves matters only if every server is replaced.
  const staying = scope.servers.filter(({ desiredRole }) => desiredRole === 'server');
  const versions = [...new Set((staying.length > 0 ? staying : scope.servers).map(versionOf))];
  if (versions.length === 0 || !versions.every((version) => version !== null))
    return result('unknown', [name], "A server's k3s version is unknown.", 'Check that every server has a Node.');
  const evidence = `${subject} has k3s ${installed}, and the servers run ${versions.join(' and ')}.`;
  if (versions.every((version) => version === installed)) return result('pass', [name], evidence);
  const minorOf = (version: string): number => parseK3sVersion(version)?.minor ?? Number.NaN;
  const lags = versions.map((version) => minorOf(version) - minorOf(installed));
  return result(lags.some((lag) => lag >= 0 && lag <= maxLag) ? 'warning' : 'failure', [name], evidence, fix);
}

/** etcd warns about a peer beyond one second. Service account tokens have one minute of leeway. */
const SKEW_SECONDS = { warning: 1, failure: 60 };

export function checkClockSkew(scope: Scope, probes: HostProbes): readonly CheckResult[] {
  const result = resultsOf('clock-skew');
  const offsetOf = ({ name }: HostFacts) => measured(probes, name, ({ clockOffset }) => clockOffset);
  // A server may be leaving because its own clock is wrong.
  const staying = scope.servers.filter(({ desiredRole }) => desiredRole === 'server');
  return scope.joining
    .filter((host) => !scope.isStoppedForChange(host))
    .map((host) => {
      const own = offsetOf(host);
      if (own.kind === 'unknown') return notMeasured('clock-skew', host, 'clock', own.why);
      let worst = { seconds: 0, peer: '' };
      for (const peer of staying.length > 0 ? staying : scope.servers) {
        const other = offsetOf(peer);
        if (other.kind === 'unknown')
          return { ...notMeasured('clock-skew', peer, 'clock', other.why), hosts: [host.name] };
        // Only the gap between the two ranges is proven, so a slow connection never looks like skew.
        const seconds = Math.max(own.value.min - other.value.max, other.value.min - own.value.max) / 1000;
        if (seconds > worst.seconds) worst = { seconds, peer: peer.name };
      }
      if (worst.seconds <= SKEW_SECONDS.warning)
        return result('pass', [host.name], `No clock skew was measured between ${host.name} and the servers.`);
      const suspects = [host, ...scope.servers.filter(({ name }) => name === worst.peer)];
      const [wrong] = suspects.flatMap((each) => wrongClock(scope.facts, each) ?? []);
      return result(
        worst.seconds > SKEW_SECONDS.failure ? 'failure' : 'warning',
        [host.name],
        wrong?.cause ??
          `The clocks of ${host.name} and ${worst.peer} differ by at least ${Math.floor(worst.seconds)} s.`,
        wrong?.fix.text ?? 'Synchronize both with NTP, for example with "timedatectl set-ntp true".',
      );
    });
}

/** The problems of each host's new configuration, by inventory name. */
export type ConfigEvidence = ReadonlyMap<string, Known<readonly ConfigProblem[]>>;

export function checkConfiguration(scope: Scope, configs: ConfigEvidence): readonly CheckResult[] {
  const result = resultsOf('configuration');
  const common = commonCommands(scope.facts.hosts);
  return [...configs].flatMap(([name, problems]) => {
    if (problems.kind === 'unknown') {
      const evidence = `The new configuration of ${name} could not be checked: ${problems.why.replace(/\.$/, '')}.`;
      return result('unknown', [name], evidence, 'Fix that, then run this again.');
    }
    const found = problems.value.filter(({ command }) => command === undefined || !common.has(command));
    if (found.length === 0) return result('pass', [name], `The new configuration of ${name} can be derived.`);
    return found.map(({ severity, evidence, fix }) => result(severity, [name], evidence, fix));
  });
}
