import type { SourceLocation } from '../../problem.js';
import type { Cluster, Host, Role } from '../fleet.js';
import { PREFIX } from '../variables.js';
import { ROLE_SOURCE } from './declared-host.js';

/** An inventory edit that changes a host's role. */
export interface RoleEdit extends SourceLocation {
  readonly host: string;
  /** A variable assignment or a target group, depending on the inventory's layout. */
  readonly text: string;
}

export function roleEdit({ hosts }: Cluster, host: Host, role: Role): RoleEdit {
  const variable = (name: string, value: string | boolean): RoleEdit => {
    const own = host.sources.get(name);
    const { file, line } = own?.source === `host ${host.name}` ? own : host.location;
    return { host: host.name, file, line, text: `${name}${/\.(?:ya?ml|json)$/.test(file ?? '') ? ': ' : '='}${value}` };
  };
  const group = host.sources.get(ROLE_SOURCE);
  if (group === undefined || host.sources.has(`${PREFIX}node_role`)) return variable(`${PREFIX}node_role`, role);
  if (!group.value.startsWith('the group '))
    return variable(group.value, group.value === 'k3s_control_node' ? role === 'server' : role);
  const other = hosts.find((each) => each.role === role)?.sources.get(ROLE_SOURCE)?.value;
  return { host: host.name, ...host.location, text: `belongs in ${other ?? `a group of ${role}s`}` };
}
