import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { runOf } from '../run-kind.js';

// Finds the voters that are down and that fleet-role cannot repair, and the hosts that are to replace them.
//
// For example, the disk of n3 has turned read-only, and its k3s has exited. n3 answers SSH, but no step can work there,
// so it is a dead voter. If its k3s had merely been stopped, it would not be one, because an apply can start it.

/**
 * A voter that an edit could declare lost. Either it does not answer SSH, or its k3s is down and what answers cannot be
 * worked with, as with a read-only disk, a stopped Docker engine or another machine at its address.
 */
export function isDeadVoter(facts: Facts, host: HostFacts): boolean {
  if (facts.nodeMapping.conflicts.has(host.name)) return isExpectedVoterDown(facts, host);
  if (host.member !== 'voter' || host.observation === null) return false;
  if (!host.answersSsh) return true;

  const { current } = host;
  const isNodeDown = host.node?.ready === false;
  // The login or the inspection failed, so only the Node shows whether k3s works.
  if (current === null) return isNodeDown;
  // Containers that were removed can be created again.
  if (host.isHealthyVoter || current.takenDown !== undefined) return false;
  if (host.unknownState !== null) return isNodeDown;
  const cannotBeChanged = current.obstacle !== null;
  return cannotBeChanged && (isNodeDown || !host.isSteady);
}

/** A host with a name conflict may be another machine, so only the cluster's view of the expected node counts. */
function isExpectedVoterDown(facts: Facts, host: HostFacts): boolean {
  const { members } = facts;
  const name = findMemberNodeName(facts, host);
  const isVoter = members.untrustedReason === null && members.voters.some(({ nodeName }) => nodeName === name);
  return isVoter && members.nodes?.get(name ?? '')?.ready === false;
}

/**
 * The node name of the host's member. For a host with a name conflict, it may be the name that the host should have.
 */
export function findMemberNodeName({ members, nodeMapping }: Facts, { name, host }: HostFacts): string | null {
  return members.memberOf(host)?.nodeName ?? nodeMapping.conflicts.get(name)?.expected ?? null;
}

export function listDeadVoters(facts: Facts): readonly HostFacts[] {
  return facts.hosts.filter((host) => isDeadVoter(facts, host));
}

/**
 * The declared servers that an agent could replace: the dead voters, and those that a recovery has left out of etcd and
 * that are still off.
 */
export function listServersToReplace(facts: Facts): readonly HostFacts[] {
  return facts.hosts.filter(
    (host) => host.desiredRole === 'server' && (isDeadVoter(facts, host) || isOffWithoutMember(facts, host)),
  );
}

/** A host that the edit promotes has no member either, but reverting that edit is all that its loss needs. */
function isOffWithoutMember({ isAdopted, state }: Facts, host: HostFacts): boolean {
  const isPromoted = state.desired.base !== null && host.entry.before?.role !== 'server';
  const isOff = host.observation !== null && !host.answersSsh;
  return isAdopted && isOff && host.member === 'none' && !isPromoted;
}

/**
 * The hosts that are to join etcd once this voter, which is down, has left. etcd accepts no new member before then, and
 * the removal cannot be undone. The member therefore stays until nothing is known to keep these hosts from joining.
 */
export function listPendingReplacements(facts: Facts, host: HostFacts): readonly HostFacts[] {
  const isFailedAndLeaving = host.member === 'voter' && !host.isHealthyVoter && host.desiredRole !== 'server';
  if (!isFailedAndLeaving || host.node?.removalRequested) return [];
  // Only an apply replaces a server, and a drift check plans one. A rollback removes the member of a failed promotion.
  const { kind } = runOf(facts.state);
  if (kind !== 'apply' && kind !== 'drift') return [];
  return facts.hosts.filter((other) => other.needsJoin);
}

/** Whether the member of a voter that is down will be removed to let this host join. */
export function isPendingReplacement(facts: Facts, host: HostFacts): boolean {
  return host.needsJoin && facts.hosts.some((voter) => listPendingReplacements(facts, voter).includes(host));
}
