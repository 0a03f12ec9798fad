import { FakeCluster } from '../../adapters/kubernetes/fake-cluster.js';
import type { Stored } from '../../helpers/kubectl.js';
import { hasKubelet, k3sOf, machineOf, type State, votersOf } from '../fleet.js';
import { Jobs } from '../jobs.js';

// An in-memory Kubernetes API for the model's Macs, with one clock for all runs and for the time between them.
//
// The model decides where k3s runs, and the API follows: after each start of k3s, the Node is not Ready for a minute.
// The API decides everything else about a Node, such as its labels, taints and cordon.

export const DOMAIN = 'github-runner.exadev.com/';
export const PLATFORM = 'github-runner-platform';
export const HOSTNAME = 'kubernetes.io/hostname';
export const ETCD_LABEL = 'node-role.kubernetes.io/etcd';
export const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
export const [MINUTE, HOUR] = [60, 3600];
/** The clock of a simulated run counts from this time, in seconds since 1970. */
export const EPOCH = Date.parse('2026-03-01T12:00:00Z') / 1000;
const START_SECONDS = 60;
const TICK_SECONDS = 15;

export const formatTime = (seconds: number): string => new Date(seconds * 1000).toISOString().replace(/\.\d+/, '');
export const parseTime = (text: string | undefined): number => Date.parse(text ?? '') / 1000;

export class Cluster extends FakeCluster {
  readonly #jobs = new Jobs(this);
  /** Seconds since 1970. */
  now = EPOCH;
  readonly nodes: readonly string[];
  /** Each of these is called every 15 seconds. */
  readonly actors: (() => void)[] = [];
  /** By node, the times at which it has stopped being Ready. */
  readonly stops: Record<string, number[]> = {};
  /** The holder of the Leases of the run in progress, which renews them on a timer that the simulation does not drive. */
  renewingHolder: string | undefined;
  readonly #hosts: { state: State };
  readonly #lastStart: Record<string, { count: number; at: number }> = {};

  constructor(hosts: { state: State }) {
    super(0);
    this.#hosts = hosts;
    this.nodes = Object.keys(hosts.state.machines);
    this.put('namespaces', { metadata: { name: PLATFORM } });
    for (const name of this.nodes) {
      const labels = { [HOSTNAME]: name, [`${DOMAIN}voter-eligible`]: 'true' };
      const status = { allocatable: { cpu: '8', memory: '16Gi' } };
      this.put('nodes', { metadata: { name, labels, annotations: {} }, spec: {}, status });
      this.#setReady(name, true, EPOCH - 24 * HOUR);
      this.#lastStart[name] = { count: k3sOf(machineOf(this.state, name)).starts, at: 0 };
      this.stops[name] = [];
    }
    this.#followHosts();
  }

  get state(): State {
    return this.#hosts.state;
  }

  set state(state: State) {
    this.#hosts.state = state;
    this.#followHosts();
  }

  get voters(): string[] {
    return votersOf(this.state, 0)
      .map(({ host }) => host)
      .sort();
  }

  nodeOf = (name: string): Stored => this.get('nodes', name);
  labelsOf = (name: string): Stored => this.nodeOf(name).metadata.labels;
  annotationsOf = (name: string): Stored => this.nodeOf(name).metadata.annotations;
  taintsOf = (name: string): Stored[] => this.nodeOf(name).spec.taints ?? [];
  isCordoned = (name: string): boolean => this.nodeOf(name).spec.unschedulable === true;
  isReady = (name: string): boolean => this.nodeOf(name).status.conditions[0].status === 'True';
  /** When the Ready condition last changed. */
  transitionOf = (name: string): number => parseTime(this.nodeOf(name).status.conditions[0].lastTransitionTime);

  /** Applies a merge patch to a Node. */
  edit(name: string, patch: object): void {
    this.kubectl(['patch', 'node', name, '--type=merge', `--patch=${JSON.stringify(patch)}`], '');
  }

  cordon(name: string, isCordoned: boolean): void {
    this.edit(name, { spec: { unschedulable: isCordoned || null } });
  }

  /** Sets the collection's annotations, given without their domain. Null removes one. */
  annotate(name: string, values: Record<string, string | null>): void {
    const annotations = Object.fromEntries(Object.entries(values).map(([key, value]) => [DOMAIN + key, value]));
    this.edit(name, { metadata: { annotations } });
  }

  /** Sets a NoSchedule taint. Null removes it. */
  taint(name: string, key: string, value: string | null): void {
    const taints = this.taintsOf(name).filter((each) => each.key !== key);
    if (value !== null) taints.push({ key, value, effect: 'NoSchedule' });
    this.edit(name, { spec: { taints } });
  }

  pass(seconds: number): void {
    this.#jobs.run(this.now);
    const end = this.now + seconds;
    const nextTick = () => (Math.floor(this.now / TICK_SECONDS) + 1) * TICK_SECONDS;
    while (nextTick() <= end) {
      this.now = nextTick();
      this.#followHosts();
      for (const act of this.actors) act();
    }
    this.now = end;
  }

  passUntil(isOver: () => boolean, limitSeconds = 12 * HOUR): void {
    const deadline = this.now + limitSeconds;
    while (!isOver()) {
      if (this.now >= deadline) throw new Error(`This is still false after ${limitSeconds} seconds: ${isOver}`);
      this.pass(TICK_SECONDS);
    }
  }

  #followHosts(): void {
    for (const name of this.nodes) {
      const machine = machineOf(this.state, name);
      const count = k3sOf(machine).starts;
      if (count !== this.#lastStart[name].count) this.#lastStart[name] = { count, at: this.now };
      const isReady = hasKubelet(this.state, name) && this.now >= this.#lastStart[name].at + START_SECONDS;
      if (isReady !== this.isReady(name)) {
        this.#setReady(name, isReady, this.now);
        if (!isReady) this.stops[name].push(this.now);
      }
      // k3s adds a server's labels, and never removes them.
      if (machine.server === 'runs' && this.voters.includes(name) && !(ETCD_LABEL in this.labelsOf(name)))
        this.edit(name, { metadata: { labels: { [ETCD_LABEL]: 'true', [CONTROL_PLANE]: 'true' } } });
    }
  }

  #setReady(name: string, isReady: boolean, since: number): void {
    const conditions = [{ type: 'Ready', status: isReady ? 'True' : 'False', lastTransitionTime: formatTime(since) }];
    this.edit(name, { status: { conditions } });
  }
}

/** Runs one part of a script every 15 seconds, up to its next `yield`. */
export function play(cluster: Cluster, script: Iterator<void>): void {
  cluster.actors.push(() => void script.next());
}

/** Lets a script wait. */
export function* waitUntil(isOver: () => boolean): Generator<void> {
  while (!isOver()) yield;
}
