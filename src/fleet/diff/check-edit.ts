import type { Inventory } from '../../inventory/inventory.js';
import type { Problem, Warning } from '../../problem.js';
import type { Cluster, Fleet } from '../fleet.js';
import type { ReadFleet } from '../read-fleet.js';
import { hasNewSshAddress } from '../ssh-address.js';
import { PREFIX } from '../variables.js';
import { findBaseCluster } from './continuity.js';

/** One cluster and its inventory at both commits. */
interface Edit {
  readonly before: Cluster;
  readonly after: Cluster;
  readonly baseInventory: Inventory;
  readonly inventory: Inventory;
}

/** Adds the findings that need both commits' inventories. `changed` lists the files that differ. */
export function checkEdit({ fleet, inventory }: ReadFleet, base: ReadFleet | null, changed: readonly string[]): Fleet {
  const baseInventory = base?.inventory ?? null;
  if (base === null || baseInventory === null || inventory === null) return fleet;
  const clusters = fleet.clusters.map((after): Cluster => {
    const before = findBaseCluster(after, fleet, base.fleet);
    if (before === null || !after.valid) return after;
    const edit = { before, after, baseInventory, inventory };
    const problems = lostMembership(edit);
    const warnings = [...encryptedEdits(edit, changed), ...oldVersion(edit), ...sshAddresses(edit), ...after.warnings];
    return { ...after, valid: problems.length === 0, problems, warnings };
  });
  return { ...fleet, clusters };
}

/** Deleting a role variable may be meant as a demotion, so it must not remove the host from the cluster. */
function lostMembership({ before, after, baseInventory, inventory }: Edit): readonly Problem[] {
  const members = new Set(after.hosts.map(({ name }) => name));
  return before.hosts.flatMap(({ name, sources }): readonly Problem[] => {
    if (members.has(name) || !sources.has('k3s_control_node')) return [];
    const groups = inventory.groups.directGroupsOf(name);
    if (!baseInventory.groups.directGroupsOf(name).every((group) => groups.includes(group))) return [];
    const location = inventory.groups.hostsOf('all').get(name);
    if (
      location === undefined ||
      inventory.valuesOf(name, 'k3s_control_node')[0]?.source === sources.get('k3s_control_node')?.source
    )
      return [];
    const message = `Without k3s_control_node, nothing makes ${name} a member of ${after.name}. Set it to false to make the host an agent, or remove the host from its group.`;
    return [{ code: 'unclear-roles', message, ...location, hosts: [name] }];
  });
}

function encryptedEdits(
  { before, after, baseInventory, inventory }: Edit,
  changed: readonly string[],
): readonly Warning[] {
  const lockedIn = (source: Inventory, { hosts }: Cluster): readonly string[] =>
    hosts.flatMap(({ name }) => source.lockedFilesOf(name).map(({ file }) => file));
  const locked = new Set([...lockedIn(baseInventory, before), ...lockedIn(inventory, after)]);
  return changed
    .filter((file) => locked.has(file))
    .map((file) => {
      const message = `This edit changes ${file}, which could not be decrypted, so it may change roles or addresses that this plan does not show. Plan again with the Vault password or SOPS key.`;
      return { code: 'encrypted-edit', message, file, line: null, hosts: [] };
    });
}

const VERSION_VARIABLES = ['k3s_version', 'k3s_release_version', 'k3s_release', 'install_k3s_version'];

/** An apply checks the running version. An offline plan has only the declared one. */
function oldVersion({ before, after, inventory }: Edit): readonly Warning[] {
  const roles = new Map(before.hosts.map(({ name, role }) => [name, role]));
  for (const { name, role } of after.hosts) {
    if ((roles.get(name) ?? role) === role) continue;
    for (const variable of VERSION_VARIABLES) {
      const version = inventory.resolve(name, variable);
      if (version?.kind !== 'known' || typeof version.value !== 'string' || !/^v?1\.[12]\d\b/.test(version.value))
        continue;
      const message = `${variable} is ${version.value}, but role changes require k3s 1.30 or later. Upgrade k3s first, or the apply will be refused.`;
      return [{ code: 'old-k3s', message, file: version.file, line: version.line, hosts: [name] }];
    }
  }
  return [];
}

function sshAddresses({ before, after, inventory }: Edit): readonly Warning[] {
  const previous = new Map(before.hosts.map((host) => [host.name, host]));
  return after.hosts.flatMap((host) => {
    const old = previous.get(host.name);
    if (old === undefined || after.hosts.length === 1 || !hasNewSshAddress(old, host)) return [];
    const variable = inventory
      .namesOf(host.name)
      .find((name) => inventory.valuesOf(host.name, name)[0]?.written === old.address);
    const hint = variable === undefined ? '' : `, but ${variable} is still ${old.address}`;
    const message = `The SSH address of ${host.name} changed${hint}. Join URLs with ${old.address} are kept unless the cluster reports that the node no longer has that address. To choose the join address, set ${PREFIX}node_address.`;
    const { file, line } = host.sources.get('ansible_host') ?? host.location;
    return [{ code: 'ssh-address', message, file, line, hosts: [host.name] }];
  });
}
