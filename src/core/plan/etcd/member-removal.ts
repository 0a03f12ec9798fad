import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { planFileUpdates } from '../apply/file-updates.js';
import { type HostPlan, proceed, refuseHost, step } from '../host-plan.js';
import { checkMemberRemoval, checkServerRestart } from '../rules/etcd-membership.js';
import { snapshotFirst } from './snapshot.js';

// Takes a server out of etcd. A removed server that starts again could rejoin or bootstrap a second cluster, so it is
// fenced first: its role file names no role, and the guards then keep k3s from starting.
//
// For example, a healthy server takes three rounds: the drain; a snapshot and the fence; and the removal, which another
// server carries out. It keeps running until the removal. `planRoleChange` then stops it and gives it its new role.

/** A server that restarts within ten seconds of a removal may miss it (k3s issue 12908). */
const SETTLE_AFTER_REMOVAL = { action: 'settle', seconds: 10 } as const;

/** Removes the etcd member through another server and verifies the removal, if the safety rules allow it. */
export function planMemberRemoval(facts: Facts, host: HostFacts): HostPlan {
  const refused = checkMemberRemoval(facts, host);
  // Fencing is the only rule that fleet-role can satisfy itself. It is checked last, so all other rules have passed.
  if (refused?.code === 'guards' && host.current !== null) return planFencing(facts, host);
  if (refused !== null) return refuseHost(refused);
  if (canFenceLostHost(facts, host)) return proceed([...snapshotFirst(facts), fence(host)]);

  const member = facts.members.memberOf(host.host)?.name ?? '';
  const isAlreadyRequested = host.node?.removalRequested === true && !host.node.previouslyRemoved;
  const steps = [...snapshotFirst(facts)];
  if (member !== '' && !isAlreadyRequested) steps.push(step(host, { action: 'remove-member', member }));
  steps.push(step(host, { action: 'confirm-removed', member }), step(host, SETTLE_AFTER_REMOVAL));
  return proceed(steps);
}

/**
 * A lost Compose host may still answer SSH while its containers are down, and a role file in fleet-role.d can be written
 * without Docker. Such a host cannot report its node name, so other evidence must rule out a mix-up of machines: its identity
 * file shows that it is a server of this cluster, and every server that stays is healthy.
 */
function canFenceLostHost({ members, hosts, state }: Facts, host: HostFacts): boolean {
  const machine = host.observation?.kind === 'unreachable' ? host.observation.inspected : undefined;
  if (machine === undefined || machine.roleFile !== 'server' || machine.clusterId !== members.identity) return false;
  const isWritable = machine.engine !== undefined || machine.takenDown !== undefined;
  const wasAttempted = host.did('write-role') || state.observed.stepFailures?.has(host.name);
  if (!isWritable || wasAttempted) return false;
  return hosts.every((other) => !other.isMember || other.isHealthyVoter || other.needsMemberRemoval);
}

/** Prevents the server from starting again. A healthy server keeps running until its member is removed. */
function planFencing(facts: Facts, host: HostFacts): HostPlan {
  if (host.isUp('server') && !host.isDrained) return proceed([step(host, host.drainAction)]);
  const server = host.service('server');
  if (server !== null && !server.guarded && server.state !== 'absent') return planGuardActivation(facts, host);
  if (!host.hasFenceFile || host.current?.containerAllowsServer) {
    return proceed([...snapshotFirst(facts), ...recordIdentity(facts, host), fence(host)]);
  }
  // The fence is enforced, but the server runs without a datastore. It would join again as soon as its old member is
  // removed.
  return proceed([step(host, { action: 'stop-service', role: 'server' })]);
}

/** The fence has no effect until the guards are active, which takes a restart. */
function planGuardActivation(facts: Facts, host: HostFacts): HostPlan {
  const refused = checkServerRestart(facts, host);
  if (refused !== null) return refuseHost(refused);
  const restart = step(host, { action: 'restart-service', role: 'server' }, 'A restart activates the guards.');
  // A healthy voter must come back after the restart. An unhealthy one is fenced first, so that it stays down.
  if (host.isHealthyVoter) return proceed([restart, step(host, { action: 'await-ready', role: 'server' })]);
  return proceed([...snapshotFirst(facts), fence(host), restart]);
}

/**
 * Lifts the fence of a healthy voter whose removal is refused. Quorum may depend on it, so it must survive a reboot.
 */
export function planUnfencing(host: HostFacts): readonly Step[] {
  const isWaiting = host.needsMemberRemoval && host.isHealthyVoter && host.node?.removalRequested !== true;
  if (!isWaiting || !host.hasFenceFile) return [];
  return [step(host, { action: 'write-role', role: 'server' }, 'The server cannot leave etcd yet.')];
}

/**
 * Stops a server that is trying to join. It cannot succeed while an unhealthy member is listed, and it would otherwise
 * join in the middle of that member's removal.
 */
export function planJoinPause(facts: Facts, host: HostFacts): readonly Step[] {
  if (host.isSteady && !host.isDrained) return [step(host, host.drainAction)];
  const why = 'The server cannot join until an unhealthy member has been removed.';
  // The fence and the stop are separate rounds, so membership is observed again in case the server has joined after
  // all.
  if (host.hasFenceFile) return [step(host, { action: 'stop-service', role: 'server' }, why)];
  const steps = [...planFileUpdates(facts, host)];
  if (!host.hasServerData) steps.push(...recordIdentity(facts, host));
  steps.push(fence(host));
  return steps.map((each) => ({ ...each, why }));
}

/**
 * The server of an unfinished promotion has not recorded the cluster's identity yet. If quorum comes to depend on that
 * server after it is fenced, `restoreQuorum` needs the record to start it again.
 */
export function recordIdentity({ members: { identity } }: Facts, host: HostFacts): readonly Step[] {
  const isMissing = identity !== null && host.current?.clusterId === null && !host.needsRejoin;
  return isMissing ? [step(host, { action: 'write-identity', identity })] : [];
}

/** Writes a role file with which the guards let k3s start in neither role. A running k3s is not stopped. */
export function fence(host: HostFacts): Step {
  return step(host, { action: 'write-role', role: 'nobody' });
}
