import type { Change } from '../fleet/diff/change.js';
import type { Cluster } from '../fleet/fleet.js';
import { Facts, type HostFacts } from './facts.js';
import { needsAgentRollout, needsEtcdMigration, planFiles, planHost, step } from './host-steps.js';
import { quorumOf } from './members.js';
import { valueOr } from './observation.js';
import { predict } from './predict.js';
import type { Note, Refusal } from './refusal.js';
import { clusterBlockers, disruptionBlocker, hostBlocker } from './rules/blockers.js';
import { SAFETY_RULES, type SafetyRules } from './rules/membership.js';
import { type ClusterState, hostsToContact, type Mode } from './state.js';
import type { Step } from './step.js';
import { planFileRemoval } from './stop-managing.js';

/** What may be done now, and why other things are not. Both are empty when the cluster is as declared. */
export interface NextSteps {
  /** Steps of one host are done in this order and in one go; those of different hosts are independent of each other. */
  readonly steps: readonly Step[];
  readonly refused: readonly Refusal[];
}

/**
 * The next steps of one cluster: what stops the cluster, then what stops a host, then whose turn it is to change, then
 * its steps. Pure, and without a memory: a run that died is continued by the next one.
 */
export function nextSteps(world: ClusterState, rules: SafetyRules = SAFETY_RULES): NextSteps {
  const { cluster } = world.desired;
  const contacted = new Set(hostsToContact(world.desired).map(({ host }) => host.name));
  if (contacted.size === 0) return { steps: [], refused: [] };
  const facts = new Facts(world, rules);
  const hosts = facts.hosts.filter(({ name }) => contacted.has(name));
  if (cluster.controller !== true) {
    const removals = hosts.map((host) => planFileRemoval(facts, host));
    return { steps: removals.flatMap(({ steps }) => steps), refused: removals.flatMap(({ refused }) => refused ?? []) };
  }
  const stops = clusterBlockers(facts);
  const mayRestore = stops.every(({ code }) => code === 'no-majority' || code === 'unreachable' || code === 'obstacle');
  if (stops.length > 0) return { steps: mayRestore ? restoreQuorum(facts) : [], refused: stops };
  // Nothing answers, and nothing ever ran: the fleet's own provisioning begins the cluster.
  if (facts.members.identity === null) return { steps: [], refused: [] };

  const isAsked = ({ name }: HostFacts): boolean => world.intent.mode !== 'rejoin' || world.intent.host === name;
  const stopped = new Map(hosts.filter(isAsked).flatMap((host) => entryOf(host, hostBlocker(facts, host))));
  // Where nothing of k3s is, the fleet's own provisioning comes first.
  const free = hosts.filter((host) => !stopped.has(host.name) && (host.isProvisioned || host.desiredRole === 'nobody'));
  const files = free.flatMap((host) => planFiles(facts, host));
  if (files.length > 0) return { steps: files, refused: [...stopped.values()] };

  const now: Step[] = [];
  const refused = [...stopped.values()];
  const pending = free
    .filter(isAsked)
    .map((host) => ({ host, next: planHost(facts, host) }))
    .filter(({ next }) => next.steps.length > 0 || next.refused !== null);
  const turns = pending.map(({ host }) => host).filter((host) => movesMembers(facts, host));
  const turn = turns.toSorted((a, b) => rank(facts, a) - rank(facts, b))[0];
  for (const { host, next } of pending) {
    if (turns.includes(host) && host !== turn) continue;
    const reason = next.refused ?? stopOf(facts, host, next.steps);
    if (reason !== null) refused.push(reason);
    else now.push(...next.steps);
  }
  // Steps on different hosts run concurrently, so the snapshot gets a round of its own.
  const snapshot = now.find(({ action }) => action === 'snapshot');
  return { steps: snapshot === undefined ? now : [snapshot], refused };
}

/** Whether the whole cluster is as declared. A rejoin that has finished with its own host may leave other changes pending. */
export function isConverged(world: ClusterState): boolean {
  const { steps, refused } = nextSteps({ ...world, intent: { ...world.intent, mode: 'apply', host: null } });
  return steps.length === 0 && refused.length === 0;
}

function entryOf(host: HostFacts, stop: Refusal | null): readonly (readonly [string, Refusal])[] {
  return stop === null ? [] : [[host.name, stop]];
}

/** Whoever only gets a file or takes work again is not stopped, wherever this run sits. */
function stopOf(facts: Facts, host: HostFacts, steps: readonly Step[]): Refusal | null {
  const disturbs = steps.some(({ action }) =>
    ['drain', 'stop-service', 'restart-service', 'remove-member'].includes(action),
  );
  return disturbs ? disruptionBlocker(facts, host) : null;
}

/** Its change is one of the servers: one at a time. Agents start and stop beside it. */
function movesMembers(facts: Facts, host: HostFacts): boolean {
  const { rollout } = facts.state.intent;
  const server = host.service('server');
  // Agents take turns too, so that a rollout never drains all of them at once.
  if (needsAgentRollout(facts, host)) return true;
  if (
    host.needsMemberRemoval ||
    needsEtcdMigration(facts, host) ||
    host.isUp('server') !== (host.desiredRole === 'server')
  )
    return true;
  if (host.desiredRole === 'server')
    return !host.isHealthyVoter || (rollout && server?.guarded === false) || host.isCordonedByUs;
  return host.hasServerData && host.isFenced && !host.isUp(host.desiredRole === 'agent' ? 'agent' : 'server');
}

/**
 * What is open is ended first; then a lost server that must go, since nothing can join beside it; then what was begun;
 * then who joins, so that a server is added before another leaves.
 */
function rank(facts: Facts, host: HostFacts): number {
  if (needsEtcdMigration(facts, host)) return 0;
  if (host.desiredRole === 'server' && (host.member === 'learner' || host.member === 'unstarted')) return 1;
  if (host.needsMemberRemoval && !host.isHealthyVoter) return 2;
  if (host.desiredRole === 'server' && host.isUp('server') && !host.isMember) return 3;
  if (host.isCordonedByUs || host.current?.roleFile === 'nobody') return 4;
  if (host.desiredRole === 'server' && !host.isMember) return 5;
  return host.needsMemberRemoval ? 6 : 7;
}

/**
 * Without a majority nothing can be changed, but what an earlier run held back may be what is missing: a fenced server
 * that still has its data starts again from it. It can make no cluster of its own, since a removed one has no majority.
 * So does the only server, which a run may have stopped to move its data to etcd.
 */
function restoreQuorum(facts: Facts): readonly Step[] {
  if (facts.members.foreignClusters.length > 0 || facts.members.identity !== null) return [];
  return facts.hosts
    .filter((host) => {
      const isHeldBack = host.hasDatastore && host.current?.cluster != null && host.current.roleFile !== null;
      return (isHeldBack || hasTheOnlyData(facts, host)) && host.unknownState === null && !host.isUp('server');
    })
    .flatMap((host) => {
      const why = 'the cluster has no majority without it';
      return [
        step(host, { action: 'write-role', role: 'server' }, why),
        step(host, { action: 'start-service', role: 'server' }, why),
      ];
    });
}

/** It has the cluster in a file, and nobody else has ever served it. */
function hasTheOnlyData({ hosts }: Facts, host: HostFacts): boolean {
  const isOther = (other: HostFacts): boolean =>
    other !== host && (other.hasServerData || other.isUp('server') || other.unknownState !== null);
  return (
    host.isOnSqlite && host.desiredRole === 'server' && host.current?.roleFile === 'server' && !hosts.some(isOther)
  );
}

// --- The whole plan

/** Who counts as a server of the cluster before and after a step: inventory names, or the node name of another machine. */
export interface Voters {
  readonly before: readonly string[];
  readonly after: readonly string[];
  /** How many of them answer after the step. */
  readonly healthy: number;
}

/** How many more servers may fail before the cluster stops; below 0 it has stopped. */
export function toleranceOf({ after, healthy }: Voters): number {
  return healthy - quorumOf(after.length);
}

export type PlannedStep = Step & {
  /** From 1 in each cluster. */
  readonly number: number;
  /** Null for SQLite, for a cluster that joins a server outside the inventory, and where nothing is known. */
  readonly voters: Voters | null;
  readonly state: StepState;
};

/** How far a step of a run is. */
export type StepState = 'done' | 'running' | 'to-come' | 'failed';

/** What is to be done in one cluster, and why not. */
export interface ClusterPlan {
  /** As the head declares it. */
  readonly cluster: Cluster;
  /** The controller is off, and nothing of this is done: the steps are those that turning it on would bring. */
  readonly preview: boolean;
  /** The commit it is compared with; null when there is none. */
  readonly base: string | null;
  readonly changes: readonly Change[];
  readonly steps: readonly PlannedStep[];
  readonly refusals: readonly Refusal[];
  readonly notes: readonly Note[];
}

export interface Plan {
  readonly mode: Mode;
  /** Null when there is none, or when the clusters' bases differ. */
  readonly base: string | null;
  readonly head: string;
  readonly inventory: string | null;
  /** True when hosts were contacted for it. */
  readonly observed: boolean;
  readonly clusters: readonly ClusterPlan[];
}

/** No change of one host has so many steps: more means that steps and predictions disagree. */
const MOST_STEPS_A_HOST = 60;

/**
 * All steps to come: next steps and their prediction in turns until nothing is left but reasons. What is shown is worked
 * out by the code that acts. Throws when the turns do not end, which is our own error.
 */
export function planSteps(start: ClusterState): {
  readonly steps: readonly PlannedStep[];
  readonly refused: readonly Refusal[];
  readonly end: ClusterState;
} {
  const steps: PlannedStep[] = [];
  let world = start;
  let next = nextSteps(world);
  while (next.steps.length > 0) {
    for (const each of next.steps) {
      const { after, voters } = simulateStep(each, world);
      world = after;
      steps.push({ ...each, number: steps.length + 1, voters, state: 'to-come' });
    }
    if (steps.length > MOST_STEPS_A_HOST * Math.max(1, world.desired.hosts.length)) {
      const last = steps.slice(-6).map(({ action, host }) => `${action} ${host}`);
      throw new Error(`the plan of ${world.desired.cluster.name} does not end: ${last.join(', ')}`);
    }
    next = nextSteps(world);
  }
  return { steps, refused: next.refused, end: world };
}

/** What a step comes to, and who votes before and after it. */
export function simulateStep(
  step: Step,
  world: ClusterState,
): { readonly after: ClusterState; readonly voters: PlannedStep['voters'] } {
  const after = predict(step, world);
  const [then, now] = [votersIn(world), votersIn(after)];
  return { after, voters: then && now && { before: then.names, after: now.names, healthy: now.healthy } };
}

const byName = new Intl.Collator('en', { numeric: true });

/** Who votes, by name (etcd's order changes), and how many of them answer; null where nobody can tell. */
function votersIn(world: ClusterState): { readonly names: readonly string[]; readonly healthy: number } | null {
  const { members } = new Facts(world, SAFETY_RULES);
  if (members.isSqlite) return { names: members.apiServers.map(({ name }) => name), healthy: 1 };
  const isElsewhere = world.desired.cluster.bootstrap === null;
  if (members.identity === null || members.untrustedReason !== null || isElsewhere || members.voters.length === 0)
    return null;
  const voters = members.voters.map((member) => members.hostOf(member) ?? member.nodeName ?? member.name);
  return { names: voters.toSorted(byName.compare), healthy: members.healthyVoters.length };
}

/** The servers without guards in force: only where there is none is the fleet taken over completely. */
export function unguardedServers(world: ClusterState): readonly string[] {
  const { hosts } = new Facts(world, SAFETY_RULES);
  return hosts
    .filter(
      (host) =>
        host.desiredRole === 'server' &&
        host.current !== null &&
        valueOr(host.current.services, null)?.server.guarded === false,
    )
    .map(({ name }) => name);
}
