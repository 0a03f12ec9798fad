import { Facts, type SafetyRules } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { type NextSteps, needsAgentRollout, needsEtcdMigration, planFiles, planHost, step } from './host-steps.js';
import { planRecovery } from './recovery/steps.js';
import { checkRecoveries, planRecoveryFiles, planSuperseded } from './recovery/superseded.js';
import type { Refusal } from './refusal.js';
import { clusterBlockers, disruptionBlocker, hostBlocker } from './rules/blockers.js';
import { SAFETY_RULES } from './rules/membership.js';
import { type ClusterState, hostsToContact } from './state.js';
import type { Step } from './step.js';
import { planFileRemoval } from './stop-managing.js';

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
  if (cluster.controller !== true) {
    const removals = hosts.map((host) => planFileRemoval(facts, host));
    const refused = removals.flatMap((removal) => removal.refused ?? []);
    // A pending role change still needs the guards on every host.
    const isBlocked = refused.some(({ code }) => code === 'running-role');
    return { steps: isBlocked ? [] : removals.flatMap(({ steps }) => steps), refused };
  }
  // A second cluster is stopped whatever else blocks this run.
  const fencing = state.intent.rollsBack ? [] : planSuperseded(facts);
  if (fencing.length > 0) return { steps: fencing, refused: [] };
  const blockers = clusterBlockers(facts);
  const mayRestore = blockers.every(
    ({ code }) => code === 'no-majority' || code === 'unreachable' || code === 'obstacle',
  );
  if (blockers.length > 0) return { steps: mayRestore ? restoreQuorum(facts) : [], refused: blockers };
  // The cluster does not exist yet. The provisioning tool bootstraps it.
  if (facts.members.identity === null) return { steps: [], refused: [] };

  const isTargeted = ({ name }: HostFacts): boolean =>
    state.intent.rollsBack?.includes(name) ?? (state.intent.mode !== 'rejoin' || state.intent.host === name);
  const blocked = new Map(hosts.filter(isTargeted).flatMap((host) => entryOf(host, hostBlocker(facts, host))));
  // Skip hosts on which the provisioning tool has not installed k3s yet.
  const unblocked = hosts.filter(
    (host) => !blocked.has(host.name) && (host.isProvisioned || host.desiredRole === 'nobody'),
  );
  // A rollback must not depend on file changes that it does not need: one of them may be what failed.
  const needed =
    state.intent.rollsBack &&
    hosts.filter(isTargeted).flatMap((host) => [host, ...(host.isMember ? facts.joinUrls.joiningThrough(host) : [])]);
  const files = unblocked
    .filter((host) => needed?.includes(host) ?? true)
    .flatMap((host) => [...planFiles(facts, host), ...(needed ? [] : planRecoveryFiles(facts, host))]);
  if (files.length > 0) return { steps: files, refused: [...blocked.values()] };

  const runnable: Step[] = [];
  const refused = [...blocked.values()];
  // The migration to etcd cannot be undone, so it waits until a host can be promoted.
  const promotions = hosts.filter((host) => host.desiredRole === 'server' && !host.isOnSqlite);
  const defersMigration = promotions.every(({ name }) => blocked.has(name));
  const pending = unblocked
    .filter((host) => isTargeted(host) && !(defersMigration && needsEtcdMigration(facts, host)))
    .map((host) => ({ host, next: planHost(facts, host) }))
    .filter(({ next }) => next.steps.length > 0 || next.refused !== null);
  const queue = pending.map(({ host }) => host).filter((host) => mustRunSerially(facts, host));
  const active = queue.toSorted((a, b) => rank(facts, a) - rank(facts, b))[0];
  for (const { host, next } of pending) {
    if (queue.includes(host) && host !== active) continue;
    const reason = next.refused ?? checkDisruption(facts, host, next.steps);
    if (reason !== null) refused.push(reason);
    else runnable.push(...next.steps);
  }
  // Steps on different hosts run concurrently, so the snapshot gets a round of its own.
  const snapshot = runnable.find(({ action }) => action === 'snapshot');
  return { steps: snapshot === undefined ? runnable : [snapshot], refused };
}

/** Whether the whole cluster matches the inventory. A completed rejoin may leave changes to other hosts pending. */
export function isConverged(state: ClusterState): boolean {
  const { steps, refused } = nextSteps({ ...state, intent: { ...state.intent, mode: 'apply', host: null } });
  return steps.length === 0 && refused.length === 0;
}

function entryOf(host: HostFacts, blocker: Refusal | null): readonly (readonly [string, Refusal])[] {
  return blocker === null ? [] : [[host.name, blocker]];
}

/** Disruption blockers do not apply to steps such as writing a file or uncordoning. */
function checkDisruption(facts: Facts, host: HostFacts, steps: readonly Step[]): Refusal | null {
  const isDisruptive = steps.some(({ action }) =>
    ['drain', 'stop-service', 'restart-service', 'remove-member'].includes(action),
  );
  return isDisruptive ? disruptionBlocker(facts, host) : null;
}

/** Changes to servers run one at a time. Agents may start and stop concurrently. */
function mustRunSerially(facts: Facts, host: HostFacts): boolean {
  // Agent restarts are serial too, so that a rollout never drains all agents at once.
  if (needsAgentRollout(facts, host)) return true;
  if (
    host.needsMemberRemoval ||
    needsEtcdMigration(facts, host) ||
    host.isUp('server') !== (host.desiredRole === 'server')
  )
    return true;
  if (host.desiredRole === 'server') return !host.isHealthyVoter || host.needsServerRollout || host.isCordonedByUs;
  return host.hasServerData && host.isFenced && !host.isUp(host.desiredRole === 'agent' ? 'agent' : 'server');
}

/**
 * Lower ranks run first. A migration or pending join comes first. The removal of an unhealthy member is next, because
 * that member blocks joins. Interrupted changes follow, and then promotions before demotions.
 */
function rank(facts: Facts, host: HostFacts): number {
  if (needsEtcdMigration(facts, host)) return 0;
  if (host.desiredRole === 'server' && host.isLearner) return 1;
  if (host.needsMemberRemoval && !host.isHealthyVoter) return 2;
  if (host.desiredRole === 'server' && host.isUp('server') && !host.isMember) return 3;
  if (host.isCordonedByUs || host.current?.roleFile === 'nobody') return 4;
  if (host.desiredRole === 'server' && !host.isMember) return 5;
  return host.needsMemberRemoval ? 6 : 7;
}

/**
 * Starts stopped servers that still have their datastore, because an interrupted run may have fenced a server that
 * quorum now depends on. A removed member cannot reach quorum alone, so it cannot form a second cluster. This also
 * starts a SQLite server that was stopped for its migration to etcd.
 */
function restoreQuorum(facts: Facts): readonly Step[] {
  if (facts.members.foreignClusters.length > 0 || facts.members.identity !== null) return [];
  return facts.hosts
    .filter((host) => {
      const wasMember = host.current?.cluster != null || host.recovery.record !== null;
      const isRestartable = host.hasDatastore && !host.isSuperseded && wasMember && host.current?.roleFile !== null;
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
function isOnlySqliteServer({ hosts }: Facts, host: HostFacts): boolean {
  const mayBeServer = (other: HostFacts): boolean =>
    other !== host && (other.hasServerData || other.isUp('server') || other.unknownState !== null);
  return (
    host.isOnSqlite && host.desiredRole === 'server' && host.current?.roleFile === 'server' && !hosts.some(mayBeServer)
  );
}
