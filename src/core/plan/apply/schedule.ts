import type { Refusal } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';
import { interruptsJobs } from '#core/operations/step-properties.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listPendingReplacements } from '#core/state/lost-hosts/dead-voters.js';
import { planJoinPause } from '../etcd/member-removal.js';
import { needsEtcdMigration } from '../etcd/sqlite-migration.js';
import { type NextSteps, proceed, step } from '../host-plan.js';
import { awaitsWorkloads } from '../restart/node-restart.js';
import { accessBlocker, disruptionBlocker, identityBlocker } from '../rules/host-blockers.js';
import { findAgentRepairReason } from './agent-repairs.js';
import { type PendingHost, sortByPriority } from './priorities.js';

// A run proceeds in rounds, and observes the hosts again before each. Every host's next steps are planned separately.
// This file selects those that run in the current round.
//
// Changes that involve a server or drain a node form a queue, and only the host at its head proceeds.
// `priorities.ts` orders that queue. Other changes run concurrently. Broken agents are repaired once nothing else can
// run.
//
// For example, a commit promotes n4, demotes n3 and removes the agent n9. n4 goes first, because a promotion
// precedes a demotion, and n9 goes last. An agent that the same commit adds would be configured alongside.

/** `pending` has each host that has something to do, with its next steps or their refusal. */
export function schedule(facts: Facts, pending: readonly PendingHost[]): NextSteps {
  const needsAgentRepair = ({ host }: PendingHost): boolean => findAgentRepairReason(facts, host) !== null;
  const changes = pending.filter((each) => !needsAgentRepair(each));
  const serial = changes.filter(({ host }) => mustRunSerially(facts, host));
  const queue = sortByPriority(facts, serial);
  const [head] = queue;

  const joinPauses = planJoinPauses(facts, head?.host);
  if (joinPauses.length > 0) return combinePlans(facts, joinPauses);

  const selected = changes
    .filter((each) => each === head || !queue.includes(each))
    .map((each) => drainReplacementFirst(facts, each, queue) ?? each);
  const next = combinePlans(facts, selected);
  if (next.steps.length > 0) return next;

  // A broken agent must not hold up the control plane, so its repair comes last.
  const repairs = scheduleRepairs(facts, pending.filter(needsAgentRepair));
  return { steps: repairs.steps, refused: [...next.refused, ...repairs.refused] };
}

// --- Which hosts are queued

/** A host for which this is false may change at the same time as others, such as an agent that is added. */
function mustRunSerially(facts: Facts, host: HostFacts): boolean {
  return (
    hasRestartToDoOrFinish(facts, host) ||
    host.needsMemberRemoval ||
    (host.desiredRole === 'nobody' && host.isInService) ||
    needsEtcdMigration(facts, host) ||
    isServerEnteringService(host) ||
    isFormerServerStillChanging(host)
  );
}

/** This includes the restarts of agents, so that a rollout never drains all agents at once. */
function hasRestartToDoOrFinish(facts: Facts, host: HostFacts): boolean {
  const awaitsRollout = host.pendingActivation !== null;
  // The Node has this record of its earlier state until its restart is finished.
  const isRestarting = host.node?.beforeRestart !== undefined;
  return awaitsWorkloads(facts, host) || awaitsRollout || isRestarting;
}

/** A declared server that has yet to start, to become a healthy voter or to be uncordoned. */
function isServerEnteringService(host: HostFacts): boolean {
  if (host.desiredRole !== 'server') return false;
  const works = host.isUp('server') && host.isHealthyVoter;
  return !works || host.isCordonedByUs;
}

/** A server that is being demoted or removed stays in the queue after it has left etcd, until its change is done. */
function isFormerServerStillChanging(host: HostFacts): boolean {
  if (host.desiredRole === 'server') return false;
  // Its server has yet to be stopped.
  if (host.isUp('server')) return true;

  const isDeclaredAgent = host.desiredRole === 'agent';
  const runsAsDeclaredAgent = isDeclaredAgent && host.isUp('agent');
  if (runsAsDeclaredAgent) return false;

  // Its server is stopped and cannot start again, but the datastore has yet to be set aside.
  const hasDatastoreToSetAside = host.hasServerData && host.isFenceEnforced;
  // A demotion that was interrupted after that step has left the node fenced and cordoned, without a running agent.
  const hasAgentToStart = isDeclaredAgent && host.hasFenceFile && host.isCordonedByUs;
  return hasDatastoreToSetAside || hasAgentToStart;
}

// --- What precedes the removal of an unhealthy member

/**
 * If the head of the queue is about to lose an unhealthy etcd member, the servers that are trying to join stop first.
 *
 * For example, n3 is dead, and a playbook has started a server on n4. etcd rejects n4 while it lists the unhealthy n3,
 * and n4 keeps trying. If it were left running, it would join in the middle of the removal of n3.
 */
function planJoinPauses(facts: Facts, head: HostFacts | undefined): readonly PendingHost[] {
  const removesUnhealthyMember = head?.needsMemberRemoval && !head.isHealthyVoter;
  if (!removesUnhealthyMember) return [];
  // A rollback may stop k3s only on the hosts whose failed change it undoes.
  const isRollback = facts.state.intent.rollsBack !== undefined;
  if (isRollback) return [];
  return listServersTryingToJoin(facts).map((host) => ({ host, next: proceed(planJoinPause(facts, host)) }));
}

/** The running servers that etcd does not list. A host is left out if there is any doubt that it is safe to stop. */
function listServersTryingToJoin(facts: Facts): readonly HostFacts[] {
  const hasMemberOfUnknownHost = !facts.members.areAllMatched;
  return facts.hosts.filter((host) => {
    const isUnlistedServer = host.isUp('server') && host.member === 'none';
    const isFullyObserved = host.unknownState === null;
    if (!isUnlistedServer || !isFullyObserved) return false;
    // If etcd lists a member that matches no host, a server with a datastore may be that member under another name.
    if (hasMemberOfUnknownHost && host.hasServerData) return false;
    // fleet-role must be able to change the host, and the right machine must answer at its address.
    return accessBlocker(facts, host) === null && identityBlocker(facts, host) === null;
  });
}

/**
 * Before the member of a dead server is removed, the agent that replaces it is drained. That drain can fail, or wait an
 * hour for a job. While the member is still listed, such a delay costs nothing, and the server can still return.
 *
 * If `selected` is such a dead server, this returns the drain that runs in place of its steps. Otherwise it is null.
 */
function drainReplacementFirst(facts: Facts, selected: PendingHost, queue: readonly PendingHost[]): PendingHost | null {
  if (selected.next.refused !== null) return null;
  const candidates = listPendingReplacements(facts, selected.host).filter(({ runningRole }) => runningRole === 'agent');
  const replacement = queue.find(({ host }) => candidates.includes(host))?.host;
  if (replacement === undefined || replacement.isDrained) return null;
  return { host: replacement, next: proceed([step(replacement, replacement.drainAction)]) };
}

// --- The steps of the round

/** Agents that are out of service are repaired together. Those that still run pods are repaired one at a time. */
function scheduleRepairs(facts: Facts, repairs: readonly PendingHost[]): NextSteps {
  const firstInService = repairs.find(({ host }) => host.isInService);
  const selected = repairs.filter((each) => each === firstInService || !each.host.isInService);
  return combinePlans(facts, selected);
}

function combinePlans(facts: Facts, selected: readonly PendingHost[]): NextSteps {
  const steps: Step[] = [];
  const refused: Refusal[] = [];
  for (const { host, next } of selected) {
    const refusal = next.refused ?? checkDisruption(facts, host, next.steps);
    if (refusal === null) steps.push(...next.steps);
    else refused.push(refusal);
  }
  // An etcd snapshot has to precede the changes. Steps on different hosts run concurrently, so it gets its own round.
  const snapshot = steps.find(({ action }) => action === 'snapshot');
  return { steps: snapshot === undefined ? steps : [snapshot], refused };
}

/**
 * Some hosts may not be drained, stopped or restarted, such as one whose k3s is too old. `disruptionBlocker` says why.
 * Harmless steps still run there, such as writing a file or uncordoning.
 */
function checkDisruption(facts: Facts, host: HostFacts, steps: readonly Step[]): Refusal | null {
  // A fence is harmless too, but that of a healthy voter begins its removal. If only the following step were refused,
  // the run would write the fence and then have to lift it again.
  const beginsVoterRemoval = host.isHealthyVoter && steps.some(isFence);
  const isDisruptive = beginsVoterRemoval || steps.some(interruptsJobs);
  return isDisruptive ? disruptionBlocker(facts, host) : null;
}

function isFence(each: Step): boolean {
  return each.action === 'write-role' && each.role === 'nobody';
}
