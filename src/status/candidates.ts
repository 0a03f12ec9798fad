import type { Host } from '../fleet/fleet.js';
import { asEnabled } from '../fleet/topology/assign-roles.js';
import { planSteps } from '../plan/plan.js';
import type { Preflight } from '../preflight/check.js';
import { isRunning, Scope } from '../preflight/scope.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { known } from '../state/observation.js';
import type { ClusterState } from '../state/state.js';
import type { Candidate } from './status.js';

/** Every server probes each candidate, so checking all agents of a large fleet would take minutes. */
export const MAX_CANDIDATES = 20;

export function agentsOf({ hosts, state }: Facts): readonly HostFacts[] {
  if (!state.desired.cluster.valid) return [];
  return hosts.filter((host) => !host.isMember && (host.runningRole ?? host.desiredRole) === 'agent');
}

/** The running agents to check, with those that the inventory marks as eligible first. */
export function agentsToCheck(facts: Facts): readonly HostFacts[] {
  if (facts.members.identity === null) return [];
  return agentsOf(facts)
    .filter((host) => isRunning(host))
    .toSorted((a, b) => Number(b.host.eligible === true) - Number(a.host.eligible === true))
    .slice(0, MAX_CANDIDATES);
}

/** The plan that adds one agent to the current servers and changes no other role, as if the cluster were adopted. */
export function planPromotion(facts: Facts, agent: HostFacts): Scope {
  const { desired, observed, intent } = facts.state;
  const involved = facts.hosts.filter((host) => host === agent || host.isMember || host.isUp('server'));
  const asServer = ({ host }: HostFacts): Host => ({
    ...host,
    role: 'server',
    tlsSans: [...new Set([...host.tlsSans, agent.host.address])],
  });
  const servers = involved.map(({ name }) => name);
  const cluster = asEnabled({ ...desired.cluster, datastore: 'etcd', servers, hosts: involved.map(asServer) });
  const hosts = cluster.hosts.map((each) => {
    // The declared join URL may name a server that is not a member, and is therefore left out here.
    const host = each.name === agent.name ? { ...each, joinUrlFile: facts.joinUrls.desiredFor(agent) } : each;
    const before: Host = host.name === agent.name ? { ...agent.host, role: 'agent' } : host;
    return { host, before, leaving: false, movedAcross: null };
  });
  const record = known({ commit: intent.head, repository: intent.repository });
  const adopted = new Map([...observed.servers].map(([name, server]) => [name, { ...server, record }]));
  const state: ClusterState = {
    desired: { cluster, base: desired.cluster, hosts },
    observed: { ...observed, servers: adopted },
    intent,
  };
  const { steps, refused } = planSteps(state);
  return new Scope(state, { steps, refusals: refused });
}

/** The verdict on a promotion that the planner refuses; null if the preflight checks decide. */
export function refusedCandidate(host: string, { joining, refusals }: Scope): Candidate | null {
  if (joining.some(({ name }) => name === host)) return null;
  const own = refusals.filter(({ hosts }) => hosts.includes(host));
  const findings = (own.length > 0 ? own : refusals).map(({ code, message }) => ({ code, blocks: true, message }));
  return { host, verdict: findings.length > 0 ? 'fail' : 'unknown', findings };
}

export function checkedCandidate(host: string, { results }: Preflight): Candidate {
  const blocking = results.filter(({ effect }) => effect === 'blocks' || effect === 'waived');
  const findings = results
    .filter(({ status }) => status !== 'pass')
    .map((result) => ({
      code: result.code,
      blocks: blocking.includes(result),
      message: `${result.evidence} ${result.fix ?? ''}`.trim(),
    }));
  const hasFailed = blocking.some(({ status }) => status === 'failure');
  return { host, verdict: hasFailed ? 'fail' : blocking.length > 0 ? 'unknown' : 'pass', findings };
}
