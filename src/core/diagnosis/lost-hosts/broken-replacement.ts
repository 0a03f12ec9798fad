import { type Advice, advise, withCause, withFallback } from '#core/operations/advice.js';
import { APPLY } from '#core/operations/remedy.js';
import { trustsForeignCa } from '#core/state/certificates/foreign-ca.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { readLog, startService } from '../advice/host-commands.js';
import { declareRole } from '../advice/manual-actions.js';

// An agent that is to replace a dead server has to work first. One that does not can be neither checked nor drained, and
// whatever broke it, such as a full disk, would probably break its server too.
//
// The usual detectors look at the declared role, which is "server", and would advise the apply that is being refused.

/** The cause and the fix; null if the host's agent works, or if the promotion does not depend on it. */
export function adviseRepairingReplacement(facts: Facts, host: HostFacts): Advice | null {
  const { name } = host;
  if (!facts.state.observed.isLive || !shouldRunAgent(host) || host.isInService) return null;
  const keepsExiting = host.service('agent')?.isCrashLooping;
  // A playbook may have pointed a new machine at the dead server. It has no Node to drain, and gets a new join URL.
  if (host.node === null && !keepsExiting) return null;
  if (!host.isUp('agent')) {
    const fix = advise('To start it and continue, run:', startService(host, 'agent'), APPLY);
    return withCause(`The agent on ${name} is stopped.`, fix);
  }
  if (isRepairedByPromotion(facts, host)) return null;
  const fault = keepsExiting ? 'keeps exiting' : 'is not Ready';
  const fix = advise('Promote another agent instead, or fix the error in its log:', readLog(host));
  return withCause(`The agent on ${name} ${fault}.`, withFallback(fix, declareRole(host, 'agent'), APPLY));
}

/** False for a host that is fenced or has a server, as after an interrupted promotion or a playbook run. */
function shouldRunAgent(host: HostFacts): boolean {
  const isAllowed = (host.current?.roleFile ?? 'agent') === 'agent';
  const isInstalled = (host.service('agent')?.state ?? 'absent') !== 'absent';
  return isAllowed && isInstalled && !host.isUp('server');
}

/** The agent fails because of something that its promotion replaces, such as the password of an earlier machine. */
function isRepairedByPromotion(facts: Facts, host: HostFacts): boolean {
  const hasServerSettings = Boolean(host.current?.serverLeftovers?.length);
  return hasServerSettings || host.hasStaleNodePassword || trustsForeignCa(facts, host);
}
