import { NO_LOCATION } from '../../fleet/discovery/discovered-cluster.js';
import { ROLE_FLAG, roleFromVariable } from '../../fleet/discovery/role-variables.js';
import type { Role } from '../../fleet/fleet.js';
import { VariableReader } from '../../fleet/variable-reader.js';
import { HOST_ROLE_VARIABLES, PREFIX } from '../../fleet/variables.js';
import type { Inventory } from '../../inventory/inventory.js';
import type { Draft } from '../inventory-editor/draft.js';
import type { Move } from './request.js';

const NODE_ROLE = `${PREFIX}node_role`;
export const ROLE_VARIABLES = [NODE_ROLE, ...HOST_ROLE_VARIABLES];

export function isRoleVariable(name: string): boolean {
  return ROLE_VARIABLES.includes(name) || ROLE_FLAG.test(name);
}

/** Gives each of the two hosts the role variables of the other, unless its new groups have done that. */
export async function setRoleVariables(draft: Draft, { from, to, cluster }: Move): Promise<void> {
  const { inventory } = draft.before;
  const names = new Set([from, to].flatMap((host) => inventory.namesOf(host)).filter(isRoleVariable));
  names.delete(NODE_ROLE);
  for (const [host, other, role] of [
    [to, from, 'server'],
    [from, to, 'agent'],
  ] as const) {
    const declared = readerOf(draft.after.inventory, host).text(NODE_ROLE);
    // Exchanging two places in the order would hide the intent, and the next added host could undo it.
    if (declared === undefined ? cluster.groups?.roles === 'order' : declared !== role)
      await draft.set(host, NODE_ROLE, role);
    for (const name of names) {
      const value = valueFor(readerOf(draft.after.inventory, host), readerOf(inventory, other), name, role);
      if (value !== null) await draft.set(host, name, value);
    }
  }
}

function readerOf(inventory: Inventory, host: string): VariableReader {
  return new VariableReader(inventory, host, NO_LOCATION);
}

/** Null if the host's value is right. `model` had the role, and shows the inventory's word for it, such as `master`. */
function valueFor(host: VariableReader, model: VariableReader, name: string, role: Role): string | boolean | null {
  if (ROLE_FLAG.test(name)) {
    const wanted = model.boolean(name, false);
    return host.boolean(name, false) === wanted ? null : wanted;
  }
  const current = host.textIfKnown(name);
  const wanted = model.textIfKnown(name) ?? (current === null || roleFromVariable(host) === null ? null : role);
  return wanted === current ? null : wanted;
}
