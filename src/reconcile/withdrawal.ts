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
  for (const commit of await fleets.newerCommits()) {
    const newer = clusterIn((await fleets.at(commit)).fleet, desired.cluster, fleets.head);
    const isReadable = newer?.readable === true;
    const isUpheld = (name: string): boolean =>
      isReadable &&
      !newer.servers.includes(name) &&
      countInLostHosts(newer, name) >= countInLostHosts(desired.cluster, name);
    const hosts = declared.filter((name) => !isUpheld(name));
    if (hosts.length > 0)
      return { commit, hosts, isReadable, place: await repository.placeOf(commit, fleets.head.commit) };
  }
  return undefined;
}
