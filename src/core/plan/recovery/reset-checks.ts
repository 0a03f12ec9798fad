import { findClusterBlockers } from '#core/diagnosis/views/blockers.js';
import { advise, inlineCommands } from '#core/operations/advice.js';
import type { Refusal } from '#core/operations/refusal.js';
import { mayBeServer } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { RecoveryRequest } from '#core/state/recovery/request.js';
import { listOf } from '#core/text/lists.js';
import {
  checkFencing,
  checkMemberNames,
  checkNoUnlistedApi,
  checkNoUnlistedMajority,
  checkUnlistedMembers,
} from './fencing-checks.js';
import { checkNoQuorum, checkNotRepeated, checkNotRestorable, checkQuorumKnown } from './quorum-checks.js';
import { type ResetCheck, refuseReset } from './reset-refusals.js';
import { checkRewind } from './rewind.js';
import {
  checkSameCluster,
  checkSameDatastore,
  checkSameMachine,
  checkSource,
  checkSurvivorAccess,
  checkUsableServer,
  findOtherSurvivor,
} from './survivor-and-snapshot-checks.js';

// The reasons not to reset a cluster from the survivor, which is the server that the operator has named. All are
// checked before the first write, and again in each round until the reset is done.
//
// Only the first check that refuses is reported, so they are ordered as the operator should decide: whether a reset is
// needed at all, whether this server can be its source, and whether the other servers can be kept from interfering.
// For example, a cluster that still has quorum is refused for that reason, and not because one server is unreachable.

const checkLayout: ResetCheck = (facts) => findClusterBlockers(facts, 'layout');

/**
 * A reset would make the survivor's data the cluster's, and the recovery would then set every other datastore aside.
 */
const checkNoConflictingDatastores: ResetCheck = (facts) => findClusterBlockers(facts, 'identity');

/**
 * While the API is down, the last applied commit cannot be read, and a restore would replace it with that of a stale
 * clone. The sign of such a clone is a server that it declares as an agent. An even number of servers shows a role
 * change in progress instead, which no valid inventory matches.
 */
const checkCommitFitsHosts: ResetCheck = ({ hosts, members }, _survivor, { snapshot }) => {
  if (snapshot === null || members.isApiUp) return [];
  const isServer = (host: HostFacts): boolean =>
    host.hasEtcdDatastore && !host.isSuperseded && host.runningRole !== 'agent' && host.current?.roleFile !== 'agent';
  const undeclared = hosts.filter((host) => host.desiredRole === 'agent' && isServer(host));
  const declared = hosts.filter((host) => host.desiredRole === 'server' && host.runningRole !== 'agent');
  if (undeclared.length === 0 || (declared.length + undeclared.length) % 2 === 0) return [];
  const text = `This commit declares an agent where ${listOf(undeclared)} ${undeclared.length === 1 ? 'has' : 'have'} a server's datastore. If the clone is behind, pull. If that demotion was never applied, revert it. Then run this again.`;
  return refuseReset('pending-change', undeclared, text);
};

const FIRST_CHECKS = [
  checkNoQuorum,
  checkNoUnlistedApi,
  checkSurvivorAccess,
  checkLayout,
  checkNotRestorable,
  checkRewind,
  checkCommitFitsHosts,
];
const CHECKS_OF_NEW_RECOVERY = [checkQuorumKnown, checkUsableServer, checkSameCluster, checkSource, checkNotRepeated];
const CHECKS_OF_CONTINUED_RECOVERY = [checkSameMachine, checkSameDatastore];
const CHECKS_OF_OTHER_SERVERS = [
  checkNoConflictingDatastores,
  checkMemberNames,
  checkNoUnlistedMajority,
  checkFencing,
  checkUnlistedMembers,
];

/** Why the cluster must not be reset from this server; empty if it may be. */
export function checkReset(facts: Facts, survivor: HostFacts, request: RecoveryRequest): readonly Refusal[] {
  const isContinued = survivor.recovery.marker?.id === request.id;
  const survivorChecks = isContinued ? CHECKS_OF_CONTINUED_RECOVERY : CHECKS_OF_NEW_RECOVERY;
  for (const check of [...FIRST_CHECKS, ...survivorChecks, ...CHECKS_OF_OTHER_SERVERS]) {
    const refusals = check(facts, survivor, request);
    if (refusals.length === 0) continue;
    return isContinued ? refusals : refusals.map((each) => offerOtherSurvivor(facts, request, each));
  }
  return [];
}

function offerOtherSurvivor(facts: Facts, request: RecoveryRequest, refusal: Refusal): Refusal {
  const other = refusal.code === 'unusable-survivor' ? findOtherSurvivor(facts, request) : undefined;
  if (other === undefined) return refusal;
  const advice = advise(`${refusal.message} To use ${other.name}, run:`, { kind: 'recover', host: other.name });
  return { ...refusal, ...inlineCommands(advice) };
}

/**
 * The identity that the recovered cluster must have: the survivor's, or else another server's. Null if none has one.
 */
export function expectedIdentity({ hosts }: Facts, survivor: HostFacts): string | null {
  const candidates = [survivor, ...hosts.filter(mayBeServer)];
  return candidates.find((host) => host.current?.clusterId)?.current?.clusterId ?? null;
}
