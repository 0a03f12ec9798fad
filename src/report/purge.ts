import type { ClusterPlan } from '../plan/plan.js';
import type { PurgeGoal } from '../plan/purpose.js';
import type { Block } from './block.js';
import { describePurpose } from './purpose.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';

/** The summary of a `purge-keys` run that has ended without a failure. */
export function purgeSummary(report: RunReport, { hosts: [host] }: PurgeGoal, plan: ClusterPlan): readonly string[] {
  const { steps, refusals } = plan;
  if (steps.length === 0)
    return [
      refusals.length > 0
        ? 'Nothing was deleted.'
        : `Nothing to do: ${host} has no files of a former server to delete.`,
    ];
  if (executesSteps(report)) return [`Deleted the former server's CA keys, datastores and snapshots on ${host}.`];
  const server = steps.find(({ action }) => action === 'snapshot')?.host;
  return [
    describePurpose(plan),
    `This cannot be undone. ${server === undefined ? '' : `A new snapshot is saved on ${server} first. `}Nothing restarts.`,
    'This run has changed nothing.',
  ];
}

/** Every path, because the operator confirms this list. */
export function purgedPaths({ steps }: ClusterPlan): readonly Block[] {
  return steps.flatMap((step) => (step.action === 'purge-keys' ? { kind: 'preformatted', lines: step.paths } : []));
}
