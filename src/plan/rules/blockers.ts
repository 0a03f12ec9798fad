import { keepsNodeName } from '../../fleet/diff/compare-clusters.js';
import { withArticle } from '../../fleet/fleet.js';
import { isOlderThan, OLDEST_SUPPORTED } from '../../fleet/k3s-version.js';
import type { Refusal, RefusalCode } from '../../operations/refusal.js';
import {
  type Advice,
  APPLY,
  advise,
  inline,
  MANUAL,
  quoteCommands,
  type Remedy,
  rejoin,
  remedyOf,
  STATUS,
} from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { isBareServer } from '../../state/host-facts.js';
import { valueOr } from '../../state/observation.js';
import { rejoinTarget } from '../../state/run.js';
import { isForeign, isObserved, membershipOf } from '../../state/voters.js';
import { adviseBareServer } from '../bare-servers.js';
import { readLog, startService, stopService } from '../host-commands.js';
import { adviseOutage, hostsWithLeftoverGuards } from '../outage.js';
import { adviseTakenDown, adviseUnreachable, isUninstalled } from '../repairs.js';
import { checkHeadscale, checkSwaps } from './collection.js';
import { checkForeignClusters } from './foreign-clusters.js';
import { checkPolicies } from './policy.js';
import { checkClusterLists, checkKubectl, checkSplitServers } from './unknown-state.js';

// Conditions that block all changes to a cluster or a host. The etcd membership rules are in membership.ts.

export function clusterBlockers(facts: Facts): readonly Refusal[] {
  for (const check of [
    checkSplitServers,
    checkKubectl,
    checkIdentityAndRecord,
    checkSwaps,
    checkHeadscale,
    checkPolicies,
  ]) {
    const refusals = check(facts);
    if (refusals.length > 0) return refusals;
  }
  return [];
}

function checkIdentityAndRecord(facts: Facts): readonly Refusal[] {
  const { members, state, hosts } = facts;
  const { cluster } = state.desired;
  const { intent, observed } = state;
  if (!observed.isLive) return [];
  const foreign = checkForeignClusters(facts);
  if (foreign.length > 0) return foreign;
  if (members.identity === null) return explainUnavailableApi(facts);
  const { record } = members;
  const follows = ['none', 'same', 'forward'].includes(intent.relation);
  if (!follows && !intent.allowRollback) {
    const last =
      record === null
        ? null
        : `the last applied commit (${(record.pending?.latest ?? record.commit).slice(0, 12)} of ${record.repository})`;
    const message =
      last === null
        ? `The last applied commit of ${cluster.name} could not be read from the ConfigMap kube-system/fleet-role. Run this again. If the error persists, set allow-rollback: true for one run.`
        : intent.relation === 'behind'
          ? `This commit is older than ${last}, so applying it would undo later changes. Revert them in a new commit, or set allow-rollback: true for this run.`
          : `This commit is not known to descend from ${last}, so applying it could undo changes that its history lacks. Apply a descendant of that commit, or set allow-rollback: true for this run.`;
    const remedy = { ...MANUAL, fallback: [{ ...APPLY, allowRollback: true }] };
    return [{ code: 'rollback', message, hosts: hosts.map(({ name }) => name), remedy }];
  }
  return checkClusterLists(facts);
}

function explainUnavailableApi(facts: Facts): readonly Refusal[] {
  const { hosts, state } = facts;
  const { cluster } = state.desired;
  // A server that could not be observed may be healthy. For example, every host may have rejected the SSH key.
  const { expected } = membershipOf(facts);
  const unobserved = hosts.filter(
    (host) =>
      host.observation !== null && (host.service('server') === null || (expected.includes(host) && !isObserved(host))),
  );
  const unreached = unobserved.flatMap((host) => hostBlocker(facts, host) ?? []);
  // Quorum is reported as lost only if a server's API was queried, or every server was observed.
  const isUnproven = state.observed.servers.size === 0 && expected.some((host) => unobserved.includes(host));
  if (isUnproven && unreached.length > 0) return unreached;
  // The provisioning tool bootstraps a new cluster; fleet-role never does.
  if (isUninstalled(facts) && hostsWithLeftoverGuards(facts).length === 0) return [];
  const [apiError] = [...state.observed.servers.values()].flatMap(({ identity }) =>
    identity.kind === 'unknown' ? [identity.why] : [],
  );
  const detail = apiError === undefined ? '' : ` (${apiError})`;
  const { message: fix, remedy } = inline(adviseOutage(facts));
  const message = `No server of ${cluster.name} responds with etcd quorum${detail}, so nothing can be changed. ${fix}`;
  const retryable = hosts.some((host) => host.did('start-service')) && ({ retryable: true } as const);
  return [...unreached, { code: 'no-majority', message, hosts: hosts.map(({ name }) => name), remedy, ...retryable }];
}

/** Returns the code, message and remedy of a blocker, or null if the check passes. */
type HostCheck = (facts: Facts, host: HostFacts) => Blocker | null;
type Blocker = readonly [RefusalCode, string, Remedy?];

function blockerOf(code: RefusalCode, advice: Advice): Blocker {
  const { message, remedy } = inline(advice);
  return [code, message, remedy];
}

/** An unreachable host is never assumed to match the inventory. */
const checkReachable: HostCheck = (facts, host) => {
  const { state } = facts;
  const { observation, member, desiredRole, name, isMember, node } = host;
  if (observation?.kind !== 'unreachable') return null;
  // A removed host that is down and has no etcd member needs no connection. Neither does a forced removal.
  const hasNoMember = member === 'none' || (facts.members.isSqlite && facts.members.identity !== null);
  if (desiredRole === 'nobody' && hasNoMember && (!node?.ready || state.intent.forceUnreachable)) return null;
  if (isMember && state.intent.forceUnreachable && (desiredRole !== 'server' || state.intent.host === name))
    return null;
  const { text, remedy } = adviseUnreachable(facts, host);
  // Without an API, the cause is often on the runner, and the error has its own fix.
  if (facts.members.identity === null) return ['unreachable', observation.message, { ...remedy, fallback: [STATUS] }];
  return ['unreachable', `${observation.message.replace(/\.?$/, '.')} ${text}`, remedy];
};

const checkInstalled: HostCheck = (facts, host) =>
  facts.state.observed.isLive && isBareServer(host)
    ? blockerOf('not-provisioned', adviseBareServer(facts, host))
    : null;

const checkServices: HostCheck = (_facts, host) => {
  const { current, name } = host;
  const takenDown = adviseTakenDown(host);
  if (takenDown !== null) return blockerOf('obstacle', takenDown);
  if (current === null) return null;
  if (current.services.kind === 'unknown') {
    return [
      'obstacle',
      `The k3s services on ${name} could not be inspected: ${current.services.why.replace(/\.$/, '')}.`,
    ];
  }
  return current.obstacle === null ? null : ['obstacle', `${name} cannot be changed. ${current.obstacle}`];
};

/** Only an agent that keeps running can be managed without knowing its datastore. */
const checkDatastoreKnown: HostCheck = (_facts, { name, unknownState, desiredRole, runningRole }) => {
  if (unknownState === null || (desiredRole === 'agent' && runningRole === 'agent')) return null;
  return [
    'unknown-state',
    `The k3s data directory on ${name} could not be inspected: ${unknownState}. Fix that, then run this again.`,
  ];
};

/** Without its node name, a host cannot be matched with its Node or its etcd member. */
const checkNodeNameKnown: HostCheck = (_facts, { name, host, isProvisioned }) => {
  if (host.nodeName !== null || !isProvisioned) return null;
  return [
    'unknown-node',
    `The node name of ${name} cannot be determined from its k3s configuration. Set github_runner_cluster_node_name for it.`,
  ];
};

/** Kubernetes identifies a node by name, so a registered node cannot be renamed. */
const checkRename: HostCheck = (_facts, { host, entry: { before, leaving, movedAcross } }) => {
  if (movedAcross !== null) {
    return [
      'renamed',
      leaving
        ? `${host.name} cannot move to cluster ${movedAcross} in a single edit. Remove it from this cluster and apply, then add it to ${movedAcross}.`
        : `${host.name} cannot move from cluster ${movedAcross} in a single edit. Remove it from ${movedAcross} and apply, then add it to this cluster.`,
    ];
  }
  if (before === null || keepsNodeName(before, host)) return null;
  return [
    'renamed',
    `Node ${before.nodeName ?? before.name} cannot be renamed to ${host.nodeName ?? host.name}. Remove ${before.name} and apply, then add ${host.name}. To keep the node name instead, set github_runner_cluster_node_name.`,
  ];
};

/** If the connection leads to a different node than the inventory declares, a step would change the wrong machine. */
const checkNodeIdentity: HostCheck = (facts, { host, current, name }) => {
  const { members } = facts;
  if (current === null) return null;
  const [reported, declared] = [current.nodeName, host.nodeName];
  if (reported !== null && declared !== null && reported !== declared && members.nodes?.has(reported)) {
    return [
      'unknown-node',
      `The inventory declares ${name} as node ${declared}, but the machine at its address is node ${reported}. Correct its ansible_host or github_runner_cluster_node_name.`,
    ];
  }
  const duplicate = facts.sameMachineAs(host);
  if (duplicate !== undefined) {
    return [
      'unknown-node',
      `${name} and ${duplicate.name} are the same machine. Correct the wrong ansible_host, or remove the duplicate host.`,
    ];
  }
  return null;
};

/** A server that was removed while it was down runs on its old datastore when it boots, until etcd rejects it. */
function isRemovedServer({ members }: Facts, host: HostFacts): boolean {
  const wasMember = host.current?.cluster === members.identity && host.hasServerData;
  // A member that matches no host may be this one under another name.
  return wasMember && host.isUp('server') && members.all.every((member) => members.hostOf(member) !== null);
}

const checkNodeRegistered: HostCheck = (facts, subject) => {
  const { members } = facts;
  const { host, current, name, node, isMember, desiredRole } = subject;
  if (current === null || (node === null && isRemovedServer(facts, subject))) return null;
  // A server registers its Node only once it has joined, which a dead member or a second cluster prevents.
  const isJoining = subject.runningRole === 'server' && subject.unknownState === null && !subject.hasServerData;
  if (isJoining || (subject.needsRejoin && members.servesForeignCluster(name))) return null;
  const declared = host.nodeName;
  const runs = Object.values(valueOr(current.services, {})).some(({ state }) => state === 'running');
  if (!runs || node !== null || isMember || members.nodes === null || desiredRole === 'nobody') return null;
  const fallback = [stopService(subject, subject.runningRole ?? host.role), APPLY];
  const names = [...members.nodes.keys()].slice(0, 20).join(', ');
  return [
    'unknown-node',
    `k3s is running on ${name}, but the cluster has no Node ${declared === null ? 'for it' : `named ${declared}`}. The Nodes are ${names}. If k3s has just started, wait a minute for it to register. Otherwise check its log with ${quoteCommands(readLog(subject))}, or set github_runner_cluster_node_name for the host. If it is the right machine but has the wrong join URL, run ${quoteCommands(...fallback)}.`,
    { actions: [{ kind: 'wait' }, readLog(subject)], fallback },
  ];
};

/** A run would terminate itself by stopping the node that hosts it. */
const checkRunnerNode: HostCheck = ({ state }, { host, name }) =>
  host.nodeName !== null && state.intent.runsOn.includes(host.nodeName)
    ? [
        'runs-on-node',
        `This workflow's runner is on ${name}, where k3s would be stopped. Use a GitHub-hosted runner, or a runner on a host that does not change.`,
      ]
    : null;

/**
 * Whether the inventory only refills a cluster that has lost a server. Such a cluster cannot be adopted as it runs,
 * because it has an even number of working servers.
 */
function replacesLostServer({ members, hosts, state }: Facts): boolean {
  const working = members.healthyVoters.length;
  const demotesWorking = hosts.some((host) => host.isHealthyVoter && host.desiredRole !== 'server');
  return working > 0 && working % 2 === 0 && !demotesWorking && state.desired.cluster.servers.length === working + 1;
}

/** Roles cannot change until an inventory that matches the running cluster has been applied once. */
const checkAdoption: HostCheck = (facts, host) => {
  // A recovery has installed the guards, and the lost servers must be replaced next.
  const isRepair = rejoinTarget(facts.state.intent) !== null || facts.members.recoveries.lastReset !== null;
  if (facts.isAdopted || isRepair || !host.isProvisioned) return null;
  const runs = host.runningRole;
  if (runs === host.desiredRole || (runs === null && host.desiredRole !== 'server')) return null;
  const isReplacement = host.desiredRole === 'server' && replacesLostServer(facts);
  if (isReplacement && facts.state.intent.forceUnreachable) return null;
  const status = runs === null ? 'is not running k3s' : `runs as ${withArticle(runs)}`;
  const cause = `${host.name} ${status}, which differs from the inventory. The first apply only adopts the cluster and cannot change roles.`;
  if (runs !== null && isReplacement) {
    const forced = { ...APPLY, forceUnreachable: true };
    return blockerOf('adoption', advise(`${cause} If ${host.name} replaces a permanently lost server, run:`, forced));
  }
  if (runs !== null) {
    const fix = `Declare ${host.name} as ${withArticle(runs)} and apply, then make this change in a separate commit.`;
    return ['adoption', `${cause} ${fix}`, remedyOf({ kind: 'declare', host: host.name, role: runs }, APPLY)];
  }
  // Without its datastore and its guards, a server could bootstrap a second cluster.
  const start = host.hasDatastore && host.isMember ? startService(host, 'server') : APPLY;
  const advice =
    start === APPLY
      ? advise(`${cause} To join it first, run:`, rejoin(host.name))
      : advise(`${cause} Start k3s there:`, start, APPLY);
  return blockerOf('adoption', advice);
};

/** A SQLite server can pass its data on only by migrating to etcd and replicating to other servers. */
const checkSqliteMove: HostCheck = ({ sqliteServer: owner }, host) => {
  if (owner === undefined || owner.desiredRole === 'server' || (host !== owner && host.desiredRole !== 'server'))
    return null;
  const fix = `Declare three servers including ${owner.name} and apply, which migrates the cluster to etcd. Then demote or remove ${owner.name}.`;
  return [
    'sqlite-moves',
    `${owner.name} holds the cluster's only datastore in SQLite, which cannot be moved to another server. ${fix} An offline plan assumes SQLite for a single server; if it runs etcd, set github_runner_cluster_datastore: etcd.`,
    remedyOf({ kind: 'declare', host: owner.name, role: 'server' }, APPLY),
  ];
};

const checkDatastoreLost: HostCheck = (facts, host) => {
  if (host.desiredRole !== 'server' || !host.isMember || host.needsRejoin || host.current === null) return null;
  if ((host.hasDatastore && !isForeign(facts, host)) || host.isHealthyVoter || host.did('start-service')) return null;
  if (host.isUp('server') && host.member !== 'voter') return null;
  return [
    'needs-rejoin',
    `${host.name} is an etcd member, but its datastore is ${host.hasServerData ? 'stale' : 'missing'}. Run ${quoteCommands(rejoin(host.name))}, or a workflow with mode: rejoin and host: ${host.name}.`,
    remedyOf(rejoin(host.name)),
  ];
};

/** Older k3s releases do not reliably track members that leave and rejoin, or lack `etcd-snapshot --etcd-server`. */
const checkK3sVersion: HostCheck = (_facts, { node, name }) => {
  if (!isOlderThan(node?.version ?? '', OLDEST_SUPPORTED)) return null;
  return [
    'old-k3s',
    `${name} runs k3s ${node?.version}, but role changes require ${OLDEST_SUPPORTED} or later. Upgrade k3s first.`,
  ];
};

const HOST_CHECKS: readonly HostCheck[] = [
  checkReachable,
  checkInstalled,
  checkServices,
  checkRename,
  checkNodeIdentity,
  checkNodeRegistered,
  checkDatastoreKnown,
  checkNodeNameKnown,
  checkAdoption,
  checkSqliteMove,
  checkDatastoreLost,
];
const DISRUPTION_CHECKS: readonly HostCheck[] = [checkRunnerNode, checkK3sVersion];

/** Why no step may run on this host; null if nothing blocks it. */
export function hostBlocker(facts: Facts, host: HostFacts): Refusal | null {
  return firstBlocker(HOST_CHECKS, facts, host);
}

/** Why this host cannot be observed or written to; null if it can. */
export function accessBlocker(facts: Facts, host: HostFacts): Refusal | null {
  return firstBlocker([checkReachable, checkServices], facts, host);
}

/** Why the machine at this host's address may be another node; null if there is no sign of that. */
export function identityBlocker(facts: Facts, host: HostFacts): Refusal | null {
  return firstBlocker([checkNodeIdentity], facts, host);
}

/** Why this host may not be drained, stopped or restarted; null if it may. */
export function disruptionBlocker(facts: Facts, host: HostFacts): Refusal | null {
  return firstBlocker(DISRUPTION_CHECKS, facts, host);
}

/** Why this host's k3s is too old for a membership change; null if it is not. */
export function versionBlocker(facts: Facts, host: HostFacts): Refusal | null {
  return firstBlocker([checkK3sVersion], facts, host);
}

function firstBlocker(checks: readonly HostCheck[], facts: Facts, host: HostFacts): Refusal | null {
  for (const check of checks) {
    const reason = check(facts, host);
    if (reason !== null)
      return { code: reason[0], message: reason[1], hosts: [host.name], remedy: reason[2] ?? MANUAL };
  }
  return null;
}
