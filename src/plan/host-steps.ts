import type { Role } from '../fleet/fleet.js';
import type { Facts, HostFacts } from './facts.js';
import type { ReachedHost } from './observation.js';
import type { Refusal } from './refusal.js';
import { checkMemberJoin, checkMemberRemoval, checkServerRestart } from './rules/membership.js';
import type { ClusterAction, HostAction, Step } from './step.js';

/**
 * What a host needs next, or why it may not have it. The steps are done in one go, in order, and then the host is looked
 * at afresh; nothing to do and no reason: it is as declared.
 */
export interface HostPlan {
  readonly steps: readonly Step[];
  readonly refused: Refusal | null;
}

const NOTHING: HostPlan = { steps: [], refused: null };
const ROLES: readonly Role[] = ['server', 'agent'];

/**
 * Every change of a host is the same way, walked as far as it needs: its member is taken out of the cluster where it must
 * go; what runs there and should not is stopped, and what a former server left is set aside; then the host is made ready
 * for its role, and started. A promotion begins in the middle of it, a removal ends there, a rejoin is all of it. Where
 * an earlier run died is seen from the host alone.
 */
export function planHost(facts: Facts, host: HostFacts): HostPlan {
  if (host.needsMemberRemoval) return planMemberRemoval(facts, host);
  if (needsEtcdMigration(facts, host)) return planEtcdMigration(host);
  if (isAsDeclared(host)) return finish(facts, host);
  return planRoleChange(facts, host);
}

/** It runs what it is declared to run, and nothing else. */
function isAsDeclared(host: HostFacts): boolean {
  if (host.desiredRole === 'nobody') return !ROLES.some((role) => host.isUp(role)) && host.node === null;
  const other = host.desiredRole === 'server' ? 'agent' : 'server';
  if (!host.isUp(host.desiredRole) || host.isUp(other)) return false;
  // A server that runs and is no member is on its way, or has a past that keeps it out.
  return host.desiredRole === 'server'
    ? host.member === 'voter' || host.member === 'unknown'
    : !host.node?.hasServerMetadata;
}

/** The only server of a cluster keeps its data in a file, and is to have others beside it. */
export function needsEtcdMigration({ hosts }: Facts, host: HostFacts): boolean {
  return (
    host.isOnSqlite &&
    host.desiredRole === 'server' &&
    hosts.some((other) => other !== host && other.desiredRole === 'server')
  );
}

/** k3s itself takes the data over into etcd at a start with `--cluster-init`. */
function planEtcdMigration(host: HostFacts): HostPlan {
  const why = 'k3s moves its data from SQLite to etcd, so that other servers can join; the API is away meanwhile';
  if (host.did('prepare-service') && host.did('start-service')) {
    if (host.isCordonedByUs) return go([step(host, { action: 'uncordon' })]);
    const message = `${host.name} was started to move its data to etcd, and is still on SQLite. Take out what keeps it there, such as cluster-init: false or K3S_DATASTORE, then run this again.`;
    return { steps: [], refused: { code: 'obstacle', message, hosts: [host.name] } };
  }
  if (!host.isDrained) return go([step(host, host.drain, why)]);
  const { tlsSans } = host.host;
  return go([
    step(host, { action: 'prepare-service', role: 'server', like: null, joinUrl: '', tlsSans, toEtcd: true }, why),
    step(host, { action: 'stop-service', role: 'server' }, why),
    step(host, { action: 'start-service', role: 'server' }, why),
    step(host, { action: 'await-ready', role: 'server' }, why),
  ]);
}

/** Its member is asked away through another server, and proved gone, once nothing speaks against it. */
function planMemberRemoval(facts: Facts, host: HostFacts): HostPlan {
  const refused = checkMemberRemoval(facts, host);
  // The only reason that fleet-role can mend, which is asked last: any other is told before something is begun.
  if (refused?.code === 'guards' && host.current !== null) return planFencing(facts, host);
  if (refused !== null) return { steps: [], refused };
  const member = facts.members.memberOf(host.host)?.name ?? '';
  const isAsked = host.node?.removalRequested === true && !host.node.previouslyRemoved;
  return go([
    ...snapshotFirst(facts),
    ...(member === '' || isAsked ? [] : [step(host, { action: 'remove-member', member })]),
    step(host, { action: 'confirm-removed', member }),
    step(host, { action: 'settle' }),
  ]);
}

/** Whatever restarts this server from now on leaves it down, while it still serves until it is asked away. */
function planFencing(facts: Facts, host: HostFacts): HostPlan {
  if (host.isUp('server') && !host.isDrained) return go([step(host, host.drain)]);
  const server = host.service('server');
  if (server !== null && !server.guarded && server.state !== 'absent') {
    const refused = checkServerRestart(facts, host);
    if (refused !== null) return { steps: [], refused };
    const restart = step(host, { action: 'restart-service', role: 'server' }, 'its guards come into force');
    // One that answers votes on while it gets its guards; one that does not is kept down by them.
    if (!host.isHealthyVoter) return go([...snapshotFirst(facts), fence(host), restart]);
    return go([restart, step(host, { action: 'await-ready', role: 'server' })]);
  }
  if (host.current?.roleFile !== 'nobody') return go([...snapshotFirst(facts), fence(host)]);
  // k3s that has lost its data would join anew as soon as its old member is gone.
  return go([step(host, { action: 'stop-service', role: 'server' })]);
}

/** From whatever runs there to the role that it is declared to have. */
function planRoleChange(facts: Facts, host: HostFacts): HostPlan {
  const { desiredRole, current, node } = host;
  if (current === null) {
    // Whatever still runs on a machine that nobody reaches, only its Node is left of it here.
    return desiredRole === 'nobody' && node !== null ? go([step(host, { action: 'delete-node' })]) : NOTHING;
  }
  const joins = desiredRole === 'server' && !host.isMember;
  // k3s that runs as a server and is no member yet may only need a moment.
  if (joins && host.isUp('server') && !host.hasServerData) return go(awaitMember(facts, host));
  const clears = host.hasServerData && (joins || desiredRole !== 'server');
  const stops = ROLES.filter((role) => {
    const state = host.service(role)?.state ?? 'absent';
    return state !== 'absent' && state !== 'stopped' && (role !== desiredRole || clears);
  });
  const refused = joins ? (checkMemberJoin(facts, host) ?? checkServerPeer(facts, host)) : null;
  if (refused !== null) return { steps: [], refused };
  if (stops.some((role) => host.isUp(role)) && !host.isDrained) return go([step(host, host.drain)]);
  const stopped = stops.map((role) => step(host, { action: 'stop-service', role }));
  // Somebody started the other role beside it.
  if (desiredRole !== 'nobody' && host.isUp(desiredRole) && !stops.includes(desiredRole))
    return go([...nameRole(host), ...stopped]);
  const steps: Step[] = joins ? [...snapshotFirst(facts)] : [];
  if (current.roleFile !== 'nobody') steps.push(fence(host));
  steps.push(...stopped);
  if (clears) {
    steps.push(step(host, { action: 'set-datastore-aside' }));
  }
  if (desiredRole === 'nobody') {
    return go([...steps, ...(node === null ? [] : [step(host, { action: 'delete-node' })])]);
  }
  if (desiredRole === 'agent' && node?.hasServerMetadata) {
    steps.push(step(host, { action: 'clean-node', of: 'server' }));
  } else if (node?.removalRequested || node?.previouslyRemoved) {
    steps.push(step(host, { action: 'clean-node', of: 'removal' }));
  }
  return go([...steps, ...start(facts, host), ...(desiredRole === 'server' ? awaitMember(facts, host) : [])]);
}

/** A systemd host derives its server configuration from a peer. That is checked before its agent is drained. */
function checkServerPeer(facts: Facts, host: HostFacts): Refusal | null {
  if (host.current?.needsServerPeer !== true || peersOf(facts, host).length > 0) return null;
  const message = `${host.name} cannot be promoted: it has no server configuration, and no other server runs under systemd to derive one from. Set github_runner_cluster_voter_eligible: true for it and run your playbook first, or promote another host.`;
  return { code: 'no-peer', message, hosts: [host.name] };
}

/** The host gets what its role needs, as its own provisioning tool would leave it, and k3s starts. */
function start(facts: Facts, host: HostFacts): readonly Step[] {
  const role = host.desiredRole as Role;
  const { roleFile } = host.current as ReachedHost;
  // Who only stands still has all that it needs; who was fenced may have been left half ready.
  const isReady = host.service(role)?.state !== 'absent' && (roleFile === role || roleFile === null);
  const [like] = peersOf(facts, host);
  const joinUrl = facts.joinUrl(host);
  const { tlsSans } = host.host;
  const prepared = { action: 'prepare-service', role, like: like?.name ?? null, joinUrl, tlsSans } as const;
  return [
    ...(isReady ? [] : [step(host, prepared)]),
    step(host, { action: 'write-role', role }),
    step(host, { action: 'start-service', role }),
    ...(role === 'agent' ? [step(host, { action: 'await-ready', role })] : []),
  ];
}

/**
 * The hosts that it may take after, the best first: they run what it is to run, or did so until this run changed them.
 * The server that a tool takes for the first has settings that no other has.
 */
function peersOf(facts: Facts, host: HostFacts): readonly HostFacts[] {
  const role = host.desiredRole as Role;
  const runs = (other: HostFacts): boolean => other.service(role)?.state === 'running';
  const ran = (other: HostFacts): boolean => other.entry.before?.role === role && other.did('prepare-service');
  // One that stays what it is has not changed meanwhile.
  const likeness = (other: HostFacts): number =>
    [wasFirst(other), other.host.bootstrap].filter((isFirst) => isFirst === host.host.bootstrap).length;
  const others = facts.hosts.filter((other) => other !== host && other.host.runtime === host.host.runtime);
  return [...others.filter(runs).toSorted((a, b) => likeness(b) - likeness(a)), ...others.filter(ran)];
}

/** Its tool has set it up as the server that all others join through. */
function wasFirst({ host, entry }: HostFacts): boolean {
  return (entry.before ?? host).bootstrap;
}

/** The role file names the role that the host is declared to have. */
function nameRole(host: HostFacts): readonly Step[] {
  const role = host.desiredRole as Role;
  return host.current?.roleFile === role ? [] : [step(host, { action: 'write-role', role })];
}

function awaitMember(facts: Facts, host: HostFacts): readonly Step[] {
  const identity = facts.members.identity ?? '';
  return [step(host, { action: 'await-voter', identity }), step(host, { action: 'settle' })];
}

/** It is what it should be: what is written there says so, and its node takes work. */
function finish(facts: Facts, host: HostFacts): HostPlan {
  const { current, desiredRole, node } = host;
  if (current === null || desiredRole === 'nobody') return NOTHING;
  const steps: Step[] = [];
  const { identity } = facts.members;
  if (host.member === 'voter' && identity !== null && current.cluster !== identity) {
    steps.push(step(host, { action: 'write-identity', identity }, 'it was seen to be a server of this cluster'));
  }
  if (node?.removalRequested) steps.push(step(host, { action: 'cancel-removal' }, 'it stays a server'));
  // After a swap is accepted, the applied role must follow, or a swap back would look like fleet-role's own change.
  const isSwapAccepted = host.host.eligible === true && (current.appliedRole ?? desiredRole) !== desiredRole;
  if (current.roleFile !== desiredRole || isSwapAccepted)
    steps.push(step(host, { action: 'write-role', role: desiredRole }));
  if (steps.length > 0) return go(steps);
  const { rollout } = facts.state.intent;
  if (rollout && desiredRole === 'server' && !host.service('server')?.guarded) return guard(facts, host);
  if (needsAgentRollout(facts, host)) return restartAgent(host);
  return host.isCordonedByUs ? go([step(host, { action: 'uncordon' }, 'its change is done')]) : NOTHING;
}

/** A running agent that must restart to activate its guards or its new join URL. */
export function needsAgentRollout({ state }: Facts, host: HostFacts): boolean {
  if (host.desiredRole !== 'agent' || !host.isUp('agent')) return false;
  const { rollout, rolloutAgents } = state.intent;
  return (
    (rolloutAgents === true && !host.service('agent')?.guarded) || (rollout && host.current?.hasStaleJoinUrl === true)
  );
}

function restartAgent(host: HostFacts): HostPlan {
  const why = `a restart activates its ${host.current?.hasStaleJoinUrl ? 'new join URL' : 'guards'}`;
  if (!host.isDrained) return go([step(host, host.drain, why)]);
  return go([
    step(host, { action: 'restart-service', role: 'agent' }, why),
    step(host, { action: 'await-ready', role: 'agent' }, why),
    ...(host.isCordonedByUs ? [step(host, { action: 'uncordon' }, why)] : []),
  ]);
}

/** A server restarts for its guards alone. */
function guard(facts: Facts, host: HostFacts): HostPlan {
  const why = 'its guards come into force';
  const refused = checkServerRestart(facts, host);
  if (refused !== null) return { steps: [], refused };
  if (!host.isDrained) return go([step(host, host.drain, why)]);
  return go([
    step(host, { action: 'restart-service', role: 'server' }, why),
    step(host, { action: 'await-ready', role: 'server' }, why),
    step(host, { action: 'settle' }, why),
  ]);
}

/** The files of a host that any change needs, and none waits for: its guards, and whom it joins. */
export function planFiles(facts: Facts, host: HostFacts): readonly Step[] {
  const { current, desiredRole } = host;
  if (current === null || !host.isProvisioned) return [];
  const url = facts.joinUrl(host);
  const steps: Step[] = [];
  if (!current.hasGuards && !facts.state.intent.skipGuards)
    steps.push(step(host, { action: 'install-guards' }, 'a former server is not to start by itself'));
  if (desiredRole !== 'nobody' && current.joinUrl !== url) {
    const isOther = desiredRole === 'server' && host.isUp('server') && wasFirst(host) !== host.host.bootstrap;
    const peer = isOther ? peersOf(facts, host).find((other) => wasFirst(other) === host.host.bootstrap) : undefined;
    const why = url === '' ? 'it is the only server' : 'that server stays';
    steps.push(step(host, { action: 'write-join-url', url, like: peer?.name ?? null }, why));
  }
  return steps;
}

/**
 * A run saves one snapshot before its first membership change, on a healthy server that stays. If every server is being
 * replaced, it saves one on a current server, and another on the first new server.
 */
function snapshotFirst({ hosts }: Facts): readonly Step[] {
  const healthy = hosts.filter((host) => host.isHealthyVoter);
  const server = healthy.find(({ desiredRole }) => desiredRole === 'server') ?? healthy[0];
  const isSaved = hosts.some((host) => host.did('snapshot') && (host === server || host.desiredRole === 'server'));
  return server === undefined || isSaved
    ? []
    : [step(server, { action: 'snapshot' }, 'etcd membership is about to change')];
}

function fence(host: HostFacts): Step {
  return step(host, { action: 'write-role', role: 'nobody' });
}

function go(steps: readonly Step[]): HostPlan {
  return { steps, refused: null };
}

export function step(host: HostFacts, action: HostAction | ClusterAction, why = host.reason): Step {
  return { host: host.name, why, ...action };
}
