// A command that can lose data acts on one host, and needs the name of that host's cluster as its confirmation.

import { UserError } from '#core/messages/errors.js';
import { optionNamed, optionNoun, optionValue } from '#core/messages/option-names.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { RunReport } from '#core/report/run-report.js';
import type { CommandContext } from '../invocation/context.js';
import type { Io } from '../invocation/io.js';

/** @throws UserError unless fleet-role manages the cluster, and `confirm` names it or is not set. */
export function requireManagedAndNamed({ settings: { host, confirm } }: CommandContext, { desired }: PlanInput): void {
  const { name, isEnabled, valid } = desired.cluster;
  if (valid && isEnabled !== true)
    throw new UserError(
      `fleet-role does not manage ${name}. Set fleet_role_enabled to true for all of its hosts, for example in group_vars/all.yml, and commit that. Uncommitted edits are not read.`,
    );
  if (confirm !== null && confirm !== name) {
    throw new UserError(
      `The ${optionNamed('confirm')} is ${JSON.stringify(confirm)}, but ${host} is in the cluster ${name}. Nothing was changed. Check the host, and pass the name of its cluster.`,
    );
  }
}

/**
 * Shows the plan and asks for the cluster's name. Returns false if there is no operator to ask.
 * @throws UserError for any other answer.
 */
export async function askForName(
  { confirm, signal }: Io,
  plan: RunReport,
  question: string,
  name: string,
): Promise<boolean> {
  if (confirm === undefined) return false;
  if (await confirm(plan, question, signal, name)) return true;
  throw new UserError(`The answer was not the cluster's name, ${name}. Nothing was changed.`);
}

/** For a run that has no operator to ask: adds a refusal that says how to confirm the plan. */
export function refuseAsUnconfirmed(plan: ClusterPlan): ClusterPlan {
  const { name } = plan.cluster;
  const message = `Nothing was changed, because this plan is not confirmed. Run this again with the ${optionNoun()} ${optionValue('confirm', name)}.`;
  return { ...plan, refusals: [...plan.refusals, { code: 'unconfirmed', message, hosts: [] }] };
}
