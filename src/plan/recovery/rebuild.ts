import { readLog, stopServer } from '../../diagnosis/advice/host-commands.js';
import { clusterBlockersOf } from '../../diagnosis/views/blockers.js';
import { type Refusal, reworded } from '../../operations/refusal.js';
import { advise, inline, isWritingCommand, MANUAL, quoteCommands, remedyOf, STATUS } from '../../operations/remedy.js';
import type { Step } from '../../operations/step.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { trustsForeignCa } from '../../state/trust.js';
import { hasSignOfServer } from '../../state/voters.js';
import { planFileUpdates } from '../file-updates.js';
import { type NextSteps, step } from '../host-plan.js';
import { planHost } from '../host-steps.js';
import { hostBlocker, identityBlocker, versionBlocker } from '../rules/host-blockers.js';
import { checkAccess } from './checks.js';
import { abandonRecoveryCommand, isWritable, planSuperseded } from './superseded.js';

/**
 * Once the survivor responds: repoints every host, rejoins the other servers one at a time, and verifies every node.
 * Role changes in the inventory are left to the next apply. The result is empty when the recovery is complete.
 */
export function planRebuild(facts: Facts, survivor: HostFacts): NextSteps {
  const { steps, refused } = planStages(facts, survivor);
  return { steps, refused: refused.map((refusal) => withExit(facts, survivor, refusal)) };
}

/** The markers keep out every other command that a refusal may ask for. By now, abandoning only removes them. */
function withExit(facts: Facts, survivor: HostFacts, refusal: Refusal): Refusal {
  const exit = [abandonRecoveryCommand(facts, survivor.name), STATUS];
  const actions = refusal.remedy?.actions ?? MANUAL.actions;
  const isKeptOut = actions.some((action) => isWritingCommand(action) && action.kind !== 'recover');
  const message = `${refusal.message} ${isKeptOut ? 'Before that' : 'If that is not possible'}, end the recovery, which keeps the recovered cluster: ${quoteCommands(...exit)}.`;
  return { ...reworded(refusal, message), remedy: isKeptOut ? remedyOf(...exit) : { actions, fallback: exit } };
}

function planStages(facts: Facts, survivor: HostFacts): NextSteps {
  const untrusted = [...checkSingleCluster(facts), ...clusterBlockersOf(facts, 'lists')];
  if (untrusted.length > 0) return { steps: [], refused: untrusted };
  const superseded = planSuperseded(facts);
  if (superseded.length > 0) return { steps: superseded, refused: [] };
  const hosts = facts.hosts.filter(
    (host) => isWritable(host) && host.desiredRole !== 'nobody' && identityBlocker(facts, host) === null,
  );
  const agents = hosts.filter(isAgent);
  const servers = hosts.filter((host) => host.desiredRole === 'server' && !isAgent(host));
  const rejoins = planRejoins(facts, survivor, servers);
  const changes = [...rejoins.steps, ...agents.flatMap((host) => planFileUpdates(facts, host))];
  if (changes.length + rejoins.refused.length > 0) return { ...rejoins, steps: changes };
  const steps = [...servers, ...agents].flatMap((host) => planVerification(facts, host));
  return { steps, refused: steps.length > 0 ? [] : checkVoters(facts) };
}

function planRejoins(facts: Facts, survivor: HostFacts, servers: readonly HostFacts[]): NextSteps {
  const files = servers.flatMap((host) => planFileUpdates(facts, host));
  if (files.length > 0) return { steps: files, refused: [] };
  // A join that has begun blocks all others.
  const rank = (host: HostFacts): number => (host === survivor ? 0 : host.isMember ? 1 : host.isUp('server') ? 2 : 3);
  const refused = facts.hosts
    .filter((host) => host.current !== null && host.isProvisioned && hasSignOfServer(host))
    .flatMap((host) => checkAccess(facts, host));
  for (const host of servers.toSorted((a, b) => rank(a) - rank(b))) {
    const blocker = hostBlocker(facts, host) ?? (host.isMember ? null : versionBlocker(facts, survivor));
    const next = blocker === null ? planHost(facts, host) : { steps: [], refused: blocker };
    const snapshot = next.steps.find(({ action }) => action === 'snapshot');
    if (next.steps.length > 0) return { steps: snapshot === undefined ? next.steps : [snapshot], refused };
    if (next.refused !== null) refused.push(next.refused);
  }
  return { steps: [], refused };
}

/** Includes an agent that was stopped, perhaps by a killed run of this recovery. */
function isAgent(host: HostFacts): boolean {
  if (host.runningRole !== null) return host.runningRole === 'agent';
  return host.desiredRole === 'agent' && !host.hasFenceFile && host.service('agent')?.state !== 'absent';
}

/** An agent finds the survivor by itself if it knew that server. A kubelet registers its Node only when it starts. */
function planVerification(facts: Facts, host: HostFacts): readonly Step[] {
  if (host.did('await-ready')) return [];
  const why = 'Every node must work with the recovered cluster.';
  if (!isAgent(host)) return [step(host, { action: 'await-ready', role: 'server' }, why)];
  const steps: Step[] = [];
  // A snapshot may be from a time when the host was a server, or another machine.
  if (host.node?.hasServerMetadata) steps.push(step(host, { action: 'clean-node', of: 'server' }, why));
  if (host.hasOtherNodePassword) steps.push(step(host, { action: 'reset-node-password' }, why));
  // Pods outlive the restart of a unit, but not that of a container.
  const loadsJoinUrl = host.runsUnderSystemd && host.did('write-join-url');
  if (loadsJoinUrl || trustsForeignCa(facts, host) || !host.node?.ready || host.service('agent')?.state !== 'running') {
    steps.push(step(host, { action: 'stop-service', role: 'agent' }, why));
    steps.push(step(host, { action: 'start-service', role: 'agent' }, why));
  }
  return [...steps, step(host, { action: 'await-ready', role: 'agent' }, why)];
}

function checkSingleCluster(facts: Facts): readonly Refusal[] {
  const { members } = facts;
  const isExpected = (members.recoveries.lastReset?.identity ?? members.identity) === members.identity;
  const hosts = isExpected
    ? members.foreignClusters.flatMap((each) => each.hosts)
    : members.apiServers.map(({ name }) => name);
  const message = `A cluster other than the recovered one responds on ${hosts.join(', ')}. Stop k3s there before you run this again:`;
  const stops = hosts.flatMap((name) => facts.host(name) ?? []).map(stopServer);
  return hosts.length === 0 ? [] : [{ code: 'two-identities', hosts, ...inline(advise(message, ...stops)) }];
}

function checkVoters(facts: Facts): readonly Refusal[] {
  const { members } = facts;
  const hosts = members.all
    .filter((member) => member.learner || !members.isHealthy(member))
    .map((member) => members.hostOf(member) ?? member.name);
  const logs = facts.hosts.filter(({ name, current }) => hosts.includes(name) && current !== null).map(readLog);
  const message = `The recovered cluster has an unhealthy etcd member on ${hosts.join(', ')}. Before you run this again, check the k3s log there${logs.length > 0 ? ':' : '.'}`;
  return hosts.length === 0
    ? []
    : [{ code: 'unhealthy-voter', hosts, ...inline(advise(message, ...logs)), retryable: true }];
}
