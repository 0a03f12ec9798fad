// The merge of a pull request applies all that the fleet branch declares, and not only its own edit. For example, a move
// is merged while its Mac is asleep, and the apply is refused. The next merge, which may only update the workflow, then
// drains two nodes. The plan of that pull request has to say so. The revert of that move, in turn, has nothing to undo.

import { startsOnPush } from '../../github/push-filter.js';
import { changedFiles } from '../../loading/fleet-reader.js';
import { currentWorkflow } from '../../messages/workflow-form.js';
import { planApplyAndUpgrade } from '../../plan/apply-and-upgrade.js';
import { planInputs } from '../../plan/inputs/plan-inputs.js';
import type { ClusterPlan } from '../../plan/plan.js';
import type { RunReport, UnappliedChange } from '../../report/run-report.js';
import type { CommandContext } from './context.js';

/** Each commit costs a request, and a job's token may make 1,000 in an hour. */
const MAX_COMMITS = 300;
/** The nightly drift check leaves a check run on each day's last commit, so a longer gap means that there is none. */
const MAX_COMMITS_WITHOUT_CHECK = 50;

interface LastApplies {
  readonly applied: string;
  readonly failedCommit: string | null;
}

/** Null if the base branch is known to be applied, if no run tells, or if the merge starts no apply. */
export async function findUnappliedChange(
  context: CommandContext,
  report: RunReport,
): Promise<UnappliedChange | 'unknown' | null> {
  const { fleets, intent } = context;
  const base = fleets.base.commit;
  if (!report.isPullRequest || base === null || !(await startsApply(context, base))) return null;
  const last = await findLastApplies(context, base);
  if (last === null || last === 'unknown') return last;
  if (last.applied === base) return null;

  // The pull request's own plan previews a disabled cluster, so this one must too, or they could not be compared.
  const inputs = planInputs(fleets.head, await fleets.at(last.applied), { preview: true });
  const sinceApplied = inputs.map((input) => planApplyAndUpgrade(input, intent));
  if (sinceApplied.some((plan) => plan.base === null)) return null;
  const retried = findOtherWork(sinceApplied, report.plan.clusters);
  const isReverted = findOtherWork(report.plan.clusters, sinceApplied).length > 0;
  return retried.length > 0 || isReverted ? { failedCommit: last.failedCommit, retried } : null;
}

async function startsApply({ repository, fleets, io }: CommandContext, base: string): Promise<boolean> {
  if (currentWorkflow()?.onlyPlans) return false;
  const [before, after] = [await repository.files(base), await repository.files(fleets.head.commit)];
  return startsOnPush(io.env, after, changedFiles([...before.entries.keys(), ...after.entries.keys()], before, after));
}

async function findLastApplies(
  { repository, io }: CommandContext,
  tip: string,
): Promise<LastApplies | 'unknown' | null> {
  if (io.findApplyOutcome === undefined) return null;
  const commits = await repository.firstParents(tip, MAX_COMMITS + 1);
  const unfinished: string[] = [];
  let withoutCheck = 0;
  for (const commit of commits.slice(0, MAX_COMMITS)) {
    const outcome = await io.findApplyOutcome(commit);
    if (outcome === null) return 'unknown';
    if (outcome === 'applied') return { applied: commit, failedCommit: unfinished[0] ?? null };
    if (outcome === 'unfinished') unfinished.push(commit);
    withoutCheck = outcome === 'none' ? withoutCheck + 1 : 0;
    if (withoutCheck === MAX_COMMITS_WITHOUT_CHECK) break;
  }
  // No run on GitHub has succeeded, so the hosts are taken to be as they were before the first one that failed.
  const oldest = unfinished.at(-1);
  const parent = oldest === undefined ? undefined : commits[commits.indexOf(oldest) + 1];
  return parent === undefined ? null : { applied: parent, failedCommit: unfinished[0] ?? null };
}

/** Those of `plans` that do something which none of `others` does. */
function findOtherWork(plans: readonly ClusterPlan[], others: readonly ClusterPlan[]): readonly ClusterPlan[] {
  const known = new Set(others.flatMap(listWork));
  return plans.filter((plan) => listWork(plan).some((work) => !known.has(work)));
}

/** Keys for what a plan does, by which two plans can be compared. */
function listWork({ cluster, purpose }: ClusterPlan): readonly string[] {
  return purpose.flatMap(({ kind, hosts }) =>
    (hosts.length === 0 ? [''] : hosts).map((host) => JSON.stringify([cluster.name, kind, host])),
  );
}
