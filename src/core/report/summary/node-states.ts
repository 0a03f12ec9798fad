// What a report says about the nodes that an incomplete run has left in need of repair.

import type { Note } from '#core/operations/refusal.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { formatList } from '#core/text/lists.js';
import { selectFindings } from '../select-findings.js';

/** One line for each such node, and for what else is wrong with the cluster, such as a missing etcd member. */
export function describeNodesOutOfService(plan: ClusterPlan): readonly string[] {
  return selectFindings(plan).nodeStates.flatMap(({ brief, message }) => (brief === null ? [] : (brief ?? message)));
}

/** The notes that say more than their line in `describeNodesOutOfService`. */
export function listNodeDetails(plan: ClusterPlan): readonly Note[] {
  return selectFindings(plan).nodeStates.filter(({ brief }) => typeof brief === 'string');
}

/** The sentences for a title, such as `n3 and n4 are out of service.` They name the nodes of every cluster. */
export function nameNodesOutOfService(clusters: readonly ClusterPlan[]): readonly string[] {
  const notes = clusters.flatMap(listNodeDetails);
  return [...Map.groupBy(notes, ({ condition }) => condition ?? 'out of service')].map(([condition, group]) => {
    const names = group.flatMap(({ hosts }) => hosts);
    return `${formatList(names, names.length)} ${names.length === 1 ? 'is' : 'are'} ${condition}.`;
  });
}
