import { type Advice, APPLY, advise } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { isSurplusVoter } from '../../state/voters.js';
import { stopServer } from './host-commands.js';

/**
 * The first apply demotes no working server, and the inventory cannot declare an even number of them. Stopping the
 * server is how the operator confirms that it is the one to leave. Null if the cluster is not in that situation.
 */
export function adviseSurplusVoter(facts: Facts, host: HostFacts): Advice | null {
  if (!isSurplusVoter(facts, host)) return null;
  const text = `etcd has ${facts.members.voters.length} voters, and the inventory must declare an odd number. To remove ${host.name} from etcd, run:`;
  return advise(text, stopServer(host), APPLY);
}
