// Completes a cluster once its hosts have been read: it assigns the roles, chooses each host's join URL, and validates it.

import type { Problem, Warning } from '#core/messages/problem.js';
import type { DiscoveredCluster } from '../discovery/discovered-cluster.js';
import type { Cluster, ClusterSettings, Host } from '../fleet.js';
import { formatJoinUrl } from '../join-urls.js';
import { droppedOverrideWarnings } from '../tools/collection-override.js';
import { PREFIX } from '../variables.js';
import { determineApiPort } from './api-port.js';
import { assignRoles } from './assign-roles.js';
import { collectionWarnings } from './collection-warnings.js';
import { connectionWarnings } from './connection-warnings.js';
import type { DeclaredHost } from './declared-host.js';
import { clusterProblems } from './validate.js';

/**
 * Turns the declared hosts of one cluster into a validated `Cluster`, with roles, a bootstrap server and join URLs.
 * `problems` come from reading the inventory, and also make the cluster invalid.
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
  // A single k3s server uses SQLite by default.
  const isSqlite = servers.length === 1 && !declared.some((host) => host.read.declaresDatastore);
  const apiPort = determineApiPort(first, servers);
  const datastore = isSqlite ? 'sqlite' : first.read.settings.datastore;
  const settings: ClusterSettings = { ...first.read.settings, datastore, apiPort: apiPort.port };
  const { bootstrap } = roles;
  const joining: Joining = { bootstrap, port: apiPort.port };
  const serverAddresses = declared
    .filter((host) => servers.includes(host) || host.eligible === true)
    .map(({ address }) => address);
  const hosts = declared.map((host): Host => {
    const { read, ...described } = host;
    const ownUrlVariable = host.serverUrl === null ? null : `${PREFIX}server_url`;
    const endpointVariable = usableEndpoint(host, joining) === null ? null : read.endpointVariable;
    return {
      ...described,
      role: roles.roles.get(host.name) ?? 'agent',
      bootstrap: host === bootstrap,
      hostsHeadscale: host === bootstrap && host.headscale?.isInCluster === true,
      joinUrl: chooseJoinUrl(host, joining),
      joinAddressVariable: ownUrlVariable ?? endpointVariable,
      joinPortVariable: ownUrlVariable ?? apiPort.variable,
      // The collection treats an empty list as unset.
      tlsSans: read.tlsSans?.length ? read.tlsSans : serverAddresses,
      serverAddresses,
      joinUrlFile: null,
    };
  });
  const joinUrl = (host: DeclaredHost): string | null => chooseJoinUrl(host, joining);
  const allProblems = [
    ...problems,
    ...apiPort.problems,
    ...clusterProblems({ found, declared, settings, roles: roles.roles, bootstrap, servers, joinUrl }),
  ];
  const listWarnings = (): readonly Warning[] => [
    ...evenServers(found, servers),
    ...apiPort.warnings,
    ...connectionWarnings(declared),
    ...collectionWarnings(declared, hosts, settings),
    ...(settings.isEnabled ? droppedOverrideWarnings(declared) : []),
  ];
  const cluster: Cluster = {
    name: found.name,
    readable: true,
    valid: allProblems.length === 0,
    discoverySummary: found.discoverySummary,
    groups: found.pin,
    hasExplicitGroups: found.isExplicit === true,
    pinnedAt: found.pinnedAt,
    settings,
    isEnabled: settings.isEnabled,
    datastore: settings.datastore,
    bootstrap: bootstrap?.name ?? null,
    servers: servers.map((host) => host.name),
    lostHosts: mergeLists(declared.map(({ read }) => read.lostHosts)),
    problems: allProblems,
    warnings: allProblems.length > 0 ? [] : listWarnings(),
    hosts,
  };
  return settings.isEnabled ? asEnabled(cluster) : cluster;
}

/** What the default join URLs of a cluster depend on. */
interface Joining {
  readonly bootstrap: DeclaredHost | null;
  readonly port: number;
}

/**
 * The host's own `server_url`, or else the shared endpoint, or else the bootstrap server, which itself joins nothing.
 */
function chooseJoinUrl(host: DeclaredHost, joining: Joining): string | null {
  if (host.serverUrl !== null || host === joining.bootstrap) return host.serverUrl;
  const address = usableEndpoint(host, joining) ?? joining.bootstrap?.address;
  return address === undefined ? null : formatJoinUrl(address, joining.port);
}

/**
 * The shared endpoint; null if there is none, if it is the host's own address, or if the host bootstraps the cluster.
 */
function usableEndpoint(host: DeclaredHost, { bootstrap }: Joining): string | null {
  const { endpoint } = host.read;
  return host === bootstrap || endpoint?.toLowerCase() === host.address.toLowerCase() ? null : endpoint;
}

/** The cluster as it would be with fleet-role enabled, including each host's join-url file. */
export function asEnabled(cluster: Cluster): Cluster {
  const { settings } = cluster;
  if (settings === null) return cluster;
  const servers = cluster.hosts.filter((host) => host.role === 'server');
  // The bootstrap host points to another server so that it can rejoin if its datastore is lost.
  const otherServer = (host: Host): string | null => {
    const other = servers.find((server) => server.name !== host.name);
    return other === undefined ? null : formatJoinUrl(other.address, settings.apiPort);
  };
  const hosts = cluster.hosts.map((host) => ({
    ...host,
    joinUrlFile: host.joinUrl ?? otherServer(host),
  }));
  return {
    ...cluster,
    isEnabled: true,
    isPreview: cluster.isEnabled !== true,
    settings: { ...settings, isEnabled: true },
    hosts,
  };
}

/** An even server count adds no failure tolerance. This is only a warning, because such a cluster still works. */
function evenServers(found: DiscoveredCluster, servers: readonly DeclaredHost[]): readonly Warning[] {
  const last = servers.at(-1);
  if (last === undefined || servers.length % 2 !== 0) return [];
  const message = `${found.name} has ${servers.length} servers, which gives the same failure tolerance (${servers.length / 2 - 1}) as ${servers.length - 1}. Use an odd number of servers.`;
  return [{ code: 'even-servers', message, ...last.location, hosts: servers.map(({ name }) => name) }];
}

/** Merges the hosts' lists of lost hosts. A name can repeat, and is kept as often as the list with the most has it. */
function mergeLists(lists: readonly (readonly string[])[]): readonly string[] {
  const merged = new Map<string, readonly string[]>();
  for (const list of lists)
    for (const [name, entries] of Map.groupBy(list, (each) => each))
      if (entries.length > (merged.get(name)?.length ?? 0)) merged.set(name, entries);
  return [...merged.values()].flat();
}
