import type { Advice } from '#core/operations/advice.js';
import { quoteCommands, type RemedyAction, STATUS } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listOf } from '#core/text/lists.js';
import { removeIdentity } from './host-commands.js';

/**
 * Puts a harmless alternative ahead of `advice`, if a host has recorded a cluster identity that no datastore has.
 *
 * A host's record of the identity outlives its datastore, and an uninstall of k3s. So either that cluster was lost and
 * `advice` holds, or the host came from another cluster and only its record has to go. Only the operator knows which.
 *
 * `mismatched` is a host whose database was read, and does not have the identity that the host has recorded.
 */
export function addStaleIdentityAdvice({ hosts, state }: Facts, advice: Advice, mismatched?: HostFacts): Advice {
  const identityOf = ({ name, current }: HostFacts): string | null | undefined => {
    const served = state.observed.servers.get(name)?.identity;
    return served?.kind === 'known' ? served.value : current?.clusterId;
  };
  const hasDatastore = (host: HostFacts): boolean =>
    host.hasEtcdDatastore || (host.isOnSqlite && host.current?.wasOnSqlite === true);
  const withDatastore = hosts.filter((host) => hasDatastore(host) && host !== mismatched);
  const existing = new Set(withDatastore.map(identityOf));
  const withOrphanedRecord = hosts.filter(
    ({ current }) => current?.clusterId != null && !existing.has(current.clusterId),
  );
  if (withOrphanedRecord.length === 0) return advice;

  const removals = withOrphanedRecord.map(removeIdentity);
  const text =
    `No etcd datastore was seen for the cluster identity recorded on ${listOf(withOrphanedRecord)}. ` +
    `If such a host came from another cluster, only remove its files: ${quoteCommands(...removals)}. ` +
    `Otherwise: ${advice.text}`;
  const actions: readonly RemedyAction[] = [{ kind: 'manual' }, ...removals, STATUS];
  return { ...advice, text, remedy: { actions, fallback: advice.remedy.actions } };
}
