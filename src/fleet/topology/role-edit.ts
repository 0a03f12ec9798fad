import type { SourceLocation } from '../../problem.js';
import type { Cluster, Host, Role } from '../fleet.js';
import { PREFIX } from '../variables.js';
import { ROLE_SOURCE } from './declared-host.js';

/** What to write in the inventory, and where, so that a host has another role. */
export interface RoleEdit extends SourceLocation {
  readonly host: string;
  /** In the layout of this inventory: a variable, or the group that the host belongs to. */
  readonly text: string;
}

/** The edit that gives a host of this cluster a role. */
export function roleEdit({ hosts }: Cluster, host: Host, role: Role): RoleEdit {
  const variable = (name: string, value: string | boolean): RoleEdit => {
    const own = host.sources.get(name);
    const { file, line } = own?.source === `host ${host.name}` ? own : host.place;
    return { host: host.name, file, line, text: `${name}${/\.(?:ya?ml|json)$/.test(file ?? '') ? ': ' : '='}${value}` };
  };
  const group = host.sources.get(ROLE_SOURCE);
  if (group === undefined || host.sources.has(`${PREFIX}node_role`)) return variable(`${PREFIX}node_role`, role);
  if (!group.value.startsWith('the group '))
    return variable(group.value, group.value === 'k3s_control_node' ? role === 'server' : role);
  const other = hosts.find((each) => each.role === role)?.sources.get(ROLE_SOURCE)?.value;
  return { host: host.name, ...host.place, text: `belongs in ${other ?? `a group of ${role}s`}` };
}
