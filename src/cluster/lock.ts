import { randomUUID } from 'node:crypto';
import { failed, OK, type StepResult } from '../operations/step-result.js';
import { bareOption } from '../options.js';
import { type Known, known, unknown, valueOr } from '../state/observation.js';
import { quoteWords } from '../text/quoting.js';
import { type WaitOptions, waitFor } from '../wait.js';
import { create, DEFAULT_TIMEOUT_SECONDS, type KubectlCall } from './kubectl.js';
import { API_OUTAGE_SECONDS, despiteOutage } from './outage.js';
import type { Servers } from './servers.js';
import { list, type Row } from './table.js';

/** A lock on a cluster that this run holds. */
export interface ClusterLock {
  /**
   * Confirms with the API that the lock is still held. After a failure, the run must make no more changes. `nodes`
   * replaces the list of nodes on which the run may stop k3s. With `trustsRenewal`, the API is not asked if the Leases
   * were renewed on time: they cannot have expired, although an operator may have deleted them since.
   */
  verify(nodes?: readonly string[], options?: { readonly trustsRenewal: boolean }): Promise<StepResult>;
  /** Also succeeds if the lock was already lost. After a failure, the lock expires within a minute. */
  release(): Promise<StepResult>;
}

export type AcquireResult =
  | { readonly kind: 'held'; readonly lock: ClusterLock }
  /** The lock has another holder, which the message names. */
  | { readonly kind: 'busy'; readonly message: string }
  /** The Lease could not be read or written. */
  | { readonly kind: 'no-lock'; readonly message: string }
  | { readonly kind: 'cancelled' };

export interface LockOptions extends WaitOptions {
  /** The run's URL, including the attempt. */
  readonly run: string;
  /** How long to wait for another holder to release the lock. */
  readonly lockTimeoutSeconds: number;
  /** Receives a sentence that describes the current wait. */
  readonly progress: (text: string, limitSeconds?: number) => void;
  /** Called as soon as a renewal finds that another client has taken or released the lock. */
  readonly onLost?: (reason: string) => void;
}

/** Prevents two fleet-role runs from changing a cluster at the same time. */
const OWN_LEASE = 'fleet-role';
/**
 * The exadev.github_runner collection holds this Lease for regrading, its role controller and Colima resizes, which wait
 * for any other holder. Its playbook stops only for its own controller, so this lock does not keep a playbook run out.
 */
const COLLECTION_LEASE = 'fleet-regrade';
/** The collection's node recovery does not mark the nodes in this comma-separated list as out of service. */
const SWAP_NODES = 'github-runner.exadev.com/swap-nodes';
/** If this namespace exists, the collection's Lease is required even if it has not been created yet. */
const COLLECTION_NAMESPACE = 'github-runner-platform';

/** A Lease expires this long after its last update. */
const LEASE_SECONDS = 60;
const RENEW_SECONDS = 15;
export const LOCK_POLL_SECONDS = 5;
/** A run pauses during an API outage, and gives up after this long. */
const LOST_SECONDS = 300;
/** Shorter than the renewal interval, so that one hung server cannot make the lock expire. */
const REQUEST_SECONDS = 12;
/** Clock skew cannot explain a Lease that expired this long ago, so it is watched for `LEASE_SECONDS` at most. */
const ABANDONED_SECONDS = 24 * 3600;

const FIELDS = [
  '.metadata.name',
  '.metadata.resourceVersion',
  '.spec.holderIdentity',
  '.spec.leaseDurationSeconds',
  '.spec.renewTime',
] as const;

interface Lease {
  readonly name: string;
  /** Empty if the Lease does not exist yet. */
  readonly version: string;
  /** Empty if the Lease is free. */
  readonly holder: string;
  readonly seconds: number;
  /** Milliseconds since 1970 by the holder's clock; NaN if the Lease does not say. */
  readonly renewTime: number;
}

/**
 * Acquires the cluster lock as soon as it is free or has gone unrenewed for a full Lease duration. Expiry is measured
 * by adding up this run's own waits, so clock skew and clock adjustments of up to a day have no effect.
 */
export async function acquireLock(servers: Servers, options: LockOptions): Promise<AcquireResult> {
  const { clock, sleep, signal } = options;
  const holder = `${options.run} ${randomUUID()}`;
  const firstSeen = new Map<string, number>();
  let lastReport = '';
  let failingSince: number | null = null;
  const tryToAcquire = async (attempt: number): Promise<AcquireResult | null> => {
    const waited = (attempt - 1) * LOCK_POLL_SECONDS;
    const leases = await readLeases(servers);
    if (signal.aborted) return { kind: 'cancelled' };
    let request = leases.kind === 'unknown' ? failed(leases.why) : OK;
    const current = valueOr(leases, []);
    // Every renewal changes the resourceVersion.
    for (const { version } of current) firstSeen.set(version, firstSeen.get(version) ?? waited);
    const other = current.find(({ holder: currentHolder, version, seconds, renewTime }) => {
      const isAbandoned = (clock() - renewTime) / 1000 > seconds + ABANDONED_SECONDS;
      const duration = isAbandoned ? Math.min(seconds, LEASE_SECONDS) : seconds;
      return currentHolder !== '' && waited - (firstSeen.get(version) ?? waited) < duration;
    });
    if (other !== undefined) {
      const owner = `${runOf(other.holder)} (Lease kube-system/${other.name})`;
      if (waited >= options.lockTimeoutSeconds) {
        const message = `The cluster is locked by ${owner}. This run waited ${minutes(waited)}. Retry when the lock is released, or increase ${bareOption('lock-timeout')}. If its holder is no longer running, run ${quoteWords('kubectl', '--namespace', 'kube-system', 'delete', 'lease', other.name)}.`;
        return { kind: 'busy', message };
      }
      const report = `Waiting for ${owner} to release the lock.`;
      if (report !== lastReport) options.progress(report, options.lockTimeoutSeconds);
      lastReport = report;
    } else if (leases.kind === 'known') {
      const takenAt = momentOf(clock);
      const written = await write(servers, leases.value, heldBy(holder, takenAt.wall));
      request = outcomeOf(written);
      const ours = written.kind === 'known' ? written.value : await readIfHeldBy(servers, holder);
      if (ours !== null && !signal.aborted)
        return { kind: 'held', lock: hold(servers, holder, ours, takenAt, options) };
      await release(servers, holder);
    }
    failingSince = request.ok ? null : (failingSince ?? waited);
    if (!request.ok && failingSince !== null && waited - failingSince >= API_OUTAGE_SECONDS) {
      const message = `Could not acquire the cluster lock (Lease kube-system/${OWN_LEASE}): ${request.reason}. Check that the Kubernetes API responds on at least one server, then retry.`;
      return { kind: 'no-lock', message };
    }
    return null;
  };
  return (await waitFor(tryToAcquire, { sleep, signal, pauseSeconds: LOCK_POLL_SECONDS })) ?? { kind: 'cancelled' };
}

/** A write can succeed even though its response is lost, so the Leases are read back. */
async function readIfHeldBy(servers: Servers, holder: string): Promise<readonly Lease[] | null> {
  const leases = await readLeases(servers);
  return leases.kind === 'known' && leases.value.every((lease) => lease.holder === holder) ? leases.value : null;
}

/** A point in time on both of this machine's clocks, in milliseconds. */
interface Moment {
  readonly wall: number;
  readonly monotonic: number;
}

const momentOf = (clock: LockOptions['clock']): Moment => ({ wall: clock(), monotonic: performance.now() });

/** The wall clock can be set back, and the monotonic one stands still while a laptop sleeps, so either makes a renewal due. */
function isRenewalDue(renewedAt: Moment, now: Moment): boolean {
  return Math.max(now.monotonic - renewedAt.monotonic, now.wall - renewedAt.wall) >= RENEW_SECONDS * 1000;
}

/** Renews the lock until it is released or lost. `renewedAt` is just before it was acquired. */
function hold(
  servers: Servers,
  holder: string,
  acquired: readonly LeaseVersion[],
  renewedAt: Moment,
  { clock, sleep, signal, onLost }: LockOptions,
): ClusterLock {
  const held = new Set(acquired.map(({ name }) => name));
  let lostReason: string | null = null;
  let wantedNodes = '';
  let writtenNodes = '';
  const isAnnotated = (): boolean => wantedNodes === writtenNodes || !held.has(COLLECTION_LEASE);
  let pendingCheck: Promise<boolean> | null = null;
  /** The Leases as this run last wrote them. Null after a write whose outcome is unknown. */
  let written: readonly LeaseVersion[] | null = acquired;

  const renew = async (leases: readonly LeaseVersion[], now: Moment): Promise<boolean> => {
    const nodes = wantedNodes;
    written = valueOr(await write(servers, leases, heldBy(holder, now.wall), nodes), null);
    if (written === null) return false;
    writtenNodes = nodes;
    renewedAt = now;
    for (const { name } of leases) held.add(name);
    return true;
  };
  /** A write succeeds only if no other client has changed the Lease, so only a failure calls for a read. */
  const renewOrCheck = async (): Promise<boolean> =>
    (lostReason === null && written !== null && (await renew(written, momentOf(clock)))) || checkAndRenew();

  /** Whether this run holds the Leases, which are renewed if due. False if their state is unknown. */
  const checkAndRenew = async (): Promise<boolean> => {
    const now = momentOf(clock);
    const leases = await readLeases(servers);
    // If the collection is installed during the run, its Lease becomes part of the lock.
    const added = valueOr(leases, []).find((lease) => !held.has(lease.name) && lease.holder === '');
    const taken = valueOr(leases, []).find((lease) => lease !== added && lease.holder !== holder);
    if (taken !== undefined) {
      const cause = taken.holder === '' ? 'another client released it' : `${runOf(taken.holder)} acquired it`;
      lostReason ??= `The cluster lock (Lease kube-system/${taken.name}) was lost: ${cause}.`;
      onLost?.(lostReason);
    }
    if (lostReason !== null) return false;
    if (leases.kind === 'known' && added === undefined && isAnnotated() && !isRenewalDue(renewedAt, now)) return true;
    // An expired Lease is safe to renew as long as it still names this run.
    if (leases.kind === 'known' && (await renew(leases.value, now))) return true;
    if (now.monotonic - renewedAt.monotonic > LOST_SECONDS * 1000) {
      lostReason = `The Kubernetes API has not responded for ${minutes(LOST_SECONDS)}, so the cluster lock could not be renewed. Check k3s on the servers, then retry.`;
    }
    return false;
  };
  /** Concurrent steps share one check. */
  const confirm = (check: () => Promise<boolean>): Promise<boolean> => {
    pendingCheck ??= check().finally(() => {
      pendingCheck = null;
    });
    return pendingCheck;
  };
  // Renewal continues after a cancellation, until the lock is released.
  const timer = setInterval(() => {
    if (isRenewalDue(renewedAt, momentOf(clock))) void confirm(renewOrCheck);
  }, LOCK_POLL_SECONDS * 1000).unref();

  return {
    async verify(nodes, { trustsRenewal } = { trustsRenewal: false }) {
      wantedNodes = nodes?.join() ?? wantedNodes;
      const isCurrent = lostReason === null && isAnnotated() && !isRenewalDue(renewedAt, momentOf(clock));
      if (trustsRenewal && isCurrent) return OK;
      const check = trustsRenewal ? renewOrCheck : checkAndRenew;
      // The API may be unavailable during a leader election or a restart.
      const isHeld = await waitFor(async () => (await confirm(check)) && isAnnotated(), {
        sleep,
        signal,
        pauseSeconds: LOCK_POLL_SECONDS,
        until: (isConfirmed) => isConfirmed || lostReason !== null,
      });
      return isHeld ? OK : failed(lostReason ?? 'The run was cancelled.');
    },
    async release() {
      clearInterval(timer);
      await pendingCheck;
      return despiteOutage({ clock, sleep, signal }, () => release(servers, holder));
    },
  };
}

async function release(servers: Servers, holder: string): Promise<StepResult> {
  const leases = await readLeases(servers);
  if (leases.kind === 'unknown') return failed(leases.why);
  const ours = leases.value.filter((lease) => lease.holder === holder);
  return ours.length === 0 ? OK : outcomeOf(await write(servers, ours, { holderIdentity: null }));
}

export interface LockState {
  /** Changes whenever the lock is acquired, renewed or released. */
  readonly version: string;
  /** Null if the lock is free. */
  readonly holder: string | null;
  /** The lock has expired if its version stays the same for this long. */
  readonly seconds: number;
  /** When a held lock expires unless it is renewed, by its holder's clock; NaN if the Lease does not say. */
  readonly expiresAt: number;
}

/** Nothing repeats this read, and no lock expires meanwhile, so a busy server gets as long as for any other query. */
export async function readLockState(servers: Servers): Promise<Known<LockState>> {
  const leases = await readLeases(servers, DEFAULT_TIMEOUT_SECONDS);
  if (leases.kind === 'unknown') return leases;
  const held = leases.value.filter(({ holder }) => holder !== '');
  return known({
    version: leases.value.map(({ version }) => version).join(),
    holder: held[0] === undefined ? null : runOf(held[0].holder),
    seconds: Math.max(0, ...held.map(({ seconds }) => seconds)),
    expiresAt: Math.max(0, ...held.map(({ renewTime, seconds }) => renewTime + seconds * 1000)),
  });
}

/** The Leases that make up the lock of this cluster. */
async function readLeases(servers: Servers, seconds = REQUEST_SECONDS): Promise<Known<readonly Lease[]>> {
  const names = [OWN_LEASE, COLLECTION_LEASE].map((name) => `leases.coordination.k8s.io/${name}`);
  const namespaces = ['kube-system', COLLECTION_NAMESPACE].map((name) => `namespaces/${name}`);
  const args = [...namespaces, ...names, '--namespace=kube-system', '--ignore-not-found'];
  const rows = await list(servers, args, FIELDS, seconds);
  if (rows.kind === 'unknown') return rows;
  const find = (name: string): Row | undefined => rows.value.find((row) => row.get('.metadata.name') === name);
  if (find('kube-system') === undefined) return unknown('the API did not return the kube-system namespace');
  const usesCollection = find(COLLECTION_LEASE) !== undefined || find(COLLECTION_NAMESPACE) !== undefined;
  return known(
    (usesCollection ? [OWN_LEASE, COLLECTION_LEASE] : [OWN_LEASE]).map((name) => ({
      name,
      version: find(name)?.get('.metadata.resourceVersion') ?? '',
      holder: find(name)?.get('.spec.holderIdentity') ?? '',
      seconds: Number(find(name)?.get('.spec.leaseDurationSeconds')) || LEASE_SECONDS,
      renewTime: Date.parse(find(name)?.get('.spec.renewTime') ?? ''),
    })),
  );
}

const PRINT_VERSION = '--output=jsonpath={.metadata.resourceVersion}';

/** What a write needs to know of a Lease. */
type LeaseVersion = Pick<Lease, 'name' | 'version'>;

/**
 * Updates each Lease only if it still has this version, so only one of two competing runs succeeds. Returns the new
 * versions.
 */
async function write(
  servers: Servers,
  leases: readonly LeaseVersion[],
  spec: object,
  nodes = '',
): Promise<Known<readonly LeaseVersion[]>> {
  const calls = leases.map((lease): KubectlCall => {
    const annotated = lease.name === COLLECTION_LEASE && { annotations: { [SWAP_NODES]: nodes || null } };
    const metadata = { name: lease.name, namespace: 'kube-system', ...(nodes !== '' && annotated) };
    if (lease.version === '') return create({ apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec });
    const patch = JSON.stringify({ metadata: { resourceVersion: lease.version, ...annotated }, spec });
    const args = ['leases.coordination.k8s.io', lease.name, '--namespace=kube-system'];
    return { args: ['patch', ...args, '--type=merge', `--patch=${patch}`] };
  });
  const results = await servers.run(
    calls.map((call) => ({ ...call, args: [...call.args, PRINT_VERSION] })),
    REQUEST_SECONDS,
  );
  const failure = results.find((result) => result.kind !== 'ok');
  if (failure !== undefined) return unknown(failure.why);
  const versions = results.map((result) => (result.kind === 'ok' ? result.text.trim() : ''));
  return known(leases.map(({ name }, index) => ({ name, version: versions[index] ?? '' })));
}

function outcomeOf(result: Known<unknown>): StepResult {
  return result.kind === 'known' ? OK : failed(result.why);
}

function heldBy(holder: string, now: number): object {
  // Kubernetes requires microsecond precision in this field.
  const renewTime = new Date(now).toISOString().replace(/Z$/, '000Z');
  return { holderIdentity: holder, leaseDurationSeconds: LEASE_SECONDS, renewTime };
}

/** Strips the UUID that fleet-role appends to its holder identity. */
function runOf(holder: string): string {
  return holder.replace(/ [0-9a-f-]{36}$/, '');
}

export function minutes(seconds: number): string {
  return `${Math.floor(seconds / 60)} min`;
}
