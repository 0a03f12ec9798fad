import { UserError } from '../errors.js';
import { countInLostHosts } from '../fleet/diff/lost-hosts.js';
import type { Repository } from '../git/repository.js';
import type { Fleets } from '../loading/read-fleets.js';
import { clusterIn } from '../plan/plan-inputs.js';
import { isDeclaredLost } from '../state/lost-hosts.js';
import type { Desired, Withdrawal } from '../state/state.js';

/** Looks for a newer commit of the fleet branch that no longer declares the edit's lost hosts lost. */
export async function findWithdrawal(
  desired: Desired,
  fleets: Fleets,
  repository: Pick<Repository, 'placeOf'>,
): Promise<Withdrawal | undefined> {
  const declared = desired.hosts.filter((entry) => isDeclaredLost(desired, entry)).map(({ host }) => host.name);
  if (declared.length === 0) return undefined;
  try {
    for (const commit of await fleets.newerCommits()) {
      const { fleet, unreadable } = await fleets.at(commit);
      const newer = clusterIn(fleet, desired.cluster, fleets.head);
      const why = unreadable ?? (newer?.readable === false ? newer.problems[0]?.message : undefined);
      if (why !== undefined) return { kind: 'unknown', hosts: declared, why };
      const isUpheld = (name: string): boolean =>
        newer !== null &&
        !newer.servers.includes(name) &&
        countInLostHosts(newer, name) >= countInLostHosts(desired.cluster, name);
      const hosts = declared.filter((name) => !isUpheld(name));
      if (hosts.length > 0)
        return { kind: 'withdrawn', hosts, commit, place: await repository.placeOf(commit, fleets.head.commit) };
    }
    return undefined;
  } catch (error) {
    // The run may have drained a node by now, which a refusal returns to service and an exception would not.
    if (error instanceof UserError) return { kind: 'unknown', hosts: declared, why: error.message };
    throw error;
  }
}
