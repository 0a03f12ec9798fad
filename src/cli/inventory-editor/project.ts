import { UserError } from '../../errors.js';
import type { Fleet } from '../../fleet/fleet.js';
import { type FindInputs, readFleet } from '../../fleet/read-fleet.js';
import type { Inventory } from '../../inventory/inventory.js';
import {
  type CommitFiles,
  configPaths,
  type InventorySource,
  inventoryAt,
  normalizePath,
  searchRounds,
} from '../../inventory/paths.js';
import type { SopsResult } from '../../inventory/sops.js';
import { type Audience, Confidential } from '../../loading/confidential.js';
import { withLocation } from '../../problem.js';
import type { Checkout } from './checkout.js';
import { ignoredVariables, requireTracked, withIgnoredConfigs } from './ignored-files.js';
import { type SopsUse, sopsUse } from './sops-use.js';

/** A working tree with a valid inventory. */
export interface Project {
  readonly checkout: Checkout;
  readonly files: CommitFiles;
  /** `inventory` is set unless ansible.cfg merges several sources, which one path cannot name. */
  readonly inputs: FindInputs;
  readonly source: InventorySource;
  readonly inventory: Inventory;
  readonly fleet: Fleet;
  /** Whether roles or addresses are encrypted. */
  readonly needsVault: boolean;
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
  const ignored = checkout.ignoredAnsibleFiles();
  const files = withIgnoredConfigs(checkout, visible, ignored);
  await requireTracked(checkout, files, inputs.inventory, ignored);
  let hasDecrypted = false;
  const { sops } = inputs;
  const watched =
    sops &&
    ((text: string): SopsResult => {
      hasDecrypted = true;
      return sops(text);
    });
  const reading = await readFleet(files, { ...inputs, sops: watched }, null);
  const { fleet, inventory } = reading;
  const errors = new Set(
    fleet.clusters.flatMap(({ problems }) => problems.map((each) => `${withLocation(each)} [${each.code}]`)),
  );
  const named = inventoryAt(files.entries, fleet.inventory ?? '');
  if (errors.size === 0 && named === null)
    errors.add(
      `A workflow cannot name the inventory ${fleet.inventory}. Rename it, so that it starts with neither $ nor ~.`,
    );
  if (errors.size > 0 || inventory === null || named === null)
    throw new UserError(
      new Confidential(audience).add({ fleet, inventory, files }).hide([...errors, 'Nothing was written.'].join('\n')),
    );
  const { configured } = searchRounds(files.entries, await files.read(configPaths(files.entries)));
  const merged = configured.find(
    ({ path, files: own }) => inputs.inventory === null && path === named.path && own.length > named.files.length,
  );
  const path = merged === undefined ? named.path || '.' : null;
  const [withoutVault, withoutSops] = [
    inputs.vaultPassword === null ? reading : await readFleet(files, { ...inputs, vaultPassword: null }, null),
    hasDecrypted ? await readFleet(files, { ...inputs, sops: undefined }, null) : reading,
  ];
  return {
    checkout,
    files,
    inputs: { ...inputs, inventory: path },
    source: merged ?? named,
    inventory,
    fleet,
    needsVault: topologyOf(withoutVault.fleet) !== topologyOf(fleet),
    sops: sopsUse(reading, withoutSops, topologyOf(withoutSops.fleet) !== topologyOf(fleet)),
    ignored: [
      // Only ansible.cfg can merge several sources.
      ...(merged === undefined ? [] : configPaths(files.entries).filter((each) => ignored.includes(each))),
      ...ignoredVariables(
        files,
        merged ?? named,
        inputs.playbookDir == null ? null : normalizePath(inputs.playbookDir),
        ignored,
      ),
    ],
  };
}

/** The project as it will be read once a pin leaves these hosts out. */
export function withoutHosts(project: Project, names: readonly string[]): Project {
  const clusters = project.fleet.clusters.map((cluster) => ({
    ...cluster,
    ...(names.length > 0 && { discoverySummary: '' }),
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
