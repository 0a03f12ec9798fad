import type { Problem, Warning } from '../../problem.js';
import type { Cluster, Fleet, Host } from '../fleet.js';
import { unreadableCluster } from '../topology/clusters.js';
import { machineOf } from '../topology/connection.js';

// A cluster is found anew in each commit, by the names of files and groups. So a slip of the pen, or a group that has
// nothing to do with k3s, can lead to other hosts: that is no wish to change them.

/** The cluster of the base that this one of the head was: by its name, else by its hosts; null for a new one. */
export function earlierCluster(cluster: Cluster, head: Fleet, base: Fleet | null): Cluster | null {
  const all = base?.clusters ?? [];
  const named = all.find(({ name }) => name === cluster.name);
  if (named !== undefined) return named;
  const free = all.filter(({ name }) => !head.clusters.some((other) => other.name === name));
  return free.find((each) => shareHost(each, cluster)) ?? null;
}

function shareHost(one: Cluster, other: Cluster): boolean {
  const keysOf = (host: Host): readonly string[] => [host.name, machineOf(host.connection)];
  const keys = new Set(one.hosts.flatMap(keysOf));
  return other.hosts.some((host) => keysOf(host).some((key) => keys.has(key)));
}

/**
 * The head with a problem for all that would change by such a slip while fleet-role writes the roles: a whole cluster that
 * is gone, and hosts that leave or change because other groups are taken for servers and agents. `isListed`: the head's
 * inventory still has this host.
 */
export function withLost(head: Fleet, base: Fleet | null, isListed: (host: string) => boolean): Fleet {
  const steered = base?.clusters.filter(({ controller }) => controller === true) ?? [];
  const clusters = head.clusters.map((cluster) => {
    const before = earlierCluster(cluster, head, base);
    const problem = before !== null && steered.includes(before) ? regrouped(before, cluster, isListed) : null;
    return problem === null
      ? cluster
      : { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
  });
  const goesOn = (gone: Cluster): boolean =>
    head.clusters.some(
      (each) => !each.readable || (earlierCluster(each, head, base) === gone && shareHost(gone, each)),
    );
  const vanished = steered.filter((cluster) => !goesOn(cluster)).map((gone) => vanishedFrom(head, gone));
  const others = clusters.filter(({ name }) => !vanished.some((gone) => gone.name === name));
  return vanished.length === 0 ? { ...head, clusters } : { ...head, clusters: [...others, ...vanished] };
}

function vanishedFrom({ inventory }: Fleet, gone: Cluster): Cluster {
  const hosts = gone.hosts.map(({ name }) => name).join(', ');
  const message = `The cluster ${gone.name} (${hosts}) is gone from the inventory while its controller is on; list it again. To take a whole cluster out of fleet-role, or to give all of its machines other names, turn its controller off first.`;
  return unreadableCluster(gone.name, [{ code: 'no-such-group', message, file: inventory, line: null, hosts: [] }]);
}

/** Where the servers and agents are taken from, without how many there are. */
function groupsOf({ how }: Cluster): readonly string[] {
  return how.replace(/ \(\d+\)/g, '').split(/(?<=\.) (?=Agents)/);
}

function regrouped(before: Cluster, now: Cluster, isListed: (host: string) => boolean): Problem | null {
  const [then, here] = [groupsOf(before), groupsOf(now)];
  if (!now.valid || !before.readable || then.join() === here.join()) return null;
  const roles = new Map(now.hosts.map(({ name, role }) => [name, role]));
  const isOther = ({ name, role }: Host): boolean =>
    roles.has(name) ? then[0] !== here[0] && roles.get(name) !== role : isListed(name);
  const hosts = before.hosts.filter(isOther).map(({ name }) => name);
  if (hosts.length === 0) return null;
  const message = `${hosts.join(', ')} would leave ${now.name} or change the role, only because groups have other names. Before: ${then.join(' ')} Now: ${here.join(' ')} Correct the names; or name the right groups with server-groups and agent-groups, and take hosts that are to leave out of the inventory.`;
  const place = now.hosts[0]?.place ?? { file: null, line: null };
  return { code: 'other-groups', message, ...place, hosts };
}

/**
 * The head with a warning where a group is gone or has another name, and its variables are still there: nobody reads them.
 * `paths` are the head's files, and a group of the base is one that `had` has and `has` has not.
 */
export function withUnread(head: Fleet, paths: readonly string[], had: IsGroup, has: IsGroup): Fleet {
  const warnings = paths.flatMap((file): readonly Warning[] => {
    const group = /(?:^|\/)group_vars\/([^/]+?)(?:\.ya?ml|\.json)?(?:\/|$)/.exec(file)?.[1] ?? '';
    if (!had(group) || has(group)) return [];
    const message = `${file} is read no more, since no group is called ${group} now. Give it the name of the group that it is for, or delete it.`;
    return [{ code: 'unread-variables', message, file, line: null, hosts: [] }];
  });
  if (warnings.length === 0) return head;
  return { ...head, clusters: head.clusters.map((each) => ({ ...each, warnings: [...warnings, ...each.warnings] })) };
}

type IsGroup = (name: string) => boolean;

/**
 * The head with a problem for each cluster whose base has values from a file that is encrypted now: without the password
 * they would count as gone. `locked` has the paths of such files.
 */
export function withLocked(head: Fleet, base: Fleet | null, locked: ReadonlySet<string>): Fleet {
  const clusters = head.clusters.map((cluster) => {
    const hosts = earlierCluster(cluster, head, base)?.hosts ?? [];
    const [value] = hosts.flatMap(({ sources }) =>
      [...sources].flatMap(([name, { file }]) => (file !== null && locked.has(file) ? [{ name, file }] : [])),
    );
    if (value === undefined) return cluster;
    const message = `${value.file} is encrypted now, and ${value.name} stands in it: give the input vault-password, or leave in the open what decides roles and addresses.`;
    const problem: Problem = { code: 'vault-locked', message, file: value.file, line: null, hosts: [] };
    return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
  });
  return { ...head, clusters };
}
