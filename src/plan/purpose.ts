import type { Change, ChangeKind } from '../fleet/diff/change.js';
import { hostsOf, startsService, stopsService } from '../operations/step-properties.js';
import { absenceOf } from '../state/absence.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import type { MaintenanceRequest } from '../state/maintenance-request.js';
import { quorumOf } from '../state/members.js';
import { runOf } from '../state/run.js';
import { computeOutcome, type Outcome } from './maintenance/outcome.js';
import { observedRole } from './observed-changes.js';
import type { PlannedStep } from './planned-step.js';

// What a plan is for. Its steps alone do not show that: the same two steps start a server in an outage, in an adoption
// and at the end of a promotion. A purpose is a list of goals, because one run can have several.
//
// For example, an apply that continues a cancelled move on Compose has two: `demote` n3, resumed, and `roll-out` n1 and n2.

export type Goal = ApplyGoal | MaintenanceGoal | TakeOutGoal | RecoveryGoal | PurgeGoal;

interface GoalOf<K extends string> {
  readonly kind: K;
  /** Inventory names. Empty if the goal concerns the whole cluster. */
  readonly hosts: readonly string[];
  /** An earlier run began this, and did not finish. */
  readonly isResumed?: boolean;
  /** The hosts are lost, so a demotion only removes their members. */
  readonly isLost?: boolean;
}

const ROLE_GOALS = ['promote', 'demote', 'add-server', 'add-agent', 'remove', 'rejoin'] as const;

export type HostGoalKind =
  | (typeof ROLE_GOALS)[number]
  | 'repair'
  | 'verify'
  | 'update-guards'
  | 'update-join-url'
  | 'update-connection';

export type ApplyGoal = GoalOf<HostGoalKind | 'restore-quorum' | 'adopt' | 'stop-managing' | 'roll-out' | 'roll-back'>;

export interface MaintenanceGoal extends GoalOf<'restart' | 'upgrade' | 'abandon-maintenance'> {
  readonly request: MaintenanceRequest;
  /** The k3s releases of an upgrade. */
  readonly versions: readonly string[];
  readonly outcome: Outcome;
}

export interface TakeOutGoal extends GoalOf<'drain' | 'uncordon'> {
  readonly node: string;
  readonly wasTakenOut: boolean;
  /** The further server failures that etcd tolerates while the host is off; null for an agent, negative for an outage. */
  readonly tolerance: number | null;
}

export interface RecoveryGoal extends GoalOf<'recover' | 'abandon-recovery'> {
  readonly snapshot: string | null;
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

/** `facts` is the state before the first of `steps`. Any run but an apply, a rejoin or a drift check has one goal. */
export function computePurpose(
  facts: Facts,
  changes: readonly Change[],
  steps: readonly PlannedStep[],
): readonly Goal[] {
  const { desired, observed } = facts.state;
  // Without a base commit or an observation, nothing is known to change.
  if (!desired.cluster.valid || (desired.base === null && !observed.isLive)) return [];
  const run = runOf(facts.state);
  if (run.kind === 'maintenance') {
    const { request } = run;
    const kind = request.abandons ? 'abandon-maintenance' : request.mode;
    const versions = [...new Set(steps.flatMap((step) => ('version' in step && step.version) || []))];
    const isResumed = !request.abandons && facts.members.record?.maintenance !== undefined;
    return [
      {
        kind,
        hosts: hostsOf(steps, [stopsService]),
        isResumed,
        request,
        versions,
        outcome: computeOutcome(facts, steps),
      },
    ];
  }
  if (run.kind === 'drain' || run.kind === 'uncordon') {
    const { length } = facts.members.voters;
    const { name = '', desiredRole, isTakenOut = false, host } = facts.host(run.host ?? '') ?? {};
    const tolerance = desiredRole === 'server' ? length - 1 - quorumOf(length) : null;
    return [{ kind: run.kind, hosts: [name], node: host?.nodeName ?? name, wasTakenOut: isTakenOut, tolerance }];
  }
  if (run.kind === 'recovery') {
    const { abandons, snapshot } = run.request;
    const isResumed = !abandons && steps.length > 0 && !steps.some(({ action }) => action === 'reset-cluster');
    const hosts = [facts.state.intent.host ?? ''];
    return [{ kind: abandons ? 'abandon-recovery' : 'recover', hosts, isResumed, snapshot }];
  }
  if (run.kind === 'disable') return steps.length > 0 ? [{ kind: 'stop-managing', hosts: [] }] : declaredGoals(changes);
  const restoring = goalOn(
    'restore-quorum',
    steps.filter((step) => 'restoresApi' in step),
  );
  const later = steps.slice(steps.findLastIndex((step) => 'restoresApi' in step) + 1);
  // In an outage, the other goals are unknown because the cluster's record cannot be read.
  if (restoring.length > 0 && later.length === 0) return restoring;
  return [
    ...restoring,
    ...convergenceGoals(
      facts,
      changes,
      later.filter(({ isRollback }) => !isRollback),
    ),
    // A node that was only drained has no change to roll back.
    ...goalOn(
      'roll-back',
      later.filter(({ isRollback, action }) => isRollback && action !== 'uncordon'),
    ),
  ];
}

/** The goals of an edit, whatever the hosts run. */
export function declaredGoals(changes: readonly Change[]): readonly ApplyGoal[] {
  if (changes.some(({ kind }) => kind === 'controller-off')) return [{ kind: 'stop-managing', hosts: [] }];
  const adoption = changes.some(({ kind }) => kind === 'controller-on') ? [ADOPTION] : [];
  return withoutIncidental([...adoption, ...merge(changes.flatMap(declaredGoal))]);
}

const ADOPTION: ApplyGoal = { kind: 'adopt', hosts: [] };

function convergenceGoals(
  facts: Facts,
  changes: readonly Change[],
  steps: readonly PlannedStep[],
): readonly ApplyGoal[] {
  const adoption = adoptionOf(facts, changes, steps);
  const rollout = goalOn(
    'roll-out',
    steps.filter((step) => 'isRollout' in step),
  );
  const rolled = new Set(rollout.flatMap(({ hosts }) => hosts));
  const byHost = Map.groupBy(steps, ({ host }) => host);
  const ofHosts = changes
    .flatMap((change) => observedGoal(facts, change, byHost.get(change.host) ?? []))
    // What an adoption or a rollout has yet to install is not drift.
    .filter(({ kind, hosts }) => kind !== 'repair' || !(adoption.length > 0 || hosts.some((name) => rolled.has(name))));
  const goals = withoutIncidental([...adoption, ...merge(ofHosts), ...rollout]);
  return goals.length > 0 ? goals : goalOn(upkeepOf(steps), steps);
}

function adoptionOf(facts: Facts, changes: readonly Change[], steps: readonly PlannedStep[]): readonly ApplyGoal[] {
  const { members, state, hosts } = facts;
  if (!state.observed.isLive) return changes.some(({ kind }) => kind === 'controller-on') ? [ADOPTION] : [];
  // A record that could not be read may well exist.
  const isRecordRead = members.apiServers.some(({ name }) => state.observed.servers.get(name)?.record.kind === 'known');
  // A slow API leaves the plan without steps, although the adoption is still to come.
  const hasWork = steps.length > 0 || hosts.some((host) => host.unknownReadiness !== null);
  if (facts.isAdopted || !isRecordRead || !hasWork || runOf(state).kind === 'rejoin') return [];
  // An adoption is recorded only once the guards are active, which in a container takes a rollout.
  const isResumed = hosts.every(({ current }) => current === null || (current.hasGuards && current.roleFile !== null));
  return [{ ...ADOPTION, isResumed }];
}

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

function declaredGoal(change: Change): readonly ApplyGoal[] {
  const kind = change.kind === 'added' && change.role.to === 'server' ? 'add-server' : GOAL_OF_CHANGE[change.kind];
  return kind === null ? [] : [{ kind, hosts: [change.host] }];
}

function observedGoal(facts: Facts, change: Change, steps: readonly PlannedStep[]): readonly ApplyGoal[] {
  const { desired, observed } = facts.state;
  const host = facts.host(change.host);
  // A lost server that returns during the run is demoted after all.
  const isStarted = (): boolean => steps.some((step) => step.host === change.host && step.action === 'start-service');
  if (change.kind === 'demotion' && host?.isMember && absenceOf(facts, host)?.reason === 'lost' && !isStarted())
    return [{ kind: 'demote', hosts: [host.name], isLost: true }];
  if (host == null || !observed.isLive) return declaredGoal(change);
  const kind = change.kind === 'added' && desired.base === null ? kindWithoutBase(facts, host, steps) : change.kind;
  if (kind === null) return [];
  const hasLeftEtcd = kind === 'demotion' && host.member === 'none';
  const hasBegun = hasLeftEtcd || host.hasFenceFile || host.runningRole === host.desiredRole;
  const isResumed = hasBegun && ['promotion', 'demotion', 'removed'].includes(kind);
  return declaredGoal({ ...change, kind }).map((goal) => ({ ...goal, isResumed }));
}

/** Without a base commit, every host counts as added, although most are nodes already. */
function kindWithoutBase({ members }: Facts, host: HostFacts, steps: readonly PlannedStep[]): ChangeKind | null {
  if (members.nodes !== null) {
    const role = observedRole(host) ?? host.desiredRole;
    if (role !== host.desiredRole) return role === 'agent' ? 'promotion' : 'demotion';
    if (host.node === null && steps.some(startsService)) return 'added';
  }
  return steps.length > 0 && !host.needsRejoin ? 'repaired' : null;
}

/** The goal of steps that no change explains. */
function upkeepOf(steps: readonly PlannedStep[]): HostGoalKind {
  const areAll = (...actions: readonly PlannedStep['action'][]): boolean =>
    steps.every(({ action }) => actions.includes(action));
  if (areAll('install-guards')) return 'update-guards';
  if (areAll('write-join-url')) return 'update-join-url';
  return areAll('await-ready', 'settle', 'await-workloads') ? 'verify' : 'repair';
}

/** Join URLs and connection settings follow most edits, so they are goals only where there is no other. */
function withoutIncidental(goals: readonly ApplyGoal[]): readonly ApplyGoal[] {
  const main = goals.filter(({ kind }) => kind !== 'update-join-url' && kind !== 'update-connection');
  return main.some(({ kind }) => kind !== 'roll-out') ? main : goals;
}

function goalOn(kind: ApplyGoal['kind'], steps: readonly PlannedStep[]): readonly ApplyGoal[] {
  return merge(steps.map(({ host }) => ({ kind, hosts: [host] })));
}

/** Combines the goals that differ only in their hosts. */
function merge(goals: readonly ApplyGoal[]): readonly ApplyGoal[] {
  return [
    ...Map.groupBy(goals, ({ kind, isResumed = false, isLost }) => `${kind} ${isResumed} ${isLost}`).values(),
  ].map((group) => ({
    ...(group[0] as ApplyGoal),
    hosts: [...new Set(group.flatMap(({ hosts }) => hosts))],
  }));
}
