// Decides which hosts of a cluster are servers. Where no group or variable gives a role, host order does. For example,
// of four hosts without a role, the first three become servers, and the first of those bootstraps the cluster.

import type { ClusterSettings, Role } from '../fleet.js';
import type { RoleInput } from './declared-host.js';

/** The result of role assignment. */
export interface Roles<H extends RoleInput> {
  readonly roles: ReadonlyMap<string, Role>;
  readonly bootstrap: H | null;
  /** Roles that are fixed by a variable, a group or the native runtime. */
  readonly forced: ReadonlyMap<string, Role>;
  /** The target server count. Forced servers may exceed it. */
  readonly target: number;
}

/**
 * Assigns roles as the exadev.github_runner collection does. Forced roles come first. Other hosts become servers in
 * inventory order, up to the largest odd count that `max_servers` and the host count allow. Native hosts default to
 * agents. The result depends only on the inventory, never on previous roles.
 */
export function assignRoles<H extends RoleInput>(hosts: readonly H[], settings: ClusterSettings): Roles<H> {
  const forced = new Map<string, Role>();
  for (const host of hosts) {
    const defaultRole = host.runtime === 'native' ? 'agent' : null;
    const role = host.nodeRole ?? (host.declaredBootstrap === true ? 'server' : defaultRole);
    if (role !== null) forced.set(host.name, role);
  }
  const free = hosts.filter((host) => !forced.has(host.name));
  const forcedServers = [...forced.values()].filter((role) => role === 'server').length;
  const limit = Math.min(forcedServers + free.length, settings.datastore === 'sqlite' ? 1 : settings.maxServers);
  const target = Math.max(0, limit % 2 === 0 ? limit - 1 : limit);
  const chosen = new Set(free.slice(0, Math.max(0, target - forcedServers)).map((host) => host.name));
  const roles = new Map<string, Role>();
  for (const { name } of hosts) roles.set(name, forced.get(name) ?? (chosen.has(name) ? 'server' : 'agent'));
  const mayBootstrap = (host: H): boolean =>
    roles.get(host.name) === 'server' && host.serverUrl === null && host.declaredBootstrap !== false;
  const bootstrap = hosts.find((host) => host.declaredBootstrap === true) ?? hosts.find(mayBootstrap) ?? null;
  return { roles, bootstrap, forced, target };
}
