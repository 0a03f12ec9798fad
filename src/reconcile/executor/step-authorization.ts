// Step authorization: the last check before a step that can cost a server. It asks whether the edit or the operator's
// command calls for that step on that machine. No option lifts it.
//
// The planner has already answered this question, and the duplication is deliberate. This check reads the inventory and
// the raw observations, and uses neither the planner nor its facts, so that one mistake cannot fool both.
//
// For example, if the planner took the agent n4 for the node n3, it would remove the member of n3 "from n4". This check
// finds that another host reports that name, and ends the run.
//
// There are four checks: `checkStop`, `checkNodeDeletion`, `checkMemberRemoval` and `checkDatastoreMove`.

import type { Host } from '../../fleet/fleet.js';
import { COMMANDS } from '../../operations/command-properties.js';
import { type Step, stopsIdleService } from '../../operations/step.js';
import { stopsService } from '../../operations/step-properties.js';
import { failed, OK, type StepResult } from '../../operations/step-result.js';
import type { ClusterState } from '../../state/cluster-state.js';
import type { DesiredHost } from '../../state/desired.js';
import type { Member, ServerObservation } from '../../state/observed/cluster.js';
import type { ReachedHost } from '../../state/observed/host.js';
import { valueOr } from '../../state/observed/known.js';
import { waitFor } from '../../system/wait.js';
import type { Clients } from '../clients.js';

/** What the executor is about to use for the step. */
export interface Target {
  /** The node name that the planner has found for the step's host. Null if it has found none. */
  readonly node: string | null;
  /** The servers through which the run changes the cluster. */
  readonly through: readonly Host[];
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
  readonly nodes: ReadonlyMap<string, { readonly address?: string | undefined }>;
}

const LIST_READS = { attempts: 4, pauseSeconds: 5 };

export function needsAuthorization(step: Step): boolean {
  return ['remove-member', 'delete-node', 'set-datastore-aside'].includes(step.action) || takesServerDown(step);
}

function takesServerDown(step: Step): boolean {
  // A fence or an agent's role file stops nothing yet, but keeps the server from starting again.
  if (step.action === 'write-role') return step.role === 'nobody' || step.role === 'agent';
  return stopsService(step) && !stopsIdleService(step) && 'role' in step && step.role === 'server';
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
  return failed(`The step ${step.action} was not run on ${step.host}, because ${objection}. Run "fleet-role status".`);
}

// Stopping, restarting or fencing a server

function checkStop(step: Step, evidence: Evidence): Objection {
  // Only a working server of this cluster is protected, and a recovery has to stop every server.
  const server = findWorkingServer(evidence);
  if (server === null || evidence.intent.recovery !== undefined || isOutsideCluster(server, evidence)) return null;

  if (!isStopRequested(step, evidence))
    return 'it is a healthy server, and neither the inventory nor the command asks to stop it';
  const member = valueOr(server.members, []).find(({ nodeName }) => nodeName === evidence.node);
  return checkNodeIsNotAnotherHost(evidence, member?.addresses ?? []);
}

/** Lists every legitimate reason to take a healthy server down. */
function isStopRequested(step: Step, evidence: Evidence): boolean {
  const { entry, desired } = evidence;
  if (!staysServer(entry) || isRejoining(evidence) || isRollingBack(evidence)) return true;
  if (step.action === 'restart-service' || step.action === 'run-command') return isRestartRequested(evidence);
  // A server on SQLite has to stop for its migration to etcd, which a second server requires.
  const needsMigration = isOnSqlite(evidence, entry.host) && desired.hosts.filter(staysServer).length > 1;
  return step.action === 'stop-service' && needsMigration;
}

function isRestartRequested(evidence: Evidence): boolean {
  const { entry, intent, desired } = evidence;
  // A restart or an upgrade without a HOST argument covers every host.
  if (intent.maintenance !== undefined) return (intent.host ?? entry.host.name) === entry.host.name;
  return intent.rollout || (desired.cluster.settings?.rollsOut === true && needsRollout(evidence));
}

/** The server runs without its guards, or with outdated settings. */
function needsRollout(evidence: Evidence): boolean {
  const host = findReachedHost(evidence, evidence.entry);
  if (host === null) return false;
  return valueOr(host.services, null)?.server.guarded === false || Boolean(host.staleSettings?.length);
}

/** The server runs another cluster, or the one that a recovery on a declared server has replaced. */
function isOutsideCluster(server: ServerObservation, evidence: Evidence): boolean {
  const { through, entry, observed, desired } = evidence;
  if (through.length === 0 || through.some(({ name }) => name === entry.host.name)) return false;

  const identity = valueOr(server.identity, null);
  const hasOtherIdentity = ({ name }: Host): boolean => {
    const other = observed.servers.get(name);
    return other !== undefined && valueOr(other.identity, null) !== identity;
  };
  if (through.every(hasOtherIdentity)) return true;

  // A recovered cluster keeps its identity, so only the record of the recovery tells it from the old one.
  return desired.hosts.some((other) => other !== entry && isRecoveredServer(evidence, other));
}

function isRecoveredServer(evidence: Evidence, entry: DesiredHost): boolean {
  const isOrWasServer = entry.host.role === 'server' || entry.before?.role === 'server';
  const files = findReachedHost(evidence, entry)?.recovery;
  return isOrWasServer && files !== undefined && valueOr(files, null)?.record != null;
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
  const otherServers = evidence.through.filter(({ name }) => name !== evidence.entry.host.name);
  const read = async (): Promise<ClusterLists | null> => {
    for (const server of otherServers) {
      const { members, nodes } = await cluster.observe(server, ['nodes', 'members']);
      if (nodes.kind === 'known' && (members.kind === 'known' || isOnSqlite(evidence, server)))
        return { members: valueOr(members, []), nodes: nodes.value };
    }
    return null;
  };
  return waitFor(read, { ...LIST_READS, sleep });
}

function checkNodeDeletion(evidence: Evidence, { nodes }: ClusterLists): Objection {
  if (!evidence.entry.leaving) return 'the inventory still lists that host';
  const address = nodes.get(evidence.node ?? '')?.address;
  return checkNodeIsNotAnotherHost(evidence, address === undefined ? [] : [address]);
}

function checkMemberRemoval(memberName: string, evidence: Evidence, { members }: ClusterLists): Objection {
  const { entry, node } = evidence;
  const undoesPromotion = isRollingBack(evidence) && findWorkingServer(evidence) === null;
  if (staysServer(entry) && !isRejoining(evidence) && !undoesPromotion) return 'the inventory declares it as a server';

  const member = members.find(({ name }) => name === memberName);
  if (member === undefined) return null;
  if (member.nodeName !== null && member.nodeName !== node)
    return `the member ${member.name} is not that of node ${node}`;
  return checkNodeIsNotAnotherHost(evidence, member.addresses);
}

/** A datastore may be set aside only if no current member can be running on it. */
function checkDatastoreMove(evidence: Evidence, { members }: ClusterLists): Objection {
  const ownNames = [evidence.node, findReachedHost(evidence, evidence.entry)?.nodeName];
  const ownMember = members.find((member) => {
    if (member.nodeName === null) return false;
    if (ownNames.includes(member.nodeName)) return true;
    // If no host has the member's name, this host may have had it before its hostname changed.
    return !isNameOfAnyHost(evidence, member.nodeName) && isSameMachine(evidence, member);
  });
  if (ownMember === undefined) return null;
  return `its datastore may be that of the etcd member ${ownMember.name}`;
}

function isNameOfAnyHost(evidence: Evidence, nodeName: string): boolean {
  return evidence.desired.hosts.some(
    (entry) => (findReachedHost(evidence, entry)?.nodeName ?? entry.host.nodeName) === nodeName,
  );
}

/** A host keeps its address and its node password when its hostname changes. */
function isSameMachine(evidence: Evidence, { addresses, nodeName }: Member): boolean {
  const { entry, observed, through } = evidence;
  if (addresses.includes(entry.host.address)) return true;
  const passwords = findReachedHost(evidence, entry)?.nodePasswords ?? [];
  return through.some(({ name }) => {
    const nodes = observed.servers.get(name)?.nodes;
    const acceptsPassword = nodes && valueOr(nodes, null)?.get(nodeName ?? '')?.acceptsPassword;
    return acceptsPassword !== undefined && passwords.some(acceptsPassword);
  });
}

// What the checks share

/** Objects if the step's node, which the cluster has at `addresses`, may belong to another host that stays. */
function checkNodeIsNotAnotherHost(evidence: Evidence, addresses: readonly string[]): Objection {
  const { entry, desired, node } = evidence;
  const isNamedLikeNode = ({ host }: DesiredHost): boolean =>
    [host.name, host.name.split('.')[0]].some((name) => name?.toLowerCase() === node);
  const hasNodeAddress = ({ host, before }: DesiredHost): boolean =>
    addresses.some((address) => address === host.address || address === before?.address);
  const matchesOwnHost = entry.host.nodeName === node || hasNodeAddress(entry) || isNamedLikeNode(entry);

  const owner = desired.hosts.find((other) => {
    if (other === entry || other.leaving) return false;
    // Another host that declares or reports the node's name is always a reason to object.
    const nodeNameOfOther = other.host.nodeName ?? findReachedHost(evidence, other)?.nodeName;
    if (node !== null && nodeNameOfOther === node) return true;
    // An address or an inventory name is weaker evidence. It counts only if nothing points to the step's own host.
    if (matchesOwnHost) return false;
    return hasNodeAddress(other) || (isNamedLikeNode(other) && other.host.nodeName === null);
  });
  if (owner === undefined) return null;
  return `the node ${node} may be ${owner.host.name}`;
}

function staysServer({ host, leaving }: DesiredHost): boolean {
  return host.role === 'server' && !leaving;
}

function isRejoining({ intent, entry }: Evidence): boolean {
  return COMMANDS[intent.mode].run === 'rejoin' && intent.host === entry.host.name;
}

function isRollingBack({ intent, entry }: Evidence): boolean {
  return intent.rollsBack?.includes(entry.host.name) === true;
}

function isOnSqlite({ observed }: Evidence, { name }: Host): boolean {
  const observation = observed.hosts.get(name);
  return observation?.kind === 'reached' && valueOr(observation.datastore, null) === 'sqlite';
}

function findReachedHost({ observed }: Evidence, { host }: DesiredHost): ReachedHost | null {
  const observation = observed.hosts.get(host.name);
  return observation?.kind === 'reached' ? observation : null;
}

/** The answers of the API on the step's host, if that is a ready server of any cluster. */
function findWorkingServer({ observed, entry }: Evidence): ServerObservation | null {
  const server = observed.servers.get(entry.host.name);
  return server !== undefined && valueOr(server.ready, false) ? server : null;
}
