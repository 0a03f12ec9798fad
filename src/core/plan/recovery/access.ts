import { reconnect } from '#core/diagnosis/advice/manual-actions.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { sentence } from '#core/text/sentences.js';
import { accessBlocker, datastoreUnknownBlocker, identityBlocker } from '../rules/host-blockers.js';
import { refuseReset } from './reset-refusals.js';

/** Why no step of a recovery can run on this host; empty if steps can. */
export function checkAccess(facts: Facts, host: HostFacts): readonly Refusal[] {
  if (host.observation?.kind === 'unreachable')
    return refuseReset('unreachable', [host], sentence(host.observation.message), reconnect(host));
  const blocker = accessBlocker(facts, host) ?? identityBlocker(facts, host);
  if (blocker !== null) return [blocker];
  // No step of a recovery touches the datastore of a running agent, whatever role is declared for it.
  if (host.runningRole === 'agent') return [];
  const unknownDatastore = datastoreUnknownBlocker(facts, host);
  return unknownDatastore === null ? [] : [unknownDatastore];
}

/** Whether the host's state is known, and steps can run on it. No step touches the datastore of a running agent. */
export function isWritable(host: HostFacts): boolean {
  return (
    host.current?.obstacle === null &&
    (host.unknownState === null || host.runningRole === 'agent') &&
    host.isProvisioned
  );
}
