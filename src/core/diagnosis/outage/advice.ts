import { type Advice, advise } from '#core/operations/advice.js';
import { STATUS } from '#core/operations/remedy.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { votersToStart } from '#core/state/etcd/regaining-quorum.js';
import { estimateMembership, findSqliteServers, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { listOf } from '#core/text/lists.js';
import { chooseActionForMissingContainer, readLog, startServers } from '../advice/host-commands.js';
import { reconnect } from '../advice/manual-actions.js';
import { addWayPastServers, adviseRepairingServers, isDownWithObstacle } from './broken-servers.js';
import { adviseFormerServers, adviseUnlistedMajority } from './former-servers.js';
import {
  adviseLostQuorum,
  describeHowToReach,
  hasManagedHost,
  listVotersWithFault,
  suggestFailedUpgrade,
} from './lost-quorum.js';
import { adviseOrphanedGuards } from './orphaned-guards.js';
import { suggestDamagedSqlite } from './sqlite-backup.js';

// What the operator should do when no server of the cluster serves the API.
//
// Starting a stopped server loses nothing, whereas rebuilding the control plane can lose the latest writes. Every
// harmless fix is therefore considered before a rebuild. For example, two of three servers are stopped and still have
// their datastores, so the advice is to start them. Had both lost their disks, it would be to recover from the third.
//
// Without an API there is no member list, so `estimateMembership` gives three nested estimates of the voters:
//
// - `certain`: the hosts that were seen to hold the cluster's etcd datastore.
// - `expected`: those and the other declared servers. Their number is taken as the size of the cluster.
// - `possible`: every host that is not ruled out as a server, such as an unreachable agent.

/** Returns null if the rule does not apply. */
type OutageRule = (facts: Facts, evidence: StatusEvidence | undefined) => Advice | null;

/** The first rule that applies gives the advice. Each rule assumes that none of the fixes above it is available. */
const OUTAGE_RULES: readonly OutageRule[] = [
  adviseRecreatingContainers,
  adviseStartingServers,
  adviseFixingSqliteServer,
  adviseFormerServers,
  (_, evidence) => adviseUnlistedMajority(evidence?.unlistedMajority),
  adviseRepairingServers,
  adviseOrphanedGuards,
];

/**
 * The least destructive way to bring back a cluster whose API does not respond. Only `fleet-role status` passes
 * `evidence`, which has etcd's metrics, the condition of the datastores and the snapshots.
 */
export function adviseOutage(facts: Facts, evidence?: StatusEvidence): Advice {
  for (const rule of OUTAGE_RULES) {
    const advice = rule(facts, evidence);
    if (advice !== null) return advice;
  }
  return adviseLostQuorum(facts, evidence);
}

/**
 * After `docker compose down`, a server has no container. Each such host needs one of three actions. This rule advises
 * the two that are only preparations, and `adviseStartingServers` advises the third, which is to start k3s.
 */
function adviseRecreatingContainers(facts: Facts): Advice | null {
  const actions = estimateMembership(facts).possible.flatMap((host) => chooseActionForMissingContainer(host) ?? []);

  // The inventory declares an agent on a host with a server's datastore, so Compose would start the wrong role.
  const declarations = actions.filter((action) => action.kind === 'declare');
  if (declarations.length > 0) {
    const names = declarations.map(({ host }) => host).join(', ');
    return advise(`Move ${names} back to the servers in the inventory, then run:`, ...declarations, STATUS);
  }

  // A start is not known to be safe. A stopped container lets fleet-role inspect the host first.
  const creations = actions.filter(({ kind }) => kind === 'create-container');
  if (creations.length === 0) return null;
  return advise('Create the missing containers without starting them, to get the next step:', ...creations, STATUS);
}

function adviseStartingServers(facts: Facts, evidence: StatusEvidence | undefined): Advice | null {
  const { expected, possible } = estimateMembership(facts);
  const withoutContainer = possible.filter((host) => chooseActionForMissingContainer(host)?.kind === 'start');
  const stoppedSqlite = listSqliteServers(facts).filter((host) => !host.isUp('server'));
  const stopped = [...new Set([...withoutContainer, ...listVotersWorthStarting(facts, evidence), ...stoppedSqlite])];
  if (stopped.length === 0) return null;

  const starts = startServers(stopped);
  const unobserved = expected.filter((host) => !isObserved(host) && !stopped.includes(host));
  // A role file or a recorded cluster identity on any host shows an adoption, even without the API.
  const isAdopted = hasManagedHost(facts);
  if (isAdopted || unobserved.length === 0) {
    const start = advise(`Start ${listOf(stopped)} to restore it:`, ...starts);
    // k3s may have stopped because its disk has failed, and the start would then be advised forever.
    return stopped.every(isDownWithObstacle) ? addWayPastServers(facts, evidence, stopped, start) : start;
  }

  // Before adoption, nothing records which datastore is the cluster's. For example, n1 and n2 may have lost theirs and
  // bootstrapped a new cluster together. Only the unreachable n3 could show that, so the operator should reach it
  // first.
  const text =
    `If you can, first ${describeHowToReach(unobserved)}: no host has recorded which datastore is the ` +
    `cluster's. Otherwise, start ${listOf(stopped)} to restore the API:`;
  const reconnects = unobserved.filter((host) => !host.answersSsh).map(reconnect);
  return { text, shown: starts, remedy: { actions: [...reconnects, STATUS], fallback: starts } };
}

/** The stopped voters whose database is intact. Empty if the intact voters are too few to form a quorum. */
function listVotersWorthStarting(facts: Facts, evidence: StatusEvidence | undefined): readonly HostFacts[] {
  const { certain, expected } = estimateMembership(facts);
  const corrupt = listVotersWithFault('damaged', facts, evidence);
  const intactCount = certain.length - corrupt.length;
  // A recovery resets etcd to one member, and the inventory may still list the servers that were lost. The size of the
  // cluster is then unknown, so even a single voter is worth starting.
  const wasRecovered = facts.members.recoveries.lastReset !== null;
  const quorum = wasRecovered ? 1 : quorumOf(expected.length);
  if (intactCount < quorum) return [];
  return votersToStart(facts).filter((host) => !corrupt.includes(host));
}

/** The server of a SQLite cluster runs but does not respond. It needs no quorum, so its log has the cause. */
function adviseFixingSqliteServer(facts: Facts): Advice | null {
  const servers = listSqliteServers(facts);
  if (servers.length === 0) return null;
  const text = `${suggestFailedUpgrade(facts, servers)}${suggestDamagedSqlite(servers)}Fix the error in the k3s log:`;
  return advise(text, ...servers.map(readLog));
}

function listSqliteServers(facts: Facts): readonly HostFacts[] {
  return estimateMembership(facts).datastore === 'sqlite' ? findSqliteServers(facts) : [];
}
