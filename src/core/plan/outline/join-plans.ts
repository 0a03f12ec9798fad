import type { Note } from '#core/operations/refusal.js';
import { type ClusterPlan, hasBegunSteps } from '../plan.js';
import { joinImpacts } from './impact.js';
import { isAboutVersions } from './running-versions.js';

/** The one plan that reports show for an apply and the upgrade that ends it. */
export function joinPlans(apply: ClusterPlan, upgrade: ClusterPlan | null): ClusterPlan {
  if (upgrade === null) return apply;
  const notes = joinNotes(apply, upgrade);
  const cluster = { ...apply.cluster, warnings: apply.cluster.warnings.filter((each) => !isAboutVersions(each)) };
  if (upgrade.steps.length === 0 && upgrade.refusals.length === 0) return { ...apply, cluster, notes };
  const offset = apply.steps.length;
  return {
    ...apply,
    cluster,
    health: upgrade.health,
    parts: { apply, upgrade },
    failedUpgrade: upgrade.failedUpgrade,
    purpose: [...apply.purpose, ...upgrade.purpose],
    impact: joinImpacts(apply.impact, upgrade.impact, offset),
    steps: [...apply.steps, ...upgrade.steps.map((step) => ({ ...step, number: offset + step.number }))],
    refusals: [...apply.refusals, ...upgrade.refusals],
    notes,
    preflight: {
      ...upgrade.preflight,
      ran: apply.preflight.ran || upgrade.preflight.ran,
      results: [...apply.preflight.results, ...upgrade.preflight.results],
    },
  };
}

function joinNotes(apply: ClusterPlan, upgrade: ClusterPlan): readonly Note[] {
  const isProgress = ({ code }: Note): boolean => code === 'maintenance-pending';
  // The apply's note on an unfinished upgrade predates the second run, whose own is needed only if that run has failed.
  const all = [
    ...apply.notes.filter((note) => !isProgress(note)),
    ...upgrade.notes.filter((note) => hasBegunSteps(upgrade) || !isProgress(note)),
  ];
  return [...new Map(all.map((note) => [`${note.code} ${note.message}`, note])).values()];
}
