import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { step } from '../host-plan.js';
import { identityBlocker } from '../rules/host-blockers.js';
import { isWritable } from './access.js';

// Stops the servers of the cluster as it was before a reset. A recovery does that to every server before its reset. Any
// later apply does it to a superseded server, such as one that was powered off during the recovery.

/** Fences and stops a server without a drain. The result is empty once it is both. */
export function planShutdown(host: HostFacts, why: string): readonly Step[] {
  const { current } = host;
  const server = host.service('server');
  if (current === null || server === null || server.state === 'absent') return [];
  const steps: Step[] = [];
  if (!current.hasGuards) steps.push(step(host, { action: 'install-guards' }, why));
  if (!host.hasFenceFile) steps.push(step(host, { action: 'write-role', role: 'nobody' }, why));

  if (!server.guarded) {
    // Whether new guards need a restart is observed after they are installed.
    if (!current.hasGuards) return steps;
    steps.push(step(host, { action: 'restart-service', role: 'server' }, why));
  }
  // A unit that its guards skipped has no process, and a stop does not change its state.
  const isDown = server.state === 'stopped' || (server.state === 'held' && host.runsUnderSystemd);
  if (!server.guarded || !isDown) steps.push(step(host, { action: 'stop-service', role: 'server' }, why));
  if (host.isUp('agent')) steps.push(step(host, { action: 'stop-service', role: 'agent' }, why));
  return steps;
}

/**
 * Stops all superseded servers at once, and in the next round moves their datastores aside. Only the member list of the
 * recovered cluster proves that they are not needed, so that cluster must respond.
 */
export function planSuperseded(facts: Facts): readonly Step[] {
  const { members } = facts;
  const record = members.recoveries.lastReset;
  if (record === null) return [];
  if (record.identity != null && record.identity !== members.identity) return [];
  // The record is believed because a declared server has it, so there must be no doubt about which machine that is.
  if (members.apiServers.some(({ name }) => facts.nodeMapping.conflicts.has(name))) return [];
  const why = "The server's datastore is from before the recovery.";
  const hosts = facts.hosts.filter(
    (host) => host.isSuperseded && host.member === 'none' && isWritable(host) && identityBlocker(facts, host) === null,
  );
  const shutdown = hosts.flatMap((host) => planShutdown(host, why));
  return shutdown.length > 0 ? shutdown : hosts.map((host) => step(host, { action: 'set-datastore-aside' }, why));
}
