import type { Inventory } from '#core/inventory/inventory.js';
import type { Member } from '../discovery/discovered-cluster.js';
import type { ToolName } from '../fleet.js';
import { type Layout, TOOLS } from './tools.js';

const NAMES = Object.keys(TOOLS) as readonly ToolName[];

const isOfCollection = (name: string): boolean => name.startsWith('github_runner_');

/** The tool that provisions a cluster. A wrong guess gives harmful advice, so evidence of two tools means `unknown`. */
export function recogniseTool(inventory: Inventory, members: readonly Member[]): ToolName {
  const servers = members.filter(({ role }) => role === 'server');
  const layout: Layout = {
    has: (variable) =>
      inventory.defines(variable) && members.some(({ name }) => inventory.valuesOf(name, variable).length > 0),
    isServerGroup: (group) => {
      const names = inventory.groups.get(group) === undefined ? [] : inventory.groups.namesOf(group);
      return names.length > 0 && names.length === servers.length && servers.every(({ name }) => names.includes(name));
    },
    isCollectionLayout: () =>
      members.every(({ role }) => role === null) &&
      members.some(({ name }) =>
        [...inventory.groups.chainOf(name).map((group) => group.name), ...inventory.namesOf(name)].some(isOfCollection),
      ),
  };
  const [name, other] = NAMES.filter((each) => TOOLS[each].requires(layout) || TOOLS[each].signs.some(layout.has));
  return name !== undefined && other === undefined && TOOLS[name].requires(layout) ? name : 'unknown';
}
