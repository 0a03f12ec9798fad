import { show } from '../../inventory/value.js';
import type { Problem, SourceLocation, Warning } from '../../problem.js';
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

export function rejectLossOfAllServers(before: Cluster, after: Cluster): Cluster {
  const { servers, valid } = before;
  if (!valid || !after.valid || servers.length === 0 || !servers.every((name) => after.lostHosts?.includes(name)))
    return after;
  const message = `Every server of ${after.name} is declared lost, so none could pass on the cluster's data. Bring one back, or restore a snapshot: see docs/recovery.md#restore-a-snapshot.`;
  const problem: Problem = { code: 'lost-server', message, ...listLocation(after), hosts: servers };
  return { ...after, valid: false, problems: [problem], warnings: [] };
}

function listLocation({ hosts }: Cluster): SourceLocation {
  const source = hosts.map(({ sources }) => sources.get(LOST_HOSTS)).find((each) => each !== undefined);
  return { file: source?.file ?? null, line: source?.line ?? null };
}
