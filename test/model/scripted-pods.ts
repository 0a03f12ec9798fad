import { CRASHING, putPod, READY, UNSCHEDULABLE, waiting } from '../adapters/kubernetes/objects.js';
import type { JobOptions } from '../docs/on-github.js';
import { minis } from '../docs/samples/operator.js';
import type { State } from './fleet.js';
import { Container } from './kubelet.js';
import { Pods } from './pods.js';

// Workloads whose health, size and revision a test derives from the time and from the hosts' releases.

const NODES = minis(1, 2, 3, 4, 5);
const START_SECONDS = 5;
const RESOURCES = { Deployment: 'deployments.apps', StatefulSet: 'statefulsets.apps', DaemonSet: 'daemonsets.apps' };
const STATUS = {
  ready: READY,
  crashing: CRASHING,
  unready: { conditions: [{ type: 'Ready', status: 'False' }] },
  restarting: { conditions: [{ type: 'Ready', status: 'False' }] },
  creating: { phase: 'Pending', conditions: [{ type: 'Ready', status: 'False' }], ...waiting('ContainerCreating') },
};

export type Health = keyof typeof STATUS;

export interface Script {
  readonly kind?: keyof typeof RESOURCES;
  readonly namespace?: string;
  /** The node of its first pod. */
  readonly node?: string;
  /** A volume ties it to that node. */
  readonly isTied?: boolean;
  /** `isNew` is false for the pods that were there from the start. */
  readonly health?: (node: string, isNew: boolean) => Health | undefined;
  /** When a run of a container that began at `startedAt` ends in a crash, if it does. */
  readonly exitsAt?: (startedAt: number, node: string) => number | undefined;
  /** Null deletes the workload. */
  readonly replicas?: () => number | null;
  /** A new revision replaces all pods at once. */
  readonly revision?: () => string;
}

interface Replica {
  readonly name: string;
  readonly revision: string;
  node: string | undefined;
  startsAt: number;
  container?: Container;
  health?: Health;
  changedAt?: number;
}

export class ScriptedPods extends Pods {
  readonly #replicas = new Map<string, readonly Replica[]>();
  #state: (() => State) | undefined;
  #serial = 0;
  readonly #starts = new Map<string, number>();
  /** When k3s was restarted on a server. */
  readonly serverRestarts: number[] = [];

  releaseOf = (node: string): string | undefined => this.#state?.().machines[node]?.k3s?.running;
  isAwake = (node: string): boolean => this.get('nodes', node)?.status.conditions[0].status === 'True';
  isUp = (app: string): boolean => this.#replicas.get(app).some(({ health }) => health === 'ready');

  restartsOf = (app: string): number => Math.max(...this.#replicas.get(app).map((pod) => pod.container?.restarts ?? 0));

  /** For how long a pod of the workload has been unready, or seen to be in a crash loop. Negative if none is. */
  failingSeconds(app: string): number {
    const since = this.#replicas.get(app).flatMap(({ health, changedAt, container }) => {
      if (container?.loopsSince !== undefined) return container.loopsSince;
      return health === 'crashing' || health === 'unready' ? changedAt : [];
    });
    return Math.max(-1, ...since.map((at) => this.seconds - at));
  }

  /** A restart counts from before the time in which its Node becomes Ready. */
  override pass(seconds: number): void {
    for (const [node, { k3s, server, systemd }] of Object.entries(this.#state?.().machines ?? {})) {
      const hasRestarted = (this.#starts.get(node) ?? k3s?.starts) !== k3s?.starts;
      this.#starts.set(node, k3s?.starts);
      if (!hasRestarted) continue;
      if (server === 'runs') this.serverRestarts.push(this.seconds);
      const stopped = systemd ? [] : [...this.#replicas.values()].flat().filter((pod) => pod.node === node);
      for (const { container } of stopped) container?.restartWithNode(this.seconds);
    }
    super.pass(seconds);
  }

  workload(app: string, script: Script = {}): void {
    const { kind = 'Deployment', namespace = 'apps', node: first = 'mini1', isTied } = script;
    const metadata = { name: app, namespace };
    const ownedBy = (owner: string) => [{ apiVersion: 'apps/v1', kind: owner, name: app, controller: true }];
    const volumes = isTied ? [this.claim(app, first, 'local-path')] : undefined;
    const control = (isFirst = false) => {
      const nodes = NODES.filter((each) => this.get('nodes', each) !== null);
      const wanted = kind === 'DaemonSet' ? nodes.length : script.replicas ? script.replicas() : 1;
      const revision = script.revision?.() ?? 'first';
      const spec = kind === 'DaemonSet' ? {} : { replicas: wanted };
      const status = kind === 'DaemonSet' ? { desiredNumberScheduled: wanted } : {};
      if (wanted === null) this.delete(RESOURCES[kind], app, namespace);
      else this.put(RESOURCES[kind], { metadata, spec, status });
      if (kind === 'Deployment')
        this.put('replicasets.apps', { metadata: { ...metadata, ownerReferences: ownedBy(kind) }, spec });

      const earlier = this.#replicas.get(app) ?? [];
      const stays = ({ name, node, ...pod }: Replica) =>
        this.get('pods', name, namespace) !== null && pod.revision === revision && (!node || nodes.includes(node));
      const replicas = earlier.filter(stays).slice(0, wanted ?? 0);
      for (const { name } of earlier.filter((each) => !replicas.includes(each))) this.delete('pods', name, namespace);
      while (replicas.length < (wanted ?? 0))
        replicas.push({ name: `${app}-p${++this.#serial}`, revision, node: undefined, startsAt: 0 });
      this.#replicas.set(app, replicas);

      for (const pod of replicas) {
        if (pod.node === undefined) {
          const free = this.schedulableNodes.filter((each) => !isTied || each === first);
          if (kind === 'DaemonSet') pod.node = nodes.find((each) => !replicas.some(({ node }) => node === each));
          else pod.node = isFirst ? first : this.#findEmptiest(free);
          pod.startsAt = isFirst ? 0 : this.seconds + START_SECONDS;
          if (script.exitsAt && pod.node) pod.container = new Container(isFirst ? -86_400 : pod.startsAt);
        }
        const labels = { app, [kind === 'Deployment' ? 'pod-template-hash' : 'controller-revision-hash']: revision };
        putPod(this, pod.name, {
          metadata: { namespace, labels, ownerReferences: ownedBy(kind === 'Deployment' ? 'ReplicaSet' : kind) },
          spec: { nodeName: pod.node, volumes },
          status: pod.node === undefined ? UNSCHEDULABLE : this.#statusOf(pod, script),
        });
      }
    };
    this.controllers.push(control);
    control(true);
  }

  #statusOf(pod: Replica, script: Script): object {
    let health = this.seconds < pod.startsAt ? 'creating' : (script.health?.(pod.node, pod.startsAt > 0) ?? 'ready');
    const container = health === 'ready' ? pod.container : undefined;
    container?.runUntil(this.seconds, (startedAt) => script.exitsAt(startedAt, pod.node));
    if (container?.isRunning(this.seconds) === false) health = 'restarting';
    if (!this.isAwake(pod.node)) health = 'unready';
    if (health !== pod.health) [pod.health, pod.changedAt] = [health, this.seconds];
    const lastTransitionTime = new Date(Date.now() - (this.seconds - pod.changedAt) * 1000).toISOString();
    const conditions = [{ ...STATUS[health].conditions[0], lastTransitionTime }];
    return { ...STATUS[health], conditions, ...(container && { containerStatuses: [container.status(this.seconds)] }) };
  }

  #findEmptiest(nodes: readonly string[]): string | undefined {
    const all = [...this.#replicas.values()].flat();
    const load = (node: string) => all.filter((each) => each.node === node).length;
    return nodes.toSorted((a, b) => load(a) - load(b))[0];
  }

  /** A runner whose job ends so many seconds after its node has been cordoned. */
  busyRunner(node: string, seconds: number): void {
    const name = `runner-${node}`;
    this.runner(name, node);
    let endsAt: number | undefined;
    this.controllers.push(() => {
      if (this.get('nodes', node) && this.isCordoned(node)) endsAt ??= this.seconds + seconds;
      if (this.seconds >= endsAt) this.delete('pods', name, 'apps');
    });
  }

  /** Time passes between two runs. */
  pause(seconds: number): void {
    for (let left = seconds; left > 0; left -= seconds / 20) this.pass(seconds / 20);
  }

  override get options(): JobOptions {
    const { prepare } = super.options;
    return {
      prepare: (simulation) => {
        this.#state = () => simulation.state;
        prepare?.(simulation);
        this.pass(0);
      },
    };
  }

  /**
   * The options of a run that is killed once `isDue`, which is asked before each step and whenever time passes. From
   * then on, the run changes neither the pods nor a host, so it cannot clean up.
   */
  killedWhen(isDue: (steps: number) => boolean, { beforeStep }: JobOptions = {}): JobOptions {
    let steps = 0;
    const check = () => {
      if (this.isRunDead || !isDue(steps)) return;
      this.isRunDead = true;
      process.listeners('SIGINT').at(-1)('SIGINT');
    };
    return {
      prepare: (simulation) => {
        this.options.prepare(simulation);
        this.duringRun = check;
      },
      beforeStep(state, step) {
        check();
        steps++;
        return beforeStep?.(state, step) ?? state;
      },
      inject: () => (this.isRunDead ? 'fail' : undefined),
    };
  }
}
