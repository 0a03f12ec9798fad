import { adviseOutage, hostsWithLeftoverGuards } from '../../diagnosis/advice/outage.js';
import { isUninstalled } from '../../diagnosis/host/installation.js';
import type { ClusterConcern } from '../../diagnosis/views/blockers.js';
import { clusterBlockersOf } from '../../diagnosis/views/blockers.js';
import { COMMANDS } from '../../operations/command-properties.js';
import type { Refusal } from '../../operations/refusal.js';
import { inline, withCause } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import { isObserved, mayBeServer, membershipOf } from '../../state/voters.js';
import { checkHeadscale, checkSwaps } from './collection.js';
import { accessBlocker, hostBlocker, identityBlocker } from './host-blockers.js';
import { checkPolicies } from './policy.js';
import { checkWithdrawal } from './withdrawal.js';

// Why a run may change nothing in a cluster. The etcd membership rules are in membership.ts.

type Check = (facts: Facts) => readonly Refusal[];

function firstOf(facts: Facts, ...checks: readonly Check[]): readonly Refusal[] {
  return checks.reduce<readonly Refusal[]>((found, check) => (found.length > 0 ? found : check(facts)), []);
}

const diagnosed =
  (concern: ClusterConcern): Check =>
  (facts) =>
    clusterBlockersOf(facts, concern);

/** A rejoin that is to end a second cluster needs the right commit and member list too, so their fixes come first. */
function checkIdentity(facts: Facts): readonly Refusal[] {
  const found = clusterBlockersOf(facts, 'identity');
  if (found[0]?.remedy?.actions[0]?.kind !== 'rejoin') return found;
  return firstOf(facts, diagnosed('readiness'), diagnosed('commit'), diagnosed('lists'), () => found);
}

const SERVER_CHECKS: readonly Check[] = [
  diagnosed('layout'),
  diagnosed('kubectl'),
  checkIdentity,
  diagnosed('readiness'),
];
const CHANGE_CHECKS: readonly Check[] = [
  diagnosed('commit'),
  diagnosed('lists'),
  checkWithdrawal,
  checkSwaps,
  checkHeadscale,
  checkPolicies,
];

export function clusterBlockers(facts: Facts): readonly Refusal[] {
  return firstOf(facts, checkNames, ...SERVER_CHECKS, checkApi, ...CHANGE_CHECKS, checkUnseenHosts);
}

/**
 * While one host is mistaken for another, the health of both is in doubt, and with it every count of voters. In an
 * outage, the servers that have a datastore are started regardless.
 */
function checkNames(facts: Facts): readonly Refusal[] {
  if (facts.members.identity === null) return [];
  return [...facts.ties.conflicts.keys()].flatMap((name) => {
    const host = facts.host(name);
    return (host && identityBlocker(facts, host)) ?? [];
  });
}

/** For a status, which has more evidence about an outage and gives its own advice on it. */
export function blockersBesidesOutage(facts: Facts): readonly Refusal[] {
  // Each of those hosts has an error of its own.
  if (checkNames(facts).length > 0) return [];
  // A stale commit leaves a cluster healthy, so it must not hide a member list that cannot be trusted.
  const withApi = [diagnosed('lists'), ...CHANGE_CHECKS];
  return firstOf(facts, ...SERVER_CHECKS, ...(facts.members.identity === null ? [] : withApi));
}

/**
 * The first apply records the cluster that responds as the managed one. If that cluster does not know a host which could
 * not be inspected, the host may hold the real cluster whatever its declared role, so nothing is written yet.
 */
function checkUnseenHosts(facts: Facts): readonly Refusal[] {
  const { members, hosts, state } = facts;
  if (!state.observed.isLive || members.isIdentityRecorded || members.nodes === null) return [];
  // A Node that matches no host may be that host under another name.
  const names = new Set(hosts.map(({ host }) => host.nodeName));
  if ([...members.nodes.keys()].some((name) => !names.has(name))) return [];
  return hosts
    .filter((host) => host.desiredRole !== 'nobody' && mayBeServer(host) && !isObserved(host))
    .filter((host) => host.node === null && !host.isMember)
    .flatMap((host) => accessBlocker(facts, host) ?? []);
}

function checkApi(facts: Facts): readonly Refusal[] {
  const { hosts, members, state } = facts;
  if (!state.observed.isLive || members.identity !== null) return [];
  const { cluster } = state.desired;
  // A server that could not be observed may be healthy. For example, every host may have rejected the SSH key.
  const { expected } = membershipOf(facts);
  const unobserved = hosts.filter(
    (host) =>
      host.observation !== null && (host.service('server') === null || (expected.includes(host) && !isObserved(host))),
  );
  const unreached = unobserved.flatMap((host) => hostBlocker(facts, host) ?? []);
  // Quorum is reported as lost only if a server's API was queried, or every server was observed.
  const isUnproven = state.observed.servers.size === 0 && expected.some((host) => unobserved.includes(host));
  if (isUnproven && unreached.length > 0) return unreached;
  // The provisioning tool bootstraps a new cluster; fleet-role never does.
  if (isUninstalled(facts) && hostsWithLeftoverGuards(facts).length === 0) return [];
  const [apiError] = [...state.observed.servers.values()].flatMap(({ identity }) =>
    identity.kind === 'unknown' ? [identity.why] : [],
  );
  const detail = apiError === undefined ? '' : ` (${apiError})`;
  const cause = `No server of ${cluster.name} responds with etcd quorum${detail}, so no role can be changed.`;
  const problem = inline(withCause(cause, adviseOutage(facts)));
  const retryable = hosts.some((host) => host.did('start-service')) && ({ retryable: true } as const);
  return [...unreached, { code: 'no-majority', ...problem, hosts: hosts.map(({ name }) => name), ...retryable }];
}

/** For a cluster on whose hosts k3s is not installed. A plan has no end state to miss. */
export function checkClusterExists({ state: { desired, intent, observed } }: Facts): readonly Refusal[] {
  if (!observed.isLive || COMMANDS[intent.mode].report === 'proposal') return [];
  const { name, servers } = desired.cluster;
  const message = `k3s is not installed on any host of ${name}, and fleet-role never bootstraps a cluster. Create it with your provisioning tool, then run this again.`;
  return [{ code: 'not-provisioned', message, hosts: servers }];
}
