import { isStale } from '../diagnosis/cluster/stale-commit.js';
import type { Situation } from '../diagnosis/situation.js';
import { driftNotes, rateDrift, withSituation } from '../diagnosis/views/drift.js';
import { makePlan } from '../plan/make-plan.js';
import { asPlainApply, planNextApply } from '../plan/next-apply.js';
import type { ClusterPlan } from '../plan/plan.js';
import { NO_BASE, type PlanInput, planInputs } from '../plan/plan-inputs.js';
import type { Facts } from '../state/facts.js';
import type { Intent } from '../state/state.js';
import { type Assessment, type AssessOptions, assess, factsOf, hasUncommittedEdit } from './assess.js';
import type { Clients } from './observe.js';
import { findReplacements } from './replacements.js';

type History = Pick<AssessOptions, 'repository' | 'fleets'>;

/**
 * Compares the hosts with the last applied commit, and that with the head. Without `clients`, the result only rates the
 * drift: its advice needs to look for replacements, and to plan the apply of the head.
 */
export async function checkDrift(first: Assessment, history: History, clients?: Clients): Promise<ClusterPlan> {
  const facts = factsOf(first);
  const edit = await editSinceApply(facts, history);
  const latest = edit === null ? facts : factsOf({ ...first, input: edit });
  const { cluster } = latest.state.desired;
  const { input, intent, observed } =
    clients && cluster.valid ? await findReplacements(first, clients, cluster) : first;
  let plan = makePlan(input, { ...intent, allowRollback: true }, observed);
  // Without the applied commit, a difference from this one may be that commit's change, and not drift.
  const lacksApplied = input.notes.some(({ code }) => code === 'base-unreadable') && isStale(intent);
  if (lacksApplied && plan.steps.length + plan.refusals.length > 0)
    plan = makePlan(input, { ...intent, allowRollback: false }, observed);
  // New SSH settings ask for nothing on the hosts.
  const changed = new Set(edit?.changes.flatMap(({ kind, host }) => (kind === 'connection' ? [] : host)));
  const notes = [...(plan.cluster.valid ? driftNotes(latest, intent.head, [...changed]) : []), ...plan.notes];
  plan = { ...plan, notes };
  const isUnfinished = changed.size > 0 || facts.members.hasUnfinishedApply;
  if (clients !== undefined && plan.cluster.valid && (isStale(intent) ? !isOvertaken(intent) : isUnfinished)) {
    const situation = await situationOfHead(first, history, clients);
    if (situation !== null) plan = { ...plan, ...withSituation(plan, situation), situation };
  }
  return { ...plan, drift: rateDrift(facts, plan) };
}

/** A newer merge has been applied since this workflow began. The next apply starts from that, so it will not be refused. */
function isOvertaken({ relation, appliedCommit }: Intent): boolean {
  return relation === 'behind' && appliedCommit?.place.kind === 'no-checkout';
}

/** Null unless the head follows the last applied commit. */
async function editSinceApply({ members, state }: Facts, { repository, fleets }: History): Promise<PlanInput | null> {
  const { head } = state.intent;
  const commit = members.record?.pending?.latest ?? members.record?.commit ?? head;
  if (commit === head || (await repository.isAncestor(commit, head)) !== 'yes') return null;
  // `fleets.head` may have uncommitted edits.
  const [applied, { fleet }] = [await fleets.at(commit), await fleets.at(head)];
  if (applied.fleet === null || fleet === null) return null;
  return planInputs(fleet, applied).find(({ desired }) => desired.cluster.name === state.desired.cluster.name) ?? null;
}

/** Assesses the cluster as an apply of the head would, without observing a host twice. */
async function situationOfHead(drift: Assessment, history: History, clients: Clients): Promise<Situation | null> {
  let { fleets } = history;
  const { fleet: committed } = await fleets.at(drift.intent.head);
  if (committed !== null && (await hasUncommittedEdit(drift.input, fleets)))
    fleets = { ...fleets, head: committed, headSince: async () => committed };
  const { name } = drift.input.desired.cluster;
  const declared = planInputs(fleets.head, NO_BASE).find(({ desired }) => desired.cluster.name === name);
  if (!declared?.desired.cluster.valid) return null;
  const intent = { ...drift.intent, mode: 'apply' } as const;
  const options = { ...clients, repository: history.repository, fleets, intent, usesLastAppliedBase: true };
  const apply = await findReplacements(await assess(declared, options, drift.observed.hosts), clients);
  if (!apply.input.desired.cluster.valid) return null;
  return planNextApply(apply.input, asPlainApply({ ...apply, desired: apply.input.desired })).situation;
}
