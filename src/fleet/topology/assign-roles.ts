import type { Problem, Warning } from '../../problem.js';
import { deprecationWarnings, impliedRoles } from '../deprecated.js';
import type { DiscoveredCluster } from '../discovery/discovered-cluster.js';
import type { Cluster, ClusterSettings, Host, Role } from '../fleet.js';
import { joinUrlOf } from '../join-url.js';
import { PREFIX } from '../variables.js';
import { collectionWarnings } from './collection-warnings.js';
import type { DeclaredHost, RoleInput } from './declared-host.js';
import { clusterProblems, mergeByLocation } from './validate.js';

/** What the topology rule makes of a cluster's hosts, and how it came to it. */
export interface Roles<H extends RoleInput> {
  readonly roles: ReadonlyMap<string, Role>;
  readonly bootstrap: H | null;
  /** The hosts whose role is forced, by their own variables, their group, or because they run k3s natively. */
  readonly forced: ReadonlyMap<string, Role>;
  /** How many servers there should be; forced ones may be more. */
  readonly target: number;
}

/**
 * The topology rule of the collection exadev.github_runner: forced roles first, then hosts in inventory order until
 * there are as many servers as the largest odd number that `max_servers` and the hosts allow. A native host is an agent
 * unless it is forced to be a server. The rule has no memory: the same inventory always gives the same roles.
 */
export function assignRoles<H extends RoleInput>(hosts: readonly H[], settings: ClusterSettings): Roles<H> {
  const forced = new Map<string, Role>();
  const impliedRole = impliedRoles(hosts, settings.controller);
  for (const host of hosts) {
    const role = host.nodeRole ?? (host.declaredBootstrap === true ? 'server' : impliedRole(host));
    if (role !== null) forced.set(host.name, role);
  }
  const free = hosts.filter((host) => !forced.has(host.name));
  const forcedServers = [...forced.values()].filter((role) => role === 'server').length;
  const most = Math.min(forcedServers + free.length, settings.datastore === 'sqlite' ? 1 : settings.maxServers);
  const target = Math.max(0, most % 2 === 0 ? most - 1 : most);
  const chosen = new Set(free.slice(0, Math.max(0, target - forcedServers)).map((host) => host.name));
  const roles = new Map<string, Role>();
  for (const { name } of hosts) roles.set(name, forced.get(name) ?? (chosen.has(name) ? 'server' : 'agent'));
  const mayBootstrap = (host: H): boolean =>
    roles.get(host.name) === 'server' && host.serverUrl === null && host.declaredBootstrap !== false;
  const bootstrap = hosts.find((host) => host.declaredBootstrap === true) ?? hosts.find(mayBootstrap) ?? null;
  return { roles, bootstrap, forced, target };
}

/**
 * The cluster that a group declares: the topology rule over its hosts, and every problem that it has. `problems` are
 * those found while reading the inventory; any of them makes the cluster invalid.
 */
export function declareCluster(
  found: DiscoveredCluster,
  declared: readonly DeclaredHost[],
  problems: readonly Problem[],
): Cluster {
  const first = declared[0];
  if (first === undefined) throw new Error(`the group ${found.name} has no hosts`);
  const roles = assignRoles(declared, first.read.settings);
  const servers = declared.filter((host) => roles.roles.get(host.name) === 'server');
  // k3s starts a single server on SQLite unless something says otherwise.
  const isSqlite = servers.length === 1 && !declared.some((host) => host.read.declaresDatastore);
  const settings: ClusterSettings = isSqlite ? { ...first.read.settings, datastore: 'sqlite' } : first.read.settings;
  const { bootstrap } = roles;
  const isStandby = (host: DeclaredHost): boolean =>
    host.eligible === true && host.sources.has(`${PREFIX}voter_eligible`);
  const certified = declared.filter((host) => servers.includes(host) || isStandby(host));
  const tlsSans = certified.map((host) => host.address);
  const urlOf = (address: string): string => joinUrlOf(address, settings.apiPort);
  const joinUrl = (host: DeclaredHost): string | null => {
    if (host.serverUrl !== null || host === bootstrap) return host.serverUrl;
    const { endpoint } = host.read;
    const isOwn = endpoint?.toLowerCase() === host.address.toLowerCase();
    return endpoint !== null && !isOwn ? urlOf(endpoint) : bootstrap === null ? null : urlOf(bootstrap.address);
  };
  const hosts = declared.map((host): Host => {
    const { read, ...described } = host;
    return {
      ...described,
      role: roles.roles.get(host.name) ?? 'agent',
      bootstrap: host === bootstrap,
      hostsHeadscale: host === bootstrap && read.reader.textIfKnown(`${PREFIX}mesh`) === 'headscale_in_cluster',
      joinUrl: joinUrl(host),
      tlsSans: read.tlsSans ?? tlsSans,
      joinUrlFile: null,
    };
  });
  const all = [
    ...problems,
    ...clusterProblems({ found, declared, settings, roles: roles.roles, bootstrap, servers, joinUrl }),
  ];
  const cluster: Cluster = {
    name: found.name,
    readable: true,
    valid: all.length === 0,
    how: found.how,
    settings,
    controller: settings.controller,
    datastore: settings.datastore,
    bootstrap: bootstrap?.name ?? null,
    servers: servers.map((host) => host.name),
    problems: all,
    warnings:
      all.length > 0
        ? []
        : [
            ...evenServers(found, servers),
            ...unreachable(declared),
            ...deprecationWarnings(declared),
            ...collectionWarnings(declared, settings),
          ],
    hosts,
  };
  return settings.controller ? asEnabled(cluster) : cluster;
}

/** The cluster as it is with its controller on: every host has the override and its role files. */
export function asEnabled(cluster: Cluster): Cluster {
  const { settings } = cluster;
  if (settings === null) return cluster;
  const servers = cluster.hosts.filter((host) => host.role === 'server');
  // The bootstrap host's file names the first other server, so that it rejoins should its datastore be lost.
  const otherServer = (host: Host): string | null => {
    const other = servers.find((server) => server.name !== host.name);
    return other === undefined ? null : joinUrlOf(other.address, settings.apiPort);
  };
  const hosts = cluster.hosts.map((host) => ({
    ...host,
    joinUrlFile: host.joinUrl ?? otherServer(host),
  }));
  return { ...cluster, controller: true, settings: { ...settings, controller: true }, hosts };
}

/** An even number survives the loss of no more servers than one fewer does. It is no reason to refuse a fleet that runs. */
function evenServers(found: DiscoveredCluster, servers: readonly DeclaredHost[]): readonly Warning[] {
  const last = servers.at(-1);
  if (last === undefined || servers.length % 2 !== 0) return [];
  const message = `${servers.length} servers survive the loss of ${servers.length / 2 - 1}, just as ${servers.length - 1} would; an odd number is better for ${found.name}.`;
  return [{ code: 'even-servers', message, ...last.place, hosts: servers.map(({ name }) => name) }];
}

/** Hosts that no apply can reach as the inventory describes them; a plan that contacts nobody can do without. */
function unreachable(declared: readonly DeclaredHost[]): readonly Warning[] {
  return mergeByLocation(declared.flatMap(({ obstacle }) => obstacle ?? [])).map((problem) => {
    const message = `An apply cannot reach ${problem.hosts.join(', ')}: ${problem.message}`;
    return { ...problem, code: 'cannot-connect', message };
  });
}
