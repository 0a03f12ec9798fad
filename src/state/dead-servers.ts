import { sameJoinUrl } from '../fleet/join-url.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { type ReachedHost, valueOr } from './observation.js';

// Servers that are down and that fleet-role cannot repair, and what their replacement depends on.

/**
 * A voter that an edit could declare lost. Either it does not answer SSH, or its k3s is down and what answers cannot be
 * worked with, as with a read-only disk, a stopped Docker engine or another machine at its address.
 */
export function isDeadVoter(facts: Facts, host: HostFacts): boolean {
  const { members, ties } = facts;
  const { current } = host;
  if (ties.conflicts.has(host.name)) {
    const name = memberNodeOf(facts, host);
    const isVoter = members.untrustedReason === null && members.voters.some(({ nodeName }) => nodeName === name);
    return isVoter && members.nodes?.get(name ?? '')?.ready === false;
  }
  if (host.member !== 'voter' || host.observation === null) return false;
  if (!host.answersSsh) return true;
  const isNodeDown = host.node?.ready === false;
  if (current === null) return isNodeDown;
  if (host.isHealthyVoter || current.takenDown !== undefined) return false;
  if (host.unknownState !== null) return isNodeDown;
  return current.obstacle !== null && (isNodeDown || !host.isSteady);
}

/** The node name of the host's member. A host that reports a wrong name is tied to no Node, but may be expected at one. */
export function memberNodeOf({ members, ties }: Facts, { name, host }: HostFacts): string | null {
  return members.memberOf(host)?.nodeName ?? ties.conflicts.get(name)?.expected ?? null;
}

export function deadVoters(facts: Facts): readonly HostFacts[] {
  return facts.hosts.filter((host) => isDeadVoter(facts, host));
}

/**
 * Whether k3s could start again as a server that no guard holds, on a lost host that has not been powered off. A removed
 * server would then join again, or bootstrap a second cluster. An apply is recorded only once the guards of every server
 * are active, so that record vouches for a host whose services cannot be inspected.
 */
export function mayStartUnguarded({ isAdopted }: Facts, { observation }: HostFacts): boolean {
  if (observation?.kind !== 'unreachable' || !observation.answersSsh) return false;
  const { inspected } = observation;
  if (inspected === undefined) return !isAdopted;
  if (inspected.engine !== undefined || inspected.takenDown !== undefined)
    return !isAdopted || lacksGuardFiles(inspected);
  const server = valueOr(inspected.services, null)?.server;
  if (server === undefined) return !isAdopted || Boolean(inspected.guardDifferences?.length);
  // A server that runs without a datastore is past its guards, and joins as soon as its old member is removed.
  const isWaitingToJoin =
    ['running', 'starting'].includes(server.state) && valueOr(inspected.datastore, null) === 'none';
  return server.state !== 'absent' && (!server.guarded || (isWaitingToJoin && !server.isCrashLooping));
}

function lacksGuardFiles({ roleFile, hasGuards, hasEarlierGuards }: ReachedHost): boolean {
  return roleFile === null || !(hasGuards || hasEarlierGuards);
}

/** A lost server that has been neither heard nor demoted since, or a host that was away when it was removed. */
export function wasGivenUp({ members }: Facts, host: HostFacts): boolean {
  if (host.isMember) return host.isDeclaredLost && host.memberActivity === 'silent';
  const { deferred = [], removed = [] } = members.record?.pending ?? {};
  if (host.node === null) return removed.some((each) => each.host === host.name);
  return host.node.hasServerMetadata && (host.isDeclaredLost || deferred.includes(host.name));
}

/** A voter that is down, and that the inventory no longer has as a server. */
export function isFailedLeavingVoter({ state }: Facts, host: HostFacts): boolean {
  return host.member === 'voter' && !host.isHealthyVoter && host.desiredRole !== 'server' && !state.intent.rollsBack;
}

/**
 * The running agents that are to take the place of a voter that is down. The removal of its member cannot be undone, so
 * it waits until the first of them has passed the preflight checks and has been drained.
 */
export function awaitedReplacements(facts: Facts, host: HostFacts): readonly HostFacts[] {
  if (!isFailedLeavingVoter(facts, host) || host.node?.removalRequested) return [];
  return facts.hosts.filter((other) => other.needsJoin && other.runningRole === 'agent');
}

export function isAddedAgent({ entry, desiredRole }: HostFacts): boolean {
  return entry.before === null && desiredRole === 'agent';
}

/**
 * Whether a server's outage explains why a running agent has no Node. A container or a `Type=exec` unit counts as running
 * while it waits. An agent without a CA has reached no cluster, so it cannot be a node under another name. Its URL may
 * name a live server already, because the restart follows the write.
 */
export function awaitsDownServer({ members, joinUrls }: Facts, { host, current, runningRole }: HostFacts): boolean {
  if (current === null || runningRole !== 'agent' || current.trustedCa !== undefined) return false;
  const isOurs = joinUrls.targetOf(current.joinUrl)?.isMember ?? sameJoinUrl(current.joinUrl, host.joinUrlFile ?? '');
  return isOurs && host.role === 'agent' && members.healthyVoters.length < members.voters.length;
}
