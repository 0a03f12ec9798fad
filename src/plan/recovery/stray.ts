import { removeRecoveryFiles } from '../../diagnosis/advice/host-commands.js';
import type { Refusal } from '../../operations/refusal.js';
import { quoteCommands, type RemedyAction, STATUS } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { formatTime } from '../../state/recovery-history.js';
import { isObserved } from '../../state/voters.js';
import { listNames, listOf, namesOf } from '../../text/lists.js';

/**
 * Some hosts have the file of a recovery that no server confirms. If the recovery was real, the servers hold the old
 * cluster, and a run must not build on them. If it was a drill, they must not be stopped. Only the operator can tell.
 */
export function checkUnconfirmedRecoveries(facts: Facts): readonly Refusal[] {
  const { stray } = facts.members.recoveries;
  const [newest] = stray;
  if (newest === undefined) return [];
  const { id, host: survivor } = newest.record;
  const holders = facts.hosts.filter(({ name }) =>
    stray.some(({ holder, record }) => holder === name && record.id === id),
  );
  const hasStoppedServer = facts.hosts.some((host) => host.hasEtcdDatastore && host.runningRole === null);
  const ofOutage =
    hasStoppedServer && facts.members.identity === null
      ? ' Until that is settled, no stopped server is safe to start.'
      : '';
  const cause = `${listNames(namesOf(holders))} ${holders.length === 1 ? 'has' : 'have'} the files of a recovery from ${survivor} at ${formatTime(id)}, but no server confirms it.${ofOutage}`;
  const removals = holders.map(removeRecoveryFiles);
  const removal: readonly RemedyAction[] = [{ kind: 'manual' }, ...removals, STATUS];
  // Without its record, the datastore of a drill would look like that of a stopped voter.
  const copy = holders.find((host) => host.hasEtcdDatastore && (host.name === survivor || !host.isHealthyVoter));
  const ofDrill = copy
    ? `If the datastore on ${copy.name} is from a drill, first stop k3s there and move server/db in its data directory aside. `
    : '';
  const ifStray = `${ofDrill}If the files are from a restore drill or another cluster, or the recovered cluster is gone for good, run ${quoteCommands(...removals)}.`;
  const refusal = { code: 'stray-recovery', hosts: namesOf(holders) } as const;

  const away = facts.hosts.filter((host) => host.desiredRole === 'server' && !isObserved(host));
  const holder = holders.find((host) => host.hasEtcdDatastore);
  if (away.length > 0 && holder === undefined) {
    const message = `${cause} First bring back ${listOf(away)}, which may hold the recovered cluster. ${ifStray}`;
    const actions = [...away.map(({ name }): RemedyAction => ({ kind: 'reconnect', host: name })), STATUS];
    return [{ ...refusal, message, remedy: { actions, fallback: removal } }];
  }
  const ifReal = adviseIfReal(facts, holder, survivor);
  const message = [cause, ifStray, ...(ifReal === null ? [] : [ifReal.text])].join(' ');
  return [{ ...refusal, message, remedy: { actions: removal, ...(ifReal && { fallback: ifReal.actions }) } }];
}

/** `holder` has both the files and a datastore. Null if no choice of the operator could bring such a cluster back. */
function adviseIfReal(
  facts: Facts,
  holder: HostFacts | undefined,
  survivor: string,
): { readonly text: string; readonly actions: readonly RemedyAction[] } | null {
  const owner = holder ?? facts.host(survivor);
  if (owner !== undefined && isObserved(owner) && !owner.hasEtcdDatastore) return null;
  const name = owner?.name ?? survivor;
  if (owner?.desiredRole !== 'server')
    return {
      text: `If the recovery was real, declare ${name} as a server, and run this again.`,
      actions: [{ kind: 'declare', host: name, role: 'server' }],
    };
  const old = facts.hosts.filter((host) => host !== owner && host.isUp('server'));
  const stopped = facts.hosts.filter((host) => host !== owner && host.hasEtcdDatastore && host.runningRole === null);
  if (holder === undefined || old.length + stopped.length === 0) return null;
  const fix =
    old.length > 0
      ? `stop k3s on ${listOf(old)}, which takes their API down, and run this again`
      : `move server/db in the data directory aside on ${listOf(stopped)}, and run this again`;
  return { text: `Only if ${name} has the data to keep, ${fix}.`, actions: [{ kind: 'manual' }] };
}
