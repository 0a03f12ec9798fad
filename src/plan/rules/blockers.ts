import { keepsNodeName } from '../../fleet/diff/compare-clusters.js';
import { withArticle } from '../../fleet/fleet.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { valueOr } from '../observation.js';
import type { Refusal, RefusalCode } from '../refusal.js';
import { checkHeadscale, checkSwaps } from './collection.js';
import { FORCE_HINT } from './membership.js';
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
  if (!observed.observed) return [];
  const refuse = (code: RefusalCode, message: string, affected = hosts.map(({ name }) => name)): readonly Refusal[] => [
    { code, message, hosts: affected },
  ];
  const rejoins = intent.mode === 'rejoin' ? intent.host : null;
  const foreign = members.foreignClusters.filter((partition) => partition.hosts.some((name) => name !== rejoins));
  if (foreign.length > 0 || (members.identity === null && members.foreignClusters.length > 0)) {
    const foreignHosts = members.foreignClusters.map((partition) => partition.hosts.join(' and ')).join('; ');
    const message =
      members.identity === null
        ? `fleet-role cannot determine which cluster is ${cluster.name}, because its servers disagree on the cluster identity or members (${foreignHosts}). Stop k3s on the servers of the wrong cluster, then run this again.`
        : `${foreignHosts} ${foreignHosts.includes(' and ') ? 'belong' : 'belongs'} to a different cluster than the rest of ${cluster.name}. Run mode: rejoin for each affected host.`;
    return refuse(
      'two-identities',
      message,
      foreign.flatMap((partition) => partition.hosts),
    );
  }
  if (members.identity === null) return explainUnavailableApi(facts, refuse);
  const { record } = members;
  const follows = ['none', 'same', 'forward'].includes(intent.relation);
  if (!follows && !intent.allowRollback) {
    const last =
      record === null ? null : `the last applied commit (${record.commit.slice(0, 12)} of ${record.repository})`;
    const message =
      last === null
        ? `The last applied commit of ${cluster.name} could not be read from the ConfigMap kube-system/fleet-role. Run this again. If the error persists, set allow-rollback: true for one run.`
        : intent.relation === 'behind'
          ? `This commit is older than ${last}, so applying it would undo later changes. Revert them in a new commit, or set allow-rollback: true for this run.`
          : `This commit is not known to descend from ${last}, so applying it could undo changes that its history lacks. Apply a descendant of that commit, or set allow-rollback: true for this run.`;
    return refuse('rollback', message);
  }
  return checkClusterLists(facts);
}

function explainUnavailableApi(
  facts: Facts,
  refuse: (code: RefusalCode, message: string) => readonly Refusal[],
): readonly Refusal[] {
  const { hosts, state } = facts;
  const { cluster } = state.desired;
  // A server that could not be observed may be healthy. For example, every host may have rejected the SSH key.
  const unobserved = hosts.filter((host) => host.observation !== null && host.service('server') === null);
  const unreached = unobserved.flatMap((host) => hostBlocker(facts, host) ?? []);
  const servers = hosts.filter((host) => (host.entry.before ?? host.host).role === 'server' || host.isUp('server'));
  // Quorum is reported as lost only if a server's API was queried, or every server was observed.
  const isUnproven = state.observed.servers.size === 0 && servers.some((host) => unobserved.includes(host));
  if (isUnproven && unreached.length > 0) return unreached;
  const withData = hosts.filter((host) => host.hasDatastore && !host.isSuperseded).map(({ name }) => name);
  const isNew = hosts.every((host) => host.current !== null && !host.isProvisioned);
  // The provisioning tool bootstraps a new cluster; fleet-role never does.
  if (isNew) return [];
  const [apiError] = [...state.observed.servers.values()].flatMap(({ identity }) =>
    identity.kind === 'unknown' ? [identity.why] : [],
  );
  const detail = apiError === undefined ? '' : ` (${apiError})`;
  const message = `No server of ${cluster.name} responds with etcd quorum${detail}, so nothing can be changed. To restore quorum, bring back a majority of the servers; fleet-role status shows which are missing. Only if a majority is permanently lost, run fleet-role recover ${withData[0] ?? 'HOST --snapshot FILE'}.`;
  const retryable = hosts.some((host) => host.did('start-service')) && ({ retryable: true } as const);
  return [...unreached, ...refuse('no-majority', message).map((each) => ({ ...each, ...retryable }))];
}

/** Returns the code and message of a blocker, or null if the check passes. */
type HostCheck = (facts: Facts, host: HostFacts) => readonly [RefusalCode, string] | null;

/** An unreachable host is never assumed to match the inventory. */
const checkReachable: HostCheck = ({ state }, { observation, member, desiredRole, name, isMember, node }) => {
  if (observation?.kind !== 'unreachable') return null;
  // A removed host that is down and has no etcd member needs no connection. Neither does a forced removal.
  if (desiredRole === 'nobody' && member === 'none' && (!node?.ready || state.intent.forceUnreachable)) return null;
  if (isMember && state.intent.forceUnreachable && (desiredRole !== 'server' || state.intent.host === name))
    return null;
  return [
    'unreachable',
    isMember && desiredRole !== 'server'
      ? `${observation.message.replace(/\.?$/, '.')} ${FORCE_HINT}`
      : observation.message,
  ];
};

const checkServices: HostCheck = (_facts, { current, name }) => {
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
  const declared = host.nodeName;
  const runs = Object.values(valueOr(current.services, {})).some(({ state }) => state === 'running');
  if (!runs || node !== null || isMember || members.nodes === null || desiredRole === 'nobody') return null;
  const names = [...members.nodes.keys()].slice(0, 20).join(', ');
  return [
    'unknown-node',
    `k3s is running on ${name}, but the cluster has no Node ${declared === null ? 'for it' : `named ${declared}`}. The Nodes are ${names}. If k3s has just started, wait a minute for it to register. Otherwise set github_runner_cluster_node_name for the host.`,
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

/** Roles cannot change until an inventory that matches the running cluster has been applied once. */
const checkAdoption: HostCheck = (facts, host) => {
  // A recovery has installed the guards, and the lost servers must be replaced next.
  const isRepair = facts.state.intent.mode === 'rejoin' || facts.members.recoveries.record !== null;
  if (facts.isAdopted || isRepair || !host.isProvisioned) return null;
  const runs = host.runningRole;
  if (runs === host.desiredRole || (runs === null && host.desiredRole !== 'server')) return null;
  const status = runs === null ? 'is not running k3s' : `runs as ${withArticle(runs)}`;
  const fix =
    runs === null
      ? 'Start k3s there, then run this again'
      : `Declare ${host.name} as ${withArticle(runs)} and apply, then make this change in a separate commit`;
  return [
    'adoption',
    `${host.name} ${status}, which differs from the inventory. The first apply only adopts the cluster and cannot change roles. ${fix}.`,
  ];
};

/** A SQLite server can pass its data on only by migrating to etcd and replicating to other servers. */
const checkSqliteMove: HostCheck = ({ sqliteServer: owner }, host) => {
  if (owner === undefined || owner.desiredRole === 'server' || (host !== owner && host.desiredRole !== 'server'))
    return null;
  const fix = `Declare three servers including ${owner.name} and apply, which migrates the cluster to etcd. Then demote or remove ${owner.name}.`;
  return [
    'sqlite-moves',
    `${owner.name} holds the cluster's only datastore in SQLite, which cannot be moved to another server. ${fix} An offline plan assumes SQLite for a single server; if it runs etcd, set github_runner_cluster_datastore: etcd.`,
  ];
};

const checkDatastoreLost: HostCheck = (_facts, host) => {
  if (host.desiredRole !== 'server' || !host.isMember || host.needsRejoin || host.current === null) return null;
  if (host.hasDatastore || host.isHealthyVoter || host.did('start-service')) return null;
  if (host.isUp('server') && host.member !== 'voter') return null;
  return [
    'needs-rejoin',
    `${host.name} is an etcd member, but its datastore is ${host.hasServerData ? 'stale' : 'missing'}. Run fleet-role with mode: rejoin and host: ${host.name}.`,
  ];
};

/** Older k3s releases do not reliably track members that leave and rejoin. */
const checkK3sVersion: HostCheck = (_facts, { node, name }) => {
  const [, major = '0', minor = '0'] = /^v?(\d+)\.(\d+)/.exec(node?.version ?? 'v1.30') ?? [];
  if (Number(major) > 1 || Number(minor) >= 30) return null;
  return ['old-k3s', `${name} runs k3s ${node?.version}, but role changes require 1.30 or later. Upgrade k3s first.`];
};

const HOST_CHECKS: readonly HostCheck[] = [
  checkReachable,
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

function firstBlocker(checks: readonly HostCheck[], facts: Facts, host: HostFacts): Refusal | null {
  for (const check of checks) {
    const reason = check(facts, host);
    if (reason !== null) return { code: reason[0], message: reason[1], hosts: [host.name] };
  }
  return null;
}
