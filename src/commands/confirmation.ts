import { UserError } from '../errors.js';
import { COMMANDS } from '../operations/command-properties.js';
import type { Step } from '../operations/step.js';
import { changesRole, confirmationKey, isDisruptive } from '../operations/step-properties.js';
import { failed, OK, type StepResult } from '../operations/step-result.js';
import { isConverged } from '../plan/next-steps.js';
import { storedWork, workAfterSuccess } from '../plan/pending-work.js';
import { type ClusterPlan, restoresApi } from '../plan/plan.js';
import type { Assessment } from '../reconcile/assess.js';
import { describeStep } from '../report/text.js';
import { Facts } from '../state/facts.js';
import { isSameWork } from '../state/observation.js';
import { rejoinTarget } from '../state/run.js';
import { type CommandContext, createReport } from './context.js';
import { describeSource, recordsCommit, recordWarning } from './source.js';

/**
 * Asks for confirmation if there is an operator to ask. Returns false if the plans would write nothing.
 * @throws UserError if the operator declines.
 */
export async function confirmPlans(
  context: CommandContext,
  assessments: readonly Assessment[],
  plans: readonly ClusterPlan[],
): Promise<boolean> {
  if (COMMANDS[context.event.mode].isDestructive)
    throw new Error(`${context.event.mode} is destructive, so its handler must ask for the cluster's name`);
  const { confirm, signal } = context.io;
  if (confirm === undefined) return true;
  const hasSteps = plans.some(({ steps }) => steps.length > 0);
  const changesRecord = plans.some(({ cluster, refusals }, index) => {
    const assessment = assessments[index];
    return cluster.valid && refusals.length === 0 && assessment !== undefined && !hasNothingToRecord(assessment);
  });
  if (signal.aborted || !(hasSteps || (changesRecord && recordsCommit(context)))) return false;
  const source = await describeSource(context);
  const warning = await recordWarning(context);
  const action = hasSteps ? `Apply this plan for ${source}?` : `Record ${source} as applied?`;
  const question = warning === null ? action : `Warning: ${warning} ${action}`;
  if (await confirm({ ...createReport(context, plans), dryRun: true, isFinished: true }, question, signal)) return true;
  throw new UserError('The plan was not confirmed. Nothing was changed.');
}

function hasNothingToRecord({ input: { desired, baseCommit }, intent, observed }: Assessment): boolean {
  if (!desired.cluster.isEnabled) return intent.relation === 'none';
  const facts = new Facts({ desired, intent, observed });
  // A rejoin that leaves work to an apply does not record its commit.
  if (rejoinTarget(intent) !== null && !isConverged(facts.state)) return true;
  return intent.relation === 'same' && isSameWork(storedWork(facts), workAfterSuccess(facts, baseCommit));
}

const INTERRUPTS = 1;
const CHANGES_ROLE = 2;

/**
 * Holds an apply, which replans after every batch, to the confirmed steps. It starts only if all of its steps were
 * confirmed. From then on, a host may need an unforeseen step to finish its change, so a step is rejected only if its
 * impact exceeds what was confirmed for that host.
 */
export function limitTo(
  confirmed: readonly Step[],
): (batch: readonly Step[], remaining: readonly Step[]) => StepResult {
  const impactOf = (step: Step): number => (changesRole(step) ? CHANGES_ROLE : isDisruptive(step) ? INTERRUPTS : 0);
  const shown = new Set(confirmed.map(confirmationKey));
  const allowed = new Map<string, number>();
  for (const step of confirmed) allowed.set(step.host, Math.max(allowed.get(step.host) ?? 0, impactOf(step)));
  let hasStarted = false;
  return (batch, remaining) => {
    const hosts = new Set(batch.map(({ host }) => host));
    const unconfirmed = [...batch, ...remaining].find((step) =>
      hasStarted
        ? hosts.has(step.host) && impactOf(step) > (allowed.get(step.host) ?? 0)
        : !shown.has(confirmationKey(step)),
    );
    if (unconfirmed !== undefined) {
      const needs = `needs the step "${describeStep(unconfirmed)}"`;
      return failed(
        hasStarted && restoresApi({ steps: confirmed })
          ? `The API is back. The cluster also ${needs}, which could not be planned in the outage and was not confirmed.`
          : `The cluster changed after the plan was confirmed, and now ${needs}.`,
      );
    }
    hasStarted = true;
    return OK;
  };
}
