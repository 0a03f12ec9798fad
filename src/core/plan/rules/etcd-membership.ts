import { describeUnlistedMemberRemoval, ghostMembers } from '#core/diagnosis/cluster/unlisted.js';
import { finding, findingToNotice } from '#core/diagnosis/finding.js';
import { adviseRepairingReplacement } from '#core/diagnosis/lost-hosts/broken-replacement.js';
import { adviseHostRepair } from '#core/diagnosis/views/status.js';
import { optionValue } from '#core/messages/option-names.js';
import { type Advice, inlineCommands, withCause } from '#core/operations/advice.js';
import { noticeAsAdvice, type Refusal, type RefusalCode } from '#core/operations/refusal.js';
import { APPLY, FORCED_APPLY, MANUAL, quoteCommands, type Remedy, remedyOf, STATUS } from '#core/operations/remedy.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { isObserved } from '#core/state/etcd/voters.js';
import type { Facts, SafetyRule, SafetyRules } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { findAbsence, isGivenUp } from '#core/state/lost-hosts/absence.js';
import { isDeadVoter, listPendingReplacements } from '#core/state/lost-hosts/dead-voters.js';
import { valueOr } from '#core/state/observed/known.js';
import { rolloutScope } from '#core/state/restart/rollout.js';
import { rejoinTarget } from '#core/state/run-kind.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { checkServerPeer } from '../role-change/config-peers.js';
import { requireNoServerOut, requireNotTakenOut } from './drain.js';
import { accessBlocker, disruptionBlocker, hostBlocker } from './host-blockers.js';

// The rules that keep etcd available during membership changes. They are checked immediately before each change, in the
// order of `SAFETY_RULES`, and the first refusal is reported. A run waits for a `retryable` refusal to end.
//
// For example, an edit replaces the server n3 with n4. `requireReplacementFirst` keeps n3 in etcd until n4 has joined.
// If n2 fails meanwhile, `requireHealthyVoters` holds both changes back.

function refuse(code: RefusalCode, host: HostFacts, message: string, remedy: Remedy, retryable = false): Refusal {
  const refusal = { code, message, hosts: [host.name], remedy };
  return retryable ? { ...refusal, retryable } : refusal;
}

/** A refusal for `host` that ends when the problem of `other` does, and so has that problem's fix. */
function refuseBecauseOf(facts: Facts, code: RefusalCode, host: HostFacts, cause: string, other: HostFacts): Refusal {
  const repair = adviseHostRepair(facts, other);
  // An apply is no fix for a host that it refuses to change.
  const blocker = repair.remedy.actions[0]?.kind === 'apply' ? hostBlocker(facts, other) : null;
  const fix = blocker === null ? repair : noticeAsAdvice(blocker);
  return { code, hosts: [host.name], causedBy: other.name, ...inlineCommands(withCause(cause, fix)) };
}

/** etcd cannot change its membership without quorum. */
const requireQuorum: SafetyRule = (facts, host) => {
  const { members, hosts } = facts;
  if (members.hasQuorum) return null;
  if (members.isSqlite) {
    const cause = `${host.name} cannot join until the cluster has migrated from SQLite to etcd.`;
    return findingToNotice('no-quorum', { ...finding(cause, 'To migrate it, run:', APPLY), hosts: [host.name] });
  }
  const healthy = members.healthyVoters.length;
  const all = members.voters.length;
  const unobserved = namesOf(hosts.filter((each) => each.member === 'voter' && !isObserved(each)));
  // A member that the inventory lacks cannot be observed. It counts as unhealthy, although etcd may have quorum with it.
  const [ghost] = unobserved.length === 0 ? ghostMembers(facts) : [];
  if (ghost !== undefined)
    return { ...findingToNotice('no-quorum', { ...ghost, hosts: [host.name] }), retryable: true };
  const count = `${healthy} of ${all} servers ${healthy === 1 ? 'is' : 'are'}`;
  const cause =
    unobserved.length === 0
      ? `etcd has lost quorum: ${count} healthy`
      : `${unobserved.join(', ')} could not be inspected: only ${count} known to be healthy`;
  const problem = `${host.name} cannot be changed because ${cause}, and quorum requires ${quorumOf(all)}.`;
  const found = finding(problem, 'To see how to restore the servers, run:', STATUS);
  return { ...findingToNotice('no-quorum', { ...found, hosts: [host.name] }), retryable: true };
};

/** Concurrent membership changes can leave the members without a common majority. */
const requireNoPendingChange: SafetyRule = (facts, host) => {
  const changing = findOtherMemberInTransition(facts, host);
  if (changing === undefined) return null;
  const message = `${host.name} cannot be changed while ${changing} is joining or leaving etcd. Wait for that change to finish, then run this again. If it does not finish, run ${quoteCommands(STATUS)}.`;
  return refuse('pending-change', host, message, { actions: [{ kind: 'wait' }], fallback: [STATUS] }, true);
};

/** The name, or failing that the addresses, of another server that is joining or leaving etcd. */
function findOtherMemberInTransition({ members, hosts }: Facts, host: HostFacts): string | undefined {
  const own = members.memberOf(host.host);
  // A member has no name until its server has started.
  const learner = members.all.find((member) => member !== own && (member.learner || member.name === ''));
  if (learner !== undefined) return members.hostOf(learner) ?? learner.addresses.join();
  const leaving = hosts.find((other) => other !== host && other.isMember && other.node?.removalRequested === true);
  if (leaving !== undefined) return leaving.name;
  // A server that runs and is not listed yet may join at any moment.
  const joining = hosts.find(
    (other) => other !== host && other.member === 'none' && other.isUp('server') && !other.isFenceEnforced,
  );
  return joining?.name;
}

/** An unhealthy voter must be repaired or removed before any other membership change. */
const requireHealthyVoters: SafetyRule = (facts, host) => {
  const { members } = facts;
  const own = members.memberOf(host.host);
  const unhealthy = members.voters.find((member) => member !== own && !members.isHealthy(member));
  // Removing an unhealthy member is allowed, because it cannot reduce fault tolerance.
  if (unhealthy === undefined || (host.needsMemberRemoval && !host.isHealthyVoter)) return null;
  const voter = facts.host(members.hostOf(unhealthy) ?? '');
  const cause = `${host.name} cannot be changed while server ${voter?.name ?? unhealthy.name} is unhealthy.`;
  if (voter === undefined) {
    const fix = `That server matches no host of the inventory. ${describeUnlistedMemberRemoval()}`;
    const declare = { kind: 'declare', host: unhealthy.nodeName ?? unhealthy.name, role: 'agent' } as const;
    return refuse('unhealthy-voter', host, `${cause} ${fix}`, remedyOf(declare, APPLY));
  }
  const refusal = refuseBecauseOf(facts, 'unhealthy-voter', host, cause, voter);
  return isWorthWaitingFor(facts, voter) ? { ...refusal, retryable: true } : refusal;
};

/** Whether an unhealthy voter may recover by itself, and the operator still wants it to. */
function isWorthWaitingFor(facts: Facts, voter: HostFacts): boolean {
  if (voter.desiredRole === 'nobody' || voter.isTakenOut) return false;
  if (voter.isDeclaredLost && voter.answersSsh) return false;
  // An edit that demotes a dead server is usually meant to replace it, so a wait would only delay that advice. But a
  // run that has drained a node has more to lose by stopping, so it waits.
  const hasDrained = facts.hosts.some((each) => each.did('drain'));
  if (voter.desiredRole === 'agent' && isDeadVoter(facts, voter) && !hasDrained) return false;
  // The cause of an unknown state may pass: Docker may be about to start, for example.
  if (voter.current === null || voter.unknownState !== null) return true;
  // A fault that was observed, such as a disk that has turned read-only or a missing datastore, does not.
  return voter.hasEtcdDatastore && !isDeadVoter(facts, voter);
}

/**
 * A healthy voter may not stop while another server is taken out. One that is down adds nothing to quorum, so it may.
 */
const requireSpareVoter: SafetyRule = (facts, host) => (host.isHealthyVoter ? requireNoServerOut(facts, host) : null);

/** A server may rejoin while it is taken out, as after a new disk. An agent that is taken out is not promoted. */
const requireAvailableAgent: SafetyRule = (facts, host) =>
  host.node?.hasServerMetadata ? null : requireNotTakenOut(facts, host);

const requireToken: SafetyRule = (_facts, host) => {
  if (host.current === null || valueOr(host.current.token, false)) return null;
  const why = host.current.token.kind === 'unknown' ? ` (${host.current.token.why})` : '';
  const message = `${host.name} cannot join because no join token was found there${why}. Without a token, k3s would bootstrap a new cluster. Set K3S_TOKEN on the host.`;
  return refuse('no-token', host, message, MANUAL);
};

/** The rules for a join that concern only the joining host. */
const CANDIDATE_RULES: readonly SafetyRule[] = [requireAvailableAgent, requireToken];

/**
 * etcd adds no member while a voter is down, so that voter leaves before its replacement joins. If the replacement then
 * failed to join, the cluster would be one member short, and the old server could no longer return by waking up.
 *
 * The preflight checks and the drain complete this rule: see `core/preflight/repairs.ts` and `drainReplacementFirst`.
 */
const requireUsableReplacement: SafetyRule = (facts, host) => {
  for (const replacement of listPendingReplacements(facts, host)) {
    const cause = `${host.name} stays in etcd until its replacement ${replacement.name} can join.`;
    // This refusal names only the failed host, so a report gives the failure in its place.
    if (facts.state.intent.failedHosts?.includes(replacement.name))
      return refuse('pending-change', replacement, `${cause} A step has failed there.`, remedyOf(APPLY));
    const fault = findReplacementFault(facts, replacement);
    if (fault === null) continue;
    const advice = inlineCommands(withCause(cause, fault));
    return { code: 'pending-change', hosts: [host.name], causedBy: replacement.name, ...advice };
  }
  return null;
};

/** What would keep this host from joining even if every member were healthy; null if nothing is known to. */
function findReplacementFault(facts: Facts, host: HostFacts): Advice | null {
  const blocker = hostBlocker(facts, host);
  if (blocker !== null) return noticeAsAdvice(blocker);
  const refusal = firstRefusal([...CANDIDATE_RULES, checkServerPeer, disruptionBlocker], facts, host);
  return refusal === null ? adviseRepairingReplacement(facts, host) : noticeAsAdvice(refusal);
}

/** New servers join before a healthy server leaves, which preserves fault tolerance. */
const requireReplacementFirst: SafetyRule = (facts, host) => {
  if (!host.isHealthyVoter || host.needsRejoin) return null;
  const missing = facts.hosts.filter((other) => other.desiredRole === 'server' && !other.isMember);
  if (missing[0] === undefined) return null;
  const names = namesOf(missing).join(', ');
  const cause = `${host.name} cannot leave etcd until ${names} ${missing.length === 1 ? 'has' : 'have'} joined.`;
  return refuseBecauseOf(facts, 'pending-change', host, cause, missing[0]);
};

/**
 * Members are matched to hosts by node name. A new machine may have the name of a server that the inventory lacks, and
 * that server would join again after each removal. Its member still talks to the others, although the host does not
 * run it.
 */
const requireOwnMember: SafetyRule = ({ members }, host) => {
  const { name } = host;
  // If etcd's metrics could not be read, only the member's return after its removal shows that.
  const hasReturned = host.current !== null && host.did('confirm-removed') && !host.isUp('server');
  if (host.memberActivity !== 'elsewhere' && !hasReturned) return null;
  const { nodeName, addresses = [] } = members.memberOf(host.host) ?? {};
  const message = `The etcd member of ${name} is not removed, because another machine (${addresses.join(', ')}) runs as node ${nodeName}. If ${name} should be that machine, correct its ansible_host. Otherwise, list that machine in the inventory, and give ${name} another node name.`;
  return refuse('unknown-node', host, message, MANUAL);
};

/** The operator has promised that a lost machine is off. A member that is back after its removal disproves it. */
const requireLostServerGone: SafetyRule = (_facts, host) => {
  if (host.current !== null || !host.did('confirm-removed')) return null;
  const message = `${host.name} does not answer SSH, but joined etcd again after its member was removed, so k3s still runs there. Correct its ansible_host, or power the machine off. Then run this again.`;
  return refuse('unknown-node', host, message, MANUAL);
};

/** A removed server that restarts would join again or bootstrap a second cluster. */
const requireFencing: SafetyRule = (facts, host) => {
  // A running server without a datastore joins again as soon as its old member is removed.
  const wouldJoin = host.isUp('server') && !host.hasEtcdDatastore;
  if ((host.isFenceEnforced && !wouldJoin) || isGivenUp(facts, host)) return null;
  const message = `${host.name} cannot leave etcd because nothing prevents it from restarting as a server. Activate its guards with ${optionValue('rollout', true)}, then run this again.`;
  return refuse('guards', host, message, rolloutRemedy(facts));
};

/** A host whose join URL points to a removed server could not join at its next start. */
const requireNoDependentJoinUrls: SafetyRule = (facts, host) => {
  // A voter with a datastore does not use its join URL. On a host without k3s, the URL is corrected once it has k3s,
  // and on one that is taken out and down, at its uncordon.
  const needsJoinUrl = (other: HostFacts): boolean =>
    other.desiredRole !== 'nobody' &&
    findAbsence(facts, other)?.reason !== 'taken-out' &&
    (other.current === null || other.isProvisioned) &&
    !(other.member === 'voter' && other.hasEtcdDatastore);
  // A rejoin cannot rewrite the URL on a host with a fault such as a read-only disk. That URL works again once the
  // server has rejoined, so the rejoin does not wait for the host's repair.
  const isPassedOver = (other: HostFacts): boolean =>
    rejoinTarget(facts.state.intent) === host.name && accessBlocker(facts, other) !== null;
  const others = facts.joinUrls.joiningThrough(host).filter((other) => needsJoinUrl(other) && !isPassedOver(other));
  if (others.length === 0) return null;
  const message = `${host.name} cannot leave etcd because the join URL of ${listOf(others)} points to it. ${adviseOnJoinUrls(others)}`;
  return refuse('joins-leaving', host, message, MANUAL);
};

/**
 * An apply rewrites every join URL that it can. One remains if the inventory sets it, or if its host is unreachable.
 */
function adviseOnJoinUrls(hosts: readonly HostFacts[]): string {
  const withFixedUrl = hosts.find(({ host }) => host.serverUrl !== null);
  const source = withFixedUrl?.host.sources.get('github_runner_cluster_server_url');
  if (source === undefined) return 'Run this again once those hosts are reachable.';
  const location = source.file == null ? '' : ` (${source.file}:${source.line})`;
  return `Change github_runner_cluster_server_url${location}.`;
}

export const SAFETY_RULES: SafetyRules = {
  join: [...CANDIDATE_RULES, requireQuorum, requireNoPendingChange, requireHealthyVoters],
  // Fencing comes last, because the planner responds to that refusal by fencing the host.
  leave: [
    requireOwnMember,
    requireQuorum,
    requireNoPendingChange,
    requireHealthyVoters,
    requireSpareVoter,
    requireReplacementFirst,
    requireUsableReplacement,
    requireNoDependentJoinUrls,
    requireLostServerGone,
    requireFencing,
  ],
};

/** Why this host may not join the cluster as a server now; null when it may. */
export function checkMemberJoin(facts: Facts, host: HostFacts): Refusal | null {
  return firstRefusal((facts.rules ?? SAFETY_RULES).join, facts, host);
}

/** Why a server that is already trying to join cannot succeed; null if it can. */
export function checkWaitingJoin(facts: Facts, host: HostFacts): Refusal | null {
  return firstRefusal([requireQuorum, requireHealthyVoters], facts, host);
}

/** Why this member may not be removed now; null if it may. */
export function checkMemberRemoval(facts: Facts, host: HostFacts): Refusal | null {
  return firstRefusal((facts.rules ?? SAFETY_RULES).leave, facts, host);
}

/** Why the other members cannot spare this healthy voter now; null if they can. */
export function checkVoterRestart(facts: Facts, host: HostFacts): Refusal | null {
  return firstRefusal([requireQuorum, requireNoPendingChange, requireHealthyVoters, requireSpareVoter], facts, host);
}

/** Why this server may not restart now to activate its guards; null if it may. */
export function checkServerRestart(facts: Facts, host: HostFacts): Refusal | null {
  if (!host.isHealthyVoter) return null;
  const voterCount = facts.members.voters.length;
  // With fewer than three voters, the restart is an outage. The operator accepts that by asking for a rollout.
  if (voterCount > 2 || rolloutScope(facts.state) !== 'none') return checkVoterRestart(facts, host);
  const message = `${host.name} must restart to activate its guards. The API would be unavailable meanwhile, because the cluster has only ${voterCount === 1 ? 'one server' : 'two servers'}. Run this once with ${optionValue('rollout', true)} when a short outage is acceptable.`;
  return refuse('guards', host, message, rolloutRemedy(facts));
}

/** A run that has given up a lost server would be refused without `force-unreachable`. */
function rolloutRemedy({ state }: Facts): Remedy {
  return remedyOf({ ...(state.intent.forceUnreachable ? FORCED_APPLY : APPLY), rollout: true });
}

function firstRefusal(rules: readonly SafetyRule[], facts: Facts, host: HostFacts): Refusal | null {
  for (const rule of rules) {
    const reason = rule(facts, host);
    if (reason !== null) return reason;
  }
  return null;
}
