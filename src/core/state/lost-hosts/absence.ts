import { memoize } from '#core/cache/memoize.js';
import { keepsNodeName } from '#core/fleet/diff/host-pairs.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { currentMaintenance } from '../restart/maintenance-progress.js';
import { isDriftCheck, runOf } from '../run-kind.js';
import { isDeadVoter } from './dead-voters.js';
import { storedWork, wasServer } from './deferred-work.js';
import { mayGiveUp, wasGivenUp } from './giving-up.js';

// Answers one question for every command: may the run continue without a host that it cannot work with? The answer has
// two parts. The reason says why the host is absent, and the treatment says what the run does about that. *The edit* is
// the change to the inventory that the run applies, and a host's `entry.before` is its declaration before that edit.
//
// For example, the server n3 dies. An apply of an unrelated edit needs n3, and is refused (`unexplained`, `required`).
// The edit that declares n3 lost and makes it an agent has its member removed without it (`lost`, `removed`). The rest
// of its demotion is left to the first apply that reaches it again (`deferred`).

interface Absence {
  /**
   * - `taken-out`: `fleet-role drain` has handed the machine to the operator, whose work explains why it is down.
   * - `lost`: the operator has given the machine up, in the edit or with `force-unreachable`.
   * - `unexplained`: the host is unreachable, or is a voter that is down beyond what an apply can repair, and neither
   *   of the above applies.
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
  if (host.isTakenOut && mayLeaveOffline(facts, host)) return 'taken-out';
  if (host.observation?.kind === 'unreachable') return mayGiveUp(facts, host) ? 'lost' : 'unexplained';
  if (host.desiredRole === 'server' && isDeadVoter(facts, host)) return 'unexplained';
  return null;
}

/**
 * Whether to leave alone a node that is taken out and down. A start of k3s could interrupt the operator's work on it.
 */
function mayLeaveOffline(facts: Facts, host: HostFacts): boolean {
  const isDown = !host.isInService && !host.wasStarted;
  if (!isDown || hasWorkOnHost(facts, host)) return false;
  if (host.desiredRole === 'agent') return true;
  // A machine under repair may be off or half working, so a failed inspection is expected.
  const wasInspected = host.current !== null && host.unknownState === null;
  if (!wasInspected) return true;
  // A server that was seen to have lost the cluster's datastore needs attention, as it could start a second cluster.
  const hasClusterDatastore = host.hasEtcdDatastore && !facts.members.servesForeignCluster(host.name);
  return hasClusterDatastore;
}

/** Whether the run has to deal with the host even though it is taken out. */
function hasWorkOnHost(facts: Facts, host: HostFacts): boolean {
  // Adopting the cluster installs the guards on its hosts, and disabling fleet-role removes them.
  const staysManaged = facts.isAdopted && facts.state.desired.cluster.isEnabled === true;
  if (!staysManaged) return true;
  const hasNodeNameConflict = facts.nodeMapping.conflicts.has(host.name);
  return !keepsRoleAndName(host) || hasNodeNameConflict || isTargetOfCommand(facts, host);
}

/** Whether the operator has named the host in a command that deals with it even while k3s is down there. */
function isTargetOfCommand({ state: { intent } }: Facts, host: HostFacts): boolean {
  if (intent.host !== host.name) return false;
  const { run } = COMMANDS[intent.mode];
  if (run === 'rejoin' || run === 'recovery' || run === 'uncordon') return true;
  // Repeating `fleet-role drain` deals with the host only if its services could be inspected.
  const areServicesKnown = host.current?.services.kind === 'known';
  return run === 'drain' && areServicesKnown;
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
      // A server that stays in the inventory loses its member only if the command names it, as `rejoin n3` does.
      if (isLost && host.isMember && facts.state.intent.host === host.name) return 'removed';
      return mayStayDown(facts, host) ? 'left-down' : 'required';
    case 'agent':
      if (isLost && host.isMember) return 'removed';
      return reason === 'taken-out' || mayDeferAgent(facts, host, isLost) ? 'deferred' : 'required';
    case 'nobody':
      return mayRemoveWithoutContact(facts, host, isLost) ? 'removed' : 'required';
  }
}

/** For a host that has left the inventory. */
function mayRemoveWithoutContact(facts: Facts, host: HostFacts, isLost: boolean): boolean {
  const { members } = facts;
  // A cluster that responds on SQLite has no etcd members at all.
  const isRespondingSqlite = members.isSqlite && members.isApiUp;
  const hasNoMember = host.member === 'none' || isRespondingSqlite;
  // An earlier run has removed the host, and its replacement may have taken its node name since.
  if (host.node === null && host.cannotBeMember && wasGivenUp(facts, host)) return true;
  // Without the operator's word that the host is lost, the cluster must show that nothing runs there.
  if (!isLost) return hasNoMember && !host.node?.ready;
  // With it, the run only has to know whether there is a member to remove.
  const isKnownNonMember = hasNoMember || host.cannotBeMember;
  return host.isMember || isKnownNonMember;
}

/**
 * Whether an unreachable host that is declared an agent can wait for a later run. In general it can, like a laptop that
 * sleeps, unless it has an etcd member or a change was left half done there. The first rule that matches decides.
 */
function mayDeferAgent(facts: Facts, host: HostFacts, isLost: boolean): boolean {
  // 1. A possible etcd member and a wrong inventory entry must be dealt with now, whatever else is true.
  if (!isListedWithoutMember(facts, host) || hasInventoryProblem(facts, host)) return false;
  // 2. This run has given up a former server. No step can finish or verify its demotion, so neither is required.
  if (isServerGivenUpInThisRun(facts, host, isLost)) return true;
  // 3. A run stopped or started k3s here and may have broken the node, so it must be seen to work.
  if (wasLeftUnverified(facts, host)) return false;
  // 4. An earlier run gave up a former server. The server labels that remain on its Node are therefore expected.
  if (wasDemotionDeferredEarlier(facts, host)) return true;
  // 5. A drift check has to report a lasting fault.
  if (isFaultForDriftCheck(facts, host)) return false;
  // 6. A laptop that has fallen asleep during its drain is unchanged. Any other half-done change has to be finished.
  if (isOnlyCordoned(facts, host)) return true;
  if (showsHalfDoneChange(host)) return false;
  // 7. An agent that neither the edit nor the run concerns can always wait.
  return !host.isAffected || mayFinishChangeLater(facts, host);
}

/** The host is a former server, and this run has given it up, either from the start or after a step failed there. */
function isServerGivenUpInThisRun({ state }: Facts, host: HostFacts, isLost: boolean): boolean {
  const hasFailedStep = state.observed.stepFailures?.has(host.name) === true;
  return wasServer(host) && (isLost || hasFailedStep);
}

/** A run has stopped or started k3s on the host, and has not seen the node work since. */
function wasLeftUnverified(facts: Facts, { name }: HostFacts): boolean {
  return storedWork(facts).unverified.includes(name);
}

/** The Node still has a server's labels because an earlier run deferred its demotion, not because of this edit. */
function wasDemotionDeferredEarlier(facts: Facts, { name, node, entry }: HostFacts): boolean {
  const isDemotedByThisEdit = entry.before?.role === 'server';
  if (!node?.hasServerMetadata || isDemotedByThisEdit) return false;
  return storedWork(facts).deferred.includes(name);
}

/** fleet-role has cordoned the agent, but neither a restart nor a role change has begun there. */
function isOnlyCordoned(facts: Facts, host: HostFacts): boolean {
  const { name, node } = host;
  if (!host.isCordonedByUs || facts.state.intent.host === name) return false;
  const isRestarting = node?.beforeRestart !== undefined || currentMaintenance(facts)?.active?.host === name;
  return (
    !isRestarting &&
    !host.wasStarted &&
    !host.getsNewRole &&
    !node?.hasServerMetadata &&
    storedWork(facts).latest === null
  );
}

/** fleet-role has left the Node cordoned, or the Node is Ready and still has a server's labels. */
function showsHalfDoneChange({ isCordonedByUs, node }: HostFacts): boolean {
  if (isCordonedByUs) return true;
  return node?.hasServerMetadata === true && node.ready;
}

/** An agent that is up but cannot be inspected will not get better by itself, so a drift check has to report it. */
function isFaultForDriftCheck({ state }: Facts, host: HostFacts): boolean {
  return isDriftCheck(state.intent) && host.answersSsh && !wasServer(host);
}

/** For an agent that the edit or the run concerns: whether its change is far enough along to leave the rest. */
function mayFinishChangeLater(facts: Facts, host: HostFacts): boolean {
  // A laptop may fall asleep once a restart or an upgrade has verified it, and has returned it to service.
  if (
    facts.state.intent.maintenance !== undefined &&
    (host.did('uncordon', 'restart-service') || host.did('await-workloads'))
  )
    return true;
  // A host without a Node has not joined the cluster, and one that this run has started must be seen to work.
  if (host.node === null || host.wasStarted) return false;
  // An added agent has registered its Node, so it has joined.
  if (isAddedAgent(host)) return true;
  // An apply that has yet to change any role is refused without the host. One that is under way, on whichever host,
  // may finish. That is safe, because rule 1 of `mayDeferAgent` has shown that this host has no etcd member.
  const unfinishedRoleChangeCommit = storedWork(facts).latest;
  return unfinishedRoleChangeCommit !== null;
}

/** The cluster's own lists of Nodes and members can be trusted, and show that the host has no etcd member. */
export function isListedWithoutMember({ members }: Facts, { isMember, host }: HostFacts): boolean {
  const areListsTrusted = members.nodes !== null && members.untrustedReason === null;
  if (!areListsTrusted || isMember) return false;
  // If the host's node name is unknown, any member that matches no other host could be its own.
  return host.nodeName !== null || members.areAllMatched;
}

/** The host has k3s, but the cluster shows neither a member nor a Ready Node for it, and so works without it. */
export function isDownWithoutMember(facts: Facts, host: HostFacts): boolean {
  return host.isProvisioned && isListedWithoutMember(facts, host) && !host.node?.ready;
}

/** Whether the host's entry in the inventory has to be corrected. Waiting for the host would not solve that. */
function hasInventoryProblem({ state }: Facts, host: HostFacts): boolean {
  // In an offline plan, the connection settings may be correct, and merely encrypted with a key that the plan lacks.
  const hasWrongSettings = state.observed.isLive && host.host.connectionProblem !== null;
  const movesBetweenClusters = host.entry.movedAcross !== null;
  return hasWrongSettings || movesBetweenClusters || isRenamed(host);
}

/**
 * A new machine must be an agent before it can replace a dead server. For example, n3 is dead, and one edit adds the
 * agent n4. That edit has to be applied while n3 is down, so that the next one can move the server role to n4.
 */
function mayStayDown(facts: Facts, server: HostFacts): boolean {
  const { host, node, entry } = server;
  if (!isDeadVoter(facts, server)) return false;
  // With wrong connection settings or a Ready Node, the server may be alive, and only the connection may have failed.
  if (host.connectionProblem !== null || node?.ready) return false;
  const { before } = entry;
  // The edit must leave the server as it is. Even a new join URL would have to be written to a file on the dead host.
  const isUnchanged = before?.role === 'server' && !isRenamed(server) && before.joinUrlFile === host.joinUrlFile;
  return isUnchanged && onlyAddsAgents(facts);
}

/** Whether the run is an apply that adds an agent to a working, adopted cluster, and changes no etcd member. */
const onlyAddsAgents = memoize(({ hosts, members, state, isAdopted }: Facts): boolean => {
  if (runOf(state).kind !== 'apply' || !isAdopted || !members.hasQuorum) return false;
  const keepsMembership = ({ desiredRole, member, isMember }: HostFacts): boolean =>
    desiredRole === 'server' ? member === 'voter' : !isMember;
  return hosts.some(isAddedAgent) && hosts.every(keepsMembership);
});

export function isAddedAgent({ entry, desiredRole }: HostFacts): boolean {
  return entry.before === null && desiredRole === 'agent';
}
