import { isDeepStrictEqual } from 'node:util';
import { option } from '#core/messages/option-names.js';
import type { Problem, Warning } from '#core/messages/problem.js';
import type { Cluster, Fleet, Host } from '../fleet.js';
import { unreadableCluster } from '../topology/clusters.js';
import { machineOf } from '../topology/connection.js';
import { effectivePreviousName } from './host-pairs.js';
import { renameHint } from './possible-renames.js';

// Clusters are discovered separately in each commit, from file and group names. A typo or an unrelated new group can
// therefore select different hosts. These checks keep such accidents from being applied.

/** The matching cluster in the base, by name or else by shared hosts; null for a new cluster. */
export function findBaseCluster(cluster: Cluster, head: Fleet, base: Fleet | null): Cluster | null {
  const all = base?.clusters ?? [];
  const named = all.find(({ name }) => name === cluster.name);
  if (named !== undefined) return named;
  const unmatched = all.filter(({ name }) => !head.clusters.some((other) => other.name === name));
  return unmatched.find((each) => shareHost(each, cluster)) ?? null;
}

function shareHost(before: Cluster, after: Cluster): boolean {
  const keysOf = (host: Host): readonly string[] => [host.name, machineOf(host.connection)];
  const keys = new Set(before.hosts.flatMap(keysOf));
  const isRenamed = (host: Host): boolean => keys.has(effectivePreviousName(before, host) ?? '');
  return after.hosts.some((host) => keysOf(host).some((key) => keys.has(key)) || isRenamed(host));
}

/**
 * Tests whether the head's inventory still lists a host of the base. It is false if the edit takes the host out of its
 * group, because that removal is deliberate.
 */
type IsListed = (name: string, host: Host) => boolean;

/**
 * Adds a problem for each managed cluster that disappeared, or whose hosts would be removed or change role because
 * different groups were discovered.
 */
export function withContinuityProblems(head: Fleet, base: Fleet | null, isListed: IsListed): Fleet {
  const managed = base?.clusters.filter(({ isEnabled }) => isEnabled === true) ?? [];
  const clusters = head.clusters.map((cluster) => {
    const before = findBaseCluster(cluster, head, base);
    if (before === null || !managed.includes(before)) return cluster;
    const problem = regroupingProblem(before, cluster, isListed);
    return problem === null ? cluster : invalidate(cluster, problem);
  });
  const mayBeSuccessor = (cluster: Cluster, before: Cluster): boolean => {
    // An unreadable cluster could be any cluster of the base, and is reported already.
    if (!cluster.readable) return true;
    return findBaseCluster(cluster, head, base) === before && (!cluster.valid || shareHost(before, cluster));
  };
  const vanished = managed
    .filter((before) => !head.clusters.some((cluster) => mayBeSuccessor(cluster, before)))
    .map((gone) => missingCluster(head, gone, base));
  const others = clusters.filter(({ name }) => !vanished.some((gone) => gone.name === name));
  return { ...head, clusters: [...others, ...vanished] };
}

function invalidate(cluster: Cluster, problem: Problem): Cluster {
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

/** A placeholder that carries the problem of a cluster that is missing from the head. */
function missingCluster({ inventory, clusters }: Fleet, gone: Cluster, base: Fleet | null): Cluster {
  const added = clusters.find((each) => !base?.clusters.some((old) => shareHost(old, each)))?.hosts ?? [];
  const hosts = gone.hosts.map(({ name }) => name).join(', ');
  const message = `Cluster ${gone.name} (${hosts}) is managed by fleet-role but is missing from the inventory. Restore it. To stop managing a cluster, set fleet_role_enabled: false and apply, then delete it in a separate commit.${renameHint(gone.hosts, added)}`;
  return unreadableCluster(gone.name, [{ code: 'no-such-group', message, file: inventory, line: null, hosts: [] }]);
}

function regroupingProblem(before: Cluster, now: Cluster, isListed: IsListed): Problem | null {
  const hasSameGroups = isDeepStrictEqual(before.groups, now.groups);
  if (!now.valid || now.hasExplicitGroups || !before.readable || hasSameGroups) return null;
  const serverSource = ({ groups }: Cluster): string => JSON.stringify([groups?.roles, groups?.hosts, groups?.servers]);
  const hasOtherServerGroups = serverSource(before) !== serverSource(now);
  const roles = new Map(now.hosts.map(({ name, role }) => [name, role]));
  const isAffected = (host: Host): boolean =>
    roles.has(host.name) ? hasOtherServerGroups && roles.get(host.name) !== host.role : isListed(host.name, host);
  const hosts = before.hosts.filter(isAffected).map(({ name }) => name);
  if (hosts.length === 0) return null;
  const message = `${hosts.join(', ')} would be removed from ${now.name} or change role only because different groups were detected. Before: ${before.discoverySummary} Now: ${now.discoverySummary} Correct the group names, list the groups in fleet_role_clusters, or set the ${option('server-groups', 'agent-groups')}. To remove a host, delete it from the inventory.`;
  const location = now.hosts[0]?.location ?? { file: null, line: null };
  return { code: 'other-groups', message, ...location, hosts };
}

/**
 * Adds a warning for each `group_vars` file whose group was removed or renamed. `paths` are the head's files. `had` and
 * `has` test whether a group exists in the base and in the head.
 */
export function withOrphanedVarsWarnings(head: Fleet, paths: readonly string[], had: IsGroup, has: IsGroup): Fleet {
  // Without a readable inventory, no group is known to be gone.
  if (!has('all') || head.clusters.some(({ problems }) => problems.some(({ code }) => code === 'bad-syntax')))
    return head;
  const warnings = paths.flatMap((file): readonly Warning[] => {
    const group = /(?:^|\/)group_vars\/([^/]+?)(?:\.ya?ml|\.json)?(?:\/|$)/.exec(file)?.[1] ?? '';
    if (!had(group) || has(group)) return [];
    const message = `${file} is no longer read, because group ${group} no longer exists. Rename the file to match its group, or delete it.`;
    return [{ code: 'unread-variables', message, namesFile: true, file, line: null, hosts: [] }];
  });
  if (warnings.length === 0) return head;
  return { ...head, clusters: head.clusters.map((each) => ({ ...each, warnings: [...warnings, ...each.warnings] })) };
}

type IsGroup = (name: string) => boolean;
