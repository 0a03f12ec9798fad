import { planBareServers } from './bare-servers.js';
import { checkClusterExists, checkEndState } from './end-state.js';
import { Facts, type SafetyRules } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { type NextSteps, needsEtcdMigration, planFiles, planHost, planUnfencing, step } from './host-steps.js';
import { planRecovery } from './recovery/steps.js';
import { checkRecoveries, planRecoveryFiles, planSuperseded } from './recovery/superseded.js';
import type { Refusal } from './refusal.js';
import { clusterBlockers, hostBlocker } from './rules/blockers.js';
import { SAFETY_RULES } from './rules/membership.js';
import { schedule } from './schedule.js';
import { isSleepingAgent } from './sleeping-agents.js';
import { type ClusterState, hostsToContact } from './state.js';
import type { Step } from './step.js';
import { planStopManaging } from './stop-managing.js';
import { trustsForeignCa } from './trust.js';
import { membershipOf, votersToStart } from './voters.js';

/**
 * Checks the cluster's blockers, then each host's, and returns the steps of the hosts that may change now. The function
 * is pure and stateless, so any run can resume an interrupted one.
 */
export function nextSteps(state: ClusterState, rules: SafetyRules = SAFETY_RULES): NextSteps {
  const { cluster } = state.desired;
  const contacted = new Set(hostsToContact(state.desired).map(({ host }) => host.name));
  if (contacted.size === 0) return { steps: [], refused: [] };
  const facts = new Facts(state, rules);
  if (state.intent.recovery !== undefined) return planRecovery(facts, state.intent.recovery);
  const unfinished = checkRecoveries(facts);
  if (unfinished.length > 0) {
    const mayRestore = cluster.controller === true && unfinished.every(({ code }) => code === 'superseded');
    return { steps: mayRestore ? restoreQuorum(facts) : [], refused: unfinished };
  }
  const hosts = facts.hosts.filter(({ name }) => contacted.has(name));
  if (cluster.controller !== true) return planStopManaging(facts, hosts);
  // A second cluster is stopped whatever else blocks this run.
  const fencing = state.intent.rollsBack ? [] : planSuperseded(facts);
  if (fencing.length > 0) return { steps: fencing, refused: [] };
  const blockers = clusterBlockers(facts);
  const mayRestore = blockers.every(
    ({ code }) => code === 'no-majority' || code === 'unreachable' || code === 'obstacle',
  );
  if (blockers.length > 0) return { steps: mayRestore ? restoreQuorum(facts) : [], refused: blockers };
  if (facts.members.identity === null) return { steps: [], refused: checkClusterExists(facts) };
  const bare = state.intent.rollsBack ? [] : planBareServers(facts);
  if (bare.length > 0) return { steps: bare, refused: [] };
  const next = planHosts(
    facts,
    hosts.filter((host) => !isSleepingAgent(facts, host)),
  );
  if (next.steps.length > 0 || !state.observed.observed || state.intent.rollsBack) return next;
  // A drift check lists every difference, and has no change that a refusal could be holding back.
  if (state.intent.mode === 'drift') {
    const named = new Set(next.refused.flatMap((refusal) => refusal.hosts));
    return {
      steps: [],
      refused: [
        ...next.refused,
        ...checkEndState(
          facts,
          hosts.filter(({ name }) => !named.has(name)),
        ),
      ],
    };
  }
  if (next.refused.length > 0)
    return { ...next, steps: hosts.filter((host) => hostBlocker(facts, host) === null).flatMap(planUnfencing) };
  // A rejoin leaves other role changes to an apply.
  const isStayingVoter = (host: HostFacts): boolean =>
    host.member === 'voter' && !(host.needsMemberRemoval && host.isHealthyVoter);
  return {
    steps: [],
    refused: checkEndState(
      facts,
      hosts.filter((host) => isTarget(facts, host) || isStayingVoter(host)),
    ),
  };
}

/** Whether the run may stop and start k3s on the host. */
function isTarget(facts: Facts, host: HostFacts): boolean {
  const { rollsBack, mode, host: rejoined } = facts.state.intent;
  if (rollsBack !== undefined) return rollsBack.includes(host.name);
  if (mode !== 'rejoin' || rejoined === host.name) return true;
  // Agents may have followed the rejoining server into a second cluster.
  return (
    host.desiredRole === 'agent' && host.runningRole === 'agent' && (trustsForeignCa(facts, host) || host.wasStarted)
  );
}

function planHosts(facts: Facts, hosts: readonly HostFacts[]): NextSteps {
  const { state } = facts;
  const isTargeted = (host: HostFacts): boolean => isTarget(facts, host);
  const blocked = new Map(hosts.filter(isTargeted).flatMap((host) => entryOf(host, hostBlocker(facts, host))));
  // A host without k3s can only leave etcd or the cluster.
  const unblocked = hosts.filter(
    (host) =>
      !blocked.has(host.name) && (host.isProvisioned || host.desiredRole === 'nobody' || host.needsMemberRemoval),
  );
  // A rollback must not depend on file changes that it does not need: one of them may be what failed.
  const needed =
    state.intent.rollsBack &&
    hosts.filter(isTargeted).flatMap((host) => [host, ...(host.isMember ? facts.joinUrls.joiningThrough(host) : [])]);
  const files = unblocked
    .filter((host) => needed?.includes(host) ?? true)
    .flatMap((host) => [...planFiles(facts, host), ...(needed ? [] : planRecoveryFiles(facts, host))]);
  if (files.length > 0) return { steps: files, refused: [...blocked.values()] };

  // The migration to etcd cannot be undone, so it waits until a host can be promoted.
  const promotions = hosts.filter((host) => host.desiredRole === 'server' && !host.isOnSqlite);
  const defersMigration = promotions.every((host) => !unblocked.includes(host));
  const pending = unblocked
    .filter((host) => isTargeted(host) && !(defersMigration && needsEtcdMigration(facts, host)))
    .map((host) => ({ host, next: planHost(facts, host) }))
    .filter(({ next }) => next.steps.length > 0 || next.refused !== null);
  const { steps, refused } = schedule(facts, pending);
  return { steps, refused: [...blocked.values(), ...refused] };
}

/** Whether the whole cluster matches the inventory. A completed rejoin may leave changes to other hosts pending. */
export function isConverged(state: ClusterState): boolean {
  const { steps, refused } = nextSteps({ ...state, intent: { ...state.intent, mode: 'apply', host: null } });
  return steps.length === 0 && refused.length === 0;
}

function entryOf(host: HostFacts, blocker: Refusal | null): readonly (readonly [string, Refusal])[] {
  return blocker === null ? [] : [[host.name, blocker]];
}

/**
 * Starts stopped servers that still have their datastore, because an interrupted run may have fenced a server that
 * quorum now depends on. A removed member cannot reach quorum alone, so it cannot form a second cluster. This also
 * starts a SQLite server that was stopped for its migration to etcd.
 */
function restoreQuorum(facts: Facts): readonly Step[] {
  if (facts.members.foreignClusters.length > 0 || facts.members.identity !== null) return [];
  const { certain } = membershipOf(facts);
  const advised = votersToStart(facts);
  return facts.hosts
    .filter((host) => {
      const wasMember = host.current?.cluster != null || host.recovery.record !== null || advised.includes(host);
      const isRestartable = certain.includes(host) && wasMember && host.current?.roleFile !== null;
      return (isRestartable || isOnlySqliteServer(facts, host)) && host.unknownState === null && !host.isUp('server');
    })
    .flatMap((host) => {
      const why = 'The cluster needs this server to regain quorum.';
      return [
        step(host, { action: 'write-role', role: 'server' }, why),
        step(host, { action: 'start-service', role: 'server' }, why),
      ];
    });
}

/** The host has a SQLite datastore, and no other host shows any sign of being a server. */
function isOnlySqliteServer({ hosts, members }: Facts, host: HostFacts): boolean {
  const mayBeServer = (other: HostFacts): boolean =>
    other !== host &&
    other.runningRole !== 'agent' &&
    (other.hasServerData || other.isUp('server') || other.unknownState !== null);
  return (
    members.isSqlite &&
    host.isOnSqlite &&
    host.desiredRole === 'server' &&
    host.current?.roleFile === 'server' &&
    !hosts.some(mayBeServer)
  );
}
