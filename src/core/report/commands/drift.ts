import { isWorse } from '#core/diagnosis/views/drift.js';
import type { ClusterPlan, Plan } from '#core/plan/plan.js';
import { type Block, textBlocks } from '../block.js';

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
