import type { Change } from '../fleet/diff/change.js';
import { type Comparison, compareClusters, projectOf } from '../fleet/diff/compare-clusters.js';
import { earlierCluster } from '../fleet/diff/continuity.js';
import type { Cluster, Fleet, Host } from '../fleet/fleet.js';
import { asEnabled } from '../fleet/topology/assign-roles.js';
import { ROLE_SOURCE } from '../fleet/topology/declared-host.js';
import { PREFIX } from '../fleet/variables.js';
import type { Problem } from '../problem.js';
import type { Note } from './refusal.js';
import { type Desired, desiredState } from './state.js';

/** The commit that the head is compared with. */
export interface Base {
  readonly commit: string | null;
  readonly fleet: Fleet | null;
  /** Why the base cannot be read; null if it can, or if there is no base. */
  readonly unreadable: string | null;
}

/** The part of a cluster's plan that comes from the inventory. */
export interface PlanInput {
  readonly desired: Desired;
  /** fleet-role is disabled, and the plan shows what it would do if enabled. */
  readonly preview: boolean;
  readonly baseCommit: string | null;
  readonly changes: readonly Change[];
  readonly notes: readonly Note[];
}

export const NO_BASE: Base = { commit: null, fleet: null, unreadable: null };

/**
 * Compares each cluster at the head with its base, which may differ per cluster. An unreadable base is treated as
 * absent and produces the note `base-unreadable`. With `preview`, a cluster that is disabled in both commits is planned
 * as if it were enabled.
 */
export function planInputs(
  head: Fleet,
  baseOf: Base | ((cluster: string) => Base),
  { preview = false }: { readonly preview?: boolean } = {},
): readonly PlanInput[] {
  const compared = head.clusters.map((declared) => {
    const base = typeof baseOf === 'function' ? baseOf(declared.name) : baseOf;
    const found = clusterIn(base.fleet, declared, head);
    const why = base.unreadable ?? unreadableBaseReason(found, base.commit);
    const usable = why === null ? found : null;
    const isPreview = preview && declared.controller === false && usable?.controller !== true;
    const wanted = isPreview ? asEnabled(declared) : declared;
    const before = isPreview && usable !== null ? asEnabled(usable) : usable;
    const caveat =
      why === null
        ? invalidBaseReason(usable)
        : `${why} Every host of ${declared.name} is treated as added, and removed hosts cannot be detected.`;
    // An invalid cluster is not planned, so it needs no note.
    const notes: Note[] =
      caveat === null || !wanted.valid ? [] : [{ code: 'base-unreadable', message: caveat, hosts: [] }];
    const isNew = base.fleet !== null && found === null;
    const comparison: Comparison = wanted.valid
      ? compareClusters(before, wanted, isNew ? 'the base does not have this cluster' : undefined)
      : { changes: [], warnings: [], leaving: [], pairs: new Map() };
    const cluster = before === null ? wanted : validateEdit(before, wanted, comparison);
    const added = cluster.hosts.filter((host) => !comparison.pairs.has(host.name));
    return {
      cluster,
      found,
      preview: isPreview,
      commit: why === null ? base.commit : null,
      before,
      notes,
      comparison,
      added,
    };
  });
  // Detect hosts that move between clusters. They are matched by inventory name, node name or machine.
  const removedFrom = new Map<string, string>();
  const addedTo = new Map<string, string>();
  const kept = new Set(compared.map(({ found }) => found));
  const bases = new Set(head.clusters.map(({ name }) => (typeof baseOf === 'function' ? baseOf(name) : baseOf).fleet));
  for (const gone of [...bases].flatMap((fleet) => fleet?.clusters ?? []).filter((each) => !kept.has(each))) {
    for (const key of gone.hosts.flatMap(identitiesOf)) removedFrom.set(key, gone.name);
  }
  for (const { cluster, found, comparison, added } of compared) {
    // The former hosts of an invalid cluster may still be running in it.
    const left = cluster.valid ? comparison.leaving : (found?.hosts ?? []);
    for (const key of left.flatMap(identitiesOf)) removedFrom.set(key, cluster.name);
    for (const key of added.flatMap(identitiesOf)) addedTo.set(key, cluster.name);
  }
  return compared.map(({ cluster, preview, commit, before, notes, comparison }) => {
    const elsewhere = (host: Host): string | null => {
      const others = identitiesOf(host).flatMap((key) => [removedFrom.get(key), addedTo.get(key)]);
      return others.find((name) => name !== undefined && name !== cluster.name) ?? null;
    };
    const warned: Cluster = { ...cluster, warnings: [...cluster.warnings, ...comparison.warnings] };
    const desired: Desired = desiredState(warned, before, comparison.pairs, comparison.leaving, elsewhere);
    return { desired, preview, baseCommit: commit, changes: comparison.changes, notes };
  });
}

/** Returns the cluster, marked invalid if the edit from `before` is unsafe although each inventory is valid alone. */
export function validateEdit(before: Cluster, cluster: Cluster, comparison: Comparison): Cluster {
  const checks = [
    rejectReturnToSqlite,
    rejectEvenServers,
    rejectNewBootstrapServer,
    rejectRuntimeChange,
    rejectRemovalWhileDisabling,
  ];
  return checks.reduce((checked, check) => check(before, checked, comparison), cluster);
}

/**
 * An edit may keep an existing even server count, but may not introduce one. The error points to the last line that
 * changed the count.
 */
function rejectEvenServers(before: Cluster, cluster: Cluster, { changes }: Comparison): Cluster {
  const [newCount, oldCount] = [cluster.servers.length, before.servers.length];
  if (!cluster.valid || newCount === oldCount || newCount % 2 !== 0 || newCount === 0) return cluster;
  const edit = changes.findLast(
    ({ role }) => role.from !== role.to && (newCount > oldCount ? role.to : role.from) === 'server',
  );
  const lastServer = cluster.hosts.findLast(({ role }) => role === 'server');
  const place = edit?.cause.commit === 'head' ? edit.cause : (lastServer?.place ?? { file: null, line: null });
  const fix =
    newCount < oldCount
      ? `Promote another host in the same edit`
      : `Declare ${newCount + 1} or ${newCount - 1} servers`;
  const problem: Problem = {
    code: 'even-servers',
    message: `This edit changes the number of servers from ${oldCount} to ${newCount} (${cluster.servers.join(', ')}). With ${newCount} members, etcd tolerates no more failures than with ${newCount - 1}. ${fix}.`,
    file: place.file,
    line: place.line,
    hosts: cluster.servers,
  };
  const warnings = cluster.warnings.filter(({ code }) => code !== 'even-servers');
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings };
}

/**
 * Provisioning tools bootstrap a cluster on the first listed server, or on the collection's bootstrap host. On a new
 * machine, that would create a second cluster before fleet-role runs.
 */
function rejectNewBootstrapServer(before: Cluster, cluster: Cluster, { pairs }: Comparison): Cluster {
  const listed = cluster.hosts.find(({ role }) => role === 'server');
  const first = listed?.sources.has(ROLE_SOURCE)
    ? listed
    : cluster.hosts.find(({ name }) => name === cluster.bootstrap);
  if (!cluster.valid || first === undefined || pairs.has(first.name) || before.servers.length === 0) return cluster;
  const stays = cluster.hosts.find(({ name, role }) => role === 'server' && pairs.get(name)?.role === 'server');
  const total = before.servers.length + cluster.servers.filter((name) => !pairs.has(name)).length;
  const fix =
    stays === undefined
      ? `Keep ${before.servers.join(', ')} listed first for now${total % 2 === 0 ? ', and add one more server to make the count odd' : ''}. Remove the old servers in a separate commit`
      : first.declaredBootstrap === true
        ? `Set ${PREFIX}bootstrap: true for ${stays.name} instead`
        : `List ${first.name} after ${stays.name}`;
  const message = `${first.name} is a new host and would be the first server, so your provisioning tool would bootstrap a second cluster on it. ${fix}.`;
  const problem: Problem = { code: 'new-first-server', message, ...first.place, hosts: [first.name] };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

/** After a runtime change, the provisioning tool would install a second k3s next to the running one. */
function rejectRuntimeChange(_: Cluster, cluster: Cluster, { pairs }: Comparison): Cluster {
  const host = cluster.hosts.find(({ name, runtime }) => (pairs.get(name)?.runtime ?? runtime) !== runtime);
  if (!cluster.valid || host === undefined) return cluster;
  const { file, line } = host.sources.get(`${PREFIX}node_mode`) ?? host.place;
  const message = `This edit changes ${PREFIX}node_mode for ${host.name}, so your provisioning tool would start a second k3s there. Remove ${host.name} from the inventory and apply, then add it again in a separate commit.`;
  const problem: Problem = { code: 'other-runtime', message, file, line, hosts: [host.name] };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

function rejectReturnToSqlite(before: Cluster, cluster: Cluster): Cluster {
  const wanted = cluster.hosts[0]?.sources.get(`${PREFIX}datastore`);
  if (!cluster.valid || before.servers.length < 2 || wanted?.value !== 'sqlite') return cluster;
  const { file, line } = wanted;
  const message = `${cluster.name} uses etcd, and k3s cannot migrate from etcd to SQLite. Restore the previous value of ${PREFIX}datastore.`;
  const problem: Problem = { code: 'sqlite-servers', message, file, line, hosts: before.servers };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

/** A server that is removed in the edit that disables fleet-role would still count towards quorum. */
function rejectRemovalWhileDisabling(before: Cluster, cluster: Cluster, { leaving }: Comparison): Cluster {
  const names = leaving.filter(({ role }) => role === 'server').map(({ name }) => name);
  if (!cluster.valid || names.length === 0 || before.controller !== true || cluster.controller !== false)
    return cluster;
  const message = `${names.join(', ')} would remain in etcd because this edit also disables fleet-role. Apply the removal first, then disable fleet-role in a separate commit.`;
  const { file, line } = cluster.hosts[0]?.place ?? { file: null, line: null };
  const problem: Problem = { code: 'servers-stay', message, file, line, hosts: names };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

function identitiesOf(host: Host): readonly string[] {
  const names = [`host ${host.name}`, `machine ${projectOf(host)}`];
  return host.nodeName === null ? names : [...names, `node ${host.nodeName}`];
}

/** Null if the base is readable. A cluster that is missing from the base is new, which is not an error. */
function unreadableBaseReason(cluster: Cluster | null, commit: string | null): string | null {
  if (cluster === null || cluster.readable) return null;
  return `The inventory at base commit ${commit?.slice(0, 12) ?? ''} cannot be read: ${cluster.problems[0]?.message ?? ''}`;
}

/** A readable but invalid base was never applied, so the hosts may not match it. */
function invalidBaseReason(base: Cluster | null): string | null {
  if (base === null || base.valid) return null;
  return `The base inventory is invalid and was never applied, so the hosts may not match it. ${base.problems[0]?.message ?? ''}`;
}

/** Finds the cluster at the base. If each commit has exactly one cluster, they match regardless of name. */
function clusterIn(fleet: Fleet | null, cluster: Cluster, head: Fleet): Cluster | null {
  const [only, ...others] = fleet?.clusters ?? [];
  const isOnly = head.clusters.length === 1 && others.length === 0;
  const same = earlierCluster(cluster, head, fleet) ?? (isOnly ? (only ?? null) : null);
  const isMissing = same?.problems.some(({ code }) => code === 'no-such-group' || code === 'no-inventory') ?? false;
  return isMissing ? null : same;
}
