import type { Shortfall } from '#core/operations/shortfall.js';
import { leavesNodeOut, type WaitRules } from '#core/operations/step.js';
import { type Known, known } from '../observed/known.js';
import {
  type Baseline,
  type Expectation,
  isAsleep,
  isStranded,
  listExpectations,
  type PodSnapshot,
} from './baseline.js';
import { CRASH_LOOP_SECONDS, secondsToRecover } from './health.js';
import { asReadyAndUncordoned, Placement, whyNotPlaceable } from './scheduling.js';
import { describeUnready, isActivePod, isEvictable, type Pod, SYSTEM_NAMESPACE } from './workloads.js';

// Compares the cluster's workloads with their baseline, for every wait of a run, for a status and for the preflight.
//
// The own workloads of the node in progress have to return. Any other may have troubles that the run has not caused, so
// only its failing pods count, and not those that wait for a node.
//
// For example, the new API server on n1 makes an ingress controller on n4 crash, which stops the upgrade at n1. Had the
// owner just redeployed that controller with a broken image, the upgrade would go on.

/** The cluster while its workloads are compared. */
export interface Comparison extends PodSnapshot, Partial<WaitRules> {
  /** The node in progress. Empty outside a node's turn. */
  readonly node: string;
  /** The nodes whose pods may fail until the run has replaced their release. */
  readonly unrepaired?: readonly string[];
}

/** What a workload's own object says about the number of pods that it wants. */
export interface DesiredReplicas {
  /** Null if it declares no number, as for most operators. */
  readonly replicas: number | null;
  /** For a DaemonSet: the number of nodes that should have a pod. */
  readonly daemons: number | null;
  /** For a Deployment: its controller has not acted on the last edit, as while a new controller manager is elected. */
  readonly isEditPending: boolean;
  /** For a Deployment: the ready pods by its own status, which is read after the pods. */
  readonly ready: number | null;
  /** It is being deleted, or has run to completion like a Job. */
  readonly isOver: boolean;
}

const countReady = (pods: Expectation['pods']): number => pods.filter(({ health }) => health === 'works').length;
const isRejected = (pod: Pod): boolean => isEvictable(pod) && pod.node === '' && pod.schedulingError !== '';

/**
 * Whether the workload's own object decides the comparison. It has fewer ready pods than before, and may no longer want
 * them. Or it is a Deployment that a starting server may have edited, whose pods do not show that yet.
 */
export function isInDoubt({ kind, namespace, before, pods, isOwn }: Expectation): boolean {
  return countReady(pods) < before || (isOwn && kind === 'Deployment' && namespace === SYSTEM_NAMESPACE);
}

/** An expectation that is in doubt, and what its workload wants. That is null if the workload's object is gone. */
type Doubt = readonly [Expectation, Known<DesiredReplicas | null>];

/** Has one entry for each workload, however many nodes it fails on. */
export function findShortfalls(doubts: readonly Doubt[], comparison: Comparison): readonly Shortfall[] {
  const mayDepend = createDependencyTest(doubts, comparison);
  const failures = doubts.flatMap(([expected, demand]) => {
    const pods = expected.pods.filter((pod) => pod.health !== 'works' && !isExcused(pod, expected, comparison));
    const detail = describeShortfall([expected, demand], pods, comparison);
    const mayDependOnAbsentNode = pods.length > 0 && pods.every(mayDepend);
    if (detail === null || (mayDependOnAbsentNode && !expected.isOwn)) return [];
    return { ...expected, detail, pods, mayDependOnAbsentNode };
  });
  return [...Map.groupBy(failures, ({ workload }) => workload)].map(([workload, all]): Shortfall => {
    const pods = [...new Set(all.flatMap((each) => each.pods))];
    const nodes = [...new Set(pods.map(({ node }) => node))];
    const failed = pods.filter(({ ready, waitingReason }) => !ready && waitingReason !== 'ContainerCreating');
    const loops = pods.some(({ health }) => health === 'loops');
    const recovery = Math.max(0, ...pods.map((pod) => (pod.ready ? secondsToRecover(pod, comparison.now) : Infinity)));
    const detail = all[0]?.isPartial && nodes.length > 1 ? `not ready on ${nodes.length} nodes` : all[0]?.detail;
    return {
      workload,
      text: `${workload} (${[detail, ...pods.slice(0, 1).map(describeUnready)].join(': ')})`,
      counts: Object.fromEntries(all.map(({ key, before }) => [key, before])),
      nodes,
      isCrashing: pods.some(({ health }) => health !== 'unready'),
      recoversIn: recovery < 2 * CRASH_LOOP_SECONDS ? recovery : 0,
      failedAt: loops ? 0 : Math.min(...failed.map(({ readyChangedAt }) => readyChangedAt).filter(Number.isFinite)),
      mayDependOnAbsentNode: all.every((each) => each.mayDependOnAbsentNode),
    };
  });
}

/** Null if the workload has all the pods that it still wants. `awaited` are its unready pods that have no excuse. */
function describeShortfall([expected, demand]: Doubt, awaited: readonly Pod[], comparison: Comparison): string | null {
  if (demand.kind === 'unknown') return `it could not be read: ${demand.why}`;
  const { before, pods, isOwn } = expected;
  const excused = pods.length - countReady(pods) - awaited.length;
  const wanted = countWantedPods(expected, demand.value, comparison);
  // A node that is removed never takes its pods back, so each of its workloads needs one elsewhere.
  const { nodeOutcome, acceptsStranded } = comparison;
  const least = isOwn && nodeOutcome === 'removed' && !acceptsStranded && !expected.isPartial ? Math.min(wanted, 1) : 0;
  const needed = Math.max(least, Math.min(before, wanted - excused));
  if (isOwn && needed > 0 && demand.value?.isEditPending) return 'its rollout has not begun';
  const ready = Math.min(countReady(pods), demand.value?.ready ?? Number.POSITIVE_INFINITY);
  return ready >= needed ? null : `${ready} of ${needed} pods ready`;
}

function countWantedPods(
  { kind, namespace, name, before, pods, isPartial, isOwn }: Expectation,
  demand: DesiredReplicas | null,
  comparison: Comparison,
): number {
  if (demand?.isOver) return 0;
  if (demand === null) return pods.length;
  if (demand.daemons === null) {
    // The API does not show whether a static pod's file is still on the node.
    if (isPartial) return pods.length;
    // An operator that declares no number presumably wants its evicted pods back. But one that ties a pod to the node,
    // as Longhorn does with its instance manager, creates none while the node is cordoned.
    const returns = isOwn && (comparison.nodeOutcome ?? 'returns') === 'returns';
    return demand.replicas ?? (returns ? Math.max(before, pods.length) : pods.length);
  }
  // A DaemonSet may no longer select a node that has changed its role, so only its total shows a missing pod.
  const existing = comparison.pods.filter(
    (pod) =>
      isActivePod(pod) && pod.namespace === namespace && pod.controller?.kind === kind && pod.controller.name === name,
  );
  return pods.length + Math.max(0, demand.daemons - existing.length);
}

/** Whether the run need not wait for this unready pod. */
function isExcused(pod: Pod, { isOwn }: Expectation, comparison: Comparison): boolean {
  const { node, nodes, pods, acceptsStranded, isOtherTakenOut, unrepaired } = comparison;
  if (isStranded(pod, nodes, node) || unrepaired?.includes(pod.node)) return true;
  if (!isOwn && pod.node !== '') return !nodes.some((each) => each.name === pod.node && !isAsleep(each, node));
  if (!isRejected(pod)) return false;
  if (!isOwn || leavesNodeOut(comparison) || isOtherTakenOut) return true;
  // The replacement of a pod on a sleeping node may fit only that node, as with one replica for each node.
  const asleep = nodes.filter((each) => isAsleep(each, node));
  const fits = (among: typeof nodes): boolean =>
    new Placement(among.map(asReadyAndUncordoned), pods.filter(isActivePod), []).admits(pod);
  if (fits(asleep) && !fits(nodes.filter((each) => !asleep.includes(each)))) return true;
  const own = nodes.find(({ name }) => name === node);
  return acceptsStranded === true && own !== undefined && whyNotPlaceable(pod, asReadyAndUncordoned(own)) !== null;
}

/**
 * An application fails while its database is on a sleeping laptop, or fits only a cordoned node. Nothing shows such a
 * dependency. A laptop may sleep for days, so it excuses only the pods in the namespace of the workload that it holds.
 */
function createDependencyTest(doubts: readonly Doubt[], comparison: Comparison): (pod: Pod) => boolean {
  const { node, nodes, nodeOutcome } = comparison;
  const asleep = nodes.flatMap((each) => (isAsleep(each, node) ? each.name : []));
  const down = doubts.flatMap(([{ pods }]) => (countReady(pods) === 0 ? pods : []));
  const waitsForCordon =
    nodeOutcome !== 'removed' && down.some(isRejected) && nodes.some((each) => each.ready && each.unschedulable);
  const waitingForLaptop = down.filter((pod) =>
    isRejected(pod) ? asleep.length > 0 : pod.claims.length > 0 && asleep.includes(pod.node),
  );
  return (pod) =>
    isEvictable(pod) &&
    pod.phase === 'Running' &&
    (waitsForCordon || waitingForLaptop.some(({ namespace }) => namespace === pod.namespace));
}

/**
 * The comparison for a single reading, as by a status. That cannot wait, so only a lasting failure counts, and a slow
 * pull does not. `node` is the one at which a run has waited in vain already. Its own counts are also all that an
 * upgrade by release 19418044 has left.
 */
export function findLastingShortfalls(baseline: Baseline, node: string, snapshot: PodSnapshot): readonly Shortfall[] {
  const ready = snapshot.nodes.find(({ name }) => name === node)?.ownCounts ?? {};
  const awaited = listExpectations({ ...baseline, ready, revisions: [] }, {}, node, snapshot);
  const expected = [...awaited, ...listExpectations(baseline, {}, '', snapshot)];
  const doubts = expected.filter(isInDoubt).map((each): Doubt => [each, known(null)]);
  const hasLasted = ({ workload, failedAt }: Shortfall): boolean => {
    if (awaited.some((each) => each.workload === workload) && Number.isFinite(failedAt)) return true;
    return snapshot.now - failedAt > CRASH_LOOP_SECONDS * 1000;
  };
  return findShortfalls(doubts, { ...snapshot, node: '' }).filter(hasLasted);
}

/** The workloads that have failed since an unfinished upgrade began. */
export interface Damage {
  /** The releases for which their baseline was stored. Null if any release of an unfinished upgrade may be at fault. */
  readonly releases: readonly string[] | null;
  readonly shortfalls: readonly Shortfall[];
}
