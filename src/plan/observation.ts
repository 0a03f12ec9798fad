import type { Role } from '../fleet/fleet.js';

/** Something that could not be found out, and why. It never counts as healthy, absent or equal. */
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

/** A host that could not be worked on. */
export interface Unreachable {
  readonly kind: 'unreachable';
  /** A sentence for people: what happened, and the way out. */
  readonly message: string;
}

/**
 * What k3s does in one role on a host, whatever its unit or container is called.
 *
 * - `running`: k3s runs.
 * - `starting`: it is on its way, or ends again and again.
 * - `held`: its unit or container is up or was skipped, and the guards keep k3s from starting.
 * - `stopped`: it could be started, and is not.
 * - `absent`: the host has nothing that would start k3s in this role.
 */
export type ServiceState = 'running' | 'starting' | 'held' | 'stopped' | 'absent';

export const SPLIT_FLAGS = ['disable-etcd', 'disable-apiserver', 'disable-agent'] as const;
export type SplitFlag = (typeof SPLIT_FLAGS)[number];

export interface ServiceObservation {
  readonly state: ServiceState;
  /** Its unit or container: `k3s-node.service`, `github-runner-k3s`; "" for none. */
  readonly name: string;
  /**
   * The guards are in force: whatever starts it next, k3s starts only where the role file names this role. True for an
   * absent one when whatever would make it meets them too.
   */
  readonly guarded: boolean;
  /** How often it was restarted by itself since somebody started it. */
  readonly restarts: number;
  /** Another one after each start: a step is not done to a service that somebody started since the plan saw it. */
  readonly instance: string;
  /** The k3s binary that a systemd unit starts. It need not be on the PATH. */
  readonly program?: string | undefined;
  /** The flag, such as `disable-etcd`, that makes this server run only a part of the server role. */
  readonly splitFlag?: SplitFlag | undefined;
}

/** What k3s would start from: etcd's log, else a SQLite file. The directories around them prove nothing. */
export type DatastoreObservation = 'none' | 'sqlite' | 'etcd';

/** What the guards let start on a host; `nobody`: neither role. Null: nothing was written, and both may start. */
export type RoleFile = Role | 'nobody' | null;

/** A host that answered. */
export interface ReachedHost {
  readonly kind: 'reached';
  /** By role. Unknown when the program that runs them did not answer. */
  readonly services: Known<{ readonly [R in Role]: ServiceObservation }>;
  readonly roleFile: RoleFile;
  /** The role that fleet-role last wrote on an eligible host. The collection's controller changes only the role file. */
  readonly appliedRole?: string | undefined;
  /**
   * What `remove-guards` would remove. `own`: files that only fleet-role writes. `shared`: only files that the collection
   * writes as well.
   */
  readonly managedFiles: 'own' | 'shared' | 'none';
  /** The collection needs the role file, so `remove-guards` leaves it in place. */
  readonly keepsRoleFile?: boolean;
  /** The running agent container was created with another join URL than `joinUrl`, and uses it until it is recreated. */
  readonly hasStaleJoinUrl?: boolean;
  /** The server container runs the Headscale control server of the cluster's own mesh. */
  readonly hostsHeadscale?: boolean;
  /** The host has no usable server configuration, so a promotion must derive one from another systemd server. */
  readonly needsServerPeer?: boolean;
  /**
   * The guards of this version lie there: whatever is started from now on meets them. Those of a service that runs may
   * need a restart to come into force (`ServiceObservation.guarded`).
   */
  readonly hasGuards: boolean;
  /** What k3s would join at its next start; "" for nothing. */
  readonly joinUrl: string;
  /** The cluster (UID of its kube-system namespace) that this host was seen to be a member of; null: none was written. */
  readonly cluster: string | null;
  /** The node name that k3s takes there; null when the host does not say. */
  readonly nodeName: string | null;
  /** Where k3s has its data there, as it is told. */
  readonly dataDir: string;
  /** What a server would start from. `none` only where everything that could hold one was looked into. */
  readonly datastore: Known<DatastoreObservation>;
  /** k3s has noted that its member was removed: what lies there must not be started again. */
  readonly tombstone: Known<boolean>;
  /** There is a token to join with. Never the token itself. */
  readonly token: Known<boolean>;
  /** Why the services of this host cannot be changed, with the way out; null when they can. */
  readonly obstacle: string | null;
}

export type HostObservation = ReachedHost | Unreachable;

// --- The cluster

/** One etcd member as a server lists it. Its id is left out: JavaScript would round it. */
export interface Member {
  /** `NODENAME-8HEX`; "" while it has not started. */
  readonly name: string;
  /** The node name in `name`; null where `name` has not k3s's form. */
  readonly nodeName: string | null;
  /** Hosts (no scheme, no port) of its peer URLs. */
  readonly addresses: readonly string[];
  readonly learner: boolean;
}

/** What the API of one server answered. */
export interface ServerObservation {
  /** UID of the namespace kube-system: which cluster it serves. */
  readonly identity: Known<string>;
  readonly members: Known<readonly Member[]>;
  /** Its /readyz, etcd checks included, said ok. */
  readonly ready: Known<boolean>;
  /** The cluster's Nodes by node name. */
  readonly nodes: Known<ReadonlyMap<string, NodeObservation>>;
  /** The ConfigMap kube-system/fleet-role; known(null): there is none. */
  readonly record: Known<RecordObservation | null>;
  /** Why kubectl cannot be used on this server. Nothing is known about its API or etcd in that case. */
  readonly kubectlError?: string;
}

/** A Kubernetes Node. */
export interface NodeObservation {
  readonly ready: boolean;
  /** Cordoned, by whomever. */
  readonly unschedulable: boolean;
  /** The run whose cordon it is, by our annotation; null when it is not ours. */
  readonly cordonedBy: string | null;
  /** Condition EtcdIsVoter; null where this k3s writes none. */
  readonly isVoter: boolean | null;
  /** Annotation etcd.k3s.cattle.io/remove is "true": k3s was asked to take its member out. */
  readonly removalRequested: boolean;
  /** Annotation etcd.k3s.cattle.io/removed-node-name is there: left from a former removal, it swallows the next one. */
  readonly previouslyRemoved: boolean;
  /** Any server label, etcd annotation or encryption hash that an agent must not have. */
  readonly hasServerMetadata: boolean;
  /** kubeletVersion, such as v1.33.4+k3s1. */
  readonly version: string | null;
}

/** A Node that is ready and has nothing of a server. */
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
export interface RecordObservation {
  readonly commit: string;
  readonly repository: string;
}

/** What hosts and cluster report at one moment, or what an unobserved plan assumes. */
export interface Observation {
  /** False: assumed from the base commit, nothing was contacted. */
  readonly observed: boolean;
  /** By inventory name: hosts of the head and leaving hosts of the base. */
  readonly hosts: ReadonlyMap<string, HostObservation>;
  /** By inventory name: what the API of every host whose k3s server runs said. */
  readonly servers: ReadonlyMap<string, ServerObservation>;
  /** The steps that this run has done, in order: rules about "in this run" need no memory of their own. */
  readonly done: readonly DoneStep[];
}

export interface DoneStep {
  readonly action: string;
  readonly host: string;
}
