import { type Advice, APPLY, advise, MANUAL, rejoin, STATUS, withFallback } from '../../operations/remedy.js';
import { haveDifferentCas } from '../../state/authority.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { rejoinTarget } from '../../state/run.js';
import { listOf, namesOf } from '../../text/lists.js';
import { stopServer } from '../advice/host-commands.js';
import { unlessLeftOver } from '../advice/leftover-identity.js';
import { type ClusterDetector, type Finding, finding } from '../finding.js';

/** Some hosts serve a cluster that is not the managed one, or that cannot be told from it. */
export const secondCluster: ClusterDetector = (facts) => {
  const { foreignClusters, rivalServers } = facts.members;
  const hosts = foreignClusters.length > 0 ? foreignClusters.flatMap((partition) => partition.hosts) : rivalServers;
  return hosts.length === 0 ? [] : [{ ...describe(facts), hosts }];
};

/** A server that is only stopped would still compete with the others, and any start would bring its cluster back. */
const CHOOSE =
  'Decide which cluster to keep. On the servers of the other, stop k3s and move server/db in its data directory aside. Then run this again.';

const OLD_COPY = 'One side may come from an old disk image, a snapshot or a join that never finished';

const isCopy = ({ current }: HostFacts): boolean => current?.isOnlyMember === true && current.clusterId !== null;

function describeRivals({ members, hosts }: Facts): string {
  const rivals = hosts.filter(({ name }) => members.rivalServers.includes(name));
  const responding = hosts.filter((host) => members.servesForeignCluster(host.name) && !rivals.includes(host));
  const [copy, ...unlisted] = rivals.toSorted((a, b) => Number(isCopy(b)) - Number(isCopy(a)));
  if (responding.length === 0 && copy !== undefined && isCopy(copy))
    return `the datastore on ${copy.name} lists no other member, but ${listOf(unlisted)} also ${unlisted.length === 1 ? 'has' : 'have'} one. ${OLD_COPY}`;
  if (responding.length === 0) {
    const groups = Map.groupBy(rivals, ({ current }) => current?.serverCa);
    const names = [...groups.values()].map((group) => namesOf(group).join(' and '));
    return `its servers have datastores with different CAs (${names.join('; ')})`;
  }
  const names = namesOf(rivals).join(' and ');
  if (
    rivals.every(({ current }) => responding.every((each) => !haveDifferentCas(each.current, current))) &&
    members.isIdentityRecorded
  )
    return `one responds on ${namesOf(responding).join(' and ')}, but it does not list ${names}, where another copy of its data may be. ${OLD_COPY}`;
  const trusted = hosts.flatMap(({ runningRole, current }) => (runningRole === 'agent' && current?.trustedCa) || []);
  const evidence = rivals.every(({ current }) => trusted.includes(current?.serverCa ?? ''))
    ? `the agents trust the CA of ${names}`
    : `the datastore on ${names} may be from an earlier one`;
  return `one responds on ${namesOf(responding).join(' and ')}, but ${evidence}`;
}

/** Nothing can be stopped on rivals that are away or empty. Declaring the host that responds is then how to choose it. */
function adviseChoice({ members, hosts }: Facts, responding: readonly HostFacts[]): Advice {
  const hasRivalData = hosts.some((host) => members.rivalServers.includes(host.name) && host.hasServerData);
  if (hasRivalData || responding.length === 0 || responding.some(({ desiredRole }) => desiredRole === 'server'))
    return advise(CHOOSE);
  const declarations = responding.map(({ name }) => ({ kind: 'declare', host: name, role: 'server' }) as const);
  const text = `${CHOOSE} To keep the one on ${listOf(responding)}, declare that host as a server.`;
  return withFallback(advise(text), ...declarations);
}

function describe(facts: Facts): Finding {
  const { members, state, hosts } = facts;
  const { name } = state.desired.cluster;
  const groups = members.foreignClusters.map((partition) => partition.hosts.join(' and ')).join('; ');
  const foreign = hosts.filter((host) => members.servesForeignCluster(host.name));
  if (members.identity !== null) {
    const servers = foreign.filter(({ desiredRole }) => desiredRole === 'server');
    return finding(
      `${groups} ${foreign.length > 1 ? 'belong' : 'belongs'} to a different cluster than the rest of ${name}.`,
      'To move that datastore aside, run:',
      ...foreign.filter((host) => !servers.includes(host)).map(stopServer),
      ...(servers.length > 0 ? namesOf(servers).map(rejoin) : [APPLY]),
    );
  }
  if (members.rivalServers.length > 0)
    return {
      cause: `fleet-role cannot determine which cluster is ${name}: ${describeRivals(facts)}.`,
      fix: adviseChoice(facts, foreign),
    };
  const cause = `fleet-role cannot determine which cluster is ${name}, because its servers disagree on the cluster identity or members (${groups}).`;
  const recorded = new Set(hosts.flatMap(({ current }) => current?.clusterId ?? []));
  // A server whose demotion is pending has a record too.
  const unrecorded = members.foreignClusters.filter(({ identity }) => !recorded.has(identity));
  const wrong = foreign.filter(
    (host) =>
      members.strayServers.includes(host.name) && unrecorded.some((partition) => partition.hosts.includes(host.name)),
  );
  if (wrong.length > 0) {
    const evidence = `No host has recorded the cluster on ${listOf(wrong)}.`;
    // The record of the identity outlives a datastore. Once such a server is stopped, nothing shows that its new
    // datastore is another cluster's, and it would be started again to regain quorum.
    const movesData = wrong.some(({ current }) => current?.clusterId != null);
    const move = movesData ? ', and then move server/db in its data directory aside' : '';
    const fix = `${evidence} If the addresses in the inventory are right, stop k3s there, which takes its API down${move}:`;
    const actions = [...wrong.map(stopServer), ...(movesData ? MANUAL.actions : []), STATUS];
    return { cause, fix: unlessLeftOver(facts, advise(fix, ...actions)) };
  }
  return foreign.every((host) => host.name === rejoinTarget(state.intent))
    ? finding(
        `${groups} cannot rejoin, because no other server of ${name} responds.`,
        'Leave it running, and run:',
        STATUS,
      )
    : { cause, fix: unlessLeftOver(facts, advise(CHOOSE)) };
}
