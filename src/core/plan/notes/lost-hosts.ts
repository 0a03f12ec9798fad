import { summarizeFailedVoters } from '#core/diagnosis/lost-hosts/failed-voters.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { introduceMove } from '#core/operations/advice.js';
import type { Note } from '#core/operations/refusal.js';
import { APPLY, quoteCommands, STATUS } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isAddedAgent, isGivenUp, listServersLeftDown } from '#core/state/lost-hosts/absence.js';
import { namesOf } from '#core/text/lists.js';

// The notes of a plan about hosts that are down. There are two kinds:
//
//   lostHostNotes       The operator has declared a host lost, by adding it to `fleet_role_lost_hosts`.
//   skippedServerNotes  A server is down without such a declaration, and the apply continues without it.

/** Says what the plan does with each host that its commit declares lost. `facts` is the state before the steps. */
export function lostHostNotes(facts: Facts): readonly Note[] {
  // A later commit on the fleet branch may have taken the declaration back. The notes would then be wrong.
  const mayBeWithdrawn = facts.state.intent.withdrawal !== undefined;
  if (mayBeWithdrawn) return [];

  const notes: Note[] = [];
  for (const host of facts.hosts.filter((each) => each.isDeclaredLost)) {
    const message = describeLoss(facts, host);
    if (message !== null) notes.push({ code: 'lost-host', message, hosts: [host.name] });
  }
  return notes;
}

function describeLoss(facts: Facts, host: HostFacts): string | null {
  const { name } = host;
  // A lost host is "given up" once the run has found that it cannot work with the host, and continues without it.
  if (host.isMember && isGivenUp(facts, host)) {
    const replacement = facts.hosts.some((each) => each.needsJoin) ? ', before its replacement joins' : '';
    const order = `${name} is declared lost, so it leaves etcd without a drain${replacement}.`;
    // An adoption has a warning of its own, which asks for more than keeping the machine off for the apply.
    return host.answersSsh || !facts.isAdopted
      ? order
      : `${order} If it is off, keep it off until the apply has finished.`;
  }
  if (facts.state.observed.isLive) {
    // An obstacle is anything that keeps fleet-role from changing the services of a host that it has reached.
    const isBack = host.isHealthyVoter && host.current?.obstacle === null;
    return isBack ? `${name} is declared lost, but is back, so it leaves etcd as usual.` : null;
  }
  // The plan is offline. It assumes that a lost server is still a member, which is the first case above, unless too few
  // servers remain for quorum. So if this host was a server, quorum is lost.
  if (host.entry.before?.role === 'server') {
    return `Too many servers are lost, including ${name}, so etcd has no quorum. This plan assumes that you have recovered the cluster: run ${quoteCommands(STATUS)} first.`;
  }
  return `${name} is declared lost. If it is still an etcd member, the apply removes it without a drain.`;
}

/**
 * An apply that only adds agents may leave a dead server down. This warns of such servers, and offers to replace each
 * with one of the added agents. `facts` is the state after the steps.
 */
export function skippedServerNotes(facts: Facts): readonly Note[] {
  const leftDown = listServersLeftDown(facts);
  if (leftDown.length === 0) return [];
  const warning = summarizeFailedVoters(facts);
  if (warning === null) return [];
  const isRolloutPending = facts.hosts.some((host) => host.pendingActivation !== null);
  const rollout = isRolloutPending ? ' The rollout has to wait.' : '';
  const notes: Note[] = [{ code: 'unreachable', message: warning.text + rollout, hosts: namesOf(leftDown) }];

  const addedAgents = facts.hosts.filter((host) => isAddedAgent(host) && host.isInService);
  // A server that `fleet-role drain` has taken out is down on purpose, and is expected back.
  const replaceable = leftDown.filter((host) => !host.isTakenOut);
  const replaced = namesOf(replaceable.slice(0, addedAgents.length));
  for (const [index, server] of replaceable.entries()) {
    const agent = addedAgents[index];
    if (agent !== undefined) notes.push(offerMove(facts.state.desired.cluster, server.name, agent.name, replaced));
  }
  return notes;
}

/** Suggests the `fleet-role move` that gives the role of the dead server `host` to the agent `to`. */
function offerMove(cluster: Cluster, host: string, to: string, allLost: readonly string[]): Note {
  const move = { kind: 'move', host, to, lost: true } as const;
  return {
    code: 'replace-server',
    message: `${host} is still down after this apply. If it is permanently lost, keep it off and ${introduceMove(cluster, move, 'run', allLost)} ${quoteCommands(move)}.`,
    hosts: [host, to],
    remedy: { actions: [{ kind: 'reconnect', host }, APPLY], fallback: [{ kind: 'power-off', host }, move, APPLY] },
  };
}
