// Loads the inventory for a run, at two commits. The head is the one to plan or apply, and the base is the one that it
// is compared with, such as the base branch of a pull request. Their difference is the edit.

import { CommitError, type Repository } from '#adapters/git/repository.js';
import { checkEdit } from '#core/fleet/diff/check-edit.js';
import { withContinuityProblems, withOrphanedVarsWarnings } from '#core/fleet/diff/continuity.js';
import { findUnknownAddresses } from '#core/fleet/diff/encrypted-edits.js';
import { withHiddenFileWarnings } from '#core/fleet/diff/hidden-variables.js';
import type { MovedBase, TestMerge } from '#core/fleet/diff/moved-base.js';
import { hasLeftItsGroup } from '#core/fleet/diff/removals.js';
import { type EditedCommits, findUnreadFileOfBase, withUnreadFileProblems } from '#core/fleet/diff/unread-edits.js';
import type { Cluster, Fleet, Host } from '#core/fleet/fleet.js';
import type { FindInputs } from '#core/fleet/read-fleet.js';
import { findRemovedName } from '#core/fleet/topology/removed-variables.js';
import type { Inventory } from '#core/inventory/inventory.js';
import type { SopsDecrypter } from '#core/inventory/sops.js';
import { withoutIgnoredFiles } from '#core/inventory/variables-files.js';
import { type Base, NO_BASE } from '#core/plan/inputs/plan-inputs.js';
import type { Settings } from '#core/settings/settings.js';
import { changedFiles, type FleetAtCommit, FleetReader, isChanged } from './fleet-reader.js';
import { findLinesAtHead } from './pull-request.js';
import type { Audience, Confidential } from './secrets/confidential.js';
import type { Commits } from './select-commits.js';
import { readWorkTree, withoutLineEndingChanges } from './work-tree.js';

/** The fleet at the two commits of a run. */
export interface Fleets extends Pick<Commits, 'newerCommits'> {
  readonly head: Fleet;
  /** The head with the findings of the edit since a commit that `at` can read, instead of since the base. */
  readonly headSince: (commit: string) => Promise<Fleet>;
  /** Whether an apply of `commit` would reject its edit of a cluster since the `applied` one. */
  readonly isRejectedSince: (applied: string, commit: string, cluster: string) => Promise<boolean>;
  readonly base: Base;
  /** A file that could not be read in that commit, and from which the head may have a variable or a host of the cluster. */
  readonly findUnreadFileAt: (commit: string, cluster: Cluster) => Promise<string | undefined>;
  /** Set if the head is the test merge of a pull request. */
  readonly testMerge: TestMerge | null;
  /** For a pull request, the inventory changes on its base branch since the base. Null if there are none. */
  readonly movedBase: MovedBase | null;
  /** All inventory files are identical in the base and the head. */
  readonly sameInventory: boolean;
  /** Lists the inventory and variables files that differ between the head and the working tree, if there is one. */
  readonly uncommitted: () => Promise<readonly string[]>;
  /** The head's inventory, for the explain command. Null if there is none. */
  readonly inventory: Inventory | null;
  /** The values that no output may contain, from every commit that has been read. */
  readonly confidential: Confidential;
  /** Reads and caches the fleet at another commit, such as the last applied one. The repository must be open. */
  readonly at: (commit: string) => Promise<Base>;
  /** The inventory and variables files that differ between a commit and another one, by default the head. */
  readonly changedFilesAt: (commit: string, other?: string | null) => Promise<readonly string[]>;
}

/**
 * Reads the fleet at the head and the base. An unreadable head throws a UserError. An unreadable base is returned with
 * the reason, never as an empty inventory. Decrypted values are passed to `mask` before any output.
 * @param sops is used for every commit, so that the base and the head are read alike.
 */
export async function readFleets(
  repository: Repository,
  commits: Commits,
  settings: Settings & FindInputs,
  mask: (secret: string) => void,
  sops?: SopsDecrypter,
  audience: Audience = 'others',
): Promise<Fleets> {
  const { requested, files, ignoredInventory, base, newerCommits } = commits;
  const reader = new FleetReader(repository, settings, mask, sops, audience);
  const at = (commit: string): Promise<Base> => readAsBase(reader, commit, ignoredInventory);
  const { commit, unreadable, pullRequest } = base;

  // The base is read before the head, and revised after it. `FleetReader` explains why.
  let before: Base = commit === null ? { ...NO_BASE, unreadable } : await at(commit);
  let atBase = before.commit === null ? null : await reader.readEarlierCommit(before.commit);
  const atHead = await reader.readHead(files, atBase);
  if (before.commit !== null) {
    atBase = await reader.readEarlierCommit(before.commit);
    before = await at(before.commit);
  }
  if (settings.isKeylessByDesign && settings.unknownAddresses === undefined && atBase?.inventory && atHead.inventory) {
    const unknownAddresses = findUnknownAddresses(atBase.inventory, atHead.inventory);
    if (unknownAddresses.size > 0)
      return readFleets(repository, commits, { ...settings, unknownAddresses }, mask, sops, audience);
  }

  let testMerge: TestMerge | null = null;
  let movedBase: MovedBase | null = null;
  if (pullRequest !== undefined) {
    const { branch, tip } = pullRequest;
    if (files !== requested)
      testMerge = { branch, pullRequestHead: requested.commit, files: await findLinesAtHead(atHead, requested) };
    const moved = atBase === null ? [] : await listFilesChangedOnBranch(reader, atBase, tip);
    if (moved.length > 0) movedBase = { branch, files: moved };
  }

  const changed = listEditedFiles(atBase, atHead);
  return {
    head: await checkAgainstBase(atBase, atHead, settings),
    headSince: async (earlier) => checkAgainstBase(await reader.readEarlierCommit(earlier), atHead, settings),
    isRejectedSince: async (applied, later, cluster) => {
      const [from, to] = [await reader.readEarlierCommit(applied), await reader.readEarlierCommit(later)];
      const { clusters } = await checkAgainstBase(from, to, settings);
      return clusters.some(({ name, valid }) => name === cluster && !valid);
    },
    findUnreadFileAt: async (earlier, cluster) =>
      findUnreadFileOfBase(cluster, pair(await reader.readEarlierCommit(earlier), atHead, settings)),
    inventory: atHead.inventory,
    confidential: reader.confidential,
    base: before,
    at,
    newerCommits,
    changedFilesAt: async (one, other) =>
      listEditedFiles(await reader.readEarlierCommit(one), other ? await reader.readEarlierCommit(other) : atHead),
    sameInventory: atBase !== null && changed.length === 0,
    uncommitted: () => listUncommittedFiles(repository, reader, atHead, settings),
    testMerge,
    movedBase,
  };
}

async function readAsBase(reader: FleetReader, commit: string, ignoredInventory: string | null): Promise<Base> {
  // No commit has an ignored inventory, so discovery would compare it with an unrelated one, such as a sample.
  if (ignoredInventory !== null) {
    return { ...NO_BASE, unreadable: `${ignoredInventory} is ignored by git, so it has no earlier version.` };
  }
  try {
    const { fleet } = await reader.readEarlierCommit(commit);
    const removedName = findRemovedName(fleet);
    if (removedName === undefined) return { commit, fleet, unreadable: null };
    const unreadable = `The roles in commit ${commit.slice(0, 12)} are unknown, because it has ${removedName}.`;
    return { ...NO_BASE, unreadable, removedName };
  } catch (error) {
    if (error instanceof CommitError) return { ...NO_BASE, unreadable: error.message };
    throw error;
  }
}

async function listFilesChangedOnBranch(
  reader: FleetReader,
  atBase: FleetAtCommit,
  tip: string,
): Promise<readonly string[]> {
  try {
    return listEditedFiles(atBase, await reader.readEarlierCommit(tip));
  } catch (error) {
    if (error instanceof CommitError) return [];
    throw error;
  }
}

async function listUncommittedFiles(
  repository: Repository,
  reader: FleetReader,
  head: FleetAtCommit,
  settings: Settings,
): Promise<readonly string[]> {
  if (!repository.hasWorkTree) return [];
  const { files } = await readWorkTree(repository, settings);
  const local = await reader.read(files, head.fleet.inventory);
  return withoutLineEndingChanges(listEditedFiles(head, local), head.files, files);
}

/** The head's fleet with the problems and warnings that depend on an earlier commit. */
async function checkAgainstBase(base: FleetAtCommit | null, head: FleetAtCommit, settings: Settings): Promise<Fleet> {
  const before = base?.fleet ?? null;
  const isStillListed = (name: string, host: Host): boolean => {
    if (!head.inventory?.groups.hosts.has(name)) return false;
    return !(base?.inventory && hasLeftItsGroup(base.inventory, head.inventory, host));
  };
  const isGroupInBase = (name: string): boolean => base?.inventory?.groups.get(name) !== undefined;
  const isGroupInHead = (name: string): boolean => head.inventory?.groups.get(name) !== undefined;

  let { fleet } = head;
  // Explicitly configured groups are not checked for typos.
  if (settings.serverGroups.length === 0) fleet = withContinuityProblems(fleet, before, isStillListed);
  fleet = withOrphanedVarsWarnings(fleet, head.paths, isGroupInBase, isGroupInHead);
  fleet = withHiddenFileWarnings(fleet, base?.paths ?? head.paths, head.paths);
  fleet = checkEdit({ ...head, fleet }, base, listEditedFiles(base, head));
  if (base === null) return fleet;
  // This comes last, because a file that was not read would also be the cause of the other problems.
  return withUnreadFileProblems(fleet, pair(base, head, settings));
}

function pair(base: FleetAtCommit, head: FleetAtCommit, inputs: Settings): EditedCommits {
  return { base, head, inputs, isEdited: (path) => isChanged(path, base.files, head.files) };
}

function listEditedFiles(base: FleetAtCommit | null, head: FleetAtCommit): readonly string[] {
  if (base === null) return [];
  const relevant = [base, head].flatMap(({ paths, inventory }) =>
    inventory === null ? paths : withoutIgnoredFiles(paths, inventory.groups),
  );
  return changedFiles(relevant, base.files, head.files);
}
