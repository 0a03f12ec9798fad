// Builds the clusters of a parsed inventory: discovers their members, reads each host's variables, assigns the roles,
// and collects every problem and warning that one commit shows on its own.

import type { Inventory } from '#core/inventory/inventory.js';
import type { Problem, Warning } from '#core/messages/problem.js';
import { DEFAULT_CLUSTER_NAME, type DiscoveredCluster } from '../discovery/discovered-cluster.js';
import { discoveryDoubts } from '../discovery/doubts.js';
import { findClusters, type GroupInputs } from '../discovery/find-clusters.js';
import type { Cluster, Fleet } from '../fleet.js';
import { recogniseTool } from '../tools/recognise.js';
import { declareCluster } from './declare-cluster.js';
import { type DeclaredHost, declareHost, type KeylessInputs, withAgentServers } from './declared-host.js';
import { encryptedConnectionWarnings, encryptedFileWarnings, encryptedRoleProblems } from './encrypted-files.js';
import { groupsListedAsHosts, isUnrelated } from './misplaced-entries.js';
import { type ClusterWithHosts, sharedHostProblems } from './shared-hosts.js';
import { credentialsAsSettings, typoProblems, typoWarnings } from './typos.js';
import { findSharedAddress, garbledValues, inactiveHosts, undeclaredEndpoint } from './unread-settings.js';
import { mergeByLocation } from './validate.js';

/** An inventory's clusters, and whether it is certain that they are k3s clusters. */
interface DeclaredClusters {
  readonly clusters: readonly Cluster[];
  readonly isCertain: boolean;
}

/** Bounds the size of a plan and the number of SSH connections. */
const MAX_HOSTS = 1000;

export type ClusterInputs = GroupInputs & KeylessInputs;

/** Builds an inventory's clusters. A missing or empty group is a problem, never a request to remove all hosts. */
export function declareClusters(inventory: Inventory, inputs: ClusterInputs): DeclaredClusters {
  const found = findClusters(inventory, inputs);
  const encrypted = mergeByLocation(encryptedRoleProblems(inventory));
  if (found.length === 0 && encrypted.length > 0) {
    return { clusters: [unreadableCluster(DEFAULT_CLUSTER_NAME, encrypted)], isCertain: true };
  }
  const declared = found.map((cluster): ClusterWithHosts => {
    const members = cluster.members.length > MAX_HOSTS ? [] : cluster.members;
    const tool = recogniseTool(inventory, members);
    const hosts = members.map((member) => declareHost(inventory, member, tool, inputs));
    return { cluster, hosts: withAgentServers(inventory, hosts) };
  });
  const shared = sharedHostProblems(declared);
  const findings: InventoryFindings = { encrypted, shared, all: inputs.clusterGroups.length > 0 ? [] : found };
  const clusters = declared.map((each) => buildCluster(inventory, each, findings, inputs));
  return { clusters, isCertain: found.some(({ isCertain }) => isCertain) };
}

/** What is determined once for all clusters of an inventory. */
interface InventoryFindings {
  /** Role variables that cannot be decrypted. */
  readonly encrypted: readonly Problem[];
  /** The result of `sharedHostProblems`. */
  readonly shared: ReadonlyMap<string, readonly Problem[]>;
  /** Every discovered cluster; empty if the inputs select only some. */
  readonly all: readonly DiscoveredCluster[];
}

function buildCluster(
  inventory: Inventory,
  { cluster, hosts }: ClusterWithHosts,
  findings: InventoryFindings,
  { isKeylessByDesign }: KeylessInputs,
): Cluster {
  const variableProblems = new Set(hosts.flatMap(({ name }) => inventory.problemsOf(name)));
  // A misplaced entry that cannot affect this cluster is only a warning.
  const unrelated = inventory.skipped
    .filter((entry) => isUnrelated(inventory, cluster, entry))
    .map(({ problem }) => problem);
  const problems = [
    ...inventory.problems.filter((problem) => !unrelated.includes(problem)),
    ...groupsListedAsHosts(inventory, cluster),
    ...variableProblems,
    ...findings.encrypted,
    ...cluster.problems,
  ];
  if (cluster.members.length === 0) return unreadableCluster(cluster.name, problems);
  const unsupported = findUnsupportedSetup(cluster, hosts);
  if (unsupported !== null) return unreadableCluster(cluster.name, [unsupported]);

  const result = declareCluster(cluster, hosts, [
    ...problems,
    ...typoProblems(inventory, hosts),
    ...(findings.shared.get(cluster.name) ?? []),
  ]);
  const locked = isKeylessByDesign
    ? []
    : [...encryptedFileWarnings(inventory, hosts), ...encryptedConnectionWarnings(inventory, hosts)];
  const sharedAddress = result.valid ? findSharedAddress(inventory, hosts) : undefined;
  const doubts: Warning[] = [];
  if (result.valid) {
    doubts.push(
      ...discoveryDoubts(inventory, cluster, findings.all),
      ...credentialsAsSettings(inventory, hosts),
      ...inactiveHosts(hosts),
      ...garbledValues(inventory, hosts),
      ...undeclaredEndpoint(sharedAddress),
    );
  }
  const warnings = [
    ...typoWarnings(inventory, hosts, cluster.isExplicit === true),
    ...result.warnings,
    ...doubts,
    ...unrelated,
    ...locked,
  ];
  return { ...result, sharedAddress, warnings };
}

/** Why fleet-role cannot manage this cluster at all; null if it can. */
function findUnsupportedSetup(
  { name, members, location }: DiscoveredCluster,
  hosts: readonly DeclaredHost[],
): Problem | null {
  if (members.length > MAX_HOSTS) {
    const message = `${name} has ${members.length} hosts, but at most ${MAX_HOSTS} are supported. Check its groups and host ranges.`;
    return { code: 'too-big', message, ...location, hosts: [] };
  }
  const database = hosts.find((host) => host.nodeRole !== 'agent' && host.read.database !== null)?.read.database;
  if (!database) return null;
  const message = `${name} uses an external datastore (${database.name}), so it has no embedded etcd members for fleet-role to manage. Change its roles without fleet-role.`;
  return { code: 'external-database', message, file: database.file, line: database.line, hosts: [] };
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

/** A placeholder that carries only its problems. */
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
