// Reads the variables of one host, before any role is assigned.
//
// Defaults depend on the inventory's layout. In the groups layout, a group or a variable such as `k3s_control_node`
// gives the role, k3s runs under systemd, and the node name is unknown until the host is observed. In the layout of
// exadev.github_runner, host order gives the role, k3s runs under Compose, and the node name is the inventory name.

import type { Inventory, Variable } from '#core/inventory/inventory.js';
import type { Member } from '../discovery/discovered-cluster.js';
import { type ClusterSettings, type Host, ROLES, type Source, type ToolName } from '../fleet.js';
import { listHostAliases, readOtherAddresses } from '../host-aliases.js';
import { parseJoinUrl } from '../join-urls.js';
import { DEFAULT_DATA_DIR } from '../node-flags.js';
import { COMPOSE_FILES } from '../tools/collection-override.js';
import { TLS_SANS } from '../tools/collection-settings.js';
import { readToken } from '../tools/token.js';
import { VariableReader } from '../variable-reader.js';
import {
  ADDRESS_VARIABLES,
  ENDPOINT_VARIABLES,
  isKnownVariable,
  LOST_HOSTS,
  PREVIOUS_NAME,
  ROLE_SOURCE,
  sourceOf,
} from '../variables.js';
import { readConnection } from './connection.js';
import {
  findExternalDatabase,
  prefixed,
  readAddress,
  readClusterSettings,
  readComposeProject,
  readEndpoint,
  readEtcdLan,
  readHeadscale,
  readProvisioning,
  readServerUrl,
  readTlsSans,
  readVersion,
} from './host-variables.js';
import { isOn, type K3sSetting, readAgentServer, readK3sSettings } from './k3s-settings.js';

/** The fields that role assignment uses. `Host` also has them, so assignment can be rerun on hypothetical edits. */
export type RoleInput = Pick<Host, 'name' | 'nodeRole' | 'declaredBootstrap' | 'serverUrl' | 'runtime'>;

/** A host as its variables describe it, before role assignment. */
export interface DeclaredHost extends RoleInput, HostProperties {
  /** What `declareCluster` and the inventory checks need. It does not become part of the `Host`. */
  readonly read: ClusterInput & HostReaders;
}

/** The values of one host that are interpreted at cluster level. */
interface ClusterInput {
  /** The shared join endpoint; null if nodes join a server directly. */
  readonly endpoint: string | null;
  /** The variable that sets `endpoint`, or that would set it. */
  readonly endpointVariable: string;
  /** `https-listen-port` in the host's k3s server settings. */
  readonly listenPort: K3sSetting | undefined;
  /** Null: derived from the server addresses. */
  readonly tlsSans: readonly string[] | null;
  readonly lostHosts: readonly string[];
  readonly settings: ClusterSettings;
  /** Whether the datastore is explicit. Otherwise it is inferred from the server count. */
  readonly declaresDatastore: boolean;
  /** The variable that configures an external datastore, if any. */
  readonly database: Variable | null;
}

/**
 * Each reader collects the problems of the variables that it has read. The choice of reader therefore decides what an
 * invalid value blocks.
 */
interface HostReaders {
  /** For variables that affect a plan. Its problems make the cluster invalid. */
  readonly reader: VariableReader;
  /** For variables that only a run on the host needs. Its first problem becomes `connectionProblem`. */
  readonly connectionReader: VariableReader;
  /** For variables that only inform warnings. Its problems are not reported. */
  readonly lenientReader: VariableReader;
}

/** The host properties that do not depend on other hosts. */
type HostProperties = Pick<
  Host,
  | 'nodeName'
  | 'previousName'
  | 'address'
  | 'otherAddresses'
  | 'eligible'
  | 'pinned'
  | 'collectionController'
  | 'runtime'
  | 'tool'
  | 'token'
  | 'provisioning'
  | 'connection'
  | 'connectionProblem'
  | 'directory'
  | 'composeProject'
  | 'composeFiles'
  | 'declaresOverride'
  | 'containers'
  | 'dockerContext'
  | 'dataDir'
  | 'headscale'
  | 'etcdLan'
  | 'k3sVersion'
  | 'location'
  | 'sources'
>;

/** A pull request's job gets no key that every writer must not have, so its offline plan does without some addresses. */
export interface KeylessInputs {
  /** Encrypted addresses count as unset, and only an edit of something encrypted causes a warning. */
  readonly isKeylessByDesign?: boolean;
  /** The further variables of each host that count as unset: see `findUnknownAddresses`. */
  readonly unknownAddresses?: ReadonlyMap<string, readonly string[]>;
}

/** Problems are reported in the order in which the variables are read here. */
export function declareHost(
  inventory: Inventory,
  member: Member,
  tool: ToolName,
  keyless: KeylessInputs,
): DeclaredHost {
  const { name, location } = member;
  const unknown = keyless.unknownAddresses?.get(name) ?? [];
  const isLocked = (variable: string): boolean => inventory.isLocked(name, variable);
  const ignored = keyless.isKeylessByDesign ? [...unknown, ...ADDRESS_VARIABLES.filter(isLocked)] : [];
  const reader = new VariableReader(inventory, name, location, ignored);
  const connectionReader = new VariableReader(inventory, name, location, unknown);
  const lenientReader = new VariableReader(inventory, name, location);
  const isGroupsLayout = member.role !== null;
  const connection = readConnection(connectionReader);
  const nodeName = reader.text(prefixed('node_name')) ?? (isGroupsLayout ? null : name);
  const runtime =
    reader.choice(prefixed('node_mode'), ['compose', 'native']) ?? (isGroupsLayout ? 'native' : 'compose');
  // In the groups layout, addresses affect only what an apply writes, so their problems do not block a plan.
  const addressReader = isGroupsLayout ? connectionReader : reader;
  const address = readAddress(addressReader, nodeName, member.role, connection.host);
  const endpoint = isGroupsLayout ? readEndpoint(addressReader) : null;
  const datastore = reader.choice(prefixed('datastore'), ['etcd', 'sqlite']);
  const k3s = readK3sSettings(inventory, name);
  const hasEtcd = isOn(k3s['cluster-init']) || reader.boolean('k3s_etcd_datastore', false);
  const collectionController = reader.boolean(prefixed('role_controller'), false);
  const composeFiles = connectionReader.texts(COMPOSE_FILES) ?? [];
  return {
    name,
    location,
    collectionController,
    nodeRole: reader.choice(prefixed('node_role'), ROLES, 'unknown-role') ?? member.role,
    declaredBootstrap: reader.boolean(prefixed('bootstrap'), null),
    serverUrl: readServerUrl(reader),
    nodeName,
    previousName: reader.text(PREVIOUS_NAME),
    address,
    otherAddresses: readOtherAddresses(inventory, name),
    eligible: reader.boolean(prefixed('voter_eligible'), null),
    pinned: reader.boolean(prefixed('voter_pinned'), false),
    runtime,
    tool,
    token: readToken(inventory, name),
    provisioning: readProvisioning(inventory, lenientReader, tool),
    // Managing systemd units requires root. Playbooks set `become` themselves, so inventories often omit it.
    connection: runtime === 'native' ? { ...connection, become: true } : connection,
    ...readComposeProject(connectionReader, composeFiles),
    dataDir: connectionReader.text('k3s_server_location') ?? DEFAULT_DATA_DIR,
    headscale: readHeadscale(reader),
    etcdLan: readEtcdLan(lenientReader),
    k3sVersion: readVersion(inventory, reader),
    // This must follow every use of `connectionReader`.
    connectionProblem: connectionReader.problems[0] ?? null,
    sources: listSources(inventory, member),
    read: {
      endpoint,
      endpointVariable: reader.nameOf(...ENDPOINT_VARIABLES),
      listenPort: k3s['https-listen-port'],
      // The default would follow the list of servers, and so make a move restart them all.
      tlsSans: ignored.includes(TLS_SANS) ? [address] : readTlsSans(reader),
      lostHosts: reader.texts(LOST_HOSTS) ?? [],
      settings: readClusterSettings(reader, datastore ?? 'etcd'),
      declaresDatastore: datastore !== null || hasEtcd || !isGroupsLayout,
      database: findExternalDatabase(inventory, reader, k3s),
      reader,
      connectionReader,
      lenientReader,
    },
  };
}

/**
 * Gives agents the join URL in k3s-ansible's `agent_config_yaml`, because a shared address may be declared only there.
 * A URL that names a host of the cluster is ignored, because it has to change when that host's role does.
 */
export function withAgentServers(inventory: Inventory, hosts: readonly DeclaredHost[]): readonly DeclaredHost[] {
  if (!inventory.defines('agent_config_yaml')) return hosts;
  const own = new Set(hosts.flatMap((host) => [host.address, ...listHostAliases(host)]));
  return hosts.map((host) => {
    if (host.nodeRole !== 'agent' || host.serverUrl !== null || host.read.endpoint !== null) return host;
    const url = readAgentServer(inventory, host.name);
    const target = parseJoinUrl(url ?? '');
    return target === null || own.has(target.host) ? host : { ...host, serverUrl: url };
  });
}

/** The origin of each variable that fleet-role reads, and under `ROLE_SOURCE` what gave the host its role. */
function listSources(inventory: Inventory, { name, location, role, by }: Member): ReadonlyMap<string, Source> {
  const sources = new Map<string, Source>();
  for (const variable of inventory.namesOf(name)) {
    const [winner] = isKnownVariable(variable) ? inventory.valuesOf(name, variable) : [];
    if (winner === undefined) continue;
    sources.set(variable, sourceOf(winner));
  }
  if (role !== null && by !== null) sources.set(ROLE_SOURCE, { ...location, value: by, shown: by, source: `${role}s` });
  return sources;
}
