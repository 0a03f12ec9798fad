import { memoize } from '#core/cache/memoize.js';
import { adviseHostRepair } from '#core/diagnosis/views/status.js';
import { inlineCommands, withCause } from '#core/operations/advice.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isAddedAgent } from '#core/state/lost-hosts/absence.js';

// An edit that removes agents and adds others usually replaces them. For example, it deletes n4 and n5, and adds n6,
// which has no k3s yet. If n4 and n5 left regardless, no agent would remain to run their pods.

/** Why this agent may not leave the cluster yet; null if it may, or if it is no working agent that leaves. */
export function checkAddedAgentsJoined(facts: Facts, host: HostFacts): Refusal | null {
  if (host.desiredRole !== 'nobody' || host.runningRole !== 'agent' || !host.isInService) return null;
  const missing = findMissingAgent(facts);
  if (missing === undefined) return null;
  const cause = `${host.name} stays in the cluster until ${missing.name} has joined.`;
  const advice = inlineCommands(withCause(cause, adviseHostRepair(facts, missing)));
  return { code: 'pending-change', hosts: [host.name], causedBy: missing.name, ...advice };
}

// A host from another cluster of the inventory joins only after it has left that one. If two clusters exchanged agents,
// each would wait for the other.
const findMissingAgent = memoize(({ hosts }: Facts) =>
  hosts.find((host) => isAddedAgent(host) && host.entry.movedAcross === null && !hasJoined(host)),
);

/** If the host cannot be inspected, as when it rejects the login, its Node decides. */
function hasJoined(host: HostFacts): boolean {
  return host.service('agent') === null ? host.node?.ready === true : host.isInService;
}
