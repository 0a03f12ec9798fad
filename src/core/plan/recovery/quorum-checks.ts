import { readLog, startServers, stopServer } from '#core/diagnosis/advice/host-commands.js';
import { addStaleIdentityAdvice } from '#core/diagnosis/advice/stale-identity.js';
import { detectInCluster } from '#core/diagnosis/conditions.js';
import { findClusterBlockers } from '#core/diagnosis/views/blockers.js';
import { advise, inlineCommands } from '#core/operations/advice.js';
import type { Refusal } from '#core/operations/refusal.js';
import { type FleetRoleCommand, quoteCommands, STATUS } from '#core/operations/remedy.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { votersToStart } from '#core/state/etcd/regaining-quorum.js';
import { estimateMembership } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isNotRunning, valueOr } from '#core/state/observed/known.js';
import type { RecoveryRequest } from '#core/state/recovery/request.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { formatTime } from '#core/text/time.js';
import { listIntactVoters, NOT_INSPECTED } from './evidence.js';
import { type ResetCheck, refuseReset } from './reset-refusals.js';
import { abandonRecoveryCommand } from './unfinished.js';

// A reset can lose the latest writes, so it is refused unless quorum is lost and no start of k3s can restore it. Only a
// rewind, whose purpose is to discard writes, is exempt.
//
// For example, two of three servers are stopped but still have their datastores. `checkNotRestorable` then advises
// starting them instead.

/** Refuses if the cluster's API responds, if another cluster's does, or if etcd has quorum without an API. */
export const checkNoQuorum: ResetCheck = (facts, survivor, request) => {
  const { members, hosts } = facts;
  const serving = hosts.filter(({ name }) => members.servesApi(name));
  if (serving.length > 0 && !request.rewinds) return refuseWorkingCluster(facts, survivor, request, serving);
  const foreign = hosts.filter(
    ({ name }) => members.recoveries.oldServers.has(name) || members.servesForeignCluster(name),
  );
  if (foreign.length > 0) return refuseOtherCluster(facts, foreign);
  return request.rewinds ? [] : checkEtcdHasNoQuorum(facts, survivor, request);
};

function refuseWorkingCluster(
  facts: Facts,
  survivor: HostFacts,
  request: RecoveryRequest,
  serving: readonly HostFacts[],
): readonly Refusal[] {
  const cause = `${facts.state.desired.cluster.name} has quorum: its API responds on ${listOf(serving)}.`;
  if (facts.members.recoveries.isUnfinished) {
    const abandon = abandonRecoveryCommand(facts, survivor.name);
    return refuseReset('has-quorum', serving, `${cause} To keep that cluster, run:`, abandon);
  }
  // An operator who repeats a finished restore must not be led to discard what was written since.
  const { snapshot } = request;
  if (snapshot !== null && snapshot !== facts.members.recoveries.lastReset?.snapshot) {
    const text = `${cause} To restore the snapshot regardless, which discards every change since, run:`;
    return refuseReset('has-quorum', serving, text, rewindCommand(facts, survivor, snapshot));
  }
  return refuseReset('has-quorum', serving, `${cause} To see whether a server needs a start or a rejoin, run:`, STATUS);
}

function rewindCommand({ state }: Facts, { name }: HostFacts, snapshot: string): FleetRoleCommand {
  const { forceUnreachable } = state.intent;
  return { kind: 'recover', host: name, snapshot, forceUnreachable, allowRollback: true };
}

/** For a refusal whose own advice keeps the data. Empty if no snapshot was given. */
function offerRewind(facts: Facts, survivor: HostFacts, { snapshot }: RecoveryRequest): string {
  if (snapshot === null) return '';
  return ` If you mean to discard that data, run ${quoteCommands(rewindCommand(facts, survivor, snapshot))} instead.`;
}

function refuseOtherCluster(facts: Facts, foreign: readonly HostFacts[]): readonly Refusal[] {
  const { name } = facts.state.desired.cluster;
  const message = `A cluster that may not be ${name} responds on ${listOf(foreign)}. Check the addresses in the inventory, stop k3s on the servers of the wrong cluster, then run this again.`;
  const superseded = foreign.filter((host) => facts.members.recoveries.oldServers.has(host.name));
  const stops =
    superseded.length > 0
      ? superseded.map(stopServer)
      : detectInCluster('second-cluster', facts).flatMap(({ fix }) => fix.shown);
  const advice = advise(stops.length > 0 ? `${message} To stop them and take its API down, run:` : message, ...stops);
  return [
    { code: 'two-identities', hosts: namesOf(foreign), ...inlineCommands(addStaleIdentityAdvice(facts, advice)) },
  ];
}

function checkEtcdHasNoQuorum(facts: Facts, survivor: HostFacts, request: RecoveryRequest): readonly Refusal[] {
  // A restore is the remedy for etcd's CORRUPT alarm, but not for NOSPACE, so the latter counts as healthy here.
  const healthy = facts.hosts.filter((host) => {
    const health = valueOr(request.evidence.etcd.get(host.name) ?? NOT_INSPECTED, null);
    return !host.isSuperseded && (health === 'healthy' || health === 'NOSPACE');
  });
  if (healthy.length === 0) return [];
  const cause = `etcd has quorum on ${listOf(healthy)}, although the API does not respond. Its data is intact.`;
  const message = `${cause}${offerRewind(facts, survivor, request)} Check the k3s log there:`;
  return refuseReset('has-quorum', healthy, message, ...healthy.map(readLog));
}

/**
 * Without quorum, k3s may never write its kubeconfig, so kubectl cannot run on that server. That is a refusal only if
 * the state of etcd there is unknown too.
 */
export const checkQuorumKnown: ResetCheck = (facts, _survivor, { evidence }) =>
  findClusterBlockers(facts, 'kubectl').filter(({ hosts }) => {
    const health = evidence.etcd.get(hosts[0] ?? '') ?? NOT_INSPECTED;
    return health.kind === 'unknown' && !isNotRunning(health);
  });

/** Refuses if a majority of the voters still has its datastore, and some of them only need a start. */
export const checkNotRestorable: ResetCheck = (facts, survivor, request) => {
  if (request.rewinds) return [];
  const memberCount = estimateMembership(facts).expected.length;
  // An interrupted restore may have given the survivor a datastore that was never part of the old cluster.
  const wasSurvivorEmpty = survivor.recovery.marker?.formerMember === null;
  const intact = listIntactVoters(facts, request).filter((host) => !(host === survivor && wasSurvivorEmpty));
  const stopped = votersToStart(facts).filter((host) => intact.includes(host));
  if (stopped.length === 0 || intact.length < quorumOf(memberCount)) return [];
  // If every intact server has the marker, this recovery has stopped them itself, and it continues. They count again
  // once a lost server, which has no marker, is back.
  if (intact.every((host) => host.recovery.marker !== null)) return [];

  const cause = `Starting k3s on ${listOf(stopped)} would restore quorum without losing data: the datastore is still on ${intact.length} of ${memberCount} servers.`;
  if (facts.members.recoveries.isUnfinished) {
    const text = `${cause} To start the servers that this recovery stopped, run:`;
    return refuseReset('quorum-restorable', stopped, text, abandonRecoveryCommand(facts, survivor.name));
  }
  // An operator who goes back from a failed upgrade has stopped the servers on purpose. Starting them would run the old
  // k3s on the newer data.
  const text = `${cause}${offerRewind(facts, survivor, request)} To start k3s there, run:`;
  return refuseReset('quorum-restorable', stopped, text, ...startServers(stopped));
};

/**
 * The inventory may still list the lost servers after a recovery, so a repeated command would pass the other checks.
 */
export const checkNotRepeated: ResetCheck = ({ members }, survivor, { snapshot, rewinds }) => {
  const record = members.recoveries.lastReset;
  const { name } = survivor;
  if (record?.host !== name || !survivor.hasEtcdDatastore || survivor.isSuperseded) return [];
  const time = formatTime(record.id);
  if (!survivor.isUp('server') && !rewinds) {
    const message = `${name} may be the only member since the recovery at ${time}, so starting it may restore quorum. Start k3s there first:`;
    return refuseReset('quorum-restorable', [survivor], message, ...startServers([survivor]));
  }
  if (snapshot === null || snapshot !== record.snapshot) return [];
  const message = `The snapshot ${snapshot} was already restored on ${name} at ${time}. To discard every change since, copy it to another name and restore the copy.`;
  return refuseReset('unusable-snapshot', [survivor], message);
};
