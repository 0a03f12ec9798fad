// The cluster lock, which keeps two runs from changing a cluster at the same time.
//
// A run acquires the lock by writing its name into one or two Leases (leases.ts), and renews them every 15 seconds. If
// the run is killed, the next run sees that the Leases stay unchanged for a minute, and takes them over. A run can
// therefore lose the lock, for example while its laptop sleeps, so it calls `verify` before each step, and
// `confirmAfterSleep` before each write within a step.

import { randomUUID } from 'node:crypto';
import { type Clocks, readAwake, runningTime, sleptFromNow } from '#adapters/os/running-time.js';
import { type WaitOptions, waitFor } from '#adapters/os/wait.js';
import { COLLECTION_LEASE, SWAP_HOLDER } from '#core/fleet/tools/collection.js';
import { optionToChange } from '#core/messages/option-names.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type Known, known, valueOr } from '#core/state/observed/known.js';
import { describeSwap, THE_ROLE_CONTROLLER } from '#core/state/role-controller.js';
import { quoteWords } from '#core/text/quoting.js';
import { API_OUTAGE_SECONDS, despiteOutage } from '../kubectl/api-outage.js';
import type { Servers } from '../kubectl/failover.js';
import { DEFAULT_TIMEOUT_SECONDS } from '../kubectl/kubectl.js';
import { formatMinutes } from '../kubectl/poll.js';
import {
  LEASE_SECONDS,
  type Lease,
  type LeaseVersion,
  OWN_LEASE,
  readLeases,
  specHeldBy,
  withForgottenSwap,
  writeLeases,
} from './leases.js';

export interface ClusterLock {
  /**
   * Confirms with the API that the lock is still held. The lock is lost for good after any failure but a timeout.
   * `nodes` replaces the list of nodes on which the run may stop k3s. With `trustsRenewal`, the API is not asked if the
   * Leases were renewed on time: they cannot have expired, although an operator may have deleted them since.
   */
  verify(nodes?: readonly string[], options?: { readonly trustsRenewal: boolean }): Promise<StepResult>;
  /** If this machine has slept since the last renewal, makes one attempt to renew the lock. Otherwise it succeeds. */
  confirmAfterSleep(): Promise<StepResult>;
  /** Releases the collection's Lease. Until `reclaim` succeeds, the lock consists of fleet-role's own Lease alone. */
  lend(): Promise<StepResult>;
  /** Acquires the collection's Lease again. Without `waits`, it makes one attempt, even in a cancelled run. */
  reclaim(options: { readonly waits: boolean }): Promise<NotAcquired | null>;
  /** Also succeeds if the lock was already lost. After a failure, the lock expires within a minute. */
  release(): Promise<StepResult>;
}

export type AcquireResult = { readonly kind: 'held'; readonly lock: ClusterLock } | NotAcquired;

type NotAcquired =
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
  /**
   * Set by a recovery that has reset the cluster: when it began, in milliseconds since 1970. A Lease that was last renewed
   * before then came with the snapshot or the old datastore, and no longer has a holder.
   */
  readonly resetAt?: number | undefined;
  /** Receives a sentence that describes the current wait. */
  readonly progress: (text: string, limitSeconds?: number) => void;
  /** Called as soon as a renewal finds that another client has taken or released the lock. */
  readonly onLost?: (reason: string) => void;
}

const RENEW_SECONDS = 15;
export const LOCK_POLL_SECONDS = 5;
/** A run pauses during an API outage, and gives up after this long. */
const LOST_SECONDS = 300;
const CLOCK_SKEW_SECONDS = 300;

/**
 * When the Lease counts as expired by the clock. A Lease of the collection can last an hour without a renewal, so only the
 * clock shows that its holder has left it, and the holder's clock may differ from this machine's.
 */
function expiryOf({ renewTime, seconds }: Lease): number {
  return renewTime + (seconds > LEASE_SECONDS ? seconds + CLOCK_SKEW_SECONDS : seconds) * 1000;
}

/** How long the Lease must be seen unchanged before it has expired. No clock shortens that for fleet-role's own runs. */
function secondsToWatch(lease: Lease, now: number): number {
  return now > expiryOf(lease) ? Math.min(lease.seconds, LEASE_SECONDS) : lease.seconds;
}

export async function acquireLock(servers: Servers, options: LockOptions): Promise<AcquireResult> {
  const holder = `${options.run} ${randomUUID()}`;
  const result = await take(servers, holder, { ...options, outageSeconds: API_OUTAGE_SECONDS });
  if (result.kind !== 'taken') return result;
  return { kind: 'held', lock: hold(servers, holder, result.leases, result.takenAt, options) };
}

type TakeResult =
  { readonly kind: 'taken'; readonly leases: readonly LeaseVersion[]; readonly takenAt: Moment } | NotAcquired;

/**
 * Takes the Leases, or only the one named `only`, as soon as they are free or have expired. The Lease of a swap is
 * never taken: the role controller would resume that swap beside this run's changes, and could leave etcd with four voters.
 */
async function take(
  servers: Servers,
  holder: string,
  options: LockOptions & { readonly outageSeconds: number; readonly only?: string },
): Promise<TakeResult> {
  const { clock, sleep, signal, only } = options;
  // By resourceVersion, which every renewal changes: how many seconds this run had waited when it first saw it.
  const firstSeen = new Map<string, number>();
  const hasExpired = (lease: Lease, waited: number): boolean =>
    waited - (firstSeen.get(lease.version) ?? waited) >= secondsToWatch(lease, clock());
  const isHeld = (lease: Lease, waited: number): boolean => {
    if (lease.holder === '' || (options.resetAt !== undefined && lease.renewTime < options.resetAt)) return false;
    return lease.holder === SWAP_HOLDER || !hasExpired(lease, waited);
  };
  let lastReport = '';
  // How many seconds this run had waited when the API began to fail. Null while it works.
  let failingSince: number | null = null;

  // Null asks for another attempt.
  const tryToAcquire = async (attempt: number): Promise<TakeResult | null> => {
    const waited = (attempt - 1) * LOCK_POLL_SECONDS;
    const stored = await selectLeases(servers, only);
    // After a reset, every sign of a swap is as outdated as the Leases.
    const leases = options.resetAt === undefined ? await withForgottenSwap(servers, stored) : stored;
    if (signal.aborted) return { kind: 'cancelled' };
    let request = leases.kind === 'unknown' ? failed(leases.why) : OK;
    const current = valueOr(leases, []);
    for (const { version } of current) firstSeen.set(version, firstSeen.get(version) ?? waited);
    const other = current.find((lease) => isHeld(lease, waited));
    if (other !== undefined) {
      if (other.holder === SWAP_HOLDER && hasExpired(other, waited))
        return { kind: 'busy', message: describeSwap(true) };
      if (waited >= options.lockTimeoutSeconds) return { kind: 'busy', message: describeBusy(other, waited, clock()) };
      const report = `Waiting for ${describeOwner(other)} to release the lock.`;
      if (report !== lastReport) options.progress(report, options.lockTimeoutSeconds);
      lastReport = report;
    } else if (leases.kind === 'known') {
      const takenAt = readClocks(options);
      if (current.length === 0) return { kind: 'taken', leases: [], takenAt };
      const written = await writeLeases(servers, leases.value, specHeldBy(holder, takenAt.wall));
      request = toStepResult(written);
      const ours = written.kind === 'known' ? written.value : await readIfHeldBy(servers, holder, only);
      if (ours !== null && !signal.aborted) return { kind: 'taken', leases: ours, takenAt };
      // The run was cancelled, or got only one of two Leases.
      await release(servers, holder, only);
    }
    failingSince = request.ok ? null : (failingSince ?? waited);
    if (!request.ok && failingSince !== null && waited - failingSince >= options.outageSeconds) {
      const message = `Could not acquire the cluster lock (Lease kube-system/${only ?? OWN_LEASE}): ${request.reason}. Check that the Kubernetes API responds on at least one server, then retry.`;
      return { kind: 'no-lock', message };
    }
    return null;
  };
  return (await waitFor(tryToAcquire, { sleep, signal, pauseSeconds: LOCK_POLL_SECONDS })) ?? { kind: 'cancelled' };
}

function describeOwner({ holder, name }: Lease): string {
  return `${nameHolder(holder)} (Lease kube-system/${name})`;
}

function describeBusy(lease: Lease, waited: number, now: number): string {
  if (lease.holder === SWAP_HOLDER) return describeSwap(now > expiryOf(lease));
  const wait = waited > 0 ? ` This run waited ${formatMinutes(waited)}.` : '';
  const minutes = Math.ceil((expiryOf(lease) - now) / 60_000);
  const expiry = lease.seconds > LEASE_SECONDS && minutes > 0 ? ` or has expired, in ${minutes} min` : '';
  return `The cluster is locked by ${describeOwner(lease)}.${wait} Retry when the lock is released${expiry}, or increase ${optionToChange('lock-timeout')}. If its holder is no longer running, run ${quoteWords('kubectl', '--namespace', 'kube-system', 'delete', 'lease', lease.name)}.`;
}

/** Reads the Lease named `only`, if it is in use. Without a name, reads all. */
async function selectLeases(servers: Servers, only?: string): Promise<Known<readonly Lease[]>> {
  const leases = await readLeases(servers);
  return leases.kind === 'known' && only ? known(leases.value.filter(({ name }) => name === only)) : leases;
}

/** A write can succeed even though its response is lost, so the Leases are read back. */
async function readIfHeldBy(servers: Servers, holder: string, only?: string): Promise<readonly Lease[] | null> {
  const leases = await selectLeases(servers, only);
  return leases.kind === 'known' && leases.value.every((lease) => lease.holder === holder) ? leases.value : null;
}

/** The start of a request for the Leases. */
interface Moment {
  readonly wall: number;
  readonly running: number;
  readonly hasSleptSince: () => boolean;
}

function readClocks(clocks: Clocks): Moment {
  return { wall: clocks.clock(), running: runningTime(clocks), hasSleptSince: sleptFromNow(clocks) };
}

/** Renews the lock until it is released or lost. `renewedAt` is just before it was acquired. */
function hold(
  servers: Servers,
  holder: string,
  acquired: readonly LeaseVersion[],
  renewedAt: Moment,
  options: LockOptions,
): ClusterLock {
  const { sleep, signal, onLost } = options;
  /** The names of the Leases that this run has written. */
  const held = new Set(acquired.map(({ name }) => name));
  /** Once this is set, the lock is lost for good. */
  let lostReason: string | null = null;
  /** The nodes on which the run may stop k3s, as `verify` last got them and as the collection's Lease lists them. */
  let wantedNodes = '';
  let writtenNodes = '';
  const areNodesWritten = (): boolean => wantedNodes === writtenNodes || !held.has(COLLECTION_LEASE);
  let isLent = false;
  let isReleased = false;
  let pendingCheck: Promise<boolean> | null = null;
  /** The Leases as this run last wrote them. Null after a write whose outcome is unknown. */
  let written: readonly LeaseVersion[] | null = acquired;
  const isRenewalDue = (): boolean =>
    renewedAt.hasSleptSince() || runningTime(options) - renewedAt.running >= RENEW_SECONDS * 1000;

  const renew = async (leases: readonly LeaseVersion[], now: Moment): Promise<boolean> => {
    const nodes = wantedNodes;
    written = valueOr(await writeLeases(servers, leases, specHeldBy(holder, now.wall), nodes), null);
    if (written === null) return false;
    writtenNodes = nodes;
    renewedAt = now;
    for (const { name } of leases) held.add(name);
    return true;
  };
  /** A write succeeds only if no other client has changed the Lease, so only a failure calls for a read. */
  const renewOrCheck = async (): Promise<boolean> => {
    const isRenewed = lostReason === null && written !== null && (await renew(written, readClocks(options)));
    return isRenewed || checkAndRenew();
  };

  /** Whether this run holds the Leases, which are renewed if due. False if their state is unknown. */
  const checkAndRenew = async (): Promise<boolean> => {
    const now = readClocks(options);
    const leases = await selectLeases(servers, isLent ? OWN_LEASE : undefined);
    // If the collection is installed during the run, its Lease becomes part of the lock.
    const added = valueOr(leases, []).find((lease) => !held.has(lease.name) && lease.holder === '');
    const taken = valueOr(leases, []).find((lease) => lease !== added && lease.holder !== holder);
    if (taken !== undefined) {
      const cause = taken.holder === '' ? 'another client released it' : `${nameHolder(taken.holder)} acquired it`;
      lostReason ??= `The cluster lock (Lease kube-system/${taken.name}) was lost: ${cause}.`;
      onLost?.(lostReason);
    }
    if (lostReason !== null || leases.kind === 'unknown') return false;
    const isUpToDate = added === undefined && areNodesWritten() && !isRenewalDue();
    // An expired Lease is safe to renew as long as it still names this run.
    return isUpToDate || renew(leases.value, now);
  };
  /** Concurrent steps share one check. */
  const confirm = (check: () => Promise<boolean>): Promise<boolean> => {
    pendingCheck ??= readAwake(options, check).finally(() => {
      pendingCheck = null;
    });
    return pendingCheck;
  };
  // Renewal continues after a cancellation, until the lock is released.
  const timer = setInterval(() => {
    if (isRenewalDue()) void confirm(renewOrCheck);
  }, LOCK_POLL_SECONDS * 1000).unref();

  return {
    async verify(nodes, { trustsRenewal } = { trustsRenewal: false }) {
      wantedNodes = nodes?.join() ?? wantedNodes;
      const isCurrent = lostReason === null && areNodesWritten() && !isRenewalDue();
      if (trustsRenewal && isCurrent) return OK;
      const check = trustsRenewal ? renewOrCheck : checkAndRenew;
      // The API may be unavailable during a leader election or a restart.
      const deadline = runningTime(options) + LOST_SECONDS * 1000;
      const isHeld = await waitFor(async () => (await confirm(check)) && areNodesWritten(), {
        sleep,
        signal,
        pauseSeconds: LOCK_POLL_SECONDS,
        until: (isConfirmed) => isConfirmed || lostReason !== null || runningTime(options) >= deadline,
      });
      if (isHeld) return OK;
      if (lostReason !== null || signal.aborted) return failed(lostReason ?? 'The run was cancelled.');
      const reason = `The Kubernetes API has not responded for ${formatMinutes(LOST_SECONDS)}, so the cluster lock could not be renewed. Check k3s on the servers, then retry.`;
      return { ok: false, reason, hasTimedOut: true };
    },
    async confirmAfterSleep() {
      if (isReleased || !renewedAt.hasSleptSince() || (await confirm(renewOrCheck))) return OK;
      return failed(lostReason ?? 'The cluster lock could not be confirmed after this machine had slept.');
    },
    async lend() {
      // A renewal that is under way would write both Leases.
      await pendingCheck;
      isLent = true;
      written = null;
      const wasHeld = held.delete(COLLECTION_LEASE);
      return wasHeld ? despiteOutage(options, () => release(servers, holder, COLLECTION_LEASE)) : OK;
    },
    async reclaim({ waits }) {
      // The command may have restarted the only server, so the API gets as long as in `verify`.
      const limits = waits
        ? { outageSeconds: LOST_SECONDS }
        : { outageSeconds: 0, lockTimeoutSeconds: 0, signal: new AbortController().signal };
      const result = await take(servers, holder, { ...options, ...limits, only: COLLECTION_LEASE });
      if (result.kind !== 'taken') return result;
      // A renewal that is under way would leave only our own Lease in `written`.
      await pendingCheck;
      isLent = false;
      written = null;
      writtenNodes = '';
      for (const { name } of result.leases) held.add(name);
      return null;
    },
    async release() {
      isReleased = true;
      clearInterval(timer);
      await pendingCheck;
      return despiteOutage(options, () => release(servers, holder));
    },
  };
}

/** Frees those Leases that still name `holder`. */
async function release(servers: Servers, holder: string, only?: string): Promise<StepResult> {
  const leases = await selectLeases(servers, only);
  if (leases.kind === 'unknown') return failed(leases.why);
  const ours = leases.value.filter((lease) => lease.holder === holder);
  return ours.length === 0 ? OK : toStepResult(await writeLeases(servers, ours, { holderIdentity: null }));
}

/** The lock as a client sees it that does not try to acquire it. */
export interface LockState {
  /** Changes whenever the lock is acquired, renewed or released. */
  readonly version: string;
  /** Null if the lock is free. */
  readonly holder: string | null;
  /** A swap holds the lock, which therefore stays held after it has expired. */
  readonly isSwap: boolean;
  /** The lock has expired if its version stays the same for this long. */
  readonly seconds: number;
  /** When a held lock expires unless it is renewed, by its holder's clock; NaN if the Lease does not say. */
  readonly expiresAt: number;
}

/** Nothing repeats this read, and no lock expires meanwhile, so a busy server gets as long as for any other query. */
export async function readLockState(servers: Servers, now: number): Promise<Known<LockState>> {
  const leases = await withForgottenSwap(servers, await readLeases(servers, DEFAULT_TIMEOUT_SECONDS));
  if (leases.kind === 'unknown') return leases;
  const held = leases.value.filter(({ holder }) => holder !== '');
  const last = held.at(-1);
  return known({
    version: leases.value.map(({ version }) => version).join(),
    holder: last === undefined ? null : nameHolder(last.holder),
    isSwap: last?.holder === SWAP_HOLDER,
    seconds: Math.max(0, ...held.map((lease) => secondsToWatch(lease, now))),
    expiresAt: Math.max(0, ...held.map(expiryOf)),
  });
}

function toStepResult(result: Known<unknown>): StepResult {
  return result.kind === 'known' ? OK : failed(result.why);
}

function nameHolder(holder: string): string {
  return holder === SWAP_HOLDER ? THE_ROLE_CONTROLLER : holder.replace(/ [0-9a-f-]{36}$/, '');
}
