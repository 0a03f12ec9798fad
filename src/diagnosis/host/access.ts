import { APPLY, advise, STATUS, withFallback } from '../../operations/remedy.js';
import type { HostFacts } from '../../state/host-facts.js';
import { isSleepingAgent, wasServer } from '../../state/sleeping-agents.js';
import { startProject } from '../advice/host-commands.js';
import { adviseIfLost } from '../advice/lost-host.js';
import { type Finding, finding, type HostDetector, sentence } from '../finding.js';

// Conditions that keep fleet-role from observing or changing a host.

export const unreachable: HostDetector = (facts, subject) => {
  const { observation, name, host, desiredRole, member } = subject;
  if (observation?.kind === 'reached') return null;
  const error = sentence(observation?.message ?? `${name} was not contacted`);
  if (subject.answersSsh)
    return finding(error, `${name} is up, so fix that and run this again.`, { kind: 'reconnect', host: name });
  const [recovery] = facts.members.recoveries.pending;
  if (recovery !== undefined && recovery.host !== name && desiredRole === 'server' && member !== 'voter')
    return finding(error, `Keep ${name} powered off until the recovery has finished.`, {
      kind: 'power-off',
      host: name,
    });
  // No connection was tried if the inventory's settings are unusable, and the error then says what to correct.
  if (host.connectionProblem !== null) return { cause: error, fix: adviseIfLost(facts, subject) };
  if (wasServer(subject) && isSleepingAgent(facts, subject)) {
    const text =
      'If it never returns, remove it from the inventory. If it does, make it an agent before your playbook runs:';
    const ifBack = advise(text, { kind: 'reconnect', host: name }, APPLY);
    const fix = withFallback(ifBack, { kind: 'declare', host: name, role: 'nobody' }, APPLY);
    return { cause: `${name} has left etcd, and does not answer SSH.`, fix };
  }
  // A Mac that does not answer is usually asleep, so waking it comes before the SSH error and the advice for a loss.
  const ifLost = adviseIfLost(facts, subject);
  const text = `Wake or reconnect ${name}, then run this again. ${error} ${ifLost.text}`.trimEnd();
  return { cause: `${name} does not answer SSH.`, fix: { ...ifLost, text } };
};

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
