import { removeRecoveryFiles } from '#core/diagnosis/advice/host-commands.js';
import { powerOff, reconnect } from '#core/diagnosis/advice/manual-actions.js';
import { findingToNotice } from '#core/diagnosis/finding.js';
import { obstacle } from '#core/diagnosis/host/access.js';
import { addAlternative } from '#core/diagnosis/lost-hosts/beyond-repair.js';
import { adviseInWords } from '#core/operations/advice.js';
import type { RecoveryRecord } from '#core/operations/host-files.js';
import type { Refusal } from '#core/operations/refusal.js';
import { quoteCommands, type RemedyAction, STATUS } from '#core/operations/remedy.js';
import { isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listNames, listOf, namesOf } from '#core/text/lists.js';
import { formatTime } from '#core/text/time.js';

// Some hosts have the files of a recovery that no server confirms. If the recovery was real, the servers hold the old
// cluster, and a run must not build on them. If it was a restore drill, they must not be stopped. Only the operator can
// tell, so the run is refused with advice for both cases.
//
// For example, the agent n5 was once used to try out a restore, and still has the record of that recovery.

export function checkUnconfirmedRecoveries(facts: Facts): readonly Refusal[] {
  const unconfirmed = facts.members.recoveries.unconfirmedFiles;
  const newest = unconfirmed[0]?.record;
  if (newest === undefined) return [];
  const withFiles = facts.hosts.filter(({ name }) =>
    unconfirmed.some(({ holder, record }) => holder === name && record.id === newest.id),
  );
  return [refuseFiles(facts, withFiles, newest), ...withFiles.flatMap((host) => checkRemovable(facts, host))];
}

function refuseFiles(facts: Facts, withFiles: readonly HostFacts[], newest: RecoveryRecord): Refusal {
  const refusal = { code: 'stray-recovery', hosts: namesOf(withFiles) } as const;
  const cause = describeCause(facts, withFiles, newest);
  const ifDrill = adviseIfDrill(withFiles, newest.host);

  const unseenServers = facts.hosts.filter((host) => host.desiredRole === 'server' && !isObserved(host));
  const withDatastore = withFiles.find((host) => host.hasEtcdDatastore);
  if (unseenServers.length > 0 && withDatastore === undefined) {
    const message = `${cause} First bring back ${listOf(unseenServers)}, which may hold the recovered cluster. ${ifDrill.text}`;
    const actions = [...unseenServers.map(reconnect), STATUS];
    return { ...refusal, message, remedy: { actions, fallback: ifDrill.actions } };
  }

  const ifReal = adviseIfReal(facts, withDatastore, newest.host);
  if (ifReal === null) return { ...refusal, message: `${cause} ${ifDrill.text}`, remedy: { actions: ifDrill.actions } };
  const message = `${cause} ${ifDrill.text} ${ifReal.text}`;
  return { ...refusal, message, remedy: { actions: ifDrill.actions, fallback: ifReal.actions } };
}

/**
 * On a host that cannot be changed, such as one with a read-only disk, deleting the files may fail. They block every
 * run for as long as the host answers, so the operator has to repair it or power it off.
 */
function checkRemovable(facts: Facts, host: HostFacts): readonly Refusal[] {
  const { name, current } = host;
  const found = obstacle(facts, host);
  // Deleting the files needs no Docker engine.
  if (found === null || current?.engine !== undefined) return [];
  // A healthy voter may be needed for quorum. With a name conflict, the machine that answers may be another one.
  const mustKeepRunning = host.isHealthyVoter || facts.nodeMapping.conflicts.has(name);
  // The files may be the only sign of a real recovery, and a host that is off no longer shows them.
  const text = `Only if the files of the recovery are obsolete but cannot be deleted, and ${name} is beyond repair, power it off and run this again.`;
  const giveUp = adviseInWords(text, { kind: 'manual' }, powerOff(host), STATUS);
  const fix = mustKeepRunning ? found.fix : addAlternative(found.fix, giveUp);
  return [findingToNotice('stray-recovery', { ...found, fix, hosts: [name] })];
}

/** The advice for one of the two cases. */
interface Alternative {
  readonly text: string;
  readonly actions: readonly RemedyAction[];
}

function describeCause(facts: Facts, withFiles: readonly HostFacts[], { id, host: survivor }: RecoveryRecord): string {
  const hasStoppedServer = facts.hosts.some((host) => host.hasEtcdDatastore && host.runningRole === null);
  const isOutage = hasStoppedServer && !facts.members.isApiUp;
  const warning = isOutage ? ' Until that is settled, no stopped server is safe to start.' : '';
  const has = withFiles.length === 1 ? 'has' : 'have';
  return `${listNames(namesOf(withFiles))} ${has} the files of a recovery from ${survivor} at ${formatTime(id)}, but no server confirms it.${warning}`;
}

function adviseIfDrill(withFiles: readonly HostFacts[], survivor: string): Alternative {
  const removals = withFiles.map(removeRecoveryFiles);
  // Once its record is removed, the datastore of a drill would look like that of a stopped voter, so it has to go
  // first.
  const drillHost = withFiles.find((host) => host.hasEtcdDatastore && (host.name === survivor || !host.isHealthyVoter));
  const first = drillHost
    ? `If the datastore on ${drillHost.name} is from a drill, first stop k3s there and move server/db in its data directory aside. `
    : '';
  return {
    text: `${first}If the files are from a restore drill or another cluster, or the recovered cluster is gone for good, run ${quoteCommands(...removals)}.`,
    actions: [{ kind: 'manual' }, ...removals, STATUS],
  };
}

/**
 * `withDatastore` is a host that has both the files and a datastore. Null if no choice of the operator could bring the
 * recovered cluster back.
 */
function adviseIfReal(facts: Facts, withDatastore: HostFacts | undefined, survivor: string): Alternative | null {
  const recovered = withDatastore ?? facts.host(survivor);
  if (recovered !== undefined && isObserved(recovered) && !recovered.hasEtcdDatastore) return null;
  const name = recovered?.name ?? survivor;
  if (recovered?.desiredRole !== 'server') {
    const text = `If the recovery was real, declare ${name} as a server, and run this again.`;
    return { text, actions: [{ kind: 'declare', host: name, role: 'server' }] };
  }
  const others = facts.hosts.filter((host) => host !== recovered);
  const running = others.filter((host) => host.isUp('server'));
  const stopped = others.filter((host) => host.hasEtcdDatastore && host.runningRole === null);
  if (withDatastore === undefined || running.length + stopped.length === 0) return null;
  const fix =
    running.length > 0
      ? `stop k3s on ${listOf(running)}, which takes their API down, and run this again`
      : `move server/db in the data directory aside on ${listOf(stopped)}, and run this again`;
  return { text: `Only if ${name} has the data to keep, ${fix}.`, actions: [{ kind: 'manual' }] };
}
