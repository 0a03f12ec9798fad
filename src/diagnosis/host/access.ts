import { holdPlaybook } from '../../fleet/tools/advice.js';
import { NODE_NAME } from '../../fleet/variables.js';
import { type Advice, APPLY, advise, quoteCommands, STATUS, withFallback } from '../../operations/remedy.js';
import { inputHint } from '../../options.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { isOrWasServer } from '../../state/host-index.js';
import { startProject } from '../advice/host-commands.js';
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
  // A Mac that does not answer is usually asleep, so waking it comes before the SSH error and the advice for a loss.
  const ifLost = adviseIfLost(facts, subject);
  const text = `Wake or reconnect ${name}, then run this again. ${error} ${ifLost.text}`.trimEnd();
  return { cause: `${name} does not answer SSH.`, fix: { ...ifLost, text } };
};

/** The remedy is to reconnect the host. Its fallback and the text are for a machine that never returns. */
function adviseIfLost({ members }: Facts, subject: HostFacts): Advice {
  const { name, host, entry, desiredRole, member, isMember } = subject;
  const [reconnect, powerOff] = [
    { kind: 'reconnect', host: name },
    { kind: 'power-off', host: name },
  ] as const;
  // Without the API, the advice on the outage covers lost servers.
  if (members.identity === null) return withFallback(advise('', reconnect), STATUS);
  const forced = { ...APPLY, forceUnreachable: true };
  const run = `run ${quoteCommands(forced)}${inputHint('force-unreachable', true)}.`;
  const ifLost = `Only if ${name} is permanently lost,`;
  // A forced apply removes only a member that is tied to the host, and a deleted host cannot be given a node name.
  const unmatched = members.unmatched.flatMap(({ nodeName }) => nodeName ?? []);
  if (host.nodeName === null && isOrWasServer(entry) && unmatched.length > 0) {
    // The only member that is left over is tied to the host once its Node is no longer Ready.
    const isEarly = unmatched.length === 1 && members.nodes?.get(unmatched[0] ?? '')?.ready === true;
    const wait = isEarly ? ', whose Node is still Ready. If it has just gone down, run this again in a minute' : '';
    const text = `It may be the etcd member ${unmatched.join(' or ')}${wait}. ${ifLost} declare it as an agent, set ${NODE_NAME} to the node name that it had, and ${run}`;
    return withFallback(advise(text, reconnect), powerOff, { kind: 'declare', host: name, role: 'agent' }, forced);
  }
  if (desiredRole === 'nobody' || (desiredRole === 'agent' && isMember))
    return withFallback(advise(`${ifLost} ${run}`, reconnect), powerOff, forced);
  const lost = `${ifLost} ${desiredRole === 'server' ? 'replace it in' : 'remove it from'} the inventory and ${run}`;
  const mayBeSuperseded = members.recoveries.lastReset !== null && desiredRole === 'server' && member === 'none';
  const text = mayBeSuperseded
    ? `${lost} If it boots again, run ${quoteCommands(APPLY)} at once. ${holdPlaybook(host)}`
    : lost;
  return withFallback(advise(text, reconnect), powerOff, { kind: 'declare', host: name, role: 'nobody' }, forced);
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
