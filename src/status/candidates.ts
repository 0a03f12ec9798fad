import type { Host } from '../fleet/fleet.js';
import { joinUrlOf } from '../fleet/join-url.js';
import { asEnabled } from '../fleet/topology/assign-roles.js';
import { planSteps } from '../plan/plan.js';
import type { Preflight } from '../preflight/check.js';
import { isRunning, Scope } from '../preflight/scope.js';
import { absenceOf } from '../state/absence.js';
import { apiPortOf } from '../state/api-port.js';
import { deadVoters, isDeadVoter, memberNodeOf } from '../state/dead-servers.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { known, type Unreachable, valueOr } from '../state/observation.js';
import type { ClusterState } from '../state/state.js';
import type { StatusEvidence } from '../state/status-evidence.js';
import { withUnreachable } from '../state/unusable-hosts.js';
import { namesOf } from '../text/lists.js';
import type { Candidate } from './status.js';

type CandidateFinding = Candidate['findings'][number] & { readonly cause: string; readonly isAboutLeftovers?: boolean };

/** A candidate with what other findings need to know about it. */
export interface CheckedCandidate extends Candidate {
  readonly findings: readonly CandidateFinding[];
}

/** Every server probes each candidate, so checking all agents of a large fleet would take minutes. */
export const MAX_CANDIDATES = 20;

export function agentsOf(facts: Facts): readonly HostFacts[] {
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
  if (facts.members.identity === null) return [];
  return agentsOf(facts)
    .filter((host) => isRunning(host))
    .toSorted((a, b) => Number(b.host.eligible === true) - Number(a.host.eligible === true))
    .slice(0, MAX_CANDIDATES);
}

/**
 * The plan that adds one agent to the current servers, as if the cluster were adopted. No server can join beside a voter
 * that is down, so the agent takes the place of those that are dead.
 */
export function planPromotion(facts: Facts, agent: HostFacts): Scope {
  const { desired, observed, intent } = facts.state;
  const lost = namesOf(deadVoters(facts));
  const involved = facts.hosts.filter(
    (host) => host === agent || host.isMember || host.isUp('server') || lost.includes(host.name),
  );
  const survivor = involved.find((host) => host.isHealthyVoter)?.host;
  const survivorUrl = survivor === undefined ? null : joinUrlOf(survivor.address, apiPortOf(facts));
  const liveUrl = (url: string | null): string | null =>
    lost.includes(facts.joinUrls.targetOf(url ?? '')?.name ?? '') ? survivorUrl : url;
  const declare = (subject: HostFacts): Host => {
    const { name, host } = subject;
    if (lost.includes(name)) return { ...host, role: 'agent', nodeName: memberNodeOf(facts, subject) };
    // A URL that the inventory sets itself does not follow a move.
    const joinUrl = host.serverUrl === null ? liveUrl(host.joinUrl) : host.joinUrl;
    return {
      ...host,
      role: 'server',
      joinUrl: joinUrl !== host.joinUrl && host === survivor ? null : joinUrl,
      tlsSans: [...new Set([...host.tlsSans, agent.host.address])],
    };
  };
  const servers = namesOf(involved).filter((name) => !lost.includes(name));
  const cluster = asEnabled({ ...desired.cluster, datastore: 'etcd', servers, hosts: involved.map(declare) });
  const hosts = cluster.hosts.map((each) => {
    const isAgent = each.name === agent.name;
    // The declared join URL may name a server that is not a member, and is therefore left out here.
    const url = facts.joinUrls.desiredFor(agent);
    const host = isAgent ? { ...each, joinUrlFile: each.serverUrl === null ? liveUrl(url) : url } : each;
    const before: Host = isAgent ? { ...agent.host, role: 'agent' } : { ...host, role: 'server' };
    return { host, before, leaving: false, movedAcross: null };
  });
  const record = known({ commit: intent.head, repository: intent.repository });
  const adopted = new Map([...observed.servers].map(([name, server]) => [name, { ...server, record }]));
  const off = new Map<string, Unreachable>(
    lost.map((name) => [name, { kind: 'unreachable', message: `${name} is lost.` }]),
  );
  const edited: ClusterState = {
    desired: { cluster, base: desired.cluster, hosts },
    observed: { ...observed, servers: adopted },
    intent: { ...intent, allowRollback: true, forceUnreachable: lost.length > 0 },
  };
  const state = withUnreachable(edited, off);
  const { steps, refused } = planSteps(state);
  return new Scope(state, { steps, refusals: refused });
}

/** The verdict on a promotion that the planner refuses; null if the preflight checks decide. */
export function refusedCandidate(host: string, { joining, refusals }: Scope): CheckedCandidate | null {
  if (joining.some(({ name }) => name === host)) return null;
  const own = refusals.filter(({ hosts }) => hosts.includes(host));
  const findings = (own.length > 0 ? own : refusals).map(({ code, message, advice }) => ({
    code,
    blocks: true,
    message,
    cause: advice?.cause ?? message,
  }));
  return { host, verdict: findings.length > 0 ? 'fail' : 'unknown', findings };
}

export function checkedCandidate(host: string, { results }: Preflight, { facts }: Scope): CheckedCandidate {
  const lost = namesOf(facts.hosts.filter((each) => absenceOf(facts, each)?.reason === 'lost'));
  const isAboutLost = (names: readonly string[]): boolean =>
    names.length > 0 && names.every((name) => lost.includes(name));
  const blocking = results.filter(
    ({ effect, hosts }) => effect === 'blocks' || (effect === 'waived' && !isAboutLost(hosts)),
  );
  const findings = results
    .filter(({ status }) => status !== 'pass')
    .map((result) => ({
      code: result.code,
      blocks: blocking.includes(result),
      message: `${result.evidence} ${result.fix ?? ''}`.trim(),
      cause: result.evidence,
      isAboutLeftovers: result.isAboutLeftovers === true,
    }));
  const hasFailed = blocking.some(({ status }) => status === 'failure');
  return { host, verdict: hasFailed ? 'fail' : blocking.length > 0 ? 'unknown' : 'pass', findings };
}

/** Leftover volumes have a warning of their own, with the command, so a candidate only says if they block it. */
export function publishedCandidate(candidate: CheckedCandidate, { volumes }: StatusEvidence): Candidate {
  const hasWarning = valueOr(volumes.get(candidate.host) ?? known([]), []).length > 0;
  const findings = candidate.findings.flatMap(({ code, blocks, message, isAboutLeftovers }) => {
    if (!(isAboutLeftovers && hasWarning)) return { code, blocks, message };
    return blocks ? { code, blocks, message: 'Restore the volumes that a role change left behind first.' } : [];
  });
  return { ...candidate, findings };
}
