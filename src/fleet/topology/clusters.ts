import type { Inventory } from '../../inventory/inventory.js';
import type { Problem } from '../../problem.js';
import { DEFAULT_CLUSTER_NAME, type DiscoveredCluster } from '../discovery/discovered-cluster.js';
import { discoveryDoubts } from '../discovery/doubts.js';
import { findClusters, type GroupInputs } from '../discovery/find-clusters.js';
import type { Cluster, Fleet } from '../fleet.js';
import { recogniseTool } from '../tools/recognise.js';
import { PREFIX } from '../variables.js';
import { declareCluster } from './assign-roles.js';
import { machineOf } from './connection.js';
import { type DeclaredHost, declareHost, withAgentServers } from './declared-host.js';
import { encryptedConnectionWarnings, encryptedFileWarnings, encryptedRoleProblems } from './encrypted-files.js';
import { groupsListedAsHosts, isUnrelated } from './misplaced-entries.js';
import { credentialsAsSettings, typoProblems, typoWarnings } from './typos.js';
import { findSharedAddress, garbledValues, inactiveHosts, undeclaredEndpoint } from './unread-settings.js';
import { mergeByLocation } from './validate.js';

/** An inventory's clusters, and whether it is certain that they are k3s clusters. */
export interface DeclaredClusters {
  readonly clusters: readonly Cluster[];
  readonly isCertain: boolean;
}

/** Bounds the size of a plan and the number of SSH connections. */
const MAX_HOSTS = 1000;

/** Builds an inventory's clusters. A missing or empty group is a problem, never a request to remove all hosts. */
export function declareClusters(inventory: Inventory, inputs: GroupInputs): DeclaredClusters {
  const found = findClusters(inventory, inputs);
  const encrypted = mergeByLocation(encryptedRoleProblems(inventory));
  if (found.length === 0 && encrypted.length > 0) {
    return { clusters: [unreadableCluster(DEFAULT_CLUSTER_NAME, encrypted)], isCertain: true };
  }
  const declared = found.map((cluster): ClusterWithHosts => {
    const members = cluster.members.length > MAX_HOSTS ? [] : cluster.members;
    const tool = recogniseTool(inventory, members);
    return {
      cluster,
      hosts: withAgentServers(
        inventory,
        members.map((member) => declareHost(inventory, member, tool)),
      ),
    };
  });
  const shared = sharedHostProblems(declared);
  const clusters = declared.map(({ cluster, hosts }): Cluster => {
    const variableProblems = new Set(hosts.flatMap(({ name }) => inventory.problemsOf(name)));
    const unrelated = inventory.skipped
      .filter((entry) => isUnrelated(inventory, cluster, entry))
      .map(({ problem }) => problem);
    const problems = [
      ...inventory.problems.filter((problem) => !unrelated.includes(problem)),
      ...groupsListedAsHosts(inventory, cluster),
      ...variableProblems,
      ...encrypted,
      ...cluster.problems,
    ];
    if (cluster.members.length === 0) return unreadableCluster(cluster.name, problems);
    if (cluster.members.length > MAX_HOSTS) {
      const message = `${cluster.name} has ${cluster.members.length} hosts, but at most ${MAX_HOSTS} are supported. Check its groups and host ranges.`;
      return unreadableCluster(cluster.name, [{ code: 'too-big', message, ...cluster.location, hosts: [] }]);
    }
    const database = hosts.find((host) => host.nodeRole !== 'agent' && host.read.database !== null)?.read.database;
    if (database) {
      const { name, file, line } = database;
      const message = `${cluster.name} uses an external datastore (${name}), so it has no embedded etcd members for fleet-role to manage. Change its roles without fleet-role.`;
      return unreadableCluster(cluster.name, [{ code: 'external-database', message, file, line, hosts: [] }]);
    }
    const result = declareCluster(cluster, hosts, [
      ...problems,
      ...typoProblems(inventory, hosts),
      ...(shared.get(cluster.name) ?? []),
    ]);
    const locked = encryptedFileWarnings(inventory, hosts);
    const sharedAddress = result.valid ? findSharedAddress(inventory, hosts) : undefined;
    const doubts = result.valid
      ? [
          ...discoveryDoubts(inventory, cluster, inputs.clusterGroups.length > 0 ? [] : found),
          ...credentialsAsSettings(inventory, hosts),
          ...inactiveHosts(hosts),
          ...garbledValues(inventory, hosts),
          ...undeclaredEndpoint(sharedAddress),
        ]
      : [];
    return {
      ...result,
      sharedAddress,
      warnings: [
        ...typoWarnings(inventory, hosts, cluster.isExplicit === true),
        ...result.warnings,
        ...doubts,
        ...unrelated,
        ...locked,
        ...encryptedConnectionWarnings(inventory, hosts),
      ],
    };
  });
  return { clusters, isCertain: found.some(({ isCertain }) => isCertain) };
}

/** A fleet of placeholder clusters that carry the problems of a missing or unreadable inventory. */
export function unreadableFleet(
  commit: string,
  inventory: string | null,
  names: readonly string[],
  problems: readonly Problem[],
): Fleet {
  const clusters = (names.length === 0 ? ['k3s_cluster'] : names).map((name) => unreadableCluster(name, problems));
  return { commit, inventory, clusters };
}

export function unreadableCluster(name: string, problems: readonly Problem[]): Cluster {
  return {
    name,
    readable: false,
    valid: false,
    discoverySummary: '',
    settings: null,
    isEnabled: null,
    datastore: null,
    bootstrap: null,
    servers: [],
    problems,
    warnings: [],
    hosts: [],
  };
}

interface ClusterWithHosts {
  readonly cluster: DiscoveredCluster;
  readonly hosts: readonly DeclaredHost[];
}

/**
 * Problems by cluster name: hosts in two clusters, and hosts that would overwrite each other's files on one machine.
 */
function sharedHostProblems(entries: readonly ClusterWithHosts[]): ReadonlyMap<string, readonly Problem[]> {
  const problems = new Map<string, Problem[]>();
  const claimed = new Map<string, { readonly host: DeclaredHost; readonly cluster: string }>();
  for (const { cluster, hosts } of entries) {
    for (const host of hosts) {
      for (const { key, code, resource } of listExclusiveResources(host)) {
        const other = claimed.get(key);
        if (other === undefined) claimed.set(key, { host, cluster: cluster.name });
        else if (other.host !== host && (other.host.name !== host.name || code === 'host-in-two-clusters')) {
          const message =
            code === 'host-in-two-clusters'
              ? `${host.name} is in both ${other.cluster} and ${cluster.name}, but a node can belong to only one cluster. Remove it from one of them.`
              : `${other.host.name} and ${host.name} share a machine (${host.connection.host}) and a ${resource}, so their changes would overwrite each other. Correct the address or remove one host.`;
          const location = code === 'same-machine' ? host.read.reader.location('ansible_host') : host.location;
          const problem: Problem = { code, message, ...location, hosts: [...new Set([other.host.name, host.name])] };
          for (const name of new Set([other.cluster, cluster.name])) {
            const known = problems.get(name) ?? [];
            if (!known.some(({ hosts: same }) => String(same) === String(problem.hosts))) {
              problems.set(name, [...known, problem]);
            }
          }
        }
      }
    }
  }
  return problems;
}

interface ExclusiveResource {
  readonly key: string;
  readonly code: 'host-in-two-clusters' | 'same-machine';
  readonly resource: string;
}

/** The resources that a host needs exclusively: its name and its k3s installation on the machine. */
function listExclusiveResources(host: DeclaredHost): readonly ExclusiveResource[] {
  const machine = machineOf(host.connection);
  const name: ExclusiveResource = { key: `name ${host.name}`, code: 'host-in-two-clusters', resource: '' };
  const claim = (resource: string, value: string): ExclusiveResource => ({
    key: JSON.stringify([machine, host.runtime === 'native' ? '' : host.dockerContext, resource, value]),
    code: 'same-machine',
    resource,
  });
  if (host.runtime === 'native') return [name, claim('k3s service', '')];
  return [
    name,
    claim(`${PREFIX}dir`, host.directory),
    claim(`${PREFIX}compose_project`, host.composeProject),
    claim('container name', host.containers.k3s),
    claim('container name', host.containers['k3s-agent']),
  ];
}
