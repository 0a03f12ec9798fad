import type { Role } from '../fleet/fleet.js';
import type { Flag } from '../fleet/node-flags.js';
import type { RecoveryMarker, RecoveryRecord, RoleFile } from '../operations/host-files.js';
import type { MaintenanceRecord, NodeBeforeRestart } from '../operations/maintenance-record.js';
import type { Action } from '../operations/step.js';
import type { NodeStorage } from './node-storage.js';

/** A value that could not be observed. It never counts as healthy, absent or equal. */
export interface Unknown {
  readonly kind: 'unknown';
  readonly why: string;
}

export type Known<T> = { readonly kind: 'known'; readonly value: T } | Unknown;

export function known<T>(value: T): Known<T> {
  return { kind: 'known', value };
}

export function unknown(why: string): Unknown {
  return { kind: 'unknown', why };
}

/** The value, or `fallback` when it is unknown. */
export function valueOr<T, F>(fact: Known<T>, fallback: F): T | F {
  return fact.kind === 'known' ? fact.value : fallback;
}

// --- One host

export interface Unreachable {
  readonly kind: 'unreachable';
  /** The cause and the fix, in whole sentences. */
  readonly message: string;
  /** The machine is up: its sshd answered, although the login or the inspection failed. */
  readonly answersSsh?: true;
  /** What ssh printed, if the connection failed for no reason that fleet-role could name. */
  readonly sshOutput?: string;
  /** sshd answers, but admits no user until the machine has booted. */
  readonly isBooting?: true;
  /** What could be read on a host that has been given up and cannot be changed. See unusable-hosts.ts. */
  readonly inspected?: ReachedHost;
}

/** Why a host's Docker engine cannot be used, although the login works. */
export interface EngineFault {
  /** A hung engine accepts the connection and never replies. */
  readonly state: 'stopped' | 'hung';
  /** Null if the program that runs the engine was not recognised. */
  readonly product: 'Colima' | 'Docker Desktop' | 'OrbStack' | 'Docker Engine' | null;
  /** The shell command that starts a stopped engine or restarts a hung one; null if none is known. */
  readonly command: string | null;
}

/** A certificate that k3s has issued to itself. */
export interface Certificate {
  readonly path: string;
  /** In milliseconds since 1970. */
  readonly expiresAt: number;
}

/** The content of a CA file: the signing CA, followed by its intermediates and roots. */
export interface CaBundle {
  /** The SHA-256 of each certificate's public key. */
  readonly keys: readonly string[];
  /** When the signing CA became valid, in milliseconds since 1970. */
  readonly issuedAt: number;
}

/**
 * The state of the unit or container that runs k3s in one role.
 *
 * - `running`: k3s runs.
 * - `starting`: k3s is starting or in a crash loop.
 * - `held`: the guards prevent k3s from starting. The container idles, or the unit was skipped.
 * - `stopped`: the service is installed but not running.
 * - `absent`: no service is installed for this role.
 */
export type ServiceState = 'running' | 'starting' | 'held' | 'stopped' | 'absent';

export const SPLIT_FLAGS = ['disable-etcd', 'disable-apiserver', 'disable-agent'] as const;
export type SplitFlag = (typeof SPLIT_FLAGS)[number];

/** The reduced levels at which the collection's memory regrading runs a server. Both cordon and taint its Node. */
const REGRADE_LEVELS = ['control-plane', 'etcd-only'] as const;
export type RegradeLevel = (typeof REGRADE_LEVELS)[number];

/** Any other content of the level file starts the whole server. */
export function regradeLevelOf(text: string | null | undefined): RegradeLevel | undefined {
  return REGRADE_LEVELS.find((level) => level === text?.trim());
}

export interface ServiceObservation {
  readonly state: ServiceState;
  /** The unit or container name, such as `k3s-node.service`; empty if there is none. */
  readonly name: string;
  /**
   * The guards are active: k3s starts only if the role file allows this role. For an absent service, true if the guards
   * would apply once it is created.
   */
  readonly guarded: boolean;
  /** The number of automatic restarts since the last explicit start. */
  readonly restarts: number;
  /** k3s keeps exiting. The state is `starting`, or `running` for the moment between a start and the next exit. */
  readonly isCrashLooping?: boolean | undefined;
  /** k3s runs after repeated crashes, but not yet long enough to rule out a slow crash loop. */
  readonly isOnProbation?: boolean;
  /** Changes with every start, so that a step can detect a service that was started after it was observed. */
  readonly instance: string;
  /** The k3s binary that a systemd unit starts. It need not be on the PATH. */
  readonly program?: string | undefined;
  /** The `etcd-snapshot-dir` of a systemd unit, if it has one. */
  readonly snapshotDir?: string | undefined;
  /** The flag, such as `disable-etcd`, that makes this server run only a part of the server role. */
  readonly splitFlag?: SplitFlag | undefined;
  readonly regradeLevel?: RegradeLevel | undefined;
  /** The role taints in the service's `node-taint`; undefined if its configuration was not read. */
  readonly taints?: readonly string[] | undefined;
}

/** Determined by etcd's write-ahead log, or else the SQLite file. Their directories alone prove nothing. */
export type DatastoreObservation = 'none' | 'sqlite' | 'etcd';

export interface RecoveryFiles {
  readonly marker: RecoveryMarker | null;
  readonly record: RecoveryRecord | null;
}

/** Bounds on how many milliseconds a host's clock is ahead of the runner's. */
export interface ClockOffset {
  readonly min: number;
  readonly max: number;
}

export interface ReachedHost {
  readonly kind: 'reached';
  /** Undefined unless the host has a server unit that can be rewritten for another position. */
  readonly serverForm?: ServerForm | undefined;
  /** Unknown if systemd or Docker did not respond. */
  readonly services: Known<{ readonly [R in Role]: ServiceObservation }>;
  /** Set if that is why `services` is unknown. */
  readonly engine?: EngineFault | undefined;
  /** The Compose project's other services that should have a container and have none, with the command that creates them. */
  readonly missingServices?: { readonly names: readonly string[]; readonly command: string } | undefined;
  /**
   * Of the certificates that a restart of the running k3s renews, the one that expires first. Undefined if none could be
   * read, or if k3s is stopped or has just started, because it then renews them anyway.
   */
  readonly firstExpiry?: Certificate | undefined;
  /** Digests of the commands in a systemd agent's unit, except the stock ones. Undefined without such a unit. */
  readonly agentCommands?: readonly string[] | undefined;
  /** What the clock showed where k3s runs, such as in Docker's virtual machine. Milliseconds, rounded down to a second. */
  readonly time?: number | undefined;
  readonly clockOffset?: ClockOffset | undefined;
  readonly roleFile: RoleFile;
  /** The role that fleet-role last wrote on an eligible host. The collection's controller changes only the role file. */
  readonly appliedRole?: string | undefined;
  /**
   * What `remove-guards` would remove. `own`: files that only fleet-role writes. `shared`: only files that the
   * collection writes as well.
   */
  readonly managedFiles: 'own' | 'shared' | 'none';
  /** The collection needs the role file, so `remove-guards` leaves it in place. */
  readonly keepsRoleFile?: boolean;
  /** The URL that the container was created with, if a new `joinUrl` would leave it outdated. */
  readonly containerJoinUrl?: string | undefined;
  /** The running agent container has an older URL than `joinUrl`, and uses it until it is recreated. */
  readonly hasStaleJoinUrl?: boolean;
  /** The variables of the running server container that a rollout, or the collection's playbook, would change. */
  readonly staleSettings?: readonly string[];
  /** The server container has an outdated URL, so `remove-guards` keeps the join-url file that overrides it. */
  readonly needsJoinUrlFile?: boolean;
  /** The role file, as the running server container reads it, allows a server. That can lag behind `roleFile`. */
  readonly containerAllowsServer?: boolean;
  /** For a node whose containers were removed: the shell commands that start it, and that only create its container. */
  readonly takenDown?: { readonly role: Role; readonly start: string; readonly create: string } | undefined;
  /** The shell commands that recreate a role's container after an edit of `.env`. */
  readonly recreateCommands?: { readonly [R in Role]?: string | undefined };
  /** The stopped server's database lists no other etcd member. It is read only in an outage. */
  readonly isOnlyMember?: boolean;
  /** fleet-role itself runs on this host. Observed only for a run with an operator's command. */
  readonly isOwnMachine?: Known<boolean>;
  /** The server container runs the Headscale control server of the cluster's own mesh. */
  readonly hostsHeadscale?: boolean;
  /** The host has no usable server configuration, so a promotion must derive one from another systemd server. */
  readonly needsServerPeer?: boolean;
  /** The agent configuration from before a promotion is still saved. `write-identity` discards it. */
  readonly hasAgentBackup?: boolean;
  /**
   * The current version of the guards is installed. A running service may need a restart to activate them; see
   * `ServiceObservation.guarded`.
   */
  readonly hasGuards: boolean;
  /** `hasGuards` is false only because the guards are those of an earlier release. They are intact. */
  readonly hasEarlierGuards?: boolean | undefined;
  /** Every container's entrypoint enforces the role file, and is not one of fleet-role's. */
  readonly hasForeignGuards?: boolean;
  /** How the guards differ from those of every release, in clauses such as "PATH is missing". */
  readonly guardDifferences?: readonly string[] | undefined;
  /** The server's settings and units on a host that is set up as an agent, such as "cluster-init in PATH". */
  readonly serverLeftovers?: readonly string[] | undefined;
  /** The files with a secret that other users can read, on a host whose role an earlier release changed. */
  readonly readableSecrets?: readonly string[] | undefined;
  /** The SHA-256 of the CA that the node trusts. k3s fetches it at each start. Undefined if none could be read. */
  readonly trustedCa?: string | undefined;
  /** The SHA-256 of the CA that this host serves with as a server. Undefined if none could be read. */
  readonly serverCa?: string | undefined;
  /** The files behind `trustedCa` and `serverCa`, which show a CA rotation. Undefined if they could not be parsed. */
  readonly trustedBundle?: CaBundle | undefined;
  readonly serverBundle?: CaBundle | undefined;
  /** The port on which this host's server accepts nodes; undefined if it has no server or the port is not known. */
  readonly apiPort?: number | undefined;
  /** The URL that k3s would join at its next start; empty if there is none. */
  readonly joinUrl: string;
  /** The configured TLS SANs of one of the collection's systemd servers, whose playbook derives them from the inventory. */
  readonly tlsSans?: readonly string[] | undefined;
  /** The cluster identity (the UID of kube-system) recorded on this host; null if there is none. */
  readonly clusterId: string | null;
  /** Undefined if the host has neither file; unknown if one is damaged. */
  readonly recovery?: Known<RecoveryFiles> | undefined;
  /** The node name that k3s uses; null if it cannot be determined. */
  readonly nodeName: string | null;
  /** Under systemd, `nodeName` is the hostname, because the configuration has no `node-name`. */
  readonly isNamedByHostname?: boolean;
  /** Undefined under systemd, and for a Compose host whose containers are missing or unknown. */
  readonly storage?: NodeStorage | undefined;
  /** The configured k3s data directory. */
  readonly dataDir: string;
  /** `none` only if every possible location was inspected. */
  readonly datastore: Known<DatastoreObservation>;
  /** k3s has recorded that its member was removed. The datastore must not be used again. */
  readonly tombstone: Known<boolean>;
  /** The node passwords on the host, one per container under Compose; undefined if they could not be read. Secret. */
  readonly nodePasswords?: readonly string[] | undefined;
  /** Pods are running that would outlive k3s. */
  readonly hasPods?: boolean;
  /** Whether a join token is configured. */
  readonly token: Known<boolean>;
  /** Why this host's services cannot be changed, and the fix; null if they can. */
  readonly obstacle: string | null;
}

export type HostObservation = ReachedHost | Unreachable;

// --- The cluster

/** An etcd member. Its 64-bit ID is omitted because JavaScript would round it. */
export interface Member {
  /** `NODENAME-8HEX`; "" while it has not started. */
  readonly name: string;
  /** The node name in `name`; null if `name` is not in k3s's format. */
  readonly nodeName: string | null;
  /** Hosts (no scheme, no port) of its peer URLs. */
  readonly addresses: readonly string[];
  readonly learner: boolean;
  /** etcd's random 64-bit ID, rounded to the nearest number. That still tells the members apart. */
  readonly id?: number | undefined;
}

/** Whether the other members receive Raft messages from a member. */
export type MemberActivity = 'active' | 'silent' | 'unknown';

/** The agent that can take a dead voter's place. */
export type Replacement =
  | { readonly kind: 'found'; readonly host: string }
  | { readonly kind: 'none'; readonly why: string };

/** The responses of one API server. */
export interface ServerObservation {
  /** The UID of the kube-system namespace, which identifies the cluster. */
  readonly identity: Known<string>;
  readonly members: Known<readonly Member[]>;
  /** Whether /readyz, including its etcd checks, returned ok. Unknown if the server did not answer in time. */
  readonly ready: Known<boolean>;
  /** The server's etcd member has a leader. It is asked only if no API server answers. */
  readonly hasEtcdLeader?: true;
  /** The cluster's Nodes by node name. */
  readonly nodes: Known<ReadonlyMap<string, NodeObservation>>;
  /** The ConfigMap kube-system/fleet-role; `known(null)` if it does not exist. */
  readonly record: Known<LastAppliedRecord | null>;
  /** Why kubectl cannot be used on this server. Nothing is known about its API or etcd in that case. */
  readonly kubectlError?: string;
}

export const PRESSURES = ['DiskPressure', 'MemoryPressure', 'PIDPressure'] as const;
export type Pressure = (typeof PRESSURES)[number];

/** A Kubernetes Node. */
export interface NodeObservation {
  readonly ready: boolean;
  /** When the Ready condition of a Node that is not Ready last changed, in ISO 8601. */
  readonly notReadySince?: string | undefined;
  /** The pressure conditions that hold, if any does. */
  readonly pressures?: readonly Pressure[] | undefined;
  readonly unschedulable: boolean;
  /** The run that cordoned the node, from fleet-role's annotation; null if fleet-role did not cordon it. */
  readonly cordonedBy: string | null;
  /** The node flags that k3s last started with, except those that identify the machine. */
  readonly flags?: readonly Flag[] | undefined;
  /** The taints that are not in `taints`, if it has any. */
  readonly otherTaints?: readonly string[] | undefined;
  /** The Node's role taints, if it has any. */
  readonly taints?: readonly string[] | undefined;
  /** Tests a password against the node's stored hash; undefined if there is none or it could not be read. */
  readonly acceptsPassword?: ((password: string) => boolean) | undefined;
  /** The EtcdIsVoter condition; null if k3s does not set it. */
  readonly isVoter: boolean | null;
  /** The annotation etcd.k3s.cattle.io/remove is "true", which requests the removal of the member. */
  readonly removalRequested: boolean;
  /** The annotation etcd.k3s.cattle.io/removed-node-name is set, so k3s would ignore the next removal request. */
  readonly previouslyRemoved: boolean;
  /** Any server label, etcd annotation or encryption hash that an agent must not have. */
  readonly hasServerMetadata: boolean;
  /** The name of the etcd member that k3s removes if this Node is deleted. */
  readonly member?: string | undefined;
  /** kubeletVersion, such as v1.33.4+k3s1. */
  readonly version: string | null;
  /** The IP addresses and hostnames in the Node's status. */
  readonly addresses?: readonly string[] | undefined;
  /** The first InternalIP. */
  readonly address?: string | undefined;
  /** A run has taken the node out of service, and has not seen its workloads recover. */
  readonly hasBaseline?: boolean | undefined;
  /** From `fleet-role drain`. It counts only while the Node is cordoned, because `kubectl uncordon` leaves it behind. */
  readonly takenOut?: TakenOut | undefined;
  /** Set while the node's turn in a rollout is open, and while it is taken out. */
  readonly beforeRestart?: NodeBeforeRestart | undefined;
  /** Set if k3s was started with `vpn-auth`. */
  readonly vpn?: { readonly hasNodeIp: boolean } | undefined;
}

export interface TakenOut {
  /** In ISO 8601; null if the stored time is unreadable. */
  readonly since: string | null;
  /** Another client had cordoned the node before, so fleet-role does not lift that cordon. */
  readonly keepsCordon: boolean;
}

/** A Ready Node without server metadata. */
export const PLAIN_NODE: NodeObservation = {
  ready: true,
  unschedulable: false,
  cordonedBy: null,
  isVoter: null,
  removalRequested: false,
  previouslyRemoved: false,
  hasServerMetadata: false,
  version: null,
};

/** The last complete apply of a cluster. */
export interface LastAppliedRecord {
  readonly commit: string;
  readonly repository: string;
  readonly pending?: PendingWork | undefined;
  readonly maintenance?: MaintenanceRecord | undefined;
}

/** What runs have left for a later one. Hosts are given by inventory name. */
export interface PendingWork {
  /** The commits that began to change hosts after the last complete apply, oldest first. */
  readonly commits: readonly string[];
  /** The latest of them that changed a role. */
  readonly latest: string | null;
  /** Hosts that were stopped or started, and have not been seen in service since. */
  readonly unverified: readonly string[];
  /** Agents that were unreachable when their files or their role had to change. */
  readonly deferred: readonly string[];
  /** Hosts that were unreachable when they were removed, each with a commit that lists it. */
  readonly removed: readonly { readonly host: string; readonly commit: string }[];
}

/** The outcome of connecting to a join URL. */
export interface UrlProbe {
  readonly answers: Known<boolean>;
  /** The IP addresses that the URL's host name resolves to; empty if they are not known. */
  readonly addresses: readonly string[];
}

/** Why the node name that a host reports cannot be used. */
export interface NameConflict {
  /**
   * - `declared`: the inventory declares another name for the host, and the reported one is in use.
   * - `duplicate`: `other` reports the name too, and is its owner. `undecided`: nothing shows which of the two is.
   * - `taken`: `other` does not report the name, but the cluster or the inventory has it for that host.
   * - `renamed`: the cluster has the host under the name `expected`.
   * - `borrowed`: the host's k3s runs as the node of `other`, which is stopped.
   * - `unconfirmed`: no second source agrees, and the name may be another machine's.
   */
  readonly kind: 'declared' | 'duplicate' | 'undecided' | 'taken' | 'renamed' | 'borrowed' | 'unconfirmed';
  readonly reported: string;
  /** An inventory name. */
  readonly other: string | null;
  /** The node name that the inventory or the cluster has for the host; null if neither has one. */
  readonly expected: string | null;
}

/** Which Node and member each host is. Both maps are by inventory name. */
export interface NodeMapping {
  /** Null if the name is unknown or cannot be believed. */
  readonly names: ReadonlyMap<string, string | null>;
  readonly conflicts: ReadonlyMap<string, NameConflict>;
}

/** The state of the hosts and the cluster at one moment. */
export interface Observation {
  /** False for an offline plan, whose state is assumed from the base commit. */
  readonly isLive: boolean;
  /** When a live observation began, in milliseconds since 1970. */
  readonly time?: number;
  /** By inventory name, including hosts that are leaving. */
  readonly hosts: ReadonlyMap<string, HostObservation>;
  /** By inventory name, for every host that runs a k3s server. */
  readonly servers: ReadonlyMap<string, ServerObservation>;
  /** By URL, for the hosts' join URLs that the inventory does not account for. */
  readonly endpoints?: ReadonlyMap<string, UrlProbe> | undefined;
  /** By member name. Measured only while a host that is declared lost may be a member. */
  readonly activity?: ReadonlyMap<string, MemberActivity> | undefined;
  /** By inventory name, why a step of this run has failed on a lost host. */
  readonly stepFailures?: ReadonlyMap<string, string> | undefined;
  /** By the inventory name of each dead voter. It is kept from a run's first observation. */
  readonly replacements?: ReadonlyMap<string, Replacement> | undefined;
  /** The inventory name of the etcd leader. Only a restart or an upgrade that has not begun looks it up. */
  readonly leader?: string | undefined;
  /** A predicted state has no evidence of its own, so it keeps the ties of the observation that it began with. */
  readonly ties?: NodeMapping;
  /** The steps that this run has completed, in order. This list keeps the planner stateless. */
  readonly done: readonly DoneStep[];
}

export interface DoneStep {
  readonly action: Action;
  readonly host: string;
}

export const NO_PENDING_WORK: PendingWork = { commits: [], latest: null, unverified: [], deferred: [], removed: [] };

export function isSameWork(one: PendingWork, other: PendingWork): boolean {
  const keys = [...Object.keys(NO_PENDING_WORK), 'host', 'commit'];
  return JSON.stringify(one, keys) === JSON.stringify(other, keys);
}

/** Whether the provisioning tool's own files give a server a join URL, and `cluster-init`. */
export interface ServerForm {
  readonly joins: boolean;
  readonly initsEtcd: boolean;
}
