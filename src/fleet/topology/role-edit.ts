import type { SourceLocation } from '../../problem.js';
import { type Cluster, type Host, type Role, withArticle } from '../fleet.js';
import { PREFIX, ROLE_SOURCE } from '../variables.js';
import { assignRoles } from './assign-roles.js';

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

/** What else an edit of some roles would do, because the other roles may follow the order of the hosts. */
export interface SideEffects {
  /** The other hosts whose role would change, with that role. */
  readonly moved: readonly { readonly name: string; readonly role: Role }[];
  /** The number of servers afterwards. */
  readonly servers: number;
}

/** Plans an edit before it is suggested. `edits` has the new role for each inventory name. */
export function sideEffectsOf({ hosts, settings }: Cluster, edits: ReadonlyMap<string, Role>): SideEffects {
  const edited = hosts.map((host) => ({ ...host, nodeRole: edits.get(host.name) ?? host.nodeRole }));
  const assigned = settings === null ? undefined : assignRoles(edited, settings).roles;
  const roleOf = ({ name, role }: Host): Role => assigned?.get(name) ?? role;
  return {
    moved: hosts.flatMap((host) =>
      edits.has(host.name) || roleOf(host) === host.role ? [] : { name: host.name, role: roleOf(host) },
    ),
    servers: hosts.filter((host) => roleOf(host) === 'server').length,
  };
}

/** Such as "makes n5 a server"; empty if no other host moves. */
export function describeSideEffects({ moved }: SideEffects): string {
  return moved.length === 0
    ? ''
    : `makes ${moved.map(({ name, role }) => `${name} ${withArticle(role)}`).join(' and ')}`;
}
