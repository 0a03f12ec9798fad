import { summarizeFailedVoters } from '../../diagnosis/lost-hosts/failed-voters.js';
import type { Note } from '../../operations/refusal.js';
import { APPLY, quoteCommands, STATUS } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { isAddedAgent, isGivenUp, listServersLeftDown } from '../../state/lost-hosts/absence.js';
import { namesOf } from '../../text/lists.js';

/** What the names that an edit adds to `fleet_role_lost_hosts` mean for its plan. `facts` precedes the steps. */
export function lostHostNotes(facts: Facts): readonly Note[] {
  // If the fleet branch has withdrawn the declaration, or could not be checked for that, these notes may not hold.
  if (facts.state.intent.withdrawal !== undefined) return [];
  return facts.hosts.flatMap((host) => {
    const message = host.isDeclaredLost ? describeLoss(facts, host) : null;
    return message === null ? [] : { code: 'lost-host', message, hosts: [host.name] };
  });
}

function describeLoss(facts: Facts, host: HostFacts): string | null {
  const { name } = host;
  if (host.isMember && isGivenUp(facts, host)) {
    const order = `${name} is declared lost, so it leaves etcd without a drain, before its replacement joins.`;
    return host.answersSsh ? order : `${order} If it is off, keep it off until the apply has finished.`;
  }
  if (facts.state.observed.isLive) {
    const isBack = host.isHealthyVoter && host.current?.obstacle === null;
    return isBack ? `${name} is declared lost, but is back, so it leaves etcd as usual.` : null;
  }
  // An offline plan leaves a lost server out of its assumed members only if the remaining ones are no majority.
  if (host.entry.before?.role === 'server') {
    return `${name} is one of too many lost servers for etcd to have quorum. This plan assumes that you have recovered the cluster: run ${quoteCommands(STATUS)} first.`;
  }
  return `${name} is declared lost. If it is still an etcd member, the apply removes it without a drain.`;
}

/**
 * An apply that only adds agents may leave a dead server down. This warns of such servers, and offers to replace each
 * with one of the added agents. `facts` is the state at the end.
 */
export function skippedServerNotes(facts: Facts): readonly Note[] {
  const leftDown = listServersLeftDown(facts);
  const warning = leftDown.length === 0 ? null : summarizeFailedVoters(facts);
  if (warning === null) return [];
  const rollout = facts.hosts.some((host) => host.pendingActivation !== null) ? ' The rollout has to wait.' : '';
  const notes: Note[] = [{ code: 'unreachable', message: warning.text + rollout, hosts: namesOf(leftDown) }];

  const addedAgents = facts.hosts.filter((host) => isAddedAgent(host) && host.isInService);
  const replaceable = leftDown.filter((host) => !host.isTakenOut);
  for (const [index, server] of replaceable.entries()) {
    const agent = addedAgents[index];
    if (agent !== undefined) notes.push(offerMove(server.name, agent.name));
  }
  return notes;
}

function offerMove(host: string, to: string): Note {
  const move = { kind: 'move', host, to, lost: true } as const;
  return {
    code: 'replace-server',
    message: `${host} is still down after this apply. If it is permanently lost, keep it off and run ${quoteCommands(move)}.`,
    hosts: [host, to],
    remedy: { actions: [{ kind: 'reconnect', host }, APPLY], fallback: [{ kind: 'power-off', host }, move, APPLY] },
  };
}
