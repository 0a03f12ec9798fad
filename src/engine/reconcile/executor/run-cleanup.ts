// How a run that did not finish returns its nodes to service: it rolls back the upgrade or the role changes that it had
// begun, and lifts the cordons that it no longer needs.
//
// For example, n4 was drained for a promotion, and its server fails to start. The rollback makes n4 an agent again.

import type { Refusal } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';
import { shouldRollBack } from '#core/plan/restart/maintenance/roll-back.js';
import { hostsToRollBack, listNodesToUncordon } from '#core/plan/role-change/rollback.js';
import type { NodeUpgrade } from '#core/state/cluster-state.js';
import { isDown } from '#core/state/upgrade/progress.js';
import { namesOf } from '#core/text/lists.js';
import { hostLimit } from '../clients.js';
import { type ClusterRun, createStepContext } from './cluster-run.js';
import { executeStep } from './execute-step.js';
import type { Rollback } from './run-view.js';

export function listRunningAgents({ view }: ClusterRun): readonly string[] {
  return namesOf(view.facts().hosts.filter(({ runningRole }) => runningRole === 'agent'));
}

type Converge = (run: ClusterRun) => Promise<readonly Refusal[]>;

/**
 * k3s may exit only after the waits, or fail to bring the API back, so that the run ends with a refusal. Its release
 * has failed all the same. Returns whether the upgrade has left its node down.
 */
export function failIfDown({ view, outcome, steps }: ClusterRun, upgrade: NodeUpgrade): boolean {
  const facts = view.facts();
  const host = facts.host(upgrade.host);
  if (host === undefined || !isDown(facts, host)) return false;
  const last = steps.started.findLast((step) => step.host === host.name);
  if (last !== undefined && !outcome.failedHosts.includes(host.name))
    outcome.failAndSkipHost(last, `k3s ${upgrade.release} did not keep running on ${host.name}.`);
  return true;
}

/** Puts the previous release back on a node where the new one has not come up, if that is safe. */
export async function rollBackUpgrade(run: ClusterRun, upgrade: NodeUpgrade, converge: Converge): Promise<void> {
  const host = run.view.facts().host(upgrade.host);
  if (host && shouldRollBack(run.view.start.facts, host, upgrade))
    await rollBack(run, { hosts: [host.name], upgrade }, converge);
}

/** Rolls back the role changes that a failed step has interrupted. */
export async function rollBackRoleChanges(
  run: ClusterRun,
  formerAgents: readonly string[],
  converge: Converge,
): Promise<void> {
  const begun = hostsToRollBack(run.view.facts(), run.givenUp.omitHostSteps(run.steps.started), formerAgents);
  // A rollback makes a host an agent, and runs no checks. An earlier one may have found its release unfit for that.
  const hosts = begun.filter((name) => !run.preflight.boundHosts.includes(name));
  if (hosts.length > 0) await rollBack(run, { hosts }, converge);
}

/** A rollback is just another goal, so it runs through `converge`, the executor's ordinary loop. */
async function rollBack(run: ClusterRun, rollback: Rollback, converge: Converge): Promise<void> {
  const { view, outcome } = run;
  const { hosts } = rollback;
  const earlierFailureCount = outcome.failures.length;
  outcome.clearSkippedHosts();
  view.rollback = rollback;
  const refusals = await converge(run);
  view.rollback = null;

  const failures = outcome.failures.slice(earlierFailureCount);
  const causes = [...failures.map(({ reason }) => reason), ...refusals.map(({ message }) => message)];
  for (const cause of causes) {
    run.notes.push({ code: 'node-state', message: `The rollback did not finish. ${cause}`, hosts });
  }
}

/** Lifts this run's cordons from nodes whose change was abandoned after a failure, a refusal or a cancellation. */
export async function uncordonAbandonedNodes(run: ClusterRun): Promise<void> {
  const { view, steps, outcome, options } = run;
  const isCancelled = options.signal.aborted;
  const abandoned = listNodesToUncordon(view.factsAfterSteps(), steps.started, isCancelled);
  await hostLimit(options).map(abandoned, async ({ name }) => {
    let step: Step = { action: 'uncordon', host: name, why: 'The run ends without finishing this node.' };
    // A removal has evicted workloads that have not recovered, so its next attempt has to wait for the same ones.
    if (steps.started.findLast(({ host }) => host === name)?.action === 'await-workloads')
      step = { ...step, precedesWait: true };
    const result = await executeStep(step, createStepContext(run, new Map()));
    steps.addCleanupStep(step, result);
    if (!result.ok) outcome.fail({ kind: 'step', step, reason: result.reason });
  });
  if (abandoned.length > 0 && !isCancelled) await run.observer.observeServers();
}
