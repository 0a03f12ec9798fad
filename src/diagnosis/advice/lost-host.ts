import { holdPlaybook } from '../../fleet/tools/advice.js';
import { LOST_HOSTS, NODE_NAME } from '../../fleet/variables.js';
import {
  type Advice,
  APPLY,
  advise,
  hasCommands,
  inline,
  quoteCommands,
  type RemedyAction,
  STATUS,
  withFallback,
} from '../../operations/remedy.js';
import { inputHint } from '../../options.js';
import { isDeadVoter } from '../../state/dead-servers.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { isOrWasServer } from '../../state/host-index.js';
import type { Finding, HostDetector } from '../finding.js';

// How to give up a machine that is down. Only the operator knows whether it returns, so the remedy is always to
// reconnect or repair it, and the text and the fallback are for the other case.

type Fallback = readonly [text: string, ...actions: readonly RemedyAction[]];

export function adviseIfLost(facts: Facts, host: HostFacts): Advice {
  // Without the API, the advice on the outage covers lost servers.
  const [text, ...fallback]: Fallback = facts.members.identity === null ? ['', STATUS] : fallbackFor(facts, host);
  // A move only edits the working tree, and prints what follows. The other commands give the machine up at once.
  const shown = fallback.filter(({ kind }) => kind === 'move');
  return { ...withFallback(advise(text, { kind: 'reconnect', host: host.name }), ...fallback), shown };
}

/** Adds the way to replace a dead server that still answers SSH to the fix of its fault. */
export function orReplace(detector: HostDetector): HostDetector {
  return (facts, host) => {
    const found = detector(facts, host);
    if (found === null || !host.answersSsh || !isDeadVoter(facts, host) || host.isDeclaredLost) return found;
    if (!facts.isAdopted) return orPowerOff(facts, host, found);
    // A server that is taken out is expected to be down, and one that was not checked has no replacement to name.
    if (host.desiredRole === 'server' && !facts.state.observed.replacements?.has(host.name)) return found;
    const [ifDead, ...actions] =
      host.desiredRole === 'server' ? byReplacement(facts, host) : byDeclaration(facts, host);
    const fallback = actions.filter(({ kind }) => kind !== 'power-off');
    const replace = { ...advise(ifDead), shown: fallback.filter(({ kind }) => kind === 'move') };
    const { fix } = found;
    const remedy = { ...fix.remedy, ...(fallback.length > 0 && { fallback }) };
    // Only one command can follow the text, and a repair is the likelier one.
    if (!hasCommands(fix))
      return { ...found, fix: { ...fix, text: `${fix.text} ${ifDead}`, shown: replace.shown, remedy } };
    const text = `${inline(replace).message} Otherwise, ${fix.text.charAt(0).toLowerCase()}${fix.text.slice(1)}`;
    return { ...found, fix: { ...fix, text, remedy } };
  };
}

/** Before the adoption, no guard is known to hold the server, so it can be given up only once it is off. */
function orPowerOff({ ties }: Facts, { name, current }: HostFacts, found: Finding): Finding {
  if (current === null || ties.conflicts.has(name)) return found;
  const text = `If ${name} is beyond repair, power it off and run this again. ${found.fix.text}`;
  return { ...found, fix: withFallback({ ...found.fix, text }, { kind: 'power-off', host: name }, STATUS) };
}

/** Continues "if HOST". */
function fateOf({ ties }: Facts, { name, answersSsh }: HostFacts): string {
  if (ties.conflicts.has(name)) return 'is dead and another machine has its address';
  return answersSsh ? 'is beyond repair' : 'stays off';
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
  if (desiredRole === 'nobody' || (desiredRole === 'agent' && isMember)) return byDeclaration(facts, subject);
  if (desiredRole === 'agent') return byEdit(facts, subject, 'nobody', 'remove it from the inventory');
  const [text, ...actions] = byEdit(facts, subject, 'nobody', 'replace it in the inventory');
  // A move needs another declared server to put first.
  const hasPeers = facts.state.desired.cluster.servers.length > 1;
  if (member === 'voter' && facts.isAdopted && hasPeers) return byReplacement(facts, subject);
  const mayBeSuperseded = members.recoveries.lastReset !== null && member === 'none';
  const ifBack = mayBeSuperseded
    ? ` If it boots again, run ${quoteCommands(APPLY)} at once. ${holdPlaybook(host)}`
    : '';
  return [text + ifBack, ...actions];
}

/** The inventory has the host leave already, so only its loss is left to declare. */
function byDeclaration(facts: Facts, host: HostFacts): Fallback {
  const position = facts.hosts.filter((each) => each.needsMemberRemoval).indexOf(host);
  const successor = facts.hosts.filter((each) => each.needsJoin)[position];
  if (successor !== undefined && canDeclareLost(facts, host)) return byMove(facts, host, successor.name);
  return byEdit(facts, host, host.desiredRole === 'nobody' ? 'nobody' : 'agent');
}

function byReplacement(facts: Facts, host: HostFacts): Fallback {
  const { name } = host;
  const replacement = facts.state.observed.replacements?.get(name);
  switch (replacement?.kind) {
    case undefined:
      // A status expects such a server back, and names no replacement.
      if (host.isTakenOut) return [`If ${name} never returns, see docs/drain.md#if-it-never-returns.`, STATUS];
      return [`If ${name} ${fateOf(facts, host)}, run ${quoteCommands(STATUS)} to find a replacement.`, STATUS];
    case 'found':
      return byMove(facts, host, replacement.host);
    case 'none': {
      const [, ...withoutSpare] = byEdit(facts, host, 'nobody', 'replace it in the inventory');
      const text = `${replacement.why} If ${name} ${fateOf(facts, host)}, see docs/operations.md#without-a-spare-agent.`;
      return [text, ...withoutSpare];
    }
  }
}

function byMove(facts: Facts, subject: HostFacts, to: string): Fallback {
  const { name, host, desiredRole } = subject;
  const move = { kind: 'move', host: name, to, lost: true } as const;
  const unpin = host.pinned && desiredRole === 'server' ? 'remove its pin from the inventory and ' : '';
  const others = [...(facts.state.observed.replacements?.keys() ?? [])].filter((each) => each !== name);
  const together = others.length === 0 ? '' : `${others.join(', ')} must return, or be replaced in the same edit. `;
  const text = `${together}Only if ${name} ${fateOf(facts, subject)}, ${unpin}replace it:`;
  return [text, { kind: 'power-off', host: name }, move, APPLY];
}

/** `edit` words the change to `role`, unless the inventory has it already. */
function byEdit(facts: Facts, host: HostFacts, role: 'agent' | 'nobody', edit?: string): Fallback {
  const { name } = host;
  const lost = canDeclareLost(facts, host);
  const isForced = !lost && !(facts.isAdopted && host.isDeclaredLost && host.isMember);
  const apply = isForced ? { ...APPLY, forceUnreachable: true } : APPLY;
  const again = facts.state.desired.cluster.lostHosts?.includes(name) ? ' once more' : '';
  const edits = [edit ?? [], lost ? `add it to ${LOST_HOSTS}${again}` : []].flat().join(', ');
  const run = `run ${quoteCommands(apply)}${isForced ? inputHint('force-unreachable', true) : ''}`;
  return [
    `Only if ${name} is permanently lost, ${edits === '' ? '' : `${edits}, commit that and `}${run}.`,
    { kind: 'power-off', host: name },
    ...(edits === '' ? [] : [{ kind: 'declare', host: name, role, ...(lost && { lost }) } as const]),
    apply,
  ];
}

/** An edit needs a last applied commit to start from. */
function canDeclareLost({ isAdopted }: Facts, host: HostFacts): boolean {
  return isAdopted && !host.isDeclaredLost;
}
