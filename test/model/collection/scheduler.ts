import { READY, waiting } from '../../adapters/kubernetes/objects.js';
import type { Stored } from '../../helpers/kubectl.js';
import { type Cluster, formatTime, HOSTNAME, HOUR, PLATFORM, parseTime } from './cluster.js';

// The pods of the collection's default installation, and the parts of Kubernetes that keep them running. Unlike the
// pods of ../pods.ts, these respect taints. None tolerates one, as none of the real ones tolerates `vote-only`.

const START_SECONDS = 15;
/** Kubernetes evicts the pods of a Node that has not been Ready for this long. */
const EVICTION_SECONDS = 300;
const HASH = 'pod-template-hash';

interface App {
  readonly name: string;
  readonly namespace: string;
  /** The first node of each replica. */
  readonly on: readonly string[];
  /** Its pod selects its first node, and can run on no other. */
  readonly isPinned?: boolean;
  readonly labels?: object;
  readonly template?: object;
}

export class Scheduler {
  readonly #cluster: Cluster;
  readonly #apps = new Map<string, App>();
  #names: { readonly name: string; readonly namespace: string }[] = [];
  #count = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    cluster.actors.push(() => this.#reconcile());
    const { nodes } = cluster;
    this.deploy({ name: 'controller', namespace: 'actions-runner-controller', on: nodes.slice(0, 1) });
    this.deploy({ name: 'coredns', namespace: 'kube-system', on: nodes.slice(-2), labels: { 'k8s-app': 'kube-dns' } });
    const metadata = { name: 'runners', namespace: 'runners' };
    cluster.put('autoscalingrunnersets.actions.github.com', { metadata, spec: { template: { spec: {} } } });
  }

  /** Creates a Deployment whose pods have run for an hour, or updates the template of an existing one. */
  deploy(app: App): void {
    const { name, namespace, labels, on, template } = app;
    const spec = { replicas: on.length, template };
    const ownerReferences = ownedBy('Deployment', name);
    this.#cluster.put('deployments.apps', { metadata: { name, namespace, labels }, spec });
    this.#cluster.put('replicasets.apps', {
      metadata: { name: `${name}-a`, namespace, labels, ownerReferences },
      spec,
    });
    if (!this.#apps.has(name)) for (const node of on) this.#create(app, node);
    this.#apps.set(name, app);
    this.#reconcile();
  }

  /** Adds a pod that only this node can run, as the optional registry cache is. */
  pinPodTo(node: string): void {
    this.deploy({ name: 'cache', namespace: PLATFORM, on: [node], isPinned: true });
  }

  /** The nodes on which a new pod can start. */
  get openNodes(): string[] {
    const { nodes, isReady, isCordoned, taintsOf } = this.#cluster;
    return nodes.filter((node) => isReady(node) && !isCordoned(node) && taintsOf(node).length === 0);
  }

  runs(app: string): boolean {
    return this.#pods.some((pod) => pod.metadata.labels.app === app && this.#works(pod));
  }

  evictFrom(node: string): void {
    for (const { metadata, spec } of this.#pods)
      if (spec.nodeName === node) this.#cluster.delete('pods', metadata.name, metadata.namespace);
  }

  get #pods(): Stored[] {
    return this.#names.flatMap(({ name, namespace }) => this.#cluster.get('pods', name, namespace) ?? []);
  }

  #works({ spec: { nodeName }, status }: Stored): boolean {
    const { now, isReady } = this.#cluster;
    return nodeName !== undefined && isReady(nodeName) && now >= parseTime(status.startTime) + START_SECONDS;
  }

  #create({ name: app, namespace, labels, on, isPinned }: App, nodeName?: string): void {
    const name = `${app}-a-${++this.#count}`;
    const ownerReferences = ownedBy('ReplicaSet', `${app}-a`);
    const metadata = { name, namespace, uid: name, labels: { app, [HASH]: 'a', ...labels }, ownerReferences };
    const status = { startTime: nodeName && formatTime(this.#cluster.now - HOUR) };
    const nodeSelector = isPinned ? { [HOSTNAME]: on[0] } : undefined;
    this.#cluster.put('pods', { metadata, spec: { nodeName, nodeSelector }, status });
    this.#names.push({ name, namespace });
  }

  #reconcile(): void {
    const { nodes, now, isReady, transitionOf } = this.#cluster;
    for (const node of nodes) if (!isReady(node) && now >= transitionOf(node) + EVICTION_SECONDS) this.evictFrom(node);
    const pods = this.#pods;
    this.#names = pods.map(({ metadata }) => metadata);
    for (const app of this.#apps.values()) {
      // A drain takes the last DNS pod out of its ReplicaSet by removing the hash, so that another one starts first.
      const owned = pods.filter(({ metadata: { labels } }) => labels.app === app.name && labels[HASH] === 'a');
      for (let count = owned.length; count < app.on.length; count++) this.#create(app);
    }
    for (const pod of this.#pods) this.#update(pod.spec.nodeName === undefined ? this.#schedule(pod) : pod);
  }

  /** Prefers a node without another replica, and then the one with the fewest pods. */
  #schedule(pod: Stored): Stored {
    const weigh = ({ metadata }: Stored) => (metadata.labels.app === pod.metadata.labels.app ? 100 : 1);
    const load = (node: string) =>
      this.#pods.reduce((sum, each) => sum + (each.spec.nodeName === node ? weigh(each) : 0), 0);
    const allowed = this.openNodes.filter((node) => node === (pod.spec.nodeSelector?.[HOSTNAME] ?? node));
    const [nodeName] = allowed.toSorted((one, other) => load(one) - load(other));
    if (nodeName === undefined) return pod;
    return { ...pod, spec: { ...pod.spec, nodeName }, status: { startTime: formatTime(this.#cluster.now) } };
  }

  #update(pod: Stored): void {
    let status: object = { phase: 'Pending', conditions: [{ type: 'PodScheduled', message: 'No node is available.' }] };
    if (this.#works(pod)) status = { phase: 'Running', ...READY };
    else if (pod.spec.nodeName !== undefined) status = { phase: 'Pending', ...waiting('ContainerCreating') };
    this.#cluster.put('pods', { ...pod, status: { ...status, startTime: pod.status.startTime } });
  }
}

function ownedBy(kind: string, name: string): object[] {
  return [{ apiVersion: 'apps/v1', kind, name, controller: true }];
}
