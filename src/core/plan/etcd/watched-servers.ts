import type { Host } from '#core/fleet/fleet.js';
import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isNodeOperation } from '#core/state/run-kind.js';
import { namesOf } from '#core/text/lists.js';

// Which servers the executor talks to during a step.

/**
 * The servers whose own API a wait step checks. `await-ready` requires only its own host to be ready, and checks the
 * others for the `settle` that follows. `facts` is the state that the step was planned from: a voter that was unhealthy
 * then was not harmed by the change, and may be the next one to be removed.
 */
export function watchedServers({ hosts, state }: Facts, step: Step): readonly HostFacts[] {
  const awaitsServer = step.action === 'await-ready' && step.role === 'server';
  if (step.action !== 'settle' && !awaitsServer) return [];
  const own = hosts.filter(({ name }) => name === step.host);
  const otherVoters = hosts.filter(({ name, isHealthyVoter }) => isHealthyVoter && name !== step.host);
  // In a restart, an upgrade or an uncordon, no server leaves, so all of them must stay healthy.
  if (isNodeOperation(state.intent)) return [...otherVoters, ...own];
  // In any other run, a `settle` may follow the removal of its own host, so it checks that only if there is no other
  // voter.
  return awaitsServer || otherVoters.length === 0 ? own : otherVoters;
}

/**
 * The servers to use for a request during a batch. A server that is fenced for its removal can lose its member at any
 * moment, and its API may hang from then on. So it is used only if no other server responds.
 */
export function lastingApiServers(facts: Facts): readonly Host[] {
  const { apiServers } = facts.members;
  const lasting = apiServers.filter(({ name }) => {
    const host = facts.host(name);
    return !(host?.hasFenceFile && host.needsMemberRemoval);
  });
  return lasting.length > 0 ? lasting : apiServers;
}

/** The servers to use for a request about `target`. The target itself is used only if no other server responds. */
export function apiServersFor(facts: Facts, target: string): readonly Host[] {
  const apiServers = lastingApiServers(facts);
  const others = apiServers.filter(({ name }) => name !== target);
  return others.length > 0 ? others : apiServers;
}

/** The hosts whose state may explain why a wait step timed out. */
export function hostsToDiagnoseAfterTimeout(facts: Facts, step: Step): readonly string[] {
  if (['await-ready', 'await-voter', 'uncordon'].includes(step.action)) return [step.host];
  // A removal is carried out by the other servers, and the removed one is expected not to work.
  if (step.action === 'confirm-removed') return namesOf(apiServersFor(facts, step.host));
  return namesOf(watchedServers(facts, step));
}
