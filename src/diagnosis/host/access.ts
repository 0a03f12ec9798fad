import { type Advice, APPLY, advise, STATUS, withFallback } from '../../operations/remedy.js';
import { isDeferred } from '../../state/absence.js';
import { isDeadVoter } from '../../state/dead-servers.js';
import { wasServer } from '../../state/deferred-work.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import type { Unreachable } from '../../state/observation.js';
import { sentence } from '../../text/sentences.js';
import { startProject } from '../advice/host-commands.js';
import { adviseIfLost } from '../advice/lost-host.js';
import { type Finding, finding, type HostDetector } from '../finding.js';

// Conditions that keep fleet-role from observing or changing a host.

/** The cause with its evidence, in whole sentences. */
export function describeUnreachable(name: string, { answersSsh, sshOutput, message }: Unreachable): string {
  if (answersSsh) return sentence(message);
  if (sshOutput === undefined) return `${name} does not answer SSH. ${sentence(message)}`;
  return `${name} does not answer SSH (${sshOutput}).`;
}

export const unreachable: HostDetector = (facts, subject) => {
  const { observation, name, host, desiredRole, member } = subject;
  if (observation?.kind === 'reached') return null;
  const error = sentence(observation?.message ?? `${name} was not contacted`);
  if (wasServer(subject) && isDeferred(facts, subject)) {
    const text =
      'If it never returns, remove it from the inventory. If it does, make it an agent before your playbook runs:';
    const ifBack = advise(text, { kind: 'reconnect', host: name }, APPLY);
    const fix = withFallback(ifBack, { kind: 'declare', host: name, role: 'nobody' }, APPLY);
    const cause = subject.answersSsh
      ? `${name} has left etcd. ${error}`
      : `${name} has left etcd, and does not answer SSH.`;
    return { cause, fix };
  }
  if (subject.entry.addressTakenBy !== undefined)
    return { cause: `${name} cannot be contacted. ${error}`, fix: adviseIfLost(facts, subject) };
  const reconnect = { kind: 'reconnect', host: name } as const;
  const isDown = subject.node?.ready === false;
  if (subject.answersSsh && isDown && awaitsPromotion(facts, subject))
    return { cause: error, fix: advisePromotion(subject, 'is beyond repair', 'fix that') };
  if (subject.answersSsh)
    return finding(
      error,
      isDown ? 'Fix that, and run this again.' : `${name} is up, so fix that and run this again.`,
      reconnect,
    );
  const [recovery] = facts.members.recoveries.pending;
  if (recovery !== undefined && recovery.host !== name && desiredRole === 'server' && member !== 'voter')
    return finding(error, `Keep ${name} powered off until the recovery has finished.`, {
      kind: 'power-off',
      host: name,
    });
  // No connection was tried if the inventory's settings are unusable, and the error then says what to correct.
  if (host.connectionProblem !== null) return { cause: error, fix: adviseIfLost(facts, subject) };
  const cause = observation === null ? error : describeUnreachable(name, observation);
  if (awaitsPromotion(facts, subject))
    return { cause, fix: advisePromotion(subject, 'stays off', 'wake or reconnect it') };
  // A Mac that does not answer is usually asleep, so waking it comes before the advice for a loss. The address is in
  // doubt only if the cluster does not show the host as down too.
  const ifLost = adviseIfLost(facts, subject);
  const address = isDown ? '' : ', or correct its ansible_host or ansible_port';
  const text = `Wake or reconnect ${name}${address}, then run this again. ${ifLost.text}`.trimEnd();
  return { cause, fix: { ...ifLost, text } };
};

/** The host has no member to give up, so undoing the edit is all that its loss would need. */
function awaitsPromotion({ isAdopted, state }: Facts, { desiredRole, member, entry }: HostFacts): boolean {
  const isEdited = state.desired.base !== null && entry.before?.role !== 'server';
  return isAdopted && isEdited && desiredRole === 'server' && member === 'none';
}

function advisePromotion({ name, entry }: HostFacts, fate: string, repair: string): Advice {
  const text = `The inventory makes ${name} a server. If it ${fate}, revert that edit. Otherwise, ${repair}, and run:`;
  const revert = { kind: 'declare', host: name, role: entry.before?.role ?? 'nobody' } as const;
  return withFallback(advise(text, { kind: 'reconnect', host: name }, APPLY), revert, APPLY);
}

export const engineDown: HostDetector = (_facts, { name, host, current }) => {
  if (current?.engine === undefined) return null;
  const { state, product, command } = current.engine;
  const engine = `The Docker engine on ${name}${product === null || product === 'Docker Engine' ? '' : ` (${product})`}`;
  const [cause, fix] =
    state === 'hung'
      ? [`${engine} is hung: it accepts connections, but does not reply.`, 'Restart Docker there, and with it k3s']
      : [`${engine} is stopped.`, 'Start Docker there'];
  return command === null
    ? finding(cause, `${fix}, then run this again.`)
    : finding(cause, `${fix}:`, { kind: 'start-engine', host: name, role: host.role, command });
};

export const takenDown: HostDetector = (_facts, host) => {
  const start = startProject(host);
  if (start === null) return null;
  const cause = `${host.name} has no k3s container, as after "docker compose down".`;
  if (start.kind === 'declare')
    return finding(cause, "It has a server's datastore. Declare it as a server again, and run:", start, STATUS);
  return start.kind === 'start'
    ? finding(cause, 'To start it, run:', start)
    : finding(cause, 'It is not safe to start. To create it stopped and get the next step, run:', start, STATUS);
};

function uninspected({ name, current }: HostFacts, why: string): Finding {
  const obstacle = current?.obstacle === why ? null : current?.obstacle;
  const fix = /permission denied|not permitted/i.test(why)
    ? 'Give the SSH user access to it, or set ansible_become: true.'
    : 'When that is fixed, run this again.';
  return finding(sentence(`${name} could not be inspected: ${why}`), obstacle ?? fix);
}

export const servicesUnknown: HostDetector = (_facts, host) =>
  host.current?.services.kind === 'unknown' ? uninspected(host, host.current.services.why) : null;

/** No step touches the datastore of an agent that keeps running, so it may remain unknown there. */
export const datastoreUnknown: HostDetector = (_facts, host) => {
  const { unknownState, desiredRole, runningRole } = host;
  if (unknownState === null || (desiredRole === 'agent' && runningRole === 'agent')) return null;
  return uninspected(host, unknownState);
};

export const obstacle: HostDetector = (_facts, { name, current }) =>
  current?.obstacle == null ? null : finding(`${name} cannot be changed.`, current.obstacle);

/** The obstacle, such as a read-only disk, is then probably why k3s is down, and it rules out every other repair. */
export const downWithObstacle: HostDetector = (facts, host) =>
  facts.isAdopted && isDeadVoter(facts, host) ? obstacle(facts, host) : null;
