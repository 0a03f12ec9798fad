import type { Pairs } from '../fleet/diff/causes.js';
import type { Cluster, Host, Role } from '../fleet/fleet.js';
import type { Observation } from './observation.js';

export type Mode = 'plan' | 'apply' | 'rejoin' | 'drift' | 'explain';

/** A host as the plan wants it: declared at the head, or leaving (declared at the base only). */
export interface DesiredHost {
  readonly host: Host;
  /** The host left the inventory; `host` is as the base declares it, its connection included. */
  readonly leaving: boolean;
  /** The same host at the base; null for an added host, and without a base. */
  readonly before: Host | null;
  /** The same machine is in another cluster of the other commit: the name of that cluster. */
  readonly movedAcross: string | null;
}

/** What one cluster should become. */
export interface Desired {
  readonly cluster: Cluster;
  /** The cluster at the base; null without a usable base. */
  readonly base: Cluster | null;
  /** The head's hosts in inventory order, then the leaving ones. */
  readonly hosts: readonly DesiredHost[];
}

/** What the run was asked to do, beside what the inventory says. */
export interface Intent {
  readonly mode: Mode;
  /** Inventory name: the host of a rejoin. */
  readonly host: string | null;
  /** Bring the guards into force on every server now, one restart after the other. */
  readonly rollout: boolean;
  /** Also restart agents whose guards are not active. */
  readonly rolloutAgents?: boolean;
  /** Never install guards. */
  readonly skipGuards?: boolean;
  /** When set, only the role and membership changes that it includes are allowed. */
  readonly review?: Review;
  readonly drain: 'wait' | 'evict' | 'none';
  /** A server that cannot be reached may be taken out of the cluster. */
  readonly forceUnreachable: boolean;
  /** A head behind the record may be applied. */
  readonly allowRollback: boolean;
  /** The commit that this run applies, and its repository. */
  readonly head: string;
  readonly repository: string;
  /** How the head stands to the last complete apply. */
  readonly relation: Relation;
  /** The node that this run itself sits on; null: on none of the cluster, or not known. */
  readonly runsOn: string | null;
}

/** The role and membership changes that a pull request's plan showed. */
export interface Review {
  includes(cluster: string, host: string, role: Role | 'nobody'): boolean;
  /** A sentence that says why any other change counts as unreviewed. */
  readonly reason: string;
}

/** `none`: there is no record. `unknown`: the ancestry could not be found out. */
export type Relation = 'none' | 'forward' | 'same' | 'behind' | 'diverged' | 'unknown';

/** Everything that a plan is made of. */
export interface ClusterState {
  readonly desired: Desired;
  readonly observed: Observation;
  readonly intent: Intent;
}

/** Puts head and base of one cluster together. `elsewhere` maps a machine to the other cluster that claims it. */
export function desiredState(
  head: Cluster,
  base: Cluster | null,
  pairs: Pairs,
  leaving: readonly Host[],
  elsewhere: (host: Host) => string | null,
): Desired {
  const stays = head.hosts.map((host): DesiredHost => {
    const before = pairs.get(host.name) ?? null;
    return { host, leaving: false, before, movedAcross: before === null ? elsewhere(host) : null };
  });
  const goes = leaving.map(
    (host): DesiredHost => ({ host, leaving: true, before: host, movedAcross: elsewhere(host) }),
  );
  return { cluster: head, base, hosts: [...stays, ...goes] };
}

/**
 * The hosts that a run has business with: none of an invalid cluster, none while the controller is off at both ends, and
 * hosts that left only where it stays on.
 */
export function hostsToContact({ cluster, base, hosts }: Desired): readonly DesiredHost[] {
  const [wasOn, isOn] = [base?.controller === true, cluster.controller === true];
  if (!cluster.valid || !(wasOn || isOn)) return [];
  return hosts.filter(({ leaving }) => !leaving || (wasOn && isOn));
}
