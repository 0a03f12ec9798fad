import { type Cluster, DOMAIN, formatTime, parseTime } from './cluster.js';

// The Lease kube-system/fleet-regrade as the programs of exadev.github_runner 4.29.5 use it. The rules are those of
// fleet-regrade-core.sh and cluster_guard.py, which agree.

const LEASES = 'leases.coordination.k8s.io';
const METADATA = { name: 'fleet-regrade', namespace: 'kube-system' };
export const SWAP_HOLDER = 'fleet-role';

export class Lease {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  get #stored() {
    return this.#cluster.get(LEASES, METADATA.name, METADATA.namespace) ?? { metadata: METADATA, spec: {} };
  }

  /** Empty if the Lease is free. */
  get holder(): string {
    return this.#stored.spec.holderIdentity ?? '';
  }

  get expiresAt(): number {
    const { renewTime, leaseDurationSeconds } = this.#stored.spec;
    return parseTime(renewTime) + leaseDurationSeconds;
  }

  get isForSwap(): boolean {
    return this.holder === SWAP_HOLDER || Boolean(this.#stored.metadata.annotations?.[`${DOMAIN}swap-id`]);
  }

  stateFor(client: string): 'free' | 'expired' | 'mine' | 'held' {
    if (this.holder === '') return 'free';
    if (this.holder === this.#cluster.renewingHolder) return 'held';
    if (this.expiresAt <= this.#cluster.now) return 'expired';
    return this.holder === client ? 'mine' : 'held';
  }

  /** Replaces the whole Lease, and so drops the annotations of its last holder. False if another client holds it. */
  acquire(holderIdentity: string, leaseDurationSeconds: number, annotations = {}): boolean {
    if (this.stateFor(holderIdentity) === 'held') return false;
    const spec = { holderIdentity, leaseDurationSeconds, renewTime: this.#microTime };
    this.#cluster.put(LEASES, { metadata: { ...METADATA, annotations }, spec });
    return true;
  }

  /** Also renews an expired Lease, as long as it names this client. */
  renew(client: string): void {
    if (this.holder !== client) return;
    this.#cluster.put(LEASES, { ...this.#stored, spec: { ...this.#stored.spec, renewTime: this.#microTime } });
  }

  release(client: string): void {
    if (this.holder !== client) return;
    this.#cluster.put(LEASES, { metadata: METADATA, spec: { ...this.#stored.spec, holderIdentity: '' } });
  }

  get #microTime(): string {
    return formatTime(this.#cluster.now).replace('Z', '.000000Z');
  }
}
