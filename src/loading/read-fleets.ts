import { withoutDoubtedHosts } from '../fleet/diff/adoption.js';
import { checkEdit } from '../fleet/diff/check-edit.js';
import { withContinuityProblems, withOrphanedVarsWarnings, withVaultProblems } from '../fleet/diff/continuity.js';
import { withHiddenFileWarnings } from '../fleet/diff/hidden-variables.js';
import type { MovedBase } from '../fleet/diff/moved-base.js';
import { hasLeftItsGroup } from '../fleet/diff/removals.js';
import { type Fleet, type Host, hasEnabledCluster } from '../fleet/fleet.js';
import { type FindInputs, type ReadFleet, readFleet } from '../fleet/read-fleet.js';
import { CommitError, type CommitFiles, type Repository } from '../git/repository.js';
import { type BaseSpec, fleetHead } from '../github/events.js';
import type { Inventory } from '../inventory/inventory.js';
import type { SopsDecrypter } from '../inventory/sops.js';
import { type Base, NO_BASE } from '../plan/plan-inputs.js';
import type { ProblemCode } from '../problem.js';
import type { Settings } from '../settings/settings.js';
import { type Audience, Confidential, secretsToMask } from './confidential.js';
import { editedFiles, readWorkTree } from './work-tree.js';

const AUTO_DISCOVERY = { inventory: null, clusterGroups: [], serverGroups: [], agentGroups: [] };
const NOT_FOUND_CODES: readonly ProblemCode[] = ['no-inventory', 'no-such-group'];

/** The fleet at the two commits of a run. */
export interface Fleets {
  readonly head: Fleet;
  /** The head with the findings of the edit since a commit that `at` can read, instead of since the base. */
  readonly headSince: (commit: string) => Promise<Fleet>;
  readonly base: Base;
  /** For a pull request, the inventory changes on its base branch since the merge base. Null if there are none. */
  readonly movedBase: MovedBase | null;
  /** All inventory files are identical in the base and the head. */
  readonly sameInventory: boolean;
  /** The inventory and variables files that differ between the base and the head. Empty without a base. */
  readonly changedFiles: readonly string[];
  /** Lists the inventory and variables files that differ between the head and the working tree, if there is one. */
  readonly uncommitted: () => Promise<readonly string[]>;
  /** The head's inventory, for the explain command. Null if there is none. */
  readonly inventory: Inventory | null;
  /** The values that no output may contain, from every commit that has been read. */
  readonly confidential: Confidential;
  /** Reads and caches the fleet at another commit, such as the last applied one. The repository must be open. */
  readonly at: (commit: string) => Promise<Base>;
  /** The tip of the fleet branch as it is now, if that has superseded the head. A clone may have several. */
  readonly newerCommits: () => Promise<readonly string[]>;
}

/**
 * Reads the fleet at the head and the base. An unreadable head throws a UserError. An unreadable base is returned with
 * the reason, never as an empty inventory. Decrypted values are passed to `mask` before any output.
 * @param sops is used for every commit, so that the base and the head are read alike.
 */
export async function readFleets(
  repository: Repository,
  head: string | null,
  base: BaseSpec,
  settings: Settings,
  mask: (secret: string) => void,
  sops?: SopsDecrypter,
  audience: Audience = 'others',
): Promise<Fleets> {
  const headInput = settings.ref === null && settings.branch !== null ? 'branch' : 'ref';
  const { files, ignoredInventory } =
    head === null && repository.hasWorkTree
      ? await readWorkTree(repository, settings)
      : {
          files: await repository.files(await repository.resolve(head ?? fleetHead(settings), headInput)),
          ignoredInventory: null,
        };
  const confidential = new Confidential(audience);
  const read = async (
    files: CommitFiles,
    preferredPath: string | null,
    inputs: FindInputs = settings,
    isEdited?: (path: string) => boolean,
  ): Promise<FleetAtCommit> => {
    const reading = { ...(await readFleet(files, { ...inputs, sops }, preferredPath, isEdited)), files };
    for (const secret of secretsToMask(reading)) mask(secret);
    confidential.add(reading);
    return reading;
  };
  const commits = new Map<string, Promise<FleetAtCommit>>();
  let headInventory: string | null = null;
  const readBase = async (files: CommitFiles): Promise<FleetAtCommit> => {
    const named = await read(files, null);
    const isFound = named.fleet.clusters.some(
      ({ problems }) => !problems.some(({ code }) => NOT_FOUND_CODES.includes(code)),
    );
    // The inputs describe the head. The inventory file and its groups may have had other names in the base.
    const found = isFound ? named : await read(files, null, { ...settings, ...AUTO_DISCOVERY });
    if (!isAboutOtherInventory(found, headInventory)) return found;
    const same = await read(files, null, { ...settings, inventory: headInventory });
    return same.inventory === null ? found : same;
  };
  const readCommit = (commit: string): Promise<FleetAtCommit> => {
    const known = commits.get(commit) ?? repository.files(commit).then(readBase);
    commits.set(commit, known);
    return known;
  };
  const at = async (commit: string): Promise<Base> => {
    // Discovery would otherwise compare it with an unrelated inventory, such as a sample.
    if (ignoredInventory !== null) {
      return { ...NO_BASE, unreadable: `${ignoredInventory} is ignored by git, so it has no earlier version.` };
    }
    try {
      return { commit, fleet: (await readCommit(commit)).fleet, unreadable: null };
    } catch (error) {
      if (error instanceof CommitError) return { ...NO_BASE, unreadable: error.message };
      throw error;
    }
  };
  const found = await resolveBase(repository, base, files.commit, settings.branch);
  const first: Base = found.commit === null ? { ...NO_BASE, unreadable: found.unreadable } : await at(found.commit);
  const discovered = first.commit === null ? null : await readCommit(first.commit);
  const isEdited = (path: string): boolean =>
    discovered !== null && changedFiles([path], discovered.files, files).length > 0;
  // Try the base's inventory path first, so that a broken inventory does not make discovery pick another file.
  const previous = discovered?.fleet.inventory ?? null;
  const enabledBefore = discovered !== null && hasEnabledCluster(discovered.fleet) ? previous : null;
  const atHead = await read(files, previous, { ...settings, enabledBefore }, isEdited);
  headInventory = settings.inventory === null && hasEnabledCluster(atHead.fleet) ? atHead.fleet.inventory : null;
  if (discovered !== null && isAboutOtherInventory(discovered, headInventory))
    commits.set(discovered.files.commit, readBase(discovered.files));
  // An edit may only pin groups that discovery cannot find. Their hosts were a cluster in the base too, and are not new.
  const clusterGroups = atHead.fleet.clusters.filter((each) => each.hasExplicitGroups).map(({ name }) => name);
  const isUndiscovered = discovered?.fleet.clusters.every(({ problems }) => problems[0]?.code === 'no-cluster');
  if (discovered !== null && isUndiscovered && clusterGroups.length > 0) {
    const named = await read(discovered.files, atHead.fleet.inventory, { ...settings, clusterGroups });
    if (named.fleet.clusters.some(({ valid }) => valid)) commits.set(discovered.files.commit, Promise.resolve(named));
  }
  if (first.commit !== null) {
    const earlier = await readCommit(first.commit);
    commits.set(first.commit, Promise.resolve({ ...earlier, fleet: withoutDoubtedHosts(earlier.fleet, atHead) }));
  }
  const before = first.commit === null ? first : await at(first.commit);
  const atBase = before.commit === null ? null : await readCommit(before.commit);
  const changed = editedBetween(atBase, atHead);
  return {
    head: checkedAgainst(atBase, atHead, settings),
    headSince: async (commit) => checkedAgainst(await readCommit(commit), atHead, settings),
    inventory: atHead.inventory,
    confidential,
    base: before,
    at,
    async newerCommits() {
      const tips = (await repository.branchTips(settings.branch)).filter((tip) => tip !== files.commit);
      // Such a head was taken from the fleet branch. If the tip does not descend from it, a force push has dropped it.
      if (repository.isRemote && settings.ref === null && base.kind === 'record') return tips;
      const ancestry = await Promise.all(tips.map((tip) => repository.isAncestor(files.commit, tip)));
      return tips.filter((_, index) => ancestry[index] === 'yes');
    },
    sameInventory: atBase !== null && changed.length === 0,
    changedFiles: changed,
    async uncommitted() {
      if (!repository.hasWorkTree) return [];
      const local = await read((await readWorkTree(repository, settings)).files, atHead.fleet.inventory);
      const paths = changedFiles([...atHead.paths, ...local.paths], files, local.files);
      return editedFiles(paths, files, local.files);
    },
    movedBase: atBase === null ? null : await movedSince(repository, base, atBase),
  };
}

interface FleetAtCommit extends ReadFleet {
  readonly files: CommitFiles;
}

/** The head may be the first commit in which only one of several inventories enables fleet-role. */
function isAboutOtherInventory({ fleet }: FleetAtCommit, headInventory: string | null): boolean {
  return headInventory !== null && fleet.inventory !== headInventory && !hasEnabledCluster(fleet);
}

/** The head's fleet with the problems and warnings that depend on an earlier commit. */
function checkedAgainst(base: FleetAtCommit | null, head: FleetAtCommit, settings: Settings): Fleet {
  const before = base?.fleet ?? null;
  const isListed = (name: string, host: Host): boolean =>
    head.inventory?.groups.hosts.has(name) === true &&
    !(base?.inventory && hasLeftItsGroup(base.inventory, head.inventory, host));
  // Explicitly configured groups are not checked for typos.
  const known = settings.serverGroups.length > 0 ? head.fleet : withContinuityProblems(head.fleet, before, isListed);
  const isGroupOf = (inventory: Inventory | null | undefined) => (name: string) =>
    inventory?.groups.get(name) !== undefined;
  const warned = withOrphanedVarsWarnings(known, head.paths, isGroupOf(base?.inventory), isGroupOf(head.inventory));
  const fleet = withVaultProblems(
    withHiddenFileWarnings(warned, base?.paths ?? head.paths, head.paths),
    before,
    head.inventory?.locked ?? new Set(),
  );
  return checkEdit({ ...head, fleet }, base, editedBetween(base, head));
}

function editedBetween(base: FleetAtCommit | null, head: FleetAtCommit): readonly string[] {
  return base === null ? [] : changedFiles([...head.paths, ...base.paths], base.files, head.files);
}

function changedFiles(paths: readonly string[], one: CommitFiles, other: CommitFiles): readonly string[] {
  return [...new Set(paths)].filter((path) => one.entries.get(path)?.oid !== other.entries.get(path)?.oid).sort();
}

/** The inventory files that changed on the base branch since the merge base. */
async function movedSince(repository: Repository, base: BaseSpec, atBase: FleetAtCommit): Promise<MovedBase | null> {
  const mergeBase = atBase.files.commit;
  if (base.kind !== 'merge-base' || base.tip === mergeBase) return null;
  try {
    const files = changedFiles(atBase.paths, atBase.files, await repository.files(base.tip));
    return files.length === 0 ? null : { branch: base.branch, mergeBase, tip: base.tip, files };
  } catch (error) {
    if (error instanceof CommitError) return null;
    throw error;
  }
}

interface FoundBase {
  readonly commit: string | null;
  readonly unreadable: string | null;
}

async function resolveBase(
  repository: Repository,
  base: BaseSpec,
  head: string,
  fleetBranch: string | null,
): Promise<FoundBase> {
  const at = (commit: string | null): FoundBase => ({ commit, unreadable: null });
  switch (base.kind) {
    case 'ref':
      return at(await repository.resolve(base.ref, 'base-ref'));
    case 'fork': {
      const branch =
        fleetBranch === null ? await repository.defaultBranch() : await repository.resolve(fleetBranch, 'branch');
      return at(branch === null ? head : ((await repository.mergeBase(branch, head)) ?? head));
    }
    case 'merge-base': {
      const commit = await repository.mergeBase(base.tip, head);
      if (commit !== null) return at(commit);
      // Throws if the remote did not supply the base branch.
      await repository.files(base.tip);
      const why = `The merge base of the pull request with ${base.branch} cannot be found.`;
      return { commit: null, unreadable: why };
    }
    case 'record': {
      // Until the record is read, the commit before the push serves as the base, provided that it is an ancestor.
      const { before } = base;
      return at(before !== null && (await repository.isAncestor(before, head)) === 'yes' ? before : null);
    }
  }
}
