import { driftNotes, rateDrift } from '../diagnosis/views/drift.js';
import { makePlan } from '../plan/make-plan.js';
import type { ClusterPlan } from '../plan/plan.js';
import { type PlanInput, planInputs } from '../plan/plan-inputs.js';
import { Facts } from '../state/facts.js';
import { unreachableVoters } from '../status/candidates.js';
import { statusFacts } from '../status/evaluate.js';
import { withReplacements } from '../status/replacements.js';
import type { Assessment, AssessOptions } from './assess.js';
import { checkCandidates, withSharedQueries } from './candidates.js';
import type { Clients } from './observe.js';

type History = Pick<AssessOptions, 'repository' | 'fleets'>;

/** Compares the hosts with the last applied commit, and that with the head. With `clients`, it looks for replacements. */
export async function checkDrift(assessment: Assessment, history: History, clients?: Clients): Promise<ClusterPlan> {
  const { input, intent } = assessment;
  const state = { desired: input.desired, intent, observed: assessment.observed };
  const facts = new Facts(state);
  const edit = await editSinceApply(facts, history);
  const latest = edit === null ? facts : new Facts({ ...state, desired: edit.desired });
  let { observed } = assessment;
  if (clients !== undefined && unreachableVoters(facts).length > 0) {
    // A promotion is planned as a status plans it, because a drift check leaves out steps.
    const neutral = statusFacts({ ...state, intent: { ...intent, mode: 'status' } });
    const candidates = await checkCandidates(neutral, withSharedQueries(clients, neutral));
    observed = withReplacements(facts, candidates, edit?.desired.cluster.valid ? edit.desired.cluster : undefined);
  }
  const plan = makePlan(input, intent, observed);
  // New SSH settings ask for nothing on the hosts.
  const changed = new Set(edit?.changes.flatMap(({ kind, host }) => (kind === 'connection' ? [] : host)));
  const notes = [...(plan.cluster.valid ? driftNotes(latest, intent.head, [...changed]) : []), ...plan.notes];
  return { ...plan, notes, drift: rateDrift(facts, { ...plan, notes }) };
}

/** Null unless the head follows the last applied commit. A newer merge may have been applied since this run began. */
async function editSinceApply({ members, state }: Facts, { repository, fleets }: History): Promise<PlanInput | null> {
  const { head } = state.intent;
  const commit = members.record?.pending?.latest ?? members.record?.commit ?? head;
  if (commit === head || (await repository.isAncestor(commit, head)) !== 'yes') return null;
  // `fleets.head` may have uncommitted edits.
  const [applied, { fleet }] = [await fleets.at(commit), await fleets.at(head)];
  if (applied.fleet === null || fleet === null) return null;
  return planInputs(fleet, applied).find(({ desired }) => desired.cluster.name === state.desired.cluster.name) ?? null;
}
