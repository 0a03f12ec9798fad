import { CRASHING, putPod, READY, waiting } from '../adapters/kubernetes/objects.js';
import type { JobOptions } from '../docs/on-github.js';
import { minis } from '../docs/samples/operator.js';
import type { State } from './fleet.js';
import { Pods } from './pods.js';

// Pods on hosts where one k3s release breaks them after a delay, while the Nodes stay Ready.

const NODES = minis(1, 2, 3, 4, 5);
const STARTING = { phase: 'Pending', ...waiting('ContainerCreating') };
const START_SECONDS = 5;
const ownedBy = (kind: string, name: string) => [{ apiVersion: 'apps/v1', kind, name, controller: true }];

export interface Damage {
  readonly release: string;
  /** The seconds after which a pod fails. They count from the node's restart, or from the pod's start if that is later. */
  readonly delay: number;
  readonly onlyAgents?: boolean;
  /** The container is restarted after each failure, and is then ready for `delay` seconds again. */
  readonly loops?: boolean;
}

export class BreakingPods extends Pods {
  readonly #damage: Damage;
  readonly #upgradedAt = new Map<string, number>();
  /** For each workload, whether all its pods are ready. */
  readonly #checks = new Map<string, () => boolean>();
  #state: (() => State) | undefined;
  #serial = 0;

  constructor(damage: Damage, servers = 3) {
    super(servers);
    this.#damage = damage;
  }

  get unready(): readonly string[] {
    return [...this.#checks].flatMap(([name, isReady]) => (isReady() ? [] : name));
  }

  /** A restart counts from before the time in which its Node becomes Ready. */
  override pass(seconds: number): void {
    for (const node of NODES) {
      const { k3s, server } = this.#state?.().machines[node] ?? {};
      const isHarmful = k3s?.running === this.#damage.release && !(this.#damage.onlyAgents && server === 'runs');
      if (!isHarmful) this.#upgradedAt.delete(node);
      else if (!this.#upgradedAt.has(node)) this.#upgradedAt.set(node, this.seconds);
    }
    super.pass(seconds);
  }

  #statusOn(node: string, startedAt: number): object {
    const { delay, loops } = this.#damage;
    const age = this.seconds - Math.max(startedAt, this.#upgradedAt.get(node) ?? Number.POSITIVE_INFINITY);
    const isAwake = this.get('nodes', node).status.conditions[0].status === 'True';
    return isAwake && (loops && age > 0 ? age % (delay + 20) : age) < delay ? READY : CRASHING;
  }

  keep(control: () => void): void {
    this.controllers.push(control);
    control();
  }

  /** `statusOn` can give a node's pod a status that does not depend on the release. */
  daemonSet(app: string, namespace: string, statusOn = (_node: string): object | undefined => undefined): void {
    this.put('daemonsets.apps', { metadata: { name: app, namespace }, status: { desiredNumberScheduled: 5 } });
    const status = (node: string) => statusOn(node) ?? this.#statusOn(node, 0);
    const metadata = { namespace, ownerReferences: ownedBy('DaemonSet', app) };
    this.#checks.set(app, () => NODES.every((node) => status(node) === READY));
    this.keep(() => {
      for (const nodeName of NODES)
        putPod(this, `${app}-${nodeName}`, { metadata, spec: { nodeName }, status: status(nodeName) });
    });
  }

  /** A Deployment with one replica. Its replacement goes to the emptiest node, as with Kubernetes' scheduler. */
  service(app: string, first: string, namespace = 'apps'): void {
    const metadata = { name: app, namespace };
    this.put('deployments.apps', { metadata, spec: { replicas: 1 } });
    this.put('replicasets.apps', {
      metadata: { ...metadata, ownerReferences: ownedBy('Deployment', app) },
      spec: { replicas: 1 },
    });
    let [name, nodeName, startedAt] = [`${app}-first`, first, 0];
    const status = () => (this.seconds < startedAt ? STARTING : this.#statusOn(nodeName, startedAt));
    const put = () =>
      putPod(this, name, {
        metadata: { namespace, labels: { app }, ownerReferences: ownedBy('ReplicaSet', app) },
        spec: { nodeName },
        status: status(),
      });
    put();
    this.#checks.set(app, () => status() === READY);
    this.keep(() => {
      if (this.get('pods', name, namespace) === null)
        [name, nodeName, startedAt] = [
          `${app}-r${++this.#serial}`,
          this.#findEmptiestNode(),
          this.seconds + START_SECONDS,
        ];
      put();
    });
  }

  #findEmptiestNode(): string {
    const query = [
      'get',
      'pods',
      '--all-namespaces',
      '--output=jsonpath={range .items[*]}{.spec.nodeName}{"\\n"}{end}',
    ];
    const used = this.kubectl(query, '').split('\n');
    const load = (node: string) => used.filter((each) => each === node).length;
    return this.schedulableNodes.toSorted((a, b) => load(a) - load(b))[0];
  }

  override get options(): JobOptions {
    const { prepare } = super.options;
    return {
      prepare: (simulation) => {
        this.#state = () => simulation.state;
        prepare?.(simulation);
      },
    };
  }
}
