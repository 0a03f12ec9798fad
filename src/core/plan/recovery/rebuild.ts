import { readLog, stopServer } from '#core/diagnosis/advice/host-commands.js';
import { findClusterBlockers } from '#core/diagnosis/views/blockers.js';
import { advise, inlineCommands } from '#core/operations/advice.js';
import { type Refusal, withNewMessage } from '#core/operations/refusal.js';
import { isWritingCommand, MANUAL, quoteCommands, remedyOf, STATUS } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import { trustsForeignCa } from '#core/state/certificates/foreign-ca.js';
import { hasSignOfServer } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { planFileUpdates } from '../apply/file-updates.js';
import { planHost } from '../apply/host-steps.js';
import { type NextSteps, refuseHost, runSteps, step, stop } from '../host-plan.js';
import { hostBlocker, identityBlocker, versionBlocker } from '../rules/host-blockers.js';
import { checkAccess, isWritable } from './access.js';
import { planSuperseded } from './old-servers.js';
import { abandonRecoveryCommand } from './unfinished.js';

// The part of a recovery that follows the reset. Once the survivor responds, it points every host's join URL at a live
// server, rejoins the other servers one at a time, and verifies every node. Role changes in the inventory are left to
// the next apply.
//
// For example, after a reset of n1, the old datastore of n2 is set aside, n2 joins n1 as a new member, and each agent
// is restarted if it has not found n1 by itself.

/** The result is empty when the recovery is complete. */
export function planRebuild(facts: Facts, survivor: HostFacts): NextSteps {
  const { steps, refused } = planStages(facts, survivor);
  return { steps, refused: refused.map((refusal) => offerToEnd(facts, survivor, refusal)) };
}

/**
 * A refusal's fix may be another fleet-role command, which the recovery's markers would keep out. Each refusal
 * therefore says how to end the recovery. At this stage, abandoning it only removes the markers.
 */
function offerToEnd(facts: Facts, survivor: HostFacts, refusal: Refusal): Refusal {
  const exit = [abandonRecoveryCommand(facts, survivor.name), STATUS];
  const actions = refusal.remedy?.actions ?? MANUAL.actions;
  const isFixKeptOut = actions.some((action) => isWritingCommand(action) && action.kind !== 'recover');
  const when = isFixKeptOut ? 'Before that' : 'If that is not possible';
  const message = `${refusal.message} ${when}, end the recovery, which keeps the recovered cluster: ${quoteCommands(...exit)}.`;
  return {
    ...withNewMessage(refusal, message),
    remedy: isFixKeptOut ? remedyOf(...exit) : { actions, fallback: exit },
  };
}

function planStages(facts: Facts, survivor: HostFacts): NextSteps {
  const untrusted = [...checkSingleCluster(facts), ...findClusterBlockers(facts, 'lists')];
  if (untrusted.length > 0) return stop(untrusted);

  const superseded = planSuperseded(facts);
  if (superseded.length > 0) return runSteps(superseded);

  const hosts = facts.hosts.filter(
    (host) => isWritable(host) && host.desiredRole !== 'nobody' && identityBlocker(facts, host) === null,
  );
  const agents = hosts.filter(isRunningOrStoppedAgent);
  const servers = hosts.filter((host) => host.desiredRole === 'server' && !isRunningOrStoppedAgent(host));
  const rejoins = planRejoins(facts, survivor, servers);
  const changes = [...rejoins.steps, ...agents.flatMap((host) => planFileUpdates(facts, host))];
  if (changes.length > 0 || rejoins.refused.length > 0) return { steps: changes, refused: rejoins.refused };

  const verification = [...servers, ...agents].flatMap((host) => planVerification(facts, host));
  return verification.length > 0 ? runSteps(verification) : stop(checkVoters(facts));
}

/** The steps of the first server that has any, and the refusals of the servers that cannot rejoin. */
function planRejoins(facts: Facts, survivor: HostFacts, servers: readonly HostFacts[]): NextSteps {
  const files = servers.flatMap((host) => planFileUpdates(facts, host));
  if (files.length > 0) return runSteps(files);
  const refused = facts.hosts
    .filter((host) => host.current !== null && host.isProvisioned && hasSignOfServer(host))
    .flatMap((host) => checkAccess(facts, host));
  for (const host of servers.toSorted((a, b) => rankForRejoin(a, survivor) - rankForRejoin(b, survivor))) {
    const blocker = hostBlocker(facts, host) ?? (host.isMember ? null : versionBlocker(facts, survivor));
    const next = blocker === null ? planHost(facts, host) : refuseHost(blocker);
    // A snapshot is saved on another host. Steps on different hosts run concurrently, so it gets a round of its own.
    const snapshot = next.steps.find(({ action }) => action === 'snapshot');
    if (snapshot !== undefined) return { steps: [snapshot], refused };
    if (next.steps.length > 0) return { steps: next.steps, refused };
    if (next.refused !== null) refused.push(next.refused);
  }
  return stop(refused);
}

/** A join that has begun blocks all others, so the server that is furthest along goes first. */
function rankForRejoin(host: HostFacts, survivor: HostFacts): number {
  if (host === survivor) return 0;
  if (host.isMember) return 1;
  return host.isUp('server') ? 2 : 3;
}

/** A killed run of this recovery may have stopped the agent. */
function isRunningOrStoppedAgent(host: HostFacts): boolean {
  if (host.runningRole !== null) return host.runningRole === 'agent';
  return host.desiredRole === 'agent' && !host.hasFenceFile && host.service('agent')?.state !== 'absent';
}

/**
 * Waits for the node, and restarts an agent first if it needs that. An agent finds the survivor by itself if it knew
 * that server. But a kubelet registers its Node only when it starts, so an agent without a Ready Node is restarted. So
 * is every agent after a restore: its kubelet would resume its watches at a revision that the cluster has yet to reach
 * again, and would miss the restored pods.
 */
function planVerification(facts: Facts, host: HostFacts): readonly Step[] {
  if (host.did('await-ready')) return [];
  const why = 'Every node must work with the recovered cluster.';
  if (!isRunningOrStoppedAgent(host)) return [step(host, { action: 'await-ready', role: 'server' }, why)];
  const steps: Step[] = [];
  // A snapshot may be from a time when the host was a server, or another machine.
  if (host.node?.hasServerMetadata) steps.push(step(host, { action: 'clean-node', of: 'server' }, why));
  if (host.hasStaleNodePassword) steps.push(step(host, { action: 'reset-node-password' }, why));
  // Only a systemd agent restarts just to load a new join URL, because its pods outlive the restart. A container's do
  // not.
  const loadsJoinUrl = host.runsUnderSystemd && host.did('write-join-url');
  const isWorking = host.node?.ready === true && host.service('agent')?.state === 'running';
  const isRestored = facts.members.recoveries.lastReset?.snapshot != null;
  if (isRestored || loadsJoinUrl || trustsForeignCa(facts, host) || !isWorking) {
    steps.push(step(host, { action: 'stop-service', role: 'agent' }, why));
    steps.push(step(host, { action: 'start-service', role: 'agent' }, why));
  }
  return [...steps, step(host, { action: 'await-ready', role: 'agent' }, why)];
}

/** Refuses if a second cluster responds, or if the only one that responds is not the recovered cluster. */
function checkSingleCluster(facts: Facts): readonly Refusal[] {
  const { members } = facts;
  const isExpected = (members.recoveries.lastReset?.identity ?? members.identity) === members.identity;
  const hosts = isExpected
    ? members.foreignClusters.flatMap((each) => each.hosts)
    : members.apiServers.map(({ name }) => name);
  const message = `A cluster other than the recovered one responds on ${hosts.join(', ')}. Stop k3s there before you run this again:`;
  const stops = hosts.flatMap((name) => facts.host(name) ?? []).map(stopServer);
  return hosts.length === 0 ? [] : [{ code: 'two-identities', hosts, ...inlineCommands(advise(message, ...stops)) }];
}

/** The final check: every member must be a healthy voter. */
function checkVoters(facts: Facts): readonly Refusal[] {
  const { members } = facts;
  const hosts = members.all
    .filter((member) => member.learner || !members.isHealthy(member))
    .map((member) => members.hostOf(member) ?? member.name);
  const logs = facts.hosts.filter(({ name, current }) => hosts.includes(name) && current !== null).map(readLog);
  const message = `The recovered cluster has an unhealthy etcd member on ${hosts.join(', ')}. Before you run this again, check the k3s log there${logs.length > 0 ? ':' : '.'}`;
  if (hosts.length === 0) return [];
  return [{ code: 'unhealthy-voter', hosts, ...inlineCommands(advise(message, ...logs)), retryable: true }];
}
