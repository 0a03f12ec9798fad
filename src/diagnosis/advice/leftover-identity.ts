import { type Advice, quoteCommands, type RemedyAction, STATUS } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { listOf } from '../../text/lists.js';
import { removeIdentity } from './host-commands.js';

/**
 * A host's record of the cluster identity outlives its datastore, and an uninstall of k3s. If no etcd datastore has the
 * recorded identity, either that cluster was lost and `advice` holds, or the host came from another cluster. Only the
 * operator knows which, and the harmless reading comes first. `mismatched` is a host whose database was read, and does
 * not have the identity that the host has recorded.
 */
export function unlessLeftOver({ hosts, state }: Facts, advice: Advice, mismatched?: HostFacts): Advice {
  const identityOf = ({ name, current }: HostFacts): string | null | undefined => {
    const served = state.observed.servers.get(name)?.identity;
    return served?.kind === 'known' ? served.value : current?.clusterId;
  };
  const held = new Set(hosts.filter((host) => host.hasEtcdDatastore && host !== mismatched).map(identityOf));
  const recorders = hosts.filter(({ current }) => current?.clusterId != null && !held.has(current.clusterId));
  if (recorders.length === 0) return advice;
  const removals = recorders.map(removeIdentity);
  const text = `No etcd datastore was seen for the cluster identity recorded on ${listOf(recorders)}. If such a host came from another cluster, only remove its files: ${quoteCommands(...removals)}. Otherwise: ${advice.text}`;
  const actions: readonly RemedyAction[] = [{ kind: 'manual' }, ...removals, STATUS];
  return { ...advice, text, remedy: { actions, fallback: advice.remedy.actions } };
}
