import type { Cluster } from '#core/fleet/fleet.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listServersToReplace } from '#core/state/lost-hosts/dead-voters.js';
import type { Replacement } from '#core/state/observed/observation.js';
import type { CheckedCandidate } from '../candidates.js';

/** If no agent can replace a server, the advice gives the reasons of this many agents. */
const MAX_REASONS = 3;

interface AssessedAgent {
  readonly name: string;
  /** Why the agent cannot become a server, as a sentence; null if it can. */
  readonly whyUnusable: string | null;
  readonly mayBlockDrain: boolean;
}

/**
 * Chooses a different agent to replace each dead server. Agents whose drain no disruption budget blocks are preferred,
 * then those that the inventory marks as eligible. The inventory's order decides the rest, so that every run names the
 * same agent. `latest` is the inventory that the operator would edit.
 */
export function chooseReplacements(
  facts: Facts,
  candidates: readonly CheckedCandidate[],
  latest: Cluster = facts.state.desired.cluster,
): ReadonlyMap<string, Replacement> {
  // While a server is slow to answer, every agent's checks are inconclusive.
  if (facts.hosts.some((host) => host.unknownReadiness !== null)) return new Map();
  const agents = assessAgents(facts, candidates, latest);
  const usable = agents
    .filter(({ whyUnusable }) => whyUnusable === null)
    .toSorted((a, b) => Number(a.mayBlockDrain) - Number(b.mayBlockDrain));
  const why = explainLackOfAgents(agents);
  return new Map(
    listServersToReplace(facts).map(({ name }, index): [string, Replacement] => {
      const agent = usable[index];
      return [name, agent === undefined ? { kind: 'none', why } : { kind: 'found', host: agent.name }];
    }),
  );
}

/** The agents of `latest` that are among the candidates, with the eligible ones first. */
function assessAgents(
  facts: Facts,
  candidates: readonly CheckedCandidate[],
  latest: Cluster,
): readonly AssessedAgent[] {
  return latest.hosts
    .filter(({ role }) => role === 'agent')
    .toSorted((a, b) => Number(b.eligible === true) - Number(a.eligible === true))
    .flatMap(({ name }) => {
      const host = facts.host(name);
      const candidate = candidates.find((each) => each.host === name);
      if (host === undefined || candidate === undefined) return [];
      const mayBlockDrain = candidate.findings.some(({ code }) => code === 'disruption-budgets');
      return { name, whyUnusable: explainUnusable(host, candidate), mayBlockDrain };
    });
}

function explainLackOfAgents(agents: readonly AssessedAgent[]): string {
  const reasons = agents.flatMap(({ whyUnusable }) => whyUnusable ?? []).slice(0, MAX_REASONS);
  if (reasons.length === 0) return 'There is no spare agent to replace it.';
  return `No agent can replace it. ${reasons.join(' ')}`;
}

function explainUnusable(host: HostFacts, { verdict, findings }: CheckedCandidate): string | null {
  const { name } = host;
  if (host.current === null) return `${name} is unreachable.`;
  if (!host.isInService) return `${name} is not a Ready agent.`;
  if (host.node?.unschedulable) return `${name} is cordoned.`;
  if (verdict === 'pass') return null;
  const reason = findings.find(({ blocks }) => blocks);
  if (reason === undefined) return `${name} was not checked.`;
  // Only the cause is given, because the agent's fix would bury the advice on the dead server.
  return `${name} does not pass ${reason.code}: ${reason.cause}`;
}
