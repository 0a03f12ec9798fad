// The notes on nodes that a run has restarted, and that another program has tainted since.

import { VOTE_ONLY } from '#core/fleet/tools/collection.js';
import type { Note } from '#core/operations/refusal.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listTaints } from '#core/state/observed/cluster.js';
import { valueOr } from '#core/state/observed/known.js';
import { listKeptOutByVoteOnly } from '#core/state/pods/unschedulable.js';
import type { Workloads } from '#core/state/pods/workloads.js';
import { listGainedTaints } from '#core/state/restart/gained-taints.js';
import { formatTaint } from '#core/state/role-change/taints.js';
import { END_VOTE_ONLY, THE_ROLE_CONTROLLER } from '#core/state/role-controller.js';
import { formatList } from '#core/text/lists.js';
import { quoteWords } from '#core/text/quoting.js';
import type { ClusterPlan } from '../plan.js';

/** `expected` has the taints that each restarted host had before its drain, and those that the run has added itself. */
export function gainedTaintNotes(
  workloads: Workloads,
  expected: ReadonlyMap<HostFacts, readonly string[]>,
): readonly Note[] {
  const taintsOf = new Map(valueOr(workloads.nodes, []).map(({ name, taints }) => [name, taints.map(formatTaint)]));
  const gained = [...expected].flatMap(([{ name, host, node: observed }, before]) => {
    const node = host.nodeName ?? name;
    return listGainedTaints(before, taintsOf.get(node) ?? listTaints(observed)).map((taint) => ({ name, node, taint }));
  });
  return [...Map.groupBy(gained, ({ taint }) => taint)].map(([taint, group]) => {
    const hosts = group.map(({ name }) => name);
    const effect = `${formatList(hosts)} ${hosts.length === 1 ? 'takes' : 'take'} no new pods, because`;
    if (taint === VOTE_ONLY) {
      const message = `${effect} ${THE_ROLE_CONTROLLER} has set the taint ${taint}. It lifts that from a healthy server after 25 minutes to six hours. To end it now, ${END_VOTE_ONLY}.`;
      return { code: 'node-tainted', message, hosts, strandsPods: listKeptOutByVoteOnly(workloads).length > 0 };
    }
    const owner = /^node\.kubernetes\.io\/\w+-pressure:/.test(taint) ? 'Kubernetes' : 'another client';
    const message = `${effect} ${owner} has set the taint ${taint} since the drain. To see the Node's events, run ${quoteWords('kubectl', 'describe', 'node', group[0]?.node ?? '')}.`;
    return { code: 'node-tainted', message, hosts };
  });
}

export function hasGainedTaint({ notes }: ClusterPlan, host: string): boolean {
  return notes.some(({ code, hosts }) => code === 'node-tainted' && hosts.includes(host));
}

/** Whether the run has failed in a wait for pods that a taint keeps Pending. Another release would not help them. */
export function isStoppedByTaint({ steps, notes }: ClusterPlan): boolean {
  const hasWaitFailed = steps.some(({ action, state }) => action === 'await-workloads' && state === 'failed');
  return hasWaitFailed && notes.some(({ strandsPods }) => strandsPods);
}
