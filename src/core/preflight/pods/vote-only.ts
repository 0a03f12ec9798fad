// The part of the check `pod-placement` that foresees the taint of the collection's role controller.
//
// For example, three Macs were upgraded this morning. A second upgrade would close each server to new pods as it returns.
// The pods that leave the last one would have no node. The run would time out on them, or end with no node for any job.

import { parseSecondsSinceOutage } from '#core/etcd-fitness/published.js';
import { VOTE_ONLY, VOTE_ONLY_SECONDS } from '#core/fleet/tools/collection.js';
import { valueOr } from '#core/state/observed/known.js';
import type { NodeChange } from '#core/state/pods/node-changes.js';
import { lastingPods } from '#core/state/pods/unschedulable.js';
import { keyOf, listObjects, type Placeable, type Workloads } from '#core/state/pods/workloads.js';
import { formatTaint } from '#core/state/role-change/taints.js';
import { END_VOTE_ONLY, THE_ROLE_CONTROLLER } from '#core/state/role-controller.js';
import { formatList } from '#core/text/lists.js';
import { formatAge } from '#core/text/time.js';
import { type CheckResult, createResultBuilder } from '../check.js';
import type { Disruption } from './disruption.js';
import { type Displaced, findDisplaced } from './end-state.js';

/** `displaced` is what the plan leaves without a node if no server has the taint. */
export function checkVoteOnly(
  workloads: Workloads,
  disruptions: readonly Disruption[],
  changes: readonly NodeChange[],
  displaced: readonly Displaced[],
  now: number,
): readonly CheckResult[] {
  const secondsSinceOutage = parseSecondsSinceOutage(workloads.voteOnlyStatus ?? '', now);
  const secondsLeft = (node: string): number => VOTE_ONLY_SECONDS - (secondsSinceOutage.get(node) ?? Number.NaN);
  const closing = disruptions.filter((each) => each.restartsServerContainer && secondsLeft(each.node) > 0);
  const tainted = valueOr(workloads.nodes, []).filter(({ taints }) => taints.map(formatTaint).includes(VOTE_ONLY));
  const closed = [...new Set([...closing.map(({ node }) => node), ...tainted.map(({ name }) => name)])].sort();
  if (closed.length === 0) return [];

  // A run waits only for the pods that were ready and that it has evicted.
  const evicted = new Set(disruptions.flatMap(({ evictedPods }) => evictedPods));
  const awaited = new Set<Placeable>(lastingPods(workloads).filter((pod) => pod.ready && evicted.has(pod)));
  for (const { placeable } of displaced) awaited.delete(placeable);
  const taints = closed.map((node) => ({ node, add: [VOTE_ONLY], remove: [] }));
  const stranded = findDisplaced(workloads, disruptions, [...changes, ...taints]).filter(
    ({ placeable, fate }) => fate !== 'unreplaceable' && awaited.has(placeable),
  );
  if (stranded.length === 0) return [];

  const pods = listObjects(stranded.map(({ placeable }) => keyOf(placeable)));
  const evidence = `After this run, ${THE_ROLE_CONTROLLER} would keep new pods off ${formatList(closed)} with the taint ${VOTE_ONLY}. These pods would have no node: ${pods}.`;
  // A server that is tainted for its load, and not for an outage, has no foreseeable end.
  const seconds = Math.max(...closed.map(secondsLeft));
  const when = seconds > 0 ? `in ${formatAge(seconds, Math.ceil)}` : 'once that taint is lifted';
  const hosts = disruptions.filter((each) => stranded.some(({ node }) => node === each.node)).map(({ host }) => host);
  return [
    createResultBuilder('pod-placement')('failure', hosts, evidence, `Run this again ${when}, or ${END_VOTE_ONLY}.`),
  ];
}
