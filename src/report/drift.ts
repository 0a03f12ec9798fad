import { isWorse } from '../diagnosis/views/drift.js';
import type { ClusterPlan, Plan } from '../plan/plan.js';
import type { Block } from './block.js';

/** The cluster that a drift check rates worst; undefined if none has more than a warning. */
export function worstCluster({ clusters }: Plan): ClusterPlan | undefined {
  return clusters.reduce<ClusterPlan | undefined>(
    (worst, each) => (isWorse(each.drift?.severity ?? 'none', worst?.drift?.severity ?? 'warning') ? each : worst),
    undefined,
  );
}

/** What precedes a cluster's section. */
export function driftHeadline({ drift }: ClusterPlan): readonly Block[] {
  return drift?.headline ? [{ kind: 'text', lines: [drift.headline] }] : [];
}
