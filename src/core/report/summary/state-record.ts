// What the plan of a merge says about the state record from which it starts.

import { adviseIfSquashed } from '#core/diagnosis/cluster/stale-commit.js';
import { manualLink } from '#core/messages/manual.js';
import { byFrontEnd, commandFor } from '#core/messages/option-names.js';
import type { ClusterPlan, OffBranchCommit } from '#core/plan/plan.js';
import { formatList } from '#core/text/lists.js';
import { formatTime } from '#core/text/time.js';
import type { RunReport } from '../run-report.js';
import { describePurpose } from './purpose.js';

/** A notice, with its headline, on why the merge does something else than the edit suggests. */
export function describeRecordedState({ plan: { clusters } }: RunReport): readonly [string, string] | null {
  const offBranch = clusters.flatMap(({ basis }) => basis?.record?.offBranch ?? []);
  const applied = offBranch.find(({ isInMerge }) => isInMerge !== 'yes') ?? offBranch[0];
  if (applied !== undefined) return describeOffBranchCommit(applied);
  if (clusters.some(isRefusedRepair))
    return [
      'The apply of this merge is refused, but the repair may need its edit.',
      'Merge it only if it follows the advice below.',
    ];
  if (clusters.some(({ basis }) => basis?.record?.awaitsUpgrade))
    return [
      'The nodes do not run the k3s release that was merged last.',
      `Unless its apply is about to start, run ${commandFor('apply')}. Then re-run this check.`,
    ];
  const waiting = clusters.find(({ basis }) => basis?.record?.awaited.length);
  if (waiting !== undefined) {
    const { awaited: hosts = [], areUnreachable } = waiting.basis?.record ?? {};
    const [was, it] = hosts.length > 1 ? ['were', 'they are'] : ['was', 'it is'];
    const dropsServer = waiting.changes.some(
      ({ host, role }) => hosts.includes(host) && role.from === 'server' && role.to !== 'server',
    );
    const ifDead = `If a server is dead, follow ${manualLink('docs/trouble/repair-server.md#replace-a-dead-server')} instead.`;
    return [
      `${formatList(hosts)} ${was} ${areUnreachable ? 'unreachable' : 'unusable'} at ${formatRecordTimes([waiting])}, so this merge would be refused.`,
      `${areUnreachable ? `Once ${it} back` : 'A status shows the fix. After that fix'}, ${adviseStatus()}${dropsServer ? ` ${ifDead}` : ''}`,
    ];
  }
  const plan = clusters.find(({ basis, refusals }) => basis?.record?.isCatchingUp && refusals.length === 0);
  if (plan === undefined) return null;
  return [
    `Merging installs a k3s release that was declared earlier: ${describePurpose(plan)}`,
    `The nodes lacked it at ${formatRecordTimes([plan])}.`,
  ];
}

function describeOffBranchCommit({ commit, isInMerge }: OffBranchCommit): readonly [string, string] {
  const last = `the last applied commit, ${commit.slice(0, 12)}`;
  if (isInMerge === 'yes')
    return [
      `Merge this without squashing or rebasing, because it has ${last}.`,
      'Every apply of the fleet branch is refused until that branch has this commit.',
    ];
  const push =
    isInMerge === 'unknown' ? 'If that commit was never pushed, push it from the clone that applied it. ' : '';
  return [
    `The apply of this merge is refused, because it lacks ${last}.`,
    `${push}Merge that commit into the fleet branch without squashing or rebasing, and update this branch. ${adviseIfSquashed()} After that apply, ${adviseStatus()}`,
  ];
}

export function isRefusedRepair({ basis }: ClusterPlan): boolean {
  return basis?.record?.isRefused === true && basis.record.mayBeRepair;
}

/** The line that ends a summary if the record may be out of date. A run from a terminal leaves none. */
export function describeDoubt(plan: ClusterPlan): readonly string[] {
  const { isRefused, isOutdated } = plan.basis?.record ?? {};
  if (plan.basis?.isAtWork) return ['A run is still at work. If it fails, the apply of this merge may be refused.'];
  if (isOutdated)
    return [
      `The last run ended without reading the cluster's state, so the apply of this merge may be refused. To find out, ${adviseStatus()}`,
    ];
  if (!isRefused || isRefusedRepair(plan)) return [];
  return [
    `That follows from the state at ${formatRecordTimes([plan])}. If the cluster has changed since, ${adviseStatus()}`,
  ];
}

/** Null if no plan starts from a record. */
export function formatRecordTimes(plans: readonly ClusterPlan[]): string | null {
  const times = plans.flatMap(({ basis }) => (basis?.record ? formatTime(basis.record.takenAt / 1000) : []));
  return times.length === 0 ? null : formatList([...new Set(times)]);
}

function adviseStatus(): string {
  return byFrontEnd({
    action: `run ${commandFor('status')}, and re-run this check.`,
    cli: 'run the workflow on GitHub in the mode status, and then this command again.',
  });
}
