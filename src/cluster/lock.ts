import { randomUUID } from 'node:crypto';
import { type Known, known, unknown, valueOr } from '../plan/observation.js';
import { create, type KubectlCall } from './kubectl.js';
import type { Servers } from './servers.js';
import { list, type Row } from './table.js';

/** A lock on a cluster that this run holds. */
export interface ClusterLock {
  /** Why this run may do nothing further; null while the lock is held, which the API has just confirmed. */
  lost(): Promise<string | null>;
  /** Null when it is released, or was not ours any more; else why not. It then ends by itself within a minute. */
  release(): Promise<string | null>;
}

export type Acquired =
  | { readonly kind: 'held'; readonly lock: ClusterLock }
  /** Somebody else holds it; the message names them. */
  | { readonly kind: 'busy'; readonly message: string }
  /** No API answers to take it from. */
  | { readonly kind: 'no-lock'; readonly message: string }
  | { readonly kind: 'cancelled' };

export interface LockOptions {
  /** Names the run for people: its URL, with the attempt. */
  readonly run: string;
  /** The longest wait for another holder. */
  readonly lockSeconds: number;
  /** Milliseconds since 1970. */
  readonly clock: () => number;
  /** Ends early once `signal` is aborted. */
  readonly sleep: (milliseconds: number) => Promise<void>;
  readonly signal: AbortSignal;
  /** Told what is waited for, each time that this changes. */
  readonly progress: (text: string) => void;
}

/** Ours: no two runs of fleet-role change one cluster at the same time. */
const OURS = 'fleet-role';
/**
 * The Lease under which the collection exadev.github_runner changes nodes by itself (its regrading, its role controller,
 * restarts by its playbooks): while somebody else holds it, they leave all nodes alone.
 */
const COLLECTION = 'fleet-regrade';
/** The collection's namespace: where it is, the Lease is needed though nobody has made it yet. */
const COLLECTION_NAMESPACE = 'github-runner-platform';

/** A Lease is its holder's for so long after its last change. */
const LEASE_SECONDS = 60;
const RENEW_SECONDS = 15;
/** A run does nothing while the API is silent, and no longer waits for it then. */
const LOST_SECONDS = 300;
const POLL_SECONDS = 5;
/** An election of etcd's leader takes less; an API that is silent for longer is none to take a lock from. */
const SILENT_SECONDS = 30;
/** Less than the time between two renewals, so that one server that hangs does not cost the lock. */
const ASK_SECONDS = 12;

const FIELDS = [
  '.metadata.name',
  '.metadata.resourceVersion',
  '.spec.holderIdentity',
  '.spec.leaseDurationSeconds',
] as const;

interface Lease {
  readonly name: string;
  /** "": there is none yet. */
  readonly version: string;
  /** "": nobody. */
  readonly holder: string;
  readonly seconds: number;
}

/**
 * Takes the lock of a cluster: at once where it is free, else as soon as it is released, or nothing was heard of its
 * holder for as long as a Lease lasts. Time is told by our own waiting: no clock of another machine matters, and none
 * that is set meanwhile.
 */
export async function acquireLock(servers: Servers, options: LockOptions): Promise<Acquired> {
  const { clock, signal } = options;
  const holder = `${options.run} ${randomUUID()}`;
  const firstSeen = new Map<string, number>();
  let waited = 0;
  let silentSince: number | null = null;
  for (;;) {
    const leases = await readLeases(servers);
    if (signal.aborted) return { kind: 'cancelled' };
    let silent = leases.kind === 'unknown' ? leases.why : null;
    const seen = valueOr(leases, []);
    // Each change gives a Lease another version.
    for (const { version } of seen) firstSeen.set(version, firstSeen.get(version) ?? waited);
    const other = seen.find(({ holder: theirs, version, seconds }) => {
      return theirs !== '' && waited - (firstSeen.get(version) ?? waited) < seconds;
    });
    if (other !== undefined) {
      const who = `${runOf(other.holder)} (Lease kube-system/${other.name})`;
      if (waited >= options.lockSeconds) {
        const message = `The cluster is being changed by ${who}. This run waited ${minutes(waited)} for it; run it again when that one has ended.`;
        return { kind: 'busy', message };
      }
      options.progress(`waits for ${who} to end, ${minutes(waited)}`);
    } else if (leases.kind === 'known') {
      const takenAt = clock();
      silent = await write(servers, leases.value, heldBy(holder, takenAt));
      // Whatever was answered, only what the API has now counts.
      const now = await readLeases(servers);
      const isOurs = now.kind === 'known' && now.value.every((lease) => lease.holder === holder);
      if (isOurs && !signal.aborted) return { kind: 'held', lock: hold(servers, holder, takenAt, options) };
      await release(servers, holder);
    }
    silentSince = silent === null ? null : (silentSince ?? waited);
    if (silentSince !== null && waited - silentSince >= SILENT_SECONDS) {
      const message = `The lock of the cluster (Lease kube-system/${OURS}) cannot be taken: ${silent}. Nothing is changed without it; see to it that the API of a server answers.`;
      return { kind: 'no-lock', message };
    }
    await options.sleep(POLL_SECONDS * 1000);
    waited += POLL_SECONDS;
  }
}

/** The lock, renewed until it is released or lost. `renewedAt`: our clock before it was taken. */
function hold(servers: Servers, holder: string, renewedAt: number, { clock, sleep, signal }: LockOptions): ClusterLock {
  let lost: string | null = null;
  let looking: Promise<boolean> | null = null;

  /** Whether the Leases are ours, renewed where that is due; false as well while nobody can tell. */
  const look = async (): Promise<boolean> => {
    const now = clock();
    const leases = await readLeases(servers);
    const taken = valueOr(leases, []).find((lease) => lease.holder !== holder);
    if (taken !== undefined) {
      const who = taken.holder === '' ? 'somebody released it' : `${runOf(taken.holder)} took it`;
      lost ??= `The lock of the cluster (Lease kube-system/${taken.name}) is lost: ${who}.`;
    }
    if (lost !== null) return false;
    if (leases.kind === 'known' && now - renewedAt < RENEW_SECONDS * 1000) return true;
    // Nobody else has taken it while it is as we have left it, however long that is ago.
    if (leases.kind === 'known' && (await write(servers, leases.value, heldBy(holder, now))) === null) {
      renewedAt = now;
      return true;
    }
    if (now - renewedAt > LOST_SECONDS * 1000) {
      lost = `The API of the cluster has not answered for ${minutes(LOST_SECONDS)}, and nothing is changed without it.`;
    }
    return false;
  };
  /** Several hosts are worked on at the same time: one look serves all that ask meanwhile. */
  const confirm = (): Promise<boolean> => {
    looking ??= look().finally(() => {
      looking = null;
    });
    return looking;
  };
  // It goes on when the run is cancelled, until the release.
  const timer = setInterval(() => {
    if (clock() - renewedAt >= RENEW_SECONDS * 1000) void confirm();
  }, POLL_SECONDS * 1000).unref();

  return {
    async lost() {
      for (;;) {
        if (await confirm()) return null;
        if (lost !== null) return lost;
        if (signal.aborted) return 'The run was cancelled.';
        // The API may be silent for as long as an election takes, or a restart.
        await sleep(POLL_SECONDS * 1000);
      }
    },
    async release() {
      clearInterval(timer);
      await looking;
      return release(servers, holder);
    },
  };
}

/** Takes our name off. Null when it is nowhere any more, else why not. */
async function release(servers: Servers, holder: string): Promise<string | null> {
  const leases = await readLeases(servers);
  if (leases.kind === 'unknown') return leases.why;
  const ours = leases.value.filter((lease) => lease.holder === holder);
  return ours.length === 0 ? null : write(servers, ours, { holderIdentity: null });
}

/** The Leases that make up the lock of this cluster. */
async function readLeases(servers: Servers): Promise<Known<readonly Lease[]>> {
  const names = [OURS, COLLECTION].map((name) => `leases.coordination.k8s.io/${name}`);
  const namespaces = ['kube-system', COLLECTION_NAMESPACE].map((name) => `namespaces/${name}`);
  const what = [...namespaces, ...names, '--namespace=kube-system', '--ignore-not-found'];
  const rows = await list(servers, what, FIELDS, ASK_SECONDS);
  if (rows.kind === 'unknown') return rows;
  const find = (name: string): Row | undefined => rows.value.find((row) => row.get('.metadata.name') === name);
  if (find('kube-system') === undefined) return unknown('the API does not know the namespace kube-system');
  const isThere = find(COLLECTION) !== undefined || find(COLLECTION_NAMESPACE) !== undefined;
  return known(
    (isThere ? [OURS, COLLECTION] : [OURS]).map((name) => ({
      name,
      version: find(name)?.get('.metadata.resourceVersion') ?? '',
      holder: find(name)?.get('.spec.holderIdentity') ?? '',
      seconds: Number(find(name)?.get('.spec.leaseDurationSeconds')) || LEASE_SECONDS,
    })),
  );
}

/**
 * Writes into the spec of each Lease that is still as it was read: of two that try only one can. Null when it is written,
 * else why not.
 */
async function write(servers: Servers, leases: readonly Lease[], spec: object): Promise<string | null> {
  const questions = leases.map((lease): KubectlCall => {
    const metadata = { name: lease.name, namespace: 'kube-system' };
    if (lease.version === '') return create({ apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec });
    const patch = JSON.stringify({ metadata: { resourceVersion: lease.version }, spec });
    const what = ['leases.coordination.k8s.io', lease.name, '--namespace=kube-system'];
    return { args: ['patch', ...what, '--type=merge', `--patch=${patch}`] };
  });
  const answers = await servers.run(questions, ASK_SECONDS);
  return answers.find((answer) => answer.kind !== 'answered')?.why ?? null;
}

function heldBy(holder: string, now: number): object {
  // Kubernetes takes this time with microseconds only.
  const renewTime = new Date(now).toISOString().replace(/Z$/, '000Z');
  return { holderIdentity: holder, leaseDurationSeconds: LEASE_SECONDS, renewTime };
}

/** The run in a holder that fleet-role wrote; anybody else's name as it is. */
function runOf(holder: string): string {
  return holder.replace(/ [0-9a-f-]{36}$/, '');
}

export function minutes(seconds: number): string {
  return `${Math.floor(seconds / 60)} min`;
}
