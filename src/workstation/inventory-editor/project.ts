// Reads the working tree that `init` and `move` edit: its inventory, the clusters in it, and what it takes to decrypt
// it.

import type { Repository } from '#adapters/git/repository.js';
import type { Cluster, Fleet } from '#core/fleet/fleet.js';
import { playbookDirOf } from '#core/fleet/inventory-search/candidates.js';
import { type FindInputs, type ReadFleet, readFleet } from '#core/fleet/read-fleet.js';
import type { Inventory } from '#core/inventory/inventory.js';
import { type CommitFiles, type InventorySource, inventoryAt } from '#core/inventory/paths.js';
import { configPaths, searchRounds } from '#core/inventory/search-rounds.js';
import type { SopsResult } from '#core/inventory/sops.js';
import { UserError } from '#core/messages/errors.js';
import { describeCodeReference } from '#core/messages/manual.js';
import { withLocation } from '#core/messages/problem.js';
import { type Audience, Confidential } from '#engine/revisions/secrets/confidential.js';
import type { Checkout } from './checkout.js';
import { ignoredVariables, readIgnoredFiles } from './ignored-files.js';
import { type SopsUse, sopsUse } from './sops-use.js';

/** What a pull request's plan cannot tell without a key. `roles` includes which hosts the cluster has. */
export type Hidden = 'roles' | 'addresses' | 'nothing';

/** A working tree with a valid inventory. */
export interface Project {
  readonly checkout: Checkout;
  /** The files that git does not ignore, and every ansible.cfg. */
  readonly files: CommitFiles;
  /** `inventory` is set unless ansible.cfg merges several sources, which one path cannot name. */
  readonly inputs: FindInputs;
  /** The path and the files of the inventory. */
  readonly source: InventorySource;
  readonly inventory: Inventory;
  readonly fleet: Fleet;
  /** It is `nothing` for a key that this workstation lacks too. */
  readonly hiddenBy: Readonly<Record<'vault' | 'sops', Hidden>>;
  readonly sops: SopsUse;
  /** The files that Ansible reads for this inventory, but that git ignores. */
  readonly ignored: readonly string[];
}

/** @throws UserError with the inventory's errors. */
export async function readProject(
  checkout: Checkout,
  visible: CommitFiles,
  inputs: FindInputs,
  audience: Audience = 'others',
): Promise<Project> {
  const { files, ignored } = await readIgnoredFiles(checkout, visible, inputs.inventory);

  const { reading, usedSops } = await readAndWatchSops(files, inputs);
  const { fleet } = reading;
  const { inventory, source: named } = requireValid(reading, files, audience);
  const merged = await findMergedSource(files, inputs, named);
  const source = merged ?? named;

  // Reading again without a key shows whether the roles and addresses depend on it.
  const readWithout = (key: Partial<FindInputs>): Promise<ReadFleet> =>
    readFleet(files, { ...inputs, isKeylessByDesign: true, ...key }, null);
  const withoutVault = inputs.vaultPassword === null ? reading : await readWithout({ vaultPassword: null });
  const withoutSops = usedSops ? await readWithout({ sops: undefined }) : reading;
  const hiddenBy = { vault: findHidden(fleet, withoutVault.fleet), sops: findHidden(fleet, withoutSops.fleet) };

  // An ignored ansible.cfg matters only if it merges several sources. Otherwise a workflow can name the inventory.
  const ignoredConfigs =
    merged === undefined ? [] : configPaths(files.entries).filter((each) => ignored.includes(each));
  return {
    checkout,
    files,
    inputs: { ...inputs, inventory: merged === undefined ? named.path || '.' : null },
    source,
    inventory,
    fleet,
    hiddenBy,
    sops: sopsUse(reading, withoutSops),
    ignored: [...ignoredConfigs, ...ignoredVariables(files, source, playbookDirOf(inputs), ignored)],
  };
}

function findHidden(whole: Fleet, keyless: Fleet): Hidden {
  const rolesOf = ({ clusters }: Fleet): string =>
    JSON.stringify(clusters.map(({ valid, hosts }) => [valid, hosts.map(({ name, role }) => [name, role]).sort()]));
  if (rolesOf(keyless) !== rolesOf(whole)) return 'roles';
  return topologyOf(keyless) === topologyOf(whole) ? 'nothing' : 'addresses';
}

/** Reads the fleet, and notes whether that took a SOPS file. */
async function readAndWatchSops(
  files: CommitFiles,
  inputs: FindInputs,
): Promise<{ readonly reading: ReadFleet; readonly usedSops: boolean }> {
  const { sops } = inputs;
  if (sops === undefined) return { reading: await readFleet(files, inputs, null), usedSops: false };
  let usedSops = false;
  const watched = (text: string): SopsResult => {
    usedSops = true;
    return sops(text);
  };
  const reading = await readFleet(files, { ...inputs, sops: watched }, null);
  return { reading, usedSops };
}

/** @throws UserError with the inventory's errors. */
function requireValid(
  { fleet, inventory }: ReadFleet,
  files: CommitFiles,
  audience: Audience,
): Pick<Project, 'inventory' | 'source'> {
  const errors = new Set(
    fleet.clusters.flatMap(({ problems }) => problems.map((each) => `${withLocation(each)} [${each.code}]`)),
  );
  const source = inventoryAt(files.entries, fleet.inventory ?? '');
  if (errors.size === 0 && inventory !== null && source !== null) return { inventory, source };
  if (errors.size > 0) errors.add(describeCodeReference());
  else if (source === null)
    errors.add(
      `A workflow cannot name the inventory ${fleet.inventory}. Rename it, so that it starts with neither $ nor ~.`,
    );
  const confidential = new Confidential(audience).add({ fleet, inventory, files });
  throw new UserError(confidential.hide([...errors, 'Nothing was written.'].join('\n')));
}

/** With `inventory = a,b` in ansible.cfg, the fleet names only `a`. This returns the source with the files of both. */
async function findMergedSource(
  files: CommitFiles,
  inputs: FindInputs,
  first: InventorySource,
): Promise<InventorySource | undefined> {
  const { configured } = searchRounds(files.entries, await files.read(configPaths(files.entries)));
  if (inputs.inventory !== null) return undefined;
  return configured.find((each) => each.path === first.path && each.files.length > first.files.length);
}

export function clusterOf({ fleet }: Project, host: string): Cluster | undefined {
  return fleet.clusters.find(({ hosts }) => hosts.some(({ name }) => name === host));
}

/** The inputs of a later run, which finds the roles through the pins. */
export function withoutGroupOptions(inputs: FindInputs): FindInputs {
  return { ...inputs, serverGroups: [], agentGroups: [] };
}

/** All clusters of the project's inventory, as the last commit has them. */
export async function readCommitted({ files, inputs }: Project, repository: Repository): Promise<ReadFleet> {
  return readFleet(await repository.files(files.commit), { ...withoutGroupOptions(inputs), clusterGroups: [] }, null);
}

/** The project as it will be read once a pin leaves these hosts out. */
export function withoutHosts(project: Project, names: readonly string[]): Project {
  if (names.length === 0) return project;
  const clusters = project.fleet.clusters.map((cluster) => ({
    ...cluster,
    discoverySummary: '',
    hosts: cluster.hosts.filter(({ name }) => !names.includes(name)),
  }));
  return { ...project, fleet: { ...project.fleet, clusters } };
}

/** Equal for two readings that have the same hosts, roles, addresses and join URLs. */
export function topologyOf({ clusters }: Fleet, withJoinUrls = true): string {
  return JSON.stringify(
    clusters.map(({ valid, hosts }) => [
      valid,
      hosts.map(({ name, role, address, joinUrl }) => [name, role, address, withJoinUrls && joinUrl]),
    ]),
  );
}
