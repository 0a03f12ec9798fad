// A merge applies all that the fleet branch declares, and not only its own edit. So an offline plan starts from the last
// applied commit, as the apply will.
//
// For example, a move is merged while its Mac is asleep, and the apply is refused. The next merge, which may only update
// the workflow, then drains two nodes. The revert of that move, in turn, has nothing to undo. But a check run does not
// show how far a failed apply has got, so the report also names what the merge does if the move was made after all.

import { findMergeEffect } from '../../github/merge-effect.js';
import { countsAsReview } from '../../github/reviewed-plan.js';
import { changedFiles } from '../../loading/fleet-reader.js';
import { planApplyAndUpgrade } from '../../plan/apply-and-upgrade.js';
import type { PlanInput } from '../../plan/inputs/plan-inputs.js';
import { changesRoles } from '../../plan/outline/goals.js';
import type { ClusterPlan } from '../../plan/plan.js';
import { readEditSince } from '../../reconcile/assess/base-commit.js';
import { findOrigin } from '../../reconcile/assess/origin.js';
import type { RunReport, UnappliedChange } from '../../report/run-report.js';
import { findLastApplies, findLastValid, type LastApplies, MAX_COMMITS_READ } from './applied-commit.js';
import { type CommandContext, createReport } from './context.js';

/** Plans without contacting a host. */
export async function planMerge(context: CommandContext): Promise<RunReport> {
  const { fleets, settings, event } = context;
  const merge = await readMerge(context);
  // A base that the operator has named is used as it is.
  const base = settings.baseRef === null ? fleets.base.commit : null;
  const own = await planFrom(context, base);
  // On a terminal, a clean working tree has nothing to merge.
  const startsApply = (event.mergeTarget !== undefined || !fleets.sameInventory) && merge?.effect === 'applies';
  const last = base !== null && startsApply ? await findLastApplies(context, base) : null;
  const { plans, unapplied } =
    last === null || last === 'unknown' ? { plans: own, unapplied: last } : await planSinceApplied(context, own, last);
  const skipsBase = plans.some((plan) => plan.base !== null && plan.base !== base);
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

/** Plans each cluster from `commit`, or from before it if the cluster is invalid there. Null keeps the run's base. */
async function planFrom(context: CommandContext, commit: string | null): Promise<readonly ClusterPlan[]> {
  const plans: ClusterPlan[] = [];
  for (const input of context.inputs) {
    plans.push(
      planApplyAndUpgrade(commit === null ? input : await withValidBase(context, input, commit), context.intent),
    );
  }
  return plans;
}

async function withValidBase(context: CommandContext, input: PlanInput, commit: string): Promise<PlanInput> {
  const { fleets } = context;
  const { cluster } = input.desired;
  // An inventory error that the edit leaves alone is reported whatever the base is.
  if (!cluster.readable || (!cluster.valid && fleets.sameInventory)) return input;
  const start = await findLastValid(context, cluster, commit);
  return start === fleets.base.commit ? input : readEditSince(start, input, fleets, { preview: true });
}

/** @param own the plans of the pull request's own edit. */
async function planSinceApplied(
  context: CommandContext,
  own: readonly ClusterPlan[],
  { applied, unfinished, stopped }: LastApplies,
): Promise<{ readonly plans: readonly ClusterPlan[]; readonly unapplied: UnappliedChange | null }> {
  const { fleets } = context;
  // Most commits change no inventory file, and start no apply. The plan then keeps the base that scripts expect.
  const isBaseApplied = (await fleets.changedFilesAt(applied, fleets.base.commit)).length === 0;
  const sinceApplied = isBaseApplied ? own : await planFrom(context, applied);
  // A preview is of a cluster that no merge applies.
  const plans = own.map((plan, index) => {
    const other = sinceApplied[index];
    if (!other?.base || other.preview) return plan;
    // After a failed upgrade, some nodes have the new release. Only the revert's own plan says that they keep it.
    const onlyChangesVersion = plan.steps.length === 0 && (plan.cluster.versionChanges ?? []).length > 0;
    // If only agents go back, the servers have their upgrade behind them, although the apply has failed.
    const { versionChanges = [], servers } = plan.cluster;
    const sparesServers = !versionChanges.some(({ hosts }) => hosts.some((name) => servers.includes(name)));
    const unapplied = (sparesServers && other.parts?.apply) || other;
    return onlyChangesVersion && haveSameWork([plan], [unapplied]) ? plan : other;
  });

  const candidates = [...own];
  for (const commit of unfinished.slice(0, MAX_COMMITS_READ)) candidates.push(...(await planFrom(context, commit)));
  const alternatives: ClusterPlan[] = [];
  for (const plan of candidates) {
    const changesHosts = plan.steps.length > 0 && !plan.preview;
    if (changesHosts && hasOtherWork(plan, [...plans, ...alternatives])) alternatives.push(plan);
  }

  const retried = plans.filter((plan) => hasOtherWork(plan, own));
  if (retried.length === 0 && alternatives.length === 0) return { plans, unapplied: null };

  const base = fleets.base.commit ?? applied;
  const matchesBase = async (commit: string): Promise<boolean> => haveSameWork(await planFrom(context, commit), own);
  const sinceOrigin = await findOrigin(base, applied, matchesBase, context);
  const wasStopped = sinceOrigin.some((commit) => stopped.includes(commit));
  const unapplied = {
    origin: sinceOrigin[0] ?? base,
    wasTried: sinceOrigin.some((commit) => unfinished.includes(commit)),
    awaitsReview: wasStopped && !countsAsReview(own) && retried.some(({ purpose }) => purpose.some(changesRoles)),
    isBaseValid: own.every((plan) => plan.base === base),
  };
  return { plans, unapplied: { ...unapplied, own, retried, alternatives } };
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
  const releases = purpose.flatMap((goal) =>
    goal.kind === 'upgrade' ? { kind: `from ${goal.previousVersions}`, hosts: [] } : [],
  );
  return [...purpose, ...releases, ...findings].flatMap(({ kind, hosts }) =>
    (hosts.length === 0 ? [''] : hosts).map((host) => JSON.stringify([cluster.name, kind, host])),
  );
}
