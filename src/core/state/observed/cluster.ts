import type { CriticalFlags } from '#core/fleet/critical-flags.js';
import type { Flag } from '#core/fleet/node-flags.js';
import type { NodeBeforeRestart } from '#core/operations/restart-record.js';
import type { Known } from './known.js';
import type { LastAppliedRecord } from './last-applied-record.js';

// What the API servers report about the cluster: its etcd members and its Nodes.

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

/**
 * Whether the other members receive Raft messages from a member. With `elsewhere` they do, but the host that has the
 * member's node name does not run it.
 */
export type MemberActivity = 'active' | 'elsewhere' | 'silent' | 'unknown';

/** The responses of one API server. */
export interface ServerObservation {
  /** The UID of the kube-system namespace, which identifies the cluster. */
  readonly identity: Known<string>;
  readonly members: Known<readonly Member[]>;
  /** Whether /readyz, including its etcd checks, returned ok. Unknown if the server did not answer in time. */
  readonly ready: Known<boolean>;
  /**
   * The server's etcd member has a leader, so the silence of its API does not show a lost quorum. It is asked only if
   * no API server answers.
   */
  readonly hasEtcdLeader?: true;
  /** The cluster's Nodes by node name. */
  readonly nodes: Known<ReadonlyMap<string, NodeObservation>>;
  /** The ConfigMap kube-system/fleet-role; `known(null)` if it does not exist. */
  readonly record: Known<LastAppliedRecord | null>;
  /** Why kubectl cannot be used on this server. Nothing is known about its API or etcd in that case. */
  readonly kubectlError?: string;
  /** Why the queries did not reach the host. An `Observation` has no such server, and lists the host as unreachable. */
  readonly sshError?: string;
}

export const PRESSURES = ['DiskPressure', 'MemoryPressure', 'PIDPressure'] as const;
export type Pressure = (typeof PRESSURES)[number];

export interface NodeObservation {
  readonly ready: boolean;
  /** When the Ready condition last changed, in ISO 8601. */
  readonly readinessSince?: string | undefined;
  /** The pressure conditions that hold, if any does. */
  readonly pressures?: readonly Pressure[] | undefined;
  readonly unschedulable: boolean;
  /** The run that cordoned the node, from fleet-role's annotation; null if fleet-role did not cordon it. */
  readonly cordonedBy: string | null;
  /** The flags that k3s last started with. It masks only some secrets, so no report may show a value. */
  readonly flags?: readonly Flag[] | undefined;
  /** The flags that k3s compares at a join, if it last started as a server. */
  readonly criticalFlags?: CriticalFlags | undefined;
  /** The taints that do not belong to the server role, if it has any. */
  readonly otherTaints?: readonly string[] | undefined;
  /** The taints that belong to the server role, such as `CriticalAddonsOnly`, if it has any. */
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
  /**
   * The Node has a workload baseline: a run has taken it out of service, and has not seen its workloads recover. The
   * next run continues that wait.
   */
  readonly hasBaseline?: boolean | undefined;
  /**
   * From `fleet-role drain`. It counts only while the Node is cordoned, because `kubectl uncordon` leaves it behind.
   */
  readonly takenOut?: TakenOut | undefined;
  /**
   * How the Node was before its restart, to be compared afterwards. Set while a rollout has not finished that restart,
   * and while the node is taken out.
   */
  readonly beforeRestart?: NodeBeforeRestart | undefined;
  /** Set if k3s was started with `vpn-auth`, which some k3s releases have known issues with. */
  readonly vpn?: { readonly hasNodeIp: boolean } | undefined;
}

export function listTaints(node: NodeObservation | null): readonly string[] {
  return [...(node?.taints ?? []), ...(node?.otherTaints ?? [])];
}

/** The annotation with which `fleet-role drain` marks a Node as taken out of service. */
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
