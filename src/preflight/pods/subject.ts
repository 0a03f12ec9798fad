import { isReleased, readyDnsPods } from '../../state/dns.js';
import { applyChanges, type NodeChange } from '../../state/node-changes.js';
import { type Unknown, valueOr } from '../../state/observation.js';
import { Placement } from '../../state/scheduling.js';
import {
  abbreviate,
  type DisruptedNode,
  isEvictable,
  isFinished,
  isRunningHelm,
  isTerminating,
  isWorkflowPod,
  keyOf,
  type Pod,
  type Workloads,
} from '../../state/workloads.js';
import type { CheckResult } from '../check.js';

export type Finding = Omit<CheckResult, 'code' | 'hosts'>;

/** One disrupted node, as the checks see it. */
export interface Subject extends DisruptedNode {
  readonly workloads: Workloads;
  /** The names of all Nodes that the plan deletes. */
  readonly removed: readonly string[];
  /** The unfinished pods of the cluster. */
  readonly active: readonly Pod[];
  /** The node's runner and workflow pods, and the other pods that its drain evicts. */
  readonly runners: readonly Pod[];
  readonly pods: readonly Pod[];
  /** The other nodes that remain, with the taints and labels that they have when this one is drained. */
  readonly elsewhere: Placement;
  /** The cluster's ready DNS pods, if all are on this node and stay there. */
  readonly keptDns: readonly Pod[];
}

export function subjectsOf(
  workloads: Workloads,
  targets: readonly DisruptedNode[],
  changes: readonly NodeChange[],
): readonly Subject[] {
  const selected = new Set(workloads.runners.kind === 'known' ? workloads.runners.value : []);
  const isRunner = (pod: Pod): boolean => selected.has(keyOf(pod)) || isWorkflowPod(pod);
  const active = valueOr(workloads.pods, []).filter((pod) => !isFinished(pod));
  const nodes = valueOr(workloads.nodes, []);
  const dns = readyDnsPods(active, nodes);
  const removed = targets.filter(({ isRemoved }) => isRemoved).map(({ node }) => node);
  return targets.map((target) => {
    const others = applyChanges(nodes, changes.slice(0, target.earlierChanges ?? 0)).filter(
      ({ name }) => name !== target.node && !removed.includes(name),
    );
    const elsewhere = new Placement(others, active, valueOr(workloads.volumes, []));
    const moves = (pod: Pod): boolean => isEmptied(target) && !target.keepsDns && elsewhere.admits(pod);
    const keptDns = dns.every((pod) => pod.node === target.node && !moves(pod)) ? dns : [];
    const local = active.filter((pod) => pod.node === target.node && isEvictable(pod) && !isTerminating(pod));
    const isAwaited = (pod: Pod): boolean => isRunner(pod) || (target.isDrained && isRunningHelm(pod));
    const pods = local.filter((pod) => !isAwaited(pod) && !isReleased(pod) && !keptDns.includes(pod));
    return { ...target, workloads, removed, active, runners: local.filter(isRunner), pods, elsewhere, keptDns };
  });
}

export function isEmptied({ isDrained, keepsPods }: DisruptedNode): boolean {
  return isDrained && !keepsPods;
}

/** A warning that lists `items`, unless there are none. */
export function warn(summary: string, items: readonly string[], fix: string): readonly Finding[] {
  return items.length === 0 ? [] : [{ status: 'warning', evidence: `${summary}: ${abbreviate(items)}.`, fix }];
}

export function fail(...finding: Parameters<typeof warn>): readonly Finding[] {
  return warn(...finding).map((each) => ({ ...each, status: 'failure' }));
}

/** Missing evidence is only a warning where it could not have stopped the plan. */
export function unread(what: string, { why }: Unknown, { isRequired = true } = {}): readonly Finding[] {
  const fix = 'Check that the Kubernetes API responds, then retry.';
  return [
    { status: isRequired ? 'unknown' : 'warning', evidence: `Could not list ${what}: ${why}.`, fix, apiError: why },
  ];
}

export function isSibling(one: Pod, other: Pod): boolean {
  return (
    one.namespace === other.namespace &&
    one.controller?.kind === other.controller?.kind &&
    one.controller?.name === other.controller?.name
  );
}
