import type { ClusterPlan } from '../plan/plan.js';
import type { Block } from './block.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';

export function describePurge(host: string): string {
  return `Delete the former server's CA keys, datastores and snapshots on ${host}.`;
}

/** The summary of a `purge-keys` run that has ended without a failure. */
export function purgeSummary(report: RunReport, host: string, { steps, refusals }: ClusterPlan): readonly string[] {
  if (steps.length === 0)
    return [
      refusals.length > 0
        ? 'Nothing was deleted.'
        : `Nothing to do: ${host} has no files of a former server to delete.`,
    ];
  if (executesSteps(report)) return [`Deleted the former server's CA keys, datastores and snapshots on ${host}.`];
  const server = steps.find(({ action }) => action === 'snapshot')?.host;
  return [
    describePurge(host),
    `This cannot be undone. ${server === undefined ? '' : `A new snapshot is saved on ${server} first. `}Nothing restarts.`,
    'This run has changed nothing.',
  ];
}

/** Every path, because the operator confirms this list. */
export function purgedPaths({ steps }: ClusterPlan): readonly Block[] {
  return steps.flatMap((step) => (step.action === 'purge-keys' ? { kind: 'preformatted', lines: step.paths } : []));
}
