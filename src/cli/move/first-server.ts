// Playbooks bootstrap a cluster on the first server, and the other nodes join through it. The new server has no data yet.

import { parseJoinUrl } from '../../fleet/join-url.js';
import { toolOf } from '../../fleet/tools/tools.js';
import { PREFIX } from '../../fleet/variables.js';
import { isOwn } from '../../inventory/inventory.js';
import type { Draft } from '../inventory-editor/draft.js';
import { relocate } from './relocate.js';
import { hostIn, type Move } from './request.js';

export const BOOTSTRAP = `${PREFIX}bootstrap`;

export async function keepSurvivorFirst(draft: Draft, { from, to, first, cluster }: Move): Promise<void> {
  const [marker] = draft.after.inventory.valuesOf(from, BOOTSTRAP);
  if (marker !== undefined && hostIn(draft.clusterOf(from), from)?.declaredBootstrap === true) {
    await (isOwn(marker) ? draft.replace(from, marker, undefined) : draft.set(from, BOOTSTRAP, false));
    return draft.set(first, BOOTSTRAP, true);
  }
  const survivor = hostIn(cluster, first);
  if (first === to || survivor === undefined || draft.clusterOf(to)?.bootstrap !== to) return;
  if (toolOf(survivor).bootstrapVariable !== null) return draft.set(first, BOOTSTRAP, true);
  const { groups } = draft.after.inventory;
  const leaves = groups.directGroupsOf(to).filter((group) => {
    const listed = [...(groups.get(group)?.hosts.keys() ?? [])];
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
      // After an earlier obstacle, a template such as `groups.server[0]` has not seen the new groups.
      else if (draft.obstacles.size === 0 || variable.written === variable.value) {
        draft.obstacles.add(`Nodes would still join through ${from}, because of ${name}.`);
        draft.instructions.push(
          `Point ${name} in ${variable.file} to ${first}, or to an address that all servers share.`,
        );
      }
    }
  }
}
