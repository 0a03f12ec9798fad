import {
  type Advice,
  APPLY,
  advise,
  quoteCommands,
  type RemedyAction,
  STATUS,
  withFallback,
} from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { quorumOf } from '../../state/members.js';
import { isDisplacedServer } from '../../state/rivals.js';
import { newestSnapshot, type StatusEvidence } from '../../state/status-evidence.js';
import { estimateMembership, findSqliteServers, isObserved, votersToStart } from '../../state/voters.js';
import { listOf } from '../../text/lists.js';
import { declareRole, reconnect } from './actions.js';
import { chooseActionForMissingContainer, readLog, releaseGuards, startService, stopService } from './host-commands.js';
import { adviseLostQuorum, describeHowToReach, hasManagedHost, listVotersWithFault } from './lost-quorum.js';
import { adviseRebuild } from './rebuild.js';

// What the operator should do when no server of the cluster serves the API.
//
// Starting a stopped server loses nothing, whereas rebuilding the control plane can lose the latest writes. Every
// harmless fix is therefore considered before a rebuild. For example, two of three servers are stopped and still have
// their datastores, so the advice is to start them. Had both lost their disks, it would be to recover from the third.

/** Returns null if the rule does not apply. */
type OutageRule = (facts: Facts, evidence: StatusEvidence | undefined) => Advice | null;

/** The first rule that applies gives the advice. Each rule assumes that none of the fixes above it is available. */
const OUTAGE_RULES: readonly OutageRule[] = [
  adviseRecreatingContainers,
  adviseStartingServers,
  adviseFixingSqliteServer,
  adviseFormerServers,
  adviseInspectingServers,
  adviseOrphanedGuards,
];

/**
 * The least destructive way to bring back a cluster whose API does not respond. Only `fleet-role status` passes
 * `evidence`, which has etcd's metrics, the condition of the datastores and the snapshots.
 */
export function adviseOutage(facts: Facts, evidence?: StatusEvidence): Advice {
  for (const rule of OUTAGE_RULES) {
    const advice = rule(facts, evidence);
    if (advice !== null) return advice;
  }
  return adviseLostQuorum(facts, evidence);
}

/** After `docker compose down`, a possible server has no container, and it may not be safe simply to start one. */
function adviseRecreatingContainers(facts: Facts): Advice | null {
  const actions = estimateMembership(facts).possible.flatMap((host) => chooseActionForMissingContainer(host) ?? []);
  const declarations = actions.filter((action) => action.kind === 'declare');
  if (declarations.length > 0) {
    const names = declarations.map(({ host }) => host).join(', ');
    return advise(`Move ${names} back to the servers in the inventory, then run:`, ...declarations, STATUS);
  }
  const creations = actions.filter(({ kind }) => kind !== 'start');
  if (creations.length === 0) return null;
  return advise('Create the missing containers without starting them, to get the next step:', ...creations, STATUS);
}

function adviseStartingServers(facts: Facts, evidence: StatusEvidence | undefined): Advice | null {
  const { expected, possible } = estimateMembership(facts);
  const withoutContainer = possible.filter((host) => chooseActionForMissingContainer(host) !== null);
  const stoppedSqlite = listSqliteServers(facts).filter((host) => !host.isUp('server'));
  const stopped = [...new Set([...withoutContainer, ...listVotersWorthStarting(facts, evidence), ...stoppedSqlite])];
  if (stopped.length === 0) return null;

  const starts = startServers(stopped);
  const unobserved = expected.filter((host) => !isObserved(host) && !stopped.includes(host));
  if (hasManagedHost(facts) || unobserved.length === 0)
    return advise(`Start ${listOf(stopped)} to restore it:`, ...starts);

  // Before adoption, the observed servers may have lost their datastores and bootstrapped a new cluster together. Only
  // the declared servers that were not observed could show that, so the operator should reach those first.
  const text =
    `If you can, first ${describeHowToReach(unobserved)}: no host has recorded which datastore is the cluster's. ` +
    `Otherwise, start ${listOf(stopped)} to restore it:`;
  const reconnects = unobserved.filter((host) => !host.answersSsh).map(reconnect);
  return { text, shown: starts, remedy: { actions: [...reconnects, STATUS], fallback: starts } };
}

/** The stopped voters with an undamaged database. Empty if too few voters are undamaged to form a quorum. */
function listVotersWorthStarting(facts: Facts, evidence: StatusEvidence | undefined): readonly HostFacts[] {
  const { certain, expected } = estimateMembership(facts);
  const damaged = listVotersWithFault('damaged', facts, evidence);
  // After a recovery, the cluster may have fewer members than the inventory has servers.
  const needed = facts.members.recoveries.lastReset === null ? quorumOf(expected.length) : 1;
  if (certain.length - damaged.length < needed) return [];
  return votersToStart(facts).filter((host) => !damaged.includes(host));
}

/** The actions that start these servers. A single apply starts all fenced servers, so it is listed once, at the end. */
export function startServers(hosts: readonly HostFacts[]): readonly RemedyAction[] {
  const starts = hosts.map((host) => chooseActionForMissingContainer(host) ?? startService(host, 'server'));
  const direct = starts.filter((action) => action !== APPLY);
  return starts.includes(APPLY) ? [...direct, APPLY] : direct;
}

/** The server of a SQLite cluster runs but does not respond. It needs no quorum, so its log has the cause. */
function adviseFixingSqliteServer(facts: Facts): Advice | null {
  const servers = listSqliteServers(facts);
  if (servers.length === 0) return null;
  return advise('Fix the error in the k3s log:', ...servers.map(readLog));
}

function listSqliteServers(facts: Facts): readonly HostFacts[] {
  return estimateMembership(facts).datastore === 'sqlite' ? findSqliteServers(facts) : [];
}

/** A server that answers SSH but could not be inspected may be intact, so nothing justifies a rebuild yet. */
function adviseInspectingServers(facts: Facts): Advice | null {
  const uninspected = estimateMembership(facts).expected.filter((host) => host.answersSsh && !isObserved(host));
  if (uninspected.length === 0) return null;
  const cause = `The state of ${listOf(uninspected)} is unknown, and the cluster may be intact.`;
  return advise(`${cause} Fix the error reported there first.`);
}

/**
 * The hosts that hold the only datastores, although they are not among the cluster's known servers. That happens if the
 * inventory is edited before adoption, and a playbook then makes the old servers agents. Empty while the API responds.
 */
export function listFormerServers(facts: Facts): readonly HostFacts[] {
  const { members, hosts } = facts;
  const knownServers = members.isSqlite ? findSqliteServers(facts) : estimateMembership(facts).certain;
  if (members.identity !== null || knownServers.length > 0) return [];
  const displaced = hosts.filter(({ current }) => current !== null && isDisplacedServer(current));
  // k3s never migrates from etcd back to SQLite, so if the cluster has used etcd, no SQLite datastore is its own.
  const onEtcd = displaced.filter((host) => host.hasEtcdDatastore);
  if (onEtcd.length > 0 || members.datastore === 'etcd') return onEtcd;
  return hosts.filter((host) => host.isOnSqlite || displaced.includes(host));
}

/**
 * Advises making the former servers the cluster's servers again; null if there are none. Their datastores may also be
 * left over from another cluster. Only the operator can tell, so the advice is conditional.
 */
export function adviseFormerServers(facts: Facts): Advice | null {
  const former = listFormerServers(facts);
  if (former.length === 0) return null;
  const lead = `No server is known to have a datastore, but one is on ${listOf(former)}. If it is this cluster's,`;
  const newServers = facts.hosts.filter((host) => host.desiredRole === 'server' && !former.includes(host));
  const runningAsAgent = former.filter((host) => host.isUp('agent'));
  const runningAsServer = former.filter((host) => host.isUp('server'));

  const isInventoryRestored = newServers.length === 0 && former.every((host) => host.desiredRole === 'server');
  if (isInventoryRestored && runningAsAgent.length === 0 && runningAsServer.length > 0)
    return advise(`${lead} fix the error in the k3s log:`, ...runningAsServer.map(readLog));

  const actions: RemedyAction[] = [
    { kind: 'manual' },
    ...former.map((host) => declareRole(host, 'server')),
    ...newServers.map((host) => declareRole(host, 'agent')),
    ...runningAsAgent.map((host) => stopService(host, 'agent')),
  ];
  // If the inventory declares no other server, a former server that it already declares only has to be started.
  if (newServers.length === 0)
    actions.push(...startServers(former.filter((host) => host.desiredRole === 'server' && host.runningRole === null)));
  return advise(`${lead} declare the servers as they were when it last ran, and run:`, ...actions, STATUS);
}

/**
 * The hosts whose guards still belong to a cluster of which no datastore is left, as after an uninstall of k3s. Empty
 * unless every possible server was inspected, because any other host could still have a datastore.
 */
export function listHostsWithOrphanedGuards(facts: Facts): readonly HostFacts[] {
  const { hosts, members } = facts;
  const anyApiResponds = members.identity !== null || members.foreignClusters.length > 0;
  if (anyApiResponds) return [];
  const { possible } = estimateMembership(facts);
  if (possible.length === 0 || !possible.every(isObserved) || hosts.some((host) => host.hasServerData)) return [];
  return hosts.filter(({ current, recovery }) => {
    if (current?.managedFiles !== 'own') return false;
    const hasRemovableRoleFile = current.roleFile !== null && !current.keepsRoleFile;
    return current.clusterId !== null || recovery.record !== null || hasRemovableRoleFile;
  });
}

/**
 * Advises on a cluster of which only the guards are left; null for any other. Either the data was lost or k3s was
 * uninstalled on purpose. If a snapshot is known, the printed command restores it. Otherwise it removes the guards.
 */
export function adviseOrphanedGuards(facts: Facts, evidence: StatusEvidence | undefined): Advice | null {
  const guarded = listHostsWithOrphanedGuards(facts);
  if (guarded.length === 0) return null;
  const removals = guarded.map(releaseGuards);
  const cause =
    'No host has a datastore, and the guards keep k3s from bootstrapping a new cluster. ' +
    'If a disk is not mounted, mount it.';
  const ifUninstalled = "If k3s was uninstalled on purpose, remove fleet-role's files";

  if (evidence !== undefined && newestSnapshot(evidence, facts.hosts) !== null) {
    const rebuild = adviseRebuild(facts, evidence);
    const text =
      `${cause} ${ifUninstalled} (docs/stored-formats.md#manual-removal). ` +
      `Otherwise, rebuild the control plane ${rebuild.text}`;
    return withFallback({ ...rebuild, text }, ...removals);
  }
  const firstServer = facts.state.desired.cluster.servers[0] ?? 'HOST';
  const restore = quoteCommands({ kind: 'recover', host: firstServer, snapshot: 'FILE' });
  const text =
    `${cause} To get the cluster back from a snapshot, run ${restore} once k3s is installed. ` +
    `${ifUninstalled} before you run your playbook`;
  if (evidence === undefined) return advise(`${text}. For the commands, run:`, STATUS);
  return advise(`${text}:`, ...removals);
}
