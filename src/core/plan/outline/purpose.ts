import type { Change, ChangeKind } from '#core/fleet/diff/change.js';
import { listHostsOfSelectedSteps, startsService, stopsService } from '#core/operations/step-properties.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import { quorumOf } from '#core/state/etcd/members.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isGivenUp } from '#core/state/lost-hosts/absence.js';
import type { RecoveryRequest } from '#core/state/recovery/request.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { runOf } from '#core/state/run-kind.js';
import type { PlannedStep } from '../planned-step.js';
import { mayHaveStarted } from '../recovery/abandon.js';
import { retargetsRecord } from '../restart/maintenance/match-record.js';
import { computeOutcome } from '../restart/maintenance/outcome.js';
import {
  ADOPTION,
  type ApplyGoal,
  declaredGoal,
  declaredGoals,
  type Goal,
  type HostGoalKind,
  type MaintenanceGoal,
  mergeGoals,
  type RecoveryGoal,
  type TakeOutGoal,
  withoutIncidentalGoals,
} from './goals.js';
import { observedRole } from './observed-changes.js';

// Works out what a plan is for. Its steps alone do not show that: the same two steps start a server in an outage, in an
// adoption and at the end of a promotion. An apply, a rejoin and a drift check can have several goals, and any other
// run has one.
//
// For example, an apply that continues a cancelled move on Compose has two: `demote` n3, resumed, and `roll-out` n1 and
// n2.

/** `facts` is the state before the first of `steps`. */
export function computePurpose(
  facts: Facts,
  changes: readonly Change[],
  steps: readonly PlannedStep[],
): readonly Goal[] {
  const { desired, observed } = facts.state;
  // Without a base commit or an observation, nothing is known to change.
  if (!desired.cluster.valid || (desired.base === null && !observed.isLive)) return [];
  const run = runOf(facts.state);
  switch (run.kind) {
    case 'maintenance':
      return [maintenanceGoal(facts, run.request, steps)];
    case 'drain':
    case 'uncordon':
      return [takeOutGoal(facts, run.kind, run.host)];
    case 'recovery':
      return [recoveryGoal(facts, run.request, steps)];
    case 'disable':
      return steps.length > 0 ? [{ kind: 'stop-managing', hosts: [] }] : declaredGoals(changes);
    default:
      return applyGoals(facts, changes, steps);
  }
}

function maintenanceGoal(facts: Facts, request: MaintenanceRequest, steps: readonly PlannedStep[]): MaintenanceGoal {
  const versions = steps.flatMap((step) =>
    'version' in step && step.version && !step.isRollback ? [step.version] : [],
  );
  const hosts = listHostsOfSelectedSteps(steps, [stopsService]);
  const record = currentMaintenance(facts);
  return {
    kind: request.abandons ? 'abandon-maintenance' : request.mode,
    hosts,
    isResumed: !request.abandons && facts.members.record?.maintenance !== undefined,
    request,
    versions: [...new Set(versions)],
    previousVersions: [...new Set(hosts.flatMap((name) => facts.host(name)?.node?.version ?? []))],
    replacedTarget: record !== null && retargetsRecord(facts, request, record) ? record.target : null,
    isOrdered: facts.state.observed.isLive,
    outcome: computeOutcome(facts, steps),
  };
}

function takeOutGoal(facts: Facts, kind: TakeOutGoal['kind'], hostName: string | null): TakeOutGoal {
  const host = facts.host(hostName ?? '');
  const name = host?.name ?? '';
  const voters = facts.members.voters.length;
  return {
    kind,
    hosts: [name],
    node: host?.host.nodeName ?? name,
    wasTakenOut: host?.isTakenOut ?? false,
    tolerance: host?.desiredRole === 'server' ? voters - 1 - quorumOf(voters) : null,
  };
}

function recoveryGoal(facts: Facts, request: RecoveryRequest, steps: readonly PlannedStep[]): RecoveryGoal {
  const { abandons, snapshot } = request;
  const isResumed = !abandons && steps.length > 0 && !steps.some(({ action }) => action === 'reset-cluster');
  return {
    kind: abandons ? 'abandon-recovery' : 'recover',
    hosts: [facts.state.intent.host ?? ''],
    isResumed,
    snapshot,
    keepsReset: abandons && facts.members.recoveries.pending.some((marker) => mayHaveStarted(facts, marker)),
  };
}

/** An apply first restores quorum if it has to, then makes its changes, and rolls them back if one fails. */
function applyGoals(facts: Facts, changes: readonly Change[], steps: readonly PlannedStep[]): readonly ApplyGoal[] {
  const restoresQuorum = (step: PlannedStep): boolean => 'restoresApi' in step;
  const restoring = goalOfSteps('restore-quorum', steps.filter(restoresQuorum));
  const laterSteps = steps.slice(steps.findLastIndex(restoresQuorum) + 1);
  // In an outage, the other goals are unknown because the cluster's record cannot be read.
  if (restoring.length > 0 && laterSteps.length === 0) return restoring;
  const forward = laterSteps.filter(({ isRollback }) => !isRollback);
  // A node that was only drained has no change to roll back, so an uncordon alone does not count.
  const rollback = laterSteps.filter(({ isRollback, action }) => isRollback && action !== 'uncordon');
  return [...restoring, ...forwardGoals(facts, changes, forward), ...goalOfSteps('roll-back', rollback)];
}

/** The adoption, the changes of single hosts, and the rollout. */
function forwardGoals(facts: Facts, changes: readonly Change[], steps: readonly PlannedStep[]): readonly ApplyGoal[] {
  const adoption = adoptionGoal(facts, changes, steps);
  const rolloutSteps = steps.filter((step) => 'isRollout' in step);
  const rollout = goalOfSteps('roll-out', rolloutSteps);
  const rolledOut = new Set(rolloutSteps.map(({ host }) => host));
  // What an adoption or a rollout has yet to install is not drift, so it does not count as a repair.
  const isInstallation = ({ kind, hosts }: ApplyGoal): boolean =>
    kind === 'repair' && (adoption.length > 0 || hosts.some((name) => rolledOut.has(name)));
  const stepsByHost = Map.groupBy(steps, ({ host }) => host);
  const hostGoals = changes
    .flatMap((change) => observedGoal(facts, change, stepsByHost.get(change.host) ?? []))
    .filter((goal) => !isInstallation(goal));
  const goals = withoutIncidentalGoals([...adoption, ...mergeGoals(hostGoals), ...rollout]);
  return goals.length > 0 ? goals : goalOfSteps(classifyUpkeep(steps), steps);
}

function adoptionGoal(facts: Facts, changes: readonly Change[], steps: readonly PlannedStep[]): readonly ApplyGoal[] {
  const { state, hosts } = facts;
  if (!state.observed.isLive) return changes.some(({ kind }) => kind === 'controller-on') ? [ADOPTION] : [];
  if (!facts.isKnownUnadopted || runOf(state).kind === 'rejoin') return [];
  // A slow API leaves the plan without steps, although the adoption is still to come.
  const hasWork = steps.length > 0 || hosts.some((host) => host.unknownReadiness !== null);
  if (!hasWork) return [];
  // An adoption is recorded only once the guards are active, which in a container takes a rollout. An earlier run may
  // therefore have written all the files already.
  const isResumed = hosts.every(({ current, hasRoleFile }) => current === null || (current.hasGuards && hasRoleFile));
  return [{ ...ADOPTION, isResumed }];
}

/** The goal of one change, given the state of its host. `steps` are those on that host. */
function observedGoal(facts: Facts, change: Change, steps: readonly PlannedStep[]): readonly ApplyGoal[] {
  const { desired, observed } = facts.state;
  const host = facts.host(change.host);
  if (host === undefined) return declaredGoal(change);
  const demotesLostServer = host.desiredRole === 'agent' && host.isMember && isGivenUp(facts, host);
  // A lost server that returns during the run is started as an agent, so its demotion is an ordinary one after all.
  if (demotesLostServer && !steps.some(({ action }) => action === 'start-service')) {
    return [{ kind: 'demote', hosts: [host.name], isLost: true }];
  }
  if (!observed.isLive) return declaredGoal(change);

  const kind = change.kind === 'added' && desired.base === null ? kindWithoutBase(facts, host, steps) : change.kind;
  if (kind === null) return [];
  const hasLeftEtcd = kind === 'demotion' && host.member === 'none';
  const hasBegun = hasLeftEtcd || host.hasFenceFile || host.runningRole === host.desiredRole;
  const isResumed = hasBegun && ['promotion', 'demotion', 'removed'].includes(kind);
  const release = steps.map(releaseOf).find(Boolean);
  return declaredGoal({ ...change, kind }).map((goal) => ({ ...goal, isResumed, release }));
}

/**
 * Without a base commit, every host counts as added, although most are nodes already. This finds what really changes.
 */
function kindWithoutBase({ members }: Facts, host: HostFacts, steps: readonly PlannedStep[]): ChangeKind | null {
  if (members.nodes !== null) {
    const role = observedRole(host) ?? host.desiredRole;
    if (role !== host.desiredRole) return role === 'agent' ? 'promotion' : 'demotion';
    if (host.node === null && steps.some(startsService)) return 'added';
  }
  return steps.length > 0 && !host.needsRejoin ? 'repaired' : null;
}

/** The goal of steps that no change explains. */
function classifyUpkeep(steps: readonly PlannedStep[]): HostGoalKind {
  const areAll = (...actions: readonly PlannedStep['action'][]): boolean =>
    steps.every(({ action }) => actions.includes(action));
  if (areAll('install-guards')) return 'update-guards';
  if (areAll('write-join-url')) return 'update-join-url';
  return areAll('await-ready', 'settle', 'await-workloads') ? 'verify' : 'repair';
}

/** One goal for the hosts of these steps, or none if there are no steps. */
function goalOfSteps(kind: ApplyGoal['kind'], steps: readonly PlannedStep[]): readonly ApplyGoal[] {
  const byHost = [...Map.groupBy(steps, ({ host }) => host)];
  return mergeGoals(byHost.map(([host, own]) => ({ kind, hosts: [host], release: own.map(releaseOf).find(Boolean) })));
}

function releaseOf(step: PlannedStep): string | undefined {
  return step.action === 'restart-service' && !step.isRollback ? step.version : undefined;
}
