import type { Change, ChangeKind } from '#core/fleet/diff/change.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Outcome } from '../restart/maintenance/outcome.js';

// A plan's purpose is a list of goals, such as "promote n4" and "demote n3", from which the reports word their
// summaries. This file defines the goals, and derives those of an edit alone. `computePurpose` derives those of a run.

export type Goal = ApplyGoal | MaintenanceGoal | TakeOutGoal | RecoveryGoal | PurgeGoal;

interface GoalOf<K extends string> {
  readonly kind: K;
  /** Inventory names. Empty if the goal concerns the whole cluster. */
  readonly hosts: readonly string[];
  /** An earlier run began this, and did not finish. */
  readonly isResumed?: boolean;
  /** Set on the demotion of lost hosts, which only removes their etcd members. */
  readonly isLost?: boolean;
  /** Set on a repair that replaces a release on which k3s does not come up: the release that it installs. */
  readonly release?: string | undefined;
}

const ROLE_GOALS = ['promote', 'demote', 'add-server', 'add-agent', 'remove', 'rejoin'] as const;

export type HostGoalKind =
  (typeof ROLE_GOALS)[number] | 'repair' | 'verify' | 'update-guards' | 'update-join-url' | 'update-connection';

export type ApplyGoal = GoalOf<HostGoalKind | 'restore-quorum' | 'adopt' | 'stop-managing' | 'roll-out' | 'roll-back'>;

export interface MaintenanceGoal extends GoalOf<'restart' | 'upgrade' | 'abandon-maintenance'> {
  readonly request: MaintenanceRequest;
  /** The k3s releases of an upgrade. */
  readonly versions: readonly string[];
  /** The releases that its hosts run beforehand. */
  readonly previousVersions: readonly string[];
  /** The releases of an unfinished upgrade, if the inventory no longer declares them. */
  readonly replacedTarget: string | null;
  /** False offline, where the etcd leader is unknown. It goes after the other servers. */
  readonly isOrdered: boolean;
  readonly outcome: Outcome;
}

export interface TakeOutGoal extends GoalOf<'drain' | 'uncordon'> {
  /** The name of the host's Node. */
  readonly node: string;
  /** The node was taken out before this run. */
  readonly wasTakenOut: boolean;
  /**
   * The further server failures that etcd tolerates while the host is off; null for an agent, negative for an outage.
   */
  readonly tolerance: number | null;
}

export interface RecoveryGoal extends GoalOf<'recover' | 'abandon-recovery'> {
  /** The snapshot to restore; null if the survivor's own datastore is used. */
  readonly snapshot: string | null;
  /** The recovery is abandoned too late to undo its reset. */
  readonly keepsReset: boolean;
}

export type PurgeGoal = GoalOf<'purge-keys'>;

export function hasGoal(
  { purpose }: { readonly purpose: readonly Goal[] },
  ...kinds: readonly Goal['kind'][]
): boolean {
  return purpose.some(({ kind }) => kinds.includes(kind));
}

export function changesRoles({ kind }: Goal): boolean {
  return ROLE_GOALS.some((each) => each === kind);
}

/** The goals of an edit, whatever the hosts run. */
export function declaredGoals(changes: readonly Change[]): readonly ApplyGoal[] {
  if (changes.some(({ kind }) => kind === 'controller-off')) return [{ kind: 'stop-managing', hosts: [] }];
  const adoption = changes.some(({ kind }) => kind === 'controller-on') ? [ADOPTION] : [];
  return withoutIncidentalGoals([...adoption, ...mergeGoals(changes.flatMap(declaredGoal))]);
}

export const ADOPTION: ApplyGoal = { kind: 'adopt', hosts: [] };

const GOAL_OF_CHANGE: Readonly<Record<ChangeKind, HostGoalKind | null>> = {
  promotion: 'promote',
  demotion: 'demote',
  added: 'add-agent',
  removed: 'remove',
  rejoin: 'rejoin',
  repaired: 'repair',
  'join-url': 'update-join-url',
  connection: 'update-connection',
  renamed: null,
  'controller-on': null,
  'controller-off': null,
};

export function declaredGoal(change: Change): readonly ApplyGoal[] {
  const kind = change.kind === 'added' && change.role.to === 'server' ? 'add-server' : GOAL_OF_CHANGE[change.kind];
  return kind === null ? [] : [{ kind, hosts: [change.host] }];
}

/** Most edits change join URLs or connection settings too. Those are goals only if there is no other but a rollout. */
export function withoutIncidentalGoals(goals: readonly ApplyGoal[]): readonly ApplyGoal[] {
  const main = goals.filter(({ kind }) => kind !== 'update-join-url' && kind !== 'update-connection');
  return main.some(({ kind }) => kind !== 'roll-out') ? main : goals;
}

/** Combines the goals that differ only in their hosts. */
export function mergeGoals(goals: readonly ApplyGoal[]): readonly ApplyGoal[] {
  const groups = Map.groupBy(goals, ({ kind, isResumed = false, isLost, release }) =>
    [kind, isResumed, isLost, release].join(),
  );
  return [...groups.values()].map((group) => {
    const hosts = new Set(group.flatMap((goal) => goal.hosts));
    return { ...(group[0] as ApplyGoal), hosts: [...hosts] };
  });
}
