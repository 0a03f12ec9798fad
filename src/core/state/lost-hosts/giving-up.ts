import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import type { ReachedHost } from '../observed/host.js';
import { valueOr } from '../observed/known.js';
import { isLostAndSilent } from './declared-lost.js';

// Decides whether a run may give a host up, which means to continue without it and to remove its etcd member. That
// cannot be undone, so an entry in `fleet_role_lost_hosts` is checked against the cluster.
//
// For example, a pull request declares n3 lost, and n3 comes back before the merge. etcd hears from its member again,
// so the apply does not give it up, even if its SSH is still down.

/**
 * For an unreachable host. `force-unreachable` is taken at its word. An edit may be days old when it is merged, so the
 * cluster has to find the host down as well. An answer to SSH at its address does not show that the host is up.
 */
export function mayGiveUp(facts: Facts, host: HostFacts): boolean {
  if (facts.state.intent.forceUnreachable) return true;
  if (!host.isDeclaredLost) return false;
  if (host.isMember) return host.memberActivity === 'silent' && !mayStartUnguarded(facts, host);
  // The Node of a server stays Ready for a while after the machine has gone down.
  const isDown = !host.node?.ready || host.node.hasServerMetadata;
  return (host.cannotBeMember || facts.members.isSqlite) && isDown;
}

/**
 * Whether k3s could start again as a server that no guard holds, on a lost host that has not been powered off. A
 * removed server would then join again, or bootstrap a second cluster.
 */
export function mayStartUnguarded(facts: Facts, { observation, mayHostHeadscale }: HostFacts): boolean {
  if (observation?.kind !== 'unreachable' || !observation.answersSsh) return false;
  const { inspected } = observation;

  // An apply is recorded only once the guards of every server but Headscale's are active. Where the services cannot be
  // inspected, such a server therefore counts as guarded, unless its files show otherwise.
  const wasGuarded = facts.isAdopted && !mayHostHeadscale;
  if (inspected === undefined) return !wasGuarded;
  const hasNoContainers = inspected.engine !== undefined || inspected.takenDown !== undefined;
  if (hasNoContainers && inspected.roleFile !== 'unknown') return !wasGuarded || lacksGuardFiles(inspected);
  const server = valueOr(inspected.services, null)?.server;
  if (server === undefined) return !wasGuarded || Boolean(inspected.guardDifferences?.length);

  if (server.state === 'absent') return false;
  if (!server.guarded) return true;
  // A server that runs without a datastore is past its guards, and joins as soon as its old member is removed.
  const isUp = server.state === 'running' || server.state === 'starting';
  return isUp && valueOr(inspected.datastore, null) === 'none' && !server.isCrashLooping;
}

function lacksGuardFiles({ roleFile, hasGuards, hasEarlierGuards }: ReachedHost): boolean {
  return roleFile === null || !(hasGuards || hasEarlierGuards);
}

/**
 * Whether this run or an earlier one has set out to continue without the host, even if it answers now. A step that
 * fails on such a host need not fail the run.
 */
export function wasGivenUp({ members, state }: Facts, host: HostFacts): boolean {
  const member = members.memberOf(host.host);
  if (host.isMember && member !== null) return isLostAndSilent(state, host.entry, member);
  const { deferred = [], removed = [] } = members.record?.pending ?? {};
  // The host was unreachable when a run removed it from the cluster.
  if (host.node === null) return removed.some((each) => each.host === host.name);
  // The member of a lost server is gone, but the host has not been made an agent yet.
  return host.node.hasServerMetadata && (host.isDeclaredLost || deferred.includes(host.name));
}
