import type { Host } from '../fleet/fleet.js';
import { COMMANDS } from '../operations/command-properties.js';
import { type Step, stopsIdleService } from '../operations/step.js';
import { stopsService } from '../operations/step-properties.js';
import { failed, OK, type StepResult } from '../operations/step-result.js';
import { type Member, type ReachedHost, type ServerObservation, valueOr } from '../state/observation.js';
import type { ClusterState, DesiredHost } from '../state/state.js';
import { waitFor } from '../wait.js';
import type { Clients } from './observe.js';

// The last check before a step that can cost a server: does the edit or the operator's command call for it on that
// machine? It reads the inventory and the raw observations, and uses neither the planner nor its facts, so that one
// mistake cannot fool both. No option lifts it.
//
// For example, if the planner took the agent n4 for the node n3, it would remove the member of n3 "from n4". This check
// finds that another host reports that name, and ends the run.

/** What the executor is about to use. */
export interface Target {
  readonly node: string | null;
  /** The servers through which the run changes the cluster. */
  readonly through: readonly Host[];
}

interface Subject extends Target, ClusterState {
  readonly entry: DesiredHost;
}

const LIST_READS = { attempts: 4, pauseSeconds: 5 };

export function needsMandate(step: Step): boolean {
  return ['remove-member', 'delete-node', 'set-datastore-aside'].includes(step.action) || takesServerDown(step);
}

/** A fence takes effect at the next start. */
function takesServerDown(step: Step): boolean {
  if (step.action === 'write-role') return step.role === 'nobody' || step.role === 'agent';
  return stopsService(step) && !stopsIdleService(step) && 'role' in step && step.role === 'server';
}

export async function checkMandate(
  step: Step,
  target: Target,
  state: ClusterState,
  clients: Clients,
): Promise<StepResult> {
  const entry = state.desired.hosts.find(({ host }) => host.name === step.host);
  if (entry === undefined) throw new Error(`A step targets ${step.host}, which is not in this cluster.`);
  const subject = { ...state, ...target, entry };
  const objection = takesServerDown(step) ? objectToStop(step, subject) : await objectToRemoval(step, subject, clients);
  if (objection === null) return OK;
  return failed(`The step ${step.action} was not run on ${step.host}, because ${objection}. Run "fleet-role status".`);
}

const staysServer = ({ host, leaving }: DesiredHost): boolean => host.role === 'server' && !leaving;

const isRejoined = ({ intent, entry }: Subject): boolean =>
  COMMANDS[intent.mode].run === 'rejoin' && intent.host === entry.host.name;

function isOnSqlite({ observed }: Subject, { name }: Host): boolean {
  const observation = observed.hosts.get(name);
  return observation?.kind === 'reached' && valueOr(observation.datastore, null) === 'sqlite';
}

function observedOn({ observed }: Subject, { host }: DesiredHost): ReachedHost | null {
  const observation = observed.hosts.get(host.name);
  return observation?.kind === 'reached' ? observation : null;
}

/** The host's own answers, if it is a working server of any cluster. */
function workingServer({ observed, entry }: Subject): ServerObservation | null {
  const server = observed.servers.get(entry.host.name);
  return server !== undefined && valueOr(server.ready, false) ? server : null;
}

function isOutdatedServer(subject: Subject): boolean {
  const host = observedOn(subject, subject.entry);
  return (
    host !== null && (valueOr(host.services, null)?.server.guarded === false || Boolean(host.staleSettings?.length))
  );
}

function objectToStop(step: Step, subject: Subject): string | null {
  const { entry, intent, desired, node } = subject;
  const server = workingServer(subject);
  if (server === null || intent.recovery !== undefined || isOutsideCluster(server, subject)) return null;
  const member = valueOr(server.members, []).find(({ nodeName }) => nodeName === node);
  const { name } = entry.host;
  const restarts = step.action === 'restart-service' || step.action === 'run-command';
  const rollsOut = intent.rollout || (desired.cluster.settings?.rollsOut === true && isOutdatedServer(subject));
  const isRestartRequested = intent.maintenance === undefined ? rollsOut : (intent.host ?? name) === name;
  const migrates =
    isOnSqlite(subject, entry.host) && step.action === 'stop-service' && desired.hosts.filter(staysServer).length > 1;
  const isCalledFor =
    !staysServer(entry) ||
    isRejoined(subject) ||
    intent.rollsBack?.includes(name) ||
    (restarts && isRestartRequested) ||
    migrates;
  if (!isCalledFor) return 'it is a healthy server, and neither the inventory nor the command asks to stop it';
  return objectToName(subject, node, member?.addresses ?? []);
}

/** The server runs another cluster, or the one that a recovery on a declared server has replaced. */
function isOutsideCluster(server: ServerObservation, subject: Subject): boolean {
  const { through, entry, observed, desired } = subject;
  if (through.length === 0 || through.some(({ name }) => name === entry.host.name)) return false;
  const identity = valueOr(server.identity, null);
  if (through.every(({ name }) => valueOr(observed.servers.get(name)?.identity ?? server.identity, null) !== identity))
    return true;
  return desired.hosts.some((other) => {
    const files = observedOn(subject, other)?.recovery;
    const isServer = [other.host.role, other.before?.role].includes('server');
    return other !== entry && isServer && files !== undefined && valueOr(files, null)?.record != null;
  });
}

async function objectToRemoval(step: Step, subject: Subject, clients: Clients): Promise<string | null> {
  const { entry, intent, node } = subject;
  const lists = await readLists(subject, clients);
  if (lists === null) return 'no other server returned the current members and Nodes';
  if (step.action === 'delete-node') {
    if (!entry.leaving) return 'the inventory still lists that host';
    return objectToName(subject, node, [lists.nodes.get(node ?? '')?.address ?? []].flat());
  }
  if (step.action === 'remove-member') {
    const undoesPromotion = intent.rollsBack?.includes(entry.host.name) && workingServer(subject) === null;
    if (staysServer(entry) && !isRejoined(subject) && !undoesPromotion) return 'the inventory declares it as a server';
    const member = lists.members.find(({ name }) => name === step.member);
    if (member === undefined) return null;
    if (member.nodeName !== null && member.nodeName !== node)
      return `the member ${member.name} is not that of node ${node}`;
    return objectToName(subject, node, member.addresses);
  }
  const names = [node, observedOn(subject, entry)?.nodeName];
  const isReported = ({ nodeName }: Member): boolean =>
    subject.desired.hosts.some((other) => (observedOn(subject, other)?.nodeName ?? other.host.nodeName) === nodeName);
  const member = lists.members.find(
    (each) =>
      (each.nodeName !== null && names.includes(each.nodeName)) ||
      (each.nodeName !== null && !isReported(each) && isSameMachine(subject, each)),
  );
  return member === undefined ? null : `its datastore may be that of the etcd member ${member.name}`;
}

/** A host keeps its address and its node password when its hostname changes. */
function isSameMachine(subject: Subject, { addresses, nodeName }: Member): boolean {
  const { entry, observed, through } = subject;
  if (addresses.includes(entry.host.address)) return true;
  const passwords = observedOn(subject, entry)?.nodePasswords ?? [];
  return through.some(({ name }) => {
    const nodes = observed.servers.get(name)?.nodes;
    const accepts = nodes && valueOr(nodes, null)?.get(nodeName ?? '')?.acceptsPassword;
    return accepts !== undefined && passwords.some(accepts);
  });
}

/** Why the node, which the cluster has at these addresses, may be another host that stays. Null if nothing suggests that. */
function objectToName(subject: Subject, node: string | null, addresses: readonly string[]): string | null {
  const { entry, desired } = subject;
  const isCalled = ({ host }: DesiredHost): boolean =>
    [host.name, host.name.split('.')[0]].some((each) => each?.toLowerCase() === node);
  const isAt = ({ host, before }: DesiredHost): boolean =>
    addresses.some((each) => each === host.address || each === before?.address);
  const isDeclared = entry.host.nodeName === node;
  const owner = desired.hosts.find((other) => {
    if (other === entry || other.leaving) return false;
    const reported = observedOn(subject, other)?.nodeName ?? null;
    if (node !== null && (other.host.nodeName ?? reported) === node) return true;
    if (isDeclared || isAt(entry) || isCalled(entry)) return false;
    return isAt(other) || (isCalled(other) && other.host.nodeName === null);
  });
  return owner === undefined ? null : `the node ${node} may be ${owner.host.name}`;
}

interface Lists {
  readonly members: readonly Member[];
  readonly nodes: ReadonlyMap<string, { readonly address?: string | undefined }>;
}

/** Asks the other servers now, because earlier steps of the batch may have taken minutes. */
async function readLists(subject: Subject, { cluster, sleep }: Clients): Promise<Lists | null> {
  const { through, entry } = subject;
  const read = async (): Promise<Lists | null> => {
    for (const server of through.filter(({ name }) => name !== entry.host.name)) {
      const { members, nodes } = await cluster.observe(server, ['nodes', 'members']);
      if (nodes.kind === 'known' && (members.kind === 'known' || isOnSqlite(subject, server)))
        return { members: valueOr(members, []), nodes: nodes.value };
    }
    return null;
  };
  return waitFor(read, { ...LIST_READS, sleep });
}
