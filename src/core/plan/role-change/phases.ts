import type { Role } from '#core/fleet/fleet.js';
import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { fence, recordIdentity } from '../etcd/member-removal.js';
import { type HostPlan, NO_STEPS, proceed, refuseHost, step } from '../host-plan.js';
import { checkMemberJoin, checkWaitingJoin } from '../rules/etcd-membership.js';
import { checkServerPeer } from './config-peers.js';
import { awaitVoter, listRolesToStop, stopSteps, switchRole } from './switch-role.js';

// Brings a host into the role that the inventory declares for it, `desiredRole`. That role is "nobody" for a host that
// leaves the cluster. If the host had an etcd member to give up, `planMemberRemoval` has removed it already.
//
// A run proceeds in rounds, and observes the hosts again before each. In a round, the `PHASES` are asked in order, and
// the first one that has something to do supplies the steps. Once none has, `switchRole` makes the change itself: it
// fences the host, stops k3s, and configures and starts the declared role. A phase decides by the host's present state,
// so a run can resume anywhere.
//
// For example, the promotion of a running agent takes two rounds. In the first, `requireSafeJoin` has no objection, and
// `drainNode` drains it. In the second, no phase has anything to do, so `switchRole` stops the agent, starts the server
// and waits until it is a voter. If the run is killed during that wait, `awaitJoinInProgress` resumes it.

/** The plan for this round, or null if the phase has nothing to do. */
type Phase = (facts: Facts, host: HostFacts) => HostPlan | null;

const PHASES: readonly Phase[] = [
  // Every later phase needs a host that was reached.
  deleteNodeOfUnreachableHost,
  // A join that has begun is only awaited, so the rules for beginning one do not apply to it.
  awaitJoinInProgress,
  // A join is refused before the drain, so that a refusal disrupts nothing.
  requireSafeJoin,
  // Everything after the drain may stop k3s.
  drainNode,
  // A host that runs its declared role already needs only a cleanup.
  keepDeclaredRoleRunning,
  // An unwanted server may still be trying to join etcd, so it is stopped in rounds of its own.
  stopServerWithoutMember,
];

export function planRoleChange(facts: Facts, host: HostFacts): HostPlan {
  for (const phase of PHASES) {
    const plan = phase(facts, host);
    if (plan !== null) return plan;
  }
  return switchRole(facts, host);
}

/** Nothing can run on an unreachable host. If it leaves the cluster, its Node can still be deleted. */
function deleteNodeOfUnreachableHost(_facts: Facts, host: HostFacts): HostPlan | null {
  const wasReached = host.current !== null;
  if (wasReached) return null;
  const hasNodeToDelete = host.desiredRole === 'nobody' && host.node !== null;
  if (!hasNodeToDelete) return NO_STEPS;
  if (!host.did('delete-node')) return proceed([step(host, { action: 'delete-node' })]);
  // This run has deleted the Node once already.
  const message = `The Node of ${host.name} is listed again after its deletion, so k3s may still run there. Reconnect ${host.name} or power it off, then run this again.`;
  return refuseHost({ code: 'unknown-node', message, hosts: [host.name] });
}

/** Waits until a server that is in the middle of joining etcd has become a voter. */
function awaitJoinInProgress(facts: Facts, host: HostFacts): HostPlan | null {
  // A server cannot join while an agent on the same host holds its ports.
  const runsOnlyServer = host.isUp('server') && !host.isUp('agent');
  if (!runsOnlyServer) return null;

  // A join has two stages. First, a server without a datastore asks etcd to add it. Then it catches up as a learner.
  const isAskingToJoin = host.needsJoin && !host.hasServerData;
  const isJoining = isAskingToJoin || host.isLearner;
  if (!isJoining) return null;

  if (isAskingToJoin) {
    // etcd adds no member while a voter is unhealthy, so a wait would be in vain.
    const refused = checkWaitingJoin(facts, host);
    if (refused !== null) return refuseHost(refused);
  }
  return proceed([...ensureRoleFile(host, 'server'), ...awaitVoter(facts, host)]);
}

/** Refuses a new server if etcd cannot safely add it, or if there is no server to derive its configuration from. */
function requireSafeJoin(facts: Facts, host: HostFacts): HostPlan | null {
  if (!host.needsJoin) return null;
  const refused = checkMemberJoin(facts, host) ?? checkServerPeer(facts, host);
  return refused === null ? null : refuseHost(refused);
}

/** Drains the node if the change will stop a running k3s. */
function drainNode(_facts: Facts, host: HostFacts): HostPlan | null {
  const stopsRunningK3s = listRolesToStop(host).some((role) => host.isUp(role));
  return stopsRunningK3s && !host.isDrained ? proceed([step(host, host.drainAction)]) : null;
}

/** If k3s runs in the declared role already, it keeps running, and only what remains of the other role is removed. */
function keepDeclaredRoleRunning(_facts: Facts, host: HostFacts): HostPlan | null {
  const { desiredRole } = host;
  if (desiredRole === 'nobody' || !host.isUp(desiredRole)) return null;
  const rolesToStop = listRolesToStop(host);
  // A stale datastore can be archived only while k3s is stopped, so a host that has one needs the full switch.
  const mustStopDeclaredRole = rolesToStop.includes(desiredRole);
  if (mustStopDeclaredRole) return null;
  // A playbook has installed an agent on a former server. All that remains are the server's labels and annotations on
  // the Node, which `clean-node` removes.
  if (desiredRole === 'agent' && rolesToStop.length === 0) {
    return proceed([...ensureRoleFile(host, desiredRole), step(host, { action: 'clean-node', of: 'server' })]);
  }
  // Both roles are running, so only the undeclared one has to stop.
  return proceed([...ensureRoleFile(host, desiredRole), ...stopSteps(host)]);
}

/**
 * Stops a k3s server on a host that should not be one. The host has no etcd member, because a member is removed before
 * any of these phases. For example, the promotion of n4 is rolled back while its server is still asking to join.
 *
 * Such a server can become a voter at any moment. One round therefore fences it, and the next one stops it, so that
 * etcd's members are observed right before and right after the stop.
 */
function stopServerWithoutMember(facts: Facts, host: HostFacts): HostPlan | null {
  const runsUnwantedServer = host.isUp('server') && host.desiredRole !== 'server';
  if (!runsUnwantedServer) return null;
  // A server that uses SQLite is not trying to join etcd, so it can be stopped at once.
  if (host.isOnSqlite) return null;

  const preparation: Step[] = [];
  // A server without a datastore is asking to join. If it succeeds, quorum may come to depend on it, and a later run
  // may have to start it again. That run needs a record on the host of which cluster the server belongs to.
  const isAskingToJoin = !host.hasServerData;
  if (isAskingToJoin) preparation.push(...recordIdentity(facts, host));
  if (!host.hasFenceFile) preparation.push(fence(host));
  if (preparation.length > 0) return proceed(preparation);
  return proceed(stopSteps(host));
}

/** Writes `role` to the role file, unless it is there already. */
function ensureRoleFile(host: HostFacts, role: Role): readonly Step[] {
  return host.current?.roleFile === role ? [] : [step(host, { action: 'write-role', role })];
}
