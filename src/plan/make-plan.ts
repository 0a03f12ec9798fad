import { causeAtHost } from '../fleet/diff/causes.js';
import type { Change } from '../fleet/diff/change.js';
import { notesOf } from './notes.js';
import type { Observation } from './observation.js';
import { assumeBase } from './offline.js';
import { type ClusterPlan, type PlannedStep, planSteps } from './plan.js';
import type { PlanInput } from './plan-inputs.js';
import type { Intent } from './state.js';

/** The plan of one cluster. `observed` is null for a plan that contacts nobody: the fleet is taken to be as the base declares. */
export function makePlan(input: PlanInput, intent: Intent, observed: Observation | null): ClusterPlan {
  const { desired, baseCommit: base } = input;
  // What is shown of the cluster is what it declares.
  const cluster = input.preview ? { ...desired.cluster, controller: false } : desired.cluster;
  if (!cluster.valid)
    return { cluster, preview: false, base, changes: [], steps: [], refusals: [], notes: input.notes };
  const world = { desired, intent, observed: observed ?? assumeBase(desired) };
  // Without a base nobody knows what runs, unless somebody looks.
  const isBlind = observed === null && desired.base === null;
  const { steps, refused } = isBlind ? { steps: [], refused: [] } : planSteps(world);
  return {
    cluster,
    preview: input.preview && steps.length > 0,
    base,
    changes: [...input.changes, ...rejoinOf(input, intent), ...(observed === null ? [] : repairsOf(input, steps))],
    steps,
    refusals: refused,
    notes: [...input.notes, ...notesOf(world)],
  };
}

function unchanged(input: PlanInput, name: string, kind: Change['kind'], reason: string): readonly Change[] {
  const host = input.desired.hosts.find((entry) => entry.host.name === name)?.host;
  if (host === undefined) return [];
  const same = { role: { from: host.role, to: host.role }, joinUrl: { from: host.joinUrl, to: host.joinUrl } };
  return [{ host: name, kind, cause: causeAtHost(host, reason), ...same }];
}

function rejoinOf(input: PlanInput, { mode, host }: Intent): readonly Change[] {
  return mode === 'rejoin' && host !== null ? unchanged(input, host, 'rejoin', 'a fresh start was asked for') : [];
}

/** Hosts that need something although the inventory changed nothing for them. */
function repairsOf(input: PlanInput, steps: readonly PlannedStep[]): readonly Change[] {
  const changed = new Set(input.changes.map(({ host }) => host));
  const needing = new Set(steps.filter(({ action }) => action !== 'snapshot').map(({ host }) => host));
  return [...needing]
    .filter((name) => !changed.has(name))
    .flatMap((name) => unchanged(input, name, 'repaired', 'the host is not as declared'));
}
