// Reads the fleet at the head and at earlier commits, so that all readings describe the same inventory.
//
// The head and the base depend on each other. The base tells discovery which inventory to prefer in the head. The head
// may then show that discovery chose the wrong inventory or groups in the base. The base is therefore read first, then
// the head, and then the base is revised, as is every commit that is read later.

import type { CommitFiles, Repository } from '#adapters/git/repository.js';
import { rememberPassword } from '#adapters/hosts/remote/redact-secrets.js';
import { withoutDoubtedHosts } from '#core/fleet/diff/doubted-hosts.js';
import { readPins } from '#core/fleet/discovery/pins.js';
import { type Fleet, hasEnabledCluster } from '#core/fleet/fleet.js';
import { type FindInputs, type ReadFleet, readFleet } from '#core/fleet/read-fleet.js';
import type { SopsDecrypter } from '#core/inventory/sops.js';
import { variablesFolderOf } from '#core/inventory/variables-files.js';
import type { ProblemCode } from '#core/messages/problem.js';
import type { Settings } from '#core/settings/settings.js';
import { type Audience, Confidential } from './secrets/confidential.js';
import { secretsToMask } from './secrets/runner-masks.js';

const AUTO_DISCOVERY = { inventory: null, clusterGroups: [], serverGroups: [], agentGroups: [] };
const NOT_FOUND_CODES: readonly ProblemCode[] = ['no-inventory', 'no-such-group'];

export interface FleetAtCommit extends ReadFleet {
  readonly files: CommitFiles;
}

export class FleetReader {
  /** The decrypted values of everything that has been read. */
  readonly confidential: Confidential;
  readonly #repository: Repository;
  readonly #settings: Settings & FindInputs;
  readonly #mask: (secret: string) => void;
  readonly #sops: SopsDecrypter | undefined;
  readonly #earlierCommits = new Map<string, Promise<FleetAtCommit>>();
  /** Set by `readHead`, if the settings name no inventory and the one that was discovered enables fleet-role. */
  #headInventory: string | null = null;
  #head: FleetAtCommit | null = null;

  constructor(
    repository: Repository,
    settings: Settings & FindInputs,
    mask: (secret: string) => void,
    sops: SopsDecrypter | undefined,
    audience: Audience,
  ) {
    const passwords = [settings.token, settings.vaultPassword, settings.becomePassword].filter((each) => each !== null);
    for (const password of passwords) rememberPassword(password);
    this.confidential = new Confidential(audience, passwords);
    this.#repository = repository;
    this.#settings = settings;
    this.#mask = mask;
    this.#sops = sops;
  }

  /**
   * Reads one tree, and registers its decrypted values for masking.
   * @param preferredPath the inventory that discovery tries first.
   */
  async read(
    files: CommitFiles,
    preferredPath: string | null,
    inputs: FindInputs = this.#settings,
    isEdited?: (path: string) => boolean,
  ): Promise<FleetAtCommit> {
    const found = await readFleet(files, { ...inputs, sops: this.#sops }, preferredPath, isEdited);
    const reading = { ...found, files };
    for (const secret of secretsToMask(reading)) this.#mask(secret);
    for (const credential of reading.inventory?.credentials ?? []) rememberPassword(credential);
    this.confidential.add(reading);
    return reading;
  }

  /** Reads and caches a commit that the head is compared with. */
  readEarlierCommit(commit: string): Promise<FleetAtCommit> {
    let reading = this.#earlierCommits.get(commit);
    if (reading === undefined) {
      reading = this.#repository
        .files(commit)
        .then((files) => this.#readEarlierFiles(files))
        .then((read) => this.#revise(read));
      this.#earlierCommits.set(commit, reading);
    }
    return reading;
  }

  /** The base's inventory is tried first, so that an edit that breaks it does not make discovery pick another file. */
  async readHead(files: CommitFiles, base: FleetAtCommit | null): Promise<FleetAtCommit> {
    const isEdited = (path: string): boolean => base !== null && isChanged(path, base.files, files);
    const baseInventory = base?.fleet.inventory ?? null;
    const enabledBefore = base !== null && hasEnabledCluster(base.fleet) ? baseInventory : null;
    const head = await this.read(files, baseInventory, { ...this.#settings, enabledBefore }, isEdited);
    if (this.#settings.inventory === null && hasEnabledCluster(head.fleet)) this.#headInventory = head.fleet.inventory;
    this.#head = head;
    if (base !== null) this.#earlierCommits.set(base.files.commit, this.#revise(base));
    return head;
  }

  /** Corrects the reading of an earlier commit with what the head has shown. */
  async #revise(first: FleetAtCommit): Promise<FleetAtCommit> {
    const head = this.#head;
    if (head === null) return first;
    let reading = first;
    if (this.#isAboutOtherInventory(first)) {
      const ofHeadInventory = await this.read(first.files, null, { ...this.#settings, inventory: this.#headInventory });
      if (ofHeadInventory.inventory !== null) reading = ofHeadInventory;
    }

    // The edit may have moved the playbook and its variables to the directory that the settings name.
    const hasMoved = (path: string): boolean =>
      variablesFolderOf(path) !== null && !first.paths.includes(path) && !head.files.entries.has(path);
    if (
      this.#settings.playbookDir !== null &&
      (first.inventory === null || first.files.entries.keys().some(hasMoved))
    ) {
      const detected = await this.read(first.files, head.fleet.inventory, { ...this.#settings, playbookDir: null });
      if (first.inventory === null || detected.paths.some(hasMoved)) reading = detected;
    }

    // The head may be the first commit to pin groups that discovery does not find. Their hosts were in the cluster
    // before, so they must not count as new.
    const defaultPins = head.inventory && readPins(head.inventory);
    if (defaultPins !== null && !reading.fleet.clusters.some((each) => each.isEnabled || each.hasExplicitGroups)) {
      const pinned = await this.read(first.files, head.fleet.inventory, { ...this.#settings, defaultPins });
      if (hasOtherNodes(pinned.fleet, reading.fleet)) return pinned;
    }

    // Discovery may have guessed that a host is an agent, which the head's first pin leaves out. It was never a node.
    return { ...reading, fleet: withoutDoubtedHosts(reading.fleet, head) };
  }

  async #readEarlierFiles(files: CommitFiles): Promise<FleetAtCommit> {
    const reading = await this.read(files, null);
    // The settings describe the head. The inventory file and its groups may have had other names in this commit.
    const isNothingFound = reading.fleet.clusters.every(({ problems }) =>
      problems.some(({ code }) => NOT_FOUND_CODES.includes(code)),
    );
    return isNothingFound ? this.read(files, null, { ...this.#settings, ...AUTO_DISCOVERY }) : reading;
  }

  /**
   * The head may be the first commit in which one of several inventories enables fleet-role. In an earlier commit,
   * discovery may then have picked another one.
   */
  #isAboutOtherInventory({ fleet }: FleetAtCommit): boolean {
    return this.#headInventory !== null && fleet.inventory !== this.#headInventory && !hasEnabledCluster(fleet);
  }
}

/** Whether the valid clusters of one reading have a host, or a role of a host, that those of the other lack. */
function hasOtherNodes(one: Fleet, other: Fleet): boolean {
  const nodesOf = ({ clusters }: Fleet): readonly string[] =>
    clusters.filter(({ valid }) => valid).flatMap(({ hosts }) => hosts.map(({ name, role }) => `${role} ${name}`));
  const known = new Set(nodesOf(other));
  return nodesOf(one).some((node) => !known.has(node));
}

/** Those of `paths` whose content differs between two trees, sorted. */
export function changedFiles(paths: readonly string[], one: CommitFiles, other: CommitFiles): readonly string[] {
  return [...new Set(paths)].filter((path) => isChanged(path, one, other)).sort();
}

export function isChanged(path: string, one: CommitFiles, other: CommitFiles): boolean {
  return one.entries.get(path)?.oid !== other.entries.get(path)?.oid;
}
