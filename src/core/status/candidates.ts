// A status says which agents could become servers. For each agent, `planPromotion` plans an inventory edit that does
// not exist, and the preflight checks of that plan give the verdict.
//
// For example, with the servers n1, n2 and n3, the agent n4 is checked as a fourth server. If n3 is dead, n4 is checked
// as its replacement instead, because no server can join beside a voter that is down.

import type { Host } from '#core/fleet/fleet.js';
import { formatJoinUrl } from '#core/fleet/join-urls.js';
import { asEnabled } from '#core/fleet/topology/declare-cluster.js';
import { planSteps } from '#core/plan/simulate-run.js';
import type { CheckOutcome, Preflight } from '#core/preflight/check.js';
import { isRunning, Scope } from '#core/preflight/scope.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import type { Desired, DesiredHost } from '#core/state/desired.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { inferApiPort } from '#core/state/join-urls/api-port.js';
import { isGivenUp } from '#core/state/lost-hosts/absence.js';
import {
  findMemberNodeName,
  isDeadVoter,
  listDeadVoters,
  listServersToReplace,
} from '#core/state/lost-hosts/dead-voters.js';
import { withUnreachable } from '#core/state/lost-hosts/unusable-hosts.js';
import type { Unreachable } from '#core/state/observed/host.js';
import { known, valueOr } from '#core/state/observed/known.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { namesOf } from '#core/text/lists.js';
import type { Candidate } from './status-json.js';

type CandidateFinding = Candidate['findings'][number] & {
  /** The message without its fix. The advice on replacing a dead server quotes it. */
  readonly cause: string;
  /** The finding concerns volumes that an earlier role change left behind, which a status reports separately. */
  readonly isAboutLeftovers?: boolean;
};

/** A candidate whose findings still have the fields that the status JSON omits. */
export interface CheckedCandidate extends Candidate {
  readonly findings: readonly CandidateFinding[];
}

/** Every server probes each candidate, so checking all agents of a large fleet would take minutes. */
export const MAX_CANDIDATES = 20;

/** The hosts that are agents and stay in the cluster, whether or not they run. */
export function listStayingAgents(facts: Facts): readonly HostFacts[] {
  const { hosts, state } = facts;
  if (!state.desired.cluster.valid) return [];
  return hosts.filter(
    (host) =>
      !host.isMember &&
      !host.entry.leaving &&
      !isDeadVoter(facts, host) &&
      (host.runningRole ?? host.desiredRole) === 'agent',
  );
}

/** The running agents to check, with those that the inventory marks as eligible first. */
export function agentsToCheck(facts: Facts): readonly HostFacts[] {
  if (!facts.members.isApiUp) return [];
  return listStayingAgents(facts)
    .filter((host) => isRunning(host))
    .toSorted((a, b) => Number(b.host.eligible === true) - Number(a.host.eligible === true))
    .slice(0, MAX_CANDIDATES);
}

/** Plans the promotion of one agent, as if the cluster were adopted. Dead servers are demoted as lost hosts. */
export function planPromotion(facts: Facts, agent: HostFacts): Scope {
  const lost = namesOf([...new Set([...listDeadVoters(facts), ...listServersToReplace(facts)])]);
  const edited: ClusterState = {
    desired: declarePromotion(facts, agent, lost),
    observed: observeAsAdopted(facts.state),
    intent: { ...facts.state.intent, allowRollback: true, forceUnreachable: lost.length > 0 },
  };
  const unreachable = new Map<string, Unreachable>(
    lost.map((name) => [name, { kind: 'unreachable', message: `${name} is lost.` }]),
  );
  const state = withUnreachable(edited, unreachable);
  const { steps, refused } = planSteps(state);
  return new Scope(state, { steps, refusals: refused });
}

/** An inventory that has only the current servers and the agent as servers, and the lost servers as agents. */
function declarePromotion(facts: Facts, agent: HostFacts, lost: readonly string[]): Desired {
  const involved = facts.hosts.filter((host) => host === agent || host.hasServer || lost.includes(host.name));
  const survivor = involved.find((host) => host.isHealthyVoter)?.host;
  const survivorUrl = survivor === undefined ? null : formatJoinUrl(survivor.address, inferApiPort(facts));

  /** As in a move, a URL that names a lost server follows to a healthy one, unless the inventory sets it explicitly. */
  const redirect = (host: Host, url: string | null): string | null => {
    if (host.serverUrl !== null) return url;
    const target = facts.joinUrls.targetOf(url ?? '');
    return lost.includes(target?.name ?? '') ? survivorUrl : url;
  };

  const declare = (hostFacts: HostFacts): Host => {
    const { name, host } = hostFacts;
    if (lost.includes(name)) return { ...host, role: 'agent', nodeName: findMemberNodeName(facts, hostFacts) };
    const joinUrl = redirect(host, host.joinUrl);
    const wouldJoinItself = host === survivor && joinUrl !== host.joinUrl;
    const tlsSans = [...new Set([...host.tlsSans, agent.host.address])];
    return { ...host, role: 'server', joinUrl: wouldJoinItself ? null : joinUrl, tlsSans };
  };

  const servers = namesOf(involved).filter((name) => !lost.includes(name));
  const base = facts.state.desired.cluster;
  const cluster = asEnabled({ ...base, datastore: 'etcd', servers, hosts: involved.map(declare) });
  const hosts = cluster.hosts.map((host): DesiredHost => {
    const staysInCluster = { leaving: false, movedAcross: null };
    if (host.name !== agent.name) return { host, before: { ...host, role: 'server' }, ...staysInCluster };
    // The agent's declared join URL may name a server that is not a member, and is therefore not in this inventory. The
    // agent gets the URL that an apply would give it in the real one.
    const joinUrlFile = redirect(host, facts.joinUrls.desiredFor(agent));
    return { host: { ...host, joinUrlFile }, before: { ...agent.host, role: 'agent' }, ...staysInCluster };
  });
  return { cluster, base, hosts };
}

/** The observation with this commit on record as applied, so that the planner does not ask for an adoption first. */
function observeAsAdopted({ observed, intent }: ClusterState): ClusterState['observed'] {
  const record = known({ commit: intent.head, repository: intent.repository });
  const servers = new Map([...observed.servers].map(([name, server]) => [name, { ...server, record }]));
  return { ...observed, servers };
}

/** The verdict on a promotion that the planner refuses; null if the preflight checks decide. */
export function judgeRefusedPromotion(host: string, { joining, refusals }: Scope): CheckedCandidate | null {
  if (joining.some(({ name }) => name === host)) return null;
  const ownRefusals = refusals.filter(({ hosts }) => hosts.includes(host));
  const reasons = ownRefusals.length > 0 ? ownRefusals : refusals;
  const findings = reasons.map(({ code, message, advice }) => ({
    code,
    blocks: true,
    message,
    cause: advice?.cause ?? message,
  }));
  return { host, verdict: findings.length > 0 ? 'fail' : 'unknown', findings };
}

export function judgeCheckedPromotion(host: string, { results }: Preflight, { facts }: Scope): CheckedCandidate {
  const lost = namesOf(facts.hosts.filter((each) => isGivenUp(facts, each)));
  const blocking = results.filter((result) => countsAgainstCandidate(result, lost));
  const findings = results
    .filter(({ status }) => status !== 'pass')
    .map((result) => ({
      code: result.code,
      blocks: blocking.includes(result),
      message: `${result.evidence} ${result.fix ?? ''}`.trim(),
      cause: result.evidence,
      isAboutLeftovers: result.isAboutLeftovers === true,
    }));
  if (blocking.length === 0) return { host, verdict: 'pass', findings };
  const hasFailure = blocking.some(({ status }) => status === 'failure');
  return { host, verdict: hasFailure ? 'fail' : 'unknown', findings };
}

/** A result that is waived for a repair still counts, unless it concerns only lost servers. */
function countsAgainstCandidate({ effect, hosts }: CheckOutcome, lost: readonly string[]): boolean {
  const concernsOnlyLostServers = hosts.length > 0 && hosts.every((name) => lost.includes(name));
  return effect === 'blocks' || (effect === 'waived' && !concernsOnlyLostServers);
}

export function toPublishedCandidate(candidate: CheckedCandidate, { volumes }: StatusEvidence): Candidate {
  const hasVolumeWarning = valueOr(volumes?.get(candidate.host) ?? known([]), []).length > 0;
  const findings = candidate.findings.flatMap(({ code, blocks, message, isAboutLeftovers }) => {
    const repeatsVolumeWarning = isAboutLeftovers && hasVolumeWarning;
    if (!repeatsVolumeWarning) return { code, blocks, message };
    // Leftover volumes have a warning of their own, with the command, so a candidate only says if they block it.
    return blocks ? { code, blocks, message: 'Restore the volumes that a role change left behind first.' } : [];
  });
  return { ...candidate, findings };
}
