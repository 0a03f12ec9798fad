// An offline plan cannot ask the cluster which commit it has applied. It infers that from the check runs of the base
// branch. Without them, it is only known that an invalid inventory has not been applied.

import type { Cluster } from '../../fleet/fleet.js';
import type { Fleets } from '../../loading/read-fleets.js';
import { findClusterAtBase } from '../../plan/inputs/plan-inputs.js';
import type { CommandContext } from './context.js';

/** Each commit costs a request, and a job's token may make 1,000 in an hour. */
const MAX_COMMITS = 300;
/** The nightly drift check leaves a check run on each day's last commit, so a longer gap means that there is none. */
const MAX_COMMITS_WITHOUT_CHECK = 50;
/** Reading the inventory of a commit costs a fetch. */
export const MAX_COMMITS_READ = 30;

export interface LastApplies {
  readonly applied: string;
  /** The later commits whose apply has not succeeded, newest first. */
  readonly unfinished: readonly string[];
  /** Those of them that were refused for lack of a reviewed plan. */
  readonly stopped: readonly string[];
}

/** Null if no check run tells, and `unknown` if GitHub does not answer. */
export async function findLastApplies(
  { repository, fleets, io }: CommandContext,
  tip: string,
): Promise<LastApplies | 'unknown' | null> {
  if (io.findApplyOutcome === undefined) return null;
  const commits = await repository.firstParents(tip, MAX_COMMITS + 1);
  const unfinished: string[] = [];
  const stopped: string[] = [];
  let withoutCheck = 0;
  for (const commit of commits.slice(0, MAX_COMMITS)) {
    const outcome = await io.findApplyOutcome(commit, { inventory: fleets.head.inventory });
    if (outcome === null) return 'unknown';
    if (outcome === 'applied' && (await isApplicable(fleets, commit))) return { applied: commit, unfinished, stopped };
    if (outcome === 'unfinished' || outcome === 'stopped') unfinished.push(commit);
    if (outcome === 'stopped') stopped.push(commit);
    withoutCheck = ['none', 'applied'].includes(outcome) ? withoutCheck + 1 : 0;
    if (withoutCheck === MAX_COMMITS_WITHOUT_CHECK) break;
  }
  // No run on GitHub has succeeded, so the hosts are taken to be as they were before the first one that failed.
  const oldest = unfinished.at(-1);
  const parent = oldest === undefined ? undefined : commits[commits.indexOf(oldest) + 1];
  return parent === undefined ? null : { applied: parent, unfinished, stopped };
}

/** A syntax error can hide `fleet_role_enabled`. A run on such a commit may be green although it has applied nothing. */
async function isApplicable({ at, head }: Fleets, commit: string): Promise<boolean> {
  const { fleet } = await at(commit);
  const planned = head.clusters.filter(({ valid }) => valid);
  return planned.every((cluster) => findClusterAtBase(fleet, cluster, head)?.valid !== false);
}

/** The newest commit up to `tip` in which the cluster is valid, or else `tip`. */
export async function findLastValid(
  { repository, fleets }: CommandContext,
  cluster: Cluster,
  tip: string,
): Promise<string> {
  const { fleet: tipFleet } = await fleets.at(tip);
  const atTip = findClusterAtBase(tipFleet, cluster, fleets.head);
  if (atTip === null || atTip.valid) return tip;
  for (const commit of await repository.firstParents(tip, MAX_COMMITS_READ)) {
    const { fleet } = await fleets.at(commit);
    const earlier = findClusterAtBase(fleet, cluster, fleets.head);
    // In a commit from before this inventory existed, discovery may find an unrelated one.
    if (earlier === null || ![fleets.head.inventory, tipFleet?.inventory].includes(fleet?.inventory)) break;
    // Before the adoption, a playbook may have applied an inventory that only fleet-role rejects.
    if (earlier.valid) return earlier.isEnabled || atTip.isEnabled !== false ? commit : tip;
  }
  return tip;
}
