import { type Advice, advise } from '../../operations/advice.js';
import { STATUS } from '../../operations/remedy.js';
import { quorumOf } from '../../state/etcd/members.js';
import { votersToStart } from '../../state/etcd/regaining-quorum.js';
import { estimateMembership, findSqliteServers, isObserved } from '../../state/etcd/voters.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import type { StatusEvidence } from '../../state/observed/status-evidence.js';
import { listOf } from '../../text/lists.js';
import { chooseActionForMissingContainer, readLog, startServers } from '../advice/host-commands.js';
import { reconnect } from '../advice/manual-actions.js';
import { adviseFormerServers } from './former-servers.js';
import { adviseLostQuorum, describeHowToReach, hasManagedHost, listVotersWithFault } from './lost-quorum.js';
import { adviseOrphanedGuards } from './orphaned-guards.js';

// What the operator should do when no server of the cluster serves the API.
//
// Starting a stopped server loses nothing, whereas rebuilding the control plane can lose the latest writes. Every
// harmless fix is therefore considered before a rebuild. For example, two of three servers are stopped and still have
// their datastores, so the advice is to start them. Had both lost their disks, it would be to recover from the third.

/** Returns null if the rule does not apply. */
type OutageRule = (facts: Facts, evidence: StatusEvidence | undefined) => Advice | null;

/** The first rule that applies gives the advice. Each rule assumes that none of the fixes above it is available. */
const OUTAGE_RULES: readonly OutageRule[] = [
  adviseRecreatingContainers,
  adviseStartingServers,
  adviseFixingSqliteServer,
  adviseFormerServers,
  adviseInspectingServers,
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

/** After `docker compose down`, a possible server has no container, and it may not be safe simply to start one. */
function adviseRecreatingContainers(facts: Facts): Advice | null {
  const actions = estimateMembership(facts).possible.flatMap((host) => chooseActionForMissingContainer(host) ?? []);
  const declarations = actions.filter((action) => action.kind === 'declare');
  if (declarations.length > 0) {
    const names = declarations.map(({ host }) => host).join(', ');
    return advise(`Move ${names} back to the servers in the inventory, then run:`, ...declarations, STATUS);
  }
  const creations = actions.filter(({ kind }) => kind !== 'start');
  if (creations.length === 0) return null;
  return advise('Create the missing containers without starting them, to get the next step:', ...creations, STATUS);
}

function adviseStartingServers(facts: Facts, evidence: StatusEvidence | undefined): Advice | null {
  const { expected, possible } = estimateMembership(facts);
  const withoutContainer = possible.filter((host) => chooseActionForMissingContainer(host) !== null);
  const stoppedSqlite = listSqliteServers(facts).filter((host) => !host.isUp('server'));
  const stopped = [...new Set([...withoutContainer, ...listVotersWorthStarting(facts, evidence), ...stoppedSqlite])];
  if (stopped.length === 0) return null;

  const starts = startServers(stopped);
  const unobserved = expected.filter((host) => !isObserved(host) && !stopped.includes(host));
  if (hasManagedHost(facts) || unobserved.length === 0)
    return advise(`Start ${listOf(stopped)} to restore it:`, ...starts);

  // Before adoption, the observed servers may have lost their datastores and bootstrapped a new cluster together. Only
  // the declared servers that were not observed could show that, so the operator should reach those first.
  const text =
    `If you can, first ${describeHowToReach(unobserved)}: no host has recorded which datastore is the cluster's. ` +
    `Otherwise, start ${listOf(stopped)} to restore it:`;
  const reconnects = unobserved.filter((host) => !host.answersSsh).map(reconnect);
  return { text, shown: starts, remedy: { actions: [...reconnects, STATUS], fallback: starts } };
}

/** The stopped voters with an undamaged database. Empty if too few voters are undamaged to form a quorum. */
function listVotersWorthStarting(facts: Facts, evidence: StatusEvidence | undefined): readonly HostFacts[] {
  const { certain, expected } = estimateMembership(facts);
  const damaged = listVotersWithFault('damaged', facts, evidence);
  // After a recovery, the cluster may have fewer members than the inventory has servers.
  const needed = facts.members.recoveries.lastReset === null ? quorumOf(expected.length) : 1;
  if (certain.length - damaged.length < needed) return [];
  return votersToStart(facts).filter((host) => !damaged.includes(host));
}

/** The server of a SQLite cluster runs but does not respond. It needs no quorum, so its log has the cause. */
function adviseFixingSqliteServer(facts: Facts): Advice | null {
  const servers = listSqliteServers(facts);
  if (servers.length === 0) return null;
  return advise('Fix the error in the k3s log:', ...servers.map(readLog));
}

function listSqliteServers(facts: Facts): readonly HostFacts[] {
  return estimateMembership(facts).datastore === 'sqlite' ? findSqliteServers(facts) : [];
}

/** A server that answers SSH but could not be inspected may be intact, so nothing justifies a rebuild yet. */
function adviseInspectingServers(facts: Facts): Advice | null {
  const uninspected = estimateMembership(facts).expected.filter((host) => host.answersSsh && !isObserved(host));
  if (uninspected.length === 0) return null;
  const cause = `The state of ${listOf(uninspected)} is unknown, and the cluster may be intact.`;
  return advise(`${cause} Fix the error reported there first.`);
}
