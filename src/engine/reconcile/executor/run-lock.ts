import type { ClusterApi } from '#adapters/kubernetes/cluster.js';
import type { ClusterLock } from '#adapters/kubernetes/lock/cluster-lock.js';
import type { Host } from '#core/fleet/fleet.js';
import { OK, type StepResult } from '#core/operations/step-result.js';
import type { RunOutcome } from './run-outcome.js';

/** A run's hold on the cluster lock. Until the lock is acquired, verifying and releasing it succeed and do nothing. */
export class RunLock {
  readonly #cluster: ClusterApi;
  readonly #outcome: RunOutcome;
  #lock: ClusterLock | null = null;

  constructor(cluster: ClusterApi, outcome: RunOutcome) {
    this.#cluster = cluster;
    this.#outcome = outcome;
  }

  /** The run has acquired the lock. Only `verify` shows whether it has been lost since. */
  get isHeld(): boolean {
    return this.#lock !== null;
  }

  /**
   * Waits for the lock, and returns whether it was acquired. If not, that is a failure of the run, unless the run was
   * cancelled. If the Lease cannot be read or written, `reportsBetterCause` may report a cause in place of that error.
   */
  async acquire(
    servers: () => readonly Host[],
    reportsBetterCause?: () => Promise<boolean>,
    resetAt?: number,
  ): Promise<boolean> {
    // If the run's last observation fell into a loss of the network, it has no server. The network may be back by the
    // time of the release, which then goes through the last servers that did respond.
    let lastKnown: readonly Host[] = [];
    const listServers = (): readonly Host[] => {
      const current = servers();
      if (current.length > 0) lastKnown = current;
      return this.isHeld ? current : lastKnown;
    };
    const acquired = await this.#cluster.acquire(listServers, resetAt);
    if (acquired.kind === 'held') {
      this.#lock = acquired.lock;
      return true;
    }
    if (acquired.kind === 'cancelled') return false;
    const isExplained = acquired.kind === 'no-lock' && (await reportsBetterCause?.());
    if (!isExplained) this.#outcome.fail({ kind: 'lock-unavailable', reason: acquired.message });
    return false;
  }

  /** Asks the API whether the run still holds the lock. The caller reports a failure. */
  async verify(): Promise<StepResult> {
    return this.#lock === null ? OK : await this.#lock.verify();
  }

  /**
   * Like `verify`, but a lost lock is recorded as a failure that ends the run on every host. `nodes` are those on which
   * the run may stop k3s. With `trustsRenewal`, the API is not asked if the lock was renewed on time. With
   * `expectsOutage`, an API that stays down is left to the caller.
   */
  async verifyOrAbort(
    nodes?: readonly string[],
    { trustsRenewal = false, expectsOutage = false } = {},
  ): Promise<StepResult> {
    const result = this.#lock === null ? OK : await this.#lock.verify(nodes, { trustsRenewal });
    if (!result.ok && !(expectsOutage && result.hasTimedOut) && !this.#outcome.hasFailure('lock-lost'))
      this.#outcome.fail({ kind: 'lock-lost', reason: result.reason });
    return result;
  }

  /**
   * The operator's command may be the collection's playbook, which restarts a server only if it gets the collection's
   * Lease. So `execute` runs without that Lease, and the run ends unless it gets the Lease back. A playbook that fails
   * leaves it held for most of an hour. A failed command ends the run in any case, so the run then does not wait.
   */
  async lendDuring(execute: () => Promise<StepResult>): Promise<StepResult> {
    if (this.#lock === null) return execute();
    const lent = await this.#lock.lend();
    if (!lent.ok) return { ...lent, reason: `Could not release the Lease of exadev.github_runner: ${lent.reason}` };
    const result = await execute();
    if (this.#cluster.lockLoss.aborted) return result;
    const waits = result.ok && this.#outcome.allowed.continues;
    const obstacle = await this.#lock.reclaim({ waits });
    if (obstacle === null || obstacle.kind === 'cancelled') return result;
    if (waits) this.#outcome.fail({ kind: 'lock-unavailable', reason: obstacle.message });
    if (result.ok || obstacle.kind !== 'busy') return result;
    return { ...result, reason: `${result.reason} ${obstacle.message}` };
  }

  /** After a failure, the lock expires within a minute. */
  async release(): Promise<StepResult> {
    const lock = this.#lock;
    this.#lock = null;
    return (await lock?.release()) ?? OK;
  }
}
