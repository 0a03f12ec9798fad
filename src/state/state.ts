import type { HostPairs } from '../fleet/diff/causes.js';
import { projectOf } from '../fleet/diff/host-pairs.js';
import type { Cluster, Host, Role } from '../fleet/fleet.js';
import type { Mode } from '../operations/command-properties.js';
import type { MaintenanceRequest } from './maintenance-request.js';
import type { Observation, Unreachable } from './observation.js';
import type { RecoveryRequest } from './recovery-request.js';

/** A host that is declared at the head commit, or one that is leaving (declared only at the base). */
export interface DesiredHost {
  readonly host: Host;
  /** The host was removed from the inventory. `host`, including its connection, then comes from the base. */
  readonly leaving: boolean;
  /** The same host at the base; null for an added host, and without a base. */
  readonly before: Host | null;
  /** The other cluster's name, if the edit moves this machine between clusters. */
  readonly movedAcross: string | null;
  /** For a leaving host that the base does not list: a commit that does. */
  readonly listedAt?: string;
  /** For a leaving host: the listed host that has its address now. The leaving one is then not contacted. */
  readonly addressTakenBy?: string | undefined;
}

/** The desired state of one cluster. */
export interface Desired {
  readonly cluster: Cluster;
  /** The cluster at the base; null without a usable base. */
  readonly base: Cluster | null;
  /** The head's hosts in inventory order, then the leaving ones. */
  readonly hosts: readonly DesiredHost[];
}

/** The options and context of a run that do not come from the inventory. */
export interface Intent {
  readonly mode: Mode;
  /** The HOST argument, an inventory name. */
  readonly host: string | null;
  /** Set in recover mode. */
  readonly recovery?: RecoveryRequest;
  /** Set for a restart or an upgrade. */
  readonly maintenance?: MaintenanceRequest;
  /** Restart servers one at a time to activate their guards. */
  readonly rollout: boolean;
  /** Also restart agents whose guards are not active. */
  readonly rolloutAgents?: boolean;
  /** Roll out nothing, whatever else asks for it. */
  readonly skipsRollout?: boolean;
  /** Never install guards. */
  readonly skipGuards?: boolean;
  /** When set, only the role and membership changes that it includes are allowed. */
  readonly review?: Review;
  readonly drain: 'wait' | 'evict' | 'none';
  /** The codes of the preflight checks that do not block this run. */
  readonly ignorePreflight?: readonly string[];
  /** Allow the removal of an unreachable server. */
  readonly forceUnreachable: boolean;
  /** Allow a commit that does not descend from the last applied commit. */
  readonly allowRollback: boolean;
  /** Set while failed role changes are rolled back. No other host changes its role meanwhile. */
  readonly rollsBack?: readonly string[];
  /** The commit that this run applies, and its repository. */
  readonly head: string;
  readonly repository: string;
  /** The head's ancestry relative to the last applied commit. */
  readonly relation: Relation;
  /** Set if the head does not descend from this commit, which is the last applied one or a later, unfinished one. */
  readonly appliedCommit?: {
    readonly commit: string;
    readonly repository: string;
    readonly place: CommitPlace;
    /** Set for an unfinished commit: the head's ancestry relative to the last one whose apply was completed. */
    readonly relationToCompleted?: Relation;
  };
  readonly withdrawal?: Withdrawal | undefined;
  /** The nodes of this run's runner and workflow pods; empty if it is not in a pod of this cluster. */
  readonly runsOn: readonly string[];
  /** Why the search for those pods failed. The run may then be on any node. */
  readonly runnerUnknown?: string | undefined;
}

/** The edit declares `hosts` lost. A newer commit of the fleet branch no longer does, or that could not be checked. */
export type Withdrawal = { readonly hosts: readonly string[] } & (
  | { readonly kind: 'withdrawn'; readonly commit: string; readonly place: CommitPlace }
  | { readonly kind: 'unknown'; readonly why: string }
);

/** The role and membership changes that a pull request's plan showed. */
export interface Review {
  includes(cluster: string, host: string, change: Role | 'nobody' | 'lost'): boolean;
  /** A sentence that says why any other change counts as unreviewed. */
  readonly reason: string;
}

/** `none`: there is no apply record. `unknown`: the ancestry could not be determined. */
export type Relation = 'none' | 'forward' | 'same' | 'behind' | 'diverged' | 'unknown';

/**
 * Where the operator's clone has a commit that the head lacks.
 * - `upstream`: on the remote branch that the current one tracks, so a pull brings it in.
 * - `branch`: on another local branch. `unreferenced`: on none, as after an amend or a reset.
 * - `missing`: nowhere, and `canPull` if the branch could be fast-forwarded to its upstream.
 * - `shallow`: the clone has too little history to tell.
 * - `no-checkout`: the head is not checked out, as in a workflow or with `ref`, so no git command would change it.
 */
export type CommitPlace =
  | { readonly kind: 'upstream' | 'unreferenced' | 'shallow' | 'no-checkout' }
  | { readonly kind: 'missing'; readonly canPull: boolean }
  | { readonly kind: 'branch'; readonly name: string };

/** The complete input of the planner. */
export interface ClusterState {
  readonly desired: Desired;
  readonly observed: Observation;
  readonly intent: Intent;
}

/** Combines a cluster's head and base. `elsewhere` returns the other cluster that lists a machine, if any. */
export function desiredState(
  head: Cluster,
  base: Cluster | null,
  pairs: HostPairs,
  leaving: readonly Host[],
  elsewhere: (host: Host) => string | null,
): Desired {
  const declared = head.hosts.map((host): DesiredHost => {
    const before = pairs.get(host.name) ?? null;
    return { host, leaving: false, before, movedAcross: before === null ? elsewhere(host) : null };
  });
  const hostAt = new Map(leaving.length === 0 ? [] : head.hosts.map((host) => [projectOf(host), host.name]));
  const removed = leaving.map((host): DesiredHost => {
    const addressTakenBy = hostAt.get(projectOf(host));
    return {
      host,
      leaving: true,
      before: host,
      movedAcross: elsewhere(host),
      ...(addressTakenBy && { addressTakenBy }),
    };
  });
  return { cluster: head, base, hosts: [...declared, ...removed] };
}

/**
 * No host is contacted if the cluster is invalid or fleet-role is disabled in both commits. Removed hosts are contacted
 * only if fleet-role is enabled in both.
 */
export function hostsToContact({ cluster, base, hosts }: Desired): readonly DesiredHost[] {
  const [wasOn, isOn] = [base?.isEnabled === true, cluster.isEnabled === true];
  if (!cluster.valid || !(wasOn || isOn)) return [];
  return hosts.filter(({ leaving, listedAt }) => !leaving || (isOn && (wasOn || listedAt !== undefined)));
}

/** The observation of a deleted host whose address another host has taken; null for any other host. */
export function withoutAddress({ addressTakenBy }: DesiredHost): Unreachable | null {
  return addressTakenBy === undefined
    ? null
    : { kind: 'unreachable', message: `${addressTakenBy} has its address now.` };
}
