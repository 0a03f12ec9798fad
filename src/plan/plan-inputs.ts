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

/** What a cluster's head is compared with. */
export interface Base {
  readonly commit: string | null;
  readonly fleet: Fleet | null;
  /** Why the base cannot be read, when there should be one. */
  readonly unreadable: string | null;
}

/** What one cluster's plan is made of, beside what is observed. */
export interface PlanInput {
  readonly desired: Desired;
  /** The controller is off: these are the steps that turning it on would bring. */
  readonly preview: boolean;
  readonly baseCommit: string | null;
  readonly changes: readonly Change[];
  readonly notes: readonly Note[];
}

export const NO_BASE: Base = { commit: null, fleet: null, unreadable: null };

/**
 * Puts every cluster of the head beside its base (`baseOf`: one of its own for each cluster): changes, warnings, and what
 * is desired. A base that cannot be read is the note `base-unreadable` and counts as none.
 *
 * With `preview`, clusters whose controller is off at both ends are taken as if it were on, so that a plan shows what
 * turning it on would bring.
 */
export function planInputs(
  head: Fleet,
  baseOf: Base | ((cluster: string) => Base),
  { preview = false }: { readonly preview?: boolean } = {},
): readonly PlanInput[] {
  const compared = head.clusters.map((declared) => {
    const base = typeof baseOf === 'function' ? baseOf(declared.name) : baseOf;
    const found = clusterIn(base.fleet, declared, head);
    const why = base.unreadable ?? unusable(found, base.commit);
    const usable = why === null ? found : null;
    const isPreview = preview && declared.controller === false && usable?.controller !== true;
    const wanted = isPreview ? asEnabled(declared) : declared;
    const before = isPreview && usable !== null ? asEnabled(usable) : usable;
    const doubt =
      why === null ? doubtful(usable) : `${why} Every host of ${declared.name} counts as added and none as removed.`;
    // A plan that is not made has no use for it.
    const notes: Note[] =
      doubt === null || !wanted.valid ? [] : [{ code: 'base-unreadable', message: doubt, hosts: [] }];
    const isNew = base.fleet !== null && found === null;
    const comparison: Comparison = wanted.valid
      ? compareClusters(before, wanted, isNew ? 'the base does not have this cluster' : undefined)
      : { changes: [], warnings: [], leaving: [], pairs: new Map() };
    const checks = [withKeptEtcd, withCountedServers, withFirstServer, withSameRuntime, withServersThatStay];
    const cluster =
      before === null ? wanted : checks.reduce((checked, check) => check(before, checked, comparison), wanted);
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
  // One host by its inventory name, node name, or machine: who leaves one cluster and is added to another has moved.
  const leaves = new Map<string, string>();
  const comes = new Map<string, string>();
  const kept = new Set(compared.map(({ found }) => found));
  const bases = new Set(head.clusters.map(({ name }) => (typeof baseOf === 'function' ? baseOf(name) : baseOf).fleet));
  for (const gone of [...bases].flatMap((fleet) => fleet?.clusters ?? []).filter((each) => !kept.has(each))) {
    for (const key of gone.hosts.flatMap(identitiesOf)) leaves.set(key, gone.name);
  }
  for (const { cluster, found, comparison, added } of compared) {
    // Who was in a cluster that cannot be planned now may still run there.
    const left = cluster.valid ? comparison.leaving : (found?.hosts ?? []);
    for (const key of left.flatMap(identitiesOf)) leaves.set(key, cluster.name);
    for (const key of added.flatMap(identitiesOf)) comes.set(key, cluster.name);
  }
  return compared.map(({ cluster, preview, commit, before, notes, comparison }) => {
    const elsewhere = (host: Host): string | null => {
      const others = identitiesOf(host).flatMap((key) => [leaves.get(key), comes.get(key)]);
      return others.find((name) => name !== undefined && name !== cluster.name) ?? null;
    };
    const warned: Cluster = { ...cluster, warnings: [...cluster.warnings, ...comparison.warnings] };
    const desired: Desired = desiredState(warned, before, comparison.pairs, comparison.leaving, elsewhere);
    return { desired, preview, baseCommit: commit, changes: comparison.changes, notes };
  });
}

/**
 * An edit may keep an even number of servers that runs, or make it odd; one that makes it even is a problem, on the last
 * line that made one more, or one fewer, of them.
 */
function withCountedServers(before: Cluster, cluster: Cluster, { changes }: Comparison): Cluster {
  const [now, then] = [cluster.servers.length, before.servers.length];
  if (!cluster.valid || now === then || now % 2 !== 0 || now === 0) return cluster;
  const edit = changes.findLast(({ role }) => role.from !== role.to && (now > then ? role.to : role.from) === 'server');
  const lastServer = cluster.hosts.findLast(({ role }) => role === 'server');
  const place = edit?.cause.commit === 'head' ? edit.cause : (lastServer?.place ?? { file: null, line: null });
  const way = now < then ? `Make another machine a server in the same edit` : `Declare ${now + 1} or ${now - 1}`;
  const problem: Problem = {
    code: 'even-servers',
    message: `This makes ${now} servers where there were ${then}. An even number is no safer than one fewer. ${way} (now: ${cluster.servers.join(', ')}).`,
    file: place.file,
    line: place.line,
    hosts: cluster.servers,
  };
  const warnings = cluster.warnings.filter(({ code }) => code !== 'even-servers');
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings };
}

/**
 * Provisioning tools begin a cluster on the first server that is listed, or on the one that the collection is told. On a
 * new machine that would be a second one, before fleet-role has ever seen it.
 */
function withFirstServer(before: Cluster, cluster: Cluster, { pairs }: Comparison): Cluster {
  const listed = cluster.hosts.find(({ role }) => role === 'server');
  const first = listed?.sources.has(ROLE_SOURCE)
    ? listed
    : cluster.hosts.find(({ name }) => name === cluster.bootstrap);
  if (!cluster.valid || first === undefined || pairs.has(first.name) || before.servers.length === 0) return cluster;
  const stays = cluster.hosts.find(({ name, role }) => role === 'server' && pairs.get(name)?.role === 'server');
  const together = before.servers.length + cluster.servers.filter((name) => !pairs.has(name)).length;
  const way =
    stays === undefined
      ? `Keep ${before.servers.join(', ')} in front of it for now${together % 2 === 0 ? ', with one more new server to make the number odd' : ''}, and take the old out in an edit of its own`
      : first.declaredBootstrap === true
        ? `Set ${PREFIX}bootstrap: true for ${stays.name} instead`
        : `List ${first.name} behind ${stays.name}`;
  const message = `${first.name} is new and would be the first of the servers, where your provisioning tool begins a cluster: it would make a second one. ${way}.`;
  const problem: Problem = { code: 'new-first-server', message, ...first.place, hosts: [first.name] };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

/** A tool that is told to run k3s in another way on a host begins there anew, beside the k3s that runs. */
function withSameRuntime(_: Cluster, cluster: Cluster, { pairs }: Comparison): Cluster {
  const host = cluster.hosts.find(({ name, runtime }) => (pairs.get(name)?.runtime ?? runtime) !== runtime);
  if (!cluster.valid || host === undefined) return cluster;
  const { file, line } = host.sources.get(`${PREFIX}node_mode`) ?? host.place;
  const message = `${host.name} would run k3s in another way (${PREFIX}node_mode), and your provisioning tool would start a second one beside the one that runs there. Take ${host.name} out of the inventory first, and add it again in an edit of its own.`;
  const problem: Problem = { code: 'other-runtime', message, file, line, hosts: [host.name] };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

/** k3s takes a cluster from SQLite to etcd, and none back. */
function withKeptEtcd(before: Cluster, cluster: Cluster): Cluster {
  const wanted = cluster.hosts[0]?.sources.get(`${PREFIX}datastore`);
  if (!cluster.valid || before.servers.length < 2 || wanted?.value !== 'sqlite') return cluster;
  const { file, line } = wanted;
  const message = `${cluster.name} keeps its data in etcd, and k3s does not take it back to SQLite. Leave ${PREFIX}datastore as it was.`;
  const problem: Problem = { code: 'sqlite-servers', message, file, line, hosts: before.servers };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

/** Whoever leaves the inventory while fleet-role is turned off stays a server, and is counted on by the others. */
function withServersThatStay(before: Cluster, cluster: Cluster, { leaving }: Comparison): Cluster {
  const names = leaving.filter(({ role }) => role === 'server').map(({ name }) => name);
  if (!cluster.valid || names.length === 0 || before.controller !== true || cluster.controller !== false)
    return cluster;
  const message = `${names.join(', ')} would stay ${names.length === 1 ? 'a server' : 'servers'} of the cluster, since fleet-role is turned off in the same edit. Take them out first, and turn it off after that.`;
  const { file, line } = cluster.hosts[0]?.place ?? { file: null, line: null };
  const problem: Problem = { code: 'servers-stay', message, file, line, hosts: names };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

function identitiesOf(host: Host): readonly string[] {
  const names = [`host ${host.name}`, `machine ${projectOf(host)}`];
  return host.nodeName === null ? names : [...names, `node ${host.nodeName}`];
}

/** Why a base that was found is of no use, or null. A cluster that the base does not have is new, which is fine. */
function unusable(cluster: Cluster | null, commit: string | null): string | null {
  if (cluster === null || cluster.readable) return null;
  return `The inventory of the base ${commit?.slice(0, 12) ?? ''} cannot be read: ${cluster.problems[0]?.message ?? ''}`;
}

/** Why hosts may differ from what a base declares that can be read, or null. */
function doubtful(base: Cluster | null): string | null {
  if (base === null || base.valid) return null;
  return `The base was never applied as it is, so hosts may run something else: ${base.problems[0]?.message ?? ''}`;
}

/** The cluster at the base; null where there is none. The only one of both commits is the same, whatever it is called. */
function clusterIn(fleet: Fleet | null, cluster: Cluster, head: Fleet): Cluster | null {
  const [only, ...others] = fleet?.clusters ?? [];
  const isOnly = head.clusters.length === 1 && others.length === 0;
  const same = earlierCluster(cluster, head, fleet) ?? (isOnly ? (only ?? null) : null);
  const isMissing = same?.problems.some(({ code }) => code === 'no-such-group' || code === 'no-inventory') ?? false;
  return isMissing ? null : same;
}
