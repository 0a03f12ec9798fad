// Describes the edit that `fleet-role move FROM TO` writes, for an operator who makes it in GitHub's editor. For the
// collection's hosts, `move m2 m4 --lost` reads:
//
//   in hosts.yml, set `github_runner_cluster_node_role: agent` on m2, and set `github_runner_cluster_node_role: server`
//   on m4; in group_vars/all.yml, add `fleet_role_lost_hosts: ["m2"]` next to fleet_role_enabled
//
// The plan of the pull request checks the result, and reports what is particular to an inventory, such as a join
// address that still names the old server.

import type { Cluster, Host, Role, Source } from '../fleet.js';
import { ENABLED, LOST_HOSTS, PREFIX, ROLE_SOURCE } from '../variables.js';
import { assignRoles } from './assign-roles.js';
import { roleVariableFor } from './role-edit.js';

const BOOTSTRAP = `${PREFIX}bootstrap`;

/** The agent `to` replaces the server `host`. */
interface Move {
  readonly host: string;
  readonly to: string;
  readonly lost?: boolean;
}

interface Edit {
  readonly file: string | null;
  readonly instruction: string;
}

/**
 * The instructions, as the rest of a sentence. They leave out what the inventory already says. If one edit must replace
 * several servers, `allLost` has them all, so that the instructions for each agree.
 */
export function describeMoveEdit(cluster: Cluster, { host, to, lost }: Move, allLost: readonly string[] = []): string {
  const leaving = [...new Set([...allLost, host])];
  const oldServer = cluster.hosts.find(({ name, role }) => name === host && role === 'server');
  const newServer = cluster.hosts.find(({ name, role }) => name === to && role === 'agent');
  const edits: Edit[] = [];
  if (oldServer !== undefined) edits.push(giveRole(cluster, oldServer, 'agent'));
  if (newServer !== undefined) edits.push(giveRole(cluster, newServer, 'server'));
  if (oldServer !== undefined && newServer !== undefined)
    edits.push(...keepBootstrap(cluster, oldServer, newServer, leaving));
  if (lost) edits.push(declareLost(cluster, leaving));
  return [...Map.groupBy(edits, ({ file }) => file)]
    .map(([file, group]) => `in ${file ?? 'the inventory'}, ${group.map((edit) => edit.instruction).join(', and ')}`)
    .join('; ');
}

function giveRole({ hosts }: Cluster, host: Host, role: Role): Edit {
  const variable = roleVariableFor(host, role);
  if (variable !== null) return setOnHost(host, variable.name, variable.value);
  const groupOf = (each: Host | undefined): string | undefined => each?.sources.get(ROLE_SOURCE)?.value;
  const target = groupOf(hosts.find((each) => each.role === role)) ?? `a group of ${role}s`;
  // A playbook bootstraps the cluster on the first server, so the new one, which has no data yet, goes last.
  return { file: host.location.file, instruction: `move ${host.name} from ${groupOf(host)} to the end of ${target}` };
}

/** The collection's bootstrap host must be a server that has the cluster's data. */
function keepBootstrap(
  { hosts, settings }: Cluster,
  oldServer: Host,
  newServer: Host,
  leaving: readonly string[],
): readonly Edit[] {
  const survivor = hosts.find((host) => host.role === 'server' && !leaving.includes(host.name));
  if (survivor === undefined || settings === null) return [];
  if (oldServer.declaredBootstrap === true)
    return [setOnHost(oldServer, BOOTSTRAP, false), setOnHost(survivor, BOOTSTRAP, true)];
  if (newServer.sources.has(ROLE_SOURCE)) return [];
  const roles = new Map<Host, Role>([
    [oldServer, 'agent'],
    [newServer, 'server'],
  ]);
  const edited = hosts.map((host) => ({ ...host, nodeRole: roles.get(host) ?? host.nodeRole }));
  return assignRoles(edited, settings).bootstrap?.name === newServer.name ? [setOnHost(survivor, BOOTSTRAP, true)] : [];
}

/** A host's own value is changed where it is. One that a group gives is overridden at the host's entry. */
function setOnHost(host: Host, name: string, value: string | boolean): Edit {
  const current = host.sources.get(name);
  const isOwn = current?.source === `host ${host.name}` || current?.source.includes('host_vars/') === true;
  const file = (isOwn ? current?.file : null) ?? host.location.file;
  if (!isIni(file)) return { file, instruction: `set \`${name}: ${value}\` on ${host.name}` };
  // On an INI host line, only Python's spelling gives a boolean.
  const written = typeof value === 'string' ? value : value ? 'True' : 'False';
  return { file, instruction: `set \`${name}=${written}\` on ${host.name}` };
}

/** A name that is listed from an earlier outage is listed again, because only an added name declares a loss. */
function declareLost({ hosts, lostHosts = [] }: Cluster, added: readonly string[]): Edit {
  const findSource = (variable: string): Source | undefined =>
    hosts.flatMap(({ sources }) => sources.get(variable) ?? [])[0];
  const list = findSource(LOST_HOSTS);
  const file = (list ?? findSource(ENABLED))?.file ?? null;
  const names = JSON.stringify([...lostHosts, ...added]);
  const line = isIni(file) ? `${LOST_HOSTS}=${names}` : `${LOST_HOSTS}: ${names}`;
  return { file, instruction: list === undefined ? `add \`${line}\` next to ${ENABLED}` : `set \`${line}\`` };
}

function isIni(file: string | null): boolean {
  return file !== null && !/\.(?:ya?ml|json)$|(?:^|\/)(?:group|host)_vars\//.test(file);
}
