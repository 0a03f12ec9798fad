// Lets the waits after a restart overlap, so that each node takes less time.
//
// After a server's restart, the run observes the cluster, waits for the Node's heartbeat (the step `await-ready`), and
// waits until all voters have stayed healthy (the step `settle`). Both waits only need time to pass, so their evidence
// is gathered from the end of the restart on. For example, if the observation and the heartbeat take four seconds, a
// `settle` of five seconds waits for only one more.

import type { Clocks } from '#adapters/os/running-time.js';
import { valueOr } from '#core/state/observed/known.js';
import { HealthWatch } from '../etcd/voter-health.js';
import type { Kubectl } from '../kubectl/kubectl.js';
import { query, runQuery } from '../kubectl/query.js';
import type { ClusterStep } from '../options.js';

/**
 * Shows that a kubelet is running. A Node's Ready condition may be left over from the previous k3s process, but a
 * renewal of its Lease can only come from the new one.
 */
class Heartbeat {
  readonly #renewals = new Set<string>();

  /** Whether the Lease has been renewed since it was first read. */
  get isSeen(): boolean {
    return this.#renewals.size >= 2;
  }

  async read(kubectl: Kubectl, node: string): Promise<void> {
    const options = ['--namespace=kube-node-lease', `--field-selector=metadata.name=${node}`];
    const request = query(['leases.coordination.k8s.io', ...options], { time: '.spec.renewTime' }, ({ time }) => time);
    for (const time of valueOr(await runQuery(kubectl, request), [])) this.#renewals.add(time);
  }
}

/** What has been seen of a node, and of the voters, since the node's restart. */
export interface Watch {
  readonly heartbeat: Heartbeat;
  readonly health: HealthWatch;
}

/** Hands a host's watch from its restart to `await-ready`, and from there to `settle`. Any other step discards it. */
export class Watches {
  readonly #clocks: Clocks;
  readonly #waiting = new Map<string, { readonly next: ClusterStep['action']; readonly watch: Watch }>();

  constructor(clocks: Clocks) {
    this.#clocks = clocks;
  }

  /** Takes the first readings. The previous k3s process must have ended, or its last heartbeat could count. */
  async begin(host: string, kubectl: Kubectl, node: string, voters: readonly Kubectl[]): Promise<void> {
    const watch = this.#create();
    await Promise.all([watch.heartbeat.read(kubectl, node), watch.health.check(voters)]);
    this.#waiting.set(host, { next: 'await-ready', watch });
  }

  /** The watch that the host's previous step has left for this step, or else a new one. */
  takeFor({ action, host }: ClusterStep): Watch {
    const waiting = this.#waiting.get(host);
    const watch = waiting?.next === action ? waiting.watch : this.#create();
    if (action === 'await-ready') this.#waiting.set(host, { next: 'settle', watch });
    else this.#waiting.delete(host);
    return watch;
  }

  #create(): Watch {
    return { heartbeat: new Heartbeat(), health: new HealthWatch(this.#clocks) };
  }
}
