import type { Inventory } from '../../inventory/inventory.js';
import type { Problem } from '../../problem.js';
import type { DiscoveredCluster } from '../discovery/discovered-cluster.js';
import { findClusters, type GroupInputs } from '../discovery/find-clusters.js';
import type { Cluster, Fleet } from '../fleet.js';
import { misspelt, PREFIX } from '../variables.js';
import { declareCluster } from './assign-roles.js';
import { machineOf } from './connection.js';
import { type DeclaredHost, declareHost } from './declared-host.js';

/** What an inventory declares, and whether its groups leave no doubt that it is one of a k3s cluster. */
export interface Declared {
  readonly clusters: readonly Cluster[];
  readonly isSure: boolean;
}

/** k3s clusters have fewer, and a plan of so many takes some seconds. */
const MOST_HOSTS = 1000;

/**
 * The clusters that an inventory declares; none where it has none. A group that is missing or empty is a problem of that
 * cluster, never "all hosts were removed".
 */
export function declareClusters(inventory: Inventory, inputs: GroupInputs): Declared {
  const found = findClusters(inventory, inputs);
  const declared = found.map((cluster) => ({
    cluster,
    hosts: cluster.members.map((member) => declareHost(inventory, member)),
  }));
  const shared = sharedHostProblems(declared);
  const clusters = declared.map(({ cluster, hosts }): Cluster => {
    const ofVariables = new Set(hosts.flatMap(({ name }) => inventory.problemsOf(name)));
    const problems = [...inventory.problems, ...ofVariables, ...cluster.problems];
    if (hosts.length === 0) return unreadableCluster(cluster.name, problems);
    if (hosts.length > MOST_HOSTS) {
      const message = `${cluster.name} has ${hosts.length} hosts; a cluster of more than ${MOST_HOSTS} is not planned.`;
      return unreadableCluster(cluster.name, [{ code: 'too-big', message, ...cluster.place, hosts: [] }]);
    }
    const database = hosts.find((host) => host.nodeRole !== 'agent' && host.read.database !== null)?.read.database;
    if (database) {
      const { name, file, line } = database;
      const message = `${cluster.name} keeps its data in a database elsewhere (${name}), where no server has a vote and any may come and go: change roles with your provisioning tool.`;
      return unreadableCluster(cluster.name, [{ code: 'external-database', message, file, line, hosts: [] }]);
    }
    return declareCluster(cluster, hosts, [
      ...problems,
      ...misspeltVariables(inventory, hosts),
      ...(shared.get(cluster.name) ?? []),
    ]);
  });
  return { clusters, isSure: found.some(({ isSure }) => isSure) };
}

/** The fleet of a commit whose inventory was not found or cannot be read: one cluster that says why. */
export function unreadableFleet(
  commit: string,
  inventory: string | null,
  names: readonly string[],
  problems: readonly Problem[],
): Fleet {
  const clusters = (names.length === 0 ? ['k3s_cluster'] : names).map((name) => unreadableCluster(name, problems));
  return { commit, inventory, clusters };
}

/** A cluster of which only is known why it cannot be read. */
export function unreadableCluster(name: string, problems: readonly Problem[]): Cluster {
  return {
    name,
    readable: false,
    valid: false,
    how: '',
    settings: null,
    controller: null,
    datastore: null,
    bootstrap: null,
    servers: [],
    problems,
    warnings: [],
    hosts: [],
  };
}

/** One letter off, a variable that decides roles decides nothing: the plan would be another one, and look right. */
function misspeltVariables(inventory: Inventory, hosts: readonly DeclaredHost[]): readonly Problem[] {
  const problems = new Map<string, Problem>();
  for (const { name } of hosts) {
    for (const written of inventory.namesOf(name)) {
      const meant = misspelt(written);
      const [variable] = meant === null ? [] : inventory.valuesOf(name, written);
      if (variable === undefined) continue;
      const { file, line } = variable;
      const known = problems.get(`${file} ${line}`);
      const message = `${written} has no effect; ${meant} is meant, it seems. Correct the name, or remove the line.`;
      problems.set(`${file} ${line}`, {
        code: 'misspelt-variable',
        message,
        file,
        line,
        hosts: [...(known?.hosts ?? []), name],
      });
    }
  }
  return [...problems.values()];
}

interface Entry {
  readonly cluster: DiscoveredCluster;
  readonly hosts: readonly DeclaredHost[];
}

/** By cluster: hosts that are in two of them, and two hosts on one machine that would undo each other's files. */
function sharedHostProblems(entries: readonly Entry[]): ReadonlyMap<string, readonly Problem[]> {
  const problems = new Map<string, Problem[]>();
  const claimed = new Map<string, { readonly host: DeclaredHost; readonly cluster: string }>();
  for (const { cluster, hosts } of entries) {
    for (const host of hosts) {
      for (const { key, code, what } of claimsOf(host)) {
        const other = claimed.get(key);
        if (other === undefined) claimed.set(key, { host, cluster: cluster.name });
        else if (other.host !== host && (other.host.name !== host.name || code === 'host-in-two-clusters')) {
          const message =
            code === 'host-in-two-clusters'
              ? `${host.name} is in ${other.cluster} and in ${cluster.name}; a machine is a node of one cluster: remove it from one of them.`
              : `${other.host.name} and ${host.name} are one machine (${host.connection.host}) with one ${what}: what is done to one undoes the other. Correct the address, or remove one.`;
          const place = code === 'same-machine' ? host.read.reader.place('ansible_host') : host.place;
          const problem: Problem = { code, message, ...place, hosts: [...new Set([other.host.name, host.name])] };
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

interface Claim {
  readonly key: string;
  readonly code: 'host-in-two-clusters' | 'same-machine';
  readonly what: string;
}

/** What a host takes for itself: its name, and on its machine the place where k3s runs. */
function claimsOf(host: DeclaredHost): readonly Claim[] {
  const machine = machineOf(host.connection);
  const name: Claim = { key: `name ${host.name}`, code: 'host-in-two-clusters', what: '' };
  const claim = (what: string, value: string): Claim => ({
    key: JSON.stringify([machine, host.runtime === 'native' ? '' : host.dockerContext, what, value]),
    code: 'same-machine',
    what,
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
