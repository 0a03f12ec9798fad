// Where a baseline is stored, so that a later run still compares with it. The counts of a node's own workloads are an
// annotation of its Node, which also marks its turn as unfinished. An upgrade stores the whole baseline in the ConfigMap
// kube-system/fleet-role.

import type { StepResult } from '#core/operations/step-result.js';
import { type Known, known } from '#core/state/observed/known.js';
import type { Counts } from '#core/state/pods/baseline.js';
import type { UpgradeBaseline } from '#core/state/pods/workload-watch.js';
import type { Servers } from '../kubectl/failover.js';
import { type Query, query, runQuery } from '../kubectl/query.js';
import { annotationField, selectNode } from '../kubectl/table.js';
import { patchOrCreate } from '../last-applied-record.js';
import { BASELINE, BEFORE_RESTART, CLEAR_RESTART_ANNOTATIONS, parseBaseline } from '../nodes/annotations.js';
import { annotateNode } from '../nodes/patch-node.js';

/**
 * The node's own counts, or null if it has no unfinished restart. A node without workloads has no such annotation. If
 * it has `BEFORE_RESTART`, its counts are empty, so that `awaitWorkloads` removes that.
 */
export function ownCountsQuery(node: string): Query<Counts | null> {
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

/** Null finishes the node's restart, by deleting the counts and the other annotations that belong to it. */
export function storeOwnCounts(servers: Servers, node: string, counts: Counts | null): Promise<StepResult> {
  const annotations = counts === null ? CLEAR_RESTART_ANNOTATIONS : { [BASELINE]: JSON.stringify(counts) };
  return annotateNode(servers, node, annotations);
}

const UPGRADE_BASELINE = query(
  ['configmaps', '--namespace=kube-system', '--field-selector=metadata.name=fleet-role'],
  { name: '.metadata.name', baseline: '.data.baseline' },
  ({ baseline }) => baseline,
);

/** Null if there is none, or if it is malformed. */
export async function readUpgradeBaseline(servers: Servers): Promise<Known<UpgradeBaseline | null>> {
  const stored = await runQuery(servers, UPGRADE_BASELINE);
  if (stored.kind === 'unknown') return stored;
  try {
    const { releases, savedAt, ready, revisions, crashed = [] } = JSON.parse(stored.value[0] ?? '');
    const lists = { releases: [...releases], revisions: [...revisions], crashed: [...crashed] };
    return known({ ...lists, ready: parseBaseline(JSON.stringify(ready)) ?? {}, savedAt: Number(savedAt) });
  } catch {
    return known(null);
  }
}

/** Null deletes it. */
export function storeUpgradeBaseline(servers: Servers, baseline: UpgradeBaseline | null): Promise<StepResult> {
  return patchOrCreate(servers, { baseline: baseline && JSON.stringify(baseline) });
}
