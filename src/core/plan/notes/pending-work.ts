import { connectionFixOf, describeUnreachable } from '#core/diagnosis/host/access.js';
import { findUnmetEndState, isTolerated, refuseUnmet } from '#core/diagnosis/views/end-state.js';
import { manualLink } from '#core/messages/manual.js';
import { commandFor } from '#core/messages/option-names.js';
import { changesHosts } from '#core/operations/command-properties.js';
import type { Note } from '#core/operations/refusal.js';
import { APPLY, FORCED_APPLY, quoteCommands, STATUS } from '#core/operations/remedy.js';
import { requestsRollout } from '#core/operations/rollout.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { findAbsence, isGivenUp } from '#core/state/lost-hosts/absence.js';
import { hasDeferredWork, wasServer } from '#core/state/lost-hosts/deferred-work.js';
import type { Unreachable } from '#core/state/observed/host.js';
import { isNodeOperation, rejoinTarget } from '#core/state/run-kind.js';
import { isHalted, runsOlderVersion, upgradesOnApply } from '#core/state/upgrade/progress.js';
import { headscaleNotes } from './headscale.js';

/** What a run leaves as it is without failing. `facts` is the state at its end. */
export function pendingNotes(facts: Facts): readonly Note[] {
  const { desired, observed, intent } = facts.state;
  const isEnabled = desired.cluster.isEnabled === true && intent.recovery === undefined;
  if (!isEnabled || facts.members.nodes === null) return [];
  if (!observed.isLive)
    return [...headscaleNotes(facts), ...facts.hosts.flatMap((host) => unguardedServerNote(facts, host) ?? [])];
  return [
    ...headscaleNotes(facts),
    ...facts.hosts.flatMap((host) => unguardedServerNote(facts, host) ?? hostNote(facts, host) ?? []),
    ...outdatedGuards(facts),
    ...protectedSecrets(facts),
  ];
}

/** A dead server has left etcd. An adoption could not install its guards, or no rollout has activated them. */
function unguardedServerNote(facts: Facts, host: HostFacts): Note | null {
  const mayLackGuards = facts.isKnownUnadopted || host.mayHostHeadscale;
  if (!mayLackGuards || host.isMember || !wasServer(host) || !isGivenUp(facts, host)) return null;
  if (host.desiredRole !== 'agent') return null;
  const message = `${host.name} ${facts.isKnownUnadopted ? 'has no' : 'may have no active'} guards, so it can start a second cluster if it returns. Keep it off the network until you have disabled k3s from its console: see ${manualLink('docs/reference/adoption.md#a-server-is-already-dead')}.`;
  return { code: 'unreachable', message, hosts: [host.name] };
}

function hostNote(facts: Facts, host: HostFacts): Note | null {
  const absence = findAbsence(facts, host);
  // A host that is taken out, and a server that is left down, have notes of their own.
  if (absence?.reason === 'taken-out' || absence?.treatment === 'left-down') return null;
  const { name, observation } = host;
  const { intent } = facts.state;
  const isSkipped = absence?.treatment === 'deferred';
  // The result of a node operation describes the host that the operator has named. The exception is a server that was
  // lost and demoted while its restart was unfinished.
  const isDescribedByResult = isNodeOperation(intent) && intent.host === name && !(isSkipped && wasServer(host));
  if (isDescribedByResult) return null;

  if (observation?.kind === 'unreachable' && isSkipped) {
    const message = wasServer(host)
      ? describeSkippedFormerServer(host, observation)
      : describeSkippedAgent(facts, host, observation);
    return { code: 'unreachable', message, hosts: [name] };
  }
  const unmet = findUnmetEndState(facts, host);
  if (unmet === null) return unreachedRemovalNote(facts, host);
  if (isTolerated(facts, host, unmet)) {
    if (unmet.row.code !== 'not-ready') return null;
    return { code: 'not-ready', message: refuseUnmet(facts, host, unmet).message, hosts: [name] };
  }
  return rejoinTarget(intent) === null ? pendingChangeNote(facts, host) : outsideRejoinNote(facts, host, unmet.cause);
}

function describeErrorAndFix(host: HostFacts, observation: Unreachable): string {
  return `${describeUnreachable(host.name, observation)} ${connectionFixOf(host) ?? ''}`.trimEnd();
}

function describeSkippedFormerServer(host: HostFacts, observation: Unreachable): string {
  const { name, answersSsh } = host;
  const unfenced =
    observation.inspected?.engine !== undefined && observation.inspected.roleVolume !== undefined
      ? ' It cannot be fenced without Docker, which a watchdog may start within minutes. Its server then idles, because its member is gone.'
      : '';
  const state = answersSsh
    ? `${describeErrorAndFix(host, observation)} ${name} stays set up as a server.${unfenced}`
    : `${name} stays set up as a server while it is away.`;
  const [when, ifNever] = answersSsh
    ? ['Once you have fixed that', 'If it is beyond repair, power it off,']
    : ['When it returns', 'If it never will,'];
  const fix = `${when}, run ${quoteCommands(APPLY)} before your playbook. ${ifNever} delete it from the inventory and apply, so that Kubernetes can replace the pods that are still assigned to it.`;
  return `${state} ${fix}`;
}

/** A host that rejects the login is not away, so waiting for it would not help. */
function describeWhenReachable({ answersSsh }: HostFacts): string {
  return answersSsh ? 'once you have fixed that' : 'when it is back';
}

function describeSkippedAgent(facts: Facts, host: HostFacts, observation: Unreachable): string {
  const when = describeWhenReachable(host);
  const sentences = [describeErrorAndFix(host, observation), 'The agent is skipped.'];
  if (hasDeferredWork(facts, host))
    sentences.push(`Its guards or join URL still have to be updated: run ${quoteCommands(APPLY)} ${when}.`);
  if (runsOlderVersion(host)) {
    const release = `k3s ${host.host.k3sVersion?.text}`;
    const byHand = `It still has to be upgraded to ${release}: run ${commandFor('upgrade')} ${when}.`;
    const isAutomatic = upgradesOnApply(facts) && !isHalted(facts, host.declaredVersion);
    sentences.push(isAutomatic ? `The first apply that reaches it restarts it with ${release}.` : byHand);
  }
  if (requestsRollout(facts.state.intent.rollout)) sentences.push(`Repeat the rollout ${when}.`);
  return sentences.join(' ');
}

/** An unreachable host can meet its end state only by having left the cluster. k3s has yet to be stopped there. */
function unreachedRemovalNote({ state }: Facts, host: HostFacts): Note | null {
  const isForgotten = state.intent.forceUnreachable || host.entry.addressTakenBy;
  if (host.observation?.kind !== 'unreachable' || isForgotten) return null;
  // The note advises a forced apply, which would be refused while a member that matches no host may be this one's.
  if (!host.cannotBeMember) return null;
  const forget = quoteCommands(FORCED_APPLY);
  const message = `The first apply that reaches ${host.name} stops k3s there. If the machine is permanently lost, run ${forget} to forget it.`;
  return { code: 'pending-change', message, hosts: [host.name] };
}

/** For a host that the run should have changed, but could not reach. */
function pendingChangeNote({ state }: Facts, host: HostFacts): Note | null {
  const isPending = host.observation?.kind === 'unreachable' && host.isAffected && !host.isMember;
  if (!changesHosts(state.intent.mode) || !isPending) return null;
  const message = `The change to ${host.name} is pending. Run ${quoteCommands(APPLY)} ${describeWhenReachable(host)}.`;
  return { code: 'pending-change', message, hosts: [host.name], causedBy: host.name };
}

/** A rejoin repairs only its own host, so it merely mentions the problem of another. */
function outsideRejoinNote({ state }: Facts, { name }: HostFacts, cause: string): Note | null {
  const target = state.intent.host;
  if (target === name) return null;
  const message = `${cause} The rejoin of ${target} does not change that. Run ${quoteCommands(STATUS)} afterwards.`;
  return { code: 'pending-change', message, hosts: [name] };
}

function outdatedGuards({ hosts }: Facts): readonly Note[] {
  const names = hosts.filter(({ current }) => current?.hasEarlierGuards).map(({ name }) => name);
  if (names.length === 0) return [];
  const message = `The guards on ${names.join(', ')} are intact, but from an earlier release of fleet-role. The next apply updates them without a restart.`;
  return [{ code: 'guards-outdated', message, hosts: names }];
}

/**
 * The run has corrected the mode of a secret file. That cannot undo the exposure, so the operator must decide on a
 * rotation.
 */
function protectedSecrets({ hosts }: Facts): readonly Note[] {
  const names = hosts.filter((host) => host.did('protect-secrets')).map(({ name }) => name);
  if (names.length === 0) return [];
  const message = `The token or another secret was readable by other users of ${names.join(', ')}. Unless you trust those users and the jobs that ran there, replace the secret. For the token, run "k3s token rotate --new-token NEW" on a server, and put the new token into your inventory and onto every node. Restart k3s on that server, then run ${commandFor('restart')}.`;
  return [{ code: 'readable-secret', message, hosts: names }];
}
