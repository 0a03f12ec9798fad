import type { Facts, HostFacts } from '../facts.js';
import { quorumOf } from '../members.js';
import { valueOr } from '../observation.js';
import type { Refusal, RefusalCode } from '../refusal.js';

// The rules that keep a cluster alive while its members change. Each is asked right before the deed, and answers with
// the reason against it, or with null.

export type SafetyRule = (facts: Facts, host: HostFacts) => Refusal | null;

function refuse(code: RefusalCode, host: HostFacts, message: string, retryable = false): Refusal {
  return { code, message, hosts: [host.name], ...(retryable && { retryable }) };
}

/** etcd changes its members only while more than half of its voters answer. */
const quorumNow: SafetyRule = ({ members }, host) => {
  if (members.hasQuorum) return null;
  const [well, all] = [members.healthyVoters.length, members.voters.length];
  const message = `${host.name} stays as it is: ${well} of ${all} servers answer, and ${quorumOf(all)} are needed to change anything. Bring another server up.`;
  return refuse('no-quorum', host, message, true);
};

/** Two changes at once can leave a cluster without a majority that both halves agree on. */
const oneAtATime: SafetyRule = ({ members, hosts }, host) => {
  const own = members.memberOf(host.host);
  const open = members.all.find((member) => member !== own && (member.learner || member.name === ''));
  const asked = hosts.find((other) => other !== host && other.isMember && other.node?.removalRequested === true);
  // A server that runs and is not listed yet may join at any moment.
  const joining = hosts.find(
    (other) => other !== host && other.member === 'none' && other.isUp('server') && !other.isFenced,
  );
  const who = open === undefined ? (asked ?? joining)?.name : (members.hostOf(open) ?? open.addresses.join());
  if (who === undefined) return null;
  const message = `${host.name} waits: ${who} is just joining or leaving the cluster, and servers change one at a time.`;
  return refuse('pending-change', host, message, true);
};

/** The way out for a server that is to go and cannot be reached. */
export const FORCE_HINT = 'If its machine is gone for good, run this again with force-unreachable: true.';

/** A server that does not answer leaves no room for another change; it is mended, or taken out, first. */
const othersAnswer: SafetyRule = ({ members, hosts }, host) => {
  const own = members.memberOf(host.host);
  const sick = members.voters.find((member) => member !== own && !members.isHealthy(member));
  // Taking the sick one itself out is what makes the others well.
  if (sick === undefined || (host.needsMemberRemoval && !host.isHealthyVoter)) return null;
  const name = members.hostOf(sick);
  const wanted = hosts.find((other) => other.name === name)?.desiredRole ?? 'nobody';
  const way =
    wanted === 'server'
      ? `Bring it up, or give it a fresh start with mode: rejoin and host: ${name}.`
      : name === null
        ? `It is no host of the inventory: list its machine as an agent. ${FORCE_HINT}`
        : FORCE_HINT;
  const message = `${host.name} stays as it is: the server ${name ?? sick.name} does not answer, and no server is added or taken out beside one that is lost. ${way}`;
  // Nobody brings back a machine that has left the inventory.
  return refuse('unhealthy-voter', host, message, wanted !== 'nobody');
};

/** Without a token k3s would not join, but start a cluster of its own. */
const hasToken: SafetyRule = (_facts, host) => {
  if (host.current === null || valueOr(host.current.token, false)) return null;
  const why = host.current.token.kind === 'unknown' ? ` (${host.current.token.why})` : '';
  const message = `${host.name} does not join: it has no token that k3s could join with${why}, and without one k3s starts a cluster of its own. Set K3S_TOKEN for it.`;
  return refuse('no-token', host, message);
};

/** Who takes a server's place comes before the server goes. */
const addedFirst: SafetyRule = ({ hosts }, host) => {
  if (!host.isHealthyVoter || host.needsRejoin) return null;
  const missing = hosts.filter((other) => other.desiredRole === 'server' && !other.isMember);
  if (missing.length === 0) return null;
  const names = missing.map(({ name }) => name).join(', ');
  const message = `${host.name} stays a server: ${names} should be one and is not yet, and a server joins before another leaves. Make ${names} reachable, or declare another host in its place.`;
  return refuse('pending-change', host, message);
};

/** A former server that starts by itself would come back, or begin a second cluster. */
const staysDown: SafetyRule = ({ state }, host) => {
  // k3s that runs without its data joins anew as soon as its old member is gone.
  const wouldJoin = host.isUp('server') && !host.hasDatastore;
  if ((host.isFenced && !wouldJoin) || (host.current === null && state.intent.forceUnreachable)) return null;
  const message = `${host.name} stays a server: nothing would keep it from starting as one again. Let fleet-role bring its guards into force (rollout: true), then run this again.`;
  return refuse('guards', host, message);
};

/** A host that would join through the server that leaves would find nobody at its next start. */
const nobodyJoinsThrough: SafetyRule = (facts, host) => {
  // A server that has its data needs nobody to join.
  const needs = (other: HostFacts): boolean =>
    other.desiredRole !== 'nobody' && !(other.member === 'voter' && other.hasDatastore);
  const others = facts.joiningThrough(host).filter(needs);
  if (others.length === 0) return null;
  const names = others.map(({ name }) => name).join(', ');
  const fixed = others
    .find((other) => other.host.serverUrl !== null)
    ?.host.sources.get('github_runner_cluster_server_url');
  const at = fixed?.file == null ? '' : ` (${fixed.file}:${fixed.line})`;
  const way = fixed === undefined ? 'Run this again once they are reachable.' : `Change their server_url${at}.`;
  return refuse(
    'joins-leaving',
    host,
    `${host.name} stays a server: ${names} would join the cluster through it. ${way}`,
  );
};

/** The rules by what they are asked for; the model takes one out to see the accident that it prevents. */
export interface SafetyRules {
  /** Asked right before k3s is started on a host that is no member yet. */
  readonly join: readonly SafetyRule[];
  /** Asked right before a member is asked away. */
  readonly leave: readonly SafetyRule[];
}

export const SAFETY_RULES: SafetyRules = {
  join: [hasToken, quorumNow, oneAtATime, othersAnswer],
  // Whether it stays down is asked last, since that can be brought about.
  leave: [quorumNow, oneAtATime, othersAnswer, addedFirst, nobodyJoinsThrough, staysDown],
};

/** Why this host may not join the cluster as a server now; null when it may. */
export function checkMemberJoin(facts: Facts, host: HostFacts): Refusal | null {
  return firstReason(facts.rules.join, facts, host);
}

/** Why this member may not be asked away now; null when it may. */
export function checkMemberRemoval(facts: Facts, host: HostFacts): Refusal | null {
  return firstReason(facts.rules.leave, facts, host);
}

/** Why this server may not restart now, which it does for its guards alone; null when it may. */
export function checkServerRestart(facts: Facts, host: HostFacts): Refusal | null {
  const { length } = facts.members.voters;
  if (!host.isHealthyVoter) return null;
  if (length > 2 || facts.state.intent.rollout) return firstReason([quorumNow, oneAtATime, othersAnswer], facts, host);
  const message = `${host.name} runs without the guards, and while it restarts with them the API is away, since there ${length === 1 ? 'is no other server' : 'are only two servers'}. Run this once with rollout: true, at a time when that may be.`;
  return refuse('guards', host, message);
}

function firstReason(rules: readonly SafetyRule[], facts: Facts, host: HostFacts): Refusal | null {
  for (const rule of rules) {
    const reason = rule(facts, host);
    if (reason !== null) return reason;
  }
  return null;
}
