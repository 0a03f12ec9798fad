import { isWorse } from '../../diagnosis/views/drift.js';
import type { ClusterPlan, Plan } from '../../plan/plan.js';
import { type Block, textBlocks } from '../block.js';
import { describeNextRestarts } from '../summary/impact.js';
import type { Summary } from '../summary/parts.js';

/** The cluster that a drift check rates worst; undefined if none has more than a warning. */
export function findWorstCluster({ clusters }: Plan): ClusterPlan | undefined {
  let worst: ClusterPlan | undefined;
  for (const cluster of clusters) {
    const severityToExceed = worst?.drift?.severity ?? 'warning';
    if (isWorse(cluster.drift?.severity ?? 'none', severityToExceed)) worst = cluster;
  }
  return worst;
}

/** The headline of a drift check, which precedes the cluster's section. Empty if there is none. */
export function driftHeadlineBlocks({ drift }: ClusterPlan): readonly Block[] {
  return drift?.headline ? textBlocks([drift.headline]) : [];
}

/** Adds the nodes that the next apply may restart, unless the report of the drift check names them all already. */
export function withNextRestarts(summary: Summary, { mayRestart = [], impact, notes }: ClusterPlan): Summary {
  // Only a summary that presents the steps has a closing line. The note on a sleeping agent has its outstanding upgrade.
  const named = [
    ...(summary.closing === undefined ? [] : impact.restarted),
    ...notes.flatMap(({ code, hosts }) => (code === 'unreachable' ? hosts : [])),
  ];
  if (mayRestart.every((name) => named.includes(name))) return summary;
  return { ...summary, body: [...summary.body, ...describeNextRestarts(mayRestart)] };
}
