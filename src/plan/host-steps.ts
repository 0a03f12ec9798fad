import { ROLES, type Role } from '../fleet/fleet.js';
import type { Refusal } from '../operations/refusal.js';
import type { Step } from '../operations/step.js';
import { byAgreement } from '../state/agent-commands.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { isSetUpAsAgent } from '../state/host-signs.js';
import { needsCarrying } from '../state/node-storage.js';
import type { ReachedHost } from '../state/observation.js';
import { isDriftCheck } from '../state/run.js';
import { agentRepairReason } from './agent-repairs.js';
import { type HostPlan, NO_STEPS, proceed, SETTLE_AFTER_START, step } from './host-plan.js';
import { flagChangeOf, roleFlags } from './role-flags.js';
import { labelsAfterStart, metadataBeforeStart } from './role-metadata.js';
import { nextTaintAction } from './role-taints.js';
import { checkActivated, isRolloutDue, planRepair, planRollout, verifyRollout } from './rollout.js';
import { checkMemberJoin, checkMemberRemoval, checkServerRestart, checkWaitingJoin } from './rules/membership.js';
import { positionOf, positionToWrite } from './server-position.js';
import { snapshotFirst } from './snapshot.js';
import { planTlsSans } from './tls-sans.js';
import { awaitsWorkloads, endTurn } from './turn/end.js';

// Derives one host's next steps from what was observed on it. Every change is a part of one sequence:
//
//   drain, fence, remove the etcd member, stop k3s, set the datastore aside, configure the role, copy the volumes,
//   start k3s, uncordon
//
// A promotion has no member to remove, a removal ends before the configuration, and a rejoin uses all of it. No progress
// is stored. Each call returns the steps up to the next observation, so any run can resume an interrupted one.
//
// For example, a demotion takes five calls: the drain; the fence; the removal of the member; everything from the stop to
// a Ready agent; and the uncordon. A run that finds a fenced server without a member begins with the fourth.

export { step } from './host-plan.js';

/** A server that restarts within ten seconds of a removal may miss it (k3s issue 12908). */
const SETTLE_AFTER_REMOVAL = { action: 'settle', seconds: 10 } as const;

export function planHost(facts: Facts, host: HostFacts): HostPlan {
  const next = planNextPart(facts, host);
  // A second cluster blocks every apply, including the one that would lift this refusal, so it is stopped regardless.
  return next.refused !== null && facts.members.servesForeignCluster(host.name)
    ? proceed([fence(host), step(host, { action: 'stop-service', role: 'server' })])
    : next;
}

function planNextPart(facts: Facts, host: HostFacts): HostPlan {
  if (host.needsMemberRemoval) return planMemberRemoval(facts, host);
  if (host.hasOtherNodePassword) return planPasswordReset(host);
  if (needsEtcdMigration(facts, host)) return planEtcdMigration(host);
  if (isAsDeclared(host)) return planCompletion(facts, host);
  return planRoleChange(facts, host);
}

/** A rejected agent keeps retrying, so it needs no restart. */
function planPasswordReset(host: HostFacts): HostPlan {
  const why = 'The cluster has the node password of the machine that this one replaces.';
  const isRetrying = host.desiredRole === 'agent' && isAsDeclared(host);
  return proceed([
    step(host, { action: 'reset-node-password' }, why),
    ...(isRetrying ? [step(host, { action: 'await-ready', role: 'agent' }, why)] : []),
  ]);
}

/** Whether the host runs its declared role and no other. */
function isAsDeclared(host: HostFacts): boolean {
  if (host.desiredRole === 'nobody')
    return !ROLES.some((role) => host.isUp(role)) && host.node === null && !host.current?.hasPods;
  const other = host.desiredRole === 'server' ? 'agent' : 'server';
  if (!host.isUp(host.desiredRole) || host.isUp(other)) return false;
  // A running server that is not a voter is either still joining or blocked by a stale datastore.
  return host.desiredRole === 'server' ? host.member === 'voter' || host.isOnSqlite : !host.node?.hasServerMetadata;
}

/** A SQLite server must migrate to etcd before other servers can join. */
export function needsEtcdMigration({ hosts }: Facts, host: HostFacts): boolean {
  return (
    host.isOnSqlite &&
    host.desiredRole === 'server' &&
    hosts.some((other) => other !== host && other.desiredRole === 'server')
  );
}

/** k3s migrates the data itself when it starts with `--cluster-init`. */
function planEtcdMigration(host: HostFacts): HostPlan {
  const why =
    'The datastore must migrate from SQLite to etcd before other servers can join. The API is unavailable meanwhile.';
  if (host.did('prepare-service') && host.did('start-service')) {
    if (host.isCordonedByUs) return proceed([step(host, { action: 'uncordon' })]);
    const message = `${host.name} is still on SQLite after a restart to migrate it to etcd. Remove the setting that prevents the migration, such as cluster-init: false or K3S_DATASTORE, then run this again.`;
    return { steps: [], refused: { code: 'obstacle', message, hosts: [host.name] } };
  }
  if (!host.isDrained) return proceed([step(host, host.drainAction, why)]);
  const { tlsSans } = host.host;
  return proceed([
    step(host, { action: 'prepare-service', role: 'server', like: null, joinUrl: '', tlsSans, toEtcd: true }, why),
    step(host, { action: 'stop-service', role: 'server' }, why),
    step(host, { action: 'start-service', role: 'server' }, why),
    step(host, { action: 'await-ready', role: 'server' }, why),
  ]);
}

/** Removes the etcd member through another server and verifies the removal, if the safety rules allow it. */
function planMemberRemoval(facts: Facts, host: HostFacts): HostPlan {
  const refused = checkMemberRemoval(facts, host);
  // Fencing is the only rule that fleet-role can satisfy itself. It is checked last, so all other rules have passed.
  if (refused?.code === 'guards' && host.current !== null) return planFencing(facts, host);
  if (refused !== null) return { steps: [], refused };
  if (canFenceLostHost(facts, host)) return proceed([...snapshotFirst(facts), fence(host)]);
  const member = facts.members.memberOf(host.host)?.name ?? '';
  const isRequested = host.node?.removalRequested === true && !host.node.previouslyRemoved;
  return proceed([
    ...snapshotFirst(facts),
    ...(member === '' || isRequested ? [] : [step(host, { action: 'remove-member', member })]),
    step(host, { action: 'confirm-removed', member }),
    step(host, SETTLE_AFTER_REMOVAL),
  ]);
}

/**
 * The role file of a Compose host can be written without Docker. Such a host cannot report its node name, so its
 * identity file must show that it is a server of this cluster, and every server that stays must be accounted for.
 */
function canFenceLostHost({ members, hosts, state }: Facts, host: HostFacts): boolean {
  const machine = host.observation?.kind === 'unreachable' ? host.observation.inspected : undefined;
  if (machine === undefined || machine.roleFile !== 'server' || machine.clusterId !== members.identity) return false;
  const isWritable = machine.engine !== undefined || machine.takenDown !== undefined;
  if (!isWritable || host.did('write-role') || state.observed.stepFailures?.has(host.name)) return false;
  return hosts.every((other) => !other.isMember || other.isHealthyVoter || other.needsMemberRemoval);
}

/** Prevents the server from starting again. A healthy server keeps running until its member is removed. */
function planFencing(facts: Facts, host: HostFacts): HostPlan {
  if (host.isUp('server') && !host.isDrained) return proceed([step(host, host.drainAction)]);
  const server = host.service('server');
  if (server !== null && !server.guarded && server.state !== 'absent') {
    const refused = checkServerRestart(facts, host);
    if (refused !== null) return { steps: [], refused };
    const restart = step(host, { action: 'restart-service', role: 'server' }, 'A restart activates the guards.');
    // A healthy voter must come back after the restart. An unhealthy one is fenced first, so that it stays down.
    if (!host.isHealthyVoter) return proceed([...snapshotFirst(facts), fence(host), restart]);
    return proceed([restart, step(host, { action: 'await-ready', role: 'server' })]);
  }
  if (!host.hasFenceFile || host.current?.containerAllowsServer)
    return proceed([...snapshotFirst(facts), ...recordIdentity(facts, host), fence(host)]);
  // A running server without a datastore would join again as soon as its old member is removed.
  return proceed([step(host, { action: 'stop-service', role: 'server' })]);
}

function planRoleChange(facts: Facts, host: HostFacts): HostPlan {
  const { desiredRole, current, node } = host;
  if (current === null) {
    // For an unreachable host, the only possible step is to delete its Node.
    if (desiredRole !== 'nobody' || node === null) return NO_STEPS;
    if (!host.did('delete-node')) return proceed([step(host, { action: 'delete-node' })]);
    const message = `The Node of ${host.name} is listed again after its deletion, so k3s may still run there. Reconnect ${host.name} or power it off, then run this again.`;
    return { steps: [], refused: { code: 'unknown-node', message, hosts: [host.name] } };
  }
  const joins = host.needsJoin;
  // A running server that is not yet a member may still be joining, unless an agent holds its ports.
  if (joins && host.isUp('server') && !host.hasServerData && !host.isUp('agent')) {
    const refused = checkWaitingJoin(facts, host);
    return refused === null ? proceed([...ensureRoleFile(host), ...awaitMember(facts, host)]) : { steps: [], refused };
  }
  if (host.isLearner && host.isUp('server') && !host.isUp('agent'))
    return proceed([...ensureRoleFile(host), ...awaitMember(facts, host)]);
  const hasStaleData = host.hasServerData && (joins || desiredRole !== 'server');
  const rolesToStop = ROLES.filter((role) => {
    const state = host.service(role)?.state ?? 'absent';
    return state !== 'absent' && state !== 'stopped' && (role !== desiredRole || hasStaleData);
  });
  const refused = joins ? (checkMemberJoin(facts, host) ?? checkServerPeer(facts, host)) : null;
  if (refused !== null) return { steps: [], refused };
  if (rolesToStop.some((role) => host.isUp(role)) && !host.isDrained) return proceed([step(host, host.drainAction)]);
  const stopped = rolesToStop.map((role) => step(host, { action: 'stop-service', role }));
  // The last stop also ends the pods of a host that leaves. They may have outlived an earlier stop.
  if (desiredRole === 'nobody' && current.hasPods)
    stopped.splice(
      -1,
      1,
      step(host, { action: 'stop-service', role: rolesToStop.at(-1) ?? host.host.role, stopsPods: true }),
    );
  // A provisioning tool has installed an agent on a former server.
  if (desiredRole === 'agent' && host.isUp('agent') && stopped.length === 0)
    return proceed([...ensureRoleFile(host), step(host, { action: 'clean-node', of: 'server' })]);
  // Both roles are running, so only the undeclared one has to stop.
  if (desiredRole !== 'nobody' && host.isUp(desiredRole) && !rolesToStop.includes(desiredRole))
    return proceed([...ensureRoleFile(host), ...stopped]);
  const steps: Step[] = joins ? [...snapshotFirst(facts)] : [];
  if (!host.hasFenceFile) steps.push(fence(host));
  if (!joins && host.isUp('server') && !host.isOnSqlite) {
    // A joining server can become a voter at any moment, so membership is observed right before and after the stop.
    const preparation = [...(host.hasServerData ? [] : recordIdentity(facts, host)), ...steps];
    return proceed(preparation.length > 0 ? preparation : stopped);
  }
  steps.push(...stopped);
  if (hasStaleData) {
    steps.push(step(host, { action: 'set-datastore-aside' }));
  }
  if (desiredRole === 'nobody') {
    return proceed([...steps, ...(node === null ? [] : [step(host, { action: 'delete-node' })])]);
  }
  if (desiredRole === 'agent' && node?.hasServerMetadata) {
    steps.push(step(host, { action: 'clean-node', of: 'server' }));
  } else if (node?.removalRequested || node?.previouslyRemoved) {
    steps.push(step(host, { action: 'clean-node', of: 'removal' }));
  }
  return proceed([...steps, ...startSteps(facts, host), ...(desiredRole === 'server' ? awaitMember(facts, host) : [])]);
}

/** A systemd host derives its server configuration from a peer. That is checked before its agent is drained. */
function checkServerPeer(facts: Facts, host: HostFacts): Refusal | null {
  if (host.current?.needsServerPeer !== true || peersOf(facts, host).length > 0) return null;
  const variable = 'github_runner_cluster_voter_eligible: true';
  const first =
    host.host.eligible !== true
      ? `Set ${variable} for it while it is still an agent`
      : host.entry.before?.eligible === true
        ? 'Declare it an agent again'
        : `Merge ${variable} first, while it is still an agent`;
  const message = `${host.name} cannot be promoted: it has no server configuration, and no other server runs under systemd to derive one from. ${first}, run your playbook for that host only, and then promote it in a separate commit. Or promote another host.`;
  return { code: 'no-peer', message, hosts: [host.name] };
}

/** Configures the role as the host's provisioning tool would, and starts k3s. */
function startSteps(facts: Facts, host: HostFacts): readonly Step[] {
  const role = host.desiredRole as Role;
  const { roleFile, storage } = host.current as ReachedHost;
  // A stopped service is still configured; a fenced one may be half configured.
  const isConfigured = host.service(role)?.state !== 'absent' && (roleFile === role || roleFile === null);
  // A joining server needs a token and current manifests, even if it was a member before.
  const joins = role === 'server' && !host.isMember && facts.state.observed.isLive;
  const wasServer = joins && host.node?.hasServerMetadata === true && ({ wasServer: true } as const);
  const [like] = peersOf(facts, host);
  const joinUrl = facts.joinUrls.desiredFor(host);
  const { tlsSans } = host.host;
  const prepared = { action: 'prepare-service', role, like: like?.name ?? null, joinUrl, tlsSans } as const;
  const flags = flagChangeOf(roleFlags(facts.state.desired, host.name, role));
  const position = host.needsJoin ? positionOf(facts, host) : undefined;
  const prepares = !isConfigured || joins;
  const staysServer = role === 'server' && host.node?.hasServerMetadata === true;
  return [
    ...(prepares ? [step(host, { ...prepared, ...wasServer, ...flags, ...(position && { position }) })] : []),
    ...(prepares && !staysServer ? metadataBeforeStart(facts, host, role).map((each) => step(host, each)) : []),
    ...(needsCarrying(storage, role) ? [step(host, { action: 'carry-volumes', role })] : []),
    step(host, { action: 'write-role', role }),
    step(host, { action: 'start-service', role }),
    ...(role === 'agent' ? [step(host, { action: 'await-ready', role })] : []),
  ];
}

/**
 * The peers to derive a configuration from, best first. A peer runs the desired role, or did until this run changed it.
 * Provisioning tools configure the bootstrap server differently from the other servers.
 */
function peersOf(facts: Facts, host: HostFacts): readonly HostFacts[] {
  const role = host.desiredRole as Role;
  const runs = (other: HostFacts): boolean => other.service(role)?.state === 'running';
  const ran = (other: HostFacts): boolean => other.entry.before?.role === role && other.did('prepare-service');
  // Prefer a peer whose bootstrap status matches this host's both before and after the edit.
  const similarity = (other: HostFacts): number =>
    [wasBootstrap(other), other.host.bootstrap].filter((isBootstrap) => isBootstrap === host.host.bootstrap).length;
  const others = facts.hosts.filter((other) => other !== host && other.runsUnderSystemd === host.runsUnderSystemd);
  const running = others.filter(runs).toSorted((a, b) => similarity(b) - similarity(a));
  return [...(role === 'agent' ? byAgreement(running) : running), ...others.filter(ran)];
}

/** Whether the provisioning tool configured the host as the bootstrap server. */
function wasBootstrap({ host, entry }: HostFacts): boolean {
  return (entry.before ?? host).bootstrap;
}

function ensureRoleFile(host: HostFacts): readonly Step[] {
  const role = host.desiredRole as Role;
  return host.current?.roleFile === role ? [] : [step(host, { action: 'write-role', role })];
}

function awaitMember(facts: Facts, host: HostFacts): readonly Step[] {
  const identity = facts.members.identity ?? '';
  // k3s serves its API only after it has become a voter.
  return [
    step(host, { action: 'await-voter', identity }),
    step(host, { action: 'await-ready', role: 'server' }),
    step(host, SETTLE_AFTER_START),
  ];
}

/** Stops a server that cannot join before an unhealthy member is removed, and would join in the middle of that. */
export function planJoinPause(facts: Facts, host: HostFacts): readonly Step[] {
  if (host.isSteady && !host.isDrained) return [step(host, host.drainAction)];
  // Membership is observed between the fence and the stop, in case the server has joined after all.
  const steps = host.hasFenceFile
    ? [step(host, { action: 'stop-service', role: 'server' })]
    : [...planFiles(facts, host), ...(host.hasServerData ? [] : recordIdentity(facts, host)), fence(host)];
  return steps.map((each) => ({ ...each, why: 'The server cannot join until an unhealthy member has been removed.' }));
}

/** While its removal is refused, quorum may depend on a fenced voter, so it must survive a reboot. */
export function planUnfencing(host: HostFacts): readonly Step[] {
  const isWaiting = host.needsMemberRemoval && host.isHealthyVoter && host.node?.removalRequested !== true;
  if (!isWaiting || !host.hasFenceFile) return [];
  return [step(host, { action: 'write-role', role: 'server' }, 'The server cannot leave etcd yet.')];
}

/** For a host that already runs its declared role: updates its files, rolls out pending restarts and uncordons it. */
function planCompletion(facts: Facts, host: HostFacts): HostPlan {
  const { current, desiredRole, node } = host;
  if (current === null || desiredRole === 'nobody') return NO_STEPS;
  const steps: Step[] = [];
  const { identity } = facts.members;
  if (host.member === 'voter' && identity !== null && (current.clusterId !== identity || current.hasAgentBackup)) {
    steps.push(step(host, { action: 'write-identity', identity }, 'The host is a confirmed member of this cluster.'));
  }
  if (node?.removalRequested) steps.push(step(host, { action: 'cancel-removal' }, 'The host remains a server.'));
  // After a swap is accepted, the applied role must follow, or a swap back would look like fleet-role's own change.
  const isSwapAccepted = host.host.eligible === true && (current.appliedRole ?? desiredRole) !== desiredRole;
  if (current.roleFile !== desiredRole || isSwapAccepted)
    steps.push(step(host, { action: 'write-role', role: desiredRole }));
  // The collection's playbook refuses a host on which both containers are up.
  for (const role of ROLES.filter((each) => host.service(each)?.state === 'held' && !host.runsUnderSystemd))
    steps.push(step(host, { action: 'stop-service', role, isIdle: true }));
  steps.push(...planTlsSans(facts, host));
  steps.push(...labelsAfterStart(facts, host, desiredRole).map((each) => step(host, each)));
  if (steps.length > 0) return proceed(steps);
  const repair = agentRepairReason(facts, host);
  if (repair !== null) return planRepair(facts, host, repair);
  const unverified = isRolloutDue(facts, host) ? null : verifyRollout(facts, host);
  if (unverified !== null) return unverified;
  if (needsVerification(facts, host))
    return proceed([
      step(
        host,
        { action: 'await-ready', role: desiredRole },
        'The node has not been seen to work since it was changed.',
      ),
    ]);
  const taintAction = nextTaintAction(facts, host);
  if (taintAction !== null) return proceed([step(host, taintAction, "The Node's taints must match its role.")]);
  if (isRolloutDue(facts, host)) return planRollout(facts, host);
  const isTurnOpen = (host.isCordonedByUs && host.isInService) || awaitsWorkloads(facts, host);
  return isTurnOpen
    ? proceed(endTurn(facts, host).map((each) => step(host, each, 'The node can run pods again.')))
    : checkActivated(host);
}

/** A Node stays Ready for a while after its kubelet has stopped, so a resumed change waits for a new heartbeat. */
export function needsVerification({ state: { intent } }: Facts, host: HostFacts): boolean {
  if (host.wasStarted || host.did('await-ready') || intent.recovery !== undefined || isDriftCheck(intent)) return false;
  return host.isUnverified || (host.isAffected && !host.isInService);
}

/** Updates the guards, file modes and the join URL. These steps restart nothing, and precede every other change. */
export function planFiles(facts: Facts, host: HostFacts): readonly Step[] {
  const { current, desiredRole } = host;
  if (current === null || !host.isProvisioned) return [];
  const url = facts.joinUrls.desiredFor(host);
  const steps: Step[] = [];
  const { skipGuards, rollsBack, recovery } = facts.state.intent;
  if (!current.hasGuards && !skipGuards && !(current.hasEarlierGuards && isDriftCheck(facts.state.intent))) {
    const why = current.hasEarlierGuards
      ? 'The guards are from an earlier release.'
      : 'The guards prevent a removed server from starting again.';
    steps.push(step(host, { action: 'install-guards' }, why));
  }
  // Once the agent is a server, its record would count as a vote for the cluster that it came from.
  const { identity } = facts.members;
  if (
    desiredRole === 'server' &&
    isSetUpAsAgent(current) &&
    identity !== null &&
    (current.clusterId ?? identity) !== identity
  )
    steps.push(step(host, { action: 'write-identity', identity }, 'The host has the identity of another cluster.'));
  const paths = current.readableSecrets ?? [];
  if (paths.length > 0 && !rollsBack && recovery === undefined)
    steps.push(step(host, { action: 'protect-secrets', paths }, 'Other users can read the token or another secret.'));
  const isAgent =
    host.runningRole === 'agent' || (host.runningRole === null && (current.roleFile ?? 'agent') === 'agent');
  if (desiredRole === 'agent' && isAgent && !host.isMember && current.serverLeftovers?.length && !rollsBack) {
    const like = peersOf(facts, host).find((peer) => !peer.current?.serverLeftovers?.length)?.name ?? null;
    steps.push(
      step(
        host,
        { action: 'clean-agent', like, ...flagChangeOf(roleFlags(facts.state.desired, host.name, 'agent')) },
        "A server's configuration would break the agent's next start or playbook run.",
      ),
    );
  }
  const position = positionToWrite(facts, host);
  if (desiredRole !== 'nobody' && (current.joinUrl !== url || position !== undefined)) {
    const changesBootstrap =
      desiredRole === 'server' && host.isUp('server') && wasBootstrap(host) !== host.host.bootstrap;
    // A unit that can be rewritten for its position needs no peer, which may have been rewritten already.
    const needsPeer = current.serverForm === undefined || positionOf(facts, host) === undefined;
    const peer =
      changesBootstrap && needsPeer
        ? peersOf(facts, host).find((other) => wasBootstrap(other) === host.host.bootstrap)
        : undefined;
    const why = url === '' ? 'The host is the only server.' : 'The join URL must point to a current server.';
    steps.push(
      step(host, { action: 'write-join-url', url, like: peer?.name ?? null, ...(position && { position }) }, why),
    );
  }
  return steps;
}

/** Lets `restoreQuorum` start the server of an unfinished promotion again, should quorum come to depend on it. */
function recordIdentity({ members: { identity } }: Facts, host: HostFacts): readonly Step[] {
  const isMissing = identity !== null && host.current?.clusterId === null && !host.needsRejoin;
  return isMissing ? [step(host, { action: 'write-identity', identity })] : [];
}

function fence(host: HostFacts): Step {
  return step(host, { action: 'write-role', role: 'nobody' });
}
