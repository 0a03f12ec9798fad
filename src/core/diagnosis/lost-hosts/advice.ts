import { adviseAgainstPlaybook } from '#core/fleet/tools/advice.js';
import { LOST_HOSTS, NODE_NAME, PREFIX } from '#core/fleet/variables.js';
import { manualLink } from '#core/messages/manual.js';
import { type Advice, introduceMove } from '#core/operations/advice.js';
import { APPLY, FORCED_APPLY, quoteCommands, type RemedyAction, STATUS } from '#core/operations/remedy.js';
import { isBeingTurnedOff } from '#core/state/adoption.js';
import { isOrWasServer } from '#core/state/desired.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDeadVoter } from '#core/state/lost-hosts/dead-voters.js';
import { wasServer } from '#core/state/lost-hosts/deferred-work.js';
import { namesOf } from '#core/text/lists.js';
import { declareRole, powerOff, reconnect } from '../advice/manual-actions.js';

// How the operator gives up a machine that is down, so that the cluster continues without it. Only the operator knows
// whether the machine will return. The remedy is therefore always to reconnect it, and giving it up is the fallback.
//
// For example, the server n3 does not answer SSH, and the agent n4 could take its place. The advice reads "Only if n3
// stays off, replace it:", followed by `fleet-role move n3 n4 --lost`.
//
// The operator *declares a host lost* by adding it to `fleet_role_lost_hosts`, by hand or with that command. In this
// file, the role `nobody` means that the host is deleted from the inventory.
//
// The functions here only build advice. The first of these cases that fits the host decides which:
//
//   Any host, while fleet-role is being turned off    Leave it out, with `force-unreachable`.
//   A server whose etcd member cannot be identified   Declare its node name, and declare it a lost agent.
//   The inventory already demotes or removes it       Declare it lost, with `move` if another host takes its place.
//   An agent                                          Delete it from the inventory.
//   A voter of a cluster with other servers           Replace it with an agent, using `move`.
//   A server that a recovery has left out of etcd     The same, if an agent was found for it.
//   Any other server                                  Replace it in the inventory by hand.

/** How to give up one host, in words and as the actions of a remedy's fallback. */
export interface GiveUpAdvice {
  readonly text: string;
  readonly actions: readonly RemedyAction[];
}

/** The advice for a host that is down. Its text covers only the case that the host does not return. */
export function adviseIfLost(facts: Facts, host: HostFacts): Advice {
  const actions = [reconnect(host)];
  // While the API is down, the advice on the outage covers lost servers, so there is nothing to say here.
  if (!facts.members.isApiUp && !isBeingTurnedOff(facts))
    return { text: '', remedy: { actions, fallback: [STATUS] }, shown: [] };

  const giveUp = chooseHowToGiveUp(facts, host);
  return { text: giveUp.text, remedy: { actions, fallback: giveUp.actions }, shown: listSafeToPrint(giveUp) };
}

/**
 * The commands to print below the text. Only `fleet-role move` is printed: it edits the working tree and says what
 * follows, so pasting it does no harm. A pasted apply would give the machine up at once. `fleet-role status` is
 * harmless, but is left out too, because the text names it where it helps.
 */
export function listSafeToPrint({ actions }: GiveUpAdvice): readonly RemedyAction[] {
  return actions.filter(({ kind }) => kind === 'move');
}

function chooseHowToGiveUp(facts: Facts, host: HostFacts): GiveUpAdvice {
  if (isBeingTurnedOff(facts)) return adviseTurningOffWithout(facts, host);
  // The ways below remove an etcd member only if it is known to be this host's.
  const unidentified = adviseOnUnidentifiedServer(facts, host);
  if (unidentified !== null) return unidentified;
  switch (host.desiredRole) {
    case 'nobody':
      return adviseOnLeavingHost(facts, host);
    case 'agent':
      if (host.isMember || isReplacedByEdit(facts, host)) return adviseOnLeavingHost(facts, host);
      return adviseManualEdit(facts, host, 'nobody', 'remove it from the inventory');
    case 'server':
      return adviseOnDeclaredServer(facts, host);
  }
}

export function adviseTurningOffWithout(facts: Facts, host: HostFacts): GiveUpAdvice {
  const text = `Only if ${describeLoss(facts, host)}, turn fleet-role off without it: run ${quoteCommands(FORCED_APPLY)}.`;
  return { text, actions: [FORCED_APPLY] };
}

/**
 * For a server whose node name is unknown, while an etcd member matches no host; null otherwise. The member can be
 * removed only once the operator has declared the server's node name. That needs an entry in the inventory, so the
 * advice is to keep the host as an agent rather than to delete it.
 */
function adviseOnUnidentifiedServer(facts: Facts, host: HostFacts): GiveUpAdvice | null {
  const { members } = facts;
  const candidates = members.unmatched.flatMap(({ nodeName }) => nodeName ?? []);
  if (host.host.nodeName !== null || !isOrWasServer(host.entry) || candidates.length === 0) return null;
  const edit = `declare it as an agent, set ${NODE_NAME} to the node name that it had`;
  const { text, actions } = adviseManualEdit(facts, host, 'agent', edit);
  return { text: `${describePossibleMembers(facts, candidates)} ${text}`, actions };
}

function describePossibleMembers({ members }: Facts, nodeNames: readonly string[]): string {
  const guess = `It may be the etcd member ${nodeNames.join(' or ')}`;
  // A single unmatched member is mapped to the host as soon as its Node is no longer Ready, so waiting may be enough.
  const mayBeMappedSoon = nodeNames.length === 1 && members.nodes?.get(nodeNames[0] ?? '')?.ready === true;
  if (!mayBeMappedSoon) return `${guess}.`;
  return `${guess}, whose Node is still Ready. If it has just gone down, run this again in a minute.`;
}

/** The inventory already demotes or removes the host, so the operator only has to declare that it is lost. */
export function adviseOnLeavingHost(facts: Facts, host: HostFacts): GiveUpAdvice {
  const successor = findSuccessor(facts, host);
  // A restore may have recorded the commit of a move without applying it. `move` would then find nothing to edit.
  const isOnRecord = host.entry.before?.role === 'agent' && facts.state.desired.base?.lostHosts?.includes(host.name);
  if (successor !== undefined && canDeclareLost(facts, host) && !isOnRecord)
    return adviseMove(facts, host, successor.name);
  if (canDeclareLost(facts, host))
    return adviseDeclaringLost(facts, host, host.desiredRole === 'nobody' ? 'nobody' : 'agent');
  const apply = chooseApplyCommand(host);
  return {
    text: `Only if ${host.name} is permanently lost, run ${apply.text}.`,
    actions: [powerOff(host), apply.action],
  };
}

/**
 * The host that takes this server's place. The first host that leaves etcd is replaced by the first that joins it, the
 * second by the second, and so on. Once the successor has joined, only the edit still shows the pair.
 */
function findSuccessor({ hosts }: Facts, host: HostFacts): HostFacts | undefined {
  const joining = hosts.filter((each) => each.needsJoin)[hosts.filter((each) => each.needsMemberRemoval).indexOf(host)];
  const wasDeclaredServer = ({ entry }: HostFacts): boolean => entry.before?.role === 'server';
  const demoted = hosts.filter((each) => wasDeclaredServer(each) && each.desiredRole !== 'server');
  const promoted = hosts.filter((each) => !wasDeclaredServer(each) && each.desiredRole === 'server');
  return joining ?? promoted[demoted.indexOf(host)];
}

/** The host has died during a move, after its member was removed and before it became an agent. */
function isReplacedByEdit(facts: Facts, host: HostFacts): boolean {
  return wasServer(host) && canDeclareLost(facts, host) && findSuccessor(facts, host) !== undefined;
}

function adviseOnDeclaredServer(facts: Facts, host: HostFacts): GiveUpAdvice {
  // `fleet-role move` can replace a lost server only if another server remains to be listed first in the inventory.
  const hasOtherServers = facts.state.desired.cluster.servers.length > 1;
  if (host.member === 'voter' && hasOtherServers) return adviseReplacingVoter(facts, host);
  const replacement = facts.state.observed.replacements?.get(host.name);
  const giveUp =
    replacement?.kind === 'found' && hasOtherServers && canDeclareLost(facts, host)
      ? adviseMove(facts, host, replacement.host)
      : adviseManualEdit(facts, host, 'nobody', 'replace it in the inventory');
  // If the cluster was rebuilt with `fleet-role recover` while this server was down, it may still have its old
  // datastore. An apply fences it before it can serve the old cluster.
  const mayHaveOldDatastore = facts.members.recoveries.lastReset !== null && host.member === 'none';
  if (!mayHaveOldDatastore) return giveUp;
  const ifBack = `If it boots again, run ${quoteCommands(APPLY)} at once. ${adviseAgainstPlaybook(host.host)}`;
  return { text: `${ifBack} ${giveUp.text}`, actions: giveUp.actions };
}

/** Replaces a voter with the agent that was found for it, if this run has looked for one. */
export function adviseReplacingVoter(facts: Facts, host: HostFacts): GiveUpAdvice {
  const { name } = host;
  const replacement = facts.state.observed.replacements?.get(name);
  if (replacement?.kind === 'found') return adviseMove(facts, host, replacement.host);
  if (replacement?.kind === 'none') {
    const text = `${replacement.why} If ${describeLoss(facts, host)}, see ${manualLink('docs/trouble/repair-server.md#without-a-spare-agent')}.`;
    return { text, actions: adviseManualEdit(facts, host, 'nobody', 'replace it in the inventory').actions };
  }
  // This run has not looked for a replacement, so the usual advice is to let `fleet-role status` find one. That command
  // proposes none for a server that `fleet-role drain` has taken out, because such a server is expected to return.
  if (host.isTakenOut)
    return {
      text: `If ${name} never returns, see ${manualLink('docs/guide/reboot-or-restart.md#if-it-never-returns')}.`,
      actions: [STATUS],
    };
  const text = `If ${describeLoss(facts, host)}, run ${quoteCommands(STATUS)} to find a replacement.`;
  return { text, actions: [STATUS] };
}

function adviseMove(facts: Facts, host: HostFacts, successor: string): GiveUpAdvice {
  // `replacements` has an entry for every dead server, whether or not an agent was found for it.
  const deadServers = [...(facts.state.observed.replacements?.keys() ?? [])];
  const otherDead = deadServers.filter((name) => name !== host.name);
  const others = otherDead.length === 0 ? '' : `${otherDead.join(', ')} must return, or be replaced in the same edit. `;
  // The inventory variable `voter_pinned` says that the host must stay a server, which contradicts its replacement.
  const isPinnedServer = host.host.pinned && host.desiredRole === 'server';
  const unpin = isPinnedServer ? `remove its ${PREFIX}voter_pinned from the inventory and ` : '';
  const move = { kind: 'move', host: host.name, to: successor, lost: true } as const;
  const replace = introduceMove(facts.state.desired.cluster, move, 'replace it:', listLostInOneEdit(facts));
  return {
    text: `${others}Only if ${describeLoss(facts, host)}, ${unpin}${replace}`,
    actions: [powerOff(host), move, APPLY],
  };
}

/** The hosts for which the advice is a move. The apply of one such move would be refused for the other hosts. */
function listLostInOneEdit(facts: Facts): readonly string[] {
  const isReplaced = (host: HostFacts): boolean => {
    if (host.desiredRole === 'server') return facts.state.observed.replacements?.get(host.name)?.kind === 'found';
    return (host.current === null || isDeadVoter(facts, host)) && isReplacedByEdit(facts, host);
  };
  return namesOf(facts.hosts.filter(isReplaced));
}

/**
 * The operator edits the inventory by hand, and applies it. `roleEdit` is the instruction that gives the host `role`,
 * such as "remove it from the inventory".
 */
function adviseManualEdit(facts: Facts, host: HostFacts, role: 'agent' | 'nobody', roleEdit: string): GiveUpAdvice {
  // The usual way is to declare the host lost in the same commit that changes its role.
  if (canDeclareLost(facts, host)) return adviseDeclaringLost(facts, host, role, `${roleEdit}, `);
  const apply = chooseApplyCommand(host);
  return {
    text: `Only if ${host.name} is permanently lost, ${roleEdit}, commit that and run ${apply.text}.`,
    actions: [powerOff(host), declareRole(host, role), apply.action],
  };
}

/**
 * Whether the operator can still give the host up by adding it to `fleet_role_lost_hosts`.
 *
 * A run finds a deleted host in the last applied commit. Before adoption there is no such commit, so the host has to
 * stay in the inventory. The list then works only for a voter that is declared as an agent, as it is after a `move`.
 */
function canDeclareLost({ isAdopted }: Facts, host: HostFacts): boolean {
  return (isAdopted || (host.member === 'voter' && host.desiredRole === 'agent')) && !host.isDeclaredLost;
}

/** `otherEdits` precedes the instruction to list the host, and ends with a comma and a space. */
function adviseDeclaringLost(
  { state }: Facts,
  host: HostFacts,
  role: 'agent' | 'nobody',
  otherEdits = '',
): GiveUpAdvice {
  // An edit declares a host lost if the list has its name more often than before. A name that is still there from an
  // earlier outage therefore has to be listed a second time.
  const isListedFromEarlier = state.desired.cluster.lostHosts?.includes(host.name);
  const edits = `${otherEdits}add it to ${LOST_HOSTS}${isListedFromEarlier ? ' once more' : ''}`;
  return {
    text: `Only if ${host.name} is permanently lost, ${edits}, commit that and run ${quoteCommands(APPLY)}.`,
    actions: [powerOff(host), { kind: 'declare', host: host.name, role, lost: true }, APPLY],
  };
}

/** The apply that gives up a host which is declared lost already, or which cannot be declared lost before adoption. */
function chooseApplyCommand(host: HostFacts): { readonly text: string; readonly action: RemedyAction } {
  // A plain apply gives up a member that is declared lost, as soon as the other members hear nothing from it.
  if (host.isDeclaredLost && host.isMember) return { text: quoteCommands(APPLY), action: APPLY };
  return { text: quoteCommands(FORCED_APPLY), action: FORCED_APPLY };
}

/** The condition under which to give the host up, such as `n3 stays off`. */
function describeLoss({ nodeMapping }: Facts, { name, answersSsh }: HostFacts): string {
  if (nodeMapping.conflicts.has(name)) return `${name} is dead and another machine has its address`;
  return answersSsh ? `${name} is beyond repair` : `${name} stays off`;
}
