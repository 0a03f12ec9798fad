import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { needsEtcdMigration } from '../etcd/sqlite-migration.js';
import type { HostPlan } from '../host-plan.js';
import { awaitsWorkloads } from '../restart/node-restart.js';

// Orders the hosts that have to change one at a time. etcd is made healthy first, a change that has begun ends before
// the next begins, new servers join before old ones leave, and a rollout comes last.
//
// For example, an apply that is to promote n4 and demote n3 finds the voter n2 stopped. It starts n2 (`quorum`), then
// promotes n4 (`promotion`), and then demotes n3 (`demotion`).

/** A host that has steps to take, or whose steps are refused. */
export interface PendingHost {
  readonly host: HostFacts;
  readonly next: HostPlan;
}

/** From the most urgent to the least. */
const PRIORITIES = [
  // A stopped voter, or the migration to etcd.
  'quorum',
  // A new member that does not vote yet. No other membership change is allowed until it does.
  'learner',
  // An unhealthy member or an unwanted server, which keeps other servers from joining.
  'blocks-joins',
  // A running server that etcd does not list yet.
  'joining',
  // A dead server has left etcd, and this agent was drained to take its place. The dead one may never work again.
  'drained-replacement',
  // The operator may turn this server off at any moment, so it leaves etcd before another does.
  'taken-out',
  // A node that is out of service returns before the next one is drained.
  'interrupted',
  // The same, for a node whose next step is a drain.
  'interrupted-drain',
  'promotion',
  'demotion',
  'other',
  // Everything above can change the settings that a rollout activates, or lift its refusal.
  'refused-rollout',
  'server-rollout',
  'agent-rollout',
] as const;

type Priority = (typeof PRIORITIES)[number];

export function sortByPriority(facts: Facts, pending: readonly PendingHost[]): readonly PendingHost[] {
  const rank = (each: PendingHost): number => PRIORITIES.indexOf(classify(facts, each));
  return pending.toSorted((a, b) => rank(a) - rank(b));
}

/** A host can fit several descriptions. The first of these groups that has one decides. */
function classify(facts: Facts, pending: PendingHost): Priority {
  const { host } = pending;
  return (
    classifyEtcdWork(facts, host) ??
    classifyReplacement(facts, host) ??
    classifyInterruptedWork(facts, pending) ??
    classifyNewWork(host)
  );
}

/** The host keeps etcd from being healthy, or from accepting another membership change. */
function classifyEtcdWork(facts: Facts, host: HostFacts): Priority | null {
  const isDeclaredServer = host.desiredRole === 'server';
  if (host.isStoppedVoter || needsEtcdMigration(facts, host)) return 'quorum';
  if (isDeclaredServer && host.isLearner) return 'learner';
  if (blocksJoins(host)) return 'blocks-joins';
  if (isDeclaredServer && host.isUp('server') && !host.isMember) return 'joining';
  return null;
}

function blocksJoins(host: HostFacts): boolean {
  const isUnhealthyAndLeaving = host.needsMemberRemoval && !host.isHealthyVoter;
  // A playbook can start an agent next to a server. If that server is unhealthy, it blocks joins until it is repaired.
  const isUnhealthyBesideAgent = host.member === 'voter' && !host.isHealthyVoter && host.isUp('agent');
  // A running server that is not listed blocks every join, so an unwanted one stops before the others are awaited.
  const isUnwantedServer = host.desiredRole !== 'server' && host.isUp('server') && host.member === 'none';
  return isUnhealthyAndLeaving || isUnhealthyBesideAgent || isUnwantedServer;
}

function classifyReplacement(facts: Facts, host: HostFacts): Priority | null {
  const wasDrainedByThisRun = host.did('drain', 'uncordon');
  if (host.needsJoin && host.runningRole === 'agent' && wasDrainedByThisRun) return 'drained-replacement';
  if (!host.needsMemberRemoval) return null;
  // A healthy server cannot leave before its replacement has joined. Even if it is cordoned or taken out, it must
  // therefore stay behind the promotion in the queue.
  const awaitsReplacement =
    !host.node?.removalRequested && facts.hosts.some((other) => other.desiredRole === 'server' && !other.isMember);
  if (awaitsReplacement) return 'demotion';
  return host.isTakenOut ? 'taken-out' : null;
}

/** This run or an earlier one has begun to change the host. */
function classifyInterruptedWork(facts: Facts, { host, next }: PendingHost): Priority | null {
  const isOutOfService = host.isCordonedByUs || host.hasFenceFile || awaitsWorkloads(facts, host);
  if (!isOutOfService && !host.isUnverified) return null;
  if (host.pendingActivation !== null && next.refused !== null) return 'refused-rollout';
  const drainsNext = next.steps.some(({ action }) => action === 'drain');
  if (!drainsNext) return 'interrupted';
  return isOutOfService ? 'interrupted-drain' : null;
}

function classifyNewWork(host: HostFacts): Priority {
  if (host.desiredRole === 'server' && !host.isMember) return 'promotion';
  if (host.needsMemberRemoval) return 'demotion';
  if (host.pendingActivation === null) return 'other';
  return host.desiredRole === 'server' ? 'server-rollout' : 'agent-rollout';
}
