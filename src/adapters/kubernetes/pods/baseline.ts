// Records how ready a node's workloads are before its drain (the baseline). await-workloads.ts compares them with it.
//
// The baseline is an annotation of the Node, so that a run that resumes an interrupted one still waits for it.

import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type Known, known, valueOr } from '#core/state/observed/known.js';
import { type Baseline, computeBaseline, type PodSnapshot, type ReplicaSet } from '#core/state/pods/baseline.js';
import { hasServerLabel } from '#core/state/pods/node-changes.js';
import { despiteOutage } from '../kubectl/api-outage.js';
import type { Servers } from '../kubectl/failover.js';
import type { KubectlResult } from '../kubectl/kubectl.js';
import { combine, type Query, query } from '../kubectl/query.js';
import { annotationField, selectNode } from '../kubectl/table.js';
import { BASELINE, BEFORE_RESTART, CLEAR_RESTART_ANNOTATIONS, parseBaseline } from '../nodes/annotations.js';
import { annotateNode } from '../nodes/patch-node.js';
import type { StepOptions } from '../options.js';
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
  const lists = PODS_AND_NODES.parse(result);
  if (lists.kind === 'unknown') return lists;
  const { Pod: pods, ReplicaSet: replicaSets, Node: nodes } = lists.value;
  return known({ pods, replicaSets, nodes });
}

export async function readPods(servers: Servers): Promise<Known<PodSnapshot>> {
  return parsePodsAndNodes((await servers.run([PODS_AND_NODES]))[0]);
}

/**
 * The stored baseline, or null if the node has no unfinished restart. A node without workloads has no baseline
 * annotation. If it has `BEFORE_RESTART`, its baseline counts as empty, so that `awaitWorkloads` removes that.
 */
export function baselineQuery(node: string): Query<Baseline | null> {
  const fields = {
    name: '.metadata.name',
    baseline: annotationField(BASELINE),
    before: annotationField(BEFORE_RESTART),
  };
  return query(
    selectNode(node),
    fields,
    ({ baseline, before }) => parseBaseline(baseline) ?? (before === '' ? null : {}),
  );
}

/** Null finishes the node's restart, by deleting the baseline and the other annotations that belong to it. */
export function storeBaseline(servers: Servers, node: string, baseline: Baseline | null): Promise<StepResult> {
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
    const baseline = computeBaseline(snapshot.value, { node, startsServer, runners, now: options.clock() }, floor);
    return Object.keys(baseline).length === 0 ? OK : storeBaseline(servers, node, baseline);
  });
  return result.ok ? OK : failed(`Could not record which workloads of ${node} are ready: ${result.reason}.`);
}
