// Finds the inventory of a commit when the `inventory` input is not set.
//
// The search runs in rounds, from the strongest evidence to the weakest, and ends at the first round with a real
// inventory that contains a k3s cluster. For example, with `inventory/sample/hosts.ini` and `lab.yml`, the round by
// name finds only an example, so the search continues and selects `lab.yml`. A wrong choice would apply another
// cluster's roles, so a tie is an error, and so is a broken inventory that was probably meant.

import { quoteExportCommand } from '#core/inventory/exports.js';
import {
  type CommitFiles,
  type InventorySource,
  inventoryAt,
  isExample,
  listDirectory,
  normalizePath,
} from '#core/inventory/paths.js';
import { configPaths, describeSkipped, type SearchRounds, searchRounds } from '#core/inventory/search-rounds.js';
import { bareOptionValue, option, optionNoun } from '#core/messages/option-names.js';
import type { Problem, Warning } from '#core/messages/problem.js';
import { isK3sName, parseRoleGroupName } from '../discovery/group-names.js';
import { hasEnabledCluster } from '../fleet.js';
import { ENABLED, PINS } from '../variables.js';
import {
  bestCandidates,
  type Candidate,
  chooseDirectoryOrFiles,
  hasReadableCluster,
  lacksGroup,
  type ReadInputs,
  type ScanResult,
  scanSources,
} from './candidates.js';
import {
  ambiguousInventories,
  isNotFound,
  missingConfiguredInventory,
  type NotFound,
  noClusterProblem,
  noInventoryProblem,
} from './not-found.js';

export interface SearchInputs extends ReadInputs {
  /**
   * The inventory that enabled fleet-role in the base commit, if any. An edit that disables fleet-role is still about
   * that inventory.
   */
  readonly enabledBefore?: string | null;
}

/** In order of priority. `previous` is the inventory's path in another commit. `SearchRounds` explains the others. */
const ROUNDS = ['configured', 'previous', 'byName', 'others'] as const;
type Round = (typeof ROUNDS)[number];

/** Reads the inventory at an explicit path, without a search. */
export async function readInventoryAt(
  files: CommitFiles,
  inputs: ReadInputs,
  path: string,
): Promise<Candidate | NotFound> {
  // A directory that has only links is read through its first one, whose error then says so.
  const findLink = (): string => listDirectory(files.entries, normalizePath(path) ?? path)[0] ?? path;
  const location = inventoryAt(files.entries, path) ?? inventoryAt(files.entries, findLink());
  if (location === null) {
    const message = `The inventory ${path} is not in this commit. Correct the ${option('inventory')}, or add the file (with "git add --force" if .gitignore excludes it).`;
    return { code: 'no-inventory', message, file: null };
  }
  const { found, broken, unclear, paths } = await scanSources(files, inputs, [location]);
  return found[0] ?? broken ?? { ...noClusterProblem(location.path, unclear), paths };
}

/**
 * Searches for the inventory, and reports the other inventories and the files that the search skipped. `readFleet`
 * explains the parameters.
 */
export async function searchForInventory(
  files: CommitFiles,
  inputs: SearchInputs,
  previousPath: string | null,
  isEdited: (path: string) => boolean,
): Promise<Candidate | NotFound> {
  const { entries } = files;
  const configs = configPaths(entries);
  const rounds = searchRounds(entries, await files.read(configs));
  const search = new InventorySearch(files, inputs, rounds);
  const selected = await search.select(previousPath);
  const skipped = [...rounds.skipped.byName];
  if (search.scanned.has('others')) skipped.push(...rounds.skipped.others);

  if (isNotFound(selected)) {
    const hint = skipped.length === 0 ? '' : ` ${describeSkipped(entries, skipped)}`;
    const read = [...search.scanned.values()].flatMap(({ paths }) => paths);
    const paths = [...configs, ...read, ...(selected.paths ?? []), ...rounds.skipped.byName];
    return { ...selected, message: selected.message + hint, paths };
  }
  const warnings = await search.secondInventoryWarnings(selected.location, isEdited);
  if (skipped.length > 0 && !rounds.configured.includes(selected.location)) {
    const message = describeSkipped(entries, skipped);
    warnings.push({ code: 'search-incomplete', message, file: null, line: null, hosts: [] });
  }
  return { ...withWarnings(selected, warnings), paths: [...configs, ...selected.paths] };
}

/** Every inventory with a k3s cluster, from all rounds. An example counts only if ansible.cfg names it. */
export async function listInventories(files: CommitFiles, inputs: ReadInputs): Promise<readonly Candidate[]> {
  const rounds = searchRounds(files.entries, await files.read(configPaths(files.entries)));
  return new InventorySearch(files, inputs, rounds).list();
}

class InventorySearch {
  /** The results of the rounds that `select` has reached, in order. */
  readonly scanned = new Map<Round, ScanResult>();
  readonly #files: CommitFiles;
  readonly #inputs: SearchInputs;
  readonly #rounds: SearchRounds;

  constructor(files: CommitFiles, inputs: SearchInputs, rounds: SearchRounds) {
    this.#files = files;
    this.#inputs = inputs;
    this.#rounds = rounds;
  }

  async select(previousPath: string | null): Promise<Candidate | NotFound> {
    const first = await this.#selectByRounds(previousPath);
    // After `init -i prod.ini`, that inventory is meant, even if the rounds find several or ansible.cfg names another.
    const mayBeOverruled = isNotFound(first) ? first.code === 'several-inventories' : !isSetUp(first);
    if (!mayBeOverruled) return first;
    const [enabledBefore] = await this.#readEnabledBefore();
    if (enabledBefore !== undefined) return enabledBefore;
    const enabled = await this.#findOnlyEnabled();
    if (enabled === null) return first;
    return isNotFound(first) || enabled.location.path !== first.location.path ? enabled : first;
  }

  async list(): Promise<readonly Candidate[]> {
    const { found: configured } = await this.#scan('configured', this.#rounds.configured);
    const known = configured.flatMap(({ location }) => location.files);
    const searched = await this.#findAll(({ files }) => !files.some((file) => known.includes(file)));
    const real = chooseDirectoryOrFiles(searched).filter(({ location }) => !isExample(location.path));
    return [...configured, ...real].filter(hasReadableCluster);
  }

  /** Warns about each other inventory with a cluster that the edit touches, because this run ignores it. */
  async secondInventoryWarnings(selected: InventorySource, isEdited: (path: string) => boolean): Promise<Warning[]> {
    const isOtherEdited = ({ path, files }: InventorySource): boolean =>
      !isExample(path) && !files.some((file) => selected.files.includes(file)) && files.some(isEdited);
    return bestCandidates(await this.#findAll(isOtherEdited))
      .filter(hasReadableCluster)
      .map(({ location: { path } }): Warning => {
        const message = `${path} also contains a k3s cluster, but this run covers only ${selected.path}. Set the ${option('inventory')}, with one run for each inventory.`;
        return { code: 'second-inventory', message, namesFile: true, file: path, line: null, hosts: [] };
      });
  }

  async #selectByRounds(previousPath: string | null): Promise<Candidate | NotFound> {
    const previous = previousPath === null ? null : inventoryAt(this.#files.entries, previousPath);
    const sources = { ...this.#rounds, previous: previous === null ? [] : [previous] };
    // These count only if no later round finds anything better.
    let withoutPinnedGroups: Candidate | null = null;
    let examples: readonly Candidate[] = [];
    for (const round of ROUNDS) {
      const result = await this.#scan(round, sources[round]);
      this.scanned.set(round, result);
      const best = bestCandidates(result.found);
      const [first] = best;
      if (first === undefined) {
        // Report errors in a configured or previously used inventory instead of selecting another file.
        const isMeant = round === 'configured' || round === 'previous';
        if (isMeant && result.broken !== null) return this.#withStaticAlternatives(result.broken);
        continue;
      }
      if (round === 'configured' && hasOnlyForeignPins(first)) {
        withoutPinnedGroups = first;
        continue;
      }
      if (!isExample(first.location.path) || (round === 'configured' && (await this.#isExampleInUse(first))))
        return best.length > 1 ? ambiguousInventories(best) : this.#withStaticAlternatives(first);
      if (examples.length === 0) examples = best;
    }
    return withoutPinnedGroups ?? this.#fallBack(examples);
  }

  /**
   * An example that ansible.cfg names is in use if it enables fleet-role. But after `init -i lab.ini`, the same
   * group_vars enable the `lab.example.ini` beside it too, and that says nothing about the example.
   */
  async #isExampleInUse(example: Candidate): Promise<boolean> {
    if (!hasEnabledCluster(example)) return false;
    const real = await this.#findOnlyEnabled();
    const enablingFile = findEnablingFile(example);
    return real === null || enablingFile === null || enablingFile !== findEnablingFile(real);
  }

  /**
   * No round has a real inventory with a cluster. A real one that is invalid, unrecognized or missing is reported
   * before an example is used.
   */
  #fallBack(examples: readonly Candidate[]): Candidate | NotFound {
    const { configured, missing } = this.#rounds;
    const [example] = examples;
    const outranksExample = ({ location }: Candidate): boolean =>
      example === undefined || (!isExample(location.path) && !configured.includes(example.location));
    for (const [round, { broken, unclear }] of this.scanned) {
      if (round === 'others') continue;
      if (broken !== null && outranksExample(broken) && isMeantAsInventory(broken)) return broken;
      if (unclear !== null && outranksExample(unclear)) return noClusterProblem(unclear.location.path, unclear);
    }
    if (missing[0] !== undefined) return missingConfiguredInventory(missing[0]);
    if (example === undefined) return noInventoryProblem();
    return examples.length > 1 ? ambiguousInventories(examples) : withExampleWarning(example);
  }

  async #readEnabledBefore(): Promise<readonly Candidate[]> {
    const { enabledBefore } = this.#inputs;
    const location = enabledBefore ? inventoryAt(this.#files.entries, enabledBefore) : null;
    return location === null ? [] : (await this.#scan('previous', [location])).found;
  }

  /** The real inventory that enables fleet-role; null unless there is exactly one. */
  async #findOnlyEnabled(): Promise<Candidate | null> {
    const named = this.scanned.get('byName') ?? (await this.#scan('byName', this.#rounds.byName));
    const guessed = this.scanned.get('others') ?? (await this.#scan('others', this.#rounds.others));
    const [only, another] = bestCandidates([...named.found, ...guessed.found]).filter(
      (each) => !isExample(each.location.path) && hasEnabledCluster(each),
    );
    return only !== undefined && another === undefined ? only : null;
  }

  /**
   * If the selected inventory is dynamic, the k3s playbook may be run with a static one. That one could be outdated, so
   * it is named in an error instead of being used.
   */
  async #withStaticAlternatives(selected: Candidate): Promise<Candidate | NotFound> {
    const dynamicIn = ({ inventory }: Candidate): Problem | undefined =>
      inventory.problems.find(({ code }) => code === 'not-read');
    const dynamic = dynamicIn(selected);
    if (dynamic === undefined) return selected;
    const isUsable = (each: Candidate): boolean =>
      dynamicIn(each) === undefined && !isExample(each.location.path) && hasReadableCluster(each);
    const usable = bestCandidates((await this.#findAll(() => true)).filter(isUsable));
    if (usable.length === 0) return selected;
    const choices = usable.map(({ location }) => `"${bareOptionValue('inventory', location.path)}"`).join(' or ');
    const message = `${dynamic.file} is a plugin, a script or encrypted, so fleet-role cannot read it. A static inventory in this commit contains a k3s cluster. If your k3s playbook uses it, set the ${optionNoun()} ${choices}. Otherwise run ${quoteExportCommand(dynamic.file ?? '')}.`;
    const paths = usable.flatMap((each) => each.paths);
    return { code: 'not-read', message, namesFile: true, file: dynamic.file, paths };
  }

  /** The inventories with a cluster among the wanted sources of the last two rounds. */
  async #findAll(isWanted: (source: InventorySource) => boolean): Promise<readonly Candidate[]> {
    const named = await this.#scan('byName', this.#rounds.byName.filter(isWanted));
    const guessed = await this.#scan('others', this.#rounds.others.filter(isWanted));
    return [...named.found, ...guessed.found];
  }

  #scan(round: Round, sources: readonly InventorySource[]): Promise<ScanResult> {
    return scanSources(this.#files, this.#inputs, sources, round === 'others');
  }
}

function findEnablingFile({ clusters }: Candidate): string | null {
  return clusters.find(({ isEnabled }) => isEnabled)?.hosts[0]?.sources.get(ENABLED)?.file ?? null;
}

/** A pin in shared variables also applies to an inventory of other machines, which has none of the pinned groups. */
function hasOnlyForeignPins({ isCertain, inventory, clusters }: Candidate): boolean {
  return !isCertain && inventory.defines(PINS) && clusters.every(lacksGroup);
}

/**
 * Whether a file with errors is a broken inventory. One with only structure errors is usually something else, such as a
 * playbook, which is rejected at line 1.
 */
function isMeantAsInventory({ location, inventory: { problems, groups } }: Candidate): boolean {
  const hasUsualName = /(?:^|\/)(?:hosts|inventory)(?:\.\w+)?$/.test(location.path);
  if (hasUsualName && problems.some(({ line }) => line !== 1)) return true;
  if (problems.some(({ code }) => code !== 'bad-structure')) return true;
  return groups.named.some(({ name }) => isK3sName(name) || parseRoleGroupName(name) !== null);
}

/**
 * Whether the inventory is configured for fleet-role. `fleet_role_enabled: false` counts, because the next apply may
 * have to release that cluster, and must not turn to another inventory.
 */
function isSetUp({ inventory, clusters }: Candidate): boolean {
  const hasVariables = inventory.defines(ENABLED) || inventory.defines(PINS);
  // An inventory with errors may enable fleet-role once they are fixed.
  const mayBeEnabled = inventory.problems.length > 0 || clusters.some(({ isEnabled }) => isEnabled !== false);
  return hasVariables || mayBeEnabled;
}

/** Several provisioning tools ship an example inventory and list the real one in .gitignore. */
function withExampleWarning(found: Candidate): Candidate {
  const file = found.location.path;
  const message = `${file} looks like an example, but it is the only inventory in this commit. If git ignores your inventory, add it with "git add --force".`;
  const warning: Warning = { code: 'example-inventory', message, namesFile: true, file, line: null, hosts: [] };
  return withWarnings(found, [warning]);
}

function withWarnings(candidate: Candidate, warnings: readonly Warning[]): Candidate {
  const clusters = candidate.clusters.map((each) => ({ ...each, warnings: [...warnings, ...each.warnings] }));
  return { ...candidate, clusters };
}
