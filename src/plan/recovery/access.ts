import { advise, inlineCommands } from '../../operations/advice.js';
import type { Refusal } from '../../operations/refusal.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { sentence } from '../../text/sentences.js';
import { accessBlocker, datastoreUnknownBlocker, identityBlocker } from '../rules/host-blockers.js';

/** Why no step of a recovery can run on this host; empty if steps can. */
export function checkAccess(facts: Facts, host: HostFacts): readonly Refusal[] {
  if (host.observation?.kind === 'unreachable') {
    const advice = advise(sentence(host.observation.message), { kind: 'reconnect', host: host.name });
    return [{ code: 'unreachable', hosts: [host.name], ...inlineCommands(advice) }];
  }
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
