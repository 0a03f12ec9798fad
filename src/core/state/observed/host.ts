import type { CriticalFlags } from '#core/fleet/critical-flags.js';
import type { Role } from '#core/fleet/fleet.js';
import type { ConfiguredFlag } from '#core/fleet/node-flags.js';
import type { RecoveryMarker, RecoveryRecord, RoleFile } from '#core/operations/host-files.js';
import type { NodeStorage } from '../volumes.js';
import { type Known, valueOr } from './known.js';

// What fleet-role finds on one host over SSH: a `ReachedHost`, or the reason why the host is `Unreachable`.
//
// Several fields concern *the collection*: exadev.github_runner, an Ansible collection that provisions k3s hosts. It
// shares the role file with fleet-role, and has two optional features that change a host on their own:
//
// - Its *role controller* swaps the roles of a server and an agent.
// - Its *memory regrading* runs only a part of k3s on a server that is short of memory.

/**
 * A host that could not be inspected. A host in `fleet_role_lost_hosts` also counts as unreachable if it answers SSH
 * but cannot be changed, for example because its disk is read-only.
 */
export interface Unreachable {
  readonly kind: 'unreachable';
  /** The cause, the evidence and any fix, in that order and in whole sentences. */
  readonly message: string;
  /** The fix with which `message` ends. A report that has better advice leaves it out. */
  readonly fix?: string;
  /** The machine is up: its sshd answered, although the login or the inspection failed. */
  readonly answersSsh?: true;
  /** What ssh printed, if the connection failed for no reason that fleet-role could name. Reports quote it. */
  readonly sshOutput?: string;
  /** Set if the SSH login itself has failed, rather than something after it. */
  readonly login?: LoginFault;
  /** sshd answers, but admits no user until the machine has booted. The wait for a reboot then continues. */
  readonly isBooting?: true;
  /**
   * What could be read on a lost host that answers SSH but cannot be changed. It shows whether the host is guarded, and
   * whether it can still be fenced.
   */
  readonly inspected?: ReachedHost;
}

/** A failed SSH login in parts, from which one finding can describe many hosts. */
export interface LoginFault {
  /** `key` means that the host has rejected our keys, and `host-key` that we do not trust its key. */
  readonly kind: 'silent' | 'unresolved' | 'key' | 'host-key' | 'other';
  /** A sentence without its full stop. */
  readonly cause: string;
  /** What ssh printed, or the fingerprint of the host key. */
  readonly evidence: string;
  readonly fix: string;
  readonly knownHostsLine?: string;
}

/** Why a host's Docker engine cannot be used, although the login works. */
export interface EngineFault {
  /** A hung engine accepts the connection, but does not serve the request. */
  readonly state: 'stopped' | 'hung';
  /** Null if the program that runs the engine was not recognised. */
  readonly product: 'Colima' | 'Docker Desktop' | 'OrbStack' | 'Docker Engine' | null;
  /** The shell command that starts a stopped engine or restarts a hung one; null if none is known. */
  readonly command: string | null;
  /** What Docker Desktop has answered in place of its engine, which may only be starting. */
  readonly error?: string;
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

/** The flags with which k3s runs only a part of the server role. */
export const SPLIT_FLAGS = ['disable-etcd', 'disable-apiserver', 'disable-agent'] as const;
export type SplitFlag = (typeof SPLIT_FLAGS)[number];

/** The reduced levels at which the collection's memory regrading runs a server. Both cordon and taint its Node. */
const REGRADE_LEVELS = ['control-plane', 'etcd-only'] as const;
type RegradeLevel = (typeof REGRADE_LEVELS)[number];

/** Parses the file in which memory regrading stores the level. With any other content, the whole server runs. */
export function parseRegradeLevel(text: string | null | undefined): RegradeLevel | undefined {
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
  /**
   * k3s has exited lately, and has not yet run for long enough to rule out a crash loop. The run watches such a service
   * for a while.
   */
  readonly isOnProbation?: boolean;
  /** Changes with every start, so that a step can detect a service that was started after it was observed. */
  readonly instance: string;
  /** The k3s binary that a systemd unit starts, which need not be on the PATH. A container has none. */
  readonly program?: string | undefined;
  /** The `etcd-snapshot-dir` of a systemd unit, if it has one. */
  readonly snapshotDir?: string | undefined;
  /** The flags in a systemd unit's files. They include secrets, so a function keeps them out of any dump. */
  readonly listFlags?: () => readonly ConfiguredFlag[] | undefined;
  /** For a server: the flags that k3s compares at a join, as its next start would have them. Undefined if unknown. */
  readonly criticalFlags?: CriticalFlags | undefined;
  /** Compose: `criticalFlags` were read from the text of an entrypoint script, which may not use all that it names. */
  readonly hasEstimatedFlags?: boolean | undefined;
  /** The flag, such as `disable-etcd`, that makes this server run only a part of the server role. */
  readonly splitFlag?: SplitFlag | undefined;
  /** Set while the collection's memory regrading runs this server at a reduced level, and so has cordoned it. */
  readonly regradeLevel?: RegradeLevel | undefined;
  /**
   * The taints in the service's `node-taint` that belong to the server role, such as `CriticalAddonsOnly`. Undefined if
   * its configuration was not read.
   */
  readonly taints?: readonly string[] | undefined;
}

/** `etcd` if etcd's write-ahead log exists, or else `sqlite` if the SQLite file does. Directories do not count. */
export type DatastoreObservation = 'none' | 'sqlite' | 'etcd';

/**
 * The files that `fleet-role recover` writes on a host: a marker while the recovery is in progress, and a record once
 * it has reset etcd to a single member.
 */
export interface RecoveryFiles {
  readonly marker: RecoveryMarker | null;
  readonly record: RecoveryRecord | null;
}

/** Bounds on how many milliseconds a host's clock is ahead of the runner's. */
export interface ClockOffset {
  readonly min: number;
  readonly max: number;
}

/**
 * What an inspection over SSH found on one host, which runs k3s under systemd or under Docker Compose.
 *
 * A field whose comment begins with "systemd:" or "Compose:" is set only on such a host. Most optional fields are also
 * missing in an offline plan. A missing flag counts as false.
 */
export interface ReachedHost {
  readonly kind: 'reached';

  // --- The k3s services

  /** The unit or container of each role. Unknown if systemd or Docker did not respond. */
  readonly services: Known<{ readonly [R in Role]: ServiceObservation }>;
  /** Compose: set if `services` is unknown because the Docker engine is stopped or hung. */
  readonly engine?: EngineFault | undefined;
  /** Why this host's services cannot be changed, and the fix; null if they can. */
  readonly obstacle: string | null;
  /** systemd: pods are running that would outlive k3s. They have to be stopped when the host leaves the cluster. */
  readonly hasPods?: boolean;
  /**
   * Compose: set if the node's containers were removed, as by `docker compose down`. Advice quotes the shell commands
   * that `start` the node again, and that only `create` its container.
   */
  readonly takenDown?: { readonly role: Role; readonly start: string; readonly create: string } | undefined;
  /**
   * Compose: the project's other services that should have a container and have none. They are reported with the
   * command that creates them.
   */
  readonly missingServices?: { readonly names: readonly string[]; readonly command: string } | undefined;
  /** Compose: the shell commands that recreate a role's container after an edit of `.env`. Advice quotes them. */
  readonly recreateCommands?: { readonly [R in Role]?: string | undefined };

  // --- Which node it is, and of which cluster

  /**
   * The node name that k3s uses; null if it cannot be determined. A cloned machine may report another host's name, so
   * the planner uses the checked name in `HostFacts.host` instead.
   */
  readonly nodeName: string | null;
  /**
   * systemd: `nodeName` is the hostname, because the configuration has no `node-name`. Advice on a name conflict then
   * says to change the hostname.
   */
  readonly isNamedByHostname?: boolean;
  /** The node passwords on the host, one per container under Compose; undefined if they could not be read. Secret. */
  readonly nodePasswords?: readonly string[] | undefined;
  /** The cluster identity (the UID of kube-system) recorded on this host; null if there is none. */
  readonly clusterId: string | null;
  /** `clusterId` was recorded on SQLite, and no apply has completed a migration to etcd since. */
  readonly wasOnSqlite?: boolean;
  /** The SHA-256 of the CA that the node trusts. k3s fetches it at each start. Undefined if none could be read. */
  readonly trustedCa?: string | undefined;
  /** The SHA-256 of the CA that this host serves with as a server. Undefined if none could be read. */
  readonly serverCa?: string | undefined;
  /** The files behind `trustedCa` and `serverCa`, which show a CA rotation. Undefined if they could not be parsed. */
  readonly trustedBundle?: CaBundle | undefined;
  readonly serverBundle?: CaBundle | undefined;
  /**
   * Of the certificates that a restart of the running k3s renews, the one that expires first. Undefined if none could
   * be read, or if k3s is stopped or has just started, because it then renews them anyway.
   */
  readonly firstExpiry?: Certificate | undefined;

  // --- Its data

  /** The configured k3s data directory. */
  readonly dataDir: string;
  /** `none` only if every possible location was inspected. */
  readonly datastore: Known<DatastoreObservation>;
  /** Beside the etcd datastore, there is a `state.db` that k3s has not renamed as migrated. */
  readonly hasUnmigratedSqlite?: boolean;
  /** k3s has recorded that its member was removed. The datastore must not be used again. */
  readonly tombstone: Known<boolean>;
  /**
   * The stopped server's database lists no other etcd member, so it may be a restored copy of the cluster. The database
   * is read only while no API server responds.
   */
  readonly isOnlyMember?: boolean;
  /** A recovery's marker and record. Undefined if the host has neither file; unknown if one is damaged. */
  readonly recovery?: Known<RecoveryFiles> | undefined;
  /**
   * Compose: which role's mounts have the node's local-path volumes, which a role change may have to copy. Undefined if
   * the containers are missing or unknown.
   */
  readonly storage?: NodeStorage | undefined;

  // --- The role file and the guards

  /** The role that the guards allow to start. `unknown` if it could not be read, as in a volume while Docker is down. */
  readonly roleFile: RoleFile | 'unknown';
  /**
   * Compose: set if the role directory is this Docker volume, and not fleet-role.d. Advice reaches it in a container of
   * `image`. With `hasStrandedFiles`, fleet-role.d still has files that an apply moves into the volume.
   */
  readonly roleVolume?:
    | { readonly name: string; readonly image: string; readonly hasStrandedFiles: boolean }
    | undefined;
  /**
   * The role that fleet-role last wrote, on a host whose role the collection's role controller may swap. The controller
   * changes `roleFile` but not this value, so a difference between the two shows such a swap.
   */
  readonly appliedRole?: string | undefined;
  /**
   * Compose: the role file, as the running server container reads it, allows a server. That can lag behind `roleFile`,
   * and a fence is not enforced until it has caught up.
   */
  readonly containerAllowsServer?: boolean;
  /**
   * The current version of the guards is installed. A running service may need a restart to activate them; see
   * `ServiceObservation.guarded`.
   */
  readonly hasGuards: boolean;
  /**
   * `hasGuards` is false only because the guards are those of an earlier release. They are intact, so an apply updates
   * them, and a drift check does not report them.
   */
  readonly hasEarlierGuards?: boolean | undefined;
  /**
   * How the guards differ from those of every release, in clauses such as "PATH is missing". A drift report lists them.
   */
  readonly guardDifferences?: readonly string[] | undefined;
  /**
   * What the step `remove-guards` would remove when fleet-role is disabled. `own`: some files that only fleet-role
   * writes. `shared`: only files that the collection writes as well.
   */
  readonly managedFiles: 'own' | 'shared' | 'none';
  /** The collection needs the role file, so `remove-guards` leaves it in place. */
  readonly keepsRoleFile?: boolean;

  // --- How it joins the cluster

  /** The URL that k3s would join at its next start; empty if there is none. */
  readonly joinUrl: string;
  /**
   * Compose: the join URL that the container took from `.env` when it was created. For example, an apply rewrites the
   * URL from n1 to n2, and this one still names n1. A plan then predicts that a rollout has to recreate the container.
   * Undefined for a container that does not depend on the URL in `.env`.
   */
  readonly containerJoinUrl?: string | undefined;
  /** Compose: the running agent container has an older URL than `joinUrl`, and uses it until a rollout recreates it. */
  readonly hasStaleJoinUrl?: boolean;
  /**
   * Compose: the server container was created with a join URL that has changed since. The file `join-url`
   * overrides that URL at every start, so `remove-guards` leaves the file in place.
   */
  readonly needsJoinUrlFile?: boolean;
  /** Whether a join token is configured. */
  readonly token: Known<boolean>;
  /** The server has stored an agent token that differs from its own. Undefined if it lacks either file. */
  readonly hasAgentToken?: boolean | undefined;
  /** The port on which this host's server accepts nodes; undefined if it has no server or the port is not known. */
  readonly apiPort?: number | undefined;

  // --- The rest of its k3s configuration

  /**
   * Compose: the environment variables, such as `K3S_TLS_SAN_LIST`, that are outdated in the running server container.
   * A rollout, or the collection's playbook, would recreate the container with the new values.
   */
  readonly staleSettings?: readonly string[];
  /**
   * systemd: whether the server is configured as the first server or as one that joins. Undefined unless fleet-role can
   * rewrite its unit from one form to the other.
   */
  readonly serverForm?: ServerForm | undefined;
  /**
   * systemd: the configured TLS SANs of one of the collection's servers. Its playbook derives them from the inventory,
   * so an apply updates them after a move.
   */
  readonly tlsSans?: readonly string[] | undefined;
  /** systemd: the host has no usable server configuration, so a promotion must derive one from another server. */
  readonly needsServerPeer?: boolean;
  /**
   * systemd: digests of the custom commands in the agent's unit; undefined without such a unit. A demoted server
   * gets its unit from an agent, and a command in that unit is trusted only if most agents have it.
   */
  readonly agentCommands?: readonly string[] | undefined;
  /** systemd: the agent configuration from before a promotion is still saved. A later cleanup step deletes it. */
  readonly hasAgentBackup?: boolean;
  /**
   * A server's settings and units on a host that is set up as an agent, such as "cluster-init in PATH". An apply
   * removes them.
   */
  readonly serverLeftovers?: readonly string[] | undefined;
  /**
   * systemd: the files with a secret that other users can read, on a host whose role an earlier release changed. An
   * apply protects them.
   */
  readonly readableSecrets?: readonly string[] | undefined;

  // --- The machine

  /**
   * The time on the clock that k3s uses, which may be that of Docker's virtual machine. It is in milliseconds since
   * 1970, rounded down to a second.
   */
  readonly time?: number | undefined;
  /** `time` compared with the runner's clock. A host whose clock disagrees with most others is reported. */
  readonly clockOffset?: ClockOffset | undefined;
  /**
   * fleet-role itself runs on this host. Observed only if a restart or an upgrade runs a shell command that the
   * operator has supplied, because that command could reboot the host.
   */
  readonly isOwnMachine?: Known<boolean>;
  /**
   * Compose: the server container runs the Headscale control server of the cluster's own mesh VPN, which stops with it.
   */
  readonly hostsHeadscale?: boolean;
  /** The release of the k3s binary or image. Set only while k3s keeps exiting. */
  readonly installedRelease?: string | undefined;
  /** The log of its server, whose API does not answer, says that etcd has no member with this name and address. */
  readonly logsNoMembership?: boolean;
}

export type HostObservation = ReachedHost | Unreachable;

/** How the provisioning tool's own files tell a server to start. */
export interface ServerForm {
  /** They give it a join URL. */
  readonly joins: boolean;
  /** They set `cluster-init`. */
  readonly initsEtcd: boolean;
}

/** Whether the host's role file or its running service makes it an agent, whatever the inventory declares. */
export function isSetUpAsAgent({ services, roleFile }: ReachedHost): boolean {
  if (roleFile === 'agent') return true;
  if (services.kind === 'unknown') return false;
  const { agent, server } = services.value;
  const isAgentUp = agent.state === 'running' || agent.state === 'starting';
  return isAgentUp && server.state !== 'running';
}

/** The host is not an agent, and has a datastore. `ifUnknown` is the answer if its data directory could not be read. */
export function holdsServerData(host: ReachedHost, ifUnknown: boolean): boolean {
  const hasData = host.datastore.kind === 'known' ? host.datastore.value !== 'none' : ifUnknown;
  return hasData && !isSetUpAsAgent(host);
}

const NO_FILES: RecoveryFiles = { marker: null, record: null };

/** A host that was not reached, or that has a damaged file, counts as having neither file. */
export function recoveryFilesOf(host: HostObservation | null | undefined): RecoveryFiles {
  if (host?.kind !== 'reached' || host.recovery === undefined) return NO_FILES;
  return valueOr(host.recovery, NO_FILES);
}
