import type { Change } from '../fleet/diff/change.js';
import { type Comparison, compareClusters } from '../fleet/diff/compare-clusters.js';
import { findBaseCluster } from '../fleet/diff/continuity.js';
import { projectOf } from '../fleet/diff/host-pairs.js';
import type { Cluster, Fleet, Host } from '../fleet/fleet.js';
import { asEnabled } from '../fleet/topology/assign-roles.js';
import { isExample } from '../inventory/paths.js';
import type { Note } from '../operations/refusal.js';
import type { Problem } from '../problem.js';
import { type Desired, desiredState } from '../state/state.js';
import { validateEdit } from './validate-edit.js';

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
  /** Only for a status, which reads the working tree: that has role or address edits which no commit has. */
  readonly isUncommitted?: boolean;
  /** Only for a status, which observes the hosts regardless: why an apply would reject the edit. */
  readonly editProblem?: Problem;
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
    const isPreview = preview && declared.isEnabled === false && usable?.isEnabled !== true;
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
    // A summary shows only the first warning, and unread files are reported in every run.
    const warnings = [...cluster.warnings, ...comparison.warnings].sort(
      (a, b) => Number(a.code === 'encrypted-file') - Number(b.code === 'encrypted-file'),
    );
    const warned: Cluster = { ...cluster, warnings };
    const desired: Desired = desiredState(warned, before, comparison.pairs, comparison.leaving, elsewhere);
    return { desired, preview, baseCommit: commit, changes: comparison.changes, notes };
  });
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
export function clusterIn(fleet: Fleet | null, cluster: Cluster, head: Fleet): Cluster | null {
  const [only, ...others] = fleet?.clusters ?? [];
  const isOnly = head.clusters.length === 1 && others.length === 0;
  const same = findBaseCluster(cluster, head, fleet) ?? (isOnly ? (only ?? null) : null);
  const isMissing = same?.problems.some(({ code }) => code === 'no-such-group' || code === 'no-inventory') ?? false;
  // The hosts of a sample never existed, so the first real inventory does not remove them.
  const wasSample = isExample(fleet?.inventory ?? '') && !isExample(head.inventory ?? '') && same?.isEnabled !== true;
  return isMissing || wasSample ? null : same;
}
