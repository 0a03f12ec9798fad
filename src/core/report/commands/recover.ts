// The summary of the command `recover`.

import type { Cluster } from '#core/fleet/fleet.js';
import { adviseAgainstPlaybook } from '#core/fleet/tools/advice.js';
import { manualLink } from '#core/messages/manual.js';
import { commandFor } from '#core/messages/option-names.js';
import type { RecoveryGoal } from '#core/plan/outline/goals.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { formatList } from '#core/text/lists.js';
import type { RunReport } from '../run-report.js';
import { selectFindings } from '../select-findings.js';
import type { FindingLines, Summary } from '../summary/parts.js';
import { describePurpose } from '../summary/purpose.js';
import { describeProgress, isUnfinished } from '../summary/unfinished-run.js';
import { executesSteps } from '../verdict.js';

export const EXPERIMENTAL_RECOVERY_NOTICE = 'Recovery is experimental: it has not been run against real k3s.';

export function summarizeRecovery(
  report: RunReport,
  goal: RecoveryGoal,
  plan: ClusterPlan,
  findings: FindingLines,
): Summary {
  if (isUnfinished(report)) return { body: describeProgress(report, plan) };
  const { cluster, steps } = plan;
  const isRefused = plan.refusals.length > 0;
  const refusal = isRefused ? findings.firstFinding : [];
  if (steps.length === 0) {
    if (isRefused) return { body: refusal };
    return { body: [`Nothing to do: no recovery of ${cluster.name} is in progress.`] };
  }

  const purpose = describePurpose(plan);
  const { risks } = selectFindings(plan);
  const finalVoters = goal.kind === 'recover' ? steps.at(-1)?.voters?.after : undefined;
  const members = finalVoters === undefined ? [] : [`etcd members afterwards: ${formatList(finalVoters)}.`];
  if (!executesSteps(report))
    return { body: [...refusal, purpose, EXPERIMENTAL_RECOVERY_NOTICE, ...risks, ...members] };
  if (isRefused) return { body: [...refusal, `Unfinished: ${purpose}`] };
  return { body: [`Done: ${purpose}`, ...members, ...risks, describeNextStep(cluster, finalVoters)] };
}

/** `finalVoters` is undefined if the voters are unknown, or if the recovery was abandoned. */
function describeNextStep({ servers, hosts }: Cluster, finalVoters: readonly string[] | undefined): string {
  const missing = finalVoters === undefined ? [] : servers.filter((name) => !finalVoters.includes(name));
  if (missing.length === 0) return `Run ${commandFor('status')} for the next step.`;
  const fix = `repair or replace ${formatList(missing)}`;
  return `Next, ${fix}. For the commands, run ${commandFor('status')} or see ${manualLink('docs/trouble/recovery.md#5-restore-fault-tolerance')}. ${adviseAgainstPlaybook(hosts[0])}`;
}
