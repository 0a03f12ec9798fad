// A drift check makes two comparisons. It compares the hosts with the last applied commit, and any step that this would
// need is drift. It also compares that commit with the head, and reports an edit that has not been applied yet. To that
// it adds the faults that a status would find.
//
// For example, an operator has stopped k3s on n2, and a merged promotion of n4 is waiting for its apply. The plan has
// a step that starts n2, and a note about the edit of n4.

import { isCommitStale } from '#core/diagnosis/cluster/stale-commit.js';
import { buildDriftNotes, rateDrift, withSituation } from '#core/diagnosis/views/drift.js';
import { NO_BASE, type PlanInput, planInputs } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import { asPlainApply, type NextApply, planNextApply } from '#core/plan/next-apply/plan-next-apply.js';
import { listPossibleRestarts } from '#core/plan/next-apply/possible-restarts.js';
import { type ClusterPlan, findUnconfirmedHosts } from '#core/plan/plan.js';
import { asUpgradeAfterApply, isUpgradeDue } from '#core/plan/restart/maintenance/after-apply.js';
import { badReleaseNotes } from '#core/plan/restart/maintenance/bad-release.js';
import type { Preflight } from '#core/preflight/check.js';
import { toFailedCheck } from '#core/preflight/forecast.js';
import { Scope } from '#core/preflight/scope.js';
import type { Intent } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import type { FailedCheck, FutureChange } from '#core/state/observed/forecast.js';
import { unknown } from '#core/state/observed/known.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { withFaults } from '#core/status/find-faults.js';
import { type Assessment, type AssessOptions, assess, factsOf } from '../assess/assess.js';
import { hasUncommittedEdit } from '../assess/base-commit.js';
import type { Clients } from '../clients.js';
import { findReplacements } from '../lost-hosts/replacements.js';
import { readExitLines } from '../observe/exit-lines.js';
import { probeAfterElection } from '../observe/leaderless.js';
import { withForecast } from '../preflight/forecast.js';
import { planWithPreflight, runPreflight } from '../preflight/run-checks.js';
import { readClusterEvidence } from '../status/read-status.js';
import { withSharedQueries } from '../status/shared-queries.js';

type History = Pick<AssessOptions, 'repository' | 'fleets'>;

/**
 * Plans and rates the drift of one cluster. Without `clients`, no host is contacted, and only the rating is complete:
 * the advice needs to read logs, to look for replacements, and to plan the apply of the head.
 */
export async function checkDrift(first: Assessment, history: History, clients?: Clients): Promise<ClusterPlan> {
  const facts = factsOf(first);
  const edit = await readUnappliedEdit(facts, history);
  const factsAtHead = edit === null ? facts : factsOf({ ...first, input: edit });
  const clusterAtHead = factsAtHead.state.desired.cluster;

  let assessment = first;
  if (clients !== undefined) {
    assessment = { ...first, observed: { ...first.observed, exitLines: await readExitLines(facts, clients) } };
    if (clusterAtHead.valid) assessment = await findReplacements(assessment, clients, clusterAtHead);
  }
  const { intent } = assessment;
  let plan = planDifferences(assessment);
  if (!plan.cluster.valid) return { ...plan, drift: rateDrift(facts, plan) };

  const editedHosts = listEditedHosts(edit);
  const notes = [...buildDriftNotes(factsAtHead, intent.head, editedHosts), ...plan.notes];
  plan = { ...plan, notes, unconfirmed: findUnconfirmedHosts(factsAtHead) };

  if (clients === undefined)
    return { ...plan, drift: rateDrift(facts, { ...plan, notes: withFaults(plan, factsAtHead, UNREAD) }) };

  const shared = withSharedQueries(clients, facts);
  const examined = clusterAtHead.valid ? factsAtHead : facts;
  const evidence = await readEvidence(examined, shared);
  const isWaiting = isUpgradeDue(factsAtHead) || dependsOnNextApply(facts, intent, editedHosts);
  const apply = isWaiting ? await assessNextApply(first, history, clients) : null;
  let state = await withForecast((apply === null ? factsAtHead : factsOf(apply)).state, shared);
  if (state.observed.forecast !== undefined) clients.onObserved?.(state);
  let next = apply && planNextApply(apply.input, asPlainApply(state));
  const isReleaseBad = badReleaseNotes(factsAtHead, evidence.damage ?? null).length > 0;
  const failures = apply && next && !isReleaseBad ? await checkWaitingWork(apply, next, clients) : [];
  if (apply !== null && failures.length > 0) {
    const { failedChecks = [], isSwapping = false } = state.observed.forecast ?? {};
    const forecast = { failedChecks: [...failures, ...failedChecks], isSwapping };
    state = { ...state, observed: { ...state.observed, forecast } };
    next = planNextApply(apply.input, asPlainApply(state));
  }
  // The advice on an upgrade may trust the declared versions only if they are the head's, as they are in an apply.
  const latest = { ...examined.state, observed: { ...assessment.observed, forecast: state.observed.forecast } };
  plan = { ...plan, notes: withFaults(plan, new Facts(examined === facts ? latest : asPlainApply(latest)), evidence) };
  const situation = next?.situation ?? null;
  if (situation !== null) plan = { ...plan, ...withSituation(plan, situation), situation };
  return { ...plan, drift: rateDrift(facts, plan), mayRestart: listPossibleRestarts(state, next?.simulated) };
}

const UNREAD: StatusEvidence = { datastores: new Map(), lock: unknown('it was not read'), workloads: null, now: 0 };

/** What a status reads, except for the files that a role change has left. In an outage, the plan has the cause. */
async function readEvidence(facts: Facts, clients: Clients): Promise<StatusEvidence> {
  if (!facts.members.isApiUp) return UNREAD;
  const servers = facts.hosts.filter((host) => host.isUp('server'));
  const [common, ...datastores] = await Promise.all([
    readClusterEvidence(facts, clients),
    ...servers.map(async ({ name, host }) => [name, await probeAfterElection(host, clients)] as const),
  ]);
  return { ...common, datastores: new Map(datastores) };
}

/** Work that is waiting has a plan, so it gets all preflight checks, including those of the hosts. */
async function checkWaitingWork(apply: Assessment, next: NextApply, clients: Clients): Promise<readonly FailedCheck[]> {
  const facts = factsOf(apply);
  const { steps, refused: refusals } = next.simulated;
  if (steps.length > 0)
    return listFailures(
      'apply',
      await runPreflight(new Scope(asPlainApply(facts.state), { steps, refusals }), clients),
    );
  if (!isUpgradeDue(facts)) return [];
  const intent = asUpgradeAfterApply(apply.intent, [facts.state.desired.cluster.name]);
  return listFailures('upgrade', (await planWithPreflight({ ...apply, intent }, clients)).preflight);
}

/** The check `membership` only repeats the plan's refusals. */
function listFailures(change: FutureChange, { results }: Preflight): readonly FailedCheck[] {
  return results
    .filter(({ effect, status, code }) => effect === 'blocks' && status === 'failure' && code !== 'membership')
    .map((result) => toFailedCheck(change, result));
}

/** The hosts are compared with the applied commit, so it normally does not matter that the head is stale. */
function planDifferences({ input, intent, observed }: Assessment): ClusterPlan {
  const plan = makePlan(input, { ...intent, allowRollback: true }, observed);
  // If the applied commit cannot be read, the hosts are compared with the head. If that is stale, a difference may be
  // the applied commit's change and not drift, so the plan refuses the stale commit instead.
  const comparesWithStaleHead = input.notes.some(({ code }) => code === 'base-unreadable') && isCommitStale(intent);
  const hasDifferences = plan.steps.length + plan.refusals.length > 0;
  if (comparesWithStaleHead && hasDifferences) return makePlan(input, { ...intent, allowRollback: false }, observed);
  return plan;
}

/** New SSH settings ask for nothing on the hosts, so they do not count as an edit. */
function listEditedHosts(edit: PlanInput | null): readonly string[] {
  const changes = edit?.changes.filter(({ kind }) => kind !== 'connection') ?? [];
  return [...new Set(changes.map(({ host }) => host))];
}

/** Whether an apply of the head is outstanding or would be refused. The advice then depends on what it would do. */
function dependsOnNextApply({ members }: Facts, intent: Intent, editedHosts: readonly string[]): boolean {
  if (!isCommitStale(intent)) return editedHosts.length > 0 || members.hasUnfinishedApply;
  // If a newer merge has been applied since this workflow began, the next apply starts from that, and is not refused.
  const isOvertaken = intent.relation === 'behind' && intent.appliedCommit?.place.kind === 'no-checkout';
  return !isOvertaken;
}

/**
 * The edit from the last applied commit to the head. Null unless the head follows that commit, and both are readable.
 */
async function readUnappliedEdit(
  { members, state }: Facts,
  { repository, fleets }: History,
): Promise<PlanInput | null> {
  const { head } = state.intent;
  const commit = members.record?.pending?.latest ?? members.record?.commit ?? head;
  if (commit === head || (await repository.isAncestor(commit, head)) !== 'yes') return null;
  const applied = await fleets.at(commit);
  // `fleets.head` may have uncommitted edits, so the head is read from its commit.
  const { fleet: committed } = await fleets.at(head);
  if (applied.fleet === null || committed === null) return null;
  const { name } = state.desired.cluster;
  return planInputs(committed, applied).find(({ desired }) => desired.cluster.name === name) ?? null;
}

/** Assesses the cluster as an apply of the head would, without observing a host twice. */
async function assessNextApply(drift: Assessment, history: History, clients: Clients): Promise<Assessment | null> {
  // An apply reads only commits, so any uncommitted edit is left out.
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
  const [editProblem] = apply.input.desired.cluster.problems;
  return editProblem === undefined ? apply : { ...apply, input: { ...declared, editProblem } };
}
