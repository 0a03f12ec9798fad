import { type Advice, advise, withFallback } from '#core/operations/advice.js';
import { APPLY, MANUAL, quoteCommands, rejoin, STATUS } from '#core/operations/remedy.js';
import { haveDifferentCas } from '#core/state/certificates/ca-rotation.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { rejoinTarget } from '#core/state/run-kind.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { removeIdentity, stopServer } from '../advice/host-commands.js';
import { declareRole } from '../advice/manual-actions.js';
import { addStaleIdentityAdvice } from '../advice/stale-identity.js';
import { type ClusterDetector, type Finding, finding } from '../finding.js';
import { describeSqliteRestore, findRecordedSqliteServer } from '../outage/sqlite-backup.js';

// The hosts of one inventory belong to more than one cluster. For example, the server n1 is wiped, and a playbook
// bootstraps a new cluster there while n2 and n3 keep serving the old one.
//
// If it is known which cluster is the managed one, the fix moves the other's datastore aside. If that is not known, the
// wrong choice would discard the cluster's data, so the finding gives the evidence and the operator decides.

export const secondCluster: ClusterDetector = (facts) => {
  const { foreignClusters, conflictingDatastores } = facts.members;
  const hosts =
    foreignClusters.length > 0 ? foreignClusters.flatMap((cluster) => cluster.hosts) : conflictingDatastores;
  return hosts.length === 0 ? [] : [{ ...explain(facts), hosts }];
};

/** Stopping a server is not enough: its datastore would still conflict, and any start would bring its cluster back. */
const CHOOSE =
  'Decide which cluster to keep. On the servers of the other cluster, stop k3s and move server/db in its ' +
  'data directory aside. Then run this again.';

const OLD_COPY = 'One side may come from an old disk image, a snapshot or a join that never finished';

function explain(facts: Facts): Finding {
  const { members, state, hosts } = facts;
  // These hosts serve an API that is not known to be the managed cluster's.
  const responding = hosts.filter((host) => members.servesForeignCluster(host.name));
  if (members.isApiUp) return explainForeignServers(facts, responding);
  if (members.conflictingDatastores.length === 0) return explainDisagreeingServers(facts, responding);
  const { name } = state.desired.cluster;
  return {
    cause: `fleet-role cannot determine which cluster is ${name}: ${describeConflictingDatastores(facts)}.`,
    fix: adviseChoice(facts, responding),
  };
}

/** The servers of each foreign cluster, such as `n1; n2 and n3`. */
function formatForeignClusters({ members }: Facts): string {
  return members.foreignClusters.map((cluster) => cluster.hosts.join(' and ')).join('; ');
}

/** The managed cluster responds too. A declared server rejoins it, and any other host is stopped for an apply. */
function explainForeignServers(facts: Facts, foreign: readonly HostFacts[]): Finding {
  const { name } = facts.state.desired.cluster;
  const belong = foreign.length > 1 ? 'belong' : 'belongs';
  const cause = `${formatForeignClusters(facts)} ${belong} to a different cluster than the rest of ${name}.`;
  const servers = foreign.filter(({ desiredRole }) => desiredRole === 'server');
  const stops = foreign.filter((host) => !servers.includes(host)).map(stopServer);
  const repairs = servers.length > 0 ? namesOf(servers).map(rejoin) : [APPLY];
  return finding(cause, 'To move that datastore aside, run:', ...stops, ...repairs);
}

/** A clause with the evidence that some datastores belong to different clusters, or are diverged copies of one. */
function describeConflictingDatastores(facts: Facts): string {
  const { members, hosts } = facts;
  const conflicting = hosts.filter(({ name }) => members.conflictingDatastores.includes(name));
  const responding = hosts.filter((host) => members.servesForeignCluster(host.name) && !conflicting.includes(host));
  if (responding.length === 0) return describeStoppedDatastores(conflicting);

  const lead = `one responds on ${namesOf(responding).join(' and ')}`;
  const names = namesOf(conflicting).join(' and ');
  const shareCa = conflicting.every((host) =>
    responding.every((each) => !haveDifferentCas(each.current, host.current)),
  );
  if (shareCa && members.isIdentityRecorded)
    return `${lead}, but it does not list ${names}, where another copy of its data may be. ${OLD_COPY}`;
  const agents = hosts.filter(({ runningRole }) => runningRole === 'agent');
  const trustedCas = agents.flatMap(({ current }) => current?.trustedCa || []);
  if (conflicting.every(({ current }) => trustedCas.includes(current?.serverCa ?? '')))
    return `${lead}, but the agents trust the CA of ${names}`;
  return `${lead}, but the datastore on ${names} may be from an earlier cluster`;
}

function describeStoppedDatastores(conflicting: readonly HostFacts[]): string {
  const listsOnlyItself = ({ current }: HostFacts): boolean =>
    current?.isOnlyMember === true && current.clusterId !== null;
  const [alone, ...alsoAlone] = conflicting.filter(listsOnlyItself);
  if (alone !== undefined) {
    const others = [...alsoAlone, ...conflicting.filter((host) => !listsOnlyItself(host))];
    const othersHaveOne = `${listOf(others)} also ${others.length === 1 ? 'has' : 'have'} one`;
    return `the datastore on ${alone.name} lists no other member, but ${othersHaveOne}. ${OLD_COPY}`;
  }
  const byCa = Map.groupBy(conflicting, ({ current }) => current?.serverCa);
  const groups = [...byCa.values()].map((group) => namesOf(group).join(' and '));
  return `its servers have datastores with different CAs (${groups.join('; ')})`;
}

/**
 * If the conflicting servers are unreachable or have no data, there is nothing to stop or move aside on them. The
 * operator then chooses the cluster that responds by declaring its host as a server.
 */
function adviseChoice({ members, hosts }: Facts, responding: readonly HostFacts[]): Advice {
  const hasDataToMove = hosts.some((host) => members.conflictingDatastores.includes(host.name) && host.hasServerData);
  if (hasDataToMove || responding.length === 0 || responding.some(({ desiredRole }) => desiredRole === 'server'))
    return advise(CHOOSE);
  const text = `${CHOOSE} To keep the cluster on ${listOf(responding)}, declare ${responding.length === 1 ? 'that host as a server' : 'those hosts as servers'}.`;
  return withFallback(advise(text), ...responding.map((host) => declareRole(host, 'server')));
}

/** Some servers respond, and none of their clusters is known to be the managed one. */
function explainDisagreeingServers(facts: Facts, responding: readonly HostFacts[]): Finding {
  const { name } = facts.state.desired.cluster;
  const ruledOut = listRuledOutServers(facts, responding);
  const sqliteServer = findRecordedSqliteServer(facts);
  if (sqliteServer !== undefined && ruledOut.includes(sqliteServer)) return explainReplacedSqlite(sqliteServer, name);
  const groups = formatForeignClusters(facts);
  const cause =
    `fleet-role cannot determine which cluster is ${name}, ` +
    `because its servers disagree on the cluster identity or members (${groups}).`;
  if (ruledOut.length > 0) return { cause, fix: addStaleIdentityAdvice(facts, adviseStopping(ruledOut)) };
  if (responding.every((host) => host.name === rejoinTarget(facts.state.intent))) {
    const noPeer = `${groups} cannot rejoin, because no other server of ${name} responds.`;
    return finding(noPeer, 'Leave it running, and run:', STATUS);
  }
  return { cause, fix: addStaleIdentityAdvice(facts, advise(CHOOSE)) };
}

/** The usual advice would move all of server/db aside, and with it the backups, which may be all that is left. */
function explainReplacedSqlite(host: HostFacts, cluster: string): Finding {
  const removal = removeIdentity(host);
  const text = `To get it back, ${describeSqliteRestore()}. Only if you have replaced the cluster on purpose, run ${quoteCommands(removal)}.`;
  const cause = `${host.name} serves another cluster than ${cluster}, which it had on SQLite.`;
  return { cause, fix: withFallback(advise(text), removal, STATUS) };
}

/** The servers whose cluster cannot be the managed one, and whose identity no host has recorded. */
function listRuledOutServers({ members, hosts }: Facts, responding: readonly HostFacts[]): readonly HostFacts[] {
  // Every host counts, because a server whose demotion is pending has a record too.
  const recorded = new Set(hosts.flatMap(({ current }) => current?.clusterId ?? []));
  const unrecorded = members.foreignClusters.filter(({ identity }) => !recorded.has(identity));
  return responding.filter(
    ({ name }) => members.ruledOutServers.includes(name) && unrecorded.some((cluster) => cluster.hosts.includes(name)),
  );
}

function adviseStopping(servers: readonly HostFacts[]): Advice {
  const text =
    `No host has recorded the cluster on ${listOf(servers)}. ` +
    'If the addresses in the inventory are right, stop k3s there, which takes its API down';
  const stops = servers.map(stopServer);
  // A host's record of the old identity outlives its datastore. Once such a server is stopped, nothing shows that its
  // new datastore is another cluster's, and it would be started again to regain quorum. The datastore must therefore
  // go.
  const hasOldRecord = servers.some(({ current }) => current?.clusterId != null);
  if (!hasOldRecord) return advise(`${text}:`, ...stops, STATUS);
  const move = 'and then move server/db in its data directory aside';
  return advise(`${text}, ${move}:`, ...stops, ...MANUAL.actions, STATUS);
}
