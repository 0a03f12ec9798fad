// What the offline plan of a merge owes to the state record, and what it cannot know without one.
//
// For example, a release has broken the workloads of n2. The merge of an unrelated edit is then refused, so its check is
// red. The merge of the revert is refused too, because only the operator may downgrade n2. But that downgrade needs the
// revert, so its check is green.

import { isOlderThan, versionsDiffer } from '../fleet/k3s-version.js';
import { isBlocked } from '../preflight/check.js';
import type { Intent } from '../state/cluster-state.js';
import { listMarked, type StateRecord } from '../state/state-record.js';
import { namesOf } from '../text/lists.js';
import { planApplyAndUpgrade } from './apply-and-upgrade.js';
import type { PlanInput } from './inputs/plan-inputs.js';
import type { ClusterPlan, MergeBasis } from './plan.js';

/** The offline plan of one cluster, with its input. */
export interface Planned {
  readonly input: PlanInput;
  readonly plan: ClusterPlan;
}

/**
 * @param merge starts from the last applied commit, and `own` from the base of the pull request.
 * @param isOutdated a run may have changed the hosts since the record.
 */
export function findBasis(merge: Planned, own: Planned, intent: Intent, isOutdated: boolean): MergeBasis {
  const { recorded } = merge.input;
  const { cluster, impact, parts } = merge.plan;
  const planned = new Set([...impact.restarted, ...impact.started]);
  const isInDoubt = (name: string): boolean => {
    const node = recorded?.nodes.get(name);
    if (isOutdated || node?.marks.includes('unsettled')) return true;
    return cluster.settings?.upgradesOnApply === true && node?.release === undefined;
  };
  const mayRestart = namesOf(cluster.hosts).filter(
    (name) => cluster.isEnabled && !planned.has(name) && isInDoubt(name),
  );
  if (recorded === undefined) return { mayRestart };

  const keepsVersions = (own.input.desired.cluster.versionChanges ?? []).length === 0;
  const isCatchingUp = keepsVersions && parts !== undefined && parts.upgrade.impact.restarted.length > 0;
  const refusal = explainRefusal(merge, own, intent);
  return {
    mayRestart,
    takenAt: recorded.takenAt,
    isCatchingUp,
    refusal,
    awaited: findAwaited(merge, own.input, intent),
  };
}

/** Undefined unless the merge is refused if the hosts that did not answer are still away. */
function findAwaited({ input, plan }: Planned, edit: PlanInput, intent: Intent): MergeBasis['awaited'] {
  const { recorded } = input;
  const away = listMarked(recorded, 'unreachable');
  if (recorded === undefined || away.length === 0 || plan.refusals.length > 0) return undefined;
  const { refusals } = planApplyAndUpgrade({ ...input, recorded: { ...recorded, away } }, intent);
  if (refusals.length === 0) return undefined;
  const named = away.filter((name) => refusals.some(({ hosts }) => hosts.includes(name)));
  // A host may have a new address. And the replacement of a dead server can take several edits, of any host.
  const hasDeadServer = edit.desired.base?.servers.some((name) => away.includes(name));
  const mayBeRepair = edit.changes.some(
    ({ kind }) => kind === 'connection' || (hasDeadServer && kind !== 'controller-off'),
  );
  return { hosts: named.length > 0 ? named : away, mayBeRepair };
}

/** Undefined if the cause lies in the edit, or in an earlier one that has not been applied. */
function explainRefusal({ plan }: Planned, own: Planned, intent: Intent): MergeBasis['refusal'] {
  const { recorded, ...edit } = own.input;
  if (recorded === undefined || plan.refusals.length === 0 || own.plan.refusals.length === 0) return undefined;
  if (planApplyAndUpgrade(edit, intent).refusals.length > 0) return undefined;
  return isPartOfRepair(edit, recorded) && !isBlocked(plan.preflight) ? 'part-of-repair' : 'recorded';
}

/** The edit takes an unfinished upgrade back to a release that has not failed, or changes the node at which it stopped. */
function isPartOfRepair({ desired, changes }: PlanInput, record: StateRecord): boolean {
  const stoppedAt = [...listMarked(record, 'active'), ...listMarked(record, 'down')];
  if (changes.some(({ host }) => stoppedAt.includes(host))) return true;
  if (!record.maintenance?.target && stoppedAt.length === 0) return false;
  const halted = record.halted?.split(', ') ?? [];
  return (desired.cluster.versionChanges ?? []).some(
    ({ from, to }) => isOlderThan(to ?? '', from ?? '') && halted.every((each) => versionsDiffer(each, to ?? '')),
  );
}
