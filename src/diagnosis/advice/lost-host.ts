import { holdPlaybook } from '../../fleet/tools/advice.js';
import { LOST_HOSTS, NODE_NAME } from '../../fleet/variables.js';
import {
  type Advice,
  APPLY,
  advise,
  quoteCommands,
  type RemedyAction,
  STATUS,
  withFallback,
} from '../../operations/remedy.js';
import { inputHint } from '../../options.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { isOrWasServer } from '../../state/host-index.js';

// How to give up a machine that does not answer. Only the operator knows whether it returns, so the remedy is always to
// reconnect it, and the text and the fallback are for the other case.

type Fallback = readonly [text: string, ...actions: readonly RemedyAction[]];

export function adviseIfLost(facts: Facts, host: HostFacts): Advice {
  // Without the API, the advice on the outage covers lost servers.
  const [text, ...fallback]: Fallback = facts.members.identity === null ? ['', STATUS] : fallbackFor(facts, host);
  // A move only edits the working tree, and prints what follows. The other commands give the machine up at once.
  const shown = fallback.filter(({ kind }) => kind === 'move');
  return { ...withFallback(advise(text, { kind: 'reconnect', host: host.name }), ...fallback), shown };
}

function fallbackFor(facts: Facts, subject: HostFacts): Fallback {
  const { members } = facts;
  const { host, entry, desiredRole, member, isMember } = subject;
  // An apply removes only a member that is tied to the host, and a deleted host cannot be given a node name.
  const unmatched = members.unmatched.flatMap(({ nodeName }) => nodeName ?? []);
  if (host.nodeName === null && isOrWasServer(entry) && unmatched.length > 0) {
    // The only member that is left over is tied to the host once its Node is no longer Ready.
    const isEarly = unmatched.length === 1 && members.nodes?.get(unmatched[0] ?? '')?.ready === true;
    const wait = isEarly ? ', whose Node is still Ready. If it has just gone down, run this again in a minute' : '';
    const edit = `declare it as an agent, set ${NODE_NAME} to the node name that it had`;
    const [text, ...actions] = byEdit(facts, subject, 'agent', edit);
    return [`It may be the etcd member ${unmatched.join(' or ')}${wait}. ${text}`, ...actions];
  }
  if (desiredRole === 'nobody' || (desiredRole === 'agent' && isMember)) {
    const position = facts.hosts.filter((each) => each.needsMemberRemoval).indexOf(subject);
    const successor = facts.hosts.filter((each) => each.needsJoin)[position];
    return successor !== undefined && canDeclareLost(facts, subject)
      ? byMove(facts, subject, successor.name)
      : byEdit(facts, subject, desiredRole);
  }
  if (desiredRole === 'agent') return byEdit(facts, subject, 'nobody', 'remove it from the inventory');
  const [text, ...actions] = byEdit(facts, subject, 'nobody', 'replace it in the inventory');
  // A move needs another declared server to put first.
  const hasPeers = facts.state.desired.cluster.servers.length > 1;
  if (member === 'voter' && facts.isAdopted && hasPeers) return byReplacement(facts, subject, actions);
  const mayBeSuperseded = members.recoveries.lastReset !== null && member === 'none';
  const ifBack = mayBeSuperseded
    ? ` If it boots again, run ${quoteCommands(APPLY)} at once. ${holdPlaybook(host)}`
    : '';
  return [text + ifBack, ...actions];
}

function byReplacement(facts: Facts, host: HostFacts, withoutSpare: readonly RemedyAction[]): Fallback {
  const { name } = host;
  const replacement = facts.state.observed.replacements?.get(name);
  switch (replacement?.kind) {
    case undefined:
      // A status expects such a server back, and names no replacement.
      if (host.isTakenOut) return [`If ${name} never returns, see docs/drain.md#if-it-never-returns.`, STATUS];
      return [`If ${name} stays off, run ${quoteCommands(STATUS)} to find a replacement.`, STATUS];
    case 'found':
      return byMove(facts, host, replacement.host);
    case 'none':
      return [
        `${replacement.why} If ${name} stays off, see docs/operations.md#without-a-spare-agent.`,
        ...withoutSpare,
      ];
  }
}

function byMove({ state }: Facts, { name, host, desiredRole }: HostFacts, to: string): Fallback {
  const move = { kind: 'move', host: name, to, lost: true } as const;
  const unpin = host.pinned && desiredRole === 'server' ? 'remove its pin from the inventory and ' : '';
  const others = [...(state.observed.replacements?.keys() ?? [])].filter((each) => each !== name);
  const together = others.length === 0 ? '' : `${others.join(', ')} must return, or be replaced in the same edit. `;
  const text = `${together}Only if ${name} stays off, ${unpin}replace it:`;
  return [text, { kind: 'power-off', host: name }, move, APPLY];
}

/** `edit` words the change to `role`, unless the inventory has it already. */
function byEdit(facts: Facts, host: HostFacts, role: 'agent' | 'nobody', edit?: string): Fallback {
  const { name } = host;
  const lost = canDeclareLost(facts, host);
  const isForced = !lost && !(facts.isAdopted && host.isDeclaredLost && host.isMember);
  const apply = isForced ? { ...APPLY, forceUnreachable: true } : APPLY;
  const edits = [edit ?? [], lost ? `add it to ${LOST_HOSTS}` : []].flat().join(', ');
  const run = `run ${quoteCommands(apply)}${isForced ? inputHint('force-unreachable', true) : ''}`;
  return [
    `Only if ${name} is permanently lost, ${edits === '' ? '' : `${edits}, commit that and `}${run}.`,
    { kind: 'power-off', host: name },
    ...(edits === '' ? [] : [{ kind: 'declare', host: name, role, ...(lost && { lost }) } as const]),
    apply,
  ];
}

/** A name counts only in the edit that adds it, and an edit needs a last applied commit to start from. */
function canDeclareLost({ isAdopted, state }: Facts, { name }: HostFacts): boolean {
  return isAdopted && !state.desired.cluster.lostHosts?.includes(name);
}
