import { causeAtHost } from '../fleet/diff/causes.js';
import type { Change } from '../fleet/diff/change.js';
import { withoutRolloutAdvice } from '../fleet/diff/playbook-effects.js';
import type { Note, Refusal } from '../operations/refusal.js';
import { NOT_RUN } from '../preflight/check.js';
import { checkClientEndpoints } from '../preflight/clients.js';
import { evaluate } from '../preflight/evaluate.js';
import { Scope } from '../preflight/scope.js';
import { Facts } from '../state/facts.js';
import type { Observation } from '../state/observation.js';
import { rolloutOf } from '../state/rollout.js';
import { isMaintenance, rejoinTarget } from '../state/run.js';
import type { Intent } from '../state/state.js';
import { assumedDatastoreNotes } from './assumed-datastore.js';
import { computeImpact } from './impact.js';
import { assumedJoinNotes } from './join-url-notes.js';
import { lostHostNotes } from './lost-host-notes.js';
import { maintenanceNotes } from './maintenance/unfinished.js';
import { withObstaclesOfApply } from './next-apply.js';
import { demotionNotes, notesOf } from './notes.js';
import { observedChanges } from './observed-changes.js';
import { assumeBase, offlineRefusals } from './offline.js';
import { pendingNotes } from './pending-notes.js';
import { type ClusterPlan, emptyPlan, planSteps } from './plan.js';
import type { PlanInput } from './plan-inputs.js';
import type { PlannedStep } from './planned-step.js';
import { provisioningNotes } from './provisioning-notes.js';
import { endsOutage } from './restore-quorum.js';
import { computePurpose } from './run-purpose.js';
import { withRunningVersions } from './running-versions.js';
import { skippedServerNotes } from './skipped-server-notes.js';

/** Plans one cluster. If `observed` is null, the plan is offline and assumes that the hosts match the base commit. */
export function makePlan(input: PlanInput, intent: Intent, observed: Observation | null): ClusterPlan {
  const { desired, baseCommit: base } = input;
  // A preview is planned as enabled, but reports the declared setting.
  const cluster = input.preview ? { ...desired.cluster, isEnabled: false } : desired.cluster;
  if (!cluster.valid) return { ...emptyPlan(cluster), base, notes: input.notes };
  const rollout = rolloutOf({ desired, intent });
  const state = { desired, intent, observed: observed ?? assumeBase(desired, rollout !== 'none') };
  // Without a base commit or an observation, the current state is unknown.
  const isStateUnknown = observed === null && desired.base === null;
  const offline = observed === null ? offlineRefusals(state) : [];
  const { steps, refused, end } =
    isStateUnknown || offline.length > 0 ? { steps: [], refused: offline, end: state } : planSteps(state);
  const scope = new Scope(state, { steps, refusals: refused });
  const atEnd = new Facts(end);
  const notes = [
    ...input.notes,
    ...lostHostNotes(scope.facts),
    ...assumedDatastoreNotes(state),
    ...assumedJoinNotes(scope.facts, steps),
    ...notesOf(state),
    ...maintenanceNotes(scope.facts),
    ...skippedServerNotes(atEnd),
    ...pendingNotes(atEnd),
    ...provisioningNotes(scope.facts),
    ...demotionNotes(scope.facts, steps),
  ];
  const target = scope.facts.host(rejoinTarget(intent) ?? '');
  const isNewlyPinned = cluster.hasExplicitGroups === true && desired.base !== null && !desired.base.hasExplicitGroups;
  const declared = [...input.changes, ...rejoinOf(input, intent)];
  const changes =
    intent.recovery !== undefined || isMaintenance(intent)
      ? []
      : observed === null
        ? declared
        : observedChanges(declared, scope);
  const warnings = cluster.warnings.filter((each) => !(observed === null ? each.isLiveOnly : each.isOfflineOnly));
  return {
    cluster: withRunningVersions(withoutRolloutAdvice({ ...cluster, warnings }, rollout), scope.facts),
    preview: input.preview && steps.length > 0,
    mayAdopt: observed === null && isNewlyPinned && cluster.isEnabled === true,
    ...(observed !== null && target?.isHealthyVoter && { healthyRejoinTarget: target.name }),
    base,
    ...outlineOf(scope.facts, changes, steps),
    refusals: endsOutage(scope.facts, steps, refused) ? [] : withObstaclesOfApply(end, refused),
    // A condition that refuses the run needs no note as well.
    notes: notes.filter((note) => !refused.some((refusal) => isSameCondition(note, refusal))),
    preflight: observed === null ? { ran: false, results: evaluate(scope, checkClientEndpoints(scope)) } : NOT_RUN,
  };
}

function isSameCondition(note: Note, refusal: Refusal): boolean {
  if (note.code !== refusal.code) return false;
  return note.message === refusal.message || (note.code === 'taken-out' && note.hosts[0] === refusal.causedBy);
}

/** The changes and steps, with the purpose and impact that they have in the state `start`. */
export function outlineOf(
  start: Facts,
  changes: readonly Change[],
  steps: readonly PlannedStep[],
): Pick<ClusterPlan, 'purpose' | 'impact' | 'changes' | 'steps'> {
  return { purpose: computePurpose(start, changes, steps), impact: computeImpact(start, steps), changes, steps };
}

function rejoinOf({ desired }: PlanInput, intent: Intent): readonly Change[] {
  const host = desired.hosts.find((entry) => entry.host.name === rejoinTarget(intent))?.host;
  if (host === undefined) return [];
  const same = { role: { from: host.role, to: host.role }, joinUrl: { from: host.joinUrl, to: host.joinUrl } };
  return [{ host: host.name, kind: 'rejoin', cause: causeAtHost(host, 'a rejoin was requested', null), ...same }];
}
