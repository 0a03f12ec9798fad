// A restart or an upgrade goes on watching the pods of the nodes that it has finished. The wait for each later node's
// workloads fails if those pods have failed since.
//
// A running pod stays ready for some time after a release has broken its network, until its probe has failed often
// enough. For example, the DaemonSet pod on n2 is ready when the Node of n2 is back, and fails 45 seconds later. So a
// new release also gets a *trial*: a minute in which the pods must stay ready.
//
// These pods are checked only while every node is in service. During a drain, one of them may be unready merely because
// its database is on the drained node.

import { type Baseline, countReady, groupPodsByWorkload, type PodSnapshot } from './baseline.js';
import { hasServerLabel } from './node-changes.js';
import { describeUnready, isEvictable, listObjects, type Pod } from './workloads.js';

/** Pods by `KIND NAMESPACE/NAME on NODE`. A baseline can hold counts under the same keys. */
type PodsOnNodes = ReadonlyMap<string, readonly Pod[]>;

export const workloadOf = (key: string): string => key.replace(/ on .*/, '');

/** A node that has gone to sleep is left out. */
export function groupPodsOnNodes(snapshot: PodSnapshot, nodes: readonly string[]): PodsOnNodes {
  const wanted = new Set(nodes);
  const awake = new Set(snapshot.nodes.flatMap(({ name, ready }) => (ready && wanted.has(name) ? name : [])));
  const groups = [...groupPodsByWorkload(snapshot, '')].flatMap(([key, pods]) => {
    const counted = pods.filter(({ node }) => awake.has(node));
    return [...Map.groupBy(counted, ({ node }) => `${workloadOf(key)} on ${node}`)];
  });
  return new Map(groups);
}

/** The ready pods of the workloads that `known` has a key for. Any other workload was never seen to work. */
export function countReadyOnNodes(groups: PodsOnNodes, known: Baseline): Baseline {
  const workloads = new Set(Object.keys(known).map(workloadOf));
  const counts = [...groups].map(([key, pods]) => [key, countReady(pods)] as const);
  return Object.fromEntries(counts.filter(([key, count]) => count > 0 && workloads.has(workloadOf(key))));
}

/** A workload's pods on one finished node, which were ready and have failed. */
interface FailedPods {
  readonly key: string;
  /** How many were ready. */
  readonly before: number;
  readonly example: Pod;
}

/** The workloads whose pods on a `finished` node were ready in `seen`, and are still there but no longer ready. */
export function findFailedPods(
  snapshot: PodSnapshot,
  finished: readonly string[],
  seen: Baseline,
): readonly FailedPods[] {
  if (finished.length === 0) return [];
  // An application may be unready because its database is on a sleeping laptop. Only a shared namespace hints at that.
  const asleep = snapshot.nodes.flatMap(({ name, ready }) => (ready ? [] : name));
  const databases = snapshot.pods.filter(({ node, claims }) => claims.length > 0 && asleep.includes(node));
  const mayWait = (pod: Pod): boolean => isEvictable(pod) && databases.some((each) => each.namespace === pod.namespace);
  return [...groupPodsOnNodes(snapshot, finished)].flatMap(([key, pods]) => {
    const [before = 0, example] = [seen[key], pods.find(({ ready }) => !ready)];
    if (example === undefined || countReady(pods) >= before || mayWait(example)) return [];
    return { key, before, example };
  });
}

/** Names each workload once. `shortfalls` describe those that have not reached the baseline of the node in progress. */
export function describeFailures(failed: readonly FailedPods[], shortfalls: readonly string[]): readonly string[] {
  const byWorkload = Map.groupBy(failed, ({ key }) => workloadOf(key));
  const own = [...byWorkload].map(
    ([name, all]) => `${name} (${listObjects(all.map(({ example }) => describeUnready(example)))})`,
  );
  return [...own, ...shortfalls.filter((text) => !byWorkload.has(text.split(' ', 2).join(' ')))];
}

/**
 * The trials that are due after `node` has got a new release, unless the run has held them already. The first server
 * and the first agent each get one. A drained node has few pods, so the first pods that move to one get another.
 */
export function listTrials(
  groups: PodsOnNodes,
  seen: Baseline,
  node: string,
  { nodes }: PodSnapshot,
): readonly string[] {
  const servers = new Set(nodes.flatMap(({ name, labels }) => (hasServerLabel(labels) ? name : [])));
  const roleOf = (name: string): string => (servers.has(name) ? 'server' : 'agent');
  const arrived = Object.keys(countReadyOnNodes(groups, seen)).flatMap((key) =>
    key in seen ? [] : (groups.get(key) ?? []),
  );
  const moved = arrived.filter((pod) => isEvictable(pod) && pod.node !== node);
  return [roleOf(node), ...moved.map((pod) => `moved to ${roleOf(pod.node)}`)];
}
