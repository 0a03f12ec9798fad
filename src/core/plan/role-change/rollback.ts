import { type Action, stopsIdleService } from '#core/operations/step.js';
import { endsK3s, isPreparatory, startsService, stopsService } from '#core/operations/step-properties.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import type { DesiredHost } from '#core/state/desired.js';
import { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { hasNewRelease } from '#core/state/upgrade/progress.js';
import type { PlannedStep } from '../planned-step.js';

// After a step has failed, a run returns the nodes that it has half changed to service. This file selects those nodes,
// and declares the role that each should have, so that the ordinary planner can do the work.
//
// For example, the promotion of n4 fails because its server never becomes a voter. n4 is then declared an agent, so the
// planner removes its learner and starts the agent again.

/** The hosts whose role change this run started and, because a step failed on any host, did not finish. */
export function hostsToRollBack(
  { hosts }: Facts,
  executed: readonly PlannedStep[],
  formerAgents: readonly string[],
): readonly string[] {
  const failed = executed.filter((step) => step.state === 'failed').map(({ host }) => host);
  if (failed.length === 0) return [];
  return hosts
    .filter(({ name }) => executed.some((step) => step.host === name && !isPreparatory(step)))
    .filter((host) => failed.includes(host.name) || host.hasFenceFile || host.isCordonedByUs)
    .filter((host) => needsRollback(host, formerAgents.includes(host.name)))
    .map(({ name }) => name);
}

/** The nodes that this run drained and should uncordon before it ends. `facts` includes the effect of `executed`. */
export function listNodesToUncordon(
  facts: Facts,
  executed: readonly PlannedStep[],
  isCancelled: boolean,
): readonly HostFacts[] {
  // A drain that failed or was cancelled tries to lift its cordon, and may not have succeeded.
  const effective = executed.filter(({ state, action }) => state === 'done' || action === 'drain');
  const stopped = findStoppedHosts(executed, isCancelled);
  const restarting = findUnverifiedRestarts(facts, executed, isCancelled);
  return facts.hosts.filter((host) => {
    // A node whose restart has begun is uncordoned only once it has been verified, and tried on a new release.
    if (host.isTakenOut || restarting.has(host.name) || hasNewRelease(facts, host)) return false;
    const lastCordonStep = effective.findLast(
      (step) => step.host === host.name && CORDON_ACTIONS.includes(step.action),
    );
    if (lastCordonStep?.action !== 'drain') return false;
    // A stopped, fenced or broken node stays cordoned, so that it gets no pods and the next run resumes with it.
    if (stopped.has(host.name) || host.hasFenceFile) return false;
    // A cancellation may have cut the last observation short, so a host that it lacks does not count as broken.
    if (isCancelled) return host.isSteady || host.current === null;
    return host.isSteady && host.node?.ready === true && host.isCordonedByUs;
  });
}

/**
 * The hosts on which this run has stopped or started k3s, and which it has not seen ready since. Their Nodes prove
 * nothing, because a Node stays Ready for some time after its kubelet has stopped.
 */
export function findStoppedHosts(executed: readonly PlannedStep[], isCancelled: boolean): ReadonlySet<string> {
  const hosts = new Set<string>();
  for (const step of executed) {
    // A cancelled run does not observe what a failed step has done, so it assumes the worst.
    const mayHaveActed = step.state === 'done' || isCancelled;
    const interruptsK3s = (endsK3s(step) || startsService(step)) && !stopsIdleService(step);
    if (interruptsK3s && mayHaveActed) hosts.add(step.host);
    // The planner uncordons only a node that it has seen working.
    const showsReadiness = step.action === 'await-ready' || step.action === 'uncordon';
    if (showsReadiness && step.state === 'done') hosts.delete(step.host);
  }
  return hosts;
}

/** The steps that begin or end this run's responsibility for a cordon. */
const CORDON_ACTIONS: readonly Action[] = ['drain', 'uncordon', 'take-out', 'delete-node'];

/** The hosts whose restart by `restart`, `upgrade` or a rollout has begun. */
function findUnverifiedRestarts(
  facts: Facts,
  executed: readonly PlannedStep[],
  isCancelled: boolean,
): ReadonlySet<string> {
  const isRestartOrUpgrade = facts.state.intent.maintenance !== undefined;
  // A cancelled run has not read the record again, so a step that it has only begun counts too.
  const restarts = executed
    .filter((step) => (isRestartOrUpgrade ? stopsService(step) : 'isRollout' in step))
    .filter((step) => step.state === 'done' || isCancelled);
  const hosts = new Set(restarts.map(({ host }) => host));
  const inProgress = isRestartOrUpgrade ? currentMaintenance(facts)?.active : null;
  if (inProgress) hosts.add(inProgress.host);
  return hosts;
}

/** Whether a failed step on this host interrupted a role change. `wasAgent` is its role when the run started. */
export function needsRollback(host: HostFacts, wasAgent: boolean): boolean {
  const { desiredRole, entry, member, current } = host;
  if (desiredRole !== 'server') {
    // A server that was to leave etcd has either not left yet, or has left and has yet to become an agent.
    const isHalfDemoted = desiredRole === 'agent' && member === 'none' && !wasAgent;
    return host.isHealthyVoter || isHalfDemoted;
  }
  if (wasAgent) return true;
  // An earlier run may have started the promotion. A host records the cluster identity when its promotion completes.
  const isPromotionComplete = member === 'voter' && current?.clusterId != null;
  return entry.before?.role === 'agent' && !isPromotionComplete;
}

/**
 * A healthy voter stays a server, unless k3s may already be removing it. Any other host becomes an agent, which undoes
 * a promotion and finishes a demotion.
 */
function declareFallbackRole(host: HostFacts): DesiredHost {
  const { entry } = host;
  const isServer = host.isHealthyVoter && host.node?.removalRequested !== true;
  return {
    ...entry,
    leaving: entry.leaving && !isServer,
    host: { ...entry.host, role: isServer ? 'server' : 'agent' },
  };
}

/** Every other host is declared as what it is, so that the rollback changes nothing there. */
function declareCurrentRole({ entry, isMember, runningRole }: HostFacts): DesiredHost {
  const role = isMember ? 'server' : runningRole;
  return role === null ? entry : { ...entry, leaving: false, host: { ...entry.host, role } };
}

/**
 * Expresses the rollback of the named hosts as a desired state, so that the ordinary planner and its safety rules carry
 * it out. Membership can change meanwhile, so this is evaluated for each observation.
 */
export function withRollback(state: ClusterState, names: readonly string[]): ClusterState {
  const hosts = new Facts(state).hosts.map((host) =>
    names.includes(host.name) ? declareFallbackRole(host) : declareCurrentRole(host),
  );
  // A pull request's plan never shows a rollback, so require-reviewed-plan does not apply to it.
  const { review: _review, ...intent } = state.intent;
  return {
    ...state,
    desired: { ...state.desired, hosts },
    intent: { ...intent, rollsBack: names },
  };
}
