import { vi } from 'vitest';
import * as hostsModule from '#adapters/hosts/hosts.js';
import { known } from '#core/state/observed/known.js';
import { UNAFFECTED_STORAGE } from '#core/state/volumes.js';
import { CRASHING, putPod, READY, startedAgo } from '../adapters/kubernetes/objects.js';
import type { JobOptions } from '../docs/on-github.js';
import type { Stored } from '../helpers/kubectl.js';
import type { Simulation } from './clients.js';
import { Pods } from './pods.js';

// Adds the pods and files that nothing recreates, and records which of them a run destroys. What a step does to a pod
// that is still on its node follows a real kubelet, as test/e2e/recreate.e2e.ts observes it.

const HOSTNAME = 'kubernetes.io/hostname';
const withHostPath = (path: string) => ({ volumes: [{ name: 'files', hostPath: { path } }] });

export class FragilePods extends Pods {
  /** The names of the pods whose work has been destroyed, and those of the files' owners. */
  readonly lost = new Set<string>();
  /** The operator's command reboots each host, or recreates its container. */
  commandReboots = false;
  /** The pods that nothing would bring back, or that have unfinished work. */
  readonly #precious = new Set<string>();
  /** The directories that have data. On a Mac, they are in no mount of the container. */
  protected readonly files: { node: string; path: string; owner: string }[] = [];

  protected keep(control: () => void): void {
    this.controllers.push(control);
    control();
  }

  bare(name: string, nodeName: string, restartPolicy = 'Always'): void {
    putPod(this, name, { owner: null, spec: { nodeName, restartPolicy }, status: READY });
    this.#precious.add(name);
  }

  /** As `kubectl debug node/NAME` leaves it. */
  debugger(name: string, nodeName: string, phase: 'Running' | 'Succeeded'): void {
    putPod(this, name, {
      owner: null,
      spec: { nodeName, restartPolicy: 'Never', ...withHostPath('/') },
      status: { phase },
    });
    if (phase === 'Running') this.#precious.add(name);
  }

  /** A Job's pod that has run for `age` seconds, and succeeds after `seconds` more. */
  job(name: string, nodeName: string, seconds: number, { age = 0, namespace = 'apps' } = {}): void {
    const [startedAt, endsAt] = [this.seconds - age, this.seconds + seconds];
    putPod(this, name, { owner: 'Job', metadata: { namespace }, spec: { nodeName, restartPolicy: 'Never' } });
    this.#precious.add(name);
    const control = () => {
      const pod = this.get('pods', name, namespace);
      if (pod?.status.phase === 'Running' && this.seconds < endsAt) {
        // Each run has a clock of its own.
        this.put('pods', { ...pod, status: { phase: 'Running', ...READY, ...startedAgo(this.seconds - startedAt) } });
        return;
      }
      if (pod?.status.phase === 'Running') this.#precious.delete(name);
      if (pod !== null) this.delete('pods', name, namespace);
      this.controllers.splice(this.controllers.indexOf(control), 1);
    };
    this.keep(control);
  }

  /** Every minute, `start` gets a name and a node that the scheduler may choose. */
  #everyMinute(prefix: string, start: (name: string, node: string) => void): void {
    let last: number | undefined;
    this.keep(() => {
      const minute = Math.floor(this.seconds / 60);
      const nodes = this.schedulableNodes;
      if (minute === last || nodes.length === 0) return;
      last = minute;
      start(`${prefix}-${minute}`, nodes[minute % nodes.length]);
    });
  }

  cronJob(name: string): void {
    this.#everyMinute(name, (pod, node) => this.job(pod, node, 45));
  }

  /** The local-path provisioner deletes a runner's volume with a pod that has no controller. There is always one. */
  volumeHelpers(): void {
    let last = '';
    this.#everyMinute('helper-pod-delete-pvc', (name, nodeName) => {
      this.delete('pods', last, 'kube-system');
      last = name;
      const spec = { nodeName, restartPolicy: 'Never', ...withHostPath('/var/lib/rancher/k3s/storage') };
      putPod(this, name, { owner: null, metadata: { namespace: 'kube-system' }, spec });
    });
  }

  /** A runner whose job ends after so many seconds, with a workflow pod and a cache on its node. */
  busyRunner(name: string, nodeName: string, seconds: number): void {
    const [endsAt, workflow] = [this.seconds + seconds, `${name}-workflow`];
    this.runner(name, nodeName);
    const spec = { nodeName, restartPolicy: 'Never', ...withHostPath('/srv/cache') };
    putPod(this, workflow, { owner: null, metadata: { labels: { 'runner-pod': name } }, spec });
    for (const each of [name, workflow]) this.#precious.add(each);
    this.keep(() => {
      for (const each of this.seconds < endsAt ? [] : [name, workflow]) {
        if (this.pod(each) !== null) this.#precious.delete(each);
        this.delete('pods', each, 'apps');
      }
    });
  }

  /** A pod that its controller creates again whenever it is missing, on any schedulable node. */
  replaced(name: string, first: string, owner: object, { spec = {}, status = READY } = {}): void {
    let generation = 0;
    this.keep(() => {
      const nodeName = [first, ...this.schedulableNodes].find((each) => this.schedulableNodes.includes(each));
      if (this.pod(name) !== null || nodeName === undefined) return;
      const metadata = { uid: `${name}-${++generation}`, ownerReferences: [{ name, controller: true, ...owner }] };
      putPod(this, name, { metadata, spec: { nodeName, ...spec }, status });
    });
  }

  /** The only replica of a workload, and its budget with the status that Kubernetes 1.34 gives it. */
  guarded(name: string, node: string, kind: 'strict' | 'relaxed' | 'crashing' | 'unevaluable'): void {
    if (kind === 'strict' || kind === 'relaxed') this.deploy(name, node);
    else if (kind === 'crashing') this.replaced(name, node, { kind: 'ReplicaSet' }, { status: CRASHING });
    else this.replaced(name, node, { apiVersion: 'example.org/v1', kind: 'Cluster' });
    const failure = { type: 'DisruptionAllowed', reason: 'SyncFailed', message: 'it has no scale subresource' };
    const status = {
      strict: { expectedPods: 1, desiredHealthy: 1, currentHealthy: 1, disruptionsAllowed: 0 },
      relaxed: { expectedPods: 1, desiredHealthy: 0, currentHealthy: 1, disruptionsAllowed: 1 },
      crashing: { expectedPods: 1, desiredHealthy: 0, currentHealthy: 0, disruptionsAllowed: 0 },
      unevaluable: {
        expectedPods: 0,
        desiredHealthy: 0,
        currentHealthy: 0,
        disruptionsAllowed: 0,
        conditions: [failure],
      },
    }[kind];
    const limit = kind === 'strict' ? { minAvailable: 1 } : { maxUnavailable: 1 };
    const spec = { selector: { matchLabels: { app: name } }, ...limit };
    this.keep(() =>
      this.put('poddisruptionbudgets.policy', { metadata: { name, namespace: 'apps' }, spec, status: { ...status } }),
    );
  }

  /** A pod with files in a `hostPath`. Those of a DaemonSet are a cache, and a CronJob's pod has finished. */
  withFiles(name: string, node: string, kind: 'Cluster' | 'DaemonSet' | 'Job'): void {
    const [path, status] = [`/srv/${name}`, kind === 'Job' ? { phase: 'Succeeded' } : READY];
    const owner = { apiVersion: kind === 'Cluster' ? 'example.org/v1' : undefined, kind };
    if (kind === 'DaemonSet')
      this.put('daemonsets.apps', { metadata: { name, namespace: 'apps' }, status: { desiredNumberScheduled: 1 } });
    this.replaced(name, node, owner, { spec: withHostPath(path), status });
    if (kind !== 'DaemonSet') this.files.push({ node, path, owner: name });
  }

  retainedVolume(name: string, node: string): void {
    const path = `/srv/${name}`;
    const nodeSelectorTerms = [{ matchExpressions: [{ key: HOSTNAME, operator: 'In', values: [node] }] }];
    const spec = {
      local: { path },
      persistentVolumeReclaimPolicy: 'Retain',
      nodeAffinity: { required: { nodeSelectorTerms } },
    };
    this.put('persistentvolumes', { metadata: { name }, spec, status: { phase: 'Released' } });
    this.files.push({ node, path, owner: name });
  }

  /** Ends the node's pods, apart from those that `survives` selects. */
  #endPods(node: string, survives = (_: Stored) => false): void {
    for (const name of this.#precious) {
      const pod = this.pod(name) ?? this.get('pods', name, 'kube-system');
      if (pod?.spec.nodeName === node && !survives(pod)) this.delete('pods', name, pod.metadata.namespace);
    }
  }

  /** Every pod that is still on the node has been killed. */
  protected onNodeStopped(_node: string): void {}

  #endFiles(node: string): void {
    for (const { owner } of this.files.filter((each) => each.node === node)) this.lost.add(owner);
  }

  #suffer({ action, host, isIdle, backsUp }, isContainer: boolean): void {
    const stops = action === 'stop-service' && !isIdle;
    const restarts = action === 'restart-service' || (stops && backsUp);
    const reboots = action === 'await-ready' && this.commandReboots;
    if (reboots || (restarts && isContainer))
      this.#endPods(host, ({ metadata, spec }) => !metadata.ownerReferences && spec.restartPolicy !== 'Never');
    if ((stops && !backsUp) || action === 'take-out') this.#endPods(host);
    if (stops || reboots || (restarts && isContainer) || action === 'take-out') this.onNodeStopped(host);
    if (action === 'delete-node' || (isContainer && (stops || restarts || reboots))) this.#endFiles(host);
    this.pass(0);
  }

  override pass(seconds: number): void {
    for (const name of this.#precious) {
      if ((this.pod(name) ?? this.get('pods', name, 'kube-system')) !== null) continue;
      this.lost.add(name);
      this.#precious.delete(name);
    }
    super.pass(seconds);
  }

  override get options(): JobOptions {
    const { prepare } = super.options;
    return {
      prepare: (simulation) => {
        prepare(simulation);
        this.#connectStorage(simulation);
        this.pass(0);
      },
      beforeStep: (state, step) => {
        this.#suffer(step, !state.machines[step.host].systemd);
        return state;
      },
    };
  }

  #connectStorage(simulation: Simulation): void {
    const factory = vi.mocked(hostsModule.createHosts);
    const hosts = factory();
    factory.mockReturnValue({
      ...hosts,
      async observe(host) {
        const [observed, { systemd, data }] = [await hosts.observe(host), simulation.state.machines[host.name]];
        const storage = { holder: data === null ? 'agent' : 'server', isSeparate: false, phase: null };
        return systemd || observed.kind !== 'reached' ? observed : { ...observed, storage };
      },
      inspectStorage: async ({ name }, { paths }) => {
        const isElsewhere = (path: string) => this.files.some((each) => each.path === path && each.node !== name);
        // The model's local-path volumes are in /storage, which both services mount.
        const lostPaths = paths
          .filter((path) => !path.startsWith('/storage/'))
          .map((path) => ({ path, isEmpty: isElsewhere(path) }));
        return known({ ...UNAFFECTED_STORAGE, lostPaths });
      },
    });
  }
}
