import type { Note } from '../operations/refusal.js';
import { APPLY, quoteCommands } from '../operations/remedy.js';
import { isAddedAgent, skippedServers } from '../state/down-servers.js';
import type { Facts } from '../state/facts.js';
import { quorumOf } from '../state/members.js';

/** Names each server that the apply leaves down, and offers an added agent for it. `facts` is the state at the end. */
export function skippedServerNotes(facts: Facts): readonly Note[] {
  const { hosts, members } = facts;
  return skippedServers(facts).map(({ name }, index): Note => {
    const isCritical = members.healthyVoters.length === quorumOf(members.voters.length);
    const cause = `The server ${name} is down${isCritical ? ', and the cluster tolerates no further failure' : ''}.`;
    const waits = hosts.some((host) => host.pendingActivation !== null) ? ' The rollout has to wait.' : '';
    const note = { code: 'unreachable', hosts: [name] } as const;
    const actions = [{ kind: 'reconnect', host: name }, APPLY] as const;
    const replacement = hosts.filter((host) => isAddedAgent(host) && host.isInService)[index];
    if (replacement === undefined) return { ...note, message: cause + waits, remedy: { actions } };
    const move = { kind: 'move', host: name, to: replacement.name, lost: true } as const;
    return {
      ...note,
      message: `${cause}${waits} If ${name} is permanently lost, keep it off, and after this apply run ${quoteCommands(move)}.`,
      remedy: { actions, fallback: [{ kind: 'power-off', host: name }, move, APPLY] },
    };
  });
}
