import { vi } from 'vitest';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import { FakeCluster } from '../adapters/kubernetes/fake-cluster.js';
import { putPod, READY, UNSCHEDULABLE, waiting } from '../adapters/kubernetes/objects.js';
import type { JobOptions } from '../docs/on-github.js';
import { minis } from '../docs/samples/operator.js';
import type { Stored } from '../helpers/kubectl.js';
import type { Simulation } from './clients.js';
import { type State, withNode } from './fleet.js';
import { Jobs } from './jobs.js';

// Gives the simulated hosts pods. Drains, the wait for workloads and their preflight checks then run their production
// code against an in-memory API, in which small controllers stand for Kubernetes and for operators.

const { createClusterApi } = clusterModule;
const NODES = minis(1, 2, 3, 4, 5);
const HOSTNAME = 'kubernetes.io/hostname';

type Driver = 'local-path' | 'driver.longhorn.io';

export class Pods extends FakeCluster {
  /** Simulated time, over all runs. */
  seconds = 0;
  /** Each eviction that the API has accepted. */
  readonly evicted: string[] = [];
  /** By workload, the seconds in which it had no ready pod. */
  readonly downtime: Record<string, number> = {};
  /** How long an operator needs for a piece of work, such as a failover. */
  operatorSeconds = 0;
  /** The error with which a node's kubelet fails to create the sandbox of a Job's pod. */
  sandboxErrorOn = (_node: string): string | undefined => undefined;
  admitsPods = true;
  /** Called whenever the present run waits. */
  duringRun = (): void => {};
  /** The present run has been killed, so no call of it reaches the API. */
  isRunDead = false;
  readonly #jobs = new Jobs(this);
  readonly controllers: (() => void)[] = [];
  readonly #isUp: Record<string, () => boolean> = {};
  readonly #longhornApps: string[] = [];
  readonly #asleep = new Set<string>();
  #nextPullSeconds = 5;
  #count = 0;

  constructor(servers = 3) {
    super(0);
    for (const [index, name] of NODES.entries()) {
      const labels = { [HOSTNAME]: name, ...(index < servers && { 'node-role.kubernetes.io/control-plane': 'true' }) };
      const status = { ...READY, allocatable: { cpu: '4', memory: '8Gi' } };
      this.put('nodes', { metadata: { name, labels }, spec: {}, status });
    }
    this.put('configmaps', { metadata: { name: 'fleet-role', namespace: 'kube-system' } });
    // The in-memory API has no custom resources. An operator's object declares no `replicas`.
    this.intercept = (command, respond) => {
      if (this.isRunDead) return { kind: 'unreachable', why: 'killed' };
      const owner = /^get (?:Cluster|InstanceManager)\.\S+/.test(command);
      if (owner) return { kind: 'ok', text: '' };
      const result = respond();
      const pod = /pods\/([^/]+)\/eviction/.exec(command)?.[1];
      if (pod !== undefined && result.kind === 'ok') this.evicted.push(pod);
      return result;
    };
  }

  isCordoned = (node: string): boolean => this.get('nodes', node)?.spec.unschedulable === true;
  #isSchedulable = (node: string): boolean =>
    this.get('nodes', node) !== null && !this.isCordoned(node) && !this.#asleep.has(node);
  get schedulableNodes(): readonly string[] {
    return NODES.filter(this.#isSchedulable);
  }
  pod = (name: string): Stored => this.get('pods', name, 'apps');
  isReady = (name: string): boolean => this.pod(name)?.status.conditions?.[0]?.status === 'True';

  pass(seconds: number): void {
    this.seconds += seconds;
    for (const [name, isUp] of Object.entries(this.#isUp))
      if (!isUp()) this.downtime[name] = (this.downtime[name] ?? 0) + seconds;
    for (const control of [...this.controllers]) control();
    const isAsleep = (node: string) => this.#asleep.has(node);
    this.#jobs.run(this.seconds, { isRejected: !this.admitsPods, isAsleep, sandboxErrorOn: this.sandboxErrorOn });
  }

  /** A volume that only this node can use. Returns the pod's reference to it. */
  claim(name: string, node: string, driver: Driver): object {
    const nodeSelectorTerms = [{ matchExpressions: [{ key: HOSTNAME, operator: 'In', values: [node] }] }];
    const source = driver === 'local-path' ? { local: { path: `/storage/${name}` } } : { csi: { driver } };
    const spec = {
      ...source,
      claimRef: { namespace: 'apps', name },
      nodeAffinity: { required: { nodeSelectorTerms } },
    };
    this.put('persistentvolumes', { metadata: { name: `pvc-${name}` }, spec, status: { phase: 'Bound' } });
    return { name: 'data', persistentVolumeClaim: { claimName: name } };
  }

  /** The next pod of a Deployment needs this long for its image. */
  slowDownNextPull(seconds: number): void {
    this.#nextPullSeconds = seconds;
  }

  /** A Deployment with one replica. With a `volume`, it cannot move. */
  deploy(app: string, first: string, { volume }: { volume?: Driver } = {}): void {
    const namespace = 'apps';
    const volumes = volume && [this.claim(app, first, volume)];
    if (volume === 'driver.longhorn.io') this.#longhornApps.push(app);
    const owner = (kind: string) => [{ apiVersion: 'apps/v1', kind, name: app, controller: true }];
    const metadata = { name: app, namespace };
    this.put('deployments.apps', { metadata, spec: { replicas: 1 } });
    this.put('replicasets.apps', {
      metadata: { ...metadata, ownerReferences: owner('Deployment') },
      spec: { replicas: 1 },
    });
    let readyAt: number | undefined = 0;
    let name = '';
    const put = (nodeName: string | undefined, status: object) =>
      putPod(this, name, {
        metadata: { namespace, labels: { app }, ownerReferences: owner('ReplicaSet') },
        spec: { nodeName, volumes },
        status,
      });
    const control = () => {
      // Kubernetes replaces the pod of a node that sleeps, unless its volume is there.
      if (!volume && this.#asleep.has(this.pod(name)?.spec.nodeName)) this.delete('pods', name, namespace);
      if (this.pod(name) === null) [name, readyAt] = [`${app}-${++this.#count}`, name === '' ? 0 : undefined];
      const candidates = volume ? [first] : [first, ...NODES];
      const node = this.pod(name)?.spec.nodeName ?? candidates.find((each) => this.#isSchedulable(each));
      if (node === undefined) return put(node, UNSCHEDULABLE);
      if (readyAt === undefined) [readyAt, this.#nextPullSeconds] = [this.seconds + this.#nextPullSeconds, 5];
      const isReady = this.seconds >= readyAt && !this.#asleep.has(node);
      put(node, isReady ? READY : { phase: 'Pending', ...waiting('ContainerCreating') });
    };
    this.#isUp[app] = () => this.isReady(name);
    this.controllers.push(control);
    control();
  }

  /** A database of CloudNativePG. Its operator moves the primary off a cordoned node if there is another instance. */
  database(app: string, ...nodes: readonly string[]): void {
    const ownerReferences = [{ apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', name: app, controller: true }];
    const names = nodes.map((_, index) => `${app}-${index + 1}`);
    const claims = names.map((name, index) => this.claim(name, nodes[index], 'local-path'));
    let [primary, settledAt] = [0, 0];
    const control = () => {
      const standby = names.findIndex((name, index) => this.isReady(name) && !this.isCordoned(nodes[index]));
      if (!this.isCordoned(nodes[primary])) settledAt = this.seconds;
      else if (standby >= 0 && this.seconds >= settledAt + this.operatorSeconds) primary = standby;
      for (const [index, name] of names.entries()) {
        const nodeName = this.pod(name)?.spec.nodeName ?? (this.isCordoned(nodes[index]) ? undefined : nodes[index]);
        const labels = { app, role: index === primary ? 'primary' : 'replica' };
        putPod(this, name, {
          metadata: { labels, ownerReferences, uid: this.pod(name)?.metadata.uid ?? `uid-${++this.#count}` },
          spec: { nodeName, volumes: [claims[index]] },
          status: nodeName === undefined ? UNSCHEDULABLE : READY,
        });
      }
      // The operator undoes any edit of its budget.
      this.put('poddisruptionbudgets.policy', {
        metadata: { name: `${app}-primary`, namespace: 'apps', ownerReferences },
        spec: { selector: { matchLabels: { app, role: 'primary' } } },
        status: { disruptionsAllowed: 0, expectedPods: 1, desiredHealthy: 1 },
      });
    };
    this.#isUp[app] = () => this.isReady(names[primary]);
    this.controllers.push(control);
    control();
  }

  /** Longhorn's instance manager. Its budget goes once the node is cordoned and has no attached volume or last replica. */
  instanceManager(node: string, hasLastReplica = false): void {
    const name = `instance-manager-${node}`;
    const ownerReferences = [{ apiVersion: 'longhorn.io/v1beta2', kind: 'InstanceManager', name, controller: true }];
    const control = () => {
      const metadata = { labels: { app: name }, ownerReferences, uid: `uid-${++this.#count}` };
      if (!this.isCordoned(node) && this.pod(name) === null)
        putPod(this, name, { metadata, spec: { nodeName: node }, status: READY });
      const isAttached = this.#longhornApps.some((app) => this.#isUp[app]());
      if (this.isCordoned(node) && !hasLastReplica && !isAttached)
        return this.delete('poddisruptionbudgets.policy', name, 'apps');
      this.put('poddisruptionbudgets.policy', {
        metadata: { name, namespace: 'apps' },
        spec: { selector: { matchLabels: { app: name } } },
        status: { disruptionsAllowed: 0, expectedPods: 1, desiredHealthy: 1 },
      });
    };
    this.controllers.push(control);
    control();
  }

  /** A runner pod of Actions Runner Controller, whose EphemeralRunner has a job. */
  runner(name: string, nodeName: string): void {
    const labels = { 'actions-ephemeral-runner': 'True' };
    putPod(this, name, { owner: 'EphemeralRunner', metadata: { labels }, spec: { nodeName }, status: READY });
    this.put('ephemeralrunners.actions.github.com', {
      metadata: { name, namespace: 'apps' },
      status: { runnerId: 1, jobId: 'a-job' },
    });
  }

  /** The options that connect a run to these pods. */
  get options(): JobOptions {
    return { prepare: (simulation) => this.#connect(simulation) };
  }

  /** The Node of a machine that is off is not Ready. */
  #follow({ machines }: State): void {
    for (const name of NODES) {
      const isUp = machines[name].at === 'up';
      if (isUp !== this.#asleep.has(name) || this.get('nodes', name) === null) continue;
      if (isUp) this.#asleep.delete(name);
      else this.#asleep.add(name);
      const node = this.get('nodes', name);
      const conditions = [{ type: 'Ready', status: isUp ? 'True' : 'Unknown' }];
      this.put('nodes', { ...node, status: { ...node.status, conditions } });
    }
  }

  #connect(simulation: Simulation): void {
    [this.isRunDead, this.duringRun] = [false, () => {}];
    this.#follow(simulation.state);
    const factory = vi.mocked(clusterModule.createClusterApi);
    const model = factory(undefined as never, undefined as never);
    const sleep = async (milliseconds: number) => {
      simulation.now += milliseconds;
      this.#follow(simulation.state);
      this.pass(milliseconds / 1000);
      this.duringRun();
    };
    factory.mockImplementation((_, options) => {
      const real = createClusterApi(this.kubectlOn, { ...options, sleep, clock: () => Date.now() });
      return {
        ...model,
        observeWorkloads: real.observeWorkloads,
        recordBaseline: real.recordBaseline,
        awaitBaseline: real.awaitBaseline,
        discardBaseline: real.discardBaseline,
        observeDamage: real.observeDamage,
        executeStep: async (...call) => {
          const { action, host } = call[1];
          this.#follow(simulation.state);
          this.pass(action === 'await-ready' ? 30 : 0);
          const result = ['drain', 'uncordon', 'await-workloads'].includes(action) && (await real.executeStep(...call));
          const outcome = result && !result.ok ? result : { ...result, ...(await model.executeStep(...call)) };
          // The run observes the model's Nodes, which have to show the baseline that the real step has left.
          const hasBaseline = 'fleet-role/ready-before' in (this.get('nodes', host)?.metadata.annotations ?? {});
          if (action === 'delete-node') this.delete('nodes', host);
          else simulation.state = withNode(simulation.state, host, { hasBaseline });
          return outcome;
        },
      };
    });
  }
}
