import type { Inventory, Variable } from '../../inventory/inventory.js';
import { COMPOSE_FILES, isOverride } from '../collection-override.js';
import { TLS_SANS } from '../collection-settings.js';
import { readRenamed } from '../deprecated.js';
import type { Member } from '../discovery/discovered-cluster.js';
import {
  type ClusterSettings,
  type DeclaredVersion,
  type Host,
  ROLES,
  type Role,
  type Source,
  type ToolName,
} from '../fleet.js';
import { isJoinable, parseJoinUrl } from '../join-url.js';
import { parseK3sVersion } from '../k3s-version.js';
import { readToken } from '../tools/token.js';
import { VariableReader } from '../variable-reader.js';
import {
  COLLECTION_VARIABLES,
  ENABLED,
  ENDPOINT_VARIABLES,
  isKnownVariable,
  LOST_HOSTS,
  PREFIX,
  PREVIOUS_NAME,
  ROLE_SOURCE,
  ROLLOUT,
  sourceOf,
  VERSION_VARIABLES,
} from '../variables.js';
import { readChecksumPin } from './checksum-pin.js';
import { readConnection, withoutBrackets } from './connection.js';
import { isOn, type K3sSetting, type K3sSettings, readAgentServer, readK3sSettings } from './k3s-settings.js';
import { readProvisioning } from './provisioning.js';

/** The fields that role assignment uses. `Host` also has them, so assignment can be rerun on hypothetical edits. */
export type RoleInput = Pick<
  Host,
  'name' | 'nodeRole' | 'declaredBootstrap' | 'serverUrl' | 'runtime' | 'eligible' | 'pinned' | 'sources'
>;

/** A host as its variables describe it, before role assignment. */
export interface DeclaredHost extends RoleInput, HostProperties {
  /** Values that are interpreted at cluster level. */
  readonly read: {
    /** The shared join endpoint; null if nodes join a server directly. */
    readonly endpoint: string | null;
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
    readonly reader: VariableReader;
    readonly connectionReader: VariableReader;
    /** Reads variables that only inform warnings. Its problems are not reported. */
    readonly lenientReader: VariableReader;
  };
}

/** The host properties that do not depend on other hosts. */
type HostProperties = Pick<
  Host,
  | 'nodeName'
  | 'previousName'
  | 'address'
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

const DEFAULT_MAX_SERVERS = 5;
const DEFAULT_API_PORT = 6443;
/** Built once, because every host looks up every name. */
const FULL_NAMES = new Map(COLLECTION_VARIABLES.map((short) => [short, PREFIX + short]));
const prefixed = (short: string): string => FULL_NAMES.get(short) ?? PREFIX + short;

/** Reads one host. Problems that affect planning go to `read.reader`, the others to `connectionProblem`. */
export function declareHost(inventory: Inventory, member: Member, tool: ToolName): DeclaredHost {
  const { name, location } = member;
  const reader = new VariableReader(inventory, name, location);
  // Reads the variables that are needed only to connect to the host.
  const connectionReader = new VariableReader(inventory, name, location);
  const lenientReader = new VariableReader(inventory, name, location);
  const byGroup = member.role !== null;
  const text = (short: string): string | undefined => reader.text(prefixed(short));
  const flag = (short: string): boolean | null =>
    readRenamed(reader, prefixed(short), (variable) => reader.boolean(variable, null));
  const connection = readConnection(connectionReader);
  const nodeName = text('node_name') ?? (byGroup ? null : name);
  const runtime =
    readRenamed(reader, prefixed('node_mode'), (variable) => reader.choice(variable, ['compose', 'native'] as const)) ??
    (byGroup ? 'native' : 'compose');
  // In the groups layout, addresses affect only what an apply writes, so their problems do not block a plan.
  const addresses = byGroup ? connectionReader : reader;
  const address = readAddress(addresses, nodeName, member.role, connection.host);
  const endpoint = byGroup ? readEndpoint(addresses) : null;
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
    serverUrl: reader.matching(
      prefixed('server_url'),
      (url) => parseJoinUrl(url) !== null,
      'https://HOST:PORT without a path or query',
      'bad-join-url',
    ),
    nodeName,
    previousName: reader.text(PREVIOUS_NAME),
    address,
    eligible: flag('voter_eligible'),
    pinned: flag('voter_pinned') ?? false,
    runtime,
    tool,
    token: readToken(inventory, name),
    provisioning: readProvisioning(inventory, lenientReader, tool),
    // Managing systemd units requires root. Playbooks set `become` themselves, so inventories often omit it.
    connection: runtime === 'native' ? { ...connection, become: true } : connection,
    directory: readDirectory(connectionReader),
    composeProject: connectionReader.text(prefixed('compose_project')) ?? 'github-runner',
    composeFiles: composeFiles.filter((path) => !isOverride(path)),
    declaresOverride: composeFiles.some(isOverride),
    containers: {
      k3s: connectionReader.text(prefixed('container_name')) ?? 'github-runner-k3s',
      'k3s-agent': connectionReader.text(prefixed('agent_container_name')) ?? 'github-runner-k3s-agent',
    },
    dockerContext: connectionReader.text(prefixed('docker_context')) ?? null,
    dataDir:
      readRenamed(reader, 'k3s_server_location', (variable) => connectionReader.text(variable)) ??
      '/var/lib/rancher/k3s',
    headscale: readHeadscale(reader),
    etcdLan: readEtcdLan(lenientReader),
    k3sVersion: readVersion(inventory, reader),
    connectionProblem: connectionReader.problems[0] ?? null,
    sources: listSources(inventory, member),
    read: {
      endpoint,
      endpointVariable: endpointVariable(reader),
      listenPort: k3s['https-listen-port'],
      tlsSans: readTlsSans(reader),
      lostHosts: reader.texts(LOST_HOSTS) ?? [],
      settings: {
        isEnabled: readRenamed(reader, ENABLED, (variable) =>
          reader.boolean(variable, flag('role_controller') ?? false),
        ),
        rollsOut: reader.boolean(ROLLOUT, false),
        maxServers: reader.integer(prefixed('max_servers'), DEFAULT_MAX_SERVERS, 1, 99),
        apiPort: reader.integer(reader.nameOf(prefixed('api_port'), 'api_port'), DEFAULT_API_PORT, 1, 65_535),
        datastore: datastore ?? 'etcd',
      },
      declaresDatastore: datastore !== null || hasEtcd || !byGroup,
      database: findExternalDatabase(inventory, reader, k3s),
      reader,
      connectionReader,
      lenientReader,
    },
  };
}

/** A shared address may be declared only in the agents' k3s configuration. One that names a node must follow its role. */
export function withAgentServers(inventory: Inventory, hosts: readonly DeclaredHost[]): readonly DeclaredHost[] {
  if (!inventory.defines('agent_config_yaml')) return hosts;
  const own = new Set(hosts.flatMap(({ name, address, connection }) => [name, address, connection.host]));
  return hosts.map((host) => {
    if (host.nodeRole !== 'agent' || host.serverUrl !== null || host.read.endpoint !== null) return host;
    const url = readAgentServer(inventory, host.name);
    const target = parseJoinUrl(url ?? '');
    return target === null || own.has(target.host) ? host : { ...host, serverUrl: url };
  });
}

/** Finds the variable that sets k3s's `datastore-endpoint`, as a flag or through a collection's own setting. */
function findExternalDatabase(inventory: Inventory, reader: VariableReader, k3s: K3sSettings): Variable | null {
  const setting = k3s['datastore-endpoint'];
  if (isOn(setting)) return setting.variable;
  const hasValue = (name: string): boolean => {
    const resolved = inventory.resolve(reader.host, name);
    return resolved?.kind !== 'known' || !/^(?:|false)$/i.test(String(resolved.value ?? ''));
  };
  const named = inventory.namesOf(reader.host).find((name) => /datastore_endpoint$/i.test(name) && hasValue(name));
  const toggle = reader.boolean('use_external_database', false) ? 'use_external_database' : undefined;
  return inventory.valuesOf(reader.host, named ?? toggle ?? '')[0] ?? null;
}

/** The address that other nodes use to reach a host. */
function readAddress(reader: VariableReader, nodeName: string | null, role: Role | null, connected: string): string {
  const given = reader.text(prefixed('node_address'));
  const domain = reader.text(prefixed('tailnet_domain'))?.replace(/^\.+/, '') ?? '';
  // If both are set, `ansible_ssh_host` is the external address and nodes join through `ansible_host`.
  const named = role === 'server' ? reader.text(reader.nameOf('ansible_host', 'ansible_ssh_host')) : undefined;
  const tailnetName = domain !== '' && nodeName !== null ? `${nodeName}.${domain}` : null;
  const address = withoutBrackets(
    given ?? tailnetName ?? (role === null ? (nodeName ?? reader.host) : (named ?? connected)),
  );
  if (!isJoinable(address)) {
    const variable =
      given !== undefined
        ? prefixed('node_address')
        : tailnetName !== null
          ? prefixed('tailnet_domain')
          : 'ansible_host';
    const message = `The node address of ${reader.host} is ${reader.quote(variable, address)}, which is not valid in a join URL. Set ${prefixed('node_address')} to a hostname or an IP address.`;
    // An invalid node name is reported separately.
    if (reader.isSet(variable)) reader.problem('bad-value', variable, message);
  }
  return address;
}

/** An apply writes these to the servers, so the remains of a broken template must not pass for names. */
function readTlsSans(reader: VariableReader): readonly string[] | null {
  const names = reader.texts(TLS_SANS);
  const broken = names?.find((name) => /[{}]/.test(name));
  if (broken !== undefined)
    reader.problem(
      'bad-value',
      TLS_SANS,
      `${TLS_SANS} has ${reader.quote(TLS_SANS, broken)}, which is not a hostname or an IP address. Put each whole template in quotes.`,
    );
  return names;
}

function readHeadscale(reader: VariableReader): Host['headscale'] {
  const mesh = reader.textIfKnown(prefixed('mesh'));
  if (mesh === 'headscale_in_cluster') return { isInCluster: true, host: null };
  return mesh === 'headscale_hosted'
    ? { isInCluster: false, host: reader.textIfKnown(prefixed('headscale_host')) || null }
    : null;
}

function readEtcdLan(reader: VariableReader): Host['etcdLan'] {
  if (!reader.boolean(prefixed('etcd_peers_over_lan'), false)) return null;
  const variable = prefixed('etcd_lan_address');
  return { isDeclared: reader.isSet(variable), address: reader.matching(variable, isJoinable, 'an IP address') };
}

function readVersion(inventory: Inventory, reader: VariableReader): DeclaredVersion | null {
  const variable = reader.nameOf(...VERSION_VARIABLES);
  const text = reader.textIfKnown(variable)?.trim() ?? '';
  if (!/^[\w.+%-]{1,64}$/.test(text)) return null;
  const pin = readChecksumPin(inventory, reader.host);
  return { text: parseK3sVersion(text)?.text ?? text, variable, pin, ...reader.location(variable) };
}

/** Inventories with the deprecated controller variable predate the other names, and keep their join URLs. */
function endpointVariable(reader: VariableReader): string {
  return reader.isSet(prefixed('controller')) ? 'api_endpoint' : reader.nameOf(...ENDPOINT_VARIABLES);
}

function readEndpoint(reader: VariableReader): string | null {
  const endpoint = reader.matching(
    endpointVariable(reader),
    (text) => isJoinable(withoutBrackets(text)),
    'a hostname or an IP address, without a scheme or port',
  );
  return endpoint === null ? null : withoutBrackets(endpoint);
}

function readDirectory(reader: VariableReader): string {
  const isUsable = (text: string): boolean =>
    /^(?:\/|~\/|~$)/.test(text) && !/(?:^|\/)\.\.(?:\/|$)/.test(text) && !text.includes(':');
  const accepted = 'a path that starts with "/" or "~/" and contains neither ".." nor ":"';
  const given = reader.matching(prefixed('dir'), isUsable, accepted);
  return given?.replace(/(?<=[^/])\/+$/, '') ?? '~/.github-runner';
}

export { ROLE_SOURCE };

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
