import { CommitReader } from '../inventory/commit-reader.js';
import { exportCommand } from '../inventory/exports.js';
import { Inventory } from '../inventory/inventory.js';
import {
  type CommitFiles,
  configPaths,
  describeSkipped,
  filesToRead,
  folderOf,
  type InventorySource,
  inventoryAt,
  isExample,
  mayBeInventory,
  normalizePath,
  type SearchRounds,
  searchRounds,
} from '../inventory/paths.js';
import type { SopsDecrypter } from '../inventory/sops.js';
import { option, optionNoun, optionValue } from '../options.js';
import type { Problem, Warning } from '../problem.js';
import { listNames } from '../text/lists.js';
import { FIXED_INVENTORY_PATHS, usesDeprecatedController } from './deprecated.js';
import { type GroupInputs, likelyCollectionGroups } from './discovery/find-clusters.js';
import { isK3sName, roleName } from './discovery/role-groups.js';
import { type Cluster, type Fleet, hasEnabledCluster } from './fleet.js';
import { declareClusters, unreadableFleet } from './topology/clusters.js';
import { unreadFiles } from './unread-files.js';
import { ENABLED, isOneTypo, PINS } from './variables.js';

/** The inputs that locate and decode the inventory. */
export interface FindInputs extends GroupInputs {
  /** Null: detected automatically. */
  readonly inventory: string | null;
  /** Null or absent: detected above the inventory. */
  readonly playbookDir?: string | null;
  readonly vaultPassword: string | null;
  /** The inventory that enabled fleet-role in the base commit. An edit that disables it is still about that inventory. */
  readonly enabledBefore?: string | null;
  readonly sops?: SopsDecrypter | undefined;
}

export interface ReadFleet {
  readonly fleet: Fleet;
  /** Null if no inventory was found. */
  readonly inventory: Inventory | null;
  /** The files that the result depends on. If no inventory was selected, all files that could be one. */
  readonly paths: readonly string[];
}

/** A parsed inventory and its clusters. */
interface Candidate {
  readonly location: InventorySource;
  readonly inventory: Inventory;
  readonly clusters: readonly Cluster[];
  readonly isCertain: boolean;
  readonly paths: readonly string[];
}

/** Why no inventory could be selected. */
type NotFound = Pick<Problem, 'code' | 'message' | 'file' | 'namesFile'> & { readonly paths?: readonly string[] };

/**
 * Finds and reads one commit's inventory. `previousPath` is its location in another commit, and is tried before
 * searching by file name. Files for which `isEdited` is true are also checked for a second inventory. Failures are
 * returned as problems of a placeholder cluster.
 */
export async function readFleet(
  files: CommitFiles,
  inputs: FindInputs,
  previousPath: string | null,
  isEdited: (path: string) => boolean = () => false,
): Promise<ReadFleet> {
  const { commit } = files;
  const found =
    checkPlaybookDir(files, inputs) ??
    (inputs.inventory === null
      ? await searchForInventory(files, inputs, previousPath, isEdited)
      : await readNamedInventory(files, inputs));
  if ('code' in found) {
    const { paths = [], ...problem } = found;
    const problems = [{ ...problem, line: null, hosts: [] }];
    return { fleet: unreadableFleet(commit, found.file, inputs.clusterGroups, problems), inventory: null, paths };
  }
  const { location, inventory, clusters, paths } = found;
  const fleet =
    clusters.length > 0
      ? { commit, inventory: location.path, clusters }
      : unreadableFleet(commit, location.path, inputs.clusterGroups, inventory.problems);
  return { fleet, inventory, paths };
}

/** A missing playbook directory is an error: without its variables, hosts could get other roles. */
function checkPlaybookDir({ entries }: CommitFiles, { playbookDir }: FindInputs): NotFound | null {
  const folder = normalizePath(playbookDir ?? '');
  if (folder === '' || (folder !== null && [...entries.keys()].some((path) => path.startsWith(`${folder}/`))))
    return null;
  const message = `The ${option('playbook-dir')} is "${playbookDir}", which is not a directory in this commit. Use a path relative to the repository root.`;
  return { code: 'unreadable-file', message, file: null };
}

/** Reads the inventory at the path in the `inventory` input. */
async function readNamedInventory(files: CommitFiles, inputs: FindInputs): Promise<Candidate | NotFound> {
  const location = inventoryAt(files.entries, inputs.inventory ?? '');
  if (location === null) {
    const message = `The inventory ${inputs.inventory} is not in this commit. Correct the ${option('inventory')}, or add the file (with "git add --force" if .gitignore excludes it).`;
    return { code: 'no-inventory', message, file: null };
  }
  const { found, broken, unclear, paths } = await scanSources(files, inputs, [location]);
  return found[0] ?? broken ?? { ...noClusterProblem(location.path, unclear), paths };
}

/** Searches for the inventory, and reports the other inventories and the files that the search skipped. */
async function searchForInventory(
  files: CommitFiles,
  inputs: FindInputs,
  previousPath: string | null,
  isEdited: (path: string) => boolean,
): Promise<Candidate | NotFound> {
  const { entries } = files;
  const configs = configPaths(entries);
  const rounds = searchRounds(entries, await files.read(configs));
  const scanned = new Map<readonly InventorySource[], ScanResult>();
  const first = await selectFromRounds(files, inputs, rounds, previousPath, scanned);
  const selected = (await findEnabledInventory(files, inputs, rounds, first, scanned)) ?? first;
  const skipped = [...rounds.skipped.byName, ...(scanned.has(rounds.others) ? rounds.skipped.others : [])];
  if ('code' in selected) {
    const message =
      skipped.length === 0 ? selected.message : `${selected.message} ${describeSkipped(entries, skipped)}`;
    const read = [...scanned.values()].flatMap(({ paths }) => paths);
    return { ...selected, message, paths: [...configs, ...read, ...(selected.paths ?? []), ...rounds.skipped.byName] };
  }
  const { location } = selected;
  const isConfigured = rounds.configured.includes(location);
  const unread = (round: readonly InventorySource[]): readonly InventorySource[] =>
    round.filter(
      ({ path, files }) =>
        !isExample(path) && !files.some((file) => location.files.includes(file)) && files.some(isEdited),
    );
  const seconds = [
    ...(await scanSources(files, inputs, unread(rounds.byName))).found,
    ...(await scanSources(files, inputs, unread(rounds.others), true)).found,
  ];
  const warnings = bestCandidates(seconds)
    .filter(({ clusters }) => clusters.some(({ readable }) => readable))
    .map(({ location: { path } }): Warning => {
      const message = `${path} also contains a k3s cluster, but this run covers only ${location.path}. Set the ${option('inventory')}, with one run for each inventory.`;
      return { code: 'second-inventory', message, namesFile: true, file: path, line: null, hosts: [] };
    });
  if (skipped.length > 0 && !isConfigured) {
    warnings.push({
      code: 'search-incomplete',
      message: describeSkipped(entries, skipped),
      file: null,
      line: null,
      hosts: [],
    });
  }
  const clusters = selected.clusters.map((each) => ({ ...each, warnings: [...warnings, ...each.warnings] }));
  return { ...selected, clusters, paths: [...configs, ...selected.paths] };
}

/**
 * After `init -i prod.ini`, that inventory is meant, even if the search finds several or ansible.cfg names another.
 * Returns the only one that enables fleet-role, or null if `first` stands.
 */
async function findEnabledInventory(
  files: CommitFiles,
  inputs: FindInputs,
  { byName, others }: SearchRounds,
  first: Candidate | NotFound,
  scanned: ReadonlyMap<readonly InventorySource[], ScanResult>,
): Promise<Candidate | null> {
  if ('code' in first ? first.code !== 'several-inventories' : isSetUp(first)) return null;
  const before = inputs.enabledBefore ? inventoryAt(files.entries, inputs.enabledBefore) : null;
  const [earlier] = before === null ? [] : (await scanSources(files, inputs, [before])).found;
  if (earlier !== undefined) return earlier;
  const named = scanned.get(byName) ?? (await scanSources(files, inputs, byName));
  const guessed = scanned.get(others) ?? (await scanSources(files, inputs, others, true));
  const enabled = bestCandidates([...named.found, ...guessed.found]).filter(
    (each) => !isExample(each.location.path) && hasEnabledCluster(each),
  );
  const [only] = enabled;
  if (only === undefined || enabled.length > 1) return null;
  return 'code' in first || only.location.path !== first.location.path ? only : null;
}

/** An inventory with `fleet_role_enabled: false` may be about to be released, so a run must not turn to another. */
function isSetUp({ inventory, clusters }: Candidate): boolean {
  const hasVariables = inventory.defines(ENABLED) || inventory.defines(PINS);
  // An inventory with errors may enable fleet-role once they are fixed.
  const mayBeEnabled = inventory.problems.length > 0 || clusters.some(({ isEnabled }) => isEnabled !== false);
  return hasVariables || mayBeEnabled;
}

/** Scans the rounds in priority order until one has a real inventory. Each result is added to `scanned`. */
async function selectFromRounds(
  files: CommitFiles,
  inputs: FindInputs,
  { configured, missing, byName, others }: SearchRounds,
  previousPath: string | null,
  scanned: Map<readonly InventorySource[], ScanResult>,
): Promise<Candidate | NotFound> {
  const { entries } = files;
  const before = previousPath === null ? null : inventoryAt(entries, previousPath);
  const scans: ScanResult[] = [];
  let withoutPinnedGroups: Candidate | null = null;
  let examples: readonly Candidate[] = [];
  for (const round of [configured, before === null ? [] : [before], byName, others]) {
    const result = await scanSources(files, inputs, round, round === others);
    scanned.set(round, result);
    if (round !== others) scans.push(result);
    const legacy = result.found.some(({ inventory }) => usesDeprecatedController(inventory));
    const fixed = legacy ? FIXED_INVENTORY_PATHS.find((path) => inventoryAt(entries, path) !== null) : undefined;
    if (fixed !== undefined) return readNamedInventory(files, { ...inputs, inventory: fixed });
    const best = bestCandidates(result.found);
    const [one] = best;
    if (one === undefined) {
      // Report errors in a configured or previously used inventory instead of selecting another file.
      if (result.broken !== null && round !== byName && round !== others)
        return withStaticAlternatives(files, inputs, result.broken, { byName, others });
      continue;
    }
    // A pin in shared variables also applies to a configured inventory of other machines.
    if (round === configured && !one.isCertain && one.inventory.defines(PINS) && one.clusters.every(lacksGroup)) {
      withoutPinnedGroups = one;
      continue;
    }
    // A configured inventory that enables fleet-role is in use, whatever its name.
    const isInUse = round === configured && hasEnabledCluster(one);
    if (isInUse || !isExample(one.location.path))
      return best.length > 1
        ? ambiguousInventories(best)
        : withStaticAlternatives(files, inputs, one, { byName, others });
    if (examples.length === 0) examples = best;
  }
  if (withoutPinnedGroups !== null) return withoutPinnedGroups;
  // A file with only structure errors is probably not an inventory. It could be a playbook, for example, which
  // is rejected at line 1.
  const isInventory = (candidate: Candidate): boolean =>
    (/(?:^|\/)(?:hosts|inventory)(?:\.\w+)?$/.test(candidate.location.path) &&
      candidate.inventory.problems.some(({ line }) => line !== 1)) ||
    candidate.inventory.problems.some(({ code }) => code !== 'bad-structure') ||
    candidate.inventory.groups.named.some(({ name }) => isK3sName(name) || roleName(name) !== null);
  const [example] = examples;
  // Do not fall back to an example when a real inventory is invalid or has no recognized cluster.
  const counts = (candidate: Candidate): boolean =>
    example === undefined || (!isExample(candidate.location.path) && !configured.includes(example.location));
  for (const { broken, unclear } of scans) {
    if (broken !== null && counts(broken) && isInventory(broken)) return broken;
    if (unclear !== null && counts(unclear)) return noClusterProblem(unclear.location.path, unclear);
  }
  if (missing[0] !== undefined) {
    const message = `ansible.cfg refers to the inventory ${missing[0]}, which is not in this commit. Add the file (with "git add --force" if it is ignored), or set the ${option('inventory')}.`;
    return { code: 'no-inventory', message, file: null };
  }
  if (example !== undefined) return examples.length > 1 ? ambiguousInventories(examples) : withExampleWarning(example);
  const message = `No inventory with a k3s cluster was found in this commit. Expected server and agent groups (such as master and node), hosts with k3s_control_node, or the group github_runner_cluster. Set the ${option('inventory', 'server-groups', 'agent-groups')}. Files that .gitignore excludes are not searched. For an inventory plugin or script, run "${exportCommand('PATH')}".`;
  return { code: 'no-inventory', message, file: null };
}

/** If the inventory is dynamic, the k3s playbook may be run with a static one. It could be outdated, so it is only named. */
async function withStaticAlternatives(
  files: CommitFiles,
  inputs: FindInputs,
  selected: Candidate,
  { byName, others }: Pick<SearchRounds, 'byName' | 'others'>,
): Promise<Candidate | NotFound> {
  const dynamicIn = ({ inventory }: Candidate): Problem | undefined =>
    inventory.problems.find(({ code }) => code === 'not-read');
  const dynamic = dynamicIn(selected);
  if (dynamic === undefined) return selected;
  const found = [
    ...(await scanSources(files, inputs, byName)).found,
    ...(await scanSources(files, inputs, others, true)).found,
  ];
  const usable = bestCandidates(
    found.filter(
      (each) =>
        dynamicIn(each) === undefined &&
        !isExample(each.location.path) &&
        each.clusters.some(({ readable }) => readable),
    ),
  );
  if (usable.length === 0) return selected;
  const choices = usable.map(({ location }) => `"${optionValue('inventory', location.path)}"`).join(' or ');
  const message = `${dynamic.file} is a plugin, a script or encrypted, so fleet-role cannot read it. A static inventory in this commit contains a k3s cluster. If your k3s playbook uses it, set the ${optionNoun()} ${choices}. Otherwise run "${exportCommand(dynamic.file ?? '')}".`;
  return {
    code: 'not-read',
    message,
    namesFile: true,
    file: dynamic.file,
    paths: usable.flatMap(({ paths }) => paths),
  };
}

/** Several provisioning tools ship an example inventory and list the real one in .gitignore. */
function withExampleWarning(found: Candidate): Candidate {
  const file = found.location.path;
  const message = `${file} looks like an example, but it is the only inventory in this commit. If git ignores your inventory, add it with "git add --force".`;
  const warning: Warning = { code: 'example-inventory', message, namesFile: true, file, line: null, hosts: [] };
  return { ...found, clusters: found.clusters.map((each) => ({ ...each, warnings: [warning, ...each.warnings] })) };
}

/** All inventories with a cluster, plus one invalid and one unrecognized inventory for error messages. */
interface ScanResult {
  readonly found: readonly Candidate[];
  readonly broken: Candidate | null;
  readonly unclear: Candidate | null;
  /** The files of everything that looks like an inventory. */
  readonly paths: readonly string[];
}

/** Reads inventories and their variables files. With `areGuesses`, skips files that do not look like inventories. */
async function scanSources(
  files: CommitFiles,
  inputs: FindInputs,
  places: readonly InventorySource[],
  areGuesses = false,
): Promise<ScanResult> {
  const playbookDir = inputs.playbookDir == null ? null : normalizePath(inputs.playbookDir);
  const paths = filesToRead(files.entries, places, playbookDir);
  const contents = await files.read(paths);
  const reader = new CommitReader(contents, inputs.vaultPassword, paths, inputs.sops);
  const tree = [...files.entries.keys()];
  const plausible: InventorySource[] = [];
  const found: Candidate[] = [];
  let broken: Candidate | null = null;
  let unclear: Candidate | null = null;
  for (const location of places) {
    if (areGuesses && !mayBeInventory(contents.get(location.path))) continue;
    let inventory = new Inventory(location.files, reader, playbookDir, tree);
    if (playbookDir === null && usesDeprecatedController(inventory)) {
      // It predates playbook directory detection, and additional variables could change its roles.
      inventory = new Inventory(
        location.files,
        reader,
        location.files.includes(location.path) ? folderOf(location.path) : location.path,
      );
    }
    if (!areGuesses || inventory.groups.hosts.size > 0) plausible.push(location);
    const declared = declareClusters(inventory, inputs);
    const unread =
      declared.clusters.length === 0
        ? []
        : await unreadFiles(files, location, playbookDir, inventory, declared.clusters);
    const clusters = declared.clusters.map((each) => ({ ...each, warnings: [...each.warnings, ...unread] }));
    const candidate: Candidate = { location, inventory, paths, ...declared, clusters };
    // Other YAML files, such as Helm values, also have keys like `server` and `hosts`.
    const isOtherYaml =
      areGuesses && inventory.skipped.length > 0 && !clusters.some(({ valid }) => valid) && !hasK3sGroup(candidate);
    if (candidate.clusters.length > 0 && !isOtherYaml) found.push(candidate);
    else if (inventory.problems.length > 0) broken ??= candidate;
    else if (
      inventory.groups.hosts.size > 0 &&
      (unclear === null || (hasK3sGroup(candidate) && !hasK3sGroup(unclear)))
    ) {
      unclear = candidate;
    }
  }
  return { found, broken, unclear, paths: filesToRead(files.entries, plausible, playbookDir) };
}

function lacksGroup({ problems }: Cluster): boolean {
  return problems.some(({ code }) => code === 'no-such-group');
}

function hasK3sGroup({ inventory }: Candidate): boolean {
  return inventory.groups.named.some(({ name }) => isK3sName(name));
}

/**
 * Prefers real inventories to examples, and certain matches to guesses. A directory replaces its files as a candidate
 * only if no single file contains both servers and agents.
 */
function bestCandidates(candidates: readonly Candidate[]): readonly Candidate[] {
  // Prefer inventories that contain the groups from the inputs.
  const whole = candidates.filter(({ clusters }) => !clusters.some(lacksGroup));
  const all = whole.length > 0 ? whole : candidates;
  const hasAgents = ({ clusters, isCertain }: Candidate): boolean =>
    isCertain && clusters.some(({ hosts }) => hosts.some(({ role }) => role === 'agent'));
  const within = ({ location }: Candidate): readonly Candidate[] =>
    all.filter((one) => one.location !== location && location.files.includes(one.location.path));
  const isNeeded = (folder: Candidate): boolean => hasAgents(folder) && !within(folder).some(hasAgents);
  const parts = new Set(all.filter(isNeeded).flatMap(within));
  const found = all.filter((each) => !parts.has(each) && (within(each).length === 0 || isNeeded(each)));
  const own = found.filter(({ location }) => !isExample(location.path));
  const left = own.length > 0 ? own : found;
  const sure = left.filter(({ isCertain }) => isCertain);
  return sure.length > 0 ? sure : left;
}

function ambiguousInventories(candidates: readonly Candidate[]): NotFound {
  const lines = candidates.map(({ location, clusters }) => {
    const servers = clusters.flatMap((cluster) => cluster.servers).join(', ');
    return `"${optionValue('inventory', location.path)}" (servers: ${servers === '' ? 'not readable' : servers})`;
  });
  const message = `${candidates.length} inventories in this commit contain a k3s cluster. Choose one with the ${optionNoun()} ${lines.join(', or ')}.`;
  // No file is reported, because it would become `previousPath` and bias the search in the head commit.
  return { code: 'several-inventories', message, file: null };
}

const MAX_LISTED_GROUPS = 20;
const SERVER_GROUP_NAMES = ['server', 'master', 'servers', 'masters'];

function noClusterProblem(path: string, candidate: Candidate | null): NotFound {
  const named = candidate?.inventory.groups.named ?? [];
  const names = ['all', ...named.map(({ name }) => name)];
  const withCount = (name: string): string => `${name} (${candidate?.inventory.groups.namesOf(name).length ?? 0})`;
  const shown = listNames(names, MAX_LISTED_GROUPS, withCount);
  const isTypo = (name: string): boolean =>
    roleName(name) === null && SERVER_GROUP_NAMES.some((word) => isOneTypo(name, word));
  const typo = named.find(({ name }) => isTypo(name));
  if (typo !== undefined) {
    const message = `No server group was found in ${path}. Did you mean ${SERVER_GROUP_NAMES.find((word) => isOneTypo(typo.name, word))} instead of ${typo.name}?`;
    return { code: 'no-cluster', message, namesFile: true, file: path };
  }
  const sites = candidate === null ? [] : likelyCollectionGroups(candidate.inventory);
  if (sites.length > 0) {
    const message = `${path} has variables of exadev.github_runner, but no group github_runner_cluster. Name each cluster's group with the ${optionNoun()} "${optionValue('cluster-groups', sites.join(','))}". Groups and host counts: ${shown}.`;
    return { code: 'no-cluster', message, namesFile: true, file: path };
  }
  const message = `No server group with hosts was found in ${path}. Groups and host counts: ${shown}. Set the ${option('server-groups', 'agent-groups')}, or set k3s_control_node: true on each server.`;
  const locked = [...(candidate?.inventory.locked ?? [])].join(', ');
  const hint =
    locked === ''
      ? ''
      : ` The roles may be in ${locked}, which cannot be read without the ${option('vault-password')}.`;
  return { code: 'no-cluster', message: message + hint, namesFile: true, file: path };
}
