import { byFrontEnd, commandFor } from '#core/messages/option-names.js';
import { type Advice, advise, withFallback } from '#core/operations/advice.js';
import { APPLY, STATUS } from '#core/operations/remedy.js';
import { isBeingTurnedOff } from '#core/state/adoption.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDeferred, isDownWithoutMember } from '#core/state/lost-hosts/absence.js';
import { isDeadVoter } from '#core/state/lost-hosts/dead-voters.js';
import { wasServer } from '#core/state/lost-hosts/deferred-work.js';
import type { Unreachable } from '#core/state/observed/host.js';
import { sentence } from '#core/text/sentences.js';
import { chooseActionForMissingContainer } from '../advice/host-commands.js';
import { declareRole, powerOff, reconnect } from '../advice/manual-actions.js';
import { type Finding, finding, type HostDetector } from '../finding.js';
import { adviseIfLost } from '../lost-hosts/advice.js';

// Conditions that keep fleet-role from observing or changing a host.

/** The cause with its evidence, in whole sentences. */
export function describeUnreachable(name: string, { answersSsh, sshOutput, message, fix }: Unreachable): string {
  if (!answersSsh && sshOutput !== undefined) return `${name} does not answer SSH (${sshOutput}).`;
  if (fix !== undefined) return message.replace(` ${fix}`, '');
  return answersSsh ? sentence(message) : `${name} does not answer SSH. ${sentence(message)}`;
}

/** The fix for a specific error, such as a rejected key. Null for a host that is merely silent, and may be asleep. */
export function connectionFixOf({ name, observation }: HostFacts): string | null {
  if (observation?.kind !== 'unreachable' || observation.fix === undefined) return null;
  const { answersSsh, sshOutput, login, fix } = observation;
  if (!answersSsh && sshOutput !== undefined) return null;
  if (login?.kind !== 'key' && login?.kind !== 'host-key') return fix;
  // A workflow has its own key and its own list of host keys, and `init` extends both.
  const init = `If ${name} is new or was reinstalled, run ${commandFor('init')} in a clone that lists it, which gives the workflow access.`;
  return byFrontEnd({ action: `${init} Otherwise: ${fix}`, cli: fix });
}

/** fleet-role could not observe the host. The fix depends on what the cluster still needs from it. */
export const unreachable: HostDetector = (facts, host) => {
  const { observation, name } = host;
  if (observation?.kind === 'reached') return null;
  const error = sentence(observation?.message ?? `${name} was not contacted`);
  const cause = observation === null ? error : describeUnreachable(name, observation);
  if (wasServer(host) && isDeferred(facts, host) && !isBeingTurnedOff(facts)) return explainFormerServer(host, cause);
  if (host.entry.addressTakenBy !== undefined)
    return { cause: `${name} cannot be contacted. ${error}`, fix: adviseIfLost(facts, host) };
  if (host.answersSsh) return { cause, fix: adviseFixingError(facts, host) };
  if (isLeftOutOfRecovery(facts, host))
    return finding(cause, `Keep ${name} powered off until the recovery has finished.`, powerOff(host));
  // No connection was tried if the inventory's settings are unusable, and the error then says what to correct.
  if (host.host.connectionProblem !== null) return { cause: error, fix: adviseIfLost(facts, host) };
  return { cause, fix: adviseWaking(facts, host) };
};

/** The host's member was removed without it. The cluster needs nothing from it, but it is still set up as a server. */
function explainFormerServer(host: HostFacts, error: string): Finding {
  const { name } = host;
  const cause = host.answersSsh ? `${name} has left etcd. ${error}` : `${name} has left etcd, and does not answer SSH.`;
  const fix = host.answersSsh ? connectionFixOf(host) : null;
  const text =
    (fix === null ? '' : `${fix} `) +
    'If it never returns, remove it from the inventory. If it returns, make it an agent before your playbook runs:';
  return { cause, fix: withFallback(advise(text, reconnect(host), APPLY), declareRole(host, 'nobody'), APPLY) };
}

/** The machine is up, but fleet-role cannot use the connection, as with a changed host key. */
function adviseFixingError(facts: Facts, host: HostFacts): Advice {
  const isNodeDown = host.node?.ready === false;
  if (isNodeDown && awaitsPromotion(facts, host)) return advisePromotion(host, 'is beyond repair', 'fix that error');
  return advise(`${connectionFixOf(host) ?? 'Fix that error.'} Then run this again.`, reconnect(host));
}

/** An unfinished recovery has reset etcd on another host, and this server is not a voter of the new cluster. */
function isLeftOutOfRecovery({ members }: Facts, { name, desiredRole, member }: HostFacts): boolean {
  const [recovery] = members.recoveries.pending;
  return recovery !== undefined && recovery.host !== name && desiredRole === 'server' && member !== 'voter';
}

/** A Mac that does not answer is usually asleep, so waking it comes before the advice for a loss. */
function adviseWaking(facts: Facts, host: HostFacts): Advice {
  if (awaitsPromotion(facts, host)) return advisePromotion(host, 'stays off', 'wake or reconnect it');
  const ifLost = adviseIfLost(facts, host);
  // The address is in doubt only if the cluster does not show the host as down too.
  const address = host.node?.ready === false ? '' : ', or correct its ansible_host or ansible_port';
  const fix = connectionFixOf(host);
  const repair = fix === null ? `Wake or reconnect ${host.name}${address}, then` : `${fix} Then`;
  return { ...ifLost, text: `${repair} run this again. ${ifLost.text}`.trimEnd() };
}

/** The edit makes the host a server, and it has not joined etcd yet. */
function awaitsPromotion({ isAdopted, state }: Facts, { desiredRole, member, entry }: HostFacts): boolean {
  const isEdited = state.desired.base !== null && entry.before?.role !== 'server';
  return isAdopted && isEdited && desiredRole === 'server' && member === 'none';
}

/** Such a host has no member to give up, so reverting the edit is all that its loss would need. */
function advisePromotion(host: HostFacts, loss: string, repair: string): Advice {
  const fix = connectionFixOf(host);
  const ifLost = `The inventory makes ${host.name} a server. If it ${loss}, revert that edit.`;
  const text = fix === null ? `${ifLost} Otherwise, ${repair}, and run:` : `${fix} ${ifLost} Once you can log in, run:`;
  const revert = declareRole(host, host.entry.before?.role ?? 'nobody');
  return withFallback(advise(text, reconnect(host), APPLY), revert, APPLY);
}

export const engineDown: HostDetector = (_facts, { name, host, current }) => {
  if (current?.engine === undefined) return null;
  const { state, product, command, error } = current.engine;
  const productSuffix = product === null || product === 'Docker Engine' ? '' : ` (${product})`;
  const fault = state === 'hung' ? 'is hung: it accepts connections, but does not reply' : 'is stopped';
  const engine = `The Docker engine on ${name}${productSuffix}`;
  // The wait is part of the cause, so that it precedes any advice on restarting several hosts or replacing this one.
  const ifStarting = `${sentence(`${engine} is starting or hung: ${error}`)} First give it two minutes to start.`;
  const cause = error === undefined ? `${engine} ${fault}.` : ifStarting;
  const restart = error === undefined ? 'Restart' : 'If the error lasts, restart';
  const fix = state === 'hung' ? `${restart} Docker there, which also restarts k3s` : 'Start Docker there';
  if (command === null) return finding(cause, `${fix}, then run this again.`);
  return finding(cause, `${fix}:`, { kind: 'start-engine', host: name, role: host.role, command });
};

export const takenDown: HostDetector = (_facts, host) => {
  const start = chooseActionForMissingContainer(host);
  if (start === null) return null;
  const cause = `${host.name} has no k3s container, as after "docker compose down".`;
  if (start.kind === 'declare')
    return finding(cause, "It has a server's datastore. Declare it as a server again, and run:", start, STATUS);
  if (start.kind === 'start') return finding(cause, 'To start it, run:', start);
  return finding(
    cause,
    'Starting k3s there is not safe. To create a stopped container and get the next step, run:',
    start,
    STATUS,
  );
};

function explainFailedInspection({ name, current }: HostFacts, why: string): Finding {
  const cause = sentence(`${name} could not be inspected: ${why}`);
  // An obstacle includes its own fix.
  if (current?.obstacle != null && current.obstacle !== why) return finding(cause, current.obstacle);
  if (/permission denied|not permitted/i.test(why))
    return finding(cause, 'Give the SSH user the missing permission, or set ansible_become: true.');
  return finding(cause, 'When that is fixed, run this again.');
}

export const servicesUnknown: HostDetector = (_facts, host) =>
  host.current?.services.kind === 'unknown' ? explainFailedInspection(host, host.current.services.why) : null;

/** No step touches the datastore of an agent that keeps running, so it may remain unknown there. */
export const datastoreUnknown: HostDetector = (_facts, host) => {
  const { unknownState, desiredRole, runningRole } = host;
  if (unknownState === null || (desiredRole === 'agent' && runningRole === 'agent')) return null;
  return explainFailedInspection(host, unknownState);
};

/** The host was inspected, but something keeps fleet-role from changing it, such as a read-only disk. */
export const obstacle: HostDetector = (_facts, { name, current }) =>
  current?.obstacle == null ? null : finding(`${name} cannot be changed.`, current.obstacle);

/** On a node that is down, the obstacle is probably the cause, and it rules out every other repair. */
export const downWithObstacle: HostDetector = (facts, host) =>
  (facts.isAdopted && isDeadVoter(facts, host)) || isDownWithoutMember(facts, host) ? obstacle(facts, host) : null;
