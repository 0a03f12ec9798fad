import { ROLES, type Role } from '../../fleet/fleet.js';
import type { Step } from '../../operations/step.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import type { ReachedHost } from '../../state/observed/host.js';
import { needsVolumeCopy } from '../../state/volumes.js';
import { fence, recordIdentity } from '../etcd/member-removal.js';
import { snapshotFirst } from '../etcd/snapshot.js';
import { type HostPlan, NO_STEPS, proceed, refuseHost, SETTLE_AFTER_START, step } from '../host-plan.js';
import { checkMemberJoin, checkWaitingJoin } from '../rules/etcd-membership.js';
import { checkServerPeer, listConfigPeers } from './config-peers.js';
import { asStepFlags, roleFlags } from './flags.js';
import { metadataBeforeStart } from './node-metadata.js';
import { computeServerPosition } from './server-position.js';

// Brings a host that does not run its declared role into that role, or out of the cluster. If the host had an etcd
// member to give up, `planMemberRemoval` has removed it already.
//
// In each round, the `PHASES` are asked in order, and the first one that has something to do supplies the steps. Once
// none has, `switchRole` makes the change itself. A phase decides only by what is observed, so a run can resume
// anywhere.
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
  // These two handle the hosts on which the single batch of `switchRole` would be needless or unsafe.
  keepDeclaredRoleRunning,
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
  if (host.current !== null) return null;
  if (host.desiredRole !== 'nobody' || host.node === null) return NO_STEPS;
  if (!host.did('delete-node')) return proceed([step(host, { action: 'delete-node' })]);
  const message = `The Node of ${host.name} is listed again after its deletion, so k3s may still run there. Reconnect ${host.name} or power it off, then run this again.`;
  return refuseHost({ code: 'unknown-node', message, hosts: [host.name] });
}

/** Waits for a running server that is a learner, or that has no datastore and is not listed as a member yet. */
function awaitJoinInProgress(facts: Facts, host: HostFacts): HostPlan | null {
  // A server cannot join while an agent on the same host holds its ports.
  if (!host.isUp('server') || host.isUp('agent')) return null;
  const isAskingToJoin = host.needsJoin && !host.hasServerData;
  if (!isAskingToJoin && !host.isLearner) return null;
  const refused = isAskingToJoin ? checkWaitingJoin(facts, host) : null;
  if (refused !== null) return refuseHost(refused);
  return proceed([...ensureRoleFile(host), ...awaitVoter(facts, host)]);
}

function requireSafeJoin(facts: Facts, host: HostFacts): HostPlan | null {
  if (!host.needsJoin) return null;
  const refused = checkMemberJoin(facts, host) ?? checkServerPeer(facts, host);
  return refused === null ? null : refuseHost(refused);
}

function drainNode(_facts: Facts, host: HostFacts): HostPlan | null {
  const stopsRunningK3s = listRolesToStop(host).some((role) => host.isUp(role));
  return stopsRunningK3s && !host.isDrained ? proceed([step(host, host.drainAction)]) : null;
}

/** k3s runs in the declared role already, so only what remains of the other role is removed. */
function keepDeclaredRoleRunning(_facts: Facts, host: HostFacts): HostPlan | null {
  const { desiredRole } = host;
  if (desiredRole === 'nobody' || !host.isUp(desiredRole)) return null;
  const rolesToStop = listRolesToStop(host);
  // The declared role has to stop too if the host has a stale datastore.
  if (rolesToStop.includes(desiredRole)) return null;
  // A provisioning tool has installed an agent on a former server, whose Node still has a server's metadata.
  if (desiredRole === 'agent' && rolesToStop.length === 0) {
    return proceed([...ensureRoleFile(host), step(host, { action: 'clean-node', of: 'server' })]);
  }
  // Both roles are running, so only the undeclared one has to stop.
  return proceed([...ensureRoleFile(host), ...stopSteps(host)]);
}

/**
 * An unwanted server that runs without a member may be joining, and can become a voter at any moment. Its fence and its
 * stop each get a round of their own, so that membership is observed right before and right after the stop.
 */
function stopServerWithoutMember(facts: Facts, host: HostFacts): HostPlan | null {
  if (host.needsJoin || !host.isUp('server') || host.isOnSqlite) return null;
  const preparation: Step[] = [];
  if (!host.hasServerData) preparation.push(...recordIdentity(facts, host));
  if (!host.hasFenceFile) preparation.push(fence(host));
  return proceed(preparation.length > 0 ? preparation : stopSteps(host));
}

/** The change itself, in one batch. The host stays fenced from before k3s stops until the new role is configured. */
function switchRole(facts: Facts, host: HostFacts): HostPlan {
  const { desiredRole, node } = host;
  const steps: Step[] = [];
  if (host.needsJoin) steps.push(...snapshotFirst(facts));
  if (!host.hasFenceFile) steps.push(fence(host));
  steps.push(...stopSteps(host));
  if (hasStaleDatastore(host)) steps.push(step(host, { action: 'set-datastore-aside' }));

  if (desiredRole === 'nobody') {
    if (node !== null) steps.push(step(host, { action: 'delete-node' }));
    return proceed(steps);
  }

  if (desiredRole === 'agent' && node?.hasServerMetadata) {
    steps.push(step(host, { action: 'clean-node', of: 'server' }));
  } else if (node?.removalRequested || node?.previouslyRemoved) {
    steps.push(step(host, { action: 'clean-node', of: 'removal' }));
  }
  steps.push(...configureSteps(facts, host, desiredRole), ...startSteps(facts, host, desiredRole));
  return proceed(steps);
}

/** An agent has no use for a datastore, and a server that has one would ignore its join URL instead of joining. */
function hasStaleDatastore(host: HostFacts): boolean {
  return host.hasServerData && (host.needsJoin || host.desiredRole !== 'server');
}

/** The undeclared role has to stop, and so does the declared one if the datastore is to be set aside. */
function listRolesToStop(host: HostFacts): readonly Role[] {
  return ROLES.filter((role) => {
    const state = host.service(role)?.state ?? 'absent';
    if (state === 'absent' || state === 'stopped') return false;
    return role !== host.desiredRole || hasStaleDatastore(host);
  });
}

function stopSteps(host: HostFacts): readonly Step[] {
  const roles = listRolesToStop(host);
  const steps = roles.map((role) => step(host, { action: 'stop-service', role }));
  if (host.desiredRole !== 'nobody' || !host.current?.hasPods) return steps;
  // On a host that leaves, the last stop also ends the pods. They may have outlived an earlier stop, so there is such a
  // step even if k3s is stopped already.
  const lastRole = roles.at(-1) ?? host.host.role;
  return [...steps.slice(0, -1), step(host, { action: 'stop-service', role: lastRole, stopsPods: true })];
}

/** Configures the role as the host's provisioning tool would, and gives the Node the role's labels and taints. */
function configureSteps(facts: Facts, host: HostFacts, role: Role): readonly Step[] {
  const { roleFile } = host.current as ReachedHost;
  // A stopped service is still configured; a fenced one may be half configured.
  const isConfigured = host.service(role)?.state !== 'absent' && (roleFile === role || roleFile === null);
  // A joining server needs a token and current manifests, even if it was a member before.
  const joins = role === 'server' && !host.isMember && facts.state.observed.isLive;
  if (isConfigured && !joins) return [];

  const staysServer = role === 'server' && host.node?.hasServerMetadata === true;
  const [peer] = listConfigPeers(facts, host);
  const position = host.needsJoin ? computeServerPosition(facts, host) : undefined;
  const prepare = step(host, {
    action: 'prepare-service',
    role,
    like: peer?.name ?? null,
    joinUrl: facts.joinUrls.desiredFor(host),
    tlsSans: host.host.tlsSans,
    ...(joins && staysServer && { wasServer: true }),
    ...asStepFlags(roleFlags(facts.state.desired, host.name, role)),
    ...(position && { position }),
  });
  if (staysServer) return [prepare];
  return [prepare, ...metadataBeforeStart(facts, host, role).map((action) => step(host, action))];
}

/** Copies the volumes if necessary, lifts the fence, starts k3s and waits until the node works. */
function startSteps(facts: Facts, host: HostFacts, role: Role): readonly Step[] {
  const steps: Step[] = [];
  if (needsVolumeCopy(host.current?.storage, role)) steps.push(step(host, { action: 'carry-volumes', role }));
  steps.push(step(host, { action: 'write-role', role }), step(host, { action: 'start-service', role }));
  if (role === 'agent') steps.push(step(host, { action: 'await-ready', role }));
  else steps.push(...awaitVoter(facts, host));
  return steps;
}

function ensureRoleFile(host: HostFacts): readonly Step[] {
  const role = host.desiredRole as Role;
  return host.current?.roleFile === role ? [] : [step(host, { action: 'write-role', role })];
}

function awaitVoter(facts: Facts, host: HostFacts): readonly Step[] {
  const identity = facts.members.identity ?? '';
  // k3s serves its API only after it has become a voter.
  return [
    step(host, { action: 'await-voter', identity }),
    step(host, { action: 'await-ready', role: 'server' }),
    step(host, SETTLE_AFTER_START),
  ];
}
