import { LOST_HOSTS } from '../../fleet/variables.js';
import type { Variable } from '../../inventory/inventory.js';
import { textsIn } from '../../inventory/value.js';
import type { Draft } from '../inventory-editor/draft.js';
import { setForAll } from '../inventory-editor/group-all.js';
import type { Move } from './request.js';

/** Takes the new server off the list of lost hosts, and adds the old one if it is lost. */
export async function editLostHosts(draft: Draft, { from, to, addsName, cluster }: Move): Promise<void> {
  const listsOf = (host: string): readonly Variable[] => draft.after.inventory.valuesOf(host, LOST_HOSTS);
  const namesIn = ({ written }: Variable): readonly string[] => textsIn(written).filter((name) => name !== '');
  const hosts = cluster.hosts.map(({ name }) => name);
  if (addsName) {
    const withList = hosts.filter((each) => listsOf(each).length > 0);
    const hasName = (each: string): boolean => listsOf(each).slice(0, 1).flatMap(namesIn).includes(from);
    const host = withList.find(hasName) ?? withList[0] ?? to;
    const [list] = listsOf(host);
    await (list === undefined ? createList(draft, from) : draft.replace(host, list, [...namesIn(list), from]));
  }
  for (const host of hosts) {
    // Removing a list uncovers the one that it overrode, so those are edited first.
    for (let index = listsOf(host).length - 1; index >= 0; index--) {
      const list = listsOf(host)[index];
      if (list === undefined || !namesIn(list).includes(to)) continue;
      const rest = namesIn(list).filter((name) => name !== to);
      const isUnneeded = rest.length === 0 && index === listsOf(host).length - 1;
      await draft.replace(host, list, isUnneeded ? undefined : rest);
    }
  }
}

async function createList(draft: Draft, host: string): Promise<void> {
  const { source } = draft.before;
  draft.instructions.push(`Set ${LOST_HOSTS} to ${JSON.stringify([host])} for the group all.`);
  if (!(await setForAll(draft, { [LOST_HOSTS]: [host] })))
    draft.obstacles.add(`Neither ${source.path} nor its group_vars can be edited safely.`);
}
