import type { Note } from '../../operations/refusal.js';
import { MANUAL } from '../../operations/remedy.js';
import { type ClusterPlan, hasBegunSteps } from '../plan.js';
import { joinImpacts } from './impact.js';
import { isAboutVersions } from './running-versions.js';

/**
 * The one plan that reports show for an apply and the upgrade that ends it. An apply succeeds without the agents that
 * it cannot work with, so here they get notes, where `fleet-role upgrade` ends with a refusal.
 */
export function joinPlans(apply: ClusterPlan, planned: ClusterPlan | null): ClusterPlan {
  if (planned === null) return apply;
  const upgrade = { ...planned, refusals: planned.refusals.filter(({ defers }) => !defers) };
  const notes = joinNotes(apply, planned);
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
  const hasStopped = hasBegunSteps(upgrade) && !upgrade.refusals.some(({ defers }) => defers);
  const all = [
    ...apply.notes.filter((note) => !isProgress(note)),
    ...upgrade.notes.filter((note) => hasStopped || !isProgress(note)),
  ];
  const distinct = [...new Map(all.map((note) => [`${note.code} ${note.message}`, note])).values()];
  // The note on an agent that does not answer says when it is upgraded.
  const skipped = new Set(distinct.flatMap(({ code, hosts }) => (code === 'unreachable' ? hosts : [])));
  const deferrals = upgrade.refusals.filter(({ defers, hosts }) => defers && !hosts.every((name) => skipped.has(name)));
  return [
    ...distinct,
    ...deferrals.map(
      ({ message, hosts, remedy = MANUAL }): Note => ({ code: 'maintenance-pending', message, hosts, remedy }),
    ),
  ];
}
