import { oldVersion } from '../../fleet/diff/version-edits.js';
import { DATASTORE, isSqliteAssumed } from '../../fleet/topology/assumptions.js';
import type { Warning } from '../../problem.js';
import type { Block } from '../../report/block.js';
import { groupFindings } from '../../report/findings.js';
import { agentsOf, describeDatastore, describeJoinUrls } from '../../report/topology.js';
import type { Project } from '../inventory-editor/project.js';
import { render } from '../output.js';

/** Prints text that is already escaped, as a paragraph. */
export function print(text: string): void {
  process.stdout.write(`${text}\n\n`);
}

export function show(blocks: readonly Block[]): void {
  if (blocks.length > 0) print(render(blocks));
}

export function say(message: string): void {
  show([{ kind: 'text', lines: [message] }]);
}

/** What discovery found. Lists are never shortened, because the user is about to pin them. */
export function discoveryBlocks(
  { fleet, inventory, source, ignored: ignoredFiles }: Project,
  offersEndpoint = false,
): readonly Block[] {
  const list = (names: readonly string[]): string => names.join(', ') || 'none';
  const nodes = new Set(fleet.clusters.flatMap(({ hosts }) => hosts.map(({ name }) => name)));
  const ignored = inventory.groups.namesOf('all').filter((name) => !nodes.has(name));
  const unread =
    ignoredFiles.length === 0
      ? []
      : [
          `Warning: git ignores ${list(ignoredFiles)}. Ansible reads such files, but fleet-role does not. Commit any roles, addresses, SSH users and versions that they set, without the secrets, and run init again.`,
        ];
  const isShown = (warning: Warning): boolean =>
    isLeftToUser(warning) && !(offersEndpoint && warning.code === 'undeclared-endpoint');
  const clusters = fleet.clusters.map(
    (cluster): Block => ({
      kind: 'text',
      lines: [
        `Cluster: ${cluster.name}`,
        `Servers: ${list(cluster.servers)}`,
        `Agents: ${list(agentsOf(cluster))}`,
        `Join address: ${list(describeJoinUrls(cluster))}`,
        `Datastore: ${describeDatastore(cluster)}`,
        ...(isSqliteAssumed(cluster)
          ? [`If the server runs etcd, as with --cluster-init, set ${DATASTORE}: etcd.`]
          : []),
        ...[...new Set(cluster.hosts.flatMap(({ k3sVersion }) => k3sVersion?.text ?? []))].map(
          (text) => `k3s version: ${text}`,
        ),
        cluster.discoverySummary,
        ...groupFindings([...oldVersion(cluster.hosts), ...cluster.warnings.filter(isShown)], cluster).map((item) => ({
          ...item,
          text: `Warning: ${item.text}`,
        })),
      ],
    }),
  );
  return [
    { kind: 'text', lines: [`Inventory: ${list(source.files)}`, `Ignored hosts: ${list(ignored)}`, ...unread] },
    ...clusters,
  ];
}

/** init adds the setting that keeps the guards, or lists the edit among its next steps. It settles doubts about agents. */
function isLeftToUser({ code }: Warning): boolean {
  return code !== 'playbook-drops-guards' && code !== 'assumed-agent';
}
