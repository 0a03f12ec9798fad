import { adviseAgainstPlaybook } from '../../fleet/tools/advice.js';
import { LOST_HOSTS, NODE_NAME } from '../../fleet/variables.js';
import { inputHint } from '../../messages/option-names.js';
import { type Advice, advise, withFallback } from '../../operations/advice.js';
import { APPLY, quoteCommands, type RemedyAction, STATUS } from '../../operations/remedy.js';
import { isOrWasServer } from '../../state/desired.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { powerOff, reconnect } from '../advice/manual-actions.js';

// How the operator gives up a machine that is down, so that the cluster continues without it. Only the operator knows
// whether the machine will return. The remedy is therefore always to reconnect it, and giving it up is the fallback.
//
// For example, the server n3 does not answer SSH, and the agent n4 could take its place. The advice reads "Only if n3
// stays off, replace it:", followed by `fleet-role move n3 n4 --lost`.

/** How to give up one host, in words and as the actions of a remedy's fallback. */
export interface GiveUpAdvice {
  readonly text: string;
  readonly actions: readonly RemedyAction[];
}

export function adviseIfLost(facts: Facts, host: HostFacts): Advice {
  // While the API is down, the advice on the outage covers lost servers.
  const isApiDown = facts.members.identity === null;
  const giveUp = isApiDown ? { text: '', actions: [STATUS] } : chooseHowToGiveUp(facts, host);
  const advice = withFallback(advise(giveUp.text, reconnect(host)), ...giveUp.actions);
  return { ...advice, shown: listSafeToPrint(giveUp) };
}

/**
 * The commands to print below the text. `fleet-role move` only edits the working tree and says what follows, so pasting
 * it does no harm. The other commands would give the machine up at once.
 */
export function listSafeToPrint({ actions }: GiveUpAdvice): readonly RemedyAction[] {
  return actions.filter(({ kind }) => kind === 'move');
}

function chooseHowToGiveUp(facts: Facts, host: HostFacts): GiveUpAdvice {
  // This comes first, because the other ways remove an etcd member only if it is known to be this host's.
  const unidentified = giveUpUnidentifiedServer(facts, host);
  if (unidentified !== null) return unidentified;
  switch (host.desiredRole) {
    case 'nobody':
      return giveUpLeavingHost(facts, host);
    case 'agent':
      if (host.isMember) return giveUpLeavingHost(facts, host);
      return giveUpByEdit(facts, host, 'nobody', 'remove it from the inventory');
    case 'server':
      return giveUpDeclaredServer(facts, host);
  }
}

/**
 * For a server whose node name is unknown, while an etcd member matches no host; null otherwise. The operator has to
 * declare the name. A host that is deleted from the inventory cannot be given one, so it becomes an agent instead.
 */
function giveUpUnidentifiedServer(facts: Facts, host: HostFacts): GiveUpAdvice | null {
  const { members } = facts;
  const candidates = members.unmatched.flatMap(({ nodeName }) => nodeName ?? []);
  if (host.host.nodeName !== null || !isOrWasServer(host.entry) || candidates.length === 0) return null;
  // A single unmatched member is mapped to the host as soon as its Node is no longer Ready, so waiting may be enough.
  const mayBeMappedSoon = candidates.length === 1 && members.nodes?.get(candidates[0] ?? '')?.ready === true;
  const wait = mayBeMappedSoon
    ? ', whose Node is still Ready. If it has just gone down, run this again in a minute'
    : '';
  const edit = `declare it as an agent, set ${NODE_NAME} to the node name that it had`;
  const { text, actions } = giveUpByEdit(facts, host, 'agent', edit);
  return { text: `It may be the etcd member ${candidates.join(' or ')}${wait}. ${text}`, actions };
}

/** The inventory already demotes or removes the host, so the operator only has to declare that it is lost. */
export function giveUpLeavingHost(facts: Facts, host: HostFacts): GiveUpAdvice {
  // The hosts that leave etcd are paired, in order, with those that join it.
  const position = facts.hosts.filter((each) => each.needsMemberRemoval).indexOf(host);
  const successor = facts.hosts.filter((each) => each.needsJoin)[position];
  if (successor !== undefined && canDeclareLost(facts, host)) return giveUpByMove(facts, host, successor.name);
  return giveUpByEdit(facts, host, host.desiredRole === 'nobody' ? 'nobody' : 'agent');
}

function giveUpDeclaredServer(facts: Facts, host: HostFacts): GiveUpAdvice {
  // `fleet-role move` needs another declared server, which it can list first.
  const hasOtherServers = facts.state.desired.cluster.servers.length > 1;
  if (host.member === 'voter' && facts.isAdopted && hasOtherServers) return giveUpByReplacement(facts, host);
  const byEdit = giveUpByEdit(facts, host, 'nobody', 'replace it in the inventory');
  // A server that a recovery has left out may still have its old datastore.
  const mayBeSuperseded = facts.members.recoveries.lastReset !== null && host.member === 'none';
  if (!mayBeSuperseded) return byEdit;
  const ifBack = `If it boots again, run ${quoteCommands(APPLY)} at once. ${adviseAgainstPlaybook(host.host)}`;
  return { text: `${byEdit.text} ${ifBack}`, actions: byEdit.actions };
}

/** Replaces a voter with the agent that was found for it, if this run has looked for one. */
export function giveUpByReplacement(facts: Facts, host: HostFacts): GiveUpAdvice {
  const { name } = host;
  const replacement = facts.state.observed.replacements?.get(name);
  if (replacement?.kind === 'found') return giveUpByMove(facts, host, replacement.host);
  if (replacement?.kind === 'none') {
    const text = `${replacement.why} If ${describeLoss(facts, host)}, see docs/operations.md#without-a-spare-agent.`;
    return { text, actions: giveUpByEdit(facts, host, 'nobody', 'replace it in the inventory').actions };
  }
  // A status would name no replacement for a server that is taken out, because it expects that server back.
  if (host.isTakenOut)
    return { text: `If ${name} never returns, see docs/drain.md#if-it-never-returns.`, actions: [STATUS] };
  const text = `If ${describeLoss(facts, host)}, run ${quoteCommands(STATUS)} to find a replacement.`;
  return { text, actions: [STATUS] };
}

function giveUpByMove(facts: Facts, host: HostFacts, successor: string): GiveUpAdvice {
  const otherDead = [...(facts.state.observed.replacements?.keys() ?? [])].filter((name) => name !== host.name);
  const others = otherDead.length === 0 ? '' : `${otherDead.join(', ')} must return, or be replaced in the same edit. `;
  const unpin = host.host.pinned && host.desiredRole === 'server' ? 'remove its pin from the inventory and ' : '';
  return {
    text: `${others}Only if ${describeLoss(facts, host)}, ${unpin}replace it:`,
    actions: [powerOff(host), { kind: 'move', host: host.name, to: successor, lost: true }, APPLY],
  };
}

/**
 * The operator edits the inventory by hand, and applies it. `roleEdit` is the instruction that gives the host `role`.
 * It is omitted if the inventory has that role already.
 */
function giveUpByEdit(facts: Facts, host: HostFacts, role: 'agent' | 'nobody', roleEdit?: string): GiveUpAdvice {
  const { name } = host;
  const declaresLost = canDeclareLost(facts, host);
  const edits = roleEdit === undefined ? [] : [roleEdit];
  if (declaresLost) {
    // An entry in the list counts only in the edit that adds it.
    const isListed = facts.state.desired.cluster.lostHosts?.includes(name);
    edits.push(`add it to ${LOST_HOSTS}${isListed ? ' once more' : ''}`);
  }

  const isMemberDeclaredLost = facts.isAdopted && host.isDeclaredLost && host.isMember;
  const needsForce = !declaresLost && !isMemberDeclaredLost;
  const apply = needsForce ? { ...APPLY, forceUnreachable: true } : APPLY;
  const run = `run ${quoteCommands(apply)}${needsForce ? inputHint('force-unreachable', true) : ''}`;

  const condition = `Only if ${name} is permanently lost`;
  if (edits.length === 0) return { text: `${condition}, ${run}.`, actions: [powerOff(host), apply] };
  const declaration = { kind: 'declare', host: name, role } as const;
  return {
    text: `${condition}, ${edits.join(', ')}, commit that and ${run}.`,
    actions: [powerOff(host), declaresLost ? { ...declaration, lost: true } : declaration, apply],
  };
}

/** A loss is declared in an edit, which needs a last applied commit as its base. The cluster must thus be adopted. */
function canDeclareLost({ isAdopted }: Facts, host: HostFacts): boolean {
  return isAdopted && !host.isDeclaredLost;
}

/** The condition under which to give the host up, such as `n3 stays off`. */
function describeLoss({ nodeMapping }: Facts, { name, answersSsh }: HostFacts): string {
  if (nodeMapping.conflicts.has(name)) return `${name} is dead and another machine has its address`;
  return answersSsh ? `${name} is beyond repair` : `${name} stays off`;
}
