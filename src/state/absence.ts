import { keepsNodeName } from '../fleet/diff/host-pairs.js';
import { COMMANDS } from '../operations/command-properties.js';
import { isAddedAgent, isDeadVoter, mayStartUnguarded } from './dead-servers.js';
import { wasServer } from './deferred-work.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { memoize } from './memoize.js';
import { isDriftCheck, runOf } from './run.js';

// Answers one question for every command: may the run continue without a host that it cannot work with?
//
// For example, the server n3 dies. An apply of an unrelated edit needs n3, and is refused. The edit that declares n3 lost
// has its member removed without it. n3 is then an agent whose demotion is deferred to the apply that reaches it.

export interface Absence {
  /**
   * - `taken-out`: `fleet-role drain` has handed the machine to the operator, whose work explains why it is down.
   * - `lost`: the operator has given the machine up, in the edit or with `force-unreachable`.
   */
  readonly reason: 'taken-out' | 'lost' | 'unexplained';
  /**
   * - `required`: the run cannot finish without the host.
   * - `removed`: the run removes the host's etcd member or its Node through the other servers.
   * - `deferred`: the host is an agent, and a later run does whatever is left to do there.
   * - `left-down`: the host is a server, and stays down while the run adds the agent that can replace it.
   */
  readonly treatment: 'required' | 'removed' | 'deferred' | 'left-down';
}

/** Null if the run can work with the host, or has no reason to contact it. */
export function absenceOf(facts: Facts, host: HostFacts): Absence | null {
  const reason = reasonOf(facts, host);
  if (reason === null) return null;
  return { reason, treatment: treatmentOf(facts, host, reason) };
}

export function isDeferred(facts: Facts, host: HostFacts): boolean {
  return absenceOf(facts, host)?.treatment === 'deferred';
}

export function hostsLeftDown(facts: Facts): readonly HostFacts[] {
  return facts.hosts.filter(
    (host) => host.desiredRole === 'server' && absenceOf(facts, host)?.treatment === 'left-down',
  );
}

function reasonOf(facts: Facts, host: HostFacts): Absence['reason'] | null {
  if (host.isTakenOut && isDownWhileTakenOut(facts, host)) return 'taken-out';
  if (host.observation?.kind === 'unreachable') return isGivenUp(facts, host) ? 'lost' : 'unexplained';
  return host.desiredRole === 'server' && isDeadVoter(facts, host) ? 'unexplained' : null;
}

function treatmentOf(facts: Facts, host: HostFacts, reason: Absence['reason']): Absence['treatment'] {
  const isLost = reason === 'lost';
  switch (host.desiredRole) {
    case 'server':
      // Only a rejoin removes the member of a server that stays in the inventory.
      if (isLost && host.isMember && facts.state.intent.host === host.name) return 'removed';
      return mayStayDown(facts, host) ? 'left-down' : 'required';
    case 'agent':
      if (isLost && host.isMember) return 'removed';
      return reason === 'taken-out' || mayDeferAgent(facts, host, isLost) ? 'deferred' : 'required';
    case 'nobody':
      return mayRemoveUnseen(facts, host, isLost) ? 'removed' : 'required';
  }
}

/**
 * A start of k3s could catch the operator's work half way, so runs leave such a host alone. That does not cover an edit
 * of the host, a command that is meant for it, or a server without the cluster's datastore, which could start a second
 * cluster.
 */
function isDownWhileTakenOut(facts: Facts, host: HostFacts): boolean {
  if (host.isInService || host.wasStarted || !facts.isAdopted || !keepsRole(host)) return false;
  const { state, members, ties } = facts;
  const { run } = COMMANDS[state.intent.mode];
  const takesAnyState = run === 'rejoin' || run === 'uncordon' || (run === 'drain' && host.service('server') !== null);
  if (state.intent.host === host.name && takesAnyState) return false;
  if (state.desired.cluster.isEnabled !== true || ties.conflicts.has(host.name)) return false;
  if (host.desiredRole === 'agent' || host.current === null || host.unknownState !== null) return true;
  return host.hasEtcdDatastore && !members.servesForeignCluster(host.name);
}

function keepsRole({ desiredRole, runningRole, member, isMember, node, entry, host }: HostFacts): boolean {
  if (entry.before !== null && !keepsNodeName(entry.before, host)) return false;
  if ((runningRole ?? desiredRole) !== desiredRole || node?.removalRequested) return false;
  return desiredRole === 'server'
    ? member === 'voter'
    : desiredRole === 'agent' && !isMember && !node?.hasServerMetadata;
}

/**
 * `force-unreachable` is taken at its word. An edit may be days old when it is merged, so the cluster has to find the
 * host down as well. What answers SSH at its address does not count.
 */
function isGivenUp(facts: Facts, host: HostFacts): boolean {
  if (facts.state.intent.forceUnreachable) return true;
  if (!host.isDeclaredLost) return false;
  if (host.isMember) return host.memberActivity === 'silent' && !mayStartUnguarded(facts, host);
  // The Node of a server stays Ready for a while after the machine has gone down.
  const isDown = !host.node?.ready || host.node.hasServerMetadata;
  return (host.cannotBeMember || facts.members.isSqlite) && isDown;
}

/** For a host that has left the inventory. Without the operator's word, the cluster must show that nothing runs there. */
function mayRemoveUnseen({ members }: Facts, host: HostFacts, isLost: boolean): boolean {
  const hasNoMember = host.member === 'none' || (members.isSqlite && members.identity !== null);
  if (isLost) return hasNoMember || host.cannotBeMember || host.isMember;
  return hasNoMember && !host.node?.ready;
}

/** The cluster's own lists must show that the agent is no member, and no change may have been left half done there. */
function mayDeferAgent({ members, state }: Facts, host: HostFacts, isLost: boolean): boolean {
  const { node, entry, name } = host;
  if (members.nodes === null || members.untrustedReason !== null) return false;
  // Waking the host would not correct the inventory. An offline plan may only lack the key to its connection settings.
  const isRenamed = entry.before !== null && !keepsNodeName(entry.before, host.host);
  const hasWrongSettings = state.observed.isLive && host.host.connectionProblem !== null;
  if (hasWrongSettings || entry.movedAcross !== null || isRenamed) return false;
  if (host.isMember || (host.host.nodeName === null && !members.areAllMatched)) return false;
  if (wasServer(host) && (isLost || state.observed.stepFailures?.has(name))) return true;
  const pending = members.record?.pending;
  if (pending?.unverified.includes(name)) return false;
  // Only the run that has given the server up may vouch for it while its Node is still Ready or cordoned.
  if (node?.hasServerMetadata && pending?.deferred.includes(name) && entry.before?.role !== 'server') return true;
  // A machine that is up but cannot be inspected will not get better by itself.
  if (isDriftCheck(state.intent) && host.answersSsh && !wasServer(host)) return false;
  if (host.isCordonedByUs || (node?.hasServerMetadata && node.ready)) return false;
  if (!host.isAffected) return true;
  // An added host has registered, or an earlier run has removed the member.
  return node !== null && !host.wasStarted && (entry.before === null || pending?.latest != null);
}

/**
 * A new machine must be an agent before it can replace a dead server, so the edit that adds it has to succeed while that
 * server is down. Its commit is then the base of the replacement.
 */
function mayStayDown(facts: Facts, subject: HostFacts): boolean {
  const { host, node, entry } = subject;
  // If the Node is Ready, only the connection may have failed.
  if (!isDeadVoter(facts, subject) || host.connectionProblem !== null || node?.ready) return false;
  const { before } = entry;
  const isEdited = before?.role !== 'server' || !keepsNodeName(before, host) || before.joinUrlFile !== host.joinUrlFile;
  return !isEdited && onlyAddsAgents(facts);
}

const onlyAddsAgents = memoize(({ hosts, members, state, isAdopted }: Facts): boolean => {
  if (runOf(state).kind !== 'apply' || !isAdopted || !members.hasQuorum) return false;
  const keepsMembership = ({ desiredRole, member, isMember }: HostFacts): boolean =>
    desiredRole === 'server' ? member === 'voter' : !isMember;
  return hosts.some(isAddedAgent) && hosts.every(keepsMembership);
});
