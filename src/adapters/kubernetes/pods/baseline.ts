// Records how ready a node's workloads are before its drain (the baseline), and waits afterwards until they are as
// ready again. If a Deployment had two ready pods, one of them on the node, the wait ends when it has two once more.
//
// The baseline is an annotation of the Node, so that a run that resumes an interrupted one still waits for it.

import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type Known, known, valueOr } from '#core/state/observed/known.js';
import {
  type Baseline,
  computeBaseline,
  describeShortfall,
  findShortfalls,
  isSystemDeployment,
  type PodSnapshot,
  type ReplicaSet,
  type WorkloadWait,
} from '#core/state/pods/baseline.js';
import { hasServerLabel } from '#core/state/pods/node-changes.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { despiteOutage } from '../kubectl/api-outage.js';
import type { Servers } from '../kubectl/failover.js';
import type { KubectlResult } from '../kubectl/kubectl.js';
import { poll } from '../kubectl/poll.js';
import { combine, type Query, query, runQuery } from '../kubectl/query.js';
import { selectNode } from '../kubectl/table.js';
import { BASELINE, BEFORE_RESTART, CLEAR_RESTART_ANNOTATIONS, parseBaseline } from '../nodes/annotations.js';
import { annotateNode } from '../nodes/patch-node.js';
import type { ClusterStep, StepOptions } from '../options.js';
import { readDesiredReplicas } from './desired-replicas.js';
import { NAME_FIELDS, NODES, parseController, podQuery, runnerQuery } from './workloads.js';

const PODS = podQuery();
const REPLICA_SETS = query(
  ['replicasets.apps', '--all-namespaces'],
  { ...NAME_FIELDS, owners: '.metadata.ownerReferences', replicas: '.spec.replicas' },
  ({ owners, replicas, ...name }): ReplicaSet => ({
    ...name,
    controller: parseController(owners),
    replicas: Number(replicas),
  }),
);
/** The ReplicaSets are listed too, because they link a pod to its Deployment. */
const PODS_AND_NODES = combine({ Pod: PODS, ReplicaSet: REPLICA_SETS, Node: NODES });

function parsePodsAndNodes(result: KubectlResult | undefined): Known<PodSnapshot> {
  const pods = PODS.parse(PODS_AND_NODES.resultFor('Pod', result));
  const replicaSets = REPLICA_SETS.parse(PODS_AND_NODES.resultFor('ReplicaSet', result));
  const nodes = NODES.parse(PODS_AND_NODES.resultFor('Node', result));
  if (pods.kind === 'unknown') return pods;
  if (replicaSets.kind === 'unknown') return replicaSets;
  if (nodes.kind === 'unknown') return nodes;
  return known({ pods: pods.value, replicaSets: replicaSets.value, nodes: nodes.value });
}

/**
 * The stored baseline, or null if the node has no unfinished restart. A node without workloads has no baseline
 * annotation. If it has `BEFORE_RESTART`, its baseline counts as empty, so that `awaitWorkloads` removes that.
 */
function baselineQuery(node: string): Query<Baseline | null> {
  const fields = {
    name: '.metadata.name',
    baseline: `.metadata.annotations.${BASELINE}`,
    before: `.metadata.annotations.${BEFORE_RESTART}`,
  };
  return query(
    selectNode(node),
    fields,
    ({ baseline, before }) => parseBaseline(baseline) ?? (before === '' ? null : {}),
  );
}

/** Null finishes the node's restart, by deleting the baseline and the other annotations that belong to it. */
function storeBaseline(servers: Servers, node: string, baseline: Baseline | null): Promise<StepResult> {
  const annotations = baseline === null ? CLEAR_RESTART_ANNOTATIONS : { [BASELINE]: JSON.stringify(baseline) };
  return annotateNode(servers, node, annotations);
}

/**
 * Stores how ready the node's workloads are, unless it has none. A starting server can replace kube-system pods on any
 * node, so its baseline covers those too. `becomesServer` asks for that on an agent that is about to be promoted.
 */
export async function recordBaseline(
  servers: Servers,
  node: string,
  options: StepOptions,
  becomesServer = false,
): Promise<StepResult> {
  const stored = baselineQuery(node);
  const selected = runnerQuery(options.runnerSelector);
  const result = await despiteOutage(options, async () => {
    const results = await servers.run([stored, PODS_AND_NODES, selected]);
    const earlier = stored.parse(results[0]);
    const snapshot = parsePodsAndNodes(results[1]);
    if (earlier.kind === 'unknown') return failed(earlier.why);
    if (snapshot.kind === 'unknown') return failed(snapshot.why);
    const startsServer =
      becomesServer || snapshot.value.nodes.some(({ name, labels }) => name === node && hasServerLabel(labels));
    // Only a drain that waits for runners requires a valid selector.
    const runners = valueOr(selected.parse(results[2]), []);
    // Pods may have been evicted or have failed since an earlier count, so the new baseline never lowers one.
    const floor = { ...Object.fromEntries(options.recovered), ...earlier.value[0] };
    const baseline = computeBaseline(snapshot.value, { node, startsServer, runners }, floor);
    return Object.keys(baseline).length === 0 ? OK : storeBaseline(servers, node, baseline);
  });
  return result.ok ? OK : failed(`Could not record which workloads of ${node} are ready: ${result.reason}.`);
}

/**
 * Waits until the node's workloads are as ready as its baseline says, and then deletes the baseline. After a failure,
 * and while the node is taken out, the baseline stays so that a later run waits for the same workloads.
 */
export async function awaitWorkloads(
  servers: Servers,
  node: string,
  { ifUnready, acceptsStranded, takenOut, staysCordoned }: ClusterStep & { readonly action: 'await-workloads' },
  options: StepOptions,
): Promise<StepResult> {
  const skips = {
    skipsPodsNotAdmitted: acceptsStranded ?? ifUnready === 'warns',
    skipsRejected: takenOut !== undefined,
    staysCordoned: staysCordoned ?? takenOut === 'this',
  };
  // Undefined until the Node has been read, and null if it has no baseline.
  let baseline: Baseline | null | undefined;
  const result = await poll(options.stepTimeoutSeconds, options, async () => {
    if (baseline === undefined) {
      const stored = await runQuery(servers, baselineQuery(node));
      if (stored.kind === 'unknown') return failed(`Could not read the Node ${node}: ${stored.why}`);
      baseline = stored.value[0] ?? null;
    }
    if (baseline === null || ifUnready === 'skips') return OK;
    const unready = await describeUnreadyWorkloads(servers, node, baseline, skips);
    if (unready.kind === 'unknown') return failed(`Could not list the pods: ${unready.why}`);
    if (unready.value.length === 0) return OK;
    options.progress(`Waiting for ${listObjects(unready.value)}.`);
    return failed(`These workloads are less ready than before ${node} was changed: ${listObjects(unready.value)}`);
  });

  // The next node's baseline starts from the kube-system Deployments that this wait has seen ready.
  options.recovered.clear();
  if (result.ok && ifUnready === 'fails') {
    for (const [key, count] of Object.entries(baseline ?? {}))
      if (isSystemDeployment(key)) options.recovered.set(key, count);
  }

  const isRestartFinished = result.ok || (ifUnready === 'warns' && result.hasTimedOut);
  if (!baseline || !isRestartFinished || takenOut === 'this') return result;
  const removed = await despiteOutage(options, () => storeBaseline(servers, node, null));
  return removed.ok ? result : removed;
}

/** Describes each workload that has fewer ready pods than in the baseline, unless it no longer wants that many. */
async function describeUnreadyWorkloads(
  servers: Servers,
  node: string,
  baseline: Baseline,
  skips: Pick<WorkloadWait, 'skipsPodsNotAdmitted' | 'skipsRejected' | 'staysCordoned'>,
): Promise<Known<readonly string[]>> {
  const snapshot = parsePodsAndNodes((await servers.run([PODS_AND_NODES]))[0]);
  if (snapshot.kind === 'unknown') return snapshot;
  const wait = { ...snapshot.value, node, ...skips };
  const workloads = await readDesiredReplicas(servers, findShortfalls(baseline, node, snapshot.value));
  const descriptions = workloads.flatMap(([workload, desired]) => {
    if (desired.kind === 'unknown') return `${workload.key} (it could not be read: ${desired.why})`;
    return describeShortfall(workload, desired.value, wait) ?? [];
  });
  return known(descriptions);
}
