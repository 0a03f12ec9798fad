import { causeAtHost } from '#core/fleet/diff/causes.js';
import type { Change } from '#core/fleet/diff/change.js';
import { withoutRolloutAdvice } from '#core/fleet/diff/playbook-effects.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Note, Refusal } from '#core/operations/refusal.js';
import { isSameRemedy } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import { NOT_RUN } from '#core/preflight/check.js';
import { checkClientEndpoints } from '#core/preflight/client-endpoints.js';
import { decideOutcomes } from '#core/preflight/evaluate.js';
import { Scope } from '#core/preflight/scope.js';
import type { ClusterState, Intent } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import type { Observation } from '#core/state/observed/observation.js';
import { rolloutScope } from '#core/state/restart/rollout.js';
import { isNodeOperation, rejoinTarget, runOf } from '#core/state/run-kind.js';
import { assumedDatastoreNotes } from './etcd/assumed-datastore.js';
import { endsOutage } from './etcd/restore-quorum.js';
import { assumeBase } from './inputs/offline-assumptions.js';
import type { PlanInput } from './inputs/plan-inputs.js';
import { withFixesOfRefusedApply } from './next-apply/plan-next-apply.js';
import { listPossibleRestarts } from './next-apply/possible-restarts.js';
import { isConverged } from './next-steps.js';
import { deletedKeysNotes, laterDeletionNotes, leftoverKeysNotes } from './notes/former-servers.js';
import { assumedJoinNotes } from './notes/join-urls.js';
import { lostHostNotes, skippedServerNotes } from './notes/lost-hosts.js';
import { pendingNotes } from './notes/pending-work.js';
import { provisioningNotes } from './notes/playbooks.js';
import { collectStateNotes } from './notes/state-notes.js';
import { computeImpact } from './outline/impact.js';
import { observedChanges } from './outline/observed-changes.js';
import { computePurpose } from './outline/purpose.js';
import { withRunningVersions } from './outline/running-versions.js';
import { type ClusterPlan, emptyPlan, findUnconfirmedHosts, unguardedServers } from './plan.js';
import type { PlannedStep } from './planned-step.js';
import { findFaultOfHost } from './restart/maintenance/go-back-advice.js';
import { maintenanceNotes } from './restart/maintenance/unfinished.js';
import { offlineRefusals } from './rules/offline.js';
import { planSteps } from './simulate-run.js';

/** Plans one cluster. If `observed` is null, the plan is offline and assumes that the hosts match the base commit. */
export function makePlan(input: PlanInput, intent: Intent, observed: Observation | null): ClusterPlan {
  const { desired, baseCommit: base } = input;
  // A preview is planned as enabled, but reports the declared setting.
  const cluster = input.preview ? { ...desired.cluster, isEnabled: false } : desired.cluster;
  if (!cluster.valid) return { ...emptyPlan(cluster), base, notes: input.notes };

  const isOffline = observed === null;
  const rollout = rolloutScope({ desired, intent });
  const state = startingState(input, intent, observed);
  const { steps, refused, end } = isOffline ? planOffline(state, input) : planObserved(state);
  const scope = new Scope(state, { steps, refusals: refused });
  const { facts } = scope;

  const notes = [...input.notes, ...collectNotes(state, facts, steps, new Facts(end))];
  const warnings = cluster.warnings
    .filter((each) => (isOffline ? !each.isLiveOnly : !each.isOfflineOnly))
    // The warning advises a restart, which is of no use to an operator who is running one.
    .filter(({ code }) => code !== 'setting-change' || COMMANDS[intent.mode].run === 'apply');
  const isNewlyPinned = cluster.hasExplicitGroups === true && desired.base !== null && !desired.base.hasExplicitGroups;
  const rejoinHost = isOffline ? undefined : facts.host(rejoinTarget(intent) ?? '');
  const { forgottenHosts = [] } = input;
  // The hosts stay on record until a run can record its commit.
  const forgets =
    forgottenHosts.length > 0 && !isNodeOperation(intent) && isConverged(end) && unguardedServers(end).length === 0;
  const adopts = !isOffline && runOf(state).kind === 'apply' && facts.isKnownUnadopted && !input.preview;
  const adoptionAwaits = adopts ? unguardedServers(end) : [];
  const refusals = endsOutage(facts, steps, refused) ? [] : withFixesOfRefusedApply(end, refused);
  // The operator has asked for something smaller than the apply that such a refusal advises.
  const advisesApply =
    (isNodeOperation(intent) || rejoinHost !== undefined) &&
    refusals.some(({ remedy }) => remedy?.actions.some(({ kind }) => kind === 'apply'));
  return {
    cluster: withRunningVersions(withoutRolloutAdvice({ ...cluster, warnings }, rollout), facts),
    preview: input.preview && steps.length > 0,
    mayAdopt: isOffline && isNewlyPinned && cluster.isEnabled === true,
    ...(rejoinHost?.isHealthyVoter && { healthyRejoinTarget: rejoinHost.name }),
    ...(adoptionAwaits.length > 0 && { adoptionAwaits }),
    ...(forgets && { forgottenHosts }),
    ...(!isOffline && steps.length === 0 && { unconfirmed: findUnconfirmedHosts(facts) }),
    ...(intent.rollout === 'none' && { postponesUpgrade: true }),
    base,
    ...buildPlanOutline(facts, listChanges(input, intent, scope, isOffline), steps),
    refusals,
    mayRestart: advisesApply && !isOffline ? listPossibleRestarts(end) : [],
    // A condition that refuses the run needs no note as well.
    notes: notes.filter((note) => !refused.some((refusal) => isSameCondition(note, refusal))),
    // One preflight check needs only the inventory. The caller runs the others, for a plan that has observed the hosts.
    preflight: isOffline ? { ran: false, results: decideOutcomes(scope, checkClientEndpoints(scope)) } : NOT_RUN,
  };
}

/** What the first round is planned from. */
export function startingState(
  { desired, recorded }: PlanInput,
  intent: Intent,
  observed: Observation | null,
): ClusterState {
  const rollsOut = rolloutScope({ desired, intent }) !== 'none';
  return { desired, intent, observed: observed ?? assumeBase(desired, rollsOut, recorded) };
}

/** An apply that is stopped for lack of a review still lists its steps, which the operator is asked to accept. */
function planObserved(state: ClusterState): ReturnType<typeof planSteps> {
  const planned = planSteps(state);
  const lacksReview = planned.steps.length === 0 && planned.refused.some(({ code }) => code === 'plan-differs');
  if (!lacksReview) return planned;
  const accepted = planSteps({ ...state, intent: { ...state.intent, review: undefined } });
  return { ...planned, steps: accepted.steps };
}

function planOffline(state: ClusterState, { recorded }: PlanInput): ReturnType<typeof planSteps> {
  const refused = offlineRefusals(state, recorded);
  // Without a base commit or an observation, the current state is unknown.
  const canPlan = state.desired.base !== null && refused.length === 0;
  return canPlan ? planSteps(state) : { steps: [], refused, end: state };
}

/** `atStart` and `atEnd` are the facts before and after the steps. */
function collectNotes(state: ClusterState, atStart: Facts, steps: readonly Step[], atEnd: Facts): readonly Note[] {
  return [
    ...lostHostNotes(atStart),
    ...assumedDatastoreNotes(state),
    ...assumedJoinNotes(atStart, steps),
    ...collectStateNotes(state, atEnd),
    // The steps of an offline plan may be what the note would advise, unless they cannot help.
    ...(state.observed.isLive || steps.length === 0 || findFaultOfHost(atStart) ? maintenanceNotes(atStart) : []),
    ...skippedServerNotes(atEnd),
    ...pendingNotes(atEnd),
    ...provisioningNotes(atStart),
    ...deletedKeysNotes(steps),
    ...laterDeletionNotes(atStart, steps),
    ...leftoverKeysNotes(atStart, steps),
  ];
}

function listChanges(input: PlanInput, intent: Intent, scope: Scope, isOffline: boolean): readonly Change[] {
  // A recovery, a restart, an upgrade, a drain and an uncordon apply no edit.
  if (intent.recovery !== undefined || isNodeOperation(intent)) return [];
  const declared = [...input.changes, ...rejoinAsChange(input, intent)];
  return isOffline ? declared : observedChanges(declared, scope);
}

function isSameCondition(note: Note, refusal: Refusal): boolean {
  // An agent that waits for a host without k3s has the advice on that host.
  if (note.code === 'not-provisioned' && note.hosts[0] === refusal.causedBy) return true;
  if (note.code !== refusal.code) return false;
  if (note.code === 'runs-on-node') return true;
  // A refusal that an unfinished upgrade causes has the advice of its note, and may add a reason of its own.
  if (note.code === 'maintenance-pending' && isSameRemedy(note.remedy, refusal.remedy)) return true;
  return note.message === refusal.message || (note.code === 'taken-out' && note.hosts[0] === refusal.causedBy);
}

/** The changes and steps, with the purpose and impact that they have in the state `start`. */
export function buildPlanOutline(
  start: Facts,
  changes: readonly Change[],
  steps: readonly PlannedStep[],
): Pick<ClusterPlan, 'purpose' | 'impact' | 'changes' | 'steps'> {
  return { purpose: computePurpose(start, changes, steps), impact: computeImpact(start, steps), changes, steps };
}

/** A rejoin has no edit, so it is reported as a change that keeps the host's role and join URL. */
function rejoinAsChange({ desired }: PlanInput, intent: Intent): readonly Change[] {
  const host = desired.hosts.find((entry) => entry.host.name === rejoinTarget(intent))?.host;
  if (host === undefined) return [];
  const same = { role: { from: host.role, to: host.role }, joinUrl: { from: host.joinUrl, to: host.joinUrl } };
  return [{ host: host.name, kind: 'rejoin', cause: causeAtHost(host, 'a rejoin was requested', null), ...same }];
}
