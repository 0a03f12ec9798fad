// Finds hosts that are in two clusters, and hosts that would overwrite each other's k3s installation on one machine.
// For example, two Compose hosts may have the same `ansible_host`, but not the same project directory as well.

import type { Problem } from '#core/messages/problem.js';
import type { DiscoveredCluster } from '../discovery/discovered-cluster.js';
import { PREFIX } from '../variables.js';
import { machineOf } from './connection.js';
import type { DeclaredHost } from './declared-host.js';

export interface ClusterWithHosts {
  readonly cluster: DiscoveredCluster;
  readonly hosts: readonly DeclaredHost[];
}

interface ExclusiveResource {
  /** Equal for the same resource. */
  readonly key: string;
  readonly code: 'host-in-two-clusters' | 'same-machine';
  /** What a message calls it. */
  readonly resource: string;
}

/** A host and the name of its cluster. */
interface Owner {
  readonly host: DeclaredHost;
  readonly cluster: string;
}

/** The problems by cluster name. A conflict is reported in both clusters, and once for each pair of hosts. */
export function sharedHostProblems(entries: readonly ClusterWithHosts[]): ReadonlyMap<string, readonly Problem[]> {
  const problems = new Map<string, Problem[]>();
  const report = (cluster: string, problem: Problem): void => {
    const known = problems.get(cluster) ?? [];
    if (!known.some(({ hosts }) => String(hosts) === String(problem.hosts))) problems.set(cluster, [...known, problem]);
  };
  const owners = new Map<string, Owner>();
  const all = entries.flatMap(({ cluster, hosts }) => hosts.map((host): Owner => ({ host, cluster: cluster.name })));
  for (const second of all) {
    for (const resource of listExclusiveResources(second.host)) {
      const first = owners.get(resource.key);
      if (first === undefined) {
        owners.set(resource.key, second);
        continue;
      }
      const problem = describeConflict(first, second, resource);
      if (problem === null) continue;
      report(first.cluster, problem);
      report(second.cluster, problem);
    }
  }
  return problems;
}

function describeConflict(
  first: Owner,
  { host, cluster }: Owner,
  { code, resource }: ExclusiveResource,
): Problem | null {
  if (first.host === host) return null;
  const hosts = [...new Set([first.host.name, host.name])];
  if (code === 'host-in-two-clusters') {
    const message = `${host.name} is in both ${first.cluster} and ${cluster}, but a node can belong to only one cluster. Remove it from one of them.`;
    return { code, message, ...host.location, hosts };
  }
  // One host in two clusters is reported by its name already.
  if (first.host.name === host.name) return null;
  const message = `${first.host.name} and ${host.name} share a machine (${host.connection.host}) and a ${resource}, so their changes would overwrite each other. Correct the address or remove one host.`;
  return { code, message, ...host.read.reader.location('ansible_host'), hosts };
}

/** The resources that a host needs exclusively: its name and its k3s installation on the machine. */
function listExclusiveResources(host: DeclaredHost): readonly ExclusiveResource[] {
  const machine = machineOf(host.connection);
  const name: ExclusiveResource = { key: `name ${host.name}`, code: 'host-in-two-clusters', resource: '' };
  const onMachine = (resource: string, value: string): ExclusiveResource => ({
    key: JSON.stringify([machine, host.runtime === 'native' ? '' : host.dockerContext, resource, value]),
    code: 'same-machine',
    resource,
  });
  if (host.runtime === 'native') return [name, onMachine('k3s service', '')];
  return [
    name,
    onMachine(`${PREFIX}dir`, host.directory),
    onMachine(`${PREFIX}compose_project`, host.composeProject),
    onMachine('container name', host.containers.k3s),
    onMachine('container name', host.containers['k3s-agent']),
  ];
}
