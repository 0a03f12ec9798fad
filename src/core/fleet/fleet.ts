// The desired state that an inventory declares: a fleet has clusters, and a cluster has hosts.
//
// Inventories come in two layouts. In the groups layout, a group or a variable such as `k3s_control_node` gives each
// host its role. In the layout of the collection, exadev.github_runner, the order of the hosts does.

import type { Problem, SourceLocation, VariableProblem, Warning } from '#core/messages/problem.js';
import type { RoleSettings } from './node-flags.js';

export type Role = 'server' | 'agent';
export const ROLES: readonly Role[] = ['server', 'agent'];

/** `a server` or `an agent`. */
export function withArticle(role: Role): string {
  return role === 'server' ? 'a server' : 'an agent';
}

export type Service = 'k3s' | 'k3s-agent';
export type Runtime = 'compose' | 'native';
export type Datastore = 'etcd' | 'sqlite';
/** The provisioning tools that `tools/tools.ts` describes. */
export type ToolName = 'k3s-ansible' | 'techno-tim' | 'pyratlabs' | 'collection' | 'unknown';

/** What one commit of the fleet repository declares. */
export interface Fleet {
  readonly commit: string;
  /** The inventory's path from the repository root; null when there is none. */
  readonly inventory: string | null;
  readonly clusters: readonly Cluster[];
}

/** The groups of one cluster, as written in `fleet_role_clusters`. */
export interface Pin {
  /** What assigns the roles. Absent: `servers` and `agents` do. */
  readonly roles?: 'order' | 'k3s_control_node' | 'k3s_role';
  /** The groups that `roles` applies to. */
  readonly hosts?: readonly string[];
  readonly servers?: readonly string[];
  readonly agents?: readonly string[];
  /** Groups whose hosts are left out, unless a variable or `servers` gives them a role. */
  readonly exclude?: readonly string[];
}

export interface Cluster {
  /** The inventory group's name. */
  readonly name: string;
  /** False if the inventory or the group could not be read. Only `problems` is then populated. */
  readonly readable: boolean;
  /** True when there is no problem. An invalid cluster is never applied. */
  readonly valid: boolean;
  /** A one-line summary of how servers and agents were detected; empty if the cluster is unreadable. */
  readonly discoverySummary: string;
  /** The groups that selected its hosts and their roles, whether pinned or discovered. Absent if it is unreadable. */
  readonly groups?: Pin | undefined;
  /** A pin or the inputs name the cluster's groups, so they were not guessed. */
  readonly hasExplicitGroups?: boolean;
  /** Where `fleet_role_clusters` is set, if that is what names them. */
  readonly pinnedAt?: SourceLocation | undefined;
  /** Set if a variable seems to hold a shared address of the API that the inventory does not declare as one. */
  readonly sharedAddress?: SharedAddress | undefined;
  /** Cluster-wide settings; null if the cluster is unreadable. */
  readonly settings: ClusterSettings | null;
  /** The value of `fleet_role_enabled`; null if the cluster is unreadable. */
  readonly isEnabled: boolean | null;
  /** The inventory disables fleet-role, and `isEnabled` is true only for a preview or a status. */
  readonly isPreview?: boolean;
  readonly datastore: Datastore | null;
  /** Inventory name of the bootstrap host; null when no host of the inventory bootstraps the cluster. */
  readonly bootstrap: string | null;
  /** Inventory names in inventory order. */
  readonly servers: readonly string[];
  readonly problems: readonly Problem[];
  readonly warnings: readonly Warning[];
  readonly hosts: readonly Host[];
  /** The names in `fleet_role_lost_hosts`. They may repeat, and include hosts that the inventory no longer lists. */
  readonly lostHosts?: readonly string[];
  /** The declared k3s versions that differ from the base commit, set by `checkEdit`. An apply does not act on them. */
  readonly versionChanges?: readonly VersionChange[];
}

/** A version is null where the inventory leaves it to the provisioning tool. */
export interface VersionChange {
  readonly from: string | null;
  readonly to: string | null;
  readonly hosts: readonly string[];
}

export interface DeclaredVersion extends SourceLocation {
  /** A release as k3s spells it, or a channel such as `stable`. */
  readonly text: string;
  readonly variable: string;
  /** Set if the inventory also requires a checksum of the k3s binary. */
  readonly pin?: ChecksumPin | undefined;
}

/** The checksum that the inventory requires of a host's k3s binary. */
export interface ChecksumPin extends SourceLocation {
  /** Null if the value is malformed or cannot be resolved. No binary matches it then. */
  readonly sha256: string | null;
}

/**
 * How the inventory gives k3s-ansible's variable `token`. It is `locked` if an encrypted file that was not read may
 * contain it.
 */
export type DeclaredToken =
  | { readonly kind: 'set' | 'missing' | 'locked' }
  /** `variable` has the inline `!vault` value. It is `token` itself, or one that `token` refers to. */
  | ({ readonly kind: 'inline'; readonly variable: string } & SourceLocation);

export interface ClusterSettings {
  readonly isEnabled: boolean;
  /** `fleet_role_rollout`. */
  readonly rollsOut: boolean;
  /** `fleet_role_upgrade`. */
  readonly upgradesOnApply: boolean;
  readonly maxServers: number;
  readonly apiPort: number;
  readonly datastore: Datastore;
}

export interface Host {
  readonly name: string;
  /**
   * The Kubernetes node name. In the groups layout without `node_name`, it is null until the host is observed. Two
   * unknown names must never be treated as equal.
   */
  readonly nodeName: string | null;
  /** The value of `fleet_role_previous_name`: the inventory name that this machine had before an edit. */
  readonly previousName?: string | undefined;
  /** The name or IP address through which other nodes reach it. It can differ from the SSH address. */
  readonly address: string;
  /** The IP addresses in the host's own variables, such as `vpn_ip`, by the variable's name. */
  readonly otherAddresses?: Readonly<Record<string, string>>;
  readonly role: Role;
  /** Whether this host bootstraps the cluster. */
  readonly bootstrap: boolean;
  /** The explicit role from the host's variables or group. */
  readonly nodeRole: Role | null;
  /** `bootstrap: true`, `false`, or not set. */
  readonly declaredBootstrap: boolean | null;
  /** Null for the bootstrap host, or if there is no server to join. */
  readonly joinUrl: string | null;
  /** The variable that declares the address in the join URL; null if it defaults to a server's address. */
  readonly joinAddressVariable: string | null;
  /** The variable that declares the port in the join URL; null if it defaults to 6443. */
  readonly joinPortVariable: string | null;
  /** Null if the inventory declares none, or if it cannot be resolved. */
  readonly k3sVersion: DeclaredVersion | null;
  /** The host's own `server_url`. */
  readonly serverUrl: string | null;
  readonly tlsSans: readonly string[];
  /** The addresses of the cluster's servers and standbys, which are the default of `tlsSans`. */
  readonly serverAddresses: readonly string[];
  /** The collection's `voter_eligible`: its role controller may make this host a server. Null if it is not set. */
  readonly eligible: boolean | null;
  /** The collection's `voter_pinned`: this host must stay a server. */
  readonly pinned: boolean;
  /** The collection's own role controller is on, whether or not fleet-role is enabled. */
  readonly collectionController: boolean;
  /** The collection runs an in-cluster Headscale on this host. */
  readonly hostsHeadscale: boolean;
  /** Set if the collection runs the mesh's Headscale. `host` is null if that is on the bootstrap server. */
  readonly headscale: { readonly isInCluster: boolean; readonly host: string | null } | null;
  /** Set if etcd peers connect over the LAN instead of the mesh. `address` is null if it is unset or unresolvable. */
  readonly etcdLan: { readonly isDeclared: boolean; readonly address: string | null } | null;
  /** Whether k3s runs in a Compose project, or natively under systemd. */
  readonly runtime: Runtime;
  /** The same for all hosts of a cluster. */
  readonly tool: ToolName;
  readonly token: DeclaredToken;
  readonly provisioning: Provisioning;
  readonly connection: HostConnection;
  /** An inventory problem that prevents connecting to the host, if any. */
  readonly connectionProblem: VariableProblem | null;
  /** The Compose project directory; a leading `~` is the home of the connecting user, before become. */
  readonly directory: string;
  readonly composeProject: string;
  /** Additional Compose files, absolute or relative to `directory`. fleet-role's override is not among them. */
  readonly composeFiles: readonly string[];
  /** The inventory's Compose files include fleet-role's override. */
  readonly declaresOverride: boolean;
  readonly containers: { readonly [S in Service]: string };
  readonly dockerContext: string | null;
  /** The k3s data directory of a native host. */
  readonly dataDir: string;
  /** The desired content of the join-url file; null if fleet-role is disabled or there is no server to join. */
  readonly joinUrlFile: string | null;
  /** Where the host is first listed in its cluster's group. */
  readonly location: SourceLocation;
  /**
   * The origin of each variable that fleet-role reads for this host. Only in the groups layout, it also has the key
   * `ROLE_SOURCE`.
   */
  readonly sources: ReadonlyMap<string, Source>;
}

/** What decides the files that the provisioning tool writes on a host. */
export interface Provisioning {
  /**
   * The k3s settings that the host gets in a role. Only a role change needs them, so they are read on demand. As a
   * function, it is never serialized.
   */
  readonly settingsAs: (role: Role) => RoleSettings;
  /** The PyratLabs role's `k3s_etcd_datastore` and `k3s_control_token`. */
  readonly declaresEtcd: boolean;
  readonly declaresToken: boolean;
  /** A variable overrides that role's choice of the first server. */
  readonly choosesPrimary: boolean;
}

export interface Source extends SourceLocation {
  /** The value as written. Strings are unquoted and other types are JSON. */
  readonly value: string;
  /** The value for display; null if it may be a secret. */
  readonly shown: string | null;
  /** The origin for display: `host NAME`, `group NAME` or the path of a variables file. */
  readonly source: string;
}

export interface HostConnection {
  readonly type: 'ssh' | 'local';
  /** The name or address to connect to. */
  readonly host: string;
  /** The address could not be decrypted, so `host` is only the inventory name. */
  readonly isHostLocked?: boolean;
  readonly port: number;
  /** Null: the ssh client's own default. */
  readonly user: string | null;
  readonly become: boolean;
  /** Set if the inventory gives the port, which then overrides the user's SSH configuration. */
  readonly hasExplicitPort?: boolean;
  /** Resolves the inventory's sudo password, or returns null if it cannot. As a function, it is never serialized. */
  readonly becomePassword?: () => string | null;
  /** The path of a private key on the runner. Never used for a pull request. */
  readonly keyFile: string | null;
  /** The inventory's SSH options that fleet-role copies to its own SSH configuration. */
  readonly options: readonly SshOption[];
}

export interface SshOption {
  readonly keyword:
    | 'ProxyJump'
    | 'ConnectTimeout'
    | 'ServerAliveInterval'
    | 'ServerAliveCountMax'
    | 'Compression'
    | 'AddressFamily'
    | 'IPQoS';
  readonly value: string;
}

export function dockerCommand({ dockerContext }: Host): readonly string[] {
  return ['docker', ...(dockerContext ? ['--context', dockerContext] : [])];
}

export function allHosts({ clusters }: Fleet): readonly Host[] {
  return clusters.flatMap(({ hosts }) => hosts);
}

export function hasEnabledCluster({ clusters }: Pick<Fleet, 'clusters'>): boolean {
  return clusters.some(({ isEnabled }) => isEnabled === true);
}

/** A variable that fleet-role does not read, but that seems to hold a load balancer's or virtual address of the API. */
export interface SharedAddress extends SourceLocation {
  readonly variable: string;
  readonly address: string;
  readonly isConfidential: boolean;
  /** The value of `api_endpoint` that would declare it. Null if the user has to work that out. */
  readonly endpoint: string | null;
}
