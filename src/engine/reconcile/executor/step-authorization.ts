// Step authorization: the last check before a step that could take a server out of the cluster. It asks whether the
// inventory or the operator's command calls for that step on that machine. No option overrides it.
//
// The planner has already answered this question, and the duplication is deliberate. This check reads the inventory and
// the raw observations, and imports nothing from the planner, so that one mistake cannot fool both. All that it takes
// from the planner is the step, its `Target` and, in a rollback, the hosts to roll back (`intent.rollsBack`).
//
// For example, the agent n4 is a clone of the server n3 and has the same hostname. If the planner took n4 for the node
// n3, it would remove the etcd member of n3 as a step of n4. This check finds that another host reports that node name,
// and ends the run.
//
// There are four checks: `checkStop`, `checkNodeDeletion`, `checkMemberRemoval` and `checkDatastoreMove`.

import { waitFor } from '#adapters/os/wait.js';
import type { Host } from '#core/fleet/fleet.js';
import { commandFor } from '#core/messages/option-names.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import { type Action, type Step, stopsIdleService } from '#core/operations/step.js';
import { stopsService } from '#core/operations/step-properties.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import type { DesiredHost } from '#core/state/desired.js';
import type { Member, NodeObservation, ServerObservation } from '#core/state/observed/cluster.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import type { Clients } from '../clients.js';

/** The Node and the cluster that the planner has aimed the step at. */
export interface Target {
  /** The node name that the planner has found for the step's host. Null if it has found none. */
  readonly node: string | null;
  /**
   * The servers that answer for the cluster that the run manages. The planner leaves out a server that runs another
   * cluster, or whose datastore dates from before a recovery. Empty while the API is down.
   */
  readonly apiServers: readonly Host[];
}

/** All that a check may read. */
interface Evidence extends Target, ClusterState {
  /** The step's host, as the inventory declares it. */
  readonly entry: DesiredHost;
}

/** Why a step must not run, as a clause that follows "because". Null if the step may run. */
type Objection = string | null;

/** The etcd members and the Nodes, as another server has just listed them. */
interface ClusterLists {
  readonly members: readonly Member[];
  readonly nodes: ReadonlyMap<string, NodeObservation>;
}

/** How often the other servers are asked for the `ClusterLists` before the step is rejected. */
const LIST_READS = { attempts: 4, pauseSeconds: 5 };

const REMOVALS: readonly Action[] = ['remove-member', 'delete-node', 'set-datastore-aside', 'purge-keys'];

export function needsAuthorization(step: Step): boolean {
  return REMOVALS.includes(step.action) || takesServerDown(step);
}

function takesServerDown(step: Step): boolean {
  // A fence (the role `nobody`) or an agent's role file stops nothing yet, but keeps the server from starting again.
  if (step.action === 'write-role') return step.role === 'nobody' || step.role === 'agent';
  // Stopping a container in which no k3s runs is harmless.
  if (stopsIdleService(step)) return false;
  return stopsService(step) && 'role' in step && step.role === 'server';
}

/** Checks a step for which `needsAuthorization` is true. */
export async function authorizeStep(
  step: Step,
  target: Target,
  state: ClusterState,
  clients: Clients,
): Promise<StepResult> {
  const entry = state.desired.hosts.find(({ host }) => host.name === step.host);
  if (entry === undefined) throw new Error(`A step targets ${step.host}, which is not in this cluster.`);
  const evidence = { ...state, ...target, entry };
  const objection = takesServerDown(step) ? checkStop(step, evidence) : await checkRemoval(step, evidence, clients);
  if (objection === null) return OK;
  return failed(
    `The step ${step.action} was not run on ${step.host}, because ${objection}. Run ${commandFor('status')}.`,
  );
}

// Stopping, restarting or fencing a server

function checkStop(step: Step, evidence: Evidence): Objection {
  // Only a working server of the managed cluster is protected.
  const server = findWorkingServer(evidence);
  if (server === null || isOutsideCluster(server, evidence)) return null;
  // A recovery has to stop every server. One that serves the managed cluster's API also needs `allow-rollback`.
  const { recovery } = evidence.intent;
  const servesApi = evidence.apiServers.some(({ name }) => name === step.host);
  if (recovery !== undefined && (recovery.rewinds || !servesApi)) return null;

  if (!isStopRequested(step, evidence))
    return 'it is a healthy server, and neither the inventory nor the command asks to stop it';
  const member = valueOr(server.members, []).find(({ nodeName }) => nodeName === evidence.node);
  return checkNodeOwner(evidence, member?.addresses ?? []);
}

/** Lists every legitimate reason to take a healthy server down. */
function isStopRequested(step: Step, evidence: Evidence): boolean {
  const { entry, desired } = evidence;
  // The inventory demotes or removes the host.
  if (!isDeclaredServer(entry)) return true;
  if (isRejoining(evidence) || isRollingBack(evidence)) return true;
  if (step.action === 'restart-service' || step.action === 'run-command') return isRestartRequested(evidence);
  // A server on SQLite has to stop for its migration to etcd, which a second server requires.
  const needsMigration = isOnSqlite(evidence, entry.host) && desired.hosts.filter(isDeclaredServer).length > 1;
  return step.action === 'stop-service' && needsMigration;
}

function isRestartRequested(evidence: Evidence): boolean {
  const { entry, intent, desired } = evidence;
  // The command is `restart` or `upgrade`. Without a HOST argument, it covers every host.
  if (intent.maintenance !== undefined) return (intent.host ?? entry.host.name) === entry.host.name;
  // Otherwise only a rollout restarts a server: with `--rollout`, or with `fleet_role_rollout` in the inventory.
  if (intent.rollout !== 'declared') return intent.rollout !== 'none';
  return desired.cluster.settings?.rollsOut === true && needsRollout(evidence);
}

/** The server runs without its guards, or with outdated settings. */
function needsRollout(evidence: Evidence): boolean {
  const host = findReachedHost(evidence, evidence.entry);
  if (host === null) return false;
  const lacksGuards = valueOr(host.services, null)?.server.guarded === false;
  const hasStaleSettings = (host.staleSettings ?? []).length > 0;
  return lacksGuards || hasStaleSettings;
}

/**
 * Whether the step's server works, but outside the managed cluster, so that stopping it costs that cluster nothing. The
 * planner must have left it out of `apiServers`, and the observations must show a possible reason for that.
 */
function isOutsideCluster(server: ServerObservation, evidence: Evidence): boolean {
  const { apiServers, entry } = evidence;
  // While the managed cluster does not answer, there is nothing to compare the server with.
  if (apiServers.length === 0) return false;
  if (apiServers.some(({ name }) => name === entry.host.name)) return false;
  return differsInIdentity(server, evidence) || hasRecoveryRecordOnOtherHost(evidence);
}

/**
 * Whether the server's cluster identity (the UID of kube-system) differs from that of every API server, as when it has
 * bootstrapped a second cluster. If it has reported no identity, that also differs from the identity that they report.
 */
function differsInIdentity(server: ServerObservation, { apiServers, observed }: Evidence): boolean {
  const identity = valueOr(server.identity, null);
  return apiServers.every(({ name }) => {
    const other = observed.servers.get(name);
    return other !== undefined && valueOr(other.identity, null) !== identity;
  });
}

/**
 * Whether another current or former server has the file that records a recovery. For example, after `recover n1`, n2
 * may come back with its old datastore. A recovered cluster keeps its identity, so the file on n1 is the only evidence
 * here. This does not test that n2 missed the recovery: for that, it relies on n2's absence from `apiServers`.
 */
function hasRecoveryRecordOnOtherHost(evidence: Evidence): boolean {
  return evidence.desired.hosts.some((other) => {
    const isOrWasServer = other.host.role === 'server' || other.before?.role === 'server';
    return other !== evidence.entry && isOrWasServer && hasRecoveryRecord(findReachedHost(evidence, other));
  });
}

function hasRecoveryRecord(host: ReachedHost | null): boolean {
  const files = host?.recovery;
  return files?.kind === 'known' && files.value.record !== null;
}

// Removing a Node, an etcd member or a datastore

async function checkRemoval(step: Step, evidence: Evidence, clients: Clients): Promise<Objection> {
  const lists = await readClusterLists(evidence, clients);
  if (lists === null) return 'no other server returned the current members and Nodes';
  if (step.action === 'delete-node') return checkNodeDeletion(evidence, lists);
  if (step.action === 'remove-member') return checkMemberRemoval(step.member, evidence, lists);
  return checkDatastoreMove(evidence, lists);
}

/** Asks the other servers now, because earlier steps of the batch may have taken minutes. */
async function readClusterLists(evidence: Evidence, { cluster, sleep }: Clients): Promise<ClusterLists | null> {
  const otherServers = evidence.apiServers.filter(({ name }) => name !== evidence.entry.host.name);
  const read = async (): Promise<ClusterLists | null> => {
    for (const server of otherServers) {
      const { members, nodes } = await cluster.observe(server, ['nodes', 'members']);
      // A server on SQLite has no etcd members to list.
      const areMembersKnown = members.kind === 'known' || isOnSqlite(evidence, server);
      if (nodes.kind === 'known' && areMembersKnown) return { members: valueOr(members, []), nodes: nodes.value };
    }
    return null;
  };
  return waitFor(read, { ...LIST_READS, sleep });
}

/** A Node may be deleted only if its host has been removed from the inventory. */
function checkNodeDeletion(evidence: Evidence, { nodes }: ClusterLists): Objection {
  const { entry, node } = evidence;
  if (!entry.leaving) return 'the inventory still lists that host';
  const address = node === null ? undefined : nodes.get(node)?.address;
  return checkNodeOwner(evidence, address === undefined ? [] : [address]);
}

/** A member may be removed only if the step's host is meant to leave etcd, and the member is that host's own. */
function checkMemberRemoval(memberName: string, evidence: Evidence, { members }: ClusterLists): Objection {
  if (!isRemovalRequested(evidence)) return 'the inventory declares it as a server';

  const member = members.find(({ name }) => name === memberName);
  // The member has left etcd already, so there is nothing to protect.
  if (member === undefined) return null;
  // A member that has never started has no node name. Only its addresses can be checked.
  if (member.nodeName !== null && member.nodeName !== evidence.node)
    return `the member ${member.name} is not that of node ${evidence.node}`;
  return checkNodeOwner(evidence, member.addresses);
}

/** Lists every legitimate reason to remove a host's etcd member. */
function isRemovalRequested(evidence: Evidence): boolean {
  if (!isDeclaredServer(evidence.entry) || isRejoining(evidence)) return true;
  // If the promotion of n4 fails, the rollback removes its learner, although the inventory declares n4 as a server. A
  // rollback keeps the member of a server that works.
  return isRollingBack(evidence) && findWorkingServer(evidence) === null;
}

/** A datastore may be set aside or deleted only if no current member can be running on it. */
function checkDatastoreMove(evidence: Evidence, { members }: ClusterLists): Objection {
  const ownMember = members.find((member) => mayBeOwnMember(evidence, member));
  if (ownMember === undefined) return null;
  return `its datastore may be that of the etcd member ${ownMember.name}`;
}

/** Whether this etcd member may belong to the step's host. */
function mayBeOwnMember(evidence: Evidence, { nodeName, addresses }: Member): boolean {
  if (nodeName === null) return false;
  const reportedName = findReachedHost(evidence, evidence.entry)?.nodeName;
  if (nodeName === evidence.node || nodeName === reportedName) return true;
  if (isNameOfAnyHost(evidence, nodeName)) return false;
  // No host has the member's name, so this host may have had it before its hostname changed. A host keeps its address
  // and its node password through such a change.
  return addresses.includes(evidence.entry.host.address) || hasPasswordOfNode(evidence, nodeName);
}

function isNameOfAnyHost(evidence: Evidence, nodeName: string): boolean {
  return evidence.desired.hosts.some((entry) => {
    const reportedName = findReachedHost(evidence, entry)?.nodeName;
    return (reportedName ?? entry.host.nodeName) === nodeName;
  });
}

/** k3s stores the hash of a password for each node name. Returns whether the step's host has that node's password. */
function hasPasswordOfNode(evidence: Evidence, nodeName: string): boolean {
  const passwords = findReachedHost(evidence, evidence.entry)?.nodePasswords ?? [];
  return evidence.apiServers.some(({ name }) => {
    const nodes = evidence.observed.servers.get(name)?.nodes;
    if (nodes?.kind !== 'known') return false;
    const acceptsPassword = nodes.value.get(nodeName)?.acceptsPassword;
    return acceptsPassword !== undefined && passwords.some(acceptsPassword);
  });
}

// What the checks share

/**
 * Objects if the step's node may really be another host, one that stays in the inventory.
 * @param addresses The addresses that the cluster lists for that node or its etcd member.
 */
function checkNodeOwner(evidence: Evidence, addresses: readonly string[]): Objection {
  const { entry, desired, node } = evidence;
  const matchesOwnHost = entry.host.nodeName === node || hasAnyAddress(entry, addresses) || isNamedAs(entry, node);

  const owner = desired.hosts.find((other) => {
    if (other === entry || other.leaving) return false;
    // Another host that declares or reports the node's name is always a reason to object.
    const nodeNameOfOther = other.host.nodeName ?? findReachedHost(evidence, other)?.nodeName;
    if (node !== null && nodeNameOfOther === node) return true;
    // An address or an inventory name is weaker evidence, which is ignored if the step's own host matches the node.
    if (matchesOwnHost) return false;
    if (hasAnyAddress(other, addresses)) return true;
    // The inventory name says nothing about a host that declares a different node name.
    return other.host.nodeName === null && isNamedAs(other, node);
  });
  if (owner === undefined) return null;
  return `the node ${node} may be ${owner.host.name}`;
}

/** Whether the host's inventory name, with or without its domain, is this node name. */
function isNamedAs({ host }: DesiredHost, node: string | null): boolean {
  const name = host.name.toLowerCase();
  return name === node || name.split('.')[0] === node;
}

/** Whether the inventory gives the host one of these addresses, or did so in the previous commit. */
function hasAnyAddress({ host, before }: DesiredHost, addresses: readonly string[]): boolean {
  return addresses.some((address) => address === host.address || address === before?.address);
}

/** The inventory lists the host as a server. A host that was removed from it is `leaving`, and keeps its old role. */
function isDeclaredServer({ host, leaving }: DesiredHost): boolean {
  return host.role === 'server' && !leaving;
}

/** The command is `rejoin` for the step's host. It replaces that server's member with a new one. */
function isRejoining({ intent, entry }: Evidence): boolean {
  return COMMANDS[intent.mode].run === 'rejoin' && intent.host === entry.host.name;
}

/** The run is rolling back a role change of the step's host. */
function isRollingBack({ intent, entry }: Evidence): boolean {
  return intent.rollsBack?.includes(entry.host.name) === true;
}

function isOnSqlite({ observed }: Evidence, { name }: Host): boolean {
  const observation = observed.hosts.get(name);
  return observation?.kind === 'reached' && valueOr(observation.datastore, null) === 'sqlite';
}

/** What the host has reported over SSH. Null if it was not reached. */
function findReachedHost({ observed }: Evidence, { host }: DesiredHost): ReachedHost | null {
  const observation = observed.hosts.get(host.name);
  return observation?.kind === 'reached' ? observation : null;
}

/** The answers of the API on the step's host, if that is a ready server of any cluster. */
function findWorkingServer({ observed, entry }: Evidence): ServerObservation | null {
  const server = observed.servers.get(entry.host.name);
  return server !== undefined && valueOr(server.ready, false) ? server : null;
}
