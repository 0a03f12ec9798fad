import { keepsNodeName } from '../fleet/diff/host-pairs.js';
import { sameJoinUrl } from '../fleet/join-url.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { runOf } from './run.js';

// An apply needs every server, with one exception. A new machine must be an agent before it can replace a dead server,
// so the edit that adds it has to succeed while that server is down. Its commit is then the base of the replacement.

export function isAddedAgent({ entry, desiredRole }: HostFacts): boolean {
  return entry.before === null && desiredRole === 'agent';
}

/** The servers that this apply finishes without. Empty unless its edit adds an agent and keeps the servers. */
export function skippedServers({ hosts, members, state, isAdopted }: Facts): readonly HostFacts[] {
  const down = hosts.filter((host) => isDownVoter(host) && !isEdited(host));
  if (down.length === 0 || runOf(state).kind !== 'apply' || !isAdopted || !members.hasQuorum) return [];
  const keepsMembership = ({ desiredRole, member, isMember }: HostFacts): boolean =>
    desiredRole === 'server' ? member === 'voter' : !isMember;
  return hosts.some(isAddedAgent) && hosts.every(keepsMembership) ? down : [];
}

/**
 * Whether a server's outage explains why a running agent has no Node. A container or a `Type=exec` unit counts as running
 * while it waits. An agent without a CA has reached no cluster, so it cannot be a node under another name. Its URL may
 * name a live server already, because the restart follows the write.
 */
export function awaitsDownServer({ members, joinUrls }: Facts, { host, current, runningRole }: HostFacts): boolean {
  if (current === null || runningRole !== 'agent' || current.trustedCa !== undefined) return false;
  const isOurs = joinUrls.targetOf(current.joinUrl)?.isMember ?? sameJoinUrl(current.joinUrl, host.joinUrlFile ?? '');
  return isOurs && host.role === 'agent' && members.healthyVoters.length < members.voters.length;
}

/** If the Node is Ready, only the connection has failed. */
function isDownVoter({ observation, answersSsh, member, node, host }: HostFacts): boolean {
  const isSilent = observation?.kind === 'unreachable' && !answersSsh && host.connectionProblem === null;
  return isSilent && member === 'voter' && node?.ready !== true;
}

function isEdited({ host, entry: { before }, desiredRole }: HostFacts): boolean {
  return before?.role !== desiredRole || !keepsNodeName(before, host) || before.joinUrlFile !== host.joinUrlFile;
}
