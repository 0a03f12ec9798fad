// A merge applies all that the fleet branch declares, and not only its own edit. So an offline plan starts from the last
// applied commit, as the apply will.
//
// For example, a move is merged while its Mac is asleep, and the apply is refused. The next merge, which may only update
// the workflow, then drains two nodes. The revert of that move, in turn, has nothing to undo. But no record shows which
// roles a failed apply has left, so the report also names what the merge does if the move was made after all.

import { findMergeEffect } from '#adapters/github/merge-effect.js';
import { countsAsReview } from '#adapters/github/reviewed-plan.js';
import { memoizeByValue } from '#core/cache/memoize.js';
import { planApplyAndUpgrade } from '#core/plan/apply-and-upgrade.js';
import { NO_BASE, type PlanInput } from '#core/plan/inputs/plan-inputs.js';
import { findBasis, type Planned } from '#core/plan/merge-basis.js';
import { changesRoles } from '#core/plan/outline/goals.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { RunReport, UnappliedChange } from '#core/report/run-report.js';
import { readEditSince } from '#engine/reconcile/assess/base-commit.js';
import { findOrigin } from '#engine/reconcile/assess/origin.js';
import { changedFiles } from '#engine/revisions/fleet-reader.js';
import { type CommandContext, createReport } from '../invocation/context.js';
import { findLastApplies, findLastValid, type LastApplies, MAX_COMMITS_READ, NO_APPLIES } from './applied-commit.js';

interface MergePlan extends Pick<RunReport, 'unapplied'> {
  readonly plans: readonly ClusterPlan[];
}

/** Plans without contacting a host. */
export async function planMerge(context: CommandContext): Promise<RunReport> {
  const { fleets, settings, event } = context;
  const merge = await readMerge(context);
  // A base that the operator has named is used as it is.
  const base = settings.baseRef === null ? fleets.base.commit : null;
  // On a terminal, a clean working tree has nothing to merge.
  const startsApply = (event.mergeTarget !== undefined || !fleets.sameInventory) && merge?.effect === 'applies';
  const { plans, unapplied } =
    base !== null && startsApply
      ? await planSinceApplied(context, base)
      : { plans: plansOf(await planFrom(context, () => base)), unapplied: null };
  const skipsBase = plans.some((plan) => ![null, base, plan.basis?.record?.offBranch?.commit].includes(plan.base));
  return { ...createReport(context, plans), isFinished: true, merge, unapplied, skippedBase: skipsBase ? base : null };
}

export async function readMerge({
  repository,
  fleets,
  settings,
  event,
  io,
}: CommandContext): Promise<RunReport['merge']> {
  const target = event.mergeTarget;
  if (target === undefined && event.checkCommit !== null) return undefined;
  const after = await repository.files(fleets.head.commit);
  if (target === undefined) return { effect: await findMergeEffect(after, fleets.head.inventory) };
  const before =
    fleets.base.commit === null ? { ...after, entries: new Map() } : await repository.files(fleets.base.commit);
  const changedPaths = changedFiles([...before.entries.keys(), ...after.entries.keys()], before, after);
  const workflow = /\.github\/workflows\/[^@]+/.exec(io.env.GITHUB_WORKFLOW_REF ?? '')?.[0];
  const effect = await findMergeEffect(after, settings.inventory, { ...target, changedPaths, workflow });
  return { effect, branch: target.branch };
}

/**
 * Plans each cluster from a commit, or from before it if the cluster is invalid there. Null keeps the run's base.
 * @param history has an entry for each cluster, in the order of the inputs.
 */
async function planFrom(
  context: CommandContext,
  commitOf: (last: LastApplies | undefined) => string | null,
  history: readonly LastApplies[] = [],
): Promise<readonly Planned[]> {
  const planned: Planned[] = [];
  for (const [index, declared] of context.inputs.entries()) {
    const commit = commitOf(history[index]);
    const rebased = commit === null ? declared : await withValidBase(context, declared, commit, history[index]);
    const input = { ...(await withKnownBase(context, rebased)), recorded: history[index]?.recorded };
    planned.push({ input, plan: planApplyAndUpgrade(input, context.intent) });
  }
  return planned;
}

function plansOf(planned: readonly Planned[]): readonly ClusterPlan[] {
  return planned.map(({ plan }) => plan);
}

async function withValidBase(
  context: CommandContext,
  input: PlanInput,
  commit: string,
  last?: LastApplies,
): Promise<PlanInput> {
  const { fleets } = context;
  const { cluster } = input.desired;
  // An inventory error that the edit leaves alone is reported whatever the base is.
  if (!cluster.readable || (!cluster.valid && fleets.sameInventory)) return input;
  let start = await findLastValid(context, cluster, commit);
  // A commit that has lost `fleet_role_enabled` is valid by itself, but no apply has accepted it.
  if (last?.isBehind && last.applied && (await fleets.isRejectedSince(last.applied, start, cluster.name)))
    start = last.applied;
  return start === fleets.base.commit ? input : readEditSince(start, input, fleets, { preview: true });
}

/** The hosts may have had the roles of a file all along, although no run could read it. */
async function withKnownBase({ fleets }: CommandContext, input: PlanInput): Promise<PlanInput> {
  const { baseCommit: commit, desired, changes } = input;
  const file =
    commit === null || changes.length === 0 ? undefined : await fleets.findUnreadFileAt(commit, desired.cluster);
  if (commit === null || file === undefined) return input;
  const unreadable = `The roles in commit ${commit.slice(0, 12)} are unknown, because ${file} could not be read there.`;
  return readEditSince(commit, input, { ...fleets, at: async () => ({ ...NO_BASE, unreadable }) }, { preview: true });
}

async function planSinceApplied(context: CommandContext, base: string): Promise<MergePlan> {
  const history: LastApplies[] = [];
  for (const { desired } of context.inputs) history.push(await findLastApplies(context, desired, base));
  const merge = await planFromHistory(context, base, history);
  // A bot proposes the next release as soon as it has merged one. Nothing would repeat a check that was red because that
  // upgrade had not ended yet, so that run is assumed to succeed. A later commit's run is not: GitHub may still cancel it.
  if (!history.some(({ atWork }) => atWork) || merge.plans.every(({ refusals }) => refusals.length === 0)) return merge;
  const afterRun: LastApplies[] = [];
  for (const last of history) {
    const applied = last.atWork ?? base;
    const isBehind = (await context.fleets.changedFilesAt(applied, base)).length > 0;
    afterRun.push({ ...NO_APPLIES, applied, isBehind, isOutdated: true, atWork: applied });
  }
  return planFromHistory(context, base, afterRun);
}

async function planFromHistory(
  context: CommandContext,
  base: string,
  history: readonly LastApplies[],
): Promise<MergePlan> {
  // If a terminal has applied a commit of the pull request itself, the edits up to that commit are not made again.
  const baseOf = (last?: LastApplies): string => (last?.offBranch?.isInMerge === 'yes' ? last.offBranch.commit : base);
  const own = await planFrom(context, baseOf, history);
  // Most commits change no inventory file, and start no apply. The plan then keeps the base that scripts expect.
  const startOf = (last: LastApplies | undefined): string => (last?.isBehind && last.applied) || baseOf(last);
  const sinceApplied = history.some(({ isBehind }) => isBehind) ? await planFrom(context, startOf, history) : own;
  const plans = own.map((edit, index): ClusterPlan => {
    const other = sinceApplied[index];
    // A preview is of a cluster that no merge applies.
    const merge = other?.plan.base && !other.plan.preview ? other : edit;
    const isBaseValid = edit.plan.base === baseOf(history[index]);
    const branch = { ...history[index], isBaseValid, sameInventory: context.fleets.sameInventory };
    return { ...merge.plan, basis: findBasis(merge, edit, context.intent, branch) };
  });
  if (history.some(({ isUnknown }) => isUnknown)) return { plans, unapplied: 'unknown' };
  return { plans, unapplied: await findUnapplied(context, base, history, plansOf(own), plans) };
}

/** @param own the plans of the pull request's own edit. */
async function findUnapplied(
  context: CommandContext,
  base: string,
  history: readonly LastApplies[],
  own: readonly ClusterPlan[],
  plans: readonly ClusterPlan[],
): Promise<UnappliedChange | null> {
  const planAt = memoizeByValue(async (commit) => plansOf(await planFrom(context, () => commit, history)));
  const unfinished = [...new Set(history.flatMap((each) => each.unfinished))];
  const candidates = [...own];
  for (const commit of unfinished.slice(0, MAX_COMMITS_READ)) candidates.push(...(await planAt(commit)));
  const alternatives: ClusterPlan[] = [];
  for (const plan of candidates) {
    const changesHosts = plan.steps.length > 0 && !plan.preview;
    if (changesHosts && hasOtherWork(plan, [...plans, ...alternatives])) alternatives.push(plan);
  }

  const retried = plans.filter((plan) => hasOtherWork(plan, own));
  if (retried.length === 0 && alternatives.length === 0) return null;

  const { name } = (retried[0] ?? alternatives[0])?.cluster ?? {};
  const applied = history[plans.findIndex(({ cluster }) => cluster.name === name)]?.applied ?? base;
  const matchesBase = async (commit: string): Promise<boolean> => haveSameWork(await planAt(commit), own);
  const sinceOrigin = await findOrigin(base, applied, matchesBase, context);
  const wasStopped = history.some(({ stopped }) => stopped.some((commit) => sinceOrigin.includes(commit)));
  return {
    origin: sinceOrigin[0] ?? base,
    wasTried: sinceOrigin.some((commit) => unfinished.includes(commit)),
    awaitsReview: wasStopped && !countsAsReview(own) && retried.some(({ purpose }) => purpose.some(changesRoles)),
    isBaseValid: own.every((plan) => plan.base === base),
    own,
    retried,
    alternatives,
  };
}

function haveSameWork(plans: readonly ClusterPlan[], others: readonly ClusterPlan[]): boolean {
  return !plans.some((plan) => hasOtherWork(plan, others)) && !others.some((plan) => hasOtherWork(plan, plans));
}

function hasOtherWork(plan: ClusterPlan, others: readonly ClusterPlan[]): boolean {
  const known = new Set(others.flatMap(listWork));
  return listWork(plan).some((work) => !known.has(work));
}

/** Keys for what a plan does or refuses, by which two plans can be compared. */
function listWork({ cluster, purpose, refusals }: ClusterPlan): readonly string[] {
  const findings = [...cluster.problems, ...refusals].map(({ code, hosts }) => ({ kind: code, hosts }));
  return [...purpose, ...findings].flatMap(({ kind, hosts }) =>
    (hosts.length === 0 ? [''] : hosts).map((host) => JSON.stringify([cluster.name, kind, host])),
  );
}
