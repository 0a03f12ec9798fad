// Keeps the new server from becoming the first one. A playbook bootstraps the cluster on the first server, and the
// other nodes join through it. The new server has no data yet, so it would start a second, empty cluster.
//
// An inventory selects the first server with a flag such as `k3s_init: true`, with the order of its hosts, or with a
// join address. Each of these passes to `first`, a server that remains.

import { meansFirstServer } from '#core/fleet/discovery/group-names.js';
import { findHostAt, listHostAliases } from '#core/fleet/host-aliases.js';
import { parseJoinUrl } from '#core/fleet/join-urls.js';
import { toolOf } from '#core/fleet/tools/tools.js';
import { PREFIX } from '#core/fleet/variables.js';
import { type Inventory, isOwn } from '#core/inventory/inventory.js';
import type { Value } from '#core/inventory/value.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import { clusterOf } from '#workstation/inventory-editor/project.js';
import { relocate } from './edit-groups.js';
import { hostIn, type Move } from './request.js';
import { listedIn } from './role-groups.js';
import { readerOf } from './role-variables.js';

const BOOTSTRAP = `${PREFIX}bootstrap`;

/** Whether a variable selects the first server. A flag such as `has_gpu` describes the machine, and stays with it. */
export function isFirstServerFlag(name: string): boolean {
  return name === BOOTSTRAP || meansFirstServer(name);
}

/**
 * Passes the old server's flags, such as `k3s_init: true`, to the server that comes first afterwards. A new server that
 * joins others never gets such a flag, even if its group sets it and the joining servers override that.
 */
export async function handOverFlags(draft: Draft, { from, to, first, cluster }: Move): Promise<void> {
  const before = draft.before.inventory;
  const names = new Set(cluster.servers.flatMap((server) => before.namesOf(server)).filter(isFirstServerFlag));
  for (const name of names) {
    // A flag selects a server only if exactly one has it. If all have `cluster_init: true`, it only selects etcd.
    const flagged = cluster.servers.filter((server) => isTrue(before, server, name));
    if (flagged.length !== 1) continue;
    const isOnOldServer = flagged[0] === from;
    if (isOnOldServer) {
      await clearFlagOfOldServer(draft, name, from, to);
      await setFlagOfFirstServer(draft, name, from, first);
    }
    if (first !== to) await clearFlagOfNewServer(draft, name, to, isOnOldServer ? first : from);
  }
}

/** The old server gets the value that the promoted agent had, which may be none. It overrides a group's `true`. */
async function clearFlagOfOldServer(draft: Draft, name: string, oldServer: string, agent: string): Promise<void> {
  const before = draft.before.inventory;
  const [current] = draft.after.inventory.valuesOf(oldServer, name);
  const valueOfAgent = isTrue(before, agent, name) ? undefined : ownValueOf(before, agent, name);
  if (current !== undefined && isOwn(current)) {
    if (valueOfAgent === undefined) await draft.remove(oldServer, current);
    else await draft.replace(oldServer, current, valueOfAgent);
  }
  const [remaining] = draft.after.inventory.valuesOf(oldServer, name);
  const isInherited = remaining !== undefined && !isOwn(remaining);
  if (isInherited && isTrue(draft.after.inventory, oldServer, name)) await draft.set(oldServer, name, false);
}

async function setFlagOfFirstServer(draft: Draft, name: string, oldServer: string, first: string): Promise<void> {
  // A playbook may compare its own flag with the text `true` or `yes`, so that spelling is kept.
  const spelling = name === BOOTSTRAP ? undefined : ownValueOf(draft.before.inventory, oldServer, name);
  if (!isTrue(draft.after.inventory, first, name)) await draft.set(first, name, spelling ?? true);
}

/** @param joiningServer a server that did not have the flag before the edit. */
async function clearFlagOfNewServer(
  draft: Draft,
  name: string,
  newServer: string,
  joiningServer: string,
): Promise<void> {
  if (isTrue(draft.after.inventory, newServer, name)) return draft.set(newServer, name, false);
  // If the joining servers spell out that the flag is false, the playbook may need it to be defined.
  const valueOfJoiningServer = ownValueOf(draft.before.inventory, joiningServer, name);
  const isUndefined = draft.after.inventory.valuesOf(newServer, name).length === 0;
  if (valueOfJoiningServer !== undefined && isUndefined) await draft.set(newServer, name, valueOfJoiningServer);
}

function isTrue(inventory: Inventory, host: string, name: string): boolean {
  return readerOf(inventory, host).boolean(name, false);
}

function ownValueOf(inventory: Inventory, host: string, name: string): Value | undefined {
  return inventory.valuesOf(host, name).find(isOwn)?.written;
}

/** Where the order of the hosts selects the first server, the new server must not come before the survivor. */
export async function keepSurvivorFirst(draft: Draft, { to, first, cluster }: Move): Promise<void> {
  const survivor = hostIn(cluster, first);
  if (first === to || survivor === undefined || clusterOf(draft.after, to)?.bootstrap !== to) return;
  // If the playbook has a variable for the first server, the order can stay.
  if (toolOf(survivor).bootstrapVariable !== null) return draft.set(first, BOOTSTRAP, true);

  const { inventory } = draft.after;
  const misordered = inventory.groups.directGroupsOf(to).filter((group) => {
    const listed = listedIn(inventory, group);
    return listed.indexOf(to) < listed.indexOf(first);
  });
  if (misordered.length === 0) {
    draft.instructions.push(`List ${first} before ${to}.`);
    return;
  }
  const joins = misordered.map((group) => ({ group, after: first }));
  await relocate(draft, [{ host: to, leaves: misordered, joins }]);
}

/** An agent serves no API, so a join address that names the old server must name a remaining one instead. */
export async function repointEndpoint(draft: Draft, move: Move): Promise<void> {
  const { from, first, cluster } = move;
  const oldServer = hostIn(cluster, from);
  if (oldServer === undefined) return;
  const aliases = listHostAliases(oldServer).filter((alias) => findHostAt(cluster.hosts, alias) === oldServer);
  const names = new Set(cluster.hosts.flatMap(({ joinAddressVariable }) => joinAddressVariable ?? []));
  for (const name of names) {
    for (const { name: host } of cluster.hosts) {
      const variable = draft.after.inventory.resolve(host, name);
      if (variable?.kind !== 'known' || typeof variable.value !== 'string') continue;
      const url = parseJoinUrl(variable.value);
      const oldAddress = url?.host ?? variable.value.toLowerCase();
      if (!aliases.includes(oldAddress)) continue;
      const newAddress = findMatchingAddress(draft, move, oldAddress);

      const isLiteral = variable.written === variable.value;
      // techno-tim's playbook announces apiserver_endpoint as a virtual address, so it must not become a server's own.
      const isHostAddress = url === null && name !== 'apiserver_endpoint';
      if (isLiteral && isHostAddress && !variable.isConfidential && newAddress !== undefined) {
        await draft.replace(host, variable, newAddress);
        continue;
      }
      // If an earlier change was blocked, a template such as `groups.server[0]` has not seen the new groups. It may
      // well be right once the operator has made that change.
      if (!isLiteral && draft.blockers.size > 0) continue;
      draft.blockers.add(`Nodes would still join through ${from}, because of ${name}.`);
      draft.instructions.push(
        `Point ${name} in ${variable.file} to ${first}, or to an address that all servers share.`,
      );
    }
  }
}

/**
 * The address of `first` on the same network as the old server's `address`: if that is its `vpn_ip`, then the `vpn_ip` of
 * `first`. Undefined if `first` has none, or if it is encrypted and so must not be copied.
 */
function findMatchingAddress(draft: Draft, { from, first, cluster }: Move, address: string): string | undefined {
  const [oldServer, survivor] = [hostIn(cluster, from), hostIn(clusterOf(draft.after, first), first)];
  const [variable] = Object.entries(oldServer?.otherAddresses ?? {}).find(([, each]) => each === address) ?? [];
  if (variable === undefined || oldServer?.address === address) return survivor?.address ?? first;
  return draft.after.inventory.resolve(first, variable)?.isConfidential
    ? undefined
    : survivor?.otherAddresses?.[variable];
}
