import { show } from '../../inventory/value.js';
import type { SourceLocation, Warning } from '../../problem.js';
import type { Cluster } from '../fleet.js';
import { LOST_HOSTS } from '../variables.js';
import type { Edit } from './edit.js';

/** Only a warning, because an earlier commit, whose apply was refused, may have deleted the host. */
export function unknownLostHosts({ before, after }: Edit): readonly Warning[] {
  const known = [...before.hosts, ...after.hosts].map(({ name }) => name).concat(before.lostHosts ?? []);
  return (after.lostHosts ?? [])
    .filter((name) => !known.includes(name))
    .map((name) => ({
      code: 'lost-host',
      message: `${LOST_HOSTS} names ${show(name)}, which is not a host of ${after.name} in either commit. Unless it was deleted earlier or belongs to another cluster, use the inventory name.`,
      ...listLocation(after),
      hosts: [],
    }));
}

function listLocation({ hosts }: Cluster): SourceLocation {
  const source = hosts.map(({ sources }) => sources.get(LOST_HOSTS)).find((each) => each !== undefined);
  return { file: source?.file ?? null, line: source?.line ?? null };
}
