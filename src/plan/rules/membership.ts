import type { Facts, SafetyRule, SafetyRules } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { quorumOf } from '../members.js';
import { valueOr } from '../observation.js';
import type { Refusal, RefusalCode } from '../refusal.js';

// The rules that keep etcd available during membership changes. They are checked immediately before each change.

function refuse(code: RefusalCode, host: HostFacts, message: string, retryable = false): Refusal {
  return { code, message, hosts: [host.name], ...(retryable && { retryable }) };
}

/** etcd cannot change its membership without quorum. */
const requireQuorum: SafetyRule = ({ members }, host) => {
  if (members.hasQuorum) return null;
  const [healthy, all] = [members.healthyVoters.length, members.voters.length];
  const message = `${host.name} cannot be changed because etcd has lost quorum: ${healthy} of ${all} servers ${healthy === 1 ? 'is' : 'are'} healthy, and quorum requires ${quorumOf(all)}. Restore the unhealthy servers, then run this again.`;
  return refuse('no-quorum', host, message, true);
};

/** Concurrent membership changes can leave the members without a common majority. */
const requireNoPendingChange: SafetyRule = ({ members, hosts }, host) => {
  const own = members.memberOf(host.host);
  const pending = members.all.find((member) => member !== own && (member.learner || member.name === ''));
  const leaving = hosts.find((other) => other !== host && other.isMember && other.node?.removalRequested === true);
  // A server that runs and is not listed yet may join at any moment.
  const joining = hosts.find(
    (other) => other !== host && other.member === 'none' && other.isUp('server') && !other.isFenced,
  );
  const changing =
    pending === undefined ? (leaving ?? joining)?.name : (members.hostOf(pending) ?? pending.addresses.join());
  if (changing === undefined) return null;
  const message = `${host.name} cannot be changed while ${changing} is joining or leaving etcd. Wait for that change to finish, then run this again.`;
  return refuse('pending-change', host, message, true);
};

/** The fix for an unreachable server that has to be removed. */
export const FORCE_HINT = 'If the machine is permanently lost, run this again with force-unreachable: true.';

/** An unhealthy voter must be repaired or removed before any other membership change. */
const requireHealthyVoters: SafetyRule = ({ members, hosts }, host) => {
  const own = members.memberOf(host.host);
  const unhealthy = members.voters.find((member) => member !== own && !members.isHealthy(member));
  // Removing an unhealthy member is allowed, because it cannot reduce fault tolerance.
  if (unhealthy === undefined || (host.needsMemberRemoval && !host.isHealthyVoter)) return null;
  const name = members.hostOf(unhealthy);
  const wanted = hosts.find((other) => other.name === name)?.desiredRole ?? 'nobody';
  const fix =
    wanted === 'server'
      ? `Restore that server, or run fleet-role with mode: rejoin and host: ${name}.`
      : name === null
        ? `That server is not in the inventory. To remove it, declare its host as an agent. ${FORCE_HINT}`
        : FORCE_HINT;
  const message = `${host.name} cannot be changed while server ${name ?? unhealthy.name} is unhealthy. ${fix}`;
  // A host that is not in the inventory is unlikely to recover, so there is no point in waiting.
  return refuse('unhealthy-voter', host, message, wanted !== 'nobody');
};

const requireToken: SafetyRule = (_facts, host) => {
  if (host.current === null || valueOr(host.current.token, false)) return null;
  const why = host.current.token.kind === 'unknown' ? ` (${host.current.token.why})` : '';
  const message = `${host.name} cannot join because no join token was found there${why}. Without a token, k3s would bootstrap a new cluster. Set K3S_TOKEN on the host.`;
  return refuse('no-token', host, message);
};

/** New servers join before a healthy server leaves, which preserves fault tolerance. */
const requireReplacementFirst: SafetyRule = ({ hosts }, host) => {
  if (!host.isHealthyVoter || host.needsRejoin) return null;
  const missing = hosts.filter((other) => other.desiredRole === 'server' && !other.isMember);
  if (missing.length === 0) return null;
  const names = missing.map(({ name }) => name).join(', ');
  const message = `${host.name} cannot leave etcd until ${names} ${missing.length === 1 ? 'has' : 'have'} joined. Make ${names} reachable, or declare a different replacement.`;
  return refuse('pending-change', host, message);
};

/** A removed server that restarts would join again or bootstrap a second cluster. */
const requireFencing: SafetyRule = ({ state }, host) => {
  // A running server without a datastore joins again as soon as its old member is removed.
  const wouldJoin = host.isUp('server') && !host.hasDatastore;
  if ((host.isFenced && !wouldJoin) || (host.current === null && state.intent.forceUnreachable)) return null;
  const message = `${host.name} cannot leave etcd because nothing prevents it from restarting as a server. Activate its guards with rollout: true, then run this again.`;
  return refuse('guards', host, message);
};

/** A host whose join URL points to a removed server could not join at its next start. */
const requireNoDependentJoinUrls: SafetyRule = (facts, host) => {
  // A voter with a datastore does not use its join URL.
  const needsJoinUrl = (other: HostFacts): boolean =>
    other.desiredRole !== 'nobody' && !(other.member === 'voter' && other.hasDatastore);
  const others = facts.joinUrls.joiningThrough(host).filter(needsJoinUrl);
  if (others.length === 0) return null;
  const names = others.map(({ name }) => name).join(', ');
  const fixed = others
    .find((other) => other.host.serverUrl !== null)
    ?.host.sources.get('github_runner_cluster_server_url');
  const at = fixed?.file == null ? '' : ` (${fixed.file}:${fixed.line})`;
  const fix =
    fixed === undefined
      ? 'Run this again once those hosts are reachable.'
      : `Change github_runner_cluster_server_url${at}.`;
  return refuse(
    'joins-leaving',
    host,
    `${host.name} cannot leave etcd because the join URL of ${names} points to it. ${fix}`,
  );
};

export const SAFETY_RULES: SafetyRules = {
  join: [requireToken, requireQuorum, requireNoPendingChange, requireHealthyVoters],
  // Fencing comes last, because the planner responds to that refusal by fencing the host.
  leave: [
    requireQuorum,
    requireNoPendingChange,
    requireHealthyVoters,
    requireReplacementFirst,
    requireNoDependentJoinUrls,
    requireFencing,
  ],
};

/** Why this host may not join the cluster as a server now; null when it may. */
export function checkMemberJoin(facts: Facts, host: HostFacts): Refusal | null {
  return firstRefusal(facts.rules.join, facts, host);
}

/** Why this member may not be removed now; null if it may. */
export function checkMemberRemoval(facts: Facts, host: HostFacts): Refusal | null {
  return firstRefusal(facts.rules.leave, facts, host);
}

/** Why this server may not restart now to activate its guards; null if it may. */
export function checkServerRestart(facts: Facts, host: HostFacts): Refusal | null {
  const { length } = facts.members.voters;
  if (!host.isHealthyVoter) return null;
  if (length > 2 || facts.state.intent.rollout)
    return firstRefusal([requireQuorum, requireNoPendingChange, requireHealthyVoters], facts, host);
  const message = `${host.name} must restart to activate its guards. The API would be unavailable meanwhile, because the cluster has only ${length === 1 ? 'one server' : 'two servers'}. Run this once with rollout: true when a short outage is acceptable.`;
  return refuse('guards', host, message);
}

function firstRefusal(rules: readonly SafetyRule[], facts: Facts, host: HostFacts): Refusal | null {
  for (const rule of rules) {
    const reason = rule(facts, host);
    if (reason !== null) return reason;
  }
  return null;
}
