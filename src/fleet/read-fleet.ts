import { CommitReader } from '../inventory/commit-reader.js';
import { Inventory } from '../inventory/inventory.js';
import {
  configPaths,
  type Entries,
  filesToRead,
  folderOf,
  type InventoryPlace,
  isExample,
  linkedVariables,
  mayBeInventory,
  normalPath,
  placeAt,
  searchRounds,
} from '../inventory/paths.js';
import type { Problem, Warning } from '../problem.js';
import { FIXED_INVENTORY_PATHS, usesDeprecatedController } from './deprecated.js';
import type { GroupInputs } from './discovery/find-clusters.js';
import { namesK3s, roleName } from './discovery/role-groups.js';
import type { Cluster, Fleet } from './fleet.js';
import { declareClusters, unreadableFleet } from './topology/clusters.js';
import { isOneTypo } from './variables.js';

/** One commit's files, as data. */
export interface CommitFiles {
  readonly commit: string;
  readonly entries: Entries;
  read(paths: readonly string[]): Promise<ReadonlyMap<string, Uint8Array>>;
}

/** The inputs that say where the inventory is and how to read it. */
export interface FindInputs extends GroupInputs {
  /** Null: it is looked for. */
  readonly inventory: string | null;
  /** Null or absent: detected above the inventory. */
  readonly playbookDir?: string | null;
  readonly vaultPassword: string | null;
}

export interface ReadFleet {
  readonly fleet: Fleet;
  /** Null where none was found. */
  readonly inventory: Inventory | null;
  /** The files that it was read from. */
  readonly paths: readonly string[];
}

/** An inventory that was read, and what it declares. */
interface Candidate {
  readonly place: InventoryPlace;
  readonly inventory: Inventory;
  readonly clusters: readonly Cluster[];
  readonly isSure: boolean;
  readonly paths: readonly string[];
}

/** Why there is no inventory to take. */
type NotFound = Pick<Problem, 'code' | 'message' | 'file'>;

/**
 * Finds and reads the inventory of one commit. `usual` is where it was at another one, which is looked at before the
 * rest. What cannot be read or found is a problem of the fleet's only cluster.
 */
export async function readFleet(files: CommitFiles, inputs: FindInputs, usual: string | null): Promise<ReadFleet> {
  const { commit } = files;
  const found =
    checkPlaybookDir(files, inputs) ??
    (inputs.inventory === null ? await find(files, inputs, usual) : await readNamed(files, inputs));
  if ('code' in found) {
    const problems = [{ ...found, line: null, hosts: [] }];
    return { fleet: unreadableFleet(commit, found.file, inputs.clusterGroups, problems), inventory: null, paths: [] };
  }
  const { place, inventory, clusters, paths } = found;
  const fleet =
    clusters.length > 0
      ? { commit, inventory: place.path, clusters }
      : unreadableFleet(commit, place.path, inputs.clusterGroups, inventory.problems);
  return { fleet, inventory, paths };
}

/** A missing playbook directory is an error: without its variables, hosts could get other roles. */
function checkPlaybookDir({ entries }: CommitFiles, { playbookDir }: FindInputs): NotFound | null {
  const folder = normalPath(playbookDir ?? '');
  if (folder === '' || (folder !== null && [...entries.keys()].some((path) => path.startsWith(`${folder}/`))))
    return null;
  const message = `The input playbook-dir is ${playbookDir}, which is not a directory in this commit; give a path from the repository root.`;
  return { code: 'unreadable-file', message, file: null };
}

/** The inventory that the input names. */
async function readNamed(files: CommitFiles, inputs: FindInputs): Promise<Candidate | NotFound> {
  const place = placeAt(files.entries, inputs.inventory ?? '');
  if (place === null) {
    const message = `The inventory ${inputs.inventory} is not in this commit; correct the input inventory, or add the file.`;
    return { code: 'no-inventory', message, file: null };
  }
  const { found, broken, unclear } = await look(files, inputs, [place]);
  return found[0] ?? broken ?? withoutCluster(place.path, unclear);
}

/** Looks in one round of places after the other, and ends where there is a cluster. */
async function find(files: CommitFiles, inputs: FindInputs, usual: string | null): Promise<Candidate | NotFound> {
  const { entries } = files;
  const { configured, missing, called, others } = searchRounds(entries, await files.read(configPaths(entries)));
  const before = usual === null ? null : placeAt(entries, usual);
  const looks: Look[] = [];
  for (const round of [configured, before === null ? [] : [before], called, others]) {
    const seen = await look(files, inputs, round, round === others);
    const legacy = seen.found.some(({ inventory }) => usesDeprecatedController(inventory));
    const fixed = legacy ? FIXED_INVENTORY_PATHS.find((path) => placeAt(entries, path) !== null) : undefined;
    if (fixed !== undefined) return readNamed(files, { ...inputs, inventory: fixed });
    const [one, ...more] = best(seen.found);
    // An example is no answer where the owner has an inventory that is only not understood.
    const own = [...looks, seen].flatMap(({ unclear }) => unclear ?? []).find(({ place }) => !isExample(place.path));
    if (one !== undefined && isExample(one.place.path) && own !== undefined) return withoutCluster(own.place.path, own);
    const [hidden] = missing;
    if (one !== undefined && isExample(one.place.path) && hidden !== undefined) {
      const message = `ansible.cfg names the inventory ${hidden}, which is not in this commit. Add the file, also where .gitignore has it (git add --force); or name another one with the input inventory.`;
      return { code: 'no-inventory', message, file: null };
    }
    if (one !== undefined) return more.length > 0 ? severalOf([one, ...more]) : asExample(one);
    // Whoever named an inventory meant it, whatever is wrong with it now.
    if (seen.broken !== null && round !== called && round !== others) return seen.broken;
    if (round !== others) looks.push(seen);
  }
  // A file of another structure is something else, such as a playbook.
  const isInventory = (candidate: Candidate): boolean =>
    candidate.inventory.problems.some(({ code }) => code !== 'bad-structure') ||
    candidate.inventory.groups.named.some(({ name }) => namesK3s(name) || roleName(name) !== null);
  for (const { broken, unclear } of looks) {
    if (broken !== null && isInventory(broken)) return broken;
    if (unclear !== null) return withoutCluster(unclear.place.path, unclear);
  }
  const message =
    'No file of this commit is an inventory with a k3s cluster: groups of servers and agents (such as master and node), hosts with k3s_control_node, or the group github_runner_cluster. Name the file with the input inventory, and its groups with server-groups and agent-groups.';
  return { code: 'no-inventory', message, file: null };
}

/** Several tools come with an example, and have git ignore the inventory that one makes of it. */
function asExample(found: Candidate): Candidate {
  const file = found.place.path;
  if (!isExample(file)) return found;
  const message = `By its name ${file} is an example, and this commit has no other inventory. Where git ignores yours, add it with git add --force.`;
  const warning: Warning = { code: 'example-inventory', message, file, line: null, hosts: [] };
  return { ...found, clusters: found.clusters.map((each) => ({ ...each, warnings: [warning, ...each.warnings] })) };
}

/** What some places hold: all inventories with a cluster, and of the others only the first, which a message may need. */
interface Look {
  readonly found: readonly Candidate[];
  readonly broken: Candidate | null;
  readonly unclear: Candidate | null;
}

/** Reads inventories with the variables beside them; of mere guesses only files that look like one. */
async function look(
  files: CommitFiles,
  inputs: FindInputs,
  places: readonly InventoryPlace[],
  areGuesses = false,
): Promise<Look> {
  const playbookDir = inputs.playbookDir == null ? null : normalPath(inputs.playbookDir);
  const paths = filesToRead(files.entries, places, playbookDir);
  const contents = await files.read(paths);
  const reader = new CommitReader(contents, inputs.vaultPassword, paths);
  const found: Candidate[] = [];
  let broken: Candidate | null = null;
  let unclear: Candidate | null = null;
  for (const place of places) {
    if (areGuesses && !mayBeInventory(contents.get(place.path))) continue;
    let inventory = new Inventory(place.files, reader, playbookDir);
    if (playbookDir === null && usesDeprecatedController(inventory)) {
      // It predates playbook directory detection, and additional variables could change its roles.
      inventory = new Inventory(
        place.files,
        reader,
        place.files.includes(place.path) ? folderOf(place.path) : place.path,
      );
    }
    const declared = declareClusters(inventory, inputs);
    const links = linkedVariables(files.entries, place.files, playbookDir).map((file): Warning => {
      const message = `${file} is a link or a submodule, which is not followed: what it sets is not known. Put the folder itself there.`;
      return { code: 'not-followed', message, file, line: null, hosts: [] };
    });
    const clusters = declared.clusters.map((each) => ({ ...each, warnings: [...each.warnings, ...links] }));
    const candidate: Candidate = { place, inventory, paths, ...declared, clusters };
    if (candidate.clusters.length > 0) found.push(candidate);
    else if (inventory.problems.length > 0) broken ??= candidate;
    else if (inventory.groups.hosts.size > 0 && (unclear === null || (isOfK3s(candidate) && !isOfK3s(unclear)))) {
      unclear = candidate;
    }
  }
  return { found, broken, unclear };
}

function isOfK3s({ inventory }: Candidate): boolean {
  return inventory.groups.named.some(({ name }) => namesK3s(name));
}

/**
 * An owner's inventory before an example, one of which there is no doubt before one that is only named alike. A folder
 * counts where it has agents, and no file in it has some beside its servers: then these files only do so together.
 */
function best(candidates: readonly Candidate[]): readonly Candidate[] {
  // Who names groups means an inventory that has them.
  const lacks = ({ problems }: Cluster): boolean => problems.some(({ code }) => code === 'no-such-group');
  const whole = candidates.filter(({ clusters }) => !clusters.some(lacks));
  const all = whole.length > 0 ? whole : candidates;
  const hasAgents = ({ clusters, isSure }: Candidate): boolean =>
    isSure && clusters.some(({ hosts }) => hosts.some(({ role }) => role === 'agent'));
  const within = ({ place }: Candidate): readonly Candidate[] =>
    all.filter((one) => one.place !== place && place.files.includes(one.place.path));
  const isNeeded = (folder: Candidate): boolean => hasAgents(folder) && !within(folder).some(hasAgents);
  const parts = new Set(all.filter(isNeeded).flatMap(within));
  const found = all.filter((each) => !parts.has(each) && (within(each).length === 0 || isNeeded(each)));
  const own = found.filter(({ place }) => !isExample(place.path));
  const left = own.length > 0 ? own : found;
  const sure = left.filter(({ isSure }) => isSure);
  return sure.length > 0 ? sure : left;
}

function severalOf(candidates: readonly Candidate[]): NotFound {
  const lines = candidates.map(({ place, clusters }) => {
    const servers = clusters.flatMap((cluster) => cluster.servers).join(', ');
    return `"inventory: ${place.path}" (servers: ${servers === '' ? 'not readable' : servers})`;
  });
  const message = `${candidates.length} inventories of this commit have a k3s cluster. Choose one with the input ${lines.join(', or ')}.`;
  // None of them is where the inventory was: the head of a run is not to take one for that reason.
  return { code: 'several-inventories', message, file: null };
}

/** More of them nobody reads. */
const MOST_GROUPS = 20;

function withoutCluster(path: string, candidate: Candidate | null): NotFound {
  const named = candidate?.inventory.groups.named ?? [];
  const names = ['all', ...named.map(({ name }) => name)];
  const shown = names.slice(0, MOST_GROUPS).map((name) => {
    return `${name} (${candidate?.inventory.groups.namesOf(name).length})`;
  });
  if (names.length > MOST_GROUPS) shown.push(`${names.length - MOST_GROUPS} more`);
  const isSlip = (name: string): boolean =>
    roleName(name) === null && ['server', 'master', 'servers', 'masters'].some((word) => isOneTypo(name, word));
  const slip = named.find(({ name }) => isSlip(name));
  if (slip !== undefined) {
    const message = `No group of ${path} is called like the servers of a k3s cluster, and ${slip.name} is nearly: correct its name.`;
    return { code: 'no-cluster', message, file: path };
  }
  const message = `No group of ${path} that is called like the servers of a k3s cluster has a host; its groups and their hosts: ${shown.join(', ')}. Name the right ones with the inputs server-groups and agent-groups, or give every server k3s_control_node: true.`;
  return { code: 'no-cluster', message, file: path };
}
