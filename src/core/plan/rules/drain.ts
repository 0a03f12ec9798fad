import { explainTakenOut } from '#core/diagnosis/drain.js';
import { findingToNotice } from '#core/diagnosis/finding.js';
import type { Refusal } from '#core/operations/refusal.js';
import { listTakenOutHosts } from '#core/state/drain.js';
import type { Facts, SafetyRule } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';

// A node that is taken out may look healthy, but the operator can turn it off at any moment.

/** Refuses the change of `host` because `out` is taken out. The fix is to return `out` to service. */
function refuse(facts: Facts, host: HostFacts, out: HostFacts, lead: string): Refusal {
  const { cause, fix } = explainTakenOut(facts, out);
  return {
    ...findingToNotice('taken-out', { cause: `${lead}: ${cause}`, fix, hosts: [host.name] }),
    causedBy: out.name,
  };
}

export const requireNotTakenOut: SafetyRule = (facts, host) =>
  host.isTakenOut ? refuse(facts, host, host, 'The node must be in service first') : null;

/**
 * No server stops while another is taken out. One that is no longer declared a server does not count: it is first in
 * the queue, so it has left etcd before any other stops.
 */
export const requireNoServerOut: SafetyRule = (facts, host) => {
  const out = listTakenOutHosts(facts).find((each) => each !== host && each.isMember && each.desiredRole === 'server');
  return out === undefined ? null : refuse(facts, host, out, `The cluster cannot spare the server ${host.name}`);
};
