// Explains why a plan has no steps. "Nothing to do" alone could mislead: an offline plan on a clean working tree has no
// steps because it has no edit to plan, although the last commit may never have been applied.

import type { Cluster, VersionChange } from '#core/fleet/fleet.js';
import { isOlderThan, OLDEST_SUPPORTED, parseK3sVersion } from '#core/fleet/k3s-version.js';
import { commandFor, flagOf, optionValue } from '#core/messages/option-names.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import type { RunReport } from '../run-report.js';
import { describeTopology } from '../sections/topology.js';
import { isHostNote } from '../select-findings.js';
import { describePossibleRestarts } from './impact.js';
import { describePurpose, describeUnfinishedAdoption } from './purpose.js';

/** Returns its explanation, or null if it does not apply. */
type Reason = (report: RunReport, plan: ClusterPlan) => string | null;

/**
 * The first reason that applies is given. The special cases come first, because the general statement that the hosts
 * match the inventory would be misleading for them.
 */
const REASONS: readonly Reason[] = [
  explainSkippedDriftCheck,
  explainEncryptedEdit,
  explainUnmanagedHosts,
  (_report, plan) => describeUnfinishedAdoption(plan),
  explainNeedlessRejoin,
  explainVersionChange,
  explainPossibleAdoption,
  explainSettingChange,
  explainMatchingHosts,
];

export function explainNoSteps(report: RunReport, plan: ClusterPlan): string {
  return [findReason(report, plan), ...(plan.basis ? describePossibleRestarts(plan) : [])].join(' ');
}

function findReason(report: RunReport, plan: ClusterPlan): string {
  for (const reason of REASONS) {
    const explanation = reason(report, plan);
    if (explanation !== null) return explanation;
  }
  return explainByEdit(report, plan);
}

/** The lines for the clusters that get no section of their own. */
export function describeUnchangedClusters(report: RunReport, plans: readonly ClusterPlan[]): readonly string[] {
  if (plans.length === 0) return [];
  const names = formatList(plans.map(({ cluster }) => cluster.name));
  if (!plans.some((plan) => comparesNothing(report, plan))) return [`Nothing to do in ${names}.`];
  return [`No hosts were compared, and there is no edit to plan in ${names}.`, suggestDryRun()];
}

/**
 * Whether the plan is offline and has no edit to compare, as on a clean working tree. Such a plan cannot tell whether
 * the last commit has been applied.
 */
export function comparesNothing(report: RunReport, plan: ClusterPlan): boolean {
  const isOffline = !report.plan.observed && COMMANDS[report.plan.mode].report === 'proposal';
  if (!isOffline || plan.cluster.isEnabled !== true) return false;
  if (plan.base !== null && hasUnreadableBase(plan)) return true;
  // A pull request that leaves the inventory alone asks only about its own edit, so "nothing to do" answers it.
  if (report.isPullRequest === true) return false;
  return report.sameInventory || plan.base === null;
}

export function suggestDryRun(): string {
  const dryRun = commandFor('apply', flagOf('dry-run'));
  return `To see what an apply would change on the hosts, run ${dryRun}.`;
}

function explainSkippedDriftCheck(report: RunReport, { cluster }: ClusterPlan): string | null {
  if (COMMANDS[report.plan.mode].report !== 'drift' || cluster.isEnabled === true) return null;
  return `Not checked: ${describeNotEnabled(cluster)}.`;
}

function explainEncryptedEdit(_report: RunReport, { cluster }: ClusterPlan): string | null {
  if (!cluster.warnings.some(({ code }) => code === 'encrypted-edit')) return null;
  return `The changes are unknown because an edited file could not be decrypted. ${describeTopology(cluster)}`;
}

function explainUnmanagedHosts(report: RunReport, plan: ClusterPlan): string | null {
  if (!report.plan.observed || plan.cluster.isEnabled !== false) return null;
  return describeNothingToDo(report, plan, describeNotEnabled(plan.cluster));
}

function explainVersionChange(report: RunReport, plan: ClusterPlan): string | null {
  const { cluster } = plan;
  const changes = cluster.versionChanges ?? [];
  const versions = changes.map(
    ({ from, to, hosts }) => `${from ?? 'unset'} → ${to ?? 'unset'} on ${count(hosts.length, 'host')}`,
  );
  // An edit that only sets `fleet_role_upgrade` has the warning, but changes no version.
  if (versions.length === 0 && cluster.warnings.some(({ code }) => code === 'version-change'))
    return 'No role changes. The apply upgrades any node that runs an older k3s version than the declared one.';
  if (versions.length === 0) return null;
  return `No role changes. ${describeVersionChanges(plan, changes, formatList(versions), report.plan.observed)}`;
}

function describeVersionChanges(
  { cluster: { settings, isEnabled }, notes, basis, postponesUpgrade }: ClusterPlan,
  changes: readonly VersionChange[],
  versions: string,
  isObserved: boolean,
): string {
  if (changes.every(({ to }) => parseK3sVersion(to ?? '') === null))
    return `The declared k3s version changes (${versions}), but the nodes keep theirs.`;
  if (changes.every(({ from, to }) => isOlderThan(to ?? '', from ?? ''))) {
    // The nodes may not have reached the release before the reverted one, as when two were merged in a row.
    const others =
      settings?.upgradesOnApply && !isObserved && !basis
        ? ' It drains and upgrades any node that runs an older release.'
        : '';
    return `The declared k3s version ${isObserved || basis ? 'is older than the one that runs' : 'goes back'} (${versions}), but an apply downgrades no working node.${others}`;
  }
  if (!isEnabled || changes.some(({ from }) => isOlderThan(from ?? '', OLDEST_SUPPORTED)))
    return `The k3s version (${versions}) is left to your playbook.`;
  const [manual] = notes.find(({ code }) => code === 'hosts-headscale')?.hosts ?? [];
  if (manual !== undefined && changes.some(({ hosts }) => hosts.includes(manual)))
    return `The upgrade (${versions}) waits until you have upgraded ${manual} by hand.`;
  if (settings?.upgradesOnApply && postponesUpgrade) return `The upgrade (${versions}) is left to the next apply.`;
  if (settings?.upgradesOnApply)
    return `An apply upgrades the nodes that it reaches to the declared k3s version (${versions}).`;
  return `The k3s version (${versions}) is left to ${commandFor('upgrade')}.`;
}

function explainPossibleAdoption({ merge }: RunReport, { cluster, mayAdopt, basis }: ClusterPlan): string | null {
  if (!mayAdopt) return null;
  const isAppliedLater = merge?.effect === 'none' || merge?.effect === 'other-branch';
  return (
    `No role changes. Unless an apply has run before, the ${isAppliedLater ? 'next one' : 'merge'} adopts ${cluster.name}: ` +
    `it installs the guards${basis?.mayRestart.length ? '' : ', and restarts nothing'}.`
  );
}

function explainNeedlessRejoin(_report: RunReport, { healthyRejoinTarget }: ClusterPlan): string | null {
  if (healthyRejoinTarget === undefined) return null;
  return (
    `Nothing to do: ${healthyRejoinTarget} is a healthy etcd voter. ` +
    'A rejoin replaces only the member of a server that does not work.'
  );
}

function explainSettingChange(_report: RunReport, { cluster }: ClusterPlan): string | null {
  if (!cluster.warnings.some(({ code }) => code === 'setting-change')) return null;
  return 'No role changes. The edited k3s settings may need a step after the apply.';
}

/** It names what was compared, because the inventory declares much that fleet-role cannot see on the hosts. */
function explainMatchingHosts(report: RunReport, plan: ClusterPlan): string | null {
  if (!report.plan.observed || plan.cluster.isEnabled !== true) return null;
  const notes = plan.notes.filter(
    (note) => isHostNote(note) || /^(?:hosts-headscale|settings-outdated)$/.test(note.code),
  );
  const exceptions = new Set(notes.flatMap(({ hosts }) => hosts));
  const isConfirmed = (others?: readonly string[]): boolean => others?.every((name) => exceptions.has(name)) === true;
  const compared = ['role', 'join URL'];
  if (isConfirmed(plan.unconfirmed?.release)) compared.push('k3s release');
  if (isConfirmed(plan.unconfirmed?.settings)) compared.push('the k3s settings that could be compared');
  const matches = `matches the inventory in ${formatList(compared)}`;
  if (exceptions.size === 0) return describeNothingToDo(report, plan, `every host ${matches}`);
  // Work may remain on these hosts, as on a lost server whose step has just failed.
  return describeNothingToDo(
    report,
    plan,
    `every host except ${formatList([...exceptions])} ${matches}`,
    'No changes:',
  );
}

/** Without an observation of the hosts, the reason lies in the edit from the base commit to the head commit. */
function explainByEdit(report: RunReport, plan: ClusterPlan): string {
  const { cluster, base, changes } = plan;
  if (report.skippedBase && changes.length === 0 && !hasUnreadableBase(plan))
    return describeNothingToDo(report, plan, `every host, role and address is as in commit ${base?.slice(0, 12)}`);
  if (report.sameInventory && !report.skippedBase)
    return describeNothingToDo(report, plan, describeSameInventory(report, plan));
  if (hasUnreadableBase(plan) && (base === null || changes.length === 0)) {
    const why = base === null ? 'cannot be read' : 'is invalid, and was never applied';
    return `The changes are unknown because the base inventory ${why}. ${describeTopology(cluster)}`;
  }
  if (base === null) return describeNothingToDo(report, plan, 'there is no base commit to compare with');
  if (changes.length > 0) return `${describePurpose(plan)} No steps are needed on the hosts.`;
  return describeNothingToDo(report, plan, 'the edit does not change any host, role or address');
}

function describeSameInventory({ plan: { inventory, head } }: RunReport, { base }: ClusterPlan): string {
  const unchanged = `${inventory ?? 'the inventory'} and its variable files have not changed`;
  if (base !== head) return unchanged;
  return `${unchanged} since the last commit (use ${optionValue('base-ref', 'HEAD~1')} to plan that commit)`;
}

/** `why` is a clause without a full stop. */
function describeNothingToDo(report: RunReport, plan: ClusterPlan, why: string, result = 'Nothing to do:'): string {
  if (plan.basis && describePossibleRestarts(plan).length > 0) return 'No role changes.';
  // A notice above says what the merge does.
  if ((report.unapplied && report.unapplied !== 'unknown') || plan.basis?.record?.lacksPrerequisite)
    return `Otherwise there is nothing to do: ${why}.`;
  // A first look at a cluster shows how its inventory was understood. The owner of a managed one knows its servers.
  if (comparesNothing(report, plan)) return `No hosts were compared, and ${why}. ${describeTopology(plan.cluster)}`;
  return plan.cluster.isEnabled ? `${result} ${why}.` : `${result} ${why}. ${describeTopology(plan.cluster)}`;
}

function describeNotEnabled({ name }: Cluster): string {
  return `fleet_role_enabled is not true, so fleet-role does not manage ${name}`;
}

function hasUnreadableBase({ notes }: ClusterPlan): boolean {
  return notes.some(({ code }) => code === 'base-unreadable');
}
