import { ROLES, type Role } from '#core/fleet/fleet.js';
import type { HostAction, Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { listJoinTargets } from '#core/state/role-change/critical-flags.js';
import { needsVolumeCopy } from '#core/state/volumes.js';
import { fence } from '../etcd/member-removal.js';
import { snapshotFirst } from '../etcd/snapshot.js';
import { type HostPlan, proceed, SETTLE_AFTER_START, step } from '../host-plan.js';
import { chooseConfigPeer } from './config-peers.js';
import { deleteKeysSteps } from './delete-keys.js';
import { asStepFlags, roleFlags } from './flags.js';
import { metadataBeforeStart } from './node-metadata.js';
import { computeServerPosition } from './server-position.js';

// The steps that switch a host to the role that the inventory declares, `desiredRole`. That role is "nobody" for a host
// that leaves the cluster. `phases.ts` has checked that the change is safe, and has drained the node.
//
// For example, the promotion of the agent n4 saves an etcd snapshot, fences n4, stops its agent, configures a server,
// lifts the fence, starts the server and waits until it is a voter.

type PrepareService = Extract<HostAction, { readonly action: 'prepare-service' }>;

/** All steps run in one round. The host stays fenced from before k3s stops until the new role is configured. */
export function switchRole(facts: Facts, host: HostFacts): HostPlan {
  const { desiredRole } = host;
  const steps: Step[] = [];
  if (host.needsJoin) steps.push(...snapshotFirst(facts));
  if (!host.hasFenceFile) steps.push(fence(host));
  steps.push(...stopSteps(host));
  if (hasStaleDatastore(host)) steps.push(step(host, { action: 'set-datastore-aside' }));

  if (desiredRole === 'nobody') {
    if (host.node !== null) steps.push(step(host, { action: 'delete-node' }));
    return proceed(steps);
  }

  const cleaning = cleanNodeSteps(host, desiredRole);
  const configuration = needsConfiguration(facts, host, desiredRole) ? configureSteps(facts, host, desiredRole) : [];
  const deletion = deleteKeysSteps(facts, host);
  // The configuration reads the tokens that are deleted. Until the Node is cleaned, it shows a run that resumes the
  // demotion that the deletion is due.
  if (deletion.length > 0) steps.push(...configuration, ...deletion, ...cleaning);
  else steps.push(...cleaning, ...configuration);
  steps.push(...startSteps(facts, host, desiredRole));
  return proceed(steps);
}

// --- Stopping the old role

/** An agent has no use for a datastore, and a server that has one would ignore its join URL instead of joining. */
function hasStaleDatastore(host: HostFacts): boolean {
  return host.hasServerData && (host.needsJoin || host.desiredRole !== 'server');
}

/** The undeclared role has to stop, and so does the declared one if the datastore is to be set aside. */
export function listRolesToStop(host: HostFacts): readonly Role[] {
  return ROLES.filter((role) => {
    const state = host.service(role)?.state ?? 'absent';
    if (state === 'absent' || state === 'stopped') return false;
    return role !== host.desiredRole || hasStaleDatastore(host);
  });
}

export function stopSteps(host: HostFacts): readonly Step[] {
  const roles = listRolesToStop(host);
  const steps = roles.map((role) => step(host, { action: 'stop-service', role }));
  const mustStopPods = host.desiredRole === 'nobody' && host.current?.hasPods;
  if (!mustStopPods) return steps;

  // Under systemd, pods outlive k3s. On a host that leaves, the last step therefore stops them too. If k3s is stopped
  // already, there is no such step, so one is added for the role that the inventory last gave the host.
  const inventoryRole = host.host.role;
  const lastStep = step(host, { action: 'stop-service', role: roles.at(-1) ?? inventoryRole, stopsPods: true });
  return [...steps.slice(0, -1), lastStep];
}

/** Removes from the Node what an earlier time as a server has left there. */
function cleanNodeSteps(host: HostFacts, role: Role): readonly Step[] {
  const { node } = host;
  // An agent must not have the labels and annotations of a server.
  if (role === 'agent' && node?.hasServerMetadata) return [step(host, { action: 'clean-node', of: 'server' })];

  // k3s removes an etcd member when one annotation requests it, and confirms that with another. If the request stayed,
  // it would apply to the host's new member. If the confirmation stayed, k3s would ignore the next request.
  const hasRemovalAnnotations = node?.removalRequested || node?.previouslyRemoved;
  return hasRemovalAnnotations ? [step(host, { action: 'clean-node', of: 'removal' })] : [];
}

// --- Configuring the new role

/** False if the role's service is merely stopped, and can start with the configuration that it has. */
function needsConfiguration(facts: Facts, host: HostFacts, role: Role): boolean {
  if (host.service(role)?.state === 'absent') return true;
  // The role file is written after the configuration. If it forbids the role, the configuration may be half done.
  const { roleFile } = host.current as ReachedHost;
  const roleFileAllowsRole = roleFile === role || roleFile === null;
  if (!roleFileAllowsRole) return true;
  // To join etcd, a server needs a token and current manifests, even if it was a member before.
  return role === 'server' && isSeenWithoutMember(facts, host);
}

/** Always false in an offline plan, which contacts no host and so only assumes who the members are. */
function isSeenWithoutMember(facts: Facts, host: HostFacts): boolean {
  return facts.state.observed.isLive && !host.isMember;
}

/** Configures the role as the host's provisioning tool would, and gives the Node the role's labels and taints. */
function configureSteps(facts: Facts, host: HostFacts, role: Role): readonly Step[] {
  const prepare = step(host, buildPrepareAction(facts, host, role));
  if (staysServer(host, role)) return [prepare];
  const labelsAndTaints = metadataBeforeStart(facts, host, role).map((action) => step(host, action));
  return [prepare, ...labelsAndTaints];
}

/** The Node is a server's already, as in `fleet-role rejoin`, so it has the right labels and taints. */
function staysServer(host: HostFacts, role: Role): boolean {
  return role === 'server' && host.node?.hasServerMetadata === true;
}

function buildPrepareAction(facts: Facts, host: HostFacts, role: Role): PrepareService {
  const joinUrl = facts.joinUrls.desiredFor(host);
  const targets = host.needsJoin ? listJoinTargets(facts, host, joinUrl) : [];
  // The new configuration is made like that of a peer: another host that has this role.
  const peer = chooseConfigPeer(facts, host, targets);
  let action: PrepareService = {
    action: 'prepare-service',
    role,
    like: peer?.name ?? null,
    joinUrl,
    tlsSans: host.host.tlsSans,
  };

  // The preflight checks compare a joining server's flags with those of its targets.
  const areTargetsUnknown = host.needsJoin && targets.length === 0;
  if (role === 'server' && !areTargetsUnknown) action = { ...action, targets };

  // Without `wasServer`, the step would take the static pods of a rejoining server for those of an agent.
  const rejoins = staysServer(host, role) && isSeenWithoutMember(facts, host);
  if (rejoins) action = { ...action, wasServer: true };

  // The inventory can give servers and agents different k3s flags.
  const flagChanges = roleFlags(facts.state.desired, host.name, role);
  action = { ...action, ...asStepFlags(flagChanges) };

  // Some provisioning tools configure the first server differently from the others. The position says which this is.
  const position = host.needsJoin ? computeServerPosition(facts, host) : undefined;
  return position === undefined ? action : { ...action, position };
}

// --- Starting the new role

/** Copies the local-path volumes if necessary, lifts the fence, starts k3s and waits until the node works. */
function startSteps(facts: Facts, host: HostFacts, role: Role): readonly Step[] {
  const steps: Step[] = [];
  if (needsVolumeCopy(host.current?.storage, role)) steps.push(step(host, { action: 'carry-volumes', role }));
  steps.push(step(host, { action: 'write-role', role }), step(host, { action: 'start-service', role }));
  if (role === 'agent') steps.push(step(host, { action: 'await-ready', role }));
  else steps.push(...awaitVoter(facts, host));
  return steps;
}

/** Waits until a server that has started is a voter and Ready, and until etcd accepts the next change of members. */
export function awaitVoter(facts: Facts, host: HostFacts): readonly Step[] {
  // The identity names the cluster that the server has to join: it is the UID of kube-system.
  const identity = facts.members.identity ?? '';
  // k3s serves its API only after it has become a voter, so that wait comes first.
  return [
    step(host, { action: 'await-voter', identity }),
    step(host, { action: 'await-ready', role: 'server' }),
    step(host, SETTLE_AFTER_START),
  ];
}
