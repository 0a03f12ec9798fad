// Playbooks bootstrap a cluster on the first server, and the other nodes join through it. The new server has no data yet.

import { NO_LOCATION } from '../../fleet/discovery/discovered-cluster.js';
import { meansFirstServer } from '../../fleet/discovery/role-groups.js';
import { parseJoinUrl } from '../../fleet/join-url.js';
import { toolOf } from '../../fleet/tools/tools.js';
import { VariableReader } from '../../fleet/variable-reader.js';
import { PREFIX } from '../../fleet/variables.js';
import { type Inventory, isOwn, type Variable } from '../../inventory/inventory.js';
import type { Value } from '../../inventory/value.js';
import type { Draft } from '../inventory-editor/draft.js';
import { listedIn } from './groups.js';
import { relocate } from './relocate.js';
import { hostIn, type Move } from './request.js';

const BOOTSTRAP = `${PREFIX}bootstrap`;

/** Whether a variable selects the first server. A flag such as `has_gpu` describes the machine, and stays with it. */
export function isFirstServerFlag(name: string): boolean {
  return name === BOOTSTRAP || meansFirstServer(name);
}

/**
 * Passes the old server's flags, such as `k3s_init: true`, to the server that comes first afterwards. The new server never
 * gets such a flag, even if its group sets it and the joining servers override that.
 */
export async function handOverFlags(draft: Draft, { from, to, first, cluster }: Move): Promise<void> {
  const before = draft.before.inventory;
  const names = new Set(cluster.servers.flatMap((server) => before.namesOf(server)).filter(isFirstServerFlag));
  for (const name of names) {
    // If all servers have `cluster_init: true`, it only selects etcd.
    const [holder, ...others] = cluster.servers.filter((server) => isTrue(before, server, name));
    if (holder === undefined || others.length > 0) continue;
    if (holder === from) await passFlag(draft, name, from, to, first);
    if (first === to) continue;
    // If the joining servers spell out that the flag is false, the playbook may need it to be defined.
    const ofJoiningServer = ownValueOf(before, holder === from ? first : from, name);
    const isUndefined = draft.after.inventory.valuesOf(to, name).length === 0;
    if (isTrue(draft.after.inventory, to, name)) await draft.set(to, name, false);
    else if (ofJoiningServer !== undefined && isUndefined) await draft.set(to, name, ofJoiningServer);
  }
}

async function passFlag(draft: Draft, name: string, from: string, to: string, first: string): Promise<void> {
  const before = draft.before.inventory;
  const assignment = (): Variable | undefined => draft.after.inventory.valuesOf(from, name)[0];
  const own = assignment();
  const ofAgent = isTrue(before, to, name) ? undefined : ownValueOf(before, to, name);
  if (own !== undefined && isOwn(own))
    await (ofAgent === undefined ? draft.remove(from, own) : draft.replace(from, own, ofAgent));
  const inherited = assignment();
  if (inherited !== undefined && !isOwn(inherited) && isTrue(draft.after.inventory, from, name))
    await draft.set(from, name, false);
  // A playbook may compare its own flag with the text `true` or `yes`, so that spelling is kept.
  const spelling = name === BOOTSTRAP ? undefined : ownValueOf(before, from, name);
  if (!isTrue(draft.after.inventory, first, name)) await draft.set(first, name, spelling ?? true);
}

function isTrue(inventory: Inventory, host: string, name: string): boolean {
  return new VariableReader(inventory, host, NO_LOCATION).boolean(name, false);
}

function ownValueOf(inventory: Inventory, host: string, name: string): Value | undefined {
  return inventory.valuesOf(host, name).find(isOwn)?.written;
}

/** Where the order of the hosts selects the first server, the new server must not come before the survivor. */
export async function keepSurvivorFirst(draft: Draft, { to, first, cluster }: Move): Promise<void> {
  const survivor = hostIn(cluster, first);
  if (first === to || survivor === undefined || draft.clusterOf(to)?.bootstrap !== to) return;
  if (toolOf(survivor).bootstrapVariable !== null) return draft.set(first, BOOTSTRAP, true);
  const { groups } = draft.after.inventory;
  const leaves = groups.directGroupsOf(to).filter((group) => {
    const listed = listedIn(draft.after.inventory, group);
    return listed.indexOf(to) < listed.indexOf(first);
  });
  if (leaves.length === 0) draft.instructions.push(`List ${first} before ${to}.`);
  else await relocate(draft, [{ host: to, leaves, joins: leaves.map((group) => ({ group, after: first })) }]);
}

/** An agent serves no API, so a declared join address that is the old server's must become that of a remaining one. */
export async function repointEndpoint(draft: Draft, { from, first, cluster }: Move): Promise<void> {
  const address = hostIn(draft.clusterOf(first), first)?.address ?? first;
  const old = [from, hostIn(cluster, from)?.address].map((each) => each?.toLowerCase());
  const names = new Set(cluster.hosts.flatMap(({ joinAddressVariable }) => joinAddressVariable ?? []));
  for (const name of names) {
    for (const { name: host } of cluster.hosts) {
      const variable = draft.after.inventory.resolve(host, name);
      if (variable?.kind !== 'known' || typeof variable.value !== 'string') continue;
      const url = parseJoinUrl(variable.value);
      if (!old.includes(url?.host ?? variable.value.toLowerCase())) continue;
      // techno-tim's playbook announces apiserver_endpoint as a virtual address.
      const isPlain = url === null && variable.written === variable.value && name !== 'apiserver_endpoint';
      if (isPlain && !variable.isConfidential) await draft.replace(host, variable, address);
      // After an earlier blocker, a template such as `groups.server[0]` has not seen the new groups.
      else if (draft.blockers.size === 0 || variable.written === variable.value) {
        draft.blockers.add(`Nodes would still join through ${from}, because of ${name}.`);
        draft.instructions.push(
          `Point ${name} in ${variable.file} to ${first}, or to an address that all servers share.`,
        );
      }
    }
  }
}
