import { isUninstalled, PULL_BEFORE_BOOTSTRAP } from '#core/diagnosis/host/installation.js';
import { adviseOutage } from '#core/diagnosis/outage/advice.js';
import { adviseListingServers } from '#core/diagnosis/outage/former-servers.js';
import { listHostsWithOrphanedGuards } from '#core/diagnosis/outage/orphaned-guards.js';
import { type ClusterConcern, findClusterBlockers } from '#core/diagnosis/views/blockers.js';
import { inlineCommands, withCause } from '#core/operations/advice.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Refusal } from '#core/operations/refusal.js';
import { listUnseenHosts } from '#core/state/adoption.js';
import { estimateMembership, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import { namesOf } from '#core/text/lists.js';
import { checkHeadscale, checkSwaps } from './collection.js';
import { accessBlocker, hostBlocker, identityBlocker } from './host-blockers.js';
import { checkWithdrawal } from './lost-hosts-reverted.js';
import { checkPolicies } from './policy.js';

// Why a run may change nothing in a cluster. etcd-membership.ts has the rules for a single change of members.
//
// Only the first check that refuses is reported, because each relies on what the earlier ones have established: which
// host is which node, that the servers belong to one cluster, that its API responds, and then that the edit may be
// applied. For example, if two clusters respond, that is reported, and not that their member lists differ.

type Check = (facts: Facts) => readonly Refusal[];

function runUntilRefused(facts: Facts, checks: readonly Check[]): readonly Refusal[] {
  for (const check of checks) {
    const refusals = check(facts);
    if (refusals.length > 0) return refusals;
  }
  return [];
}

/** A check that refuses if the diagnosis finds a fault of this kind. */
function diagnosed(concern: ClusterConcern): Check {
  return (facts) => findClusterBlockers(facts, concern);
}

/** The servers must belong to one cluster. */
function checkIdentity(facts: Facts): readonly Refusal[] {
  const refusals = findClusterBlockers(facts, 'identity');
  const advisesRejoin = refusals[0]?.remedy?.actions[0]?.kind === 'rejoin';
  if (!advisesRejoin) return refusals;
  // The rejoin that ends a second cluster would itself be refused by these checks, so their fixes come first.
  const blockersOfRejoin = runUntilRefused(facts, [diagnosed('readiness'), diagnosed('commit'), diagnosed('lists')]);
  return blockersOfRejoin.length > 0 ? blockersOfRejoin : refusals;
}

/** Whether the servers can be queried, and which cluster they belong to. */
const SERVER_CHECKS: readonly Check[] = [
  diagnosed('login'),
  diagnosed('layout'),
  diagnosed('kubectl'),
  checkIdentity,
  diagnosed('readiness'),
];
/** Whether this commit may be applied to the cluster that responds. */
const CHANGE_CHECKS: readonly Check[] = [
  diagnosed('commit'),
  diagnosed('lists'),
  checkWithdrawal,
  checkSwaps,
  checkHeadscale,
  checkPolicies,
];

export function clusterBlockers(facts: Facts): readonly Refusal[] {
  return runUntilRefused(facts, [checkNames, ...SERVER_CHECKS, checkApi, ...CHANGE_CHECKS, checkUnseenHosts]);
}

/**
 * While one host is mistaken for another, the health of both is in doubt, and with it every count of voters. In an
 * outage, the servers that have a datastore are started regardless.
 */
function checkNames(facts: Facts): readonly Refusal[] {
  if (!facts.members.isApiUp) return [];
  return [...facts.nodeMapping.conflicts.keys()].flatMap((name) => {
    const host = facts.host(name);
    return (host && identityBlocker(facts, host)) ?? [];
  });
}

/** The blockers for a status, which has more evidence about an outage and gives its own advice on it. */
export function blockersBesidesOutage(facts: Facts): readonly Refusal[] {
  // A status reports each host that is mistaken for another by itself, and the other checks would only be misled.
  if (checkNames(facts).length > 0) return [];
  if (!facts.members.isApiUp) return runUntilRefused(facts, SERVER_CHECKS);
  // A stale commit leaves a cluster healthy, so it must not hide a member list that cannot be trusted.
  return runUntilRefused(facts, [...SERVER_CHECKS, diagnosed('lists'), ...CHANGE_CHECKS]);
}

/** The first apply records the cluster that responds as the managed one, so it writes nothing while that is in doubt. */
function checkUnseenHosts(facts: Facts): readonly Refusal[] {
  return listUnseenHosts(facts).flatMap((host) => accessBlocker(facts, host) ?? []);
}

/** If no API server responds, says why: the servers are not listed or could not be observed, or etcd has lost quorum. */
function checkApi(facts: Facts): readonly Refusal[] {
  const { hosts, members, state } = facts;
  if (!state.observed.isLive || members.isApiUp) return [];
  const expectedVoters = estimateMembership(facts).expected;
  const unobserved = hosts.filter((host) => {
    if (host.observation === null) return false;
    return host.service('server') === null || (expectedVoters.includes(host) && !isObserved(host));
  });
  const hostRefusals = unobserved.flatMap((host) => hostBlocker(facts, host) ?? []);
  // A server that could not be observed may be healthy. For example, every host may have rejected the SSH key. Quorum
  // is therefore reported as lost only if a server's API was queried, or every server was observed.
  const isOutageUnproven =
    state.observed.servers.size === 0 && expectedVoters.some((host) => unobserved.includes(host));
  if (isOutageUnproven && hostRefusals.length > 0) return hostRefusals;
  // A cluster that has not been created yet has no outage. The provisioning tool bootstraps it; fleet-role never does.
  if (isUninstalled(facts) && listHostsWithOrphanedGuards(facts).length === 0) return [];
  const listServers = adviseListingServers(facts);
  if (listServers === null) return [...hostRefusals, refuseOutage(facts)];
  return [...hostRefusals, { code: 'unknown-state', ...inlineCommands(listServers), hosts: namesOf(hosts) }];
}

function refuseOutage(facts: Facts): Refusal {
  const { hosts, state } = facts;
  const [apiError] = [...state.observed.servers.values()].flatMap(({ identity }) =>
    identity.kind === 'unknown' ? [identity.why] : [],
  );
  const detail = apiError === undefined ? '' : ` (${apiError})`;
  const quorum = estimateMembership(facts).datastore === 'sqlite' ? '' : ' with etcd quorum';
  const cause = `No server of ${state.desired.cluster.name} responds${quorum}${detail}, so no role can be changed.`;
  const refusal: Refusal = {
    code: 'no-majority',
    ...inlineCommands(withCause(cause, adviseOutage(facts))),
    hosts: namesOf(hosts),
  };
  // A server that this run has started may be about to respond.
  return hosts.some((host) => host.wasStarted) ? { ...refusal, retryable: true } : refusal;
}

/** For a cluster on whose hosts k3s is not installed. A run that only proposes changes is not refused for that. */
export function checkClusterExists({ state }: Facts): readonly Refusal[] {
  if (!state.observed.isLive || COMMANDS[state.intent.mode].report === 'proposal') return [];
  const { name, servers } = state.desired.cluster;
  const message = `k3s is not installed on any host of ${name}, and fleet-role never bootstraps a cluster. ${PULL_BEFORE_BOOTSTRAP} Otherwise, create it with your provisioning tool, then run this again.`;
  return [{ code: 'not-provisioned', message, hosts: servers }];
}
