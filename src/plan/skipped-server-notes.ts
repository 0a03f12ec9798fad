import { lostVoters } from '../diagnosis/cluster/lost-voters.js';
import type { Note } from '../operations/refusal.js';
import { APPLY, quoteCommands } from '../operations/remedy.js';
import { hostsLeftDown } from '../state/absence.js';
import { isAddedAgent } from '../state/dead-servers.js';
import type { Facts } from '../state/facts.js';
import { namesOf } from '../text/lists.js';

/** Warns of the servers that the apply leaves down, and offers an added agent for each. `facts` is the state at the end. */
export function skippedServerNotes(facts: Facts): readonly Note[] {
  const hosts = namesOf(hostsLeftDown(facts));
  const lost = hosts.length === 0 ? null : lostVoters(facts);
  if (lost === null) return [];
  const waits = facts.hosts.some((host) => host.pendingActivation !== null) ? ' The rollout has to wait.' : '';
  const joined = namesOf(facts.hosts.filter((host) => isAddedAgent(host) && host.isInService));
  return [
    { code: 'unreachable', message: lost.text + waits, hosts },
    ...hosts
      .filter((host) => !facts.host(host)?.isTakenOut)
      .flatMap((host, index) => (joined[index] === undefined ? [] : offerMove(host, joined[index]))),
  ];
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
