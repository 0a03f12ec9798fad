import type { Inventory, Variable } from '../../inventory/inventory.js';
import { show } from '../../inventory/value.js';
import { readRenamed } from '../deprecated.js';
import type { Member } from '../discovery/discovered-cluster.js';
import type { ClusterSettings, Host, Role, Source } from '../fleet.js';
import { isJoinable, parseJoinUrl } from '../join-url.js';
import {
  ENABLED,
  ENDPOINT_VARIABLES,
  FLAG_VARIABLES,
  isRead,
  mentions,
  PREFIX,
  sourceOf,
  VariableReader,
} from '../variables.js';
import { readConnection, withoutBrackets } from './connection.js';

/** What the topology rule looks at of one host; a `Host` is one too, so that a plan can ask "what if". */
export type RoleInput = Pick<
  Host,
  'name' | 'nodeRole' | 'declaredBootstrap' | 'serverUrl' | 'runtime' | 'eligible' | 'pinned' | 'sources'
>;

/** One host as its own variables describe it, before the topology rule gives it a role. */
export interface DeclaredHost extends RoleInput, Described {
  /** What only the whole cluster gives a meaning. */
  readonly read: {
    /** What every node but the bootstrap host joins through; null where each joins a server. */
    readonly endpoint: string | null;
    /** Null: made of the addresses of all servers. */
    readonly tlsSans: readonly string[] | null;
    readonly settings: ClusterSettings;
    /** Whether the datastore is declared; else it follows from the number of servers. */
    readonly declaresDatastore: boolean;
    /** The variable that gives its cluster a database elsewhere; null: its servers keep the data themselves. */
    readonly database: Variable | null;
    readonly reader: VariableReader;
    /** Reads variables that only inform warnings. Its problems are not reported. */
    readonly lenientReader: VariableReader;
  };
}

/** What of a host does not depend on the other hosts. */
type Described = Pick<
  Host,
  | 'nodeName'
  | 'address'
  | 'eligible'
  | 'pinned'
  | 'collectionController'
  | 'runtime'
  | 'connection'
  | 'obstacle'
  | 'directory'
  | 'composeProject'
  | 'composeFiles'
  | 'containers'
  | 'dockerContext'
  | 'dataDir'
  | 'place'
  | 'sources'
>;

const DEFAULT_MAX_SERVERS = 5;
const DEFAULT_API_PORT = 6443;
const own = (short: string): string => PREFIX + short;

/** Reads one host of a cluster. Problems of what decides a plan are in its reader, those of the way there in `obstacle`. */
export function declareHost(inventory: Inventory, member: Member): DeclaredHost {
  const { name, place } = member;
  const reader = new VariableReader(inventory, name, place);
  // What only a run needs that contacts the host.
  const reach = new VariableReader(inventory, name, place);
  const byGroup = member.role !== null;
  const text = (short: string): string | undefined => reader.text(own(short));
  const flag = (short: string): boolean | null =>
    readRenamed(reader, own(short), (variable) => reader.boolean(variable, null));
  const connection = readConnection(reach);
  const nodeName = text('node_name') ?? (byGroup ? null : name);
  const runtime =
    readRenamed(reader, own('node_mode'), (variable) => reader.choice(variable, ['compose', 'native'] as const)) ??
    (byGroup ? 'native' : 'compose');
  // Where groups give the roles, addresses only say what an apply writes.
  const addresses = byGroup ? reach : reader;
  const address = readAddress(addresses, nodeName, member.role, connection.host);
  const endpoint = byGroup ? readEndpoint(addresses) : null;
  const datastore = reader.choice(own('datastore'), ['etcd', 'sqlite']);
  // As written: what else stands in k3s's flags is of no concern here.
  const written = FLAG_VARIABLES.map((variable) => inventory.valuesOf(name, variable)[0]?.written);
  const hasEtcd =
    written.some((value) => mentions(value, 'cluster-init')) || reader.boolean('k3s_etcd_datastore', false);
  const collectionController = reader.boolean(own('role_controller'), false);
  return {
    name,
    place,
    collectionController,
    nodeRole: reader.choice(own('node_role'), ['server', 'agent'], 'unknown-role') ?? member.role,
    declaredBootstrap: reader.boolean(own('bootstrap'), null),
    serverUrl: reader.matching(
      own('server_url'),
      (url) => parseJoinUrl(url) !== null,
      'https://HOST:PORT with nothing behind it',
      'bad-join-url',
    ),
    nodeName,
    address,
    eligible: flag('voter_eligible'),
    pinned: flag('voter_pinned') ?? false,
    runtime,
    // Units are root's: playbooks say so themselves, and inventories need not.
    connection: runtime === 'native' ? { ...connection, become: true } : connection,
    directory: readDirectory(reach),
    composeProject: reach.text(own('compose_project')) ?? 'github-runner',
    composeFiles: reach.texts(own('compose_files')) ?? [],
    containers: {
      k3s: reach.text(own('container_name')) ?? 'github-runner-k3s',
      'k3s-agent': reach.text(own('agent_container_name')) ?? 'github-runner-k3s-agent',
    },
    dockerContext: reach.text(own('docker_context')) ?? null,
    dataDir: readRenamed(reader, 'k3s_server_location', (variable) => reach.text(variable)) ?? '/var/lib/rancher/k3s',
    obstacle: reach.problems[0] ?? null,
    sources: sourcesOf(inventory, member),
    read: {
      endpoint,
      tlsSans: reader.texts(own('tls_sans')),
      settings: {
        controller: readRenamed(reader, ENABLED, (variable) =>
          reader.boolean(variable, flag('role_controller') ?? false),
        ),
        maxServers: reader.integer(own('max_servers'), DEFAULT_MAX_SERVERS, 1, 99),
        apiPort: reader.integer(reader.nameOf(own('api_port'), 'api_port'), DEFAULT_API_PORT, 1, 65_535),
        datastore: datastore ?? 'etcd',
      },
      declaresDatastore: datastore !== null || hasEtcd || !byGroup,
      database: databaseOf(inventory, reader),
      reader,
      lenientReader: new VariableReader(inventory, name, place),
    },
  };
}

/** k3s's flag `datastore-endpoint`, as collections pass it on or name it themselves. */
function databaseOf(inventory: Inventory, reader: VariableReader): Variable | null {
  const flags = FLAG_VARIABLES.find((name) =>
    mentions(inventory.valuesOf(reader.host, name)[0]?.written, 'datastore-endpoint'),
  );
  const named = inventory.namesOf(reader.host).find((name) => /datastore_endpoint$/i.test(name) && reader.isSet(name));
  const said = reader.boolean('use_external_database', false) ? 'use_external_database' : undefined;
  return inventory.valuesOf(reader.host, flags ?? named ?? said ?? '')[0] ?? null;
}

/** The address by which other nodes find a host. */
function readAddress(reader: VariableReader, nodeName: string | null, role: Role | null, connected: string): string {
  const given = reader.text(own('node_address'));
  const domain = reader.text(own('tailnet_domain'))?.replace(/^\.+/, '') ?? '';
  // Who is reached from outside by `ansible_ssh_host` is joined by `ansible_host`.
  const named = role === 'server' ? reader.text(reader.nameOf('ansible_host', 'ansible_ssh_host')) : undefined;
  const made = domain !== '' && nodeName !== null ? `${nodeName}.${domain}` : null;
  const address = withoutBrackets(given ?? made ?? (role === null ? (nodeName ?? reader.host) : (named ?? connected)));
  if (!isJoinable(address)) {
    const variable = given !== undefined ? own('node_address') : made !== null ? own('tailnet_domain') : 'ansible_host';
    const message = `The address of ${reader.host}, by which other nodes join it, is ${show(address)}; give a name or an IP address (${own('node_address')}).`;
    // A bad node name is a problem of its own.
    if (reader.isSet(variable)) reader.problem('bad-value', variable, message);
  }
  return address;
}

function readEndpoint(reader: VariableReader): string | null {
  // Inventories with the deprecated controller variable predate the other names, and keep their join URLs.
  const name = reader.isSet(own('controller')) ? 'api_endpoint' : reader.nameOf(...ENDPOINT_VARIABLES);
  const endpoint = reader.matching(
    name,
    (text) => isJoinable(withoutBrackets(text)),
    'a name or an IP address, without scheme and port',
  );
  return endpoint === null ? null : withoutBrackets(endpoint);
}

function readDirectory(reader: VariableReader): string {
  const isUsable = (text: string): boolean =>
    /^(?:\/|~\/|~$)/.test(text) && !/(?:^|\/)\.\.(?:\/|$)/.test(text) && !text.includes(':');
  const accepted = 'an absolute path, or one that begins with "~/", without ".." and ":"';
  const given = reader.matching(own('dir'), isUsable, accepted);
  return given?.replace(/(?<=[^/])\/+$/, '') ?? '~/.github-runner';
}

/** What stands among a host's sources for the group that gives it its role, which is no variable. */
export const ROLE_SOURCE = 'the group';

function sourcesOf(inventory: Inventory, { name, place, role, by }: Member): ReadonlyMap<string, Source> {
  const sources = new Map<string, Source>();
  for (const variable of inventory.namesOf(name)) {
    const [winner] = isRead(variable) ? inventory.valuesOf(name, variable) : [];
    if (winner === undefined) continue;
    sources.set(variable, sourceOf(inventory, winner));
  }
  if (role !== null && by !== null) sources.set(ROLE_SOURCE, { ...place, value: by, shown: by, source: `${role}s` });
  return sources;
}
