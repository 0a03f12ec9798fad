import { type Role, withArticle } from '../../fleet/fleet.js';
import { roleEdit } from '../../fleet/topology/role-edit.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { hostBlocker } from '../rules/blockers.js';
import { fleetRole, logCommand, startCommand } from './fixes.js';
import { isForeign, isPresumedVoter } from './quorum.js';
import { type ClusterReadings, error, type StatusProblem, warning } from './status.js';

type Check = (host: HostFacts, facts: Facts, readings: ClusterReadings) => StatusProblem | null;

/** Introduces a fleet-role command that changes hosts. */
function run({ enabled }: ClusterReadings): string {
  return enabled ? 'run:' : 'commit fleet_role_enabled: true and run:';
}

function unreachableFix({ members }: Facts, { name, desiredRole, member }: HostFacts): string {
  const { pending, record } = members.recoveries;
  if (pending[0] !== undefined && pending[0].host !== name && desiredRole === 'server' && member !== 'voter')
    return `Keep ${name} powered off until the recovery has finished.`;
  if (members.identity === null) return `Start ${name}, or correct its connection settings in the inventory.`;
  const lost = `If ${name} is permanently lost, ${desiredRole === 'server' ? 'replace it in' : 'remove it from'} the inventory and apply with force-unreachable.`;
  const mayBeSuperseded = record !== null && desiredRole === 'server' && member === 'none';
  return mayBeSuperseded ? `${lost} If it boots again, run "fleet-role apply" at once.` : lost;
}

const checkAccess: Check = (host, facts) => {
  const { name, observation, unknownState, current } = host;
  if (observation?.kind === 'unreachable') {
    return error('unreachable', [name], `${observation.message.replace(/\.?$/, '.')} ${unreachableFix(facts, host)}`);
  }
  // The datastore of a running agent does not affect the cluster.
  if (unknownState !== null && !(host.desiredRole === 'agent' && host.runningRole === 'agent')) {
    const obstacle = current?.obstacle === unknownState ? null : current?.obstacle;
    const fix = obstacle ?? 'Fix that on the host, or set ansible_become: true if it is a permission error.';
    return error('unknown-state', [name], `${name} could not be inspected: ${unknownState.replace(/\.$/, '')}. ${fix}`);
  }
  if (host.isProvisioned) return null;
  const message = `k3s is not installed on ${name}. Install it with your provisioning tool, or remove the host from the inventory.`;
  return error('not-provisioned', [name], message);
};

const checkIdentity: Check = (host, facts, readings) => {
  if (!isForeign(facts, host)) return null;
  const message = `${host.name} has the datastore of another cluster. To move that aside, ${run(readings)}`;
  const fix = host.desiredRole === 'server' ? fleetRole('rejoin', host.name) : fleetRole('apply');
  return error('two-identities', [host.name], message, fix);
};

const checkRole: Check = (host, facts, readings) => {
  const { name } = host;
  const declared = host.host.role;
  const other: Role = declared === 'server' ? 'agent' : 'server';
  if (!host.isUp(other) && !host.needsMemberRemoval) return null;
  const { file, line, text } = roleEdit(facts.state.desired.cluster, host.host, other);
  const actual = host.isUp(other) ? `runs as ${withArticle(other)}` : 'is an etcd member';
  const place = file === null ? 'the inventory' : `${file}:${line ?? 1}`;
  const message = `${name} is declared as ${withArticle(declared)}, but ${actual}. To keep that role, edit ${place} (${name} ${text}).`;
  return facts.isAdopted
    ? error('role-differs', [name], `${message} To apply the committed role, ${run(readings)}`, fleetRole('apply'))
    : error('role-differs', [name], message);
};

/** Comes before the advice to start k3s, because a server without its datastore could bootstrap a second cluster. */
const checkDatastore: Check = (host, _facts, readings) => {
  const { name, member } = host;
  if (host.desiredRole !== 'server' || host.isOnSqlite || host.isHealthyVoter) return null;
  if (member === 'none' || (readings.datastore === 'sqlite' && !host.isUp('server'))) {
    const message = `${name} is declared as a server, but is not an etcd member. To join it, ${run(readings)}`;
    return error('needs-rejoin', [name], message, fleetRole('rejoin', name));
  }
  if (host.hasDatastore || (host.isUp('server') && member !== 'voter')) return null;
  const message = `The datastore of ${name} is ${host.hasServerData ? 'stale' : 'missing'}. To replace its etcd member, ${run(readings)}`;
  return error('needs-rejoin', [name], message, fleetRole('rejoin', name));
};

const checkService: Check = (host, _facts, readings) => {
  const { name } = host;
  const { role } = host.host;
  const state = host.service(role)?.state;
  if (state === 'running') return null;
  if (state === 'starting') {
    const message = `k3s has not finished starting on ${name}. If that persists, fix the error in its log:`;
    return error('not-running', [name], message, logCommand(host));
  }
  const start = startCommand(host, role);
  const cause = state === 'held' ? `The guards keep k3s from starting on ${name}.` : `k3s is stopped on ${name}.`;
  return error('not-running', [name], `${cause} To start it, ${start.host === null ? run(readings) : 'run:'}`, start);
};

const checkMember: Check = (host, { state }) => {
  const { name, member } = host;
  if (!host.isMember || host.isHealthyVoter || state.observed.servers.get(name)?.kubectlError) return null;
  if (member === 'voter') {
    const message = `${name} is an etcd voter, but its API server is not ready. Fix the error in its log:`;
    return error('unhealthy-voter', [name], message, logCommand(host));
  }
  const message = `${name} is an etcd learner. If it does not become a voter within a few minutes, fix the error in its log:`;
  return error('pending-change', [name], message, logCommand(host));
};

const checkNode: Check = (host, facts) => {
  const { name, node } = host;
  const blocker = hostBlocker(facts, host);
  if (blocker?.code === 'unknown-node') return error(blocker.code, [name], blocker.message);
  if (facts.members.nodes === null || node?.ready) return null;
  const message = `The Node of ${name} is not ${node === null ? 'registered' : 'Ready'}. Fix the error in its log:`;
  return error('not-ready', [name], message, logCommand(host));
};

const checkInterruptedChange: Check = (host, _facts, readings) => {
  const { name } = host;
  const fix = `Unless an apply is in progress, ${run(readings)}`;
  const isFenced = (host.current?.roleFile ?? host.desiredRole) !== host.desiredRole;
  if (isFenced || (host.isMember && host.node?.removalRequested)) {
    const cause = isFenced
      ? `The role file of ${name} would keep k3s from restarting.`
      : `The removal of ${name} from etcd has been requested.`;
    return error('pending-change', [name], `${cause} ${fix}`, fleetRole('apply'));
  }
  if (!host.isCordonedByUs) return null;
  return warning('left-cordoned', [name], `fleet-role has cordoned ${name}. ${fix}`, fleetRole('apply'));
};

const checkObstacle: Check = ({ name, current }) =>
  current?.obstacle ? warning('obstacle', [name], `${name} cannot be changed. ${current.obstacle}`) : null;

const CHECKS: readonly Check[] = [
  checkAccess,
  checkIdentity,
  checkRole,
  checkDatastore,
  checkService,
  checkMember,
  checkNode,
  checkInterruptedChange,
  checkObstacle,
];

/** The first problem of a host. Later ones usually follow from it. */
export function hostProblem(facts: Facts, readings: ClusterReadings, host: HostFacts): StatusProblem | null {
  // A problem of the whole cluster says what to do with these servers, and other advice could contradict it.
  const awaitsQuorum = readings.quorum !== true && !host.isOnSqlite && isPresumedVoter(host);
  const isRecovering = facts.members.recoveries.pending.length > 0;
  for (const check of awaitsQuorum || isRecovering || host.isSuperseded ? [checkAccess] : CHECKS) {
    const problem = check(host, facts, readings);
    if (problem !== null) return problem;
  }
  return null;
}
