import { keepsNodeName } from '../../fleet/diff/host-pairs.js';
import { COMMANDS } from '../../operations/command-properties.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { memoize } from '../memoize.js';
import { isDriftCheck, runOf } from '../run-kind.js';
import { isDeadVoter } from './dead-voters.js';
import { wasServer } from './deferred-work.js';
import { mayGiveUp } from './giving-up.js';

// Answers one question for every command: may the run continue without a host that it cannot work with? The answer has
// two parts. The reason says why the host is absent, and the treatment says what the run does about that.
//
// For example, the server n3 dies. An apply of an unrelated edit needs n3, and is refused (`unexplained`, `required`).
// The edit that declares n3 lost and makes it an agent has its member removed without it (`lost`, `removed`). The rest
// of its demotion is left to the first apply that reaches it again (`deferred`).

export interface Absence {
  /**
   * - `taken-out`: `fleet-role drain` has handed the machine to the operator, whose work explains why it is down.
   * - `lost`: the operator has given the machine up, in the edit or with `force-unreachable`.
   * - `unexplained`: the host is unreachable, or is a dead voter, and neither of the above applies.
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
export function findAbsence(facts: Facts, host: HostFacts): Absence | null {
  const reason = findReason(facts, host);
  if (reason === null) return null;
  return { reason, treatment: chooseTreatment(facts, host, reason) };
}

/** Whether the host is unreachable, and the run accepts the operator's word that it is lost. */
export function isGivenUp(facts: Facts, host: HostFacts): boolean {
  return findReason(facts, host) === 'lost';
}

export function isDeferred(facts: Facts, host: HostFacts): boolean {
  return findAbsence(facts, host)?.treatment === 'deferred';
}

export function listServersLeftDown(facts: Facts): readonly HostFacts[] {
  return facts.hosts.filter(
    (host) => host.desiredRole === 'server' && findAbsence(facts, host)?.treatment === 'left-down',
  );
}

// --- Why the host is absent

function findReason(facts: Facts, host: HostFacts): Absence['reason'] | null {
  if (host.isTakenOut && isOfflineForMaintenance(facts, host)) return 'taken-out';
  if (host.observation?.kind === 'unreachable') return mayGiveUp(facts, host) ? 'lost' : 'unexplained';
  if (host.desiredRole === 'server' && isDeadVoter(facts, host)) return 'unexplained';
  return null;
}

/**
 * Whether to leave alone a node that is taken out and down. A start of k3s could interrupt the operator's work on it.
 */
function isOfflineForMaintenance(facts: Facts, host: HostFacts): boolean {
  const { state, members, nodeMapping } = facts;
  if (host.isInService || host.wasStarted) return false;
  if (!facts.isAdopted || state.desired.cluster.isEnabled !== true) return false;
  if (!keepsRoleAndName(host) || nodeMapping.conflicts.has(host.name) || isTargetOfCommand(facts, host)) return false;
  if (host.desiredRole === 'agent' || host.current === null || host.unknownState !== null) return true;
  // A server without the cluster's datastore could start a second cluster, so it cannot be ignored.
  return host.hasEtcdDatastore && !members.servesForeignCluster(host.name);
}

/** Whether the operator has named the host in a command that deals with it even while it is down. */
function isTargetOfCommand({ state: { intent } }: Facts, host: HostFacts): boolean {
  if (intent.host !== host.name) return false;
  const { run } = COMMANDS[intent.mode];
  if (run === 'drain') return host.service('server') !== null;
  return run === 'rejoin' || run === 'uncordon';
}

/** The host has its declared role in every respect, so no change of it is pending. */
function keepsRoleAndName(host: HostFacts): boolean {
  const { desiredRole, runningRole, node } = host;
  if (isRenamed(host) || node?.removalRequested) return false;
  if (runningRole !== null && runningRole !== desiredRole) return false;
  if (desiredRole === 'server') return host.member === 'voter';
  return desiredRole === 'agent' && !host.isMember && !node?.hasServerMetadata;
}

function isRenamed({ entry: { before }, host }: HostFacts): boolean {
  return before !== null && !keepsNodeName(before, host);
}

// --- What the run does about it

function chooseTreatment(facts: Facts, host: HostFacts, reason: Absence['reason']): Absence['treatment'] {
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
      return mayRemoveWithoutContact(facts, host, isLost) ? 'removed' : 'required';
  }
}

/** For a host that has left the inventory. Unless it is given up, the cluster must show that nothing runs there. */
function mayRemoveWithoutContact({ members }: Facts, host: HostFacts, isLost: boolean): boolean {
  const hasNoMember = host.member === 'none' || (members.isSqlite && members.identity !== null);
  if (isLost) return hasNoMember || host.cannotBeMember || host.isMember;
  return hasNoMember && !host.node?.ready;
}

/** A declared agent can wait for a later run if it has no member, and no change has been left half done there. */
function mayDeferAgent(facts: Facts, host: HostFacts, isLost: boolean): boolean {
  if (!isListedWithoutMember(facts, host) || hasInventoryProblem(facts, host)) return false;
  const { members, state } = facts;
  const { node, entry, name } = host;
  const pending = members.record?.pending;

  // This run has given a former server up, or has found that it cannot be changed. That overrides the checks below.
  if (wasServer(host) && (isLost || state.observed.stepFailures?.has(name))) return true;
  // An earlier run has stopped or started k3s there, and has not seen the node work since.
  if (pending?.unverified.includes(name)) return false;
  // An earlier run has deferred the demotion already, and this edit does not demote the host anew.
  if (node?.hasServerMetadata && pending?.deferred.includes(name) && entry.before?.role !== 'server') return true;
  // A machine that is up but cannot be inspected will not get better by itself, so a drift check reports it.
  if (isDriftCheck(state.intent) && host.answersSsh && !wasServer(host)) return false;
  // Our cordon, or a server's Node that is still Ready, shows a change that is half done. Only a run that has given the
  // server up may disregard that.
  if (host.isCordonedByUs || (node?.hasServerMetadata && node.ready)) return false;
  if (!host.isAffected) return true;

  // The edit or this run concerns the host. It can still wait if it was added and has registered its Node, or if an
  // earlier run has begun the role change and removed the member.
  if (node === null || host.wasStarted) return false;
  return entry.before === null || pending?.latest != null;
}

/** The cluster's own lists show that the host has no etcd member. */
function isListedWithoutMember({ members }: Facts, { isMember, host }: HostFacts): boolean {
  if (members.nodes === null || members.untrustedReason !== null || isMember) return false;
  // Any unmatched member may belong to a host whose node name is unknown.
  return host.nodeName !== null || members.areAllMatched;
}

/** The inventory has to be corrected, which the return of the host would not do. */
function hasInventoryProblem({ state }: Facts, host: HostFacts): boolean {
  // An offline plan may only lack the key to the host's connection settings.
  const hasWrongSettings = state.observed.isLive && host.host.connectionProblem !== null;
  return hasWrongSettings || host.entry.movedAcross !== null || isRenamed(host);
}

/**
 * A new machine must be an agent before it can replace a dead server, so the edit that adds it has to succeed while
 * that server is down. Its commit is then the base of the replacement.
 */
function mayStayDown(facts: Facts, server: HostFacts): boolean {
  const { host, node, entry } = server;
  // If the Node is Ready, only the connection may have failed.
  if (!isDeadVoter(facts, server) || host.connectionProblem !== null || node?.ready) return false;
  const { before } = entry;
  const isEdited = before?.role !== 'server' || isRenamed(server) || before.joinUrlFile !== host.joinUrlFile;
  return !isEdited && onlyAddsAgents(facts);
}

const onlyAddsAgents = memoize(({ hosts, members, state, isAdopted }: Facts): boolean => {
  if (runOf(state).kind !== 'apply' || !isAdopted || !members.hasQuorum) return false;
  const keepsMembership = ({ desiredRole, member, isMember }: HostFacts): boolean =>
    desiredRole === 'server' ? member === 'voter' : !isMember;
  return hosts.some(isAddedAgent) && hosts.every(keepsMembership);
});

export function isAddedAgent({ entry, desiredRole }: HostFacts): boolean {
  return entry.before === null && desiredRole === 'agent';
}
