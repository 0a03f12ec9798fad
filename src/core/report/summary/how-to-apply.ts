// The closing lines of a plan: what the operator does to have it applied, and how long the apply takes.

import { findRoleVariable } from '#core/fleet/diff/causes.js';
import type { Change } from '#core/fleet/diff/change.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { addAgents, adviseIfServerDown } from '#core/fleet/tools/advice.js';
import { toolOf } from '#core/fleet/tools/tools.js';
import { manualLink } from '#core/messages/manual.js';
import { byFrontEnd, commandFor } from '#core/messages/option-names.js';
import { isManualRun } from '#core/messages/workflow-form.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import { listHostsOfSelectedSteps } from '#core/operations/step-properties.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { formatList } from '#core/text/lists.js';
import type { RunReport } from '../run-report.js';
import { formatTypicalDuration } from './impact.js';
import { NOTHING_CHANGED } from './parts.js';

export function describeHowToApply(report: RunReport, plan: ClusterPlan): readonly string[] {
  const reportKind = COMMANDS[report.plan.mode].report;
  if (reportKind === 'drift') return [`Nothing was written. To correct the drift, run ${commandFor('apply')}.`];
  const duration = describeDuration(plan);
  if (plan.refusals.length > 0) return [`The other changes can be applied. ${duration}`];
  // A notice above says that this merge applies nothing.
  const awaitsReview = report.unapplied !== 'unknown' && report.unapplied?.awaitsReview;
  if (report.merge?.effect === 'other-branch' || awaitsReview || plan.basis?.record?.lacksPrerequisite)
    return [duration];

  const added = listHostsToInstall(report, plan);
  if (added.length > 0) {
    if (canInstallFromThisBranch(plan, added)) return listInstallationSteps(report, plan, added);
    return [adviseSeparatePullRequest(plan.cluster, added)];
  }

  // The notice of a preview says what to do, and so does the command that shows a draft.
  const prerequisite = describeMergePrerequisite(report, plan.cluster);
  if (plan.preview || (report.isDraft && prerequisite === null)) return [duration];
  if (reportKind !== 'proposal') return [`${NOTHING_CHANGED} ${duration}`];
  const merge = prerequisite === null ? 'Merge' : `${prerequisite}, then merge`;
  return [`${merge}${describeAfterMerge(report)} ${duration}`];
}

/** fleet-role does not install k3s, and an offline plan cannot see whether a new host has it. */
function listHostsToInstall(report: RunReport, { changes }: ClusterPlan): readonly Change[] {
  const isOfflineProposal = COMMANDS[report.plan.mode].report === 'proposal' && !report.plan.observed;
  return isOfflineProposal ? changes.filter(({ kind }) => kind === 'added') : [];
}

/** For a title: the request to add a new server as an agent first. Null if the plan adds no server. */
export function requestAgentFirst(report: RunReport, plan: ClusterPlan): string | null {
  const servers = listHostsToInstall(report, plan).filter(({ role }) => role.to === 'server');
  if (servers.length === 0 || plan.steps.length === 0 || plan.refusals.length > 0) return null;
  const edit = byFrontEnd({ action: 'pull request', cli: 'commit' });
  return `First add ${formatHosts(servers)} as ${servers.length > 1 ? 'agents' : 'an agent'} in a separate ${edit}.`;
}

/** What follows the word "merge". */
function describeAfterMerge({ merge }: RunReport): string {
  if (merge?.effect !== 'none')
    return byFrontEnd({ action: ' to apply.', cli: ' to apply, or commit and run "fleet-role apply".' });
  const pull = isManualRun(['fleet-role', 'apply']) ? '' : ' pull,';
  return `,${pull} and run ${commandFor('apply')}. The merge alone changes no host.`;
}

function describeDuration({ steps }: ClusterPlan): string {
  const waits = listHostsOfSelectedSteps(steps, ['drain']).length > 0 ? ', plus any wait for running jobs' : '';
  return `The apply takes about ${formatTypicalDuration(steps)}${waits}.`;
}

/**
 * Whether the playbook may run with the edited inventory before the apply. It may not add a server. If the edit changes
 * the servers or the k3s version, even a run that is limited to the new agents would give them a join URL or a version
 * that the cluster does not have yet.
 */
function canInstallFromThisBranch({ cluster, changes }: ClusterPlan, added: readonly Change[]): boolean {
  if (added.some(({ role }) => role.to === 'server')) return false;
  if ((cluster.versionChanges ?? []).length > 0) return false;
  const otherChanges = changes.filter(({ kind }) => kind !== 'added');
  // A tool that adds hosts only with a run on all of them would act on every other change.
  if (toolOf(cluster.hosts[0]).addsWithFullRun) return otherChanges.length === 0;
  return otherChanges.every(({ role }) => (role.from === 'server') === (role.to === 'server'));
}

function listInstallationSteps(report: RunReport, plan: ClusterPlan, added: readonly Change[]): readonly string[] {
  const addedNames = new Set(added.map(({ host }) => host));
  const install = addAgents(plan.cluster.hosts.filter(({ name }) => addedNames.has(name)));
  const init = commandFor('init');
  const source = byFrontEnd({ action: 'from this branch', cli: 'with the edited inventory' });
  const apply = byFrontEnd({
    action: `merge${describeAfterMerge(report)}`,
    cli: 'commit and run "fleet-role apply", or merge if you use the GitHub workflow.',
  });
  return [
    `Set up SSH access to ${formatHosts(added)}, and extend any tailnet grant: see ${manualLink('docs/guide/add-or-remove-nodes.md#set-up-ssh-access')}.`,
    byFrontEnd({
      action: `On this branch, run ${init}, which gives the workflow access.`,
      cli: `If you use the GitHub workflow, run ${init}, which gives it access.`,
    }),
    `Install k3s ${source}. ${install} ${adviseIfServerDown()}`,
    `Then ${apply} ${describeDuration(plan)}`,
  ];
}

function adviseSeparatePullRequest(cluster: Cluster, added: readonly Change[]): string {
  const agents = added.length > 1 ? 'agents' : 'an agent';
  // Where the order of hosts assigns the roles, a new host could become a server unless a variable declares its role.
  const assignsRolesByOrder = cluster.hosts.some((host) => findRoleVariable(host) === null);
  const role = assignsRolesByOrder ? `${agents} (github_runner_cluster_node_role: agent)` : agents;
  const hosts = formatHosts(added);
  const addFirst = byFrontEnd({
    action: `First add ${hosts} as ${role} in a separate pull request, and install k3s from that branch.`,
    cli: `First add ${hosts} as ${role} in a separate commit, install k3s, and apply that commit.`,
  });
  const servers = added.filter(({ role }) => role.to === 'server');
  if (servers.length === 0) {
    return `${addFirst} A playbook run with this inventory would act on its other changes before they are applied.`;
  }
  const edit = byFrontEnd({ action: 'update this pull request', cli: 'edit the inventory again' });
  return (
    `${addFirst} Then ${edit} to promote ${formatHosts(servers)}. A playbook run with this ` +
    'inventory would change etcd without the lock, preflight checks or a snapshot.'
  );
}

function formatHosts(changes: readonly Change[]): string {
  return formatList(changes.map(({ host }) => host));
}

/** What the operator must do before merging, as the start of a sentence; null if there is nothing. */
function describeMergePrerequisite({ isPullRequest }: RunReport, { warnings, hosts }: Cluster): string | null {
  if (warnings.some(({ code }) => code === 'cannot-connect')) return 'Fix the connection settings';
  // Join URLs and the identity of hosts depend on addresses, so an encrypted address leaves the plan in doubt. An
  // encrypted user or password does not. A pull request's job must not get the key for that, and warns of an edit.
  const hasEncryptedAddress = !isPullRequest && hosts.some(({ connection }) => connection.isHostLocked);
  return hasEncryptedAddress ? 'Plan again with the Vault password or SOPS key' : null;
}
