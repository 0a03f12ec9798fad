// Exchanges the roles of the two hosts in an inventory that assigns them with variables. For example,
// `k3s_control_node: true` passes from the old server to the new one.

import { ROLE_FLAG, roleFromVariable } from '#core/fleet/discovery/by-role-variables.js';
import { NO_LOCATION } from '#core/fleet/discovery/discovered-cluster.js';
import type { Cluster, Role } from '#core/fleet/fleet.js';
import { VariableReader } from '#core/fleet/variable-reader.js';
import { HOST_ROLE_VARIABLES, PREFIX } from '#core/fleet/variables.js';
import type { Inventory } from '#core/inventory/inventory.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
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

  const giveRole = async (host: string, role: Role, previousHost: string): Promise<void> => {
    if (needsNodeRole(draft.after.inventory, cluster, host, role)) await draft.set(host, NODE_ROLE, role);
    for (const name of names) {
      const value = chooseValue(readerOf(draft.after.inventory, host), readerOf(inventory, previousHost), name, role);
      if (value !== null) await draft.set(host, name, value);
    }
  };
  await giveRole(to, 'server', from);
  await giveRole(from, 'agent', to);
}

function needsNodeRole(inventory: Inventory, cluster: Cluster, host: string, role: Role): boolean {
  const declared = readerOf(inventory, host).text(NODE_ROLE);
  if (declared !== undefined) return declared !== role;
  // Where the order of the hosts assigns the roles, the two hosts get the variable instead of new places. Exchanging
  // their places would hide the intent, and the next added host could undo it.
  return cluster.groups?.roles === 'order';
}

export function readerOf(inventory: Inventory, host: string): VariableReader {
  return new VariableReader(inventory, host, NO_LOCATION);
}

/**
 * The value that gives `host` its new role; null if it needs no other value.
 * @param previous the host that had the role. It shows the inventory's own word for it, such as `master`.
 */
function chooseValue(
  host: VariableReader,
  previous: VariableReader,
  name: string,
  role: Role,
): string | boolean | null {
  if (ROLE_FLAG.test(name)) {
    const wanted = previous.boolean(name, false);
    return host.boolean(name, false) === wanted ? null : wanted;
  }
  const current = host.textIfKnown(name);
  let wanted = previous.textIfKnown(name);
  // If the previous host had the role without the variable, a value that still declares the old role must be replaced.
  if (wanted === null && current !== null && roleFromVariable(host) !== null) wanted = role;
  return wanted === current ? null : wanted;
}
