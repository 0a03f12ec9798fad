import type { Members } from '../etcd/members.js';
import type { HostFacts } from '../host-facts.js';

// The rules that choose one host's join URL. They prefer the inventory's URL, then the one that the host has, and then
// any server that stays. A shared endpoint is a URL that names no host, such as that of a load balancer.
//
// For example, the inventory makes n4 the server to join, but n4 is still an agent. A host that joins through n2 keeps
// that URL if n2 stays a voter. If n2 is being demoted, the host gets another voter until n4 has been promoted.

/** What the choice of one host's join URL depends on. */
interface Situation {
  readonly hosts: readonly HostFacts[];
  readonly members: Members;
  /** False in an offline plan. */
  readonly isObserved: boolean;
  readonly host: HostFacts;
  /** The URL that the inventory asks for, and the one that the host has. */
  readonly declared: string;
  readonly written: string;
  /** The hosts that those URLs name; undefined for an empty URL and for a shared endpoint. */
  readonly declaredTarget: HostFacts | undefined;
  readonly currentTarget: HostFacts | undefined;
  /** The declared URL is a shared endpoint that was observed not to answer. */
  readonly isEndpointDead: boolean;
  /** The host has to join as a server, and the certificate was observed to lack the name in the declared URL. */
  readonly isNameRejected: boolean;
}

/** A URL, or the server to join. */
type Choice = string | HostFacts;

/**
 * The first rule that applies decides. The rules that keep `written` for lack of knowledge come before those that would
 * replace it.
 */
export function chooseJoinUrl(situation: Situation): Choice {
  const { host, members, declared, written, declaredTarget, currentTarget } = situation;
  if (hasUsableFixedUrl(situation)) return declared;
  if (isDeclaredAddressUnreadable(situation)) return written;
  if (members.isSqlite) return chooseOnSqlite(situation);
  if (isMembershipUnknown(situation)) return written;
  if (isOnlyMember(situation)) return '';
  // A URL must answer before it is written. One for a server that is down cannot, and would block the whole run.
  const mustWait = situation.isObserved && declaredTarget?.isHealthyVoter === false;
  if (declaredTarget !== undefined && !mustWait && staysJoinable(situation, declaredTarget)) return declaredTarget;
  if (currentTarget !== undefined && staysJoinable(situation, currentTarget)) return written;
  if (startsFromDatastore(host) && (declaredTarget?.desiredRole ?? 'server') === 'server') return written;
  return findInterimServer(situation) ?? written;
}

/** The inventory gives an explicit server URL or a shared endpoint, and nothing speaks against it. */
function hasUsableFixedUrl(situation: Situation): boolean {
  const { host, members, declared, declaredTarget: target } = situation;
  const isEndpoint = declared !== '' && target === undefined;
  if (host.host.serverUrl === null && !isEndpoint) return false;

  // During a recovery, such a URL may lead to a lost server or to the old cluster.
  const isRecovering = members.recoveries.isUnfinished;
  // A URL that the inventory sets is the operator's to correct, but a recovery cannot stop for that after its reset.
  if (situation.isNameRejected && (isRecovering || !host.host.joinAddressVariable)) return false;
  if (target === undefined) {
    const isJoiningServer = host.desiredRole === 'server' && !host.isMember;
    return !(isRecovering && isJoiningServer) && !bypassesEndpoint(situation);
  }
  if (isRecovering && !target.isMember) return false;
  return target.desiredRole !== 'server' || !isDown(situation, target);
}

/** An endpoint can go down with a server, as a DNS name for it does. An agent then joins another one, and keeps it. */
function bypassesEndpoint(situation: Situation): boolean {
  const { hosts, host, isEndpointDead, currentTarget } = situation;
  if (!isEndpointDead || !hosts.some((each) => each.isMember && staysDown(each))) return false;
  return dependsOnJoinUrl(situation) || (host.desiredRole === 'agent' && currentTarget?.isHealthyVoter === true);
}

/** A connection setting of the declared server could not be read, and it may be its address. */
function isDeclaredAddressUnreadable({ declaredTarget: target, written }: Situation): boolean {
  return target?.current === null && target.host.connectionProblem !== null && written !== '';
}

/** A SQLite server cannot move. Any other server that runs has not joined, or has a cluster of its own. */
function chooseOnSqlite({ declaredTarget: target, written }: Situation): Choice {
  if (target === undefined) return '';
  return target.isUp('server') && target.isOnSqlite ? target : written;
}

/** A join URL is only replaced or cleared on positive evidence from the member list. */
function isMembershipUnknown({ currentTarget, declaredTarget }: Situation): boolean {
  return currentTarget?.member === 'unknown' || declaredTarget?.member === 'unknown';
}

function isOnlyMember({ host, members, declared }: Situation): boolean {
  return declared === '' && host.member === 'voter' && host.desiredRole === 'server' && members.all.length === 1;
}

function staysJoinable(situation: Situation, server: HostFacts): boolean {
  const staysVoter = server.member === 'voter' && server.desiredRole === 'server' && !server.needsRejoin;
  return server !== situation.host && staysVoter && !isDown(situation, server);
}

/**
 * Whether the server is too unhealthy to be this host's target. A new URL is tested before it is written, so it cannot
 * name a server that is down or not yet promoted.
 */
function isDown(situation: Situation, server: HostFacts): boolean {
  const { isObserved, members, currentTarget } = situation;
  if (!isObserved || members.isSqlite || server.isHealthyVoter) return false;
  if (server !== currentTarget) return true;
  // A working node knows the other servers, so it keeps its current URL while that server is down.
  return dependsOnJoinUrl(situation) && staysDown(server);
}

/** An agent that has not joined may know no other server, and k3s then retries its URL indefinitely. */
function dependsOnJoinUrl({ host, members }: Situation): boolean {
  const isAgent = host.desiredRole === 'agent' && !host.isMember;
  return isAgent && members.nodes !== null && !members.recoveries.isUnfinished && !host.isInService;
}

/** The server does not work, and this run is not bringing it back. */
function staysDown(server: HostFacts): boolean {
  return !(server.isHealthyVoter || server.isStoppedVoter || server.needsRejoin || server.wasStarted);
}

/** Such a voter does not use its join URL, so the update can wait for the declared server. */
function startsFromDatastore(host: HostFacts): boolean {
  return host.member === 'voter' && host.hasEtcdDatastore && !host.needsMemberRemoval;
}

/**
 * Any server that stays. When every voter is being replaced, there is none yet. The current target then remains in use
 * until it is removed, unless it is unhealthy: such a member is removed before any host can join.
 */
function findInterimServer(situation: Situation): HostFacts | undefined {
  const { hosts, host, currentTarget: target } = situation;
  const staying = hosts.find((other) => staysJoinable(situation, other));
  if (staying !== undefined) return staying;
  const leavesFirst = target?.needsMemberRemoval === true && !target.isHealthyVoter;
  if (target !== host && target?.member === 'voter' && !leavesFirst) return target;
  return hosts.find((other) => other !== host && other.isHealthyVoter);
}
