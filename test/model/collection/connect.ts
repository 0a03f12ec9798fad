import { vi } from 'vitest';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import { known, valueOr } from '#core/state/observed/known.js';
import type { Simulation } from '../clients.js';
import { type Cluster, EPOCH } from './cluster.js';
import { Lease } from './lease.js';

// Connects a run to the in-memory API. The lock, preflight, drains, the edits of a Node and the wait for workloads
// then run their production code, and the collection's programs act whenever the run waits.

const { createClusterApi } = clusterModule;
const STEP_SECONDS = 2;

/** The steps that concern k3s and etcd, which only the model has. */
const MODEL_STEPS = ['settle', 'await-voter', 'await-ready', 'remove-member', 'cancel-removal', 'confirm-removed'];
/** What k3s and etcd report of a Node. Every other field of an observation comes from the in-memory API. */
const MODEL_FIELDS = ['addresses', 'address', 'version', 'removalRequested', 'previouslyRemoved', 'hasServerMetadata'];

/** `onLocked` is called when the run has acquired the lock. */
export function connect(cluster: Cluster, simulation: Simulation, onLocked: () => void): void {
  Object.defineProperties(simulation, {
    now: {
      get: () => Math.round((cluster.now - EPOCH) * 1000),
      set: (milliseconds) => cluster.pass((milliseconds - simulation.now) / 1000),
    },
    state: {
      get: () => cluster.state,
      set: (state) => {
        cluster.state = state;
      },
    },
  });
  const factory = vi.mocked(clusterModule.createClusterApi);
  const model = factory(undefined as never, undefined as never);
  const sleep = async (milliseconds: number) => cluster.pass(milliseconds / 1000);
  factory.mockImplementation((_, options) => {
    const real = createClusterApi(cluster.kubectlOn, { ...options, sleep, clock: () => Date.now() });
    const { observeWorkloads, observeDamage, recordBaseline, awaitBaseline, discardBaseline, lockState, lockLoss } =
      real;
    return {
      ...model,
      observeWorkloads,
      observeDamage,
      recordBaseline,
      awaitBaseline,
      discardBaseline,
      lockState,
      lockLoss,
      async acquire(...call) {
        const result = await real.acquire(...call);
        if (result.kind !== 'held') return result;
        cluster.renewingHolder = new Lease(cluster).holder;
        onLocked();
        return result;
      },
      async observe(host, topics) {
        const server = await model.observe(host, topics);
        if (server.nodes.kind === 'unknown') return server;
        const stored = valueOr((await real.observe(host, ['nodes'])).nodes, null);
        const nodes = [...server.nodes.value].map(([name, node]) => {
          const fromModel = Object.fromEntries(MODEL_FIELDS.map((field) => [field, node[field]]));
          return [name, { ...stored.get(name), ...fromModel }] as const;
        });
        return { ...server, nodes: known(new Map(nodes)) };
      },
      async executeStep(through, step, node, voters) {
        const { action, host } = step;
        cluster.pass(STEP_SECONDS);
        const result = MODEL_STEPS.includes(action) ? undefined : await real.executeStep(through, step, node, voters);
        if (result?.ok === false) return result;
        // The model's API servers have no route to a kubelet.
        const modelled = action === 'await-ready' ? { ...step, reachesKubelet: false } : step;
        const outcome = { ...result, ...(await model.executeStep(through, modelled, node, voters)) };
        if (outcome.ok && action === 'await-ready') cluster.passUntil(() => cluster.isReady(host));
        return outcome;
      },
    };
  });
}
