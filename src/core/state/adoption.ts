import { memoize } from '#core/cache/memoize.js';
import { isObserved, mayBeServer } from './etcd/voters.js';
import type { Facts } from './facts.js';
import { type HostFacts, isUnprovisionedServer } from './host-facts.js';
import type { Member } from './observed/cluster.js';
import { runOf } from './run-kind.js';

// To adopt a cluster, the inventory normally has to match the running roles, and a valid inventory has an odd number of
// servers. These functions recognise the clusters for which those two rules need special handling.

/**
 * Whether the run is an adoption that has changed no node yet. Two things must not wait for an unrelated refusal: the
 * fence on a server without k3s, which keeps its installation from starting a second cluster, and the return of a node
 * that an interrupted adoption has left out of service. After a recovery, the hosts have their guards already.
 */
export function isAboutToAdopt(facts: Facts): boolean {
  const { state, members } = facts;
  if (!facts.isKnownUnadopted || runOf(state).kind !== 'apply' || members.recoveries.lastReset !== null) return false;
  const changed = new Set(state.observed.done.map(({ host }) => host));
  const hasBegun = (host: HostFacts): boolean => changed.has(host.name) || host.isCordonedByUs;
  return !facts.hosts.some((host) => hasBegun(host) && !isUnprovisionedServer(host));
}

/**
 * The hosts that could not be inspected, and that the responding cluster does not know. Until an apply has recorded
 * which cluster is the managed one, such a host may hold the real cluster, whatever its declared role.
 */
export const listUnseenHosts = memoize(({ members, hosts, state }: Facts): readonly HostFacts[] => {
  if (!state.observed.isLive || members.isIdentityRecorded || members.nodes === null) return [];
  // A Node that matches no host may be that host under another name.
  const names = new Set(hosts.map(({ host }) => host.nodeName));
  if ([...members.nodes.keys()].some((name) => !names.has(name))) return [];
  return hosts
    .filter((host) => host.desiredRole !== 'nobody' && mayBeServer(host) && !isObserved(host))
    .filter((host) => host.node === null && !host.isMember);
});

/** The inventory has turned fleet-role off, and no apply has finished that yet. */
export function isBeingTurnedOff({ isAdopted, state }: Facts): boolean {
  const { cluster } = state.desired;
  return cluster.isEnabled === false || (isAdopted && state.observed.isLive && cluster.isPreview === true);
}

/** Whether the host's new role makes up for a lost server, so that even the first apply may give it that role. */
export function makesUpForLoss(facts: Facts, host: HostFacts): boolean {
  return host.desiredRole === 'server' ? refillsCluster(facts) : host.isHealthyVoter && keepsOneSurvivor(facts);
}

/**
 * Whether the inventory only refills a cluster that has lost a server. Such a cluster cannot be adopted as it runs,
 * because it has a dead voter or an even number of working ones.
 */
function refillsCluster(facts: Facts): boolean {
  const { members, hosts, state } = facts;
  const hasLostServer = hosts.some(
    (host) => host.isDeclaredLost && host.current === null && host.node?.hasServerMetadata,
  );
  const working = members.healthyVoters.length;
  const demotesWorking = hosts.some((host) => host.isHealthyVoter && host.desiredRole !== 'server');
  const lacksOne = (working % 2 === 0 && !mustBeAdoptedAsItRuns(facts)) || hasLostServer;
  const declared = state.desired.cluster.servers.length;
  // A second server may have left etcd for a rejoin, which cannot finish until the lost one is removed.
  const keepsSize = hasLostServer && declared === hosts.filter(({ node }) => node?.hasServerMetadata).length;
  return working > 0 && lacksOne && !demotesWorking && (declared === working + 1 || keepsSize);
}

/**
 * Whether the inventory keeps one of the two servers that have survived a third. An owner without a spare machine has
 * no other way to an odd number of servers.
 */
function keepsOneSurvivor(facts: Facts): boolean {
  const { members, hosts } = facts;
  const [kept, ...others] = hosts.filter(({ desiredRole }) => desiredRole === 'server');
  // Once the lost server has left etcd, only its Node shows that there was a third.
  const serverNodes = [...(members.nodes?.values() ?? [])].filter(({ hasServerMetadata }) => hasServerMetadata);
  const hasLostServer = Math.max(members.voters.length, serverNodes.length) > 2 && !mustBeAdoptedAsItRuns(facts);
  return hasLostServer && kept?.isHealthyVoter === true && others.length === 0 && members.healthyVoters.length === 2;
}

/**
 * Whether the host is the one voter too many in a cluster that has an even number of them, and can be stopped without
 * losing quorum. No valid inventory matches such a cluster either.
 */
export function isSurplusVoter({ members, hosts }: Facts, host: HostFacts): boolean {
  const { length } = members.voters;
  const staying = hosts.filter((each) => each.desiredRole === 'server');
  const keepsOthers = staying.length === length - 1 && staying.every((each) => each.isHealthyVoter);
  const isRunningVoter = host.member === 'voter' && host.isUp('server');
  return length > 2 && length % 2 === 0 && keepsOthers && isRunningVoter && host.desiredRole !== 'server';
}

/**
 * Whether the cluster is not adopted yet, and has an odd number of voters that all work. A valid inventory can match it,
 * so no server has to leave. A voter that the inventory does not list is judged by its Node.
 */
export function mustBeAdoptedAsItRuns({ members, isAdopted }: Facts): boolean {
  const works = (member: Member): boolean =>
    members.unmatched.includes(member)
      ? members.nodes?.get(member.nodeName ?? '')?.ready === true
      : members.isHealthy(member);
  return !isAdopted && members.voters.length % 2 === 1 && members.voters.every(works);
}

/**
 * Whether a declared server has to wait until the cluster is adopted. Only a later apply migrates SQLite to etcd, and
 * joining an odd number of voters would make it even, which no valid inventory matches.
 */
export function joinsAfterAdoption({ members, isAdopted }: Facts, host: HostFacts): boolean {
  if (isAdopted || !members.isApiUp || members.recoveries.lastReset !== null) return false;
  return members.isSqlite || (host.member === 'none' && members.voters.length % 2 === 1);
}
