import { withCosts } from '../../diagnosis/advice/costs.js';
import { startService } from '../../diagnosis/advice/host-commands.js';
import { adviseSurplusVoter } from '../../diagnosis/advice/surplus-voter.js';
import { reportOf } from '../../diagnosis/finding.js';
import { adviseUnjoinedServer } from '../../diagnosis/host/role.js';
import { hostBlockerOf } from '../../diagnosis/views/blockers.js';
import { keepsNodeName } from '../../fleet/diff/host-pairs.js';
import { withArticle } from '../../fleet/fleet.js';
import { isOlderThan, OLDEST_SUPPORTED } from '../../fleet/k3s-version.js';
import type { Refusal, RefusalCode } from '../../operations/refusal.js';
import { APPLY, advise, inline, type RemedyAction, rejoin } from '../../operations/remedy.js';
import { absenceOf } from '../../state/absence.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { rejoinTarget } from '../../state/run.js';
import { isForeign, joinsAfterAdoption, refillsCluster } from '../../state/voters.js';
import { datastoreHint } from '../assumed-datastore.js';

// Why a run may not change a host: either the diagnosis finds a fault there, or the change itself is not allowed.

type HostCheck = (facts: Facts, host: HostFacts) => Refusal | null;

function refuse(code: RefusalCode, { name }: HostFacts, text: string, ...actions: readonly RemedyAction[]): Refusal {
  return { code, hosts: [name], ...inline(advise(text, ...actions)) };
}

/** Kubernetes identifies a node by name, so a registered node cannot be renamed. */
export const renameBlocker: HostCheck = ({ members, state }, subject) => {
  const { host, before, leaving, movedAcross } = subject.entry;
  if (movedAcross !== null) {
    const message = leaving
      ? `${host.name} cannot move to cluster ${movedAcross} in a single edit. Remove it from this cluster and apply, then add it to ${movedAcross} in a separate commit.`
      : `${host.name} cannot move from cluster ${movedAcross} in a single edit. Remove it from ${movedAcross} and apply, then add it to this cluster in a separate commit.`;
    return refuse('renamed', subject, message);
  }
  if (before === null || keepsNodeName(before, host)) return null;
  // The operator has renamed the machine and deleted its old Node, so the edit only records that.
  const isInUse = members.nodes?.has(before.nodeName ?? '') || members.memberOf(before) !== null;
  if (state.observed.isLive && subject.node?.ready && !isInUse) return null;
  const isOnlyServer = host.role === 'server' && state.desired.cluster.servers.length === 1;
  const replace = isOnlyServer
    ? ''
    : ` To replace the node, remove ${before.name} and apply, then add ${host.name} in a separate commit.`;
  const message = `Node ${before.nodeName ?? before.name} cannot be renamed to ${host.nodeName ?? host.name}. To keep the node name, set github_runner_cluster_node_name to ${before.nodeName} for ${host.name}.${replace}`;
  return refuse('renamed', subject, message);
};

/** A run would terminate itself by stopping the node that hosts it. */
const checkRunnerNode: HostCheck = ({ state }, host) => {
  const { name, nodeName } = host.host;
  const { runnerUnknown } = state.intent;
  if (runnerUnknown !== undefined) {
    const text = `The pods could not be listed (${runnerUnknown}), so this run may be on ${name}, where k3s would be stopped. Check that "kubectl get pods --all-namespaces" works on a server, then run this again.`;
    return refuse('unknown-state', host, text);
  }
  if (nodeName === null || !state.intent.runsOn.includes(nodeName)) return null;
  const message = `This job runs in a pod on ${name}, where k3s would be stopped. Use the CLI, or a runner that is not in a pod of this cluster. A rerun helps only if its pod starts on a node that does not change.`;
  return refuse('runs-on-node', host, message);
};

/** Roles cannot change until an inventory that matches the running cluster has been applied once. */
const checkAdoption: HostCheck = (facts, host) => {
  const { name, runningRole: runs } = host;
  // A recovery has installed the guards, and the lost servers must be replaced next.
  const isExempt = rejoinTarget(facts.state.intent) !== null || facts.members.recoveries.lastReset !== null;
  if (facts.isAdopted || isExempt || !host.isProvisioned) return null;
  if (runs === host.desiredRole || (runs === null && host.desiredRole !== 'server')) return null;
  const replacesLostServer = host.desiredRole === 'server' && refillsCluster(facts);
  const isLost = (each: HostFacts): boolean => absenceOf(facts, each)?.reason === 'lost';
  if (replacesLostServer && (facts.state.intent.forceUnreachable || facts.hosts.some(isLost))) return null;
  const status = runs === null ? 'is not running k3s' : `runs as ${withArticle(runs)}`;
  const cause = `${name} ${status}, which differs from the inventory. The first apply only adopts the cluster and cannot change roles.`;
  if (runs !== null && replacesLostServer) {
    const forced = { ...APPLY, forceUnreachable: true };
    return refuse('adoption', host, `${cause} If ${name} replaces a permanently lost server, run:`, forced);
  }
  const fix = adviseSurplusVoter(facts, host) ?? adviseUnjoinedServer(facts, host);
  if (fix !== null) return reportOf('adoption', { cause, fix: withCosts(facts, fix), hosts: [name] });
  const role = runs ?? (joinsAfterAdoption(facts, host) ? 'agent' : null);
  if (role !== null) {
    const edit = `Leave this change to a later commit. Declare ${name} as ${withArticle(role)} for now, and run:`;
    return refuse('adoption', host, `${cause} ${edit}`, { kind: 'declare', host: name, role }, APPLY);
  }
  // Without its datastore and its guards, a server could bootstrap a second cluster.
  const isIntact = host.hasEtcdDatastore && host.isMember && !isForeign(facts, host);
  const start = isIntact ? startService(host, 'server') : APPLY;
  return start === APPLY
    ? refuse('adoption', host, `${cause} To join it first, run:`, rejoin(name))
    : refuse('adoption', host, `${cause} Start k3s there:`, start, APPLY);
};

/** A SQLite server can pass its data on only by migrating to etcd and replicating to other servers. */
const checkSqliteMove: HostCheck = ({ sqliteServer: owner, state }, host) => {
  if (owner === undefined || owner.desiredRole === 'server' || (host !== owner && host.desiredRole !== 'server'))
    return null;
  const cause = `${owner.name} holds the cluster's only datastore in SQLite, which cannot be moved to another server.`;
  const message = `${cause}${datastoreHint(state)} Demote or remove ${owner.name} in a later commit. First migrate the cluster to etcd: declare three servers including ${owner.name}, and run:`;
  return refuse('sqlite-moves', host, message, { kind: 'declare', host: owner.name, role: 'server' }, APPLY);
};

/** Older k3s releases do not reliably track members that leave and rejoin, or lack `etcd-snapshot --etcd-server`. */
export const versionBlocker: HostCheck = (_facts, host) => {
  const version = host.node?.version ?? '';
  if (!isOlderThan(version, OLDEST_SUPPORTED)) return null;
  const message = `${host.name} runs k3s ${version}, but role changes require ${OLDEST_SUPPORTED} or later. Upgrade k3s first, from a separate commit that changes no role.`;
  return refuse('old-k3s', host, message);
};

function firstOf(...checks: readonly HostCheck[]): HostCheck {
  return (facts, host) => checks.reduce<Refusal | null>((found, check) => found ?? check(facts, host), null);
}

/** Why no step may run on this host; null if nothing blocks it. */
export const hostBlocker = firstOf(
  hostBlockerOf('access', 'installation'),
  renameBlocker,
  hostBlockerOf('machine', 'node', 'files'),
  checkAdoption,
  checkSqliteMove,
  hostBlockerOf('datastore'),
);

/** Why this host cannot be observed or written to; null if it can. */
export const accessBlocker = hostBlockerOf('access');

/** Why it is unknown whether this host has a datastore; null if that is known, or does not matter. */
export const datastoreUnknownBlocker = hostBlockerOf('files');

/** Why the machine at this host's address may be another node; null if there is no sign of that. */
export const identityBlocker = hostBlockerOf('machine');

/** Why this host may not be drained, stopped or restarted; null if it may. */
export const disruptionBlocker = firstOf(checkRunnerNode, versionBlocker);
