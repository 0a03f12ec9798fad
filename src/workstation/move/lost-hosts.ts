// Edits `fleet_role_lost_hosts`, the list of dead servers that an apply may remove from etcd without reaching them. For
// example, `move n3 n4 --lost` adds n3 to it, and a later `move n4 n3` takes the repaired n3 off it again.
//
// Like any Ansible variable, the list can be set in several places, of which the one with the highest precedence takes
// effect.

import { LOST_HOSTS } from '#core/fleet/variables.js';
import type { Variable } from '#core/inventory/inventory.js';
import { textsIn } from '#core/inventory/value.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import { setForAll } from '#workstation/inventory-editor/group-all.js';
import type { Move } from './request.js';

/** Adds the old server to the list of lost hosts if it is lost, and takes the new server off that list. */
export async function editLostHosts(draft: Draft, move: Move): Promise<void> {
  if (move.addsLostHost) await addLostHost(draft, move);
  for (const { name } of move.cluster.hosts) await removeFromListsOf(draft, name, move.to);
}

/** Extends the list that takes effect, preferably one that has the name from an earlier outage, or else creates one. */
async function addLostHost(draft: Draft, { from, cluster }: Move): Promise<void> {
  const effectiveLists = cluster.hosts.flatMap(({ name: host }) => {
    const [list] = listsOf(draft, host);
    return list === undefined ? [] : { host, list };
  });
  const chosen = effectiveLists.find(({ list }) => namesIn(list).includes(from)) ?? effectiveLists[0];
  if (chosen === undefined) await createList(draft, from);
  else await draft.replace(chosen.host, chosen.list, [...namesIn(chosen.list), from]);
}

/**
 * Removes `name` from every list that applies to `host`, starting with the lowest precedence. A list that becomes empty
 * is deleted, unless it overrides another one, which would then take effect.
 */
async function removeFromListsOf(draft: Draft, host: string, name: string): Promise<void> {
  // An edit can shift line numbers, so each round reads the lists again. Only the last list is ever deleted, so the
  // positions of those that are still to be visited stay the same.
  for (let position = listsOf(draft, host).length - 1; position >= 0; position--) {
    const lists = listsOf(draft, host);
    const list = lists[position];
    if (list === undefined || !namesIn(list).includes(name)) continue;

    const remaining = namesIn(list).filter((each) => each !== name);
    const overridesAnother = position < lists.length - 1;
    if (remaining.length === 0 && !overridesAnother) await draft.remove(host, list);
    else await draft.replace(host, list, remaining);
  }
}

async function createList(draft: Draft, host: string): Promise<void> {
  const { source } = draft.before;
  draft.instructions.push(`Set ${LOST_HOSTS} to ${JSON.stringify([host])} for the group all.`);
  if (!(await setForAll(draft, { [LOST_HOSTS]: [host] })))
    draft.blockers.add(
      `${LOST_HOSTS} cannot be added safely to ${source.path} or its group_vars. The files may be encrypted, generated or shared with another inventory.`,
    );
}

/** The assignments of the variable that apply to a host in the draft, with the highest precedence first. */
function listsOf(draft: Draft, host: string): readonly Variable[] {
  return draft.after.inventory.valuesOf(host, LOST_HOSTS);
}

function namesIn({ written }: Variable): readonly string[] {
  return textsIn(written).filter((name) => name !== '');
}
