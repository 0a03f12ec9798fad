import { haveDifferentCas } from '../certificates/ca-rotation.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { quorumOf } from './members.js';
import { isCrashing } from './server-faults.js';
import { estimateMembership } from './voters.js';

// Decides whether the voters that still have a datastore are enough to regain quorum, so that no recovery is needed.
//
// For example, n1 and n2 are stopped, and n3 has lost its disk. n1 and n2 are two of three, so starting them is enough.
// If their datastores had different CAs, they could not form a cluster together, and neither should be started.

/** The hosts that seem to be voters and could form a cluster with this one, including itself. */
function listPeers(facts: Facts, host: HostFacts): readonly HostFacts[] {
  return estimateMembership(facts).certain.filter(({ current }) => !haveDifferentCas(current, host.current));
}

/** Whether the host and its peers, once they all run, should be a majority of the cluster. */
function mayRegainQuorum(facts: Facts, host: HostFacts): boolean {
  if (facts.members.conflictingDatastores.length > 0) return false;
  const peers = listPeers(facts, host);
  // After a recovery, the inventory may still list the lost servers.
  const hasSurvivor = peers.some(({ name }) => name === facts.members.recoveries.lastReset?.host);
  return hasSurvivor || peers.length >= quorumOf(estimateMembership(facts).expected.length);
}

/**
 * Whether the host's datastore may belong to another cluster. If the datastores have different CAs, some do, and that
 * cluster may have quorum on its own. Only those of a majority are then safe to start.
 */
export function isDisputed(facts: Facts, host: HostFacts): boolean {
  return listPeers(facts, host).length < estimateMembership(facts).certain.length && !mayRegainQuorum(facts, host);
}

/** The stopped voters, if starting them may restore quorum. That loses nothing, so it comes before any reset. */
export function votersToStart(facts: Facts): readonly HostFacts[] {
  return estimateMembership(facts).certain.filter((host) => !host.isUp('server') && mayRegainQuorum(facts, host));
}

/** The running voters, without those that fail, if they should be enough for quorum; otherwise none. */
export function runningMajority(facts: Facts, fails: (host: HostFacts) => boolean = isCrashing): readonly HostFacts[] {
  const { certain, expected } = estimateMembership(facts);
  const running = certain.filter((host) => host.isUp('server') && !fails(host) && !isDisputed(facts, host));
  return running.length >= quorumOf(expected.length) ? running : [];
}
