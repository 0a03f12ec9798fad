import { adviseOutage } from '#core/diagnosis/outage/advice.js';
import { withCause } from '#core/operations/advice.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { findServerFault } from '#core/state/etcd/server-faults.js';
import { hasUnfinishedMigration } from '#core/state/etcd/unfinished-migration.js';
import { estimateMembership, isForeign, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { isInQuorum, type StatusEvidence } from '#core/state/observed/status-evidence.js';
import { namesOf } from '#core/text/lists.js';
import { errorFromAdvice, type Fault } from './fault.js';

/** Whether etcd has quorum; null if the evidence proves neither. The most direct evidence is considered first. */
export function hasQuorum(facts: Facts, evidence: StatusEvidence): boolean | null {
  const { members, state } = facts;
  // The etcd of a failed migration lacks the data, even if other servers have joined it and are ready.
  if (facts.hosts.some(({ name }) => hasUnfinishedMigration(state.observed, name))) return null;
  // An API server is ready only while its datastore works.
  const responses = members.apiServers.flatMap(({ name }) => state.observed.servers.get(name) ?? []);
  if (responses.some(({ ready }) => valueOr(ready, false))) return true;

  // If the hosts have conflicting datastores, it is unknown which of them belong to this cluster.
  const hasConflict = members.foreignClusters.length > 0 || members.conflictingDatastores.length > 0;
  if (!members.isApiUp && hasConflict) return null;
  // The same holds if the cluster runs on servers that cannot be seen.
  if (evidence.routeToApi !== undefined && valueOr(evidence.routeToApi, null) !== null) return null;

  // etcd's own metrics say whether a member sees a leader.
  const { expected, possible } = estimateMembership(facts);
  const possibleVoters = possible.filter((host) => !isForeign(facts, host));
  const seesLeader = ({ name }: HostFacts): boolean | null => isInQuorum(evidence.datastores.get(name));
  if (possibleVoters.some(seesLeader)) return true;
  if (possibleVoters.some((host) => seesLeader(host) === false)) return false;

  // Without metrics, quorum is known to be lost only if too few servers could be voting.
  const mayVote = possibleVoters.filter(
    (host) => !isObserved(host) || (host.isUp('server') && findServerFault(host, evidence) !== 'damaged'),
  );
  return expected.length > 0 && mayVote.length < quorumOf(expected.length) ? false : null;
}

/** Explains an etcd cluster without proven quorum, with the least destructive way to restore it. */
export function explainLostQuorum(facts: Facts, evidence: StatusEvidence): Fault {
  const { certain, expected } = estimateMembership(facts);
  const running = certain.filter((host) => host.isUp('server') && findServerFault(host, evidence) === null).length;
  const verdict = hasQuorum(facts, evidence) === false ? 'etcd has lost quorum' : 'etcd may have lost quorum';
  const cause =
    `${verdict}: it needs ${quorumOf(expected.length)} of ${expected.length} servers, ` +
    `and ${running} ${running === 1 ? 'is' : 'are'} known to run with a datastore.`;
  return errorFromAdvice('no-majority', namesOf(expected), withCause(cause, adviseOutage(facts, evidence)));
}
