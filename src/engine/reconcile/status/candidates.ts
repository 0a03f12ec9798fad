// A candidate is an agent that could be promoted. To rate one, fleet-role plans its promotion and runs the preflight
// checks of that plan. Nothing is written.

import type { Facts } from '#core/state/facts.js';
import { known } from '#core/state/observed/known.js';
import type { LeftoverVolumes } from '#core/state/volumes.js';
import {
  agentsToCheck,
  type CheckedCandidate,
  judgeCheckedPromotion,
  judgeRefusedPromotion,
  listStayingAgents,
  planPromotion,
} from '#core/status/candidates.js';
import { namesOf } from '#core/text/lists.js';
import type { Clients } from '../clients.js';
import { runPreflight } from '../preflight/run-checks.js';
import { withBriefMeasuring, withSharedProbes } from './shared-queries.js';

/** Each candidate opens a session on the same server, next to four queries. sshd allows ten per connection. */
const BATCH_SIZE = 4;

/** Returns a verdict for every agent. It is `unknown` for those that `agentsToCheck` leaves out. */
export async function checkCandidates(facts: Facts, clients: Clients): Promise<readonly CheckedCandidate[]> {
  const agents = agentsToCheck(facts);
  const size = Math.min(BATCH_SIZE, clients.parallelism ?? BATCH_SIZE);
  const checked = new Map<string, CheckedCandidate>();
  for (let start = 0; start < agents.length; start += size) {
    const batch = agents.slice(start, start + size);
    const promotions = new Map(batch.map((agent) => [agent.name, planPromotion(facts, agent)]));
    const batchClients = withSharedProbes(withBriefMeasuring(clients), facts, [...promotions.values()]);
    await Promise.all(
      [...promotions].map(async ([name, scope]) => {
        // A promotion that the planner refuses needs no preflight checks.
        const refused = judgeRefusedPromotion(name, scope);
        checked.set(name, refused ?? judgeCheckedPromotion(name, await runPreflight(scope, batchClients), scope));
      }),
    );
  }
  return listStayingAgents(facts).map(
    ({ name }) => checked.get(name) ?? { host: name, verdict: 'unknown', findings: [] },
  );
}

/** The checks of all candidates, while they run. */
export interface CandidateChecks {
  readonly candidates: Promise<readonly CheckedCandidate[]>;
  /** For a candidate, waits for the checks and returns the list that they have read. Otherwise asks the host. */
  readonly listLeftoverVolumes: Clients['hosts']['listLeftoverVolumes'];
}

/** Starts `checkCandidates`. Its storage check lists a host's leftover volumes, which a status needs too. */
export function startCandidateChecks(facts: Facts, clients: Clients): CandidateChecks {
  const { hosts } = clients;
  const volumesByHost = new Map<string, readonly LeftoverVolumes[]>();
  const inspectAndKeepVolumes: typeof hosts.inspectStorage = async (host, request) => {
    const storage = await hosts.inspectStorage(host, request);
    if (storage.kind === 'known' && !request.isRestart) volumesByHost.set(host.name, storage.value.leftovers);
    return storage;
  };
  const candidates = checkCandidates(facts, { ...clients, hosts: { ...hosts, inspectStorage: inspectAndKeepVolumes } });
  const candidateNames = namesOf(agentsToCheck(facts));
  return {
    candidates,
    async listLeftoverVolumes(host, role) {
      if (candidateNames.includes(host.name)) await candidates;
      const volumes = volumesByHost.get(host.name);
      return volumes === undefined ? hosts.listLeftoverVolumes(host, role) : known(volumes);
    },
  };
}
