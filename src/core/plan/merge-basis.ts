// What the offline plan of a merge owes to the state record, and what it cannot know without one.
//
// For example, a release has broken the workloads of n2. The merge of an unrelated edit is then refused, so its check is
// red. The merge of the revert is refused too, because only the operator may downgrade n2. But that downgrade needs the
// revert, so its check is green.

import { isOlderThan } from '#core/fleet/k3s-version.js';
import { checkUpgradePath, mayGoBackInPlace } from '#core/fleet/upgrade/upgrade-path.js';
import { isBlocked } from '#core/preflight/check.js';
import type { Intent } from '#core/state/cluster-state.js';
import { isAmong } from '#core/state/observed/last-applied-record.js';
import { listMarked, type StateRecord } from '#core/state/state-record.js';
import { namesOf } from '#core/text/lists.js';
import { planApplyAndUpgrade } from './apply-and-upgrade.js';
import type { PlanInput } from './inputs/plan-inputs.js';
import type { ClusterPlan, MergeBasis, OffBranchCommit } from './plan.js';

/** The offline plan of one cluster, with its input. */
export interface Planned {
  readonly input: PlanInput;
  readonly plan: ClusterPlan;
}

/** What is known about the base branch, besides its state record. */
interface BranchHistory {
  /** A run may have changed the hosts since the record. */
  readonly isOutdated?: boolean;
  readonly atWork?: string | undefined;
  readonly isBaseValid: boolean;
  /** The edit changes no inventory file. */
  readonly sameInventory: boolean;
  readonly offBranch?: OffBranchCommit;
}

/** @param merge starts from the last applied commit, and `own` from the base of the pull request. */
export function findBasis(merge: Planned, own: Planned, intent: Intent, history: BranchHistory): MergeBasis {
  const { isOutdated = false, atWork, isBaseValid, sameInventory, offBranch } = history;
  const isAtWork = atWork !== undefined;
  const { recorded, ...edit } = own.input;
  const { cluster, impact, parts, refusals, preflight } = merge.plan;
  const planned = new Set([...impact.restarted, ...impact.started]);
  const isInDoubt = (name: string): boolean => {
    const node = recorded?.nodes.get(name);
    if (isOutdated || node?.marks.includes('unsettled')) return true;
    return cluster.settings?.upgradesOnApply === true && node?.release === undefined;
  };
  const mayRestart = namesOf(cluster.hosts).filter(
    (name) => cluster.isEnabled && !planned.has(name) && isInDoubt(name),
  );
  if (recorded === undefined) return { mayRestart, isAtWork };

  const isUnrelated = edit.changes.length === 0 && (edit.desired.cluster.versionChanges ?? []).length === 0;
  const isForecast =
    preflight.results.some(({ isRecorded, effect }) => isRecorded && effect === 'blocks') ||
    refusals.some(({ code }) => code === 'swapped');
  // Otherwise the cause lies in the edit, or in an earlier one that has not been applied.
  const isRefused =
    isForecast ||
    (refusals.length > 0 && own.plan.refusals.length > 0 && planApplyAndUpgrade(edit, intent).refusals.length === 0);
  // A GitOps tool may read the pods' manifests from the same repository, so any other file may end what was forecast.
  const mayEndCause = isForecast ? sameInventory : !isBlocked(preflight) && mayBeRepair(edit, recorded);
  const failsPath = preflight.results.some(({ code, effect }) => code === 'upgrade-path' && effect === 'blocks');
  const awaited = refusals.length === 0 ? listAwaitedHosts(merge.input, intent) : [];
  const unreachable = listMarked(recorded, 'unreachable');
  const record = {
    takenAt: recorded.takenAt,
    isOutdated,
    awaitsRemoval: recorded.awaitsRemoval === true,
    isCatchingUp: isUnrelated && (parts?.upgrade.impact.restarted.length ?? 0) > 0,
    isRefused,
    isForecast,
    awaitsUpgrade: isRefused && !isForecast && !isUnrelated && failsPath && isBehindBase(edit, recorded),
    offBranch,
    awaited,
    areUnreachable: awaited.every((name) => unreachable.includes(name)),
    lacksPrerequisite: awaited.length > 0 || (offBranch !== undefined && offBranch.isInMerge !== 'yes'),
    // No manual run can do anything while the inventory is invalid.
    mayBeRepair: !isBaseValid || offBranch?.isInMerge === 'yes' || mayEndCause,
  };
  return { mayRestart, isAtWork, record };
}

/** Whether an apply of the base branch would upgrade a server. */
function isBehindBase({ desired }: PlanInput, { nodes, halted }: StateRecord): boolean {
  return desired.hosts.some(({ host, before }) => {
    const merged = before?.k3sVersion?.text ?? '';
    const running = nodes.get(host.name)?.release ?? '';
    if (host.role !== 'server' || !isOlderThan(running, merged) || isAmong(merged, halted)) return false;
    return checkUpgradePath(running, merged, desired.cluster.datastore === 'etcd').length === 0;
  });
}

function listFaultyHosts(record: StateRecord): readonly string[] {
  return [...listMarked(record, 'unreachable'), ...listMarked(record, 'blocked')];
}

/** The hosts for which the merge is refused if they are still unreachable or blocked. */
function listAwaitedHosts({ recorded, ...input }: PlanInput, intent: Intent): readonly string[] {
  const faulty = recorded ? listFaultyHosts(recorded) : [];
  if (recorded === undefined || faulty.length === 0) return [];
  const { refusals } = planApplyAndUpgrade({ ...input, recorded: { ...recorded, keepsFaults: true } }, intent);
  const named = faulty.filter((name) => refusals.some(({ hosts }) => hosts.includes(name)));
  return named.length === 0 && refusals.length > 0 ? faulty : named;
}

/**
 * Many repairs take several edits and a manual run, and a cluster may have two faults at once. A required check must
 * admit each of those edits, so this errs on their side.
 */
function mayBeRepair({ desired, changes }: PlanInput, record: StateRecord): boolean {
  const stoppedAt = [...listMarked(record, 'active'), ...listMarked(record, 'down')];
  const troubled = [...stoppedAt, ...listFaultyHosts(record)];
  const hasTroubledServer = desired.base?.servers.some((name) => troubled.includes(name));
  // An agent that sleeps needs no repair, but its promotion needs that agent.
  const repairsHost = changes.some(
    ({ host, kind }) => hasTroubledServer || (troubled.includes(host) && kind !== 'promotion' && kind !== 'join-url'),
  );

  const { versionChanges = [] } = desired.cluster;
  const keepsRolesAndVersions = versionChanges.length === 0 && changes.every(({ role }) => role.from === role.to);
  // Any other variable may be what a blocked host lacks, such as its sudo password or its directory.
  if (repairsHost || (keepsRolesAndVersions && listMarked(record, 'blocked').length > 0)) return true;
  const runs = (version: string): boolean =>
    [...record.nodes.values()].some(({ release }) => isAmong(version, release));
  const hasEtcd = desired.cluster.datastore === 'etcd';
  return versionChanges.some(({ from, to }) => {
    if (from === null || to === null) return false;
    // This takes back a revert that the servers' datastores could not follow.
    if (!isOlderThan(to, from)) return runs(to);
    // No run takes the servers back from a minor release, and after a finished upgrade there is nothing else to repair.
    const isFinal = record.maintenance === undefined && stoppedAt.length === 0 && !mayGoBackInPlace(from, to, hasEtcd);
    return !isFinal && (runs(to) || !isAmong(to, record.halted));
  });
}
