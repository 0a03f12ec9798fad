import { oldVersionWarnings } from '#core/fleet/diff/version-edits.js';
import { allHosts, type Cluster } from '#core/fleet/fleet.js';
import { DATASTORE, isSqliteAssumed } from '#core/fleet/topology/assumptions.js';
import type { Warning } from '#core/messages/problem.js';
import type { Block, Line } from '#core/report/block.js';
import { groupFindings } from '#core/report/group-findings.js';
import { describeDatastore, describeJoinUrls, listAgentNames } from '#core/report/sections/topology.js';
import type { Project } from '#workstation/inventory-editor/project.js';

/**
 * What discovery found. Lists are never shortened, because the user is about to pin them.
 * @param offersEndpoint whether init will offer to declare the shared API address, so that no warning about it is due.
 * @param others the paths of the other inventories that have a k3s cluster.
 */
export function discoveryBlocks(
  project: Project,
  offersEndpoint: boolean,
  others: readonly string[],
): readonly Block[] {
  const paragraphs = [
    describeInventory(project, others),
    ...project.fleet.clusters.map((cluster) => describeCluster(cluster, offersEndpoint)),
  ];
  return paragraphs.map((lines) => ({ kind: 'text', lines }));
}

function describeInventory(
  { fleet, inventory, source, inputs, ignored }: Project,
  others: readonly string[],
): readonly Line[] {
  const nodes = new Set(allHosts(fleet).map(({ name }) => name));
  const otherHosts = inventory.groups.namesOf('all').filter((name) => !nodes.has(name));
  const lines = [`Inventory: ${listAll(source.files)}`, `Ignored hosts: ${listAll(otherHosts)}`];
  if (others.length > 0) lines.push(`Other inventories with a k3s cluster (select one with -i): ${listAll(others)}`);
  const unused = inputs.agentGroups.filter((group) => inventory.groups.namesOf(group).some((host) => !nodes.has(host)));
  if (unused.length > 0)
    lines.push(
      `Warning: --agent-groups has hosts outside the cluster's parent group, which are ignored. To include them, add ${listAll(unused)} to that group's children, and run this init again.`,
    );
  if (ignored.length > 0) {
    lines.push(
      `Warning: git ignores ${listAll(ignored)}. Ansible reads such files, but fleet-role does not. Commit any roles, addresses, SSH users and versions that they set, without the secrets, and run init again.`,
    );
  }
  return lines;
}

function describeCluster(cluster: Cluster, offersEndpoint: boolean): readonly Line[] {
  const lines = [
    `Cluster: ${cluster.name}`,
    `Servers: ${listAll(cluster.servers)}`,
    `Agents: ${listAll(listAgentNames(cluster))}`,
    `Join address: ${listAll(describeJoinUrls(cluster))}`,
    `Datastore: ${describeDatastore(cluster)}`,
  ];
  if (isSqliteAssumed(cluster)) lines.push(`If the server runs etcd, as with --cluster-init, set ${DATASTORE}: etcd.`);
  const versions = new Set(cluster.hosts.flatMap(({ k3sVersion }) => k3sVersion?.text ?? []));
  for (const version of versions) lines.push(`k3s version: ${version}`);
  lines.push(cluster.discoverySummary);

  const unhandled = cluster.warnings.filter((warning) => !isHandledByInit(warning, offersEndpoint));
  const warnings = groupFindings([...oldVersionWarnings(cluster.hosts), ...unhandled], cluster);
  return [...lines, ...warnings.map((item) => ({ ...item, text: `Warning: ${item.text}` }))];
}

function isHandledByInit({ code }: Warning, offersEndpoint: boolean): boolean {
  // init adds the setting that keeps the guards, or lists that edit among its next steps.
  if (code === 'playbook-drops-guards') return true;
  // init has already decided whether such a host is an agent, by asking if it can.
  if (code === 'assumed-agent') return true;
  return offersEndpoint && code === 'undeclared-endpoint';
}

function listAll(names: readonly string[]): string {
  return names.join(', ') || 'none';
}
