// The plan that a run shows to the user: the steps that it has started, followed by those that remain.

import type { Note, Refusal } from '#core/operations/refusal.js';
import { withFixesOfRefusedApply } from '#core/plan/next-apply/plan-next-apply.js';
import { assessHealth } from '#core/plan/notes/after-failure.js';
import { isProvisioningNote, provisioningNotes } from '#core/plan/notes/playbooks.js';
import { staleWatchNotes } from '#core/plan/notes/sqlite-migration.js';
import { type ClusterPlan, withPreflight } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import { withFailedUpgrade } from '#core/plan/restart/maintenance/failed-upgrade.js';
import type { NodeUpgrade } from '#core/state/cluster-state.js';
import type { ClusterRun } from './cluster-run.js';
import type { StepChange } from './step-tracker.js';

/** Tells the command that the run has made progress. */
export function reportProgress(run: ClusterRun, change?: StepChange): void {
  run.options.progress(() => assemblePlan(run, run.steps.listAll(), []), change);
}

export function buildFinalPlan(run: ClusterRun, failedUpgrade: NodeUpgrade | null): ClusterPlan {
  const { view, outcome, givenUp } = run;
  // A host that has failed is not also reported as a refusal.
  const { failedHosts } = outcome;
  const isAboutFailedHosts = ({ hosts }: Refusal): boolean =>
    hosts.length > 0 && hosts.every((host) => failedHosts.includes(host));
  const refusals = outcome.refusals.filter((refusal) => !isAboutFailedHosts(refusal));
  const steps = run.steps.listAll(givenUp.omitFailedSteps(run.steps.started));
  const plan = assemblePlan(run, steps, withFixesOfRefusedApply(view.state, refusals));
  // The run that holds the lock has gone on since this one observed the cluster.
  const health = outcome.hasFailure('lock-unavailable') ? undefined : assessHealth(view.facts());
  if (failedUpgrade === null) return { ...plan, health };
  return withFailedUpgrade({ ...plan, health }, failedUpgrade, view.start.facts, view.facts(), run.backups.at(-1));
}

function assemblePlan(run: ClusterRun, steps: readonly PlannedStep[], refusals: readonly Refusal[]): ClusterPlan {
  const plan = { ...run.steps.remaining, ...run.view.computeOutline(steps), steps, refusals, notes: collectNotes(run) };
  return withPreflight(plan, run.preflight.latest);
}

/**
 * Two kinds of notes are not taken from the remaining plan. A demotion that is still planned may never happen, so the
 * run itself notes the keys that its demotions have left. The provisioning notes come from the starting point.
 */
function collectNotes({ steps, view, notes }: ClusterRun): readonly Note[] {
  const planned = steps.remaining.notes.filter((note) => note.code !== 'leftover-keys' && !isProvisioningNote(note));
  return [
    ...planned,
    ...provisioningNotes(view.start.facts),
    ...notes,
    ...staleWatchNotes(view.start.facts, steps.started),
  ];
}
