import { restart } from '../events.js';
import { machineOf } from '../fleet.js';
import { type Cluster, DOMAIN, ETCD_LABEL, formatTime, HOUR, play, waitUntil } from './cluster.js';
import { Lease } from './lease.js';
import { DESIRED_ROLE, SWAP_MARKS } from './swap.js';

// The host agent of exadev.github_runner 4.29.5 with restarts on, after agent.py. Once its host's settings have
// changed, it tries every hour to recreate the node's container under the Lease. It evicts no pod.

const RESTART_MARK = 'host-agent-restart';
const LEASE_SECONDS = 2400;
const STABILITY_SECONDS = 900;

export class HostAgent {
  /** Why the last attempt did not restart the node. */
  refusals: string[] = [];
  state: 'idle' | 'waiting' | 'restarting' | 'failed' = 'idle';
  readonly node: string;
  readonly #cluster: Cluster;
  readonly #lease: Lease;
  readonly #holder: string;

  constructor(cluster: Cluster, node: string) {
    this.node = node;
    this.#cluster = cluster;
    this.#lease = new Lease(cluster);
    this.#holder = `host-agent/${node}/0a1b2c`;
  }

  /** The host gets settings that need a restart. With `fails`, Compose reports an error after it has replaced the container. */
  changeSettings({ fails = false } = {}): void {
    if (this.state !== 'idle') return;
    this.state = 'waiting';
    play(this.#cluster, this.#apply(fails));
  }

  /** After a failure, the cordon and the mark stay until the playbook has run on the host. */
  tidyAfterPlaybook(): void {
    if (this.state !== 'failed' || !this.#claim()) return;
    if (!this.#seesSwap) this.#finish();
    this.#lease.release(this.#holder);
  }

  /** The agent would refuse every restart, because the Node asks for a role that the host does not have. */
  get hasOtherDesiredRole(): boolean {
    return (this.#cluster.labelsOf(this.node)[DESIRED_ROLE] ?? this.#role) !== this.#role;
  }

  get #role() {
    return machineOf(this.#cluster.state, this.node).roleFile as 'server' | 'agent';
  }

  get #seesSwap(): boolean {
    const { nodes, annotationsOf } = this.#cluster;
    return nodes.some((node) => SWAP_MARKS.some((mark) => DOMAIN + mark in annotationsOf(node)));
  }

  *#apply(fails: boolean): Generator<void> {
    const { node } = this;
    const cluster = this.#cluster;
    for (;;) {
      this.refusals = this.#claim() ? this.#listRefusals() : [`the Lease is held by ${this.#lease.holder}`];
      if (this.refusals.length === 0) break;
      this.#lease.release(this.#holder);
      const nextRun = cluster.now + HOUR;
      yield* waitUntil(() => cluster.now >= nextRun);
    }
    this.state = 'restarting';
    cluster.cordon(node, true);
    cluster.annotate(node, { [RESTART_MARK]: 'applying:0123456789ab' });
    cluster.state = restart(cluster.state, node, this.#role);
    if (fails) {
      // The Lease is left to expire.
      cluster.annotate(node, { [RESTART_MARK]: 'failed:0123456789ab' });
      this.state = 'failed';
      return;
    }
    yield* waitUntil(() => cluster.isReady(node));
    yield;
    if (this.#role === 'server') cluster.annotate(node, { 'host-agent-restarted': formatTime(cluster.now) });
    this.#finish();
    this.#lease.release(this.#holder);
  }

  /** The Lease of a swap is never taken, because it expires while the controller is down. */
  #claim(): boolean {
    return !this.#lease.isForSwap && this.#lease.acquire(this.#holder, LEASE_SECONDS);
  }

  #listRefusals(): string[] {
    const { nodes, voters, now, isReady, isCordoned, labelsOf, annotationsOf, transitionOf } = this.#cluster;
    const isServer = this.#role === 'server';
    const isSettled = (voter: string) => voter === this.node || now >= transitionOf(voter) + STABILITY_SECONDS;
    const rules = {
      'a node is not Ready': !nodes.every(isReady),
      'a swap is under way': this.#seesSwap,
      'the etcd label disagrees with the role': ETCD_LABEL in labelsOf(this.node) !== isServer,
      'the Node asks for the other role': this.hasOtherDesiredRole,
      'another client has cordoned the node': isCordoned(this.node),
      'another recreate is under way or has failed': nodes.some((node) => DOMAIN + RESTART_MARK in annotationsOf(node)),
      'the number of voters is not the target': isServer && voters.length !== 3,
      'another server has only just started': isServer && !voters.every(isSettled),
    };
    return Object.keys(rules).filter((reason) => rules[reason]);
  }

  #finish(): void {
    this.#cluster.annotate(this.node, { [RESTART_MARK]: null });
    this.#cluster.cordon(this.node, false);
    this.state = 'idle';
  }
}
