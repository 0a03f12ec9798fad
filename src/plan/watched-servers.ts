import type { Step } from '../operations/step.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';

/**
 * The servers whose own API must be ready for a wait step to succeed. `facts` is the state that the step was planned
 * from: a voter that was unhealthy then was not harmed by the change, and may be the next one to be removed.
 */
export function watchedServers({ hosts, state }: Facts, step: Step): readonly HostFacts[] {
  const own = hosts.filter(({ name }) => name === step.host);
  if (step.action === 'await-ready') return step.role === 'server' ? own : [];
  if (step.action !== 'settle') return [];
  const others = hosts.filter(({ name, isHealthyVoter }) => isHealthyVoter && name !== step.host);
  if (state.intent.maintenance !== undefined) return [...others, ...own];
  return others.length > 0 ? others : own;
}
