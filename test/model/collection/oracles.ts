import { speaksOfUnfinishedSwap } from './advice.js';
import { MINUTE } from './cluster.js';
import type { Macs, Run } from './macs.js';
import { VOTE_ONLY } from './role-controller.js';
import { WINDOW_SECONDS } from './vote-only.js';

// What must hold while fleet-role and the collection's programs share a cluster. Each check returns its violations.

const LOCK_OUT_SECONDS = 10 * MINUTE;

export class Oracles {
  readonly #macs: Macs;
  /** The last time at which another client had a right to the Lease. An unfinished swap keeps that right. */
  #leasedAt = 0;
  readonly #faults: { readonly node: string; readonly at: number }[] = [];

  constructor(macs: Macs) {
    this.#macs = macs;
    const { cluster, lease, controller } = macs;
    cluster.actors.push(() => {
      if (lease.holder === cluster.renewingHolder) return;
      if (controller.swap !== undefined || lease.stateFor('') === 'held') this.#leasedAt = cluster.now;
    });
  }

  /** The node has just come back from an outage that was not planned, so the controller may swap it out. */
  noteFault(node: string): void {
    this.#faults.push({ node, at: this.#macs.cluster.now });
  }

  checkRun(run: Run): string[] {
    if (run.text.includes('Internal error')) return ['The run has crashed.'];
    return [...this.#checkLock(run), ...this.#checkTaints(run)];
  }

  /** Holds whenever no swap and no failed run is unfinished. */
  checkCluster(): string[] {
    const { cluster, controller, agents } = this.#macs;
    const violations = [];
    if (cluster.voters.length !== 3) violations.push(`The voters are ${cluster.voters}.`);
    for (const { node, hasOtherDesiredRole } of Object.values(agents))
      if (hasOtherDesiredRole) violations.push(`The host agent of ${node} refuses a stale label desired-role.`);
    for (const { out, at, manual } of controller.swaps) {
      const hasFault = this.#faults.some(
        (fault) => fault.node === out && at >= fault.at - MINUTE && at <= fault.at + WINDOW_SECONDS,
      );
      if (!manual && !hasFault) violations.push(`A planned restart has made the controller swap ${out} out.`);
    }
    return violations;
  }

  #checkLock({ text, startedAt, lockedAt }: Run): string[] {
    const { cluster, lease, controller } = this.#macs;
    const isLockedOut = /is locked|is changing the cluster/.test(text);
    const idleSeconds = isLockedOut ? cluster.now - this.#leasedAt : lockedAt - Math.max(startedAt, this.#leasedAt);
    if (idleSeconds > LOCK_OUT_SECONDS) return [`The lock-out has outlasted the Lease by ${idleSeconds} seconds.`];
    if (isLockedOut && lease.isForSwap && controller.isDown && !speaksOfUnfinishedSwap(text))
      return ['The report does not say that a swap has the lock.'];
    return [];
  }

  #checkTaints({ text, isGreen, restarted }: Run): string[] {
    const { closedNodes } = this.#macs.controller;
    // No release is bad in these fleets.
    if (/give this release up/i.test(text)) return ['The report advises giving a good release up.'];
    const lines = text.split('\n');
    const isNamed = (node: string) => lines.some((line) => line.includes(node) && line.includes(VOTE_ONLY));
    const hidden = closedNodes.filter((node) => restarted.includes(node) && !isNamed(node));
    return isGreen && hidden.length > 0 ? [`The run is green, and does not name the taint of ${hidden}.`] : [];
  }
}
