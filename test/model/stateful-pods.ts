import { putDrainPolicy, putLonghornVolume, putPod, READY, UNSCHEDULABLE } from '../adapters/kubernetes/objects.js';
import { minis } from '../docs/samples/operator.js';
import { FragilePods } from './fragile-pods.js';

// Adds workloads with data, and the operators of replicated storage: Longhorn as in longhorn-manager 1.13.1, and Rook.
// Each rebuild or recovery takes `operatorSeconds`, and `harm` records what no run may cause.

const NODES = minis(1, 2, 3, 4, 5);
const HOSTNAME = 'kubernetes.io/hostname';
const BUDGETS = 'poddisruptionbudgets.policy';
/** Longhorn's default for `replica-replenishment-wait-interval`. */
const REPLENISH_SECONDS = 600;
export const SAFE_TO_EVICT = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' };

interface AppOptions {
  readonly volumes?: readonly object[];
  readonly annotations?: object;
  /** A nodeSelector ties it to its first node. */
  readonly isPinned?: boolean;
  /** It needs this long to stop, which its grace period allows. */
  readonly stopSeconds?: number;
  readonly onStart?: (node: string) => void;
}

interface Replica {
  state: 'healthy' | 'failed' | 'building';
  since: number;
}

export const mounting = (path: string, type?: string) => ({ volumes: [{ name: 'files', hostPath: { path, type } }] });
const claim = (claimName: string) => ({ name: 'data', persistentVolumeClaim: { claimName } });

export class StatefulPods extends FragilePods {
  readonly harm = new Set<string>();
  drainPolicy = 'block-if-contains-last-replica';
  /** By claim, the replicas of each Longhorn volume by node, and how many it should have. */
  readonly #volumes = new Map<string, { replicas: Map<string, Replica>; wanted: number }>();
  readonly #whenStopped: ((node: string) => void)[] = [];

  protected override onNodeStopped(node: string): void {
    for (const listener of this.#whenStopped) listener(node);
  }

  nodeOf = (app: string): string | undefined => this.pod(`${app}-0`)?.spec.nodeName;
  #isUp = (app: string): boolean => this.isReady(`${app}-0`) && !this.pod(`${app}-0`).metadata.deletionTimestamp;

  /** A StatefulSet with one pod. */
  app(app: string, home: string, { volumes, annotations, isPinned, stopSeconds, onStart }: AppOptions = {}): void {
    const name = `${app}-0`;
    this.put('statefulsets.apps', { metadata: { name: app, namespace: 'apps' }, spec: { replicas: 1 } });
    const nodeSelector = isPinned ? { [HOSTNAME]: home } : undefined;
    const terminationGracePeriodSeconds = stopSeconds && stopSeconds + 60;
    let [generation, goneAt] = [0, Number.NaN];
    this.#whenStopped.push((node) => {
      if (this.nodeOf(app) === node && !this.#isUp(app)) this.harm.add(`${app} was killed within its grace period`);
    });
    this.keep(() => {
      if (!this.pod(name)?.metadata.deletionTimestamp) goneAt = this.seconds + stopSeconds;
      else if (this.seconds >= goneAt) this.delete('pods', name, 'apps');
      if (this.nodeOf(app) !== undefined) return;
      const nodeName = [home, ...(isPinned ? [] : NODES)].find((each) => this.schedulableNodes.includes(each));
      const metadata = { uid: `${name}-${++generation}`, annotations };
      const spec = { nodeName, volumes, nodeSelector, terminationGracePeriodSeconds };
      putPod(this, name, { owner: 'StatefulSet', metadata, spec, status: nodeName ? READY : UNSCHEDULABLE });
      if (nodeName !== undefined) onStart?.(nodeName);
    });
  }

  /** An application whose files are in a directory of `home`, which it mounts directly or through a claim. */
  withDirectory(app: string, home: string, { isClaimed = false, isPinned = false } = {}): void {
    const hostPath = { path: `/srv/${app}` };
    const spec = { hostPath, claimRef: { namespace: 'apps', name: app } };
    if (isClaimed) this.put('persistentvolumes', { metadata: { name: app }, spec, status: { phase: 'Bound' } });
    this.files.push({ node: home, path: hostPath.path, owner: app });
    const onStart = (node: string) => node === home || this.lost.add(app);
    this.app(app, home, { volumes: [isClaimed ? claim(app) : { name: 'data', hostPath }], isPinned, onStart });
  }

  /** An application on the first of these nodes, whose Longhorn volume has a replica on each. */
  onLonghorn(app: string, ...nodes: readonly string[]): void {
    const replicas = new Map(nodes.map((node) => [node, { state: 'healthy', since: 0 } as Replica]));
    this.#volumes.set(app, { replicas, wanted: nodes.length });
    const spec = { csi: { driver: 'driver.longhorn.io' }, claimRef: { namespace: 'apps', name: app } };
    this.put('persistentvolumes', { metadata: { name: `pvc-${app}` }, spec, status: { phase: 'Bound' } });
    this.app(app, nodes[0], { volumes: [claim(app)] });
    if (this.#volumes.size === 1) this.#installLonghorn();
    this.pass(0);
  }

  #installLonghorn(): void {
    const managerOf = (node: string) => `instance-manager-${node}`;
    let generation = 0;
    this.#whenStopped.push((node) => this.delete('pods', managerOf(node), 'apps'));
    this.keep(() => {
      putDrainPolicy(this, this.drainPolicy);
      for (const node of this.schedulableNodes.filter((each) => this.pod(managerOf(each)) === null)) {
        const name = managerOf(node);
        const owner = { apiVersion: 'longhorn.io/v1beta2', kind: 'InstanceManager', name, controller: true };
        const metadata = { uid: `${name}-${++generation}`, labels: { app: name }, ownerReferences: [owner] };
        putPod(this, name, { metadata, spec: { nodeName: node }, status: READY });
      }
      for (const app of this.#volumes.keys()) this.#reconcileVolume(app, (node) => this.pod(managerOf(node)) !== null);
      for (const node of NODES) {
        const isAttached = [...this.#volumes.keys()].some((app) => this.nodeOf(app) === node);
        const hasLast = [...this.#volumes.keys()].some((app) => String(this.#healthyNodes(app)) === node);
        const isOpen = this.isCordoned(node) && !isAttached && (!hasLast || this.drainPolicy === 'always-allow');
        if (isOpen) this.delete(BUDGETS, managerOf(node), 'apps');
        else this.#putBudget(managerOf(node), { app: managerOf(node) }, { minAvailable: 1 }, 1);
      }
    });
  }

  #healthyNodes(app: string): readonly string[] {
    return [...this.#volumes.get(app).replicas].flatMap(([node, { state }]) => (state === 'healthy' ? node : []));
  }

  #reconcileVolume(app: string, hasManager: (node: string) => boolean): void {
    const { replicas, wanted } = this.#volumes.get(app);
    const set = (node: string, state: Replica['state']) => replicas.set(node, { state, since: this.seconds });
    for (const [node, { state, since }] of replicas) {
      // A failed replica is reused some time after its node is back.
      if (!hasManager(node) && state !== 'failed') set(node, 'failed');
      else if (state === 'failed' && hasManager(node) && this.seconds >= since + 90) set(node, 'building');
      else if (state === 'building' && this.seconds >= since + this.operatorSeconds) set(node, 'healthy');
    }
    const healthy = this.#healthyNodes(app);
    if (healthy.length < Math.max(1, wanted - 1)) this.harm.add(`${app} had ${healthy.length} of ${wanted} replicas`);

    const states = [...replicas.values()];
    const isMoving = (node: string) => this.drainPolicy.startsWith('block-for-eviction') && this.isCordoned(node);
    const isOverdue = states.some(({ state, since }) => state === 'failed' && this.seconds > since + REPLENISH_SECONDS);
    const needsReplica = (isOverdue && healthy.length < wanted) || (healthy.length === 1 && isMoving(healthy[0]));
    const isBuilding = states.some(({ state }) => state === 'building');
    const spare = this.schedulableNodes.find((node) => !replicas.has(node));
    if (needsReplica && !isBuilding && spare !== undefined) set(spare, 'building');
    const isSurplus = (node: string) => healthy.filter((other) => other !== node).length >= wanted;
    const surplus = [...replicas.keys()].find((node) => this.isCordoned(node) && isSurplus(node));
    replicas.delete(surplus);

    const byNode = Object.fromEntries(NODES.map((node) => [node, replicas.get(node)?.state]));
    const hasNoRoom = needsReplica && !isBuilding && spare === undefined;
    putLonghornVolume(this, app, byNode, {
      attachedTo: this.nodeOf(app),
      isDegraded: healthy.length < wanted,
      hasNoRoom,
    });
  }

  /**
   * Rook with a disk on each of these nodes. One disk may be down. From then until Ceph has recovered, the operator
   * replaces that budget with one for each other node, which allows nothing.
   */
  ceph(...nodes: readonly string[]): void {
    const owners = [{ apiVersion: 'ceph.rook.io/v1', kind: 'CephCluster', name: 'ceph', controller: true }];
    const logs = { name: 'log', hostPath: { path: '/var/lib/rook/rook-ceph/log' } };
    this.app('mgr', nodes[0], { volumes: [logs] });
    const csiLogs = { name: 'log', hostPath: { path: '/var/lib/cephcsi/rook-ceph.rbd.csi.ceph.com-ctrlplugin' } };
    this.app('ctrlplugin', nodes.at(-1), { volumes: [csiLogs] });
    for (const node of nodes) this.app(`osd-${node}`, node, { isPinned: true, volumes: [logs] });
    let [recovering, cleanAt] = ['', 0];
    const takeDown = (node: string) => {
      if (this.seconds < cleanAt && node !== recovering) this.harm.add('Ceph had two disks down');
      [recovering, cleanAt] = [node, this.seconds + this.operatorSeconds + 1];
    };
    this.#whenStopped.push((node) => nodes.includes(node) && takeDown(node));
    this.keep(() => {
      for (const node of nodes) if (!this.#isUp(`osd-${node}`)) takeDown(node);
      for (const node of nodes) {
        const maxUnavailable = this.seconds < cleanAt && node !== recovering ? 0 : 1;
        this.#putBudget(`osd-${node}`, { app: `osd-${node}` }, { maxUnavailable }, 1 - maxUnavailable, owners);
      }
    });
  }

  /** The budget of one ready pod. */
  #putBudget(name: string, matchLabels: object, limit: object, desiredHealthy: number, ownerReferences?: object): void {
    this.put(BUDGETS, {
      metadata: { name, namespace: 'apps', ownerReferences },
      spec: { selector: { matchLabels }, ...limit },
      status: { expectedPods: 1, currentHealthy: 1, desiredHealthy, disruptionsAllowed: 1 - desiredHealthy },
    });
  }
}
