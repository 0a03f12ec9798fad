import { summarizeFailedVoters } from '../../diagnosis/lost-hosts/failed-voters.js';
import type { Note } from '../../operations/refusal.js';
import { APPLY, quoteCommands } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import { isAddedAgent, listServersLeftDown } from '../../state/lost-hosts/absence.js';
import { namesOf } from '../../text/lists.js';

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
