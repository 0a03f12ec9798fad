import { checkEndState } from '#core/diagnosis/views/end-state.js';
import type { Refusal, RefusalCode } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';
import { trustsForeignCa } from '#core/state/certificates/foreign-ca.js';
import { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDeferred, listServersLeftDown } from '#core/state/lost-hosts/absence.js';
import { planUnfencing } from '../etcd/member-removal.js';
import { restoreQuorum } from '../etcd/restore-quorum.js';
import { needsEtcdMigration } from '../etcd/sqlite-migration.js';
import { type NextSteps, runSteps, stop } from '../host-plan.js';
import { planRecoveryFiles } from '../recovery/files.js';
import { planSuperseded } from '../recovery/old-servers.js';
import { planRepairInOutage, planRepairOfFailedNode } from '../restart/maintenance/repair.js';
import { checkRejoinAfterUpgrade } from '../restart/maintenance/unfinished.js';
import { checkClusterExists, clusterBlockers } from '../rules/blockers.js';
import { accessBlocker, hostBlocker } from '../rules/host-blockers.js';
import { planFencesBeforeInstallation } from './fence-before-installation.js';
import { planFileUpdates } from './file-updates.js';
import { planHost } from './host-steps.js';
import { schedule } from './schedule.js';

// The runs that bring hosts to their declared roles: an apply, a rejoin, a rollback and a drift check. They differ in
// which hosts may change and in what ends them. Each round has the same order:
//
//   1. `planWholeCluster`: what blocks the whole cluster, or has to happen first.
//   2. `planHosts`: the file updates of all hosts, and once those are done, the changes that `schedule` selects.
//   3. `conclude`: once no step remains, the check that the hosts are as declared.
//
// For example, an apply that demotes the bootstrap server first rewrites the join URLs that name it, and only then
// drains it.

export function planApply(facts: Facts, hosts: readonly HostFacts[]): NextSteps {
  const first = planWholeCluster(facts);
  if (first !== null) return planRepairInOutage(facts, first) ?? first;
  const repair = planRepairOfFailedNode(facts);
  if (repair !== null) return repair;
  const leftDown = listServersLeftDown(facts);
  if (leftDown.length === 0) return conclude(facts, hosts, planHosts(facts, hosts), hosts);
  // An apply that only adds agents may leave a dead server down. A rollout needs every server, so it is left to the
  // apply that replaces or reaches that server.
  const intent = { ...facts.state.intent, rollout: 'none' } as const;
  const withoutRollout = new Facts({ ...facts.state, intent }, facts.rules);
  const others = hosts
    .filter((host) => !leftDown.includes(host))
    .flatMap(({ name }) => withoutRollout.host(name) ?? []);
  return conclude(withoutRollout, others, planHosts(withoutRollout, others), others);
}

/** Gives the server `target` a new etcd member, and leaves other role changes to an apply. */
export function planRejoin(facts: Facts, hosts: readonly HostFacts[], target: string | null): NextSteps {
  const first = planWholeCluster(facts);
  if (first !== null) return first;
  const premature = checkRejoinAfterUpgrade(facts, facts.host(target ?? ''));
  if (premature.length > 0) return stop(premature);
  // Agents may have followed the rejoining server into a second cluster. The rejoin restarts and verifies them too.
  const isMisledAgent = (host: HostFacts): boolean =>
    host.desiredRole === 'agent' && host.runningRole === 'agent' && (trustsForeignCa(facts, host) || host.wasStarted);
  const isTargeted = (host: HostFacts): boolean => host.name === target || isMisledAgent(host);
  // A healthy voter that the inventory demotes is not as declared, but that is not the rejoin's concern.
  const isVerifiedVoter = (host: HostFacts): boolean =>
    host.member === 'voter' && !(host.needsMemberRemoval && host.isHealthyVoter);
  const verified = hosts.filter((host) => isTargeted(host) || isVerifiedVoter(host));
  return conclude(facts, hosts, planHosts(facts, hosts, isTargeted), verified);
}

/** `withRollback` has declared the roles that the named hosts return to. */
export function planRollback(facts: Facts, hosts: readonly HostFacts[], names: readonly string[]): NextSteps {
  return planBlocked(facts) ?? planHosts(facts, hosts, ({ name }) => names.includes(name));
}

/** Lists every difference. Unlike an apply, it checks the end state of the other hosts even if some are refused. */
export function planDrift(facts: Facts, hosts: readonly HostFacts[]): NextSteps {
  const first = planWholeCluster(facts);
  if (first !== null) return first;
  const next = planHosts(facts, hosts);
  if (next.steps.length > 0 || !facts.state.observed.isLive) return next;
  const refusedHosts = new Set(next.refused.flatMap((refusal) => refusal.hosts));
  const others = hosts.filter(({ name }) => !refusedHosts.has(name));
  return stop([...next.refused, ...checkEndState(facts, others)]);
}

/** What precedes or prevents the changes of single hosts; null if nothing does. */
function planWholeCluster(facts: Facts): NextSteps | null {
  // Servers that a recovery has superseded can run a second cluster, so they are stopped whatever else blocks this run.
  const shutdown = planSuperseded(facts);
  if (shutdown.length > 0) return runSteps(shutdown);
  const blocked = planBlocked(facts);
  if (blocked !== null) return blocked;
  const fences = planFencesBeforeInstallation(facts);
  return fences.length > 0 ? runSteps(fences) : null;
}

/** If the cluster is blocked for no other reasons than these, its stopped servers may be started to regain quorum. */
const OUTAGE_CODES: readonly RefusalCode[] = ['no-majority', 'unreachable', 'obstacle'];

/** Null if the cluster responds, and nothing blocks it. */
function planBlocked(facts: Facts): NextSteps | null {
  const blockers = clusterBlockers(facts);
  if (blockers.length > 0) {
    const isOutage = blockers.every(({ code }) => OUTAGE_CODES.includes(code));
    return { steps: isOutage ? restoreQuorum(facts) : [], refused: blockers };
  }
  return facts.members.isApiUp ? null : stop(checkClusterExists(facts));
}

/** Once no step remains, a refused run lifts its fences, and any other checks the end state of the `verified` hosts. */
function conclude(
  facts: Facts,
  hosts: readonly HostFacts[],
  next: NextSteps,
  verified: readonly HostFacts[],
): NextSteps {
  if (next.steps.length > 0 || !facts.state.observed.isLive) return next;
  if (next.refused.length === 0) return stop(checkEndState(facts, verified));
  const unblocked = hosts.filter((host) => hostBlocker(facts, host) === null);
  return { steps: unblocked.flatMap(planUnfencing), refused: next.refused };
}

/** `isTargeted` selects the hosts on which the run may stop and start k3s. The others only get file updates. */
function planHosts(
  facts: Facts,
  contacted: readonly HostFacts[],
  isTargeted = (_: HostFacts): boolean => true,
): NextSteps {
  const hosts = contacted.filter((host) => !isDeferred(facts, host));
  const targeted = hosts.filter(isTargeted);
  const blockers = new Map<string, Refusal>();
  for (const host of targeted) {
    const blocker = hostBlocker(facts, host);
    if (blocker !== null) blockers.set(host.name, blocker);
  }
  // A host without k3s can only leave etcd or the cluster.
  const canChange = (host: HostFacts): boolean =>
    host.isProvisioned || host.desiredRole === 'nobody' || host.needsMemberRemoval;
  // Another host may have a fault, such as a read-only disk, that would fail its file updates, so it is passed over.
  const isBlocked = (host: HostFacts): boolean =>
    isTargeted(host) ? blockers.has(host.name) : accessBlocker(facts, host) !== null;
  const unblocked = hosts.filter((host) => !isBlocked(host) && canChange(host));

  const files = planAllFileUpdates(facts, unblocked, targeted);
  if (files.length > 0) return { steps: files, refused: [...blockers.values()] };

  // The migration to etcd cannot be undone, so it waits until a host can be promoted.
  const canPromote = unblocked.some((host) => host.desiredRole === 'server' && !host.isOnSqlite);
  const pending = unblocked
    .filter((host) => isTargeted(host) && (canPromote || !needsEtcdMigration(facts, host)))
    .map((host) => ({ host, next: planHost(facts, host) }))
    .filter(({ next }) => next.steps.length > 0 || next.refused !== null);
  const { steps, refused } = schedule(facts, pending);
  return { steps, refused: [...blockers.values(), ...refused] };
}

function planAllFileUpdates(
  facts: Facts,
  hosts: readonly HostFacts[],
  targeted: readonly HostFacts[],
): readonly Step[] {
  if (facts.state.intent.rollsBack === undefined) {
    return hosts.flatMap((host) => [...planFileUpdates(facts, host), ...planRecoveryFiles(facts, host)]);
  }
  // A rollback must not depend on file updates that it does not need, because one of them may be what failed. It needs
  // those of its own hosts, and of the hosts that join through one of their members.
  const dependents = targeted.filter((host) => host.isMember).flatMap((host) => facts.joinUrls.joiningThrough(host));
  const needed = [...targeted, ...dependents];
  return hosts.filter((host) => needed.includes(host)).flatMap((host) => planFileUpdates(facts, host));
}
