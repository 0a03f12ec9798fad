import type { Cluster } from '../fleet/fleet.js';
import { deadVoters } from '../state/dead-servers.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import type { Replacement } from '../state/observation.js';
import type { CheckedCandidate } from './candidates.js';

/**
 * Another agent for each dead voter. Those whose drain no budget blocks come first, then eligible hosts, and then the
 * inventory's order, so that every run names the same agent. `latest` is the inventory that the operator would edit.
 */
export function replacementsFor(
  facts: Facts,
  candidates: readonly CheckedCandidate[],
  latest: Cluster = facts.state.desired.cluster,
): ReadonlyMap<string, Replacement> {
  // While a server is slow to answer, every agent's checks are inconclusive.
  if (facts.hosts.some((host) => host.unknownReadiness !== null)) return new Map();
  const agents = latest.hosts
    .filter(({ role }) => role === 'agent')
    .toSorted((a, b) => Number(b.eligible === true) - Number(a.eligible === true))
    .flatMap(({ name }) => {
      const [host, candidate] = [facts.host(name), candidates.find(({ host }) => host === name)];
      return host && candidate
        ? { name, obstacle: obstacleOf(host, candidate), mayBlock: mayBlockDrain(candidate) }
        : [];
    });
  const usable = agents
    .filter(({ obstacle }) => obstacle === null)
    .toSorted((a, b) => Number(a.mayBlock) - Number(b.mayBlock));
  const obstacles = agents.flatMap(({ obstacle }) => obstacle ?? []).slice(0, MAX_OBSTACLES);
  const why =
    obstacles.length === 0
      ? 'There is no spare agent to replace it.'
      : `No agent can replace it. ${obstacles.join(' ')}`;
  const voters = deadVoters(facts).filter(({ desiredRole }) => desiredRole === 'server');
  return new Map(
    voters.map(({ name }, index): [string, Replacement] => {
      const agent = usable[index];
      return [name, agent === undefined ? { kind: 'none', why } : { kind: 'found', host: agent.name }];
    }),
  );
}

const MAX_OBSTACLES = 3;

function mayBlockDrain({ findings }: CheckedCandidate): boolean {
  return findings.some(({ code }) => code === 'disruption-budgets');
}

function obstacleOf(host: HostFacts, { verdict, findings }: CheckedCandidate): string | null {
  const { name } = host;
  if (host.current === null) return `${name} is unreachable.`;
  if (!host.isInService) return `${name} is not a Ready agent.`;
  if (host.node?.unschedulable) return `${name} is cordoned.`;
  if (verdict === 'pass') return null;
  const reason = findings.find(({ blocks }) => blocks);
  if (reason === undefined) return `${name} was not checked.`;
  // The fix for the agent would bury the advice on the server.
  return `${name} does not pass ${reason.code}: ${reason.cause}`;
}
