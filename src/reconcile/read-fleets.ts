import { withLocked, withLost, withUnread } from '../fleet/diff/continuity.js';
import type { MovedBase } from '../fleet/diff/moved-base.js';
import type { Fleet } from '../fleet/fleet.js';
import { type FindInputs, type ReadFleet, readFleet } from '../fleet/read-fleet.js';
import { CommitError, type CommitFiles, type Repository } from '../git/repository.js';
import type { BaseSpec } from '../github/events.js';
import type { Inventory } from '../inventory/inventory.js';
import { type Base, NO_BASE } from '../plan/plan-inputs.js';
import type { ProblemCode } from '../problem.js';
import type { Settings } from '../settings/settings.js';

/** Decrypted values of fewer characters are not masked: the log would lose every such word. */
const SHORTEST_SECRET = 4;

const NO_NAMES = { inventory: null, clusterGroups: [], serverGroups: [], agentGroups: [] };
const NOT_THERE: readonly ProblemCode[] = ['no-inventory', 'no-such-group'];

/** The fleet at the two commits of a run. */
export interface Fleets {
  readonly head: Fleet;
  readonly base: Base;
  /** Of a pull request: what its base branch has done to the inventory since the merge base; null where nothing. */
  readonly movedBase: MovedBase | null;
  /** No file that the inventory is read from differs between base and head. */
  readonly sameInventory: boolean;
  /** The head's inventory, for whoever explains a host; null where there is none. */
  readonly inventory: Inventory | null;
  /**
   * What another commit declares, for a cluster whose record names it. Works while the repository is open; what was
   * read already is not read again.
   */
  readonly at: (commit: string) => Promise<Base>;
}

/**
 * Reads what head and base declare. A head that cannot be had is a UserError; a base that cannot be had is a value with
 * the reason, and never an empty inventory. What was decrypted is given to `mask` before anything is shown.
 */
export async function readFleets(
  repository: Repository,
  head: string | null,
  base: BaseSpec,
  settings: Settings,
  mask: (secret: string) => void,
): Promise<Fleets> {
  const read = async (files: CommitFiles, usual: string | null, inputs: FindInputs = settings): Promise<Read> => {
    const fleet = await readFleet(files, inputs, usual);
    for (const secret of fleet.inventory?.secrets ?? []) if (secret.length >= SHORTEST_SECRET) mask(secret);
    return { ...fleet, files };
  };
  const commits = new Map<string, Promise<Read>>();
  const readBase = async (files: CommitFiles): Promise<Read> => {
    const named = await read(files, null);
    const isThere = named.fleet.clusters.some(({ problems }) => !problems.some(({ code }) => NOT_THERE.includes(code)));
    // The inputs are for the head: before it, file and groups may have had other names.
    return isThere ? named : read(files, null, { ...settings, ...NO_NAMES });
  };
  const readCommit = (commit: string): Promise<Read> => {
    const known = commits.get(commit) ?? repository.files(commit).then(readBase);
    commits.set(commit, known);
    return known;
  };
  const at = async (commit: string): Promise<Base> => {
    try {
      return { commit, fleet: (await readCommit(commit)).fleet, unreadable: null };
    } catch (error) {
      if (error instanceof CommitError) return { ...NO_BASE, unreadable: error.message };
      throw error;
    }
  };
  const files =
    head === null ? await repository.workTree() : await repository.files(await repository.resolve(head, 'ref'));
  const found = await resolveBase(repository, base, files.commit, settings.branch);
  const before: Base = found.commit === null ? { ...NO_BASE, unreadable: found.unreadable } : await at(found.commit);
  const then = before.commit === null ? null : await readCommit(before.commit);
  // Where the inventory was is where it is looked for first: one that cannot be read any more is no reason to take another.
  const now = await read(files, then?.fleet.inventory ?? null);
  const isListed = (host: string): boolean => now.inventory?.groups.hosts.has(host) === true;
  // Groups that somebody names are no slip of the pen.
  const known = settings.serverGroups.length > 0 ? now.fleet : withLost(now.fleet, before.fleet, isListed);
  const isGroupOf = (inventory: Inventory | null | undefined) => (name: string) =>
    inventory?.groups.get(name) !== undefined;
  const warned = withUnread(known, now.paths, isGroupOf(then?.inventory), isGroupOf(now.inventory));
  return {
    head: withLocked(warned, before.fleet, now.inventory?.locked ?? new Set()),
    inventory: now.inventory,
    base: before,
    at,
    sameInventory: then !== null && changedFiles([...now.paths, ...then.paths], then.files, files).length === 0,
    movedBase: then === null ? null : await movedSince(repository, base, then),
  };
}

interface Read extends ReadFleet {
  readonly files: CommitFiles;
}

function changedFiles(paths: readonly string[], one: CommitFiles, other: CommitFiles): readonly string[] {
  return [...new Set(paths)].filter((path) => one.entries.get(path)?.oid !== other.entries.get(path)?.oid).sort();
}

/** What the base branch has changed in the inventory's files since the pull request left it. */
async function movedSince(repository: Repository, base: BaseSpec, then: Read): Promise<MovedBase | null> {
  const mergeBase = then.files.commit;
  if (base.kind !== 'merge-base' || base.tip === mergeBase) return null;
  try {
    const files = changedFiles(then.paths, then.files, await repository.files(base.tip));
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
      const why = `The merge base of the pull request with ${base.branch} cannot be found.`;
      return { commit: null, unreadable: why };
    }
    case 'record': {
      // What stands in for a record that was not read yet counts when it is known to be an ancestor.
      const { before } = base;
      return at(before !== null && (await repository.isAncestor(before, head)) === 'yes' ? before : null);
    }
  }
}
