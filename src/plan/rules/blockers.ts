import { keepsNodeName } from '../../fleet/diff/compare-clusters.js';
import { withArticle } from '../../fleet/fleet.js';
import type { Facts, HostFacts } from '../facts.js';
import { valueOr } from '../observation.js';
import type { Refusal, RefusalCode } from '../refusal.js';
import { checkHeadscale, checkSwaps } from './collection.js';
import { FORCE_HINT } from './membership.js';
import { checkPolicies } from './policy.js';
import { checkClusterLists, checkKubectl, checkSplitServers } from './unknown-state.js';

// What speaks against acting at all: on a whole cluster, or on one host. Rules about members are in `safety.ts`.

/** Why nothing is done in this cluster; empty where nothing speaks against it. */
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
  const refuse = (code: RefusalCode, message: string, who = hosts.map(({ name }) => name)): readonly Refusal[] => [
    { code, message, hosts: who },
  ];
  const rejoins = intent.mode === 'rejoin' ? intent.host : null;
  const strays = members.foreignClusters.filter((side) => side.hosts.some((name) => name !== rejoins));
  if (strays.length > 0 || (members.identity === null && members.foreignClusters.length > 0)) {
    const by = members.foreignClusters.map((side) => side.hosts.join(' and ')).join('; ');
    const message =
      members.identity === null
        ? `Two clusters answer under the name ${cluster.name} (${by}), and nothing says which one is the fleet. Stop k3s on the servers of the wrong one, then run this again.`
        : `${by} ${by.includes(' and ') ? 'serve' : 'serves'} another cluster than the rest of ${cluster.name}. Give each of them a fresh start with mode: rejoin and its name.`;
    return refuse(
      'two-identities',
      message,
      strays.flatMap((side) => side.hosts),
    );
  }
  if (members.identity === null) return nobodyAnswers(facts, refuse);
  const { record } = members;
  const follows = ['none', 'same', 'forward'].includes(intent.relation);
  if (!follows && !intent.allowRollback) {
    const last =
      record === null ? null : `${record.commit.slice(0, 12)} of ${record.repository}, which was applied last`;
    const message =
      last === null
        ? `${cluster.name} does not tell which commit was applied last (ConfigMap kube-system/fleet-role). Run this again; where it stays so, set allow-rollback: true for one run.`
        : intent.relation === 'behind'
          ? `This commit is older than ${last}: it would bring back what was changed since. Revert in a new commit, or set allow-rollback: true for this run.`
          : `This commit does not come after ${last}: it would undo what nobody sees here. Apply from there, or set allow-rollback: true for this run to go on from here.`;
    return refuse('rollback', message);
  }
  return checkClusterLists(facts);
}

function nobodyAnswers(
  facts: Facts,
  refuse: (code: RefusalCode, message: string) => readonly Refusal[],
): readonly Refusal[] {
  const { hosts, state } = facts;
  const { cluster } = state.desired;
  // Why nobody answers may be a key that no host takes: whoever could not be asked is no lost server.
  const unobserved = hosts.filter((host) => host.observation !== null && host.service('server') === null);
  const unreached = unobserved.flatMap((host) => hostBlocker(facts, host) ?? []);
  const servers = hosts.filter((host) => (host.entry.before ?? host.host).role === 'server' || host.isUp('server'));
  // Quorum is reported as lost only if a server's API was queried, or every server was observed.
  const isUnproven = state.observed.servers.size === 0 && servers.some((host) => unobserved.includes(host));
  if (isUnproven && unreached.length > 0) return unreached;
  const withData = hosts.filter((host) => host.hasDatastore).map(({ name }) => name);
  const isNew = hosts.every((host) => host.current !== null && !host.isProvisioned);
  // The fleet's own provisioning begins a cluster, never fleet-role.
  if (isNew) return [];
  const [silent] = [...state.observed.servers.values()].flatMap(({ identity }) =>
    identity.kind === 'unknown' ? [identity.why] : [],
  );
  const says = silent === undefined ? '' : ` (${silent})`;
  const message = `No server of ${cluster.name} answers with a majority${says}, so that nothing can be changed. Start the servers that still have their data${withData.length === 0 ? '' : ` (${withData.join(', ')})`}: more than half of them bring the cluster back. Only when more than half are gone for good: on one that is left run k3s server --cluster-reset, start it, then rejoin each other one with mode: rejoin.`;
  const retryable = hosts.some((host) => host.did('start-service')) && ({ retryable: true } as const);
  return [...unreached, ...refuse('no-majority', message).map((each) => ({ ...each, ...retryable }))];
}

/** Why this host is left alone; null where it does not apply. */
type HostStop = (facts: Facts, host: HostFacts) => readonly [RefusalCode, string] | null;

/** It cannot be looked at, so it is never assumed to have what it should. */
const isOutOfReach: HostStop = ({ state }, { observation, member, desiredRole, name, isMember, node }) => {
  if (observation?.kind !== 'unreachable') return null;
  // Who left, is no member and does not run any more is done with, and a lost member may be taken out by force.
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

/** Its services do not answer, or cannot be changed. */
const cannotBeChanged: HostStop = (_facts, { current, name }) => {
  if (current === null) return null;
  if (current.services.kind === 'unknown') {
    return ['obstacle', `It is not known what runs on ${name}: ${current.services.why.replace(/\.$/, '')}.`];
  }
  return current.obstacle === null ? null : ['obstacle', `${name} cannot be changed: ${current.obstacle}`];
};

/** Only an agent that keeps running can be managed without knowing its datastore. */
const hasUnknownDatastore: HostStop = (_facts, { name, unknownState, desiredRole, runningRole }) => {
  if (unknownState === null || (desiredRole === 'agent' && runningRole === 'agent')) return null;
  return [
    'unknown-state',
    `The k3s data directory on ${name} could not be inspected: ${unknownState}. Fix that, then run this again.`,
  ];
};

/** Without its node name, a host cannot be matched with its Node or its etcd member. */
const hasUnknownNodeName: HostStop = (_facts, { name, host, isProvisioned }) => {
  if (host.nodeName !== null || !isProvisioned) return null;
  return [
    'unknown-node',
    `The node name of ${name} cannot be determined from its k3s configuration. Set github_runner_cluster_node_name for it.`,
  ];
};

/** k3s knows a node by its name: a machine cannot get another one while it is a node. */
const changesItsName: HostStop = (_facts, { host, entry: { before, leaving, movedAcross } }) => {
  if (movedAcross !== null) {
    return [
      'renamed',
      leaving
        ? `${host.name} goes to ${movedAcross} in the same edit. Remove it here, let that apply, then add it there.`
        : `${host.name} comes from ${movedAcross} in the same edit. Remove it there, let that apply, then add it here.`,
    ];
  }
  if (before === null || keepsNodeName(before, host)) return null;
  return [
    'renamed',
    `The node ${before.nodeName ?? before.name} would be called ${host.nodeName ?? host.name}. Remove ${before.name}, let that apply, then add ${host.name}; or keep the name with github_runner_cluster_node_name.`,
  ];
};

/** The machine that answers is another node than the inventory says: a step would hit the wrong one. */
const isSomebodyElse: HostStop = ({ hosts, members }, { host, current, name, node, isMember, desiredRole }) => {
  if (current === null) return null;
  const [said, declared] = [current.nodeName, host.nodeName];
  if (said !== null && declared !== null && said !== declared && members.nodes?.has(said)) {
    return [
      'unknown-node',
      `${name} is the node ${declared} by the inventory, and the machine that answers is ${said}. Correct its ansible_host, or its github_runner_cluster_node_name.`,
    ];
  }
  const instances = Object.values(valueOr(current.services, {})).flatMap(({ instance, state }) =>
    state === 'running' ? instance : [],
  );
  const twin = hosts.find((other) => {
    if (other.host === host || other.current === null || other.current.services.kind === 'unknown') return false;
    return Object.values(other.current.services.value).some(
      ({ instance }) => instance !== '' && instances.includes(instance),
    );
  });
  if (twin !== undefined) {
    return [
      'unknown-node',
      `${name} and ${twin.name} are one machine. Correct ansible_host for the wrong one, or remove it.`,
    ];
  }
  const runs = Object.values(valueOr(current.services, {})).some(({ state }) => state === 'running');
  if (!runs || node !== null || isMember || members.nodes === null || desiredRole === 'nobody') return null;
  const names = [...members.nodes.keys()].slice(0, 20).join(', ');
  return [
    'unknown-node',
    `k3s runs on ${name}, and the cluster knows no node ${declared ?? 'of it'}; it has ${names}. Set github_runner_cluster_node_name for it; one that has just started registers within a minute.`,
  ];
};

/** A run that sits on a node would cut itself off when it stops that node. */
const carriesThisRun: HostStop = ({ state }, { host, name }) =>
  state.intent.runsOn !== null && state.intent.runsOn === host.nodeName
    ? [
        'runs-on-node',
        `The runner of this workflow sits on ${name}, which would be stopped. Run it on a GitHub-hosted runner, or on a machine that stays.`,
      ]
    : null;

/** Before the first complete apply nothing moves: it is declared first, and applied once, what is. */
const isNotAdopted: HostStop = (facts, host) => {
  if (facts.isAdopted || facts.state.intent.mode === 'rejoin' || !host.isProvisioned) return null;
  const runs = host.runningRole;
  if (runs === host.desiredRole || (runs === null && host.desiredRole !== 'server')) return null;
  const is = runs === null ? 'does not run' : `is ${withArticle(runs)}`;
  const way = runs === null ? 'Start it' : `Declare ${host.name} ${withArticle(runs)} until that is done`;
  return [
    'adoption',
    `${host.name} ${is}, and the first apply changes no roles: it takes the fleet over as it runs. ${way}.`,
  ];
};

/** One server on SQLite cannot hand its data to another, unless both are servers for a while. */
const hasTheOnlyCopy: HostStop = ({ hosts }, host) => {
  const owner = hosts.find((each) => each.isOnSqlite && each.isUp('server'));
  if (owner === undefined || owner.desiredRole === 'server' || (host !== owner && host.desiredRole !== 'server'))
    return null;
  const out = `First let the cluster grow: declare three servers, ${owner.name} among them, and apply; then take ${owner.name} out.`;
  return [
    'sqlite-moves',
    `${owner.name} has the only copy of the cluster, in a file (SQLite) that no other server can take over. ${out}`,
  ];
};

/** It is counted as a server and has lost what it served from. */
const lostItsData: HostStop = (_facts, host) => {
  if (host.desiredRole !== 'server' || !host.isMember || host.needsRejoin || host.current === null) return null;
  if (host.hasDatastore || host.isHealthyVoter || host.did('start-service')) return null;
  if (host.isUp('server') && host.member !== 'voter') return null;
  return [
    'needs-rejoin',
    `${host.name} is counted as a server, and its data is ${host.hasServerData ? 'that of a removed one' : 'gone'}. Give it a fresh start with mode: rejoin and host: ${host.name}.`,
  ];
};

/** Older releases lose track of members that go and come. */
const isTooOld: HostStop = (_facts, { node, name }) => {
  const [, major = '0', minor = '0'] = /^v?(\d+)\.(\d+)/.exec(node?.version ?? 'v1.30') ?? [];
  if (Number(major) > 1 || Number(minor) >= 30) return null;
  return ['old-k3s', `${name} runs k3s ${node?.version}, and servers are moved from 1.30 on. Upgrade it first.`];
};

const ANY_STOPS: readonly HostStop[] = [
  isOutOfReach,
  cannotBeChanged,
  changesItsName,
  isSomebodyElse,
  hasUnknownDatastore,
  hasUnknownNodeName,
  isNotAdopted,
  hasTheOnlyCopy,
  lostItsData,
];
const CHANGE_STOPS: readonly HostStop[] = [carriesThisRun, isTooOld];

/** Why nothing is done on this host; null where nothing speaks against it. */
export function hostBlocker(facts: Facts, host: HostFacts): Refusal | null {
  return firstStop(ANY_STOPS, facts, host);
}

/** Why this host cannot be observed or written to; null if it can. */
export function accessBlocker(facts: Facts, host: HostFacts): Refusal | null {
  return firstStop([isOutOfReach, cannotBeChanged], facts, host);
}

/** Why this host may not change its role, or stop for another reason; null when it may. */
export function disruptionBlocker(facts: Facts, host: HostFacts): Refusal | null {
  return firstStop(CHANGE_STOPS, facts, host);
}

function firstStop(stops: readonly HostStop[], facts: Facts, host: HostFacts): Refusal | null {
  for (const stop of stops) {
    const reason = stop(facts, host);
    if (reason !== null) return { code: reason[0], message: reason[1], hosts: [host.name] };
  }
  return null;
}
