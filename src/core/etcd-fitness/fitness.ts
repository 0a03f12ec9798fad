import type { Cluster } from '#core/fleet/fleet.js';
import { formatBytes } from '#core/text/sizes.js';
import { histogramQuantiles, type Metrics, metricValue, writeLatencyP90 } from './metrics.js';

// Judges whether a host is fast and large enough for etcd. A server is judged by etcd's own metrics, and an agent by a
// short test of its disk. For example, a server whose WAL fsync takes 30 ms is unfit, and an agent that writes in 1 ms
// is suggested in its place.

/** Whether a host is fit to run etcd, and why. */
export interface Fitness {
  /** The inventory name. */
  readonly host: string;
  /** Whether the host currently runs a server. */
  readonly isServer: boolean;
  readonly verdict: 'fit' | 'unfit' | 'unknown';
  /** Why the verdict is unfit or unknown. */
  readonly reasons: readonly string[];
  /** The measurements, formatted for the report. */
  readonly metrics: readonly string[];
  /** The tail latency of small synchronous writes in milliseconds; null if unknown. */
  readonly disk: number | null;
  /** Set if only its disk makes a server unfit: its latency at the percentile of agents, for `suggestSwap`. */
  readonly comparableDisk?: number | undefined;
}

const WAL_FSYNC = 'etcd_disk_wal_fsync_duration_seconds';

/** The p99 limits in milliseconds that etcd's FAQ gives for WAL fsync and backend commit. */
const DISK_LIMIT = 10;
const COMMIT_LIMIT = 25;
/** etcd's tuning guide requires an election timeout of at least ten round trips. */
const ROUND_TRIPS = 10;
/** The k3s default, in milliseconds. */
const ELECTION_TIMEOUT = 5000;
/** The memory use in KiB of a server with etcd and a workload (docs.k3s.io, resource profiling). */
const SERVER_MEMORY = 1_600_000;
/** Disk I/O is unusually high during start-up, so earlier metrics are not representative. */
const WARM_UP_SECONDS = 120;

/** What decides a verdict. Times are in milliseconds, and null means that the value is unknown. */
interface Measurements {
  /** The seconds since k3s started. */
  readonly age: number | null;
  readonly disk: number | null;
  readonly commit: number | null;
  /**
   * To the nearest other server. A slow link shows at both ends, so a server is at fault only if all links are slow.
   */
  readonly roundTrip: number | null;
}

/** Assesses a host from its metrics. An agent's disk latency is known only if it was measured. */
export function assessFitness(host: string, isServer: boolean, text: Metrics): Fitness {
  const measured = readMeasurements(isServer, text);
  const { disk } = measured;
  const diskFaults = [
    ...checkLatency('disk write latency', disk, DISK_LIMIT),
    ...checkLatency('etcd commit latency', measured.commit, COMMIT_LIMIT),
  ];
  const roundTripLimit = (metricValue(text, 'election-timeout:') ?? ELECTION_TIMEOUT) / ROUND_TRIPS;
  const otherFaults = [
    ...checkLatency('the round-trip time to the nearest server', measured.roundTrip, roundTripLimit),
    ...checkMemory(metricValue(text, 'MemTotal:')),
  ];
  const faults = [...diskFaults, ...otherFaults];
  const metrics = formatMetrics(measured, text);

  const hasOnlySlowDisk = isServer && diskFaults.length > 0 && otherFaults.length === 0;
  if (hasOnlySlowDisk) {
    const [comparableDisk] = histogramQuantiles(text, WAL_FSYNC, 0.9);
    return { host, isServer, disk, comparableDisk, verdict: 'unfit', reasons: faults, metrics };
  }
  if (faults.length > 0) return { host, isServer, disk, verdict: 'unfit', reasons: faults, metrics };
  if (disk !== null) return { host, isServer, disk, verdict: 'fit', reasons: [], metrics };
  const reason = isServer ? explainMissingMetrics(measured.age) : 'disk latency was not measured';
  return { host, isServer, disk, verdict: 'unknown', reasons: [reason], metrics };
}

function readMeasurements(isServer: boolean, text: Metrics): Measurements {
  const now = metricValue(text, 'now ');
  const started = metricValue(text, 'process_start_time_seconds ');
  const age = now === null || started === null ? null : now - started;
  if (!isServer) return { age, disk: writeLatencyP90(text), commit: null, roundTrip: null };
  if (age === null || age < WARM_UP_SECONDS) return { age, disk: null, commit: null, roundTrip: null };
  const [disk = null] = histogramQuantiles(text, WAL_FSYNC, 0.99);
  const [commit = null] = histogramQuantiles(text, 'etcd_disk_backend_commit_duration_seconds', 0.99);
  const roundTrips = histogramQuantiles(text, 'etcd_network_peer_round_trip_time_seconds', 0.99);
  return { age, disk, commit, roundTrip: roundTrips.length === 0 ? null : Math.min(...roundTrips) };
}

function checkLatency(what: string, value: number | null, limit: number): readonly string[] {
  if (value === null || value < limit) return [];
  return [`${what} is ${formatTime(value)} (must be below ${formatTime(limit)})`];
}

function checkMemory(kibibytes: number | null): readonly string[] {
  if (kibibytes === null || kibibytes >= SERVER_MEMORY) return [];
  return [`total memory is ${formatBytes(kibibytes * 1024)} (a server needs ${formatBytes(SERVER_MEMORY * 1024)})`];
}

function formatMetrics({ disk, commit, roundTrip }: Measurements, text: Metrics): readonly string[] {
  const availableMemory = metricValue(text, 'MemAvailable:');
  const databaseBytes = metricValue(text, 'etcd_mvcc_db_total_size_in_bytes ');
  const quotaBytes = metricValue(text, 'etcd_server_quota_backend_bytes ');
  const leaderChanges = metricValue(text, 'etcd_server_leader_changes_seen_total ');
  const lines: string[] = [];
  if (disk !== null) lines.push(`disk write ${formatTime(disk)}`);
  if (commit !== null) lines.push(`etcd commit ${formatTime(commit)}`);
  if (roundTrip !== null) lines.push(`round trip ${formatTime(roundTrip)}`);
  if (availableMemory !== null) lines.push(`memory available ${formatBytes(availableMemory * 1024)}`);
  if (databaseBytes !== null) {
    const quota = quotaBytes ? ` of at most ${formatBytes(quotaBytes)}` : '';
    lines.push(`database ${formatBytes(databaseBytes)}${quota}`);
  }
  if (leaderChanges !== null) lines.push(`leader changes ${leaderChanges}`);
  return lines;
}

/** The result for a host that returned no usable metrics. */
export function unknownFitness(host: string, isServer: boolean, why: string): Fitness {
  return { host, isServer, verdict: 'unknown', reasons: [why], metrics: [], disk: null };
}

function explainMissingMetrics(age: number | null): string {
  if (age === null) return 'etcd returned no metrics (http://127.0.0.1:2381/metrics)';
  if (age >= WARM_UP_SECONDS) return 'etcd has too few write samples';
  return `k3s started only ${Math.max(0, Math.round(age))} seconds ago`;
}

/** Formats a duration, such as `0.4 ms`. */
function formatTime(milliseconds: number): string {
  return `${Number(milliseconds.toPrecision(milliseconds < 1000 ? 2 : 3))} ms`;
}

/** An unfit server to demote, and a fit agent to promote if there is one. */
interface SuggestedSwap {
  readonly leaves: Fitness;
  readonly joins: Fitness | null;
}

/**
 * Pairs the slowest unfit, unpinned server with the fastest fit agent; null if there is no such server. If any hosts
 * are marked eligible, only those are candidates.
 */
export function suggestSwap({ hosts }: Cluster, all: readonly Fitness[]): SuggestedSwap | null {
  const pinned = new Set(hosts.filter((host) => host.pinned).map(({ name }) => name));
  const eligible = new Set(hosts.filter((host) => host.eligible).map(({ name }) => name));
  const fastestFirst = all.toSorted((a, b) => (a.disk ?? 0) - (b.disk ?? 0));
  const leaves = fastestFirst.findLast((each) => each.isServer && each.verdict === 'unfit' && !pinned.has(each.host));
  if (leaves === undefined) return null;
  const isCandidate = ({ host, isServer, verdict }: Fitness): boolean =>
    !isServer && verdict === 'fit' && (eligible.size === 0 || eligible.has(host));
  const joins = fastestFirst.find(isCandidate);
  return { leaves, joins: joins !== undefined && isImprovement(leaves, joins) ? joins : null };
}

/**
 * A server is judged by the 99th percentile since k3s started, and an agent by the 90th of one second, so the same disk
 * can be unfit in one role and fit in the other. The agent must therefore be more than twice as fast at the same
 * percentile. etcd's buckets start at 1 ms and double, so a smaller gap shows nothing.
 */
function isImprovement({ comparableDisk }: Fitness, { disk }: Fitness): boolean {
  return comparableDisk === undefined || (disk !== null && 2 * Math.max(1, disk) < comparableDisk);
}
