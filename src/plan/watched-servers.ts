import type { Host } from '../fleet/fleet.js';
import type { Step } from '../operations/step.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { isMaintenance } from '../state/run.js';

/**
 * The servers whose own API a wait step checks. `await-ready` requires only its own host to be ready, and checks the
 * others for the `settle` that follows. `facts` is the state that the step was planned from: a voter that was unhealthy
 * then was not harmed by the change, and may be the next one to be removed.
 */
export function watchedServers({ hosts, state }: Facts, step: Step): readonly HostFacts[] {
  const own = hosts.filter(({ name }) => name === step.host);
  const isReadyWait = step.action === 'await-ready' && step.role === 'server';
  if (step.action !== 'settle' && !isReadyWait) return [];
  const others = hosts.filter(({ name, isHealthyVoter }) => isHealthyVoter && name !== step.host);
  if (isMaintenance(state.intent)) return [...others, ...own];
  return others.length > 0 && !isReadyWait ? others : own;
}

/** The servers to use for a request about `target`. The target itself is used only if no other server responds. */
export function apiServersFor({ members: { apiServers } }: Facts, target: string): readonly Host[] {
  const others = apiServers.filter(({ name }) => name !== target);
  return others.length > 0 ? others : apiServers;
}

/** The hosts whose state may explain why a wait step timed out, with its own host first. */
export function awaitedHosts(facts: Facts, step: Step): readonly string[] {
  if (step.action === 'await-ready') return [step.host];
  // A removal is carried out by the other servers, and the removed one is expected to stop.
  const servers = step.action === 'confirm-removed' ? apiServersFor(facts, step.host) : watchedServers(facts, step);
  const own = step.action === 'await-voter' ? [step.host] : [];
  return [...new Set([...own, ...servers.map(({ name }) => name)])];
}
