import type { Note } from '../../operations/refusal.js';
import { quoteCommands, STATUS } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { isGivenUp } from '../../state/lost-hosts/absence.js';

/** What the names that an edit adds to `fleet_role_lost_hosts` mean for its plan. `facts` precedes the steps. */
export function lostHostNotes(facts: Facts): readonly Note[] {
  // If the fleet branch has withdrawn the declaration, or could not be checked for that, these notes may not hold.
  if (facts.state.intent.withdrawal !== undefined) return [];
  return facts.hosts.flatMap((host) => {
    const message = host.isDeclaredLost ? describeLoss(facts, host) : null;
    return message === null ? [] : { code: 'lost-host', message, hosts: [host.name] };
  });
}

function describeLoss(facts: Facts, host: HostFacts): string | null {
  const { name } = host;
  if (host.isMember && isGivenUp(facts, host)) {
    const order = `${name} is declared lost, so it leaves etcd without a drain, before its replacement joins.`;
    return host.answersSsh ? order : `${order} If it is off, keep it off until the apply has finished.`;
  }
  if (facts.state.observed.isLive) {
    const isBack = host.isHealthyVoter && host.current?.obstacle === null;
    return isBack ? `${name} is declared lost, but is back, so it leaves etcd as usual.` : null;
  }
  // An offline plan leaves a lost server out of its assumed members only if the remaining ones are no majority.
  if (host.entry.before?.role === 'server') {
    return `${name} is one of too many lost servers for etcd to have quorum. This plan assumes that you have recovered the cluster: run ${quoteCommands(STATUS)} first.`;
  }
  return `${name} is declared lost. If it is still an etcd member, the apply removes it without a drain.`;
}
