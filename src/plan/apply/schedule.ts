import type { Refusal } from '../../operations/refusal.js';
import type { Step } from '../../operations/step.js';
import { interruptsJobs } from '../../operations/step-properties.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { listPendingReplacements } from '../../state/lost-hosts/dead-voters.js';
import { planJoinPause } from '../etcd/member-removal.js';
import { needsEtcdMigration } from '../etcd/sqlite-migration.js';
import { type NextSteps, proceed, step } from '../host-plan.js';
import { awaitsWorkloads } from '../restart/node-restart-finish.js';
import { accessBlocker, disruptionBlocker, identityBlocker } from '../rules/host-blockers.js';
import { findAgentRepairReason } from './agent-repairs.js';
import { type PendingHost, sortByPriority } from './priorities.js';

// Every host's next steps are planned separately. This file selects those that run in the current round.
//
// Changes that involve a server, and the restarts of a rollout, form a queue, and only its first host proceeds.
// `priorities.ts` orders that queue. Other changes run concurrently. Broken agents are repaired once nothing else can
// run.
//
// For example, an edit promotes n4, demotes n3 and removes the agent n9. n4 and n3 are queued, and n4 goes first,
// because a promotion precedes a demotion. The removal of n9 runs alongside.

export function schedule(facts: Facts, pending: readonly PendingHost[]): NextSteps {
  const needsAgentRepair = ({ host }: PendingHost): boolean => findAgentRepairReason(facts, host) !== null;
  const changes = pending.filter((each) => !needsAgentRepair(each));
  const serial = changes.filter(({ host }) => mustRunSerially(facts, host));
  const queue = sortByPriority(facts, serial);
  const [first] = queue;

  const joinPauses = planJoinPauses(facts, first?.host);
  if (joinPauses.length > 0) return combinePlans(facts, joinPauses);

  const selected = changes
    .filter((each) => each === first || !queue.includes(each))
    .map((each) => drainReplacementFirst(facts, each, queue) ?? each);
  const next = combinePlans(facts, selected);
  if (next.steps.length > 0) return next;

  // A broken agent must not hold up the control plane, so its repair comes last.
  const repairs = scheduleRepairs(facts, pending.filter(needsAgentRepair));
  return { steps: repairs.steps, refused: [...next.refused, ...repairs.refused] };
}

/** Changes to servers run one at a time. Agents may start and stop concurrently. */
function mustRunSerially(facts: Facts, host: HostFacts): boolean {
  const { desiredRole } = host;
  // The restarts of agents are serial too, so that a rollout never drains all agents at once.
  const hasRestartToDoOrFinish =
    awaitsWorkloads(facts, host) || host.pendingActivation !== null || host.node?.beforeRestart !== undefined;
  if (hasRestartToDoOrFinish || host.needsMemberRemoval || needsEtcdMigration(facts, host)) return true;
  if (desiredRole === 'server') return !host.isUp('server') || !host.isHealthyVoter || host.isCordonedByUs;
  if (host.isUp('server')) return true;

  // What remains is a host without a running server or a member. It is queued if it is a former server whose change is
  // unfinished. That includes a demotion whose run ended after it had set the datastore aside: the node is still down.
  if (desiredRole === 'agent' && host.isUp('agent')) return false;
  const isLateInDemotion = desiredRole === 'agent' && host.hasFenceFile && host.isCordonedByUs;
  return isLateInDemotion || (host.hasServerData && host.isFenceEnforced);
}

/** If the queue begins with the removal of an unhealthy member, the servers that are trying to join stop first. */
function planJoinPauses(facts: Facts, first: HostFacts | undefined): readonly PendingHost[] {
  if (first === undefined || !first.needsMemberRemoval || first.isHealthyVoter) return [];
  return listServersTryingToJoin(facts).map((host) => ({ host, next: proceed(planJoinPause(facts, host)) }));
}

/** The running servers that etcd does not list. */
function listServersTryingToJoin(facts: Facts): readonly HostFacts[] {
  if (facts.state.intent.rollsBack !== undefined) return [];
  // If a member matches no host, a server that has a datastore may be that member under another name.
  const areAllMembersMatched = facts.members.areAllMatched;
  return facts.hosts
    .filter((host) => host.member === 'none' && host.isUp('server') && host.unknownState === null)
    .filter((host) => areAllMembersMatched || !host.hasServerData)
    .filter((host) => accessBlocker(facts, host) === null && identityBlocker(facts, host) === null);
}

/**
 * Before the member of a dead server is removed, the agent that replaces it is drained. That drain can fail, or wait an
 * hour for a job. While the member is still listed, such a delay costs nothing, and the server can still return.
 *
 * Returns the drain that runs in place of the steps of `leaving`, or null if those steps need not wait.
 */
function drainReplacementFirst(facts: Facts, leaving: PendingHost, queue: readonly PendingHost[]): PendingHost | null {
  if (leaving.next.refused !== null) return null;
  const replacements = listPendingReplacements(facts, leaving.host);
  const first = queue.find(({ host }) => replacements.includes(host))?.host;
  if (first === undefined || first.isDrained) return null;
  return { host: first, next: proceed([step(first, first.drainAction)]) };
}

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
  // Steps on different hosts run concurrently, so the snapshot gets a round of its own.
  const snapshot = steps.find(({ action }) => action === 'snapshot');
  return { steps: snapshot === undefined ? steps : [snapshot], refused };
}

/** Disruption blockers do not apply to steps such as writing a file or uncordoning. */
function checkDisruption(facts: Facts, host: HostFacts, steps: readonly Step[]): Refusal | null {
  // If no drain is needed, the removal of a healthy voter begins with its fence. The fence interrupts nothing, but if
  // only the following step were refused, the run would write the fence and then have to lift it again.
  const fencesVoter =
    host.isHealthyVoter && steps.some((step) => step.action === 'write-role' && step.role === 'nobody');
  return fencesVoter || steps.some(interruptsJobs) ? disruptionBlocker(facts, host) : null;
}
