import { checkEndState } from '../diagnosis/views/end-state.js';
import type { Refusal } from '../operations/refusal.js';
import type { Step } from '../operations/step.js';
import { hostsLeftDown, isDeferred } from '../state/absence.js';
import { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { trustsForeignCa } from '../state/trust.js';
import { planFencesBeforeInstallation } from './bare-servers.js';
import { needsEtcdMigration } from './etcd-migration.js';
import { planFileUpdates } from './file-updates.js';
import type { NextSteps } from './host-plan.js';
import { planHost } from './host-steps.js';
import { planUnfencing } from './member-removal.js';
import { planRecoveryFiles, planSuperseded } from './recovery/superseded.js';
import { restoreQuorum } from './restore-quorum.js';
import { checkClusterExists, clusterBlockers } from './rules/blockers.js';
import { hostBlocker } from './rules/host-blockers.js';
import { schedule } from './schedule.js';

// The runs that bring hosts to their declared roles. They differ in which hosts may change and in what ends them.

export function planApply(facts: Facts, hosts: readonly HostFacts[]): NextSteps {
  const first = planWholeCluster(facts);
  if (first !== null) return first;
  const skipped = hostsLeftDown(facts);
  if (skipped.length === 0) return conclude(facts, hosts, planHosts(facts, hosts), hosts);
  // A rollout needs every server, so it is left to the apply that replaces or reaches them.
  const degraded = new Facts({ ...facts.state, intent: { ...facts.state.intent, skipsRollout: true } }, facts.rules);
  const others = hosts.filter((host) => !skipped.includes(host)).flatMap(({ name }) => degraded.host(name) ?? []);
  return conclude(degraded, others, planHosts(degraded, others), others);
}

/** Leaves other role changes to an apply. */
export function planRejoin(facts: Facts, hosts: readonly HostFacts[], target: string | null): NextSteps {
  // Agents may have followed the rejoining server into a second cluster.
  const isTargeted = (host: HostFacts): boolean =>
    host.name === target ||
    (host.desiredRole === 'agent' && host.runningRole === 'agent' && (trustsForeignCa(facts, host) || host.wasStarted));
  const isStayingVoter = (host: HostFacts): boolean =>
    host.member === 'voter' && !(host.needsMemberRemoval && host.isHealthyVoter);
  const verified = hosts.filter((host) => isTargeted(host) || isStayingVoter(host));
  return planWholeCluster(facts) ?? conclude(facts, hosts, planHosts(facts, hosts, isTargeted), verified);
}

export function planRollback(facts: Facts, hosts: readonly HostFacts[], names: readonly string[]): NextSteps {
  return planBlocked(facts) ?? planHosts(facts, hosts, ({ name }) => names.includes(name));
}

/** Lists every difference, because there is no change that a refusal could be holding back. */
export function planDrift(facts: Facts, hosts: readonly HostFacts[]): NextSteps {
  const first = planWholeCluster(facts);
  if (first !== null) return first;
  const next = planHosts(facts, hosts);
  if (next.steps.length > 0 || !facts.state.observed.isLive) return next;
  const named = new Set(next.refused.flatMap((refusal) => refusal.hosts));
  const others = hosts.filter(({ name }) => !named.has(name));
  return { steps: [], refused: [...next.refused, ...checkEndState(facts, others)] };
}

/** What precedes or prevents the changes of single hosts; null if nothing does. */
function planWholeCluster(facts: Facts): NextSteps | null {
  const only = (steps: readonly Step[]): NextSteps | null => (steps.length === 0 ? null : { steps, refused: [] });
  // A second cluster is stopped whatever else blocks this run.
  return only(planSuperseded(facts)) ?? planBlocked(facts) ?? only(planFencesBeforeInstallation(facts));
}

function planBlocked(facts: Facts): NextSteps | null {
  const blockers = clusterBlockers(facts);
  const mayRestore = blockers.every(
    ({ code }) => code === 'no-majority' || code === 'unreachable' || code === 'obstacle',
  );
  if (blockers.length > 0) return { steps: mayRestore ? restoreQuorum(facts) : [], refused: blockers };
  return facts.members.identity === null ? { steps: [], refused: checkClusterExists(facts) } : null;
}

/** Once no step remains, a refused run lifts its fences, and any other checks the end state of the `verified` hosts. */
function conclude(
  facts: Facts,
  hosts: readonly HostFacts[],
  next: NextSteps,
  verified: readonly HostFacts[],
): NextSteps {
  if (next.steps.length > 0 || !facts.state.observed.isLive) return next;
  if (next.refused.length === 0) return { steps: [], refused: checkEndState(facts, verified) };
  return { ...next, steps: hosts.filter((host) => hostBlocker(facts, host) === null).flatMap(planUnfencing) };
}

/** `isTargeted` selects the hosts on which the run may stop and start k3s. */
function planHosts(
  facts: Facts,
  contacted: readonly HostFacts[],
  isTargeted = (_: HostFacts): boolean => true,
): NextSteps {
  const { state } = facts;
  const hosts = contacted.filter((host) => !isDeferred(facts, host));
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
    .flatMap((host) => [...planFileUpdates(facts, host), ...(needed ? [] : planRecoveryFiles(facts, host))]);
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

function entryOf(host: HostFacts, blocker: Refusal | null): readonly (readonly [string, Refusal])[] {
  return blocker === null ? [] : [[host.name, blocker]];
}
