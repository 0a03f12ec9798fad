import { causeAtHost } from '../fleet/diff/causes.js';
import type { Change } from '../fleet/diff/change.js';
import { notesOf } from './notes.js';
import type { Observation } from './observation.js';
import { assumeBase } from './offline.js';
import { type ClusterPlan, type PlannedStep, planSteps } from './plan.js';
import type { PlanInput } from './plan-inputs.js';
import type { Intent } from './state.js';

/** Plans one cluster. If `observed` is null, the plan is offline and assumes that the hosts match the base commit. */
export function makePlan(input: PlanInput, intent: Intent, observed: Observation | null): ClusterPlan {
  const { desired, baseCommit: base } = input;
  // A preview is planned as enabled, but reports the declared setting.
  const cluster = input.preview ? { ...desired.cluster, controller: false } : desired.cluster;
  if (!cluster.valid)
    return { cluster, preview: false, base, changes: [], steps: [], refusals: [], notes: input.notes };
  const state = { desired, intent, observed: observed ?? assumeBase(desired) };
  // Without a base commit or an observation, the current state is unknown.
  const isStateUnknown = observed === null && desired.base === null;
  const { steps, refused } = isStateUnknown ? { steps: [], refused: [] } : planSteps(state);
  return {
    cluster,
    preview: input.preview && steps.length > 0,
    base,
    changes: [...input.changes, ...rejoinOf(input, intent), ...(observed === null ? [] : repairsOf(input, steps))],
    steps,
    refusals: refused,
    notes: [...input.notes, ...notesOf(state)],
  };
}

function changeWithoutEdit(input: PlanInput, name: string, kind: Change['kind'], reason: string): readonly Change[] {
  const host = input.desired.hosts.find((entry) => entry.host.name === name)?.host;
  if (host === undefined) return [];
  const same = { role: { from: host.role, to: host.role }, joinUrl: { from: host.joinUrl, to: host.joinUrl } };
  return [{ host: name, kind, cause: causeAtHost(host, reason), ...same }];
}

function rejoinOf(input: PlanInput, { mode, host }: Intent): readonly Change[] {
  return mode === 'rejoin' && host !== null ? changeWithoutEdit(input, host, 'rejoin', 'a rejoin was requested') : [];
}

/** Changes for hosts that have steps although their inventory entries did not change. */
function repairsOf(input: PlanInput, steps: readonly PlannedStep[]): readonly Change[] {
  const changed = new Set(input.changes.map(({ host }) => host));
  const affected = new Set(steps.filter(({ action }) => action !== 'snapshot').map(({ host }) => host));
  return [...affected]
    .filter((name) => !changed.has(name))
    .flatMap((name) => changeWithoutEdit(input, name, 'repaired', 'the host has drifted from the inventory'));
}
