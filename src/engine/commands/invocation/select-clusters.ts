// Checks a command's HOST argument, and selects the clusters that the command acts on.

import { UserError } from '#core/messages/errors.js';
import { withLocation } from '#core/messages/problem.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import { formatList } from '#core/text/lists.js';
import type { CommandContext } from './context.js';

/** In a larger fleet, an error does not list the hosts to choose from. */
const MAX_LISTED_HOSTS = 20;

/** @throws UserError if there is a HOST argument, and it is not a host of any cluster. */
export function requireHost({ fleets: { head, inventory }, settings: { host } }: CommandContext): void {
  const names = head.clusters.flatMap(({ hosts }) => hosts.map(({ name }) => name));
  if (host === null || names.includes(host)) return;
  // The host may belong to an unreadable cluster.
  const problem = head.clusters.find(({ readable }) => !readable)?.problems[0];
  if (problem !== undefined) {
    throw new UserError(`Cannot look up ${host} because the inventory is unreadable. ${withLocation(problem)}`);
  }
  const cause = inventory?.groups.hosts.has(host)
    ? 'is in the inventory but not in a cluster group'
    : 'is not in the inventory';
  const choices = names.length === 0 || names.length > MAX_LISTED_HOSTS ? '' : `: ${names.join(', ')}`;
  throw new UserError(`The host ${JSON.stringify(host)} ${cause}. Use the inventory name of a cluster node${choices}.`);
}

export function listClustersOfHost({ inputs, settings: { host } }: CommandContext): readonly PlanInput[] {
  return inputs.filter(({ desired }) => desired.cluster.hosts.some(({ name }) => name === host));
}

/** For a command that requires a HOST argument. */
export function findClusterOfHost(context: CommandContext): PlanInput {
  requireHost(context);
  const [input] = listClustersOfHost(context);
  if (input === undefined) throw new Error(`${context.settings.host} is in the fleet, but in no planned cluster`);
  return input;
}

/**
 * Narrows the context for restart, upgrade, drain and uncordon. They act on the cluster of the HOST argument, or on
 * every managed cluster without one. They apply no edit, so they neither roll anything out nor remove an unreachable
 * server.
 * @throws UserError if the host is unknown, or if fleet-role manages none of those clusters.
 */
export function selectForNodeOperation(context: CommandContext): CommandContext {
  requireHost(context);
  const requested = context.settings.host === null ? context.inputs : listClustersOfHost(context);
  const inputs = requested.filter(({ desired }) => desired.cluster.isEnabled !== false);
  if (inputs.length === 0) {
    const names = formatList(requested.map(({ desired }) => desired.cluster.name));
    throw new UserError(`fleet-role does not manage ${names}. Set fleet_role_enabled: true and apply it first.`);
  }
  return { ...context, inputs, intent: { ...context.intent, rollout: 'declared', forceUnreachable: false } };
}
