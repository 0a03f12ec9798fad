import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import { step } from '../host-plan.js';

/**
 * A run saves one snapshot before its first membership change or server restart, on a healthy server that stays. If
 * every server is being replaced, it saves one on a current server, and another on the first new server. A
 * snapshot from before a reset has other data, so it does not count afterwards.
 */
export function snapshotFirst(
  { hosts, state }: Facts,
  why = 'The etcd membership is about to change.',
): readonly Step[] {
  const healthy = hosts.filter((host) => host.isHealthyVoter);
  const server = healthy.find(({ desiredRole }) => desiredRole === 'server') ?? healthy[0];
  const last = state.observed.done.findLast(({ action }) => action === 'snapshot' || action === 'reset-cluster');
  const isSaved =
    last?.action === 'snapshot' &&
    hosts.some((host) => host.did('snapshot') && (host === server || host.desiredRole === 'server'));
  return server === undefined || isSaved ? [] : [step(server, { action: 'snapshot' }, why)];
}
