import type { Cluster } from '../fleet/fleet.js';
import { histogramQuantiles, type Metrics, metricValue, writeLatencyP90 } from './metrics.js';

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
  /** Set if only its disk makes a server unfit: its latency at the percentile at which agents are measured. */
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

/** Assesses a host from its metrics. An agent's disk latency is known only if it was measured. */
export function assessFitness(host: string, isServer: boolean, text: Metrics): Fitness {
  const [now, started] = [metricValue(text, 'now '), metricValue(text, 'process_start_time_seconds ')];
  const age = now === null || started === null ? null : now - started;
  const isWarmedUp = age !== null && age >= WARM_UP_SECONDS;
  const p99s = (name: string): readonly number[] =>
    isServer && isWarmedUp ? histogramQuantiles(text, name, 0.99) : [];
  const disk = isServer ? (p99s(WAL_FSYNC)[0] ?? null) : writeLatencyP90(text);
  const [commit = null] = p99s('etcd_disk_backend_commit_duration_seconds');
  // A slow link shows at both ends. A server is at fault only if all of its links are slow.
  const trips = p99s('etcd_network_peer_round_trip_time_seconds');
  const nearest = trips.length === 0 ? null : Math.min(...trips);
  const roundTripLimit = (metricValue(text, 'election-timeout:') ?? ELECTION_TIMEOUT) / ROUND_TRIPS;
  const [memory, available] = [metricValue(text, 'MemTotal:'), metricValue(text, 'MemAvailable:')];

  const checkLatency = (what: string, value: number | null, limit: number): readonly string[] =>
    value === null || value < limit ? [] : [`${what} is ${time(value)} (must be below ${time(limit)})`];
  const diskFaults = [
    ...checkLatency('disk write latency', disk, DISK_LIMIT),
    ...checkLatency('etcd commit latency', commit, COMMIT_LIMIT),
  ];
  const faults = [
    ...diskFaults,
    ...checkLatency('the round-trip time to the nearest server', nearest, roundTripLimit),
    ...(memory === null || memory >= SERVER_MEMORY
      ? []
      : [`total memory is ${size(memory)} (a server needs ${size(SERVER_MEMORY)})`]),
  ];
  const gaps =
    disk !== null ? [] : [isServer ? missingMetricsReason(age, isWarmedUp) : 'disk latency was not measured'];
  const changes = metricValue(text, 'etcd_server_leader_changes_seen_total ');
  const [used, quota] = [
    metricValue(text, 'etcd_mvcc_db_total_size_in_bytes '),
    metricValue(text, 'etcd_server_quota_backend_bytes '),
  ];
  const format = (label: string, value: number | null, show = time): readonly string[] =>
    value === null ? [] : [`${label} ${show(value)}`];
  const hasOnlySlowDisk = isServer && faults.length > 0 && faults.length === diskFaults.length;
  return {
    host,
    isServer,
    disk,
    ...(hasOnlySlowDisk && { comparableDisk: histogramQuantiles(text, WAL_FSYNC, 0.9)[0] }),
    verdict: faults.length > 0 ? 'unfit' : gaps.length > 0 ? 'unknown' : 'fit',
    reasons: faults.length > 0 ? faults : gaps,
    metrics: [
      ...format('disk write', disk),
      ...format('etcd commit', commit),
      ...format('round trip', nearest),
      ...format('memory available', available, size),
      ...(used === null ? [] : [`database ${size(used / 1024)}${quota ? ` of at most ${size(quota / 1024)}` : ''}`]),
      ...(changes === null ? [] : [`leader changes ${changes}`]),
    ],
  };
}

/** The result for a host that returned no usable metrics. */
export function unknownFitness(host: string, isServer: boolean, why: string): Fitness {
  return { host, isServer, verdict: 'unknown', reasons: [why], metrics: [], disk: null };
}

function missingMetricsReason(age: number | null, isWarmedUp: boolean): string {
  if (age === null) return 'etcd returned no metrics (http://127.0.0.1:2381/metrics)';
  return isWarmedUp ? 'etcd has too few write samples' : `k3s started only ${Math.max(0, Math.round(age))} seconds ago`;
}

/** Formats a duration, such as `0.4 ms`. */
function time(milliseconds: number): string {
  return `${Number(milliseconds.toPrecision(milliseconds < 1000 ? 2 : 3))} ms`;
}

/** Formats a size, such as `1.6 GiB`. */
function size(kibibytes: number): string {
  const mebibytes = kibibytes / 1024;
  return mebibytes < 1000 ? `${Math.ceil(mebibytes)} MiB` : `${(mebibytes / 1024).toFixed(1)} GiB`;
}

/** An unfit server to demote, and a fit agent to promote if there is one. */
export interface SuggestedSwap {
  readonly leaves: Fitness;
  readonly joins: Fitness | null;
}

/**
 * Pairs the slowest unfit, unpinned server with the fastest fit agent; null if there is no such server. If any hosts
 * are marked eligible, only those are candidates.
 */
export function suggestSwap({ hosts }: Cluster, all: readonly Fitness[]): SuggestedSwap | null {
  const marked = (mark: 'pinned' | 'eligible') => new Set(hosts.filter((host) => host[mark]).map(({ name }) => name));
  const [pinned, eligible] = [marked('pinned'), marked('eligible')];
  const sorted = all.toSorted((a, b) => (a.disk ?? 0) - (b.disk ?? 0));
  const leaves = sorted.findLast((each) => each.isServer && each.verdict === 'unfit' && !pinned.has(each.host));
  const isCandidate = ({ host, isServer }: Fitness): boolean =>
    !isServer && (eligible.size === 0 || eligible.has(host));
  const joins = sorted.find((each) => each.verdict === 'fit' && isCandidate(each)) ?? null;
  if (leaves === undefined) return null;
  return { leaves, joins: joins !== null && isImprovement(leaves, joins) ? joins : null };
}

/**
 * A server is judged by the 99th percentile since k3s started, and an agent by the 90th of one second, so the same disk
 * can be unfit in one role and fit in the other. etcd's buckets start at 1 ms and double, so a smaller gap shows nothing.
 */
function isImprovement({ comparableDisk }: Fitness, { disk }: Fitness): boolean {
  return comparableDisk === undefined || (disk !== null && 2 * Math.max(1, disk) < comparableDisk);
}
