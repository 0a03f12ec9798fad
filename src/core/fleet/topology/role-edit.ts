import type { SourceLocation } from '#core/messages/problem.js';
import { type Cluster, type Host, type Role, withArticle } from '../fleet.js';
import { PREFIX, ROLE_SOURCE } from '../variables.js';
import { assignRoles } from './assign-roles.js';

/** An inventory edit that changes a host's role. */
interface RoleEdit extends SourceLocation {
  readonly host: string;
  /** A variable assignment or a target group, depending on the inventory's layout. */
  readonly text: string;
}

/** The edit to suggest for giving a host this role. It uses whatever gives the host its current role. */
export function roleEdit({ hosts }: Cluster, host: Host, role: Role): RoleEdit {
  const variable = roleVariableFor(host, role);
  if (variable !== null) return variableEdit(host, variable.name, variable.value);
  const targetGroup = hosts.find((each) => each.role === role)?.sources.get(ROLE_SOURCE)?.value;
  return { host: host.name, ...host.location, text: `belongs in ${targetGroup ?? `a group of ${role}s`}` };
}

/** The variable that would give a host this role, with its value; null if the host has to change groups instead. */
export function roleVariableFor(
  host: Host,
  role: Role,
): { readonly name: string; readonly value: string | boolean } | null {
  const origin = host.sources.get(ROLE_SOURCE)?.value;
  if (origin === undefined || host.sources.has(`${PREFIX}node_role`))
    return { name: `${PREFIX}node_role`, value: role };
  if (origin === 'k3s_control_node') return { name: origin, value: role === 'server' };
  return origin.startsWith('the group ') ? null : { name: origin, value: role };
}

/** Sets a variable at the host's entry in the inventory file, in the syntax of that file. */
function variableEdit(host: Host, name: string, value: string | boolean): RoleEdit {
  const current = host.sources.get(name);
  const { file, line } = current?.source === `host ${host.name}` ? current : host.location;
  const separator = /\.(?:ya?ml|json)$/.test(file ?? '') ? ': ' : '=';
  return { host: host.name, file, line, text: `${name}${separator}${value}` };
}

/** What else an edit of some roles would do, because the other roles may follow the order of the hosts. */
interface SideEffects {
  /** The other hosts whose role would change, with that role. */
  readonly moved: readonly { readonly name: string; readonly role: Role }[];
  /** The number of servers afterwards. */
  readonly servers: number;
}

/** Plans an edit before it is suggested. `edits` has the new role for each inventory name. */
export function predictRoleSideEffects({ hosts, settings }: Cluster, edits: ReadonlyMap<string, Role>): SideEffects {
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
