import type { Refusal } from '../operations/refusal.js';
import type { Step } from '../operations/step.js';
import { interruptsJobs } from '../operations/step-properties.js';
import { awaitedReplacements } from '../state/dead-servers.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { agentRepairReason } from './agent-repairs.js';
import { type HostPlan, type NextSteps, proceed, step } from './host-plan.js';
import { needsEtcdMigration, planJoinPause } from './host-steps.js';
import { accessBlocker, disruptionBlocker, identityBlocker } from './rules/host-blockers.js';
import { awaitsWorkloads } from './turn/end.js';

interface PendingHost {
  readonly host: HostFacts;
  readonly next: HostPlan;
}

/** Selects the hosts whose turn it is. */
export function schedule(facts: Facts, pending: readonly PendingHost[]): NextSteps {
  const needsAgentRepair = ({ host }: PendingHost): boolean => agentRepairReason(facts, host) !== null;
  const changes = pending.filter((each) => !needsAgentRepair(each));
  const queue = changes.filter(({ host }) => mustRunSerially(facts, host));
  const rank = (each: PendingHost): number => PRIORITIES.indexOf(priorityOf(facts, each));
  const ranked = queue.toSorted((a, b) => rank(a) - rank(b));
  const [active] = ranked;
  const joiners = active?.host.needsMemberRemoval && !active.host.isHealthyVoter ? waitingJoiners(facts) : [];
  if (joiners.length > 0)
    return merge(
      facts,
      joiners.map((host) => ({ host, next: { steps: planJoinPause(facts, host), refused: null } })),
    );
  const runnable = changes.filter((each) => each === active || !queue.includes(each));
  const next = merge(
    facts,
    runnable.map((each) => drainOfReplacement(facts, each, ranked) ?? each),
  );
  if (next.steps.length > 0) return next;
  // A broken agent must not hold up the control plane, so it comes last. Agents that run pods take turns.
  const repairs = pending.filter(needsAgentRepair);
  const drained = repairs.find(({ host }) => host.isInService);
  const repair = merge(
    facts,
    repairs.filter((each) => each === drained || !each.host.isInService),
  );
  return { steps: repair.steps, refused: [...next.refused, ...repair.refused] };
}

/**
 * A drain can fail, or wait an hour for a job. While the member of a dead server is listed, that costs nothing, and the
 * server can still return. Null if the host's own steps need not wait.
 */
function drainOfReplacement(facts: Facts, leaving: PendingHost, ranked: readonly PendingHost[]): PendingHost | null {
  const replacements = leaving.next.refused === null ? awaitedReplacements(facts, leaving.host) : [];
  const first = ranked.find(({ host }) => replacements.includes(host))?.host;
  if (first === undefined || first.isDrained) return null;
  return { host: first, next: proceed([step(first, first.drainAction)]) };
}

/** The running servers that etcd does not list. */
function waitingJoiners(facts: Facts): readonly HostFacts[] {
  // A member that matches no host may be one of them under another name.
  const isListComplete = facts.members.areAllMatched;
  return facts.hosts
    .filter((host) => host.member === 'none' && host.isUp('server') && host.unknownState === null)
    .filter((host) => (isListComplete || !host.hasServerData) && facts.state.intent.rollsBack === undefined)
    .filter((host) => (accessBlocker(facts, host) ?? identityBlocker(facts, host)) === null);
}

function merge(facts: Facts, pending: readonly PendingHost[]): NextSteps {
  const runnable: Step[] = [];
  const refused: Refusal[] = [];
  for (const { host, next } of pending) {
    const reason = next.refused ?? checkDisruption(facts, host, next.steps);
    if (reason !== null) refused.push(reason);
    else runnable.push(...next.steps);
  }
  // Steps on different hosts run concurrently, so the snapshot gets a round of its own.
  const snapshot = runnable.find(({ action }) => action === 'snapshot');
  return { steps: snapshot === undefined ? runnable : [snapshot], refused };
}

/** Disruption blockers do not apply to steps such as writing a file or uncordoning. */
function checkDisruption(facts: Facts, host: HostFacts, steps: readonly Step[]): Refusal | null {
  // Without a drain, the removal of a healthy voter begins with its fence, which a refusal of the next step would lift.
  const fencesVoter =
    host.isHealthyVoter && steps.some((step) => step.action === 'write-role' && step.role === 'nobody');
  return fencesVoter || steps.some(interruptsJobs) ? disruptionBlocker(facts, host) : null;
}

/** Changes to servers run one at a time. Agents may start and stop concurrently. */
function mustRunSerially(facts: Facts, host: HostFacts): boolean {
  if (awaitsWorkloads(facts, host)) return true;
  // Agent restarts are serial too, so that a rollout never drains all agents at once.
  if (host.pendingActivation !== null || host.node?.beforeRestart !== undefined) return true;
  if (
    host.needsMemberRemoval ||
    needsEtcdMigration(facts, host) ||
    host.isUp('server') !== (host.desiredRole === 'server')
  )
    return true;
  if (host.desiredRole === 'server') return !host.isHealthyVoter || host.isCordonedByUs;
  // A run that ended late in a demotion has set the datastore aside. The node is still down, so it keeps its turn.
  if (host.desiredRole === 'agent' && host.hasFenceFile && host.isCordonedByUs && !host.isUp('agent')) return true;
  return host.hasServerData && host.isFenceEnforced && !host.isUp(host.desiredRole === 'agent' ? 'agent' : 'server');
}

/** The order in which hosts get their turns. */
const PRIORITIES = [
  // A stopped voter, or the migration to etcd.
  'quorum',
  'learner',
  'blocks-joins',
  'joining',
  // A dead server has left etcd, and this agent was drained to take its place. The dead one may never work again.
  'drained-replacement',
  // The operator may turn this server off at any moment, so it leaves etcd before another does.
  'taken-out',
  // A node that is out of service returns before the next one is drained.
  'interrupted',
  'interrupted-drain',
  'promotion',
  'demotion',
  'other',
  // Everything above can change the settings that a rollout activates, or lift its refusal.
  'refused-rollout',
  'server-rollout',
  'agent-rollout',
] as const;

function priorityOf(facts: Facts, { host, next }: PendingHost): (typeof PRIORITIES)[number] {
  if (host.isStoppedVoter || needsEtcdMigration(facts, host)) return 'quorum';
  if (host.desiredRole === 'server' && host.isLearner) return 'learner';
  if (host.needsMemberRemoval && !host.isHealthyVoter) return 'blocks-joins';
  // A playbook can start an agent next to a server. If that server is unhealthy, it blocks joins until it is repaired.
  if (host.member === 'voter' && !host.isHealthyVoter && host.isUp('agent')) return 'blocks-joins';
  // A running server that is not listed blocks every join, so an unwanted one stops before the others are awaited.
  if (host.desiredRole !== 'server' && host.isUp('server') && host.member === 'none') return 'blocks-joins';
  if (host.desiredRole === 'server' && host.isUp('server') && !host.isMember) return 'joining';
  if (host.needsJoin && host.runningRole === 'agent' && host.did('drain', 'uncordon')) return 'drained-replacement';
  const awaitsReplacement =
    host.needsMemberRemoval &&
    !host.node?.removalRequested &&
    facts.hosts.some((other) => other.desiredRole === 'server' && !other.isMember);
  if (awaitsReplacement) return 'demotion';
  if (host.isTakenOut && host.needsMemberRemoval) return 'taken-out';
  const isOut = host.isCordonedByUs || host.hasFenceFile || awaitsWorkloads(facts, host);
  if (isOut || host.isUnverified) {
    if (host.pendingActivation !== null && next.refused !== null) return 'refused-rollout';
    if (!next.steps.some(({ action }) => action === 'drain')) return 'interrupted';
    if (isOut) return 'interrupted-drain';
  }
  if (host.desiredRole === 'server' && !host.isMember) return 'promotion';
  if (host.needsMemberRemoval) return 'demotion';
  if (host.pendingActivation === null) return 'other';
  return host.desiredRole === 'server' ? 'server-rollout' : 'agent-rollout';
}
