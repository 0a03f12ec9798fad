import type { Cluster } from '../fleet/fleet.js';
import { figure, type Metrics, tails, writeTail } from './metrics.js';

/** Whether a machine is fit to hold the cluster's data, and why. */
export interface Fitness {
  /** Its inventory name. */
  readonly host: string;
  /** It runs a server now. */
  readonly isServer: boolean;
  /** Unknown is never fit. */
  readonly verdict: 'fit' | 'unfit' | 'unknown';
  /** Why it is not fit, or why nobody knows, with the number behind it. */
  readonly reasons: readonly string[];
  /** What was measured, for people. */
  readonly metrics: readonly string[];
  /** Milliseconds in which nearly all small writes are on its disk; null: not known. */
  readonly disk: number | null;
}

/** Milliseconds that etcd's FAQ wants 99 of 100 writes, and changes of its database, to stay below. */
const DISK_LIMIT = 10;
const COMMIT_LIMIT = 25;
/** etcd's tuning guide: its election timeout is at least ten round trips. */
const ROUND_TRIPS = 10;
/** k3s's, in milliseconds, unless it is told another one. */
const ELECTION_TIMEOUT = 5000;
/** KiB; what k3s measured for a server with etcd and a workload (docs.k3s.io, resource profiling). */
const SERVER_MEMORY = 1_600_000;
/** Seconds after which a server has done with its start, in which it reads and writes more than ever after. */
const SETTLED = 120;

/** Judges a host by its figures. An agent's disk is known only where it was measured. */
export function assessFitness(host: string, isServer: boolean, text: Metrics): Fitness {
  const [now, started] = [figure(text, 'now '), figure(text, 'process_start_time_seconds ')];
  const age = now === null || started === null ? null : now - started;
  const isSettled = age !== null && age >= SETTLED;
  const tail = (name: string): readonly number[] => (isServer && isSettled ? tails(text, name) : []);
  const disk = isServer ? (tail('etcd_disk_wal_fsync_duration_seconds')[0] ?? null) : writeTail(text);
  const [commit = null] = tail('etcd_disk_backend_commit_duration_seconds');
  // A slow link is seen from both of its ends; the one at fault is far from every other server.
  const trips = tail('etcd_network_peer_round_trip_time_seconds');
  const nearest = trips.length === 0 ? null : Math.min(...trips);
  const farthest = (figure(text, 'election-timeout:') ?? ELECTION_TIMEOUT) / ROUND_TRIPS;
  const [memory, available] = [figure(text, 'MemTotal:'), figure(text, 'MemAvailable:')];

  const slow = (what: string, value: number | null, limit: number): readonly string[] =>
    value === null || value < limit ? [] : [`${what} ${time(value)}, and less than ${time(limit)} is wanted`];
  const faults = [
    ...slow('its disk takes', disk, DISK_LIMIT),
    ...slow('a change of the database takes', commit, COMMIT_LIMIT),
    ...slow('even the nearest other server is away', nearest, farthest),
    ...(memory === null || memory >= SERVER_MEMORY
      ? []
      : [`it has ${size(memory)} of memory, and a server needs ${size(SERVER_MEMORY)}`]),
  ];
  const gaps = disk !== null ? [] : [isServer ? whyNoFigure(age, isSettled) : 'its disk was not measured'];
  const changes = figure(text, 'etcd_server_leader_changes_seen_total ');
  const [used, quota] = [
    figure(text, 'etcd_mvcc_db_total_size_in_bytes '),
    figure(text, 'etcd_server_quota_backend_bytes '),
  ];
  const said = (words: string, value: number | null, show = time): readonly string[] =>
    value === null ? [] : [`${words} ${show(value)}`];
  return {
    host,
    isServer,
    disk,
    verdict: faults.length > 0 ? 'unfit' : gaps.length > 0 ? 'unknown' : 'fit',
    reasons: faults.length > 0 ? faults : gaps,
    metrics: [
      ...said('disk', disk),
      ...said('database', commit),
      ...said('nearest server', nearest),
      ...said('memory available', available, size),
      ...(used === null ? [] : [`data ${size(used / 1024)}${quota ? ` of at most ${size(quota / 1024)}` : ''}`]),
      ...(changes === null ? [] : [`changes of leader ${changes}`]),
    ],
  };
}

/** A host that did not answer, or whose answer says nothing. */
export function unknownFitness(host: string, isServer: boolean, why: string): Fitness {
  return { host, isServer, verdict: 'unknown', reasons: [why], metrics: [], disk: null };
}

function whyNoFigure(age: number | null, isSettled: boolean): string {
  if (age === null) return 'its etcd tells nothing of itself (http://127.0.0.1:2381/metrics)';
  return isSettled
    ? 'it has written too little so far'
    : `k3s started ${Math.max(0, Math.round(age))} seconds ago there`;
}

/** `0.4 ms`, `64 ms`. */
function time(milliseconds: number): string {
  return `${Number(milliseconds.toPrecision(milliseconds < 1000 ? 2 : 3))} ms`;
}

/** `1.6 GiB`, of KiB. */
function size(kibibytes: number): string {
  const mebibytes = kibibytes / 1024;
  return mebibytes < 1000 ? `${Math.ceil(mebibytes)} MiB` : `${(mebibytes / 1024).toFixed(1)} GiB`;
}

/** A server that had better be an agent, and the agent that would be a better server, where one is known. */
export interface Exchange {
  readonly leaves: Fitness;
  readonly joins: Fitness | null;
}

/** The exchange that helps most; null where no server is unfit. Pinned servers stay, and eligible hosts go first. */
export function exchangeOf({ hosts }: Cluster, all: readonly Fitness[]): Exchange | null {
  const marked = (mark: 'pinned' | 'eligible') => new Set(hosts.filter((host) => host[mark]).map(({ name }) => name));
  const [pinned, eligible] = [marked('pinned'), marked('eligible')];
  const sorted = all.toSorted((a, b) => (a.disk ?? 0) - (b.disk ?? 0));
  const leaves = sorted.findLast((each) => each.isServer && each.verdict === 'unfit' && !pinned.has(each.host));
  const checkMemberJoin = ({ host, isServer }: Fitness): boolean =>
    !isServer && (eligible.size === 0 || eligible.has(host));
  const joins = sorted.find((each) => each.verdict === 'fit' && checkMemberJoin(each)) ?? null;
  return leaves === undefined ? null : { leaves, joins };
}
