import { COMMANDS } from '#core/operations/command-properties.js';
import { ignoresCheck } from '#core/state/restart/overridable-checks.js';
import { hasUnfinishedUpgrade, runsOtherVersion } from '#core/state/upgrade/progress.js';
import type { ClusterRun } from './cluster-run.js';
import { describeUnready } from './unready-workloads.js';

/** What a run that has finished its steps still does with the baseline of the workloads. */
export async function closeBaseline(run: ClusterRun): Promise<void> {
  const { view, lock, options } = run;
  const facts = view.facts();
  if (!lock.isHeld || !facts.members.isApiUp) return;
  if (view.policy.recordsOutcome) return compareAtEnd(run);
  // After a trial of one node, the baseline stays for the others. A laptop that sleeps gets a new one.
  const hasNodeToChange = facts.hosts.some((host) => host.isInService && runsOtherVersion(host));
  const hasUpgradeEnded =
    COMMANDS[facts.state.intent.mode].upgrades && !hasUnfinishedUpgrade(facts) && !hasNodeToChange;
  // An error is ignored, because a later upgrade disregards this baseline.
  if (hasUpgradeEnded) await options.cluster.discardBaseline(facts.members.apiServers);
}

/**
 * A removal stops k3s after its wait, and a workload that a role change has gone on without may have recovered since.
 * So this result replaces the notes of the earlier waits.
 */
async function compareAtEnd({ view, steps, notes, options }: ClusterRun): Promise<void> {
  const facts = view.facts();
  const earlier = notes.filter(({ failure }) => failure !== undefined);
  const isLastWaitEnough = earlier.length === 0 && steps.started.at(-1)?.action === 'await-workloads';
  if (isLastWaitEnough || ignoresCheck(facts.state.intent, 'workloads')) return;
  const result = await options.cluster.awaitBaseline(facts.members.apiServers);
  if (!result.ok && !result.hasTimedOut) return;
  for (const note of earlier) notes.splice(notes.indexOf(note), 1);
  if (!result.ok) notes.push(describeUnready(result, [...new Set(earlier.flatMap(({ hosts }) => hosts))], facts));
}
