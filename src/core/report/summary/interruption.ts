// The summary of a run that has failed or was cancelled. The check run, the end of a job's log and the terminal all
// show it. It says what failed, why, in which state the cluster is, and which choices the operator has:
//
//   The upgrade to v1.35.6 failed on mini2, which is back on v1.35.5.
//   k3s on mini2 logged: no space left on device
//   The control plane works: 3 of 3 servers are healthy. No other node was changed.
//   - To retry, fix that and run the workflow (mode: upgrade).
//   - To give this release up, revert its commit.
//
// There are never more than two choices, and any other advice is left to the details.

import { manualLink } from '#core/messages/manual.js';
import { commandFor } from '#core/messages/option-names.js';
import type { Note } from '#core/operations/refusal.js';
import { quoteCommands, shellWords } from '#core/operations/remedy.js';
import { isStoppedByTaint } from '#core/plan/notes/taints.js';
import { changesRoles, hasGoal } from '#core/plan/outline/goals.js';
import { type ClusterPlan, hasBegunSteps } from '#core/plan/plan.js';
import { firstSentence, sentence } from '#core/text/sentences.js';
import { type Block, type Item, listBlocks, type Retry, retryBlock, textBlocks } from '../block.js';
import { describeIncompleteDrain } from '../commands/drain-and-uncordon.js';
import { describeRestartedHosts } from '../commands/restart-and-upgrade.js';
import type { Failure, RunReport } from '../run-report.js';
import { listReportedFailures, selectFindings } from '../select-findings.js';
import { executesSteps } from '../verdict.js';
import { describeChangedNodes, describeHealth, describeWhatFailed } from './failed-run.js';
import { describeNodesOutOfService, nameNodesOutOfService } from './node-states.js';
import { describeCancellation, SAME_COMMAND } from './unfinished-run.js';

interface Interruption {
  readonly title: string;
  readonly summary: readonly Block[];
  /** The failures that the summary has no room for. */
  readonly details: readonly Block[];
  /** The plans of the report, without the findings that the summary shows or that its choices replace. */
  readonly clusters: readonly ClusterPlan[];
}

/** The HOST argument and the options of a run on a terminal, which the command to continue repeats. */
export interface Invocation {
  readonly host: string | null;
  readonly retry?: Retry;
}

export function describeInterruption(report: RunReport, invocation?: Invocation): Interruption {
  const { clusters } = report.plan;
  const failures = listReportedFailures(report);
  const [failure] = failures;
  const plan = findStoppedPlan(clusters, failure);
  const hasFailed = !report.cancelled && failure !== undefined && plan !== undefined;

  // If k3s has failed, the run's own error is only a symptom, such as a timeout, so the log takes its place.
  const logNotes = hasFailed ? plan.notes.filter(({ code, brief }) => code === 'k3s-log' && brief) : [];
  // Workloads that fail between two nodes' turns say nothing about the host of the step that has found them.
  const isBetweenTurns = plan?.failedUpgrade === undefined && plan?.notes.some(({ code }) => code === 'bad-release');
  const host = isBetweenTurns ? undefined : (failure?.host ?? logNotes[0]?.hosts[0]);
  const logNote = logNotes.find(({ hosts }) => hosts[0] === host);
  const opening = hasFailed ? describeWhatFailed(report, plan, host) : describeCancellation(report);
  const cause = logNote?.brief ?? (failure && sentence(failure.reason ?? failure.cause));

  // A failure outside a step that no retry fixes leaves servers that respond, but may hold different data.
  const isHealthTelling = hasFailed && !(failure.step === null && failure.isFinal);
  const state = [
    hasFailed ? describeHealth(isHealthTelling ? plan.health : undefined) : '',
    ...new Set(clusters.flatMap(describeNodesOutOfService).map(firstSentence)),
    ...clusters.flatMap(({ purpose: [goal] }) => (goal?.kind === 'restart' ? describeRestartedHosts(goal) : [])),
    ...clusters.flatMap(({ purpose: [goal] }) => (goal?.kind === 'drain' ? describeIncompleteDrain(goal) : [])),
    hasFailed ? describeChangedNodes(report, host) : '',
  ];
  const choices = plan !== undefined && executesSteps(report) ? listChoices(report, plan, invocation) : [];
  const lines = [opening, cause ?? '', state.join(' ').trim()].filter((line) => line !== '');

  const outOfService = hasFailed ? [] : nameNodesOutOfService(clusters);
  return {
    title: outOfService.length === 0 ? opening : `Cancelled: ${outOfService.join(' ')}`,
    summary: textBlocks([...lines, ...choices.map(toChoice)]),
    details: listBlocks('Details', listDetails(failures, logNote === undefined ? 1 : 0, clusters)),
    clusters: clusters.map((each) => (each === plan ? omitCoveredFindings(each, hasFailed, logNote) : each)),
  };
}

/** Clusters are changed one after the other, so a run stops in one of them. */
function findStoppedPlan(clusters: readonly ClusterPlan[], failure: Failure | undefined): ClusterPlan | undefined {
  const failed = clusters.find(({ cluster }) => cluster.name === failure?.cluster);
  const unfinished = clusters.find(({ steps }) => steps.some(({ state }) => state !== 'done'));
  return failed ?? unfinished ?? clusters.findLast(hasBegunSteps) ?? clusters[0];
}

function listDetails(failures: readonly Failure[], shown: number, clusters: readonly ClusterPlan[]): readonly Item[] {
  // The summary has only the first sentence of the note on an unfinished rollback. A failure may say the rest already.
  const isNew = (text: string): boolean =>
    text !== firstSentence(text) && !failures.some(({ reason }) => reason !== undefined && text.endsWith(reason));
  const rollbacks = clusters.flatMap(describeNodesOutOfService).filter(isNew);
  // A wait that has timed out advises on a server with a damaged datastore, which would mislead after a new release.
  const isUpgrade = shown === 0 && clusters.some(({ failedUpgrade }) => failedUpgrade);
  const causes = failures.map(({ cause }, index) => (isUpgrade && index === 0 ? firstSentence(cause) : cause));
  const texts = [...causes.slice(shown), ...rollbacks];
  return [...new Set(texts)].map((text) => ({ code: null, text: sentence(text) }));
}

function omitCoveredFindings(plan: ClusterPlan, hasFailed: boolean, logNote: Note | undefined): ClusterPlan {
  const covered = ['unfinished-migration'];
  if (hasFailed && hasGoal(plan, 'upgrade')) covered.push('bad-release');
  if (plan.failedUpgrade || (hasFailed && hasGoal(plan, 'restart', 'upgrade'))) covered.push('maintenance-pending');
  return {
    ...plan,
    refusals: plan.refusals.filter(({ code }) => code !== 'unfinished-migration'),
    notes: plan.notes.filter((note) => note !== logNote && !covered.includes(note.code)),
  };
}

function toChoice(choice: string | Item): Item {
  return typeof choice === 'string' ? { code: null, text: choice, isChoice: true } : { ...choice, isChoice: true };
}

function listChoices(report: RunReport, whole: ClusterPlan, invocation?: Invocation): readonly (string | Item)[] {
  if (whole.failedUpgrade !== undefined) return whole.failedUpgrade.choices;
  // Neither a retry nor a revert helps after a migration to etcd has failed, or while a server needs a rejoin.
  const { refusals, remedies } = selectFindings(whole);
  const repair = [...refusals, ...remedies].find(
    ({ code, remedy }) =>
      code === 'unfinished-migration' || (code === 'maintenance-pending' && remedy?.actions[0]?.kind === 'rejoin'),
  );
  if (repair !== undefined) return [repair];

  // Once an apply has gone on to its upgrade, its own changes are complete, and another command continues the run.
  const plan = whole.parts !== undefined && hasBegunSteps(whole.parts.upgrade) ? whole.parts.upgrade : whole;
  // Once a restart or an upgrade has deleted its record, the same command would begin anew instead of resuming.
  if (
    plan.steps.some(({ action, state, isRollback }) => action === 'end-maintenance' && state === 'done' && !isRollback)
  )
    return [`Nothing is left to resume. Check the result with ${commandFor('status')}.`];

  const failures = listReportedFailures(report);
  const failure = failures.find(({ isFinal }) => isFinal) ?? failures[0];
  const wayBack = failure?.alternative ?? describeWayBack(plan);
  let retry: string | Item = failure?.fix ?? `To continue, run ${report.repeat ?? SAME_COMMAND}.`;
  if (invocation !== undefined && plan === whole && !failure?.isFinal) {
    const lead = failure === undefined || failure.isUnconfirmed ? 'To continue,' : 'To retry, fix that and';
    const words = ['fleet-role', report.plan.mode, ...(invocation.host === null ? [] : [invocation.host])];
    const { title = '', lines } = retryBlock(lead, shellWords(words), invocation.retry);
    retry = { code: null, text: title, commands: lines.map((command) => ({ host: null, command })), hasOptions: true };
  }
  return wayBack === null ? [retry] : [retry, wayBack];
}

function describeWayBack(plan: ClusterPlan): string | null {
  if (plan.purpose.some((goal) => changesRoles(goal) && goal.kind !== 'rejoin'))
    return 'To give the change up, revert its commit.';
  if (hasGoal(plan, 'upgrade') && !isStoppedByTaint(plan)) {
    const steps = plan.notes.find(({ code }) => code === 'bad-release')?.message;
    return steps ?? `To give this release up, see ${manualLink('docs/trouble/upgrade-problems.md#go-back')}.`;
  }
  const [abandon] = plan.notes.find(({ code }) => code === 'maintenance-pending')?.remedy?.fallback ?? [];
  return abandon && hasGoal(plan, 'restart') ? `To give the restart up, run ${quoteCommands(abandon)}.` : null;
}
