import { adviseOutage } from '../diagnosis/advice/outage.js';
import { withCause } from '../operations/remedy.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { quorumOf } from '../state/members.js';
import { valueOr } from '../state/observation.js';
import { faultOf } from '../state/server-faults.js';
import { isInQuorum, type StatusEvidence } from '../state/status-evidence.js';
import { isForeign, isObserved, membershipOf } from '../state/voters.js';
import { namesOf } from '../text/lists.js';
import { errorOf, type Fault } from './status.js';

/** Null if the evidence proves neither. */
export function hasQuorum(facts: Facts, evidence: StatusEvidence): boolean | null {
  const { members, state } = facts;
  const responses = members.apiServers.flatMap(({ name }) => state.observed.servers.get(name) ?? []);
  if (responses.some(({ ready }) => valueOr(ready, false))) return true;
  if (members.identity === null && members.foreignClusters.length + members.rivalServers.length > 0) return null;
  const { expected: voters, possible } = membershipOf(facts);
  const own = possible.filter((host) => !isForeign(facts, host));
  const seesLeader = ({ name }: HostFacts): boolean | null => isInQuorum(evidence.datastores.get(name));
  if (own.some(seesLeader)) return true;
  if (own.some((host) => seesLeader(host) === false)) return false;
  const mayVote = own.filter(
    (host) => !isObserved(host) || (host.isUp('server') && faultOf(host, evidence) !== 'damaged'),
  );
  return voters.length > 0 && mayVote.length < quorumOf(voters.length) ? false : null;
}

/** Explains an etcd cluster without proven quorum, with the least destructive way to restore it. */
export function quorumProblem(facts: Facts, evidence: StatusEvidence): Fault {
  const { certain, expected } = membershipOf(facts);
  const { length } = certain.filter((host) => host.isUp('server') && faultOf(host, evidence) === null);
  const verdict = hasQuorum(facts, evidence) === false ? 'etcd has lost quorum' : 'etcd may have lost quorum';
  const cause = `${verdict}: it needs ${quorumOf(expected.length)} of ${expected.length} servers, and ${length} ${length === 1 ? 'is' : 'are'} known to run with a datastore.`;
  const advice = adviseOutage(facts, evidence);
  return errorOf('no-majority', namesOf(expected), withCause(cause, advice));
}
