// Finds the newest commit that lists a host which has since been removed, and so has its connection settings.

import type { Repository } from '#adapters/git/repository.js';
import { allHosts } from '#core/fleet/fleet.js';
import type { EarlierCommit } from '#core/plan/inputs/former-hosts.js';
import { namesOf } from '#core/text/lists.js';
import type { Fleets } from './read-fleets.js';

const MAX_COMMITS = 10_000;

/** Null if the head lists the host, or if no commit before it does. */
export async function findLastListing(
  repository: Repository,
  fleets: Fleets,
  host: string,
): Promise<EarlierCommit | null> {
  if (namesOf(allHosts(fleets.head)).includes(host)) return null;
  const commits = await repository.firstParents(fleets.head.commit, MAX_COMMITS);
  const read = async (index: number): Promise<{ readonly names: string; readonly found: EarlierCommit | null }> => {
    const commit = commits[index] as string;
    const { fleet } = await fleets.at(commit);
    const names = fleet === null ? [] : namesOf(allHosts(fleet));
    return { names: String(names), found: fleet !== null && names.includes(host) ? { commit, fleet, host } : null };
  };
  const search = async (newer: number, older: number): Promise<EarlierCommit | null> => {
    if (older - newer === 1) return (await read(older)).found;
    // A workflow fetches each commit that it reads. So a range that is short for its age is skipped if both of its ends
    // list the same hosts.
    if (older - newer <= newer / 4 && (await read(newer)).names === (await read(older)).names) return null;
    const middle = Math.floor((newer + older) / 2);
    return (await search(newer, middle)) ?? search(middle, older);
  };
  return commits.length < 2 ? null : search(0, commits.length - 1);
}
