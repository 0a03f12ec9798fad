// An offline plan cannot ask the cluster what it has applied, so it looks for the newest state record in the check runs
// of the base branch. Earlier releases left none, and check runs expire. The last applied commit is then taken to be the
// newest one with a green run. Without any run, it is only known that an invalid inventory has not been applied.

import { type EarlierRun, inferOutcome, type ListEarlierRuns } from '#adapters/github/earlier-runs.js';
import { isRecordOf, type StoredRecord, withHostNames } from '#adapters/github/state-record.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { isOlderThan } from '#core/fleet/k3s-version.js';
import { changesHosts } from '#core/operations/command-properties.js';
import { findClusterAtBase } from '#core/plan/inputs/plan-inputs.js';
import type { OffBranchCommit } from '#core/plan/plan.js';
import type { Desired } from '#core/state/desired.js';
import type { RecordedState } from '#core/state/state-record.js';
import { namesOf } from '#core/text/lists.js';
import type { Fleets } from '#engine/revisions/read-fleets.js';
import type { CommandContext } from '../invocation/context.js';

/** Each commit costs a request, and a job's token may make 1,000 in an hour. */
const MAX_COMMITS = 300;
/** The nightly drift check leaves a check run on each day's last commit, so a longer gap means that there is none. */
const MAX_COMMITS_WITHOUT_CHECK = 50;
/** Reading the inventory of a commit costs a fetch. */
export const MAX_COMMITS_READ = 30;

/** What the check runs of a branch say about one cluster. */
export interface LastApplies {
  /** Null if no check run tells. */
  readonly applied: string | null;
  /** The branch has changed the inventory since that commit. */
  readonly isBehind?: boolean;
  /** The later commits whose apply has not succeeded, newest first. */
  readonly unfinished: readonly string[];
  /** Those of them that were refused for lack of a reviewed plan. */
  readonly stopped: readonly string[];
  readonly recorded?: RecordedState | undefined;
  readonly offBranch?: OffBranchCommit;
  /** A later run has left no record, because it was cancelled, lost the API or is still at work. */
  readonly isOutdated?: boolean;
  /** The commit of such a run that has not ended. */
  readonly atWork?: string | undefined;
  /** GitHub has not answered. */
  readonly isUnknown?: boolean;
}

export const NO_APPLIES: LastApplies = { applied: null, unfinished: [], stopped: [] };

export async function findLastApplies(context: CommandContext, desired: Desired, tip: string): Promise<LastApplies> {
  const { repository, fleets, io } = context;
  if (io.listEarlierRuns === undefined) return NO_APPLIES;
  const commits = await repository.firstParents(tip, MAX_COMMITS + 1);
  const found = await searchRuns(context, io.listEarlierRuns, desired, commits.slice(0, MAX_COMMITS));
  if (found === null) return { ...NO_APPLIES, isUnknown: true };
  const { runsOf, green } = found;
  const recorded = found.recorded && (await readRecord(found.recorded, desired, context, tip));

  const known = green ?? recorded?.applied;
  // A terminal may have applied a commit of another branch. The runs of this branch then say nothing about the hosts.
  if (known && (await repository.isAncestor(known, tip)) !== 'yes') {
    const isInMerge = await repository.isAncestor(known, fleets.head.commit);
    return { ...NO_APPLIES, recorded, offBranch: { commit: known, isInMerge } };
  }
  const later = known ? await repository.firstParents(tip, known) : commits;
  const unfinished = later.filter(
    (commit) => inferOutcome(runsOf.get(commit) ?? []) === 'unfinished' || recorded?.begun.includes(commit),
  );
  const stopped = unfinished.filter((commit) => runsOf.get(commit)?.some(({ isStopped }) => isStopped));
  // If no run on GitHub has succeeded, the hosts are taken to be as they were before the first one that failed.
  const oldest = unfinished.at(-1);
  const applied =
    known ?? (oldest ? commits[commits.indexOf(oldest) + 1] : await findBeforeBump(fleets, desired, commits)) ?? null;
  const isBehind = applied !== null && (await fleets.changedFilesAt(applied, tip)).length > 0;
  const unrecorded = listUnrecordedRuns([...runsOf.values()].flat(), recorded);
  const isAtWork = (run: EarlierRun): boolean => run.conclusion === null && unrecorded.includes(run);
  const atWork = [...runsOf].find(([, runs]) => runs.some(isAtWork))?.[0];
  const isOutdated = recorded !== undefined && unrecorded.length > 0;
  return { applied, isBehind, unfinished, stopped, recorded, isOutdated, atWork };
}

/**
 * No run tells what the nodes have. If the newest commit has raised the version, its own run has not begun, so another
 * bump starts from the commit before it.
 */
async function findBeforeBump(
  fleets: Fleets,
  { cluster, base }: Desired,
  [, previous]: readonly string[],
): Promise<string | undefined> {
  if (!previous || !base?.settings?.upgradesOnApply || !cluster.versionChanges?.length) return undefined;
  const earlier = findClusterAtBase((await fleets.at(previous)).fleet, cluster, fleets.head);
  const versionIn = (each: Cluster | null): string => each?.hosts[0]?.k3sVersion?.text ?? '';
  return earlier?.isEnabled && isOlderThan(versionIn(earlier), versionIn(base)) ? previous : undefined;
}

/** The runs since the record that may have changed the hosts, but have not succeeded. */
function listUnrecordedRuns(runs: readonly EarlierRun[], recorded: RecordedState | undefined): readonly EarlierRun[] {
  return runs.filter(({ mode, records, conclusion, time }) => {
    const contactsHosts = changesHosts(mode) || records !== null;
    return contactsHosts && conclusion !== 'success' && time > (recorded?.takenAt ?? 0);
  });
}

/** The merge may retry the removal of a host that neither commit of the pull request lists, but the applied one does. */
async function readRecord(
  stored: TimedRecord,
  { cluster, hosts }: Desired,
  { fleets, repository }: CommandContext,
  tip: string,
): Promise<RecordedState> {
  const { applied, takenAt } = stored;
  const isBehind =
    applied !== null &&
    (await repository.isAncestor(applied, tip)) === 'yes' &&
    (await fleets.changedFilesAt(applied, tip)).length > 0;
  const earlier = isBehind ? findClusterAtBase((await fleets.at(applied)).fleet, cluster, fleets.head) : null;
  const names = namesOf([...hosts.map(({ host }) => host), ...(earlier?.hosts ?? [])]);
  return { ...withHostNames(stored, names), takenAt, readAt: Date.now() };
}

type TimedRecord = StoredRecord & Pick<RecordedState, 'takenAt'>;

interface Search {
  /** The commits that have been read. */
  readonly runsOf: Map<string, readonly EarlierRun[]>;
  recorded?: TimedRecord | undefined;
  /** The newest commit with a green run, unless a record of the same or a later commit names the applied one. */
  green?: string;
}

/** Reads the runs of `commits`, newest first, until the earlier ones can add nothing. Null if GitHub does not answer. */
async function searchRuns(
  context: CommandContext,
  listEarlierRuns: ListEarlierRuns,
  desired: Desired,
  commits: readonly string[],
): Promise<Search | null> {
  const { fleets, repository } = context;
  const search: Search = { runsOf: new Map() };
  let withoutCheck = 0;
  for (const commit of commits) {
    const runs = await listEarlierRuns(commit, fleets.head.inventory);
    if (runs === null) return null;
    search.runsOf.set(commit, runs);
    const recorded = findNewestRecord(runs, desired, search.recorded);
    search.recorded = recorded;
    const outcome = inferOutcome(runs);
    if (recorded?.applied) {
      const { applied } = recorded;
      const tip = commits[0] ?? commit;
      // A commit that was applied from another branch is not among `commits`, even after that branch has been merged.
      if (commit === applied || (await repository.isAncestor(applied, tip)) !== 'yes') break;
      if (!(await repository.firstParents(tip, applied)).includes(commit)) break;
      // If the inventory has changed since the applied commit, the runs in between may have tried that edit.
      if ((await fleets.changedFilesAt(applied, tip)).length === 0) {
        // A job that was slow, or was run again, leaves the newest record on its own, older commit.
        const ownRuns = await listEarlierRuns(applied, fleets.head.inventory);
        if (ownRuns === null) return null;
        search.runsOf.set(applied, ownRuns);
        return { ...search, recorded: findNewestRecord(ownRuns, desired, recorded) };
      }
    } else if (outcome === 'applied' && (await isApplicable(fleets, commit))) {
      search.green ??= commit;
      // While fleet-role is off, its runs are green and observe nothing. Turning it on again needs the last record.
      if (recorded || !desired.cluster.isEnabled || runs.every(({ records }) => records === null)) break;
    }
    withoutCheck = ['none', 'applied'].includes(outcome) ? withoutCheck + 1 : 0;
    if (withoutCheck === MAX_COMMITS_WITHOUT_CHECK) break;
  }
  return search;
}

function findNewestRecord(
  runs: readonly EarlierRun[],
  { cluster, base }: Desired,
  newest: TimedRecord | undefined,
): TimedRecord | undefined {
  for (const { records, time } of runs.toSorted((a, b) => b.time - a.time)) {
    const stored = records?.find((each) => isRecordOf(each, [cluster.name, base?.name ?? cluster.name]));
    if (stored !== undefined && time > (newest?.takenAt ?? 0)) return { ...stored, takenAt: time };
  }
  return newest;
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
