import { type Advice, advise } from '#core/operations/advice.js';
import { APPLY } from '#core/operations/remedy.js';
import { isSurplusVoter } from '#core/state/adoption.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { stopServer } from './host-commands.js';

/**
 * For a cluster that is not adopted yet and has an even number of voters, of which this host is the one too many; null
 * otherwise. The first apply demotes no working server. The operator therefore stops this one, which confirms that it
 * is the one to leave.
 */
export function adviseSurplusVoter(facts: Facts, host: HostFacts): Advice | null {
  if (!isSurplusVoter(facts, host)) return null;
  const text =
    `etcd has ${facts.members.voters.length} voters, which tolerate no more failures than ${facts.members.voters.length - 1}. ` +
    `To remove ${host.name} from etcd, run:`;
  return advise(text, stopServer(host), APPLY);
}
