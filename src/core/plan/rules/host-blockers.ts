import { addDisruptionWarnings } from '#core/diagnosis/advice/disruption-warnings.js';
import { startService } from '#core/diagnosis/advice/host-commands.js';
import { adviseSurplusVoter } from '#core/diagnosis/advice/surplus-voter.js';
import { adviseLeavingCluster } from '#core/diagnosis/cluster/own-pod.js';
import { ghostMembers } from '#core/diagnosis/cluster/unlisted.js';
import { findingToNotice } from '#core/diagnosis/finding.js';
import { adviseUnjoinedServer } from '#core/diagnosis/host/role.js';
import { createHostBlockerCheck } from '#core/diagnosis/views/blockers.js';
import { keepsNodeName } from '#core/fleet/diff/host-pairs.js';
import { withArticle } from '#core/fleet/fleet.js';
import { isOlderThan, OLDEST_SUPPORTED } from '#core/fleet/k3s-version.js';
import { adviseManualRestart, explainManualRestart } from '#core/fleet/tools/collection-headscale.js';
import { advise, inlineCommands } from '#core/operations/advice.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Refusal, RefusalCode } from '#core/operations/refusal.js';
import { APPLY, FORCED_APPLY, type RemedyAction, rejoin } from '#core/operations/remedy.js';
import { joinsAfterAdoption, makesUpForLoss } from '#core/state/adoption.js';
import { isForeign } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isGivenUp } from '#core/state/lost-hosts/absence.js';
import { listDeadVoters } from '#core/state/lost-hosts/dead-voters.js';
import { rejoinTarget, runOf } from '#core/state/run-kind.js';
import { datastoreHint } from '../etcd/assumed-datastore.js';

// Why a run may not change a host: either the diagnosis finds a fault there, or the change itself is not allowed.

type HostCheck = (facts: Facts, host: HostFacts) => Refusal | null;

function refuse(code: RefusalCode, { name }: HostFacts, text: string, ...actions: readonly RemedyAction[]): Refusal {
  return { code, hosts: [name], ...inlineCommands(advise(text, ...actions)) };
}

/** Kubernetes identifies a node by name, so a registered node can neither be renamed nor move to another cluster. */
export const renameBlocker: HostCheck = ({ members, state }, hostFacts) => {
  const { host, before, leaving, movedAcross } = hostFacts.entry;
  if (movedAcross !== null) {
    const message = leaving
      ? `${host.name} cannot move to cluster ${movedAcross} in a single edit. Remove it from this cluster and apply, then add it to ${movedAcross} in a separate commit.`
      : `${host.name} cannot move from cluster ${movedAcross} in a single edit. Remove it from ${movedAcross} and apply, then add it to this cluster in a separate commit.`;
    return refuse('renamed', hostFacts, message);
  }
  if (before === null || keepsNodeName(before, host)) return null;
  // If the operator has renamed the machine and deleted its old Node, the edit only records that.
  const isOldNameInUse = members.nodes?.has(before.nodeName ?? '') || members.memberOf(before) !== null;
  if (state.observed.isLive && hostFacts.node?.ready && !isOldNameInUse) return null;
  const isOnlyServer = host.role === 'server' && state.desired.cluster.servers.length === 1;
  const replace = isOnlyServer
    ? ''
    : ` To replace the node, remove ${before.name} and apply, then add ${host.name} in a separate commit.`;
  const message = `Node ${before.nodeName ?? before.name} cannot be renamed to ${host.nodeName ?? host.name}. To keep the node name, set github_runner_cluster_node_name to ${before.nodeName} for ${host.name}.${replace}`;
  return refuse('renamed', hostFacts, message);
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
  const message = `This job runs in a pod on ${name}, where k3s would be stopped. ${adviseLeavingCluster(state.intent)} A rerun helps only if its pod starts on a node that does not change.`;
  return refuse('runs-on-node', host, message);
};

/** Roles cannot change until an inventory that matches the running cluster has been applied once. */
const checkAdoption: HostCheck = (facts, host) => {
  const { intent } = facts.state;
  if (facts.isAdopted || rejoinTarget(intent) !== null || !host.isProvisioned) return null;
  // A recovery has installed the guards, and the lost servers must be replaced next.
  if (facts.members.recoveries.lastReset !== null) return null;
  const { runningRole, desiredRole } = host;
  const needsNoRoleChange = runningRole === desiredRole || (runningRole === null && desiredRole !== 'server');
  if (needsNoRoleChange) return null;
  // A server that the operator has given up may be replaced at once, or else one of its two survivors demoted.
  const followsLoss = makesUpForLoss(facts, host);
  const isLost = (each: HostFacts): boolean => isGivenUp(facts, each);
  if (followsLoss && (intent.forceUnreachable || facts.hosts.some(isLost))) return null;
  return refuseBeforeAdoption(facts, host, followsLoss);
};

/** The refusal of `checkAdoption`, with the first fix that fits the host. */
function refuseBeforeAdoption(facts: Facts, host: HostFacts, followsLoss: boolean): Refusal {
  const { name, runningRole } = host;
  const status = runningRole === null ? 'is not running k3s' : `runs as ${withArticle(runningRole)}`;
  const cause = `${name} ${status}, which differs from the inventory. The first apply only adopts the cluster and cannot change roles.`;
  if (runningRole !== null && followsLoss) {
    // The refusal of the dead server says how to declare it lost.
    const dead = listDeadVoters(facts).find(({ desiredRole }) => desiredRole === 'agent');
    if (dead !== undefined) return { ...refuse('adoption', host, cause), causedBy: dead.name };
    if (runningRole === 'agent')
      return refuse('adoption', host, `${cause} If ${name} replaces a permanently lost server, run:`, FORCED_APPLY);
    // A third server that the inventory lacks may well be running.
    const [ghost] = ghostMembers(facts);
    if (ghost !== undefined) return findingToNotice('adoption', { ...ghost, hosts: [name] });
    return refuse('adoption', host, `${cause} If a server is permanently lost, run:`, FORCED_APPLY);
  }

  const fix = adviseSurplusVoter(facts, host) ?? adviseUnjoinedServer(facts, host);
  if (fix !== null)
    return findingToNotice('adoption', { cause, fix: addDisruptionWarnings(facts, fix), hosts: [name] });

  if (runningRole !== null || joinsAfterAdoption(facts, host)) {
    const role = runningRole ?? 'agent';
    const edit = `Leave this change to a later commit. Declare ${name} as ${withArticle(role)} for now, and run:`;
    return refuse('adoption', host, `${cause} ${edit}`, { kind: 'declare', host: name, role }, APPLY);
  }

  // The host is a stopped server. Without its datastore and its guards, a start could bootstrap a second cluster.
  if (host.hasEtcdDatastore && host.isMember && !isForeign(facts, host)) {
    const start = startService(host, 'server');
    // For a service that is fenced or has no container, `startService` advises an apply, which is what is being
    // refused.
    if (start !== APPLY) return refuse('adoption', host, `${cause} Start k3s there:`, start, APPLY);
  }
  return refuse('adoption', host, `${cause} To join it first, run:`, rejoin(name));
}

/** A SQLite server can pass its data on only by migrating to etcd and replicating to other servers. */
const checkSqliteMove: HostCheck = ({ sqliteServer: owner, state }, host) => {
  if (owner === undefined || owner.desiredRole === 'server') return null;
  const isPartOfMove = host === owner || host.desiredRole === 'server';
  if (!isPartOfMove) return null;
  const cause = `${owner.name} holds the cluster's only datastore in SQLite, which cannot be moved to another server.`;
  const message = `${cause}${datastoreHint(state)} Demote or remove ${owner.name} in a later commit. First migrate the cluster to etcd: declare three servers including ${owner.name}, and run:`;
  return refuse('sqlite-moves', host, message, { kind: 'declare', host: owner.name, role: 'server' }, APPLY);
};

/** Older k3s releases do not reliably track members that leave and rejoin, or lack `etcd-snapshot --etcd-server`. */
export const versionBlocker: HostCheck = (_facts, host) => {
  const version = host.nodeVersion;
  if (!isOlderThan(version, OLDEST_SUPPORTED)) return null;
  const message = `${host.name} runs k3s ${version}, but role changes require ${OLDEST_SUPPORTED} or later. Upgrade k3s first, from a separate commit that changes no role.`;
  return refuse('old-k3s', host, message);
};

/** `drain` hands the node to the operator, and a rejoin replaces a server that is broken already. */
const checkHeadscaleServer: HostCheck = ({ state }, host) => {
  const isExempt = runOf(state).kind === 'drain' || rejoinTarget(state.intent) === host.name;
  if (!host.needsManualRestart || isExempt) return null;
  const advice = adviseManualRestart(COMMANDS[state.intent.mode].upgrades ? 'upgrade' : 'restart');
  return refuse('hosts-headscale', host, `${explainManualRestart(host)} ${advice}`);
};

/** Combines checks into one, which gives the first refusal and skips the remaining checks. */
function firstOf(...checks: readonly HostCheck[]): HostCheck {
  return (facts, host) => {
    for (const check of checks) {
      const refusal = check(facts, host);
      if (refusal !== null) return refusal;
    }
    return null;
  };
}

/** Why no step may run on this host; null if nothing blocks it. `createHostBlockerCheck` asks the diagnosis for such faults. */
export const hostBlocker = firstOf(
  createHostBlockerCheck('access', 'installation'),
  renameBlocker,
  createHostBlockerCheck('machine', 'node', 'files'),
  checkAdoption,
  checkSqliteMove,
  createHostBlockerCheck('datastore'),
);

/** Why this host cannot be observed or written to; null if it can. */
export const accessBlocker = createHostBlockerCheck('access');

/** Why it is unknown whether this host has a datastore; null if that is known, or does not matter. */
export const datastoreUnknownBlocker = createHostBlockerCheck('files');

/** Why the machine at this host's address may be another node; null if there is no sign of that. */
export const identityBlocker = createHostBlockerCheck('machine');

/** Why this host may not be drained, stopped or restarted; null if it may. */
export const disruptionBlocker = firstOf(checkRunnerNode, versionBlocker, checkHeadscaleServer);
