import type { Cluster } from '#core/fleet/fleet.js';
import { asPlainApply } from '#core/plan/next-apply/plan-next-apply.js';
import { Facts } from '#core/state/facts.js';
import { listServersLeftDown } from '#core/state/lost-hosts/absence.js';
import { listServersToReplace } from '#core/state/lost-hosts/dead-voters.js';
import { chooseReplacements } from '#core/status/lost-hosts/replacements.js';
import type { Assessment } from '../assess/assess.js';
import type { Clients } from '../clients.js';
import { checkCandidates } from '../status/candidates.js';
import { withSharedQueries } from '../status/shared-queries.js';

/**
 * If a declared server is dead, finds an agent that could replace it, and adds that to the observation. Every command
 * does so, and therefore advises the same move. A drift check observes an older commit, so it passes the cluster as the
 * head declares it in `latest`.
 */
export async function findReplacements(
  assessment: Assessment,
  clients: Clients,
  latest?: Cluster,
): Promise<Assessment> {
  const { input, intent, observed } = assessment;
  // A promotion is planned as in an apply, because other runs leave out steps.
  const facts = new Facts(asPlainApply({ desired: input.desired, observed, intent }));
  const hasDeadServer = listServersToReplace(facts).some((host) => !host.isTakenOut);
  if (!hasDeadServer || listServersLeftDown(facts).length > 0 || input.desired.cluster.isEnabled !== true)
    return assessment;
  const candidates = await checkCandidates(facts, withSharedQueries(clients, facts));
  return { ...assessment, observed: { ...observed, replacements: chooseReplacements(facts, candidates, latest) } };
}
