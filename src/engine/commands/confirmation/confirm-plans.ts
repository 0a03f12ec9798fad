// The confirmation prompt of the commands that are not destructive, and the check that holds a run to what was
// confirmed.

import { UserError } from '#core/messages/errors.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Step } from '#core/operations/step.js';
import {
  changesRole,
  confirmationKey,
  isDisruptive,
  listHostsOfSelectedSteps,
} from '#core/operations/step-properties.js';
import { failed, OK } from '#core/operations/step-result.js';
import { workAfterSuccess } from '#core/plan/apply/pending-work.js';
import { isConverged } from '#core/plan/next-steps.js';
import { type ClusterPlan, unguardedServers } from '#core/plan/plan.js';
import { restoresApi } from '#core/plan/simulate-run.js';
import { describeStep } from '#core/report/step-descriptions.js';
import { storedWork } from '#core/state/lost-hosts/deferred-work.js';
import { isSameWork } from '#core/state/observed/last-applied-record.js';
import { rejoinTarget } from '#core/state/run-kind.js';
import { formatList } from '#core/text/lists.js';
import { type Assessment, factsOf } from '#engine/reconcile/assess/assess.js';
import type { StepCheck } from '#engine/reconcile/executor/apply-options.js';
import { isFullyBlocked } from '#engine/reconcile/preflight/run-checks.js';
import { describeRiskOfRecording, describeSource, recordsCommit } from '../commit-checks/local-commit.js';
import { type CommandContext, createPreview } from '../invocation/context.js';

/**
 * Asks for confirmation if there is an operator to ask. Returns false if the plans would write nothing. `shown` are the
 * plans of the whole command, which may go on with an upgrade.
 * @throws UserError if the operator declines.
 */
export async function confirmPlans(
  context: CommandContext,
  assessments: readonly Assessment[],
  plans: readonly ClusterPlan[],
  shown = plans,
): Promise<boolean> {
  if (COMMANDS[context.event.mode].isDestructive)
    throw new Error(`${context.event.mode} is destructive, so its handler must ask for the cluster's name`);
  const { confirm, signal } = context.io;
  if (confirm === undefined) return true;

  const upgrades = shown.flatMap(({ parts }) => parts?.upgrade ?? []).filter((plan) => !isFullyBlocked(plan));
  const hasSteps = [...plans, ...upgrades].some(({ steps }) => steps.length > 0);
  const changesRecord = plans.some(({ cluster, refusals }, index) => {
    const assessment = assessments[index];
    return cluster.valid && refusals.length === 0 && assessment !== undefined && !hasNothingToRecord(assessment);
  });
  const writesAnything = hasSteps || (changesRecord && recordsCommit(context));
  if (signal.aborted || !writesAnything) return false;

  const source = await describeSource(context);
  const warning = await describeRiskOfRecording(context);
  const forgotten = plans.flatMap(({ refusals, forgottenHosts = [] }) => (refusals.length === 0 ? forgottenHosts : []));
  const forget = forgotten.length === 0 ? '' : `, and forget ${formatList(forgotten, forgotten.length)}`;
  const action = hasSteps ? `Apply this plan for ${source}${forget}?` : `Record ${source} as applied${forget}?`;
  const question = warning === null ? action : `Warning: ${warning} ${action}`;
  if (await confirm(createPreview(context, shown), question, signal)) return true;
  const followsApply = context.intent.maintenance?.followsApply;
  throw new UserError(`The plan was not confirmed. ${followsApply ? 'No node was upgraded' : 'Nothing was changed'}.`);
}

function hasNothingToRecord(assessment: Assessment): boolean {
  const { input, intent } = assessment;
  // Disabling fleet-role deletes the record. The relation is `none` once there is no record.
  if (!input.desired.cluster.isEnabled) return intent.relation === 'none';
  const facts = factsOf(assessment);
  if (!facts.isAdopted && unguardedServers(facts.state).length > 0) return true;
  // A rejoin that leaves work to an apply does not record its commit.
  if (rejoinTarget(intent) !== null && !isConverged(facts.state)) return true;
  return intent.relation === 'same' && isSameWork(storedWork(facts), workAfterSuccess(facts, input.baseCommit));
}

/** A deletion that the operator was not shown is left out, so that the demotion can finish without it. */
export function withConfirmedDeletions(assessment: Assessment, steps: readonly Step[]): Assessment {
  const announcedDeletions = listHostsOfSelectedSteps(steps, ['purge-keys']);
  return { ...assessment, intent: { ...assessment.intent, announcedDeletions } };
}

/** Confirming a step on a host also covers unforeseen steps there of the same or a lower impact. */
const IMPACT = { harmless: 0, interrupts: 1, changesRole: 2, deletesData: 3 } as const;

function rateImpact(step: Step): number {
  if (step.action === 'purge-keys') return IMPACT.deletesData;
  if (changesRole(step)) return IMPACT.changesRole;
  return isDisruptive(step) ? IMPACT.interrupts : IMPACT.harmless;
}

/**
 * Holds an apply, which replans after every batch, to the confirmed steps. It starts only if all of its steps were
 * confirmed. From then on, a host may need an unforeseen step to finish its change, so a step is rejected only if its
 * impact exceeds what was confirmed for that host. For example, a confirmed restart covers a drain, but no demotion.
 * The upgrade that ends an apply `hasStarted` with that apply.
 */
export function limitToConfirmed(confirmed: readonly Step[], options = { hasStarted: false }): StepCheck {
  const confirmedKeys = new Set(confirmed.map(confirmationKey));
  const impactByHost = new Map<string, number>();
  const confirmedImpact = (host: string): number => impactByHost.get(host) ?? IMPACT.harmless;
  for (const step of confirmed) impactByHost.set(step.host, Math.max(confirmedImpact(step.host), rateImpact(step)));

  let { hasStarted } = options;
  return (batch, remaining) => {
    const hostsOfBatch = new Set(batch.map(({ host }) => host));
    const wasNotShown = (step: Step): boolean => !confirmedKeys.has(confirmationKey(step));
    const exceedsImpact = (step: Step): boolean =>
      hostsOfBatch.has(step.host) && rateImpact(step) > confirmedImpact(step.host);
    const unconfirmed = [...batch, ...remaining].find(hasStarted ? exceedsImpact : wasNotShown);
    if (unconfirmed === undefined) {
      hasStarted = true;
      return OK;
    }
    const needs = `needs the step "${describeStep(unconfirmed)}"`;
    if (hasStarted && restoresApi({ steps: confirmed }))
      return failed(
        `The API is back. The cluster also ${needs}, which could not be planned in the outage and was not confirmed.`,
      );
    return failed(`The cluster changed after the plan was confirmed, and now ${needs}.`);
  };
}
