import type { Change } from '#core/fleet/diff/change.js';
import { type Comparison, compareClusters } from '#core/fleet/diff/compare-clusters.js';
import { findBaseCluster } from '#core/fleet/diff/continuity.js';
import { projectOf } from '#core/fleet/diff/host-pairs.js';
import type { Cluster, Fleet, Host } from '#core/fleet/fleet.js';
import { asEnabled } from '#core/fleet/topology/declare-cluster.js';
import { isExample } from '#core/inventory/paths.js';
import type { Problem } from '#core/messages/problem.js';
import type { Note } from '#core/operations/refusal.js';
import { type Desired, desiredState } from '#core/state/desired.js';
import type { RecordedState } from '#core/state/state-record.js';
import { makesServersEven, validateEdit } from './validate-edit.js';

/** The commit that the head is compared with. */
export interface Base {
  readonly commit: string | null;
  readonly fleet: Fleet | null;
  /** Why the base cannot be read; null if it can, or if there is no base. */
  readonly unreadable: string | null;
  /** Set if the reason is a variable that only an earlier release read. */
  readonly removedName?: string;
}

/** The part of a cluster's plan that comes from the inventory. */
export interface PlanInput {
  readonly desired: Desired;
  /** fleet-role is disabled, and the plan shows what it would do if enabled. */
  readonly preview: boolean;
  readonly baseCommit: string | null;
  readonly changes: readonly Change[];
  readonly notes: readonly Note[];
  /** The removed, unreachable hosts that `force-unreachable` has dropped from `desired`. Only reports use this. */
  readonly forgottenHosts?: readonly string[];
  /** Set only by a status, which reads the working tree, if that has role or address edits which are not committed. */
  readonly isUncommitted?: boolean;
  /** Why an apply would reject the edit. Set only by a status, which observes the hosts regardless. */
  readonly editProblem?: Problem;
  /** Set only for an offline plan, which takes it in place of an observation. */
  readonly recorded?: RecordedState | undefined;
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
    return compareWithBase(head, declared, base, preview);
  });
  const transfers = indexTransfers(compared);
  return compared.map((each) => buildInput(each, transfers));
}

/** One cluster of the head, and what the base has for it. */
interface ComparedCluster {
  /** The cluster at the head, marked invalid if the edit is unsafe. */
  readonly cluster: Cluster;
  readonly baseFleet: Fleet | null;
  /** The cluster in `baseFleet`, whether or not it is readable. */
  readonly atBase: Cluster | null;
  /** The same as the plan uses it: null if the base is unreadable, and enabled in a preview. */
  readonly before: Cluster | null;
  readonly baseCommit: string | null;
  readonly isPreview: boolean;
  readonly comparison: Comparison;
  readonly notes: readonly Note[];
}

function compareWithBase(head: Fleet, declared: Cluster, base: Base, preview: boolean): ComparedCluster {
  const atBase = findClusterAtBase(base.fleet, declared, head);
  const whyUnreadable = base.unreadable ?? unreadableBaseReason(atBase, base.commit);
  const readable = whyUnreadable === null && atBase !== null ? withDescribedRoles(atBase, declared) : null;

  const isPreview = preview && declared.isEnabled === false && readable?.isEnabled !== true;
  const after = isPreview ? asEnabled(declared) : declared;
  const before = isPreview && readable !== null ? asEnabled(readable) : readable;

  let comparison: Comparison = { changes: [], warnings: [], leaving: [], pairs: new Map() };
  const notes: Note[] = [];
  // An invalid cluster is not planned, so it needs neither a comparison nor a note.
  if (after.valid) {
    const isNew = base.fleet !== null && atBase === null;
    comparison = compareClusters(before, after, isNew ? 'the base does not have this cluster' : undefined);
    const message =
      whyUnreadable === null
        ? invalidBaseReason(readable)
        : `${whyUnreadable} Every host of ${declared.name} is treated as added, and removed hosts cannot be detected.`;
    if (message !== null) notes.push({ code: 'base-unreadable', message, hosts: [] });
  }
  return {
    cluster: before === null ? after : validateEdit(before, after, comparison),
    baseFleet: base.fleet,
    atBase,
    before,
    baseCommit: whyUnreadable === null ? base.commit : null,
    isPreview,
    comparison,
    notes,
  };
}

/**
 * Host order gives an odd number of servers, so the owner of two or four has to declare them for the adoption. Such an
 * edit corrects the inventory, and the hosts are assumed to have its roles already. The apply checks that.
 */
function withDescribedRoles(base: Cluster, head: Cluster): Cluster {
  if (base.isEnabled || !head.isEnabled || !head.valid || !makesServersEven(base, head)) return base;
  const atBase = new Map(base.hosts.map((host) => [host.name, host]));
  const hosts = head.hosts.map((host) => ({ ...(atBase.get(host.name) ?? host), role: host.role }));
  return { ...base, hosts, servers: head.servers, datastore: head.datastore };
}

/** The cluster that each host has left or joined, by the keys of `identitiesOf`. This shows moves between clusters. */
interface Transfers {
  readonly removedFrom: ReadonlyMap<string, string>;
  readonly addedTo: ReadonlyMap<string, string>;
}

function indexTransfers(compared: readonly ComparedCluster[]): Transfers {
  const removedFrom = new Map<string, string>();
  const addedTo = new Map<string, string>();
  const kept = new Set(compared.map(({ atBase }) => atBase));
  const baseFleets = new Set(compared.map(({ baseFleet }) => baseFleet));
  const deleted = [...baseFleets].flatMap((fleet) => fleet?.clusters ?? []).filter((cluster) => !kept.has(cluster));
  for (const cluster of deleted) {
    for (const key of cluster.hosts.flatMap(identitiesOf)) removedFrom.set(key, cluster.name);
  }
  for (const { cluster, atBase, comparison } of compared) {
    // The former hosts of an invalid cluster may still be running in it.
    const removed = cluster.valid ? comparison.leaving : (atBase?.hosts ?? []);
    const added = cluster.hosts.filter((host) => !comparison.pairs.has(host.name));
    for (const key of removed.flatMap(identitiesOf)) removedFrom.set(key, cluster.name);
    for (const key of added.flatMap(identitiesOf)) addedTo.set(key, cluster.name);
  }
  return { removedFrom, addedTo };
}

function buildInput(compared: ComparedCluster, { removedFrom, addedTo }: Transfers): PlanInput {
  const { cluster, before, comparison, baseCommit, notes } = compared;
  const findOtherCluster = (host: Host): string | null => {
    const clusters = identitiesOf(host).flatMap((key) => [removedFrom.get(key), addedTo.get(key)]);
    return clusters.find((name) => name !== undefined && name !== cluster.name) ?? null;
  };
  // A summary shows only the first warning. Encrypted files are reported in every run, so they come last.
  const warnings = [...cluster.warnings, ...comparison.warnings].sort(
    (a, b) => Number(a.code === 'encrypted-file') - Number(b.code === 'encrypted-file'),
  );
  const desired = desiredState(
    { ...cluster, warnings },
    before,
    comparison.pairs,
    comparison.leaving,
    findOtherCluster,
  );
  return { desired, preview: compared.isPreview, baseCommit, changes: comparison.changes, notes };
}

/** A host is recognized in another cluster by its inventory name, its machine or its node name. */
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
export function findClusterAtBase(fleet: Fleet | null, cluster: Cluster, head: Fleet): Cluster | null {
  const baseClusters = fleet?.clusters ?? [];
  const onlyCluster = head.clusters.length === 1 && baseClusters.length === 1 ? baseClusters[0] : undefined;
  const same = findBaseCluster(cluster, head, fleet) ?? onlyCluster ?? null;
  const isMissing = same?.problems.some(({ code }) => code === 'no-such-group' || code === 'no-inventory') ?? false;
  // The hosts of a sample never existed, so the first real inventory does not remove them.
  const wasSample = isExample(fleet?.inventory ?? '') && !isExample(head.inventory ?? '') && same?.isEnabled !== true;
  return isMissing || wasSample ? null : same;
}
