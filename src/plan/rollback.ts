import { isPreparatory, stopsService } from '../operations/step-properties.js';
import { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { maintenanceOf } from '../state/maintenance.js';
import type { ClusterState, DesiredHost } from '../state/state.js';
import type { PlannedStep } from './planned-step.js';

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

/** The nodes that this run drained and should uncordon before it ends. */
export function abandonedDrains(
  facts: Facts,
  executed: readonly PlannedStep[],
  isCancelled: boolean,
): readonly HostFacts[] {
  // A drain that failed may have left its cordon behind. A cancelled one has lifted it.
  const effective = executed.filter(({ state, action }) => state === 'done' || (action === 'drain' && !isCancelled));
  // Only its verification uncordons a node whose restart has begun. A cancelled run has not read the record again.
  const isMaintenance = facts.state.intent.maintenance !== undefined;
  const restarts = executed
    .filter((step) => (isMaintenance ? stopsService(step) : 'isRollout' in step))
    .filter((step) => step.state === 'done' || isCancelled);
  const unverified = [...restarts, isMaintenance ? maintenanceOf(facts)?.active : null];
  return facts.hosts.filter(({ name, isSteady, node, hasFenceFile, isCordonedByUs, isTakenOut }) => {
    if (isTakenOut || unverified.some((each) => each?.host === name)) return false;
    const last = effective.findLast(
      ({ host, action }) => host === name && ['drain', 'uncordon', 'take-out', 'delete-node'].includes(action),
    );
    // A fenced or broken node stays cordoned after a failure, so that the next run resumes with it.
    const isWorking = isSteady && node?.ready === true && !hasFenceFile;
    return last?.action === 'drain' && (isCancelled || (isWorking && isCordonedByUs));
  });
}

/** Whether a failed step on this host interrupted a role change. `wasAgent` is its role when the run started. */
export function needsRollback(host: HostFacts, wasAgent: boolean): boolean {
  const { desiredRole, entry, member, current } = host;
  if (desiredRole !== 'server')
    return host.isHealthyVoter || (desiredRole === 'agent' && member === 'none' && !wasAgent);
  // An earlier run may have started the promotion. It records the cluster identity when the promotion completes.
  return wasAgent || (entry.before?.role === 'agent' && (member !== 'voter' || current?.clusterId == null));
}

/**
 * A healthy voter stays a server, unless k3s may already be removing it. Any other host becomes an agent, which undoes
 * a promotion and finishes a demotion.
 */
function fallback(host: HostFacts): DesiredHost {
  const { entry } = host;
  const isServer = host.isHealthyVoter && host.node?.removalRequested !== true;
  return {
    ...entry,
    leaving: entry.leaving && !isServer,
    host: { ...entry.host, role: isServer ? 'server' : 'agent' },
  };
}

function unchanged({ entry, isMember, runningRole }: HostFacts): DesiredHost {
  const role = isMember ? 'server' : runningRole;
  return role === null ? entry : { ...entry, leaving: false, host: { ...entry.host, role } };
}

/**
 * Expresses the rollback of the named hosts as a desired state, so that the ordinary planner and its safety rules carry
 * it out. Membership can change meanwhile, so this is evaluated for each observation.
 */
export function withRollback(state: ClusterState, names: readonly string[]): ClusterState {
  const hosts = new Facts(state).hosts.map((host) => (names.includes(host.name) ? fallback(host) : unchanged(host)));
  // A pull request's plan never shows a rollback, so require-reviewed-plan does not apply to it.
  const { review: _review, ...intent } = state.intent;
  return {
    ...state,
    desired: { ...state.desired, hosts },
    intent: { ...intent, skipsRollout: true, rollsBack: names },
  };
}
