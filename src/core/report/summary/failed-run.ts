// The sentences that say which operation has failed, and in which state it leaves the cluster.

import { isHostStep, isPrerequisite } from '#core/operations/step-properties.js';
import { hasGainedTaint } from '#core/plan/notes/taints.js';
import { changesRoles, type Goal } from '#core/plan/outline/goals.js';
import type { ClusterHealth, ClusterPlan } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import type { RunReport } from '../run-report.js';
import { selectFindings } from '../select-findings.js';
import { isDowngrade } from './purpose.js';
import { listChangedHosts } from './steps-despite-refusals.js';

/** The other goals are called by the command that has them, such as "the apply". */
const OPERATIONS: Readonly<Partial<Record<Goal['kind'], string>>> = {
  promote: 'promotion',
  demote: 'demotion',
  remove: 'removal',
  'add-server': 'addition',
  'add-agent': 'addition',
  rejoin: 'rejoin',
  repair: 'repair',
  adopt: 'adoption',
  'roll-out': 'rollout',
  recover: 'recovery',
  'abandon-recovery': 'attempt to abandon the recovery',
  'purge-keys': 'deletion of the keys',
  upgrade: 'upgrade',
};

/** Such as `The promotion failed on n4, which is back in service.` */
export function describeWhatFailed(report: RunReport, plan: ClusterPlan, host: string | undefined): string {
  const { mode } = report.plan;
  if (report.failures[0]?.isUnconfirmed) return `The ${mode} has stopped.`;
  if (plan.failedUpgrade !== undefined) {
    const { release, host: failed, restored, kind } = plan.failedUpgrade;
    return `The ${kind} to ${release} failed on ${failed}${restored === null ? '' : `, which is back on ${restored}`}.`;
  }
  const steps = plan.steps.filter((each) => host === undefined || each.host === host);
  const next = steps.find(({ state }) => state !== 'done');
  // Every node has been changed, but the applied commit could not be recorded, for example. While the API is down, a
  // plan lacks its remaining steps.
  if (next === undefined && host === undefined && plan.health?.isApiUp)
    return `The ${mode} failed${steps.length > 0 ? ' after its last step' : ''}.`;

  const operation = nameOperation(plan, next ?? steps.at(-1), host) ?? mode;
  if (host === undefined) return `The ${operation} failed.`;
  const wasRolledBack = plan.purpose.some(({ kind, hosts }) => kind === 'roll-back' && hosts.includes(host));
  const needsRepair = selectFindings(plan).nodeStates.some(
    ({ brief, hosts }) => brief !== null && hosts.includes(host),
  );
  const isBack = wasRolledBack && !needsRepair && !hasGainedTaint(plan, host);
  return `The ${operation} failed on ${host}${isBack ? ', which is back in service' : ''}.`;
}

/** Names the goal that `step` belongs to. Its hosts are added unless the sentence goes on to name one of them. */
function nameOperation(plan: ClusterPlan, step: PlannedStep | undefined, host = ''): string | undefined {
  const migrates = plan.steps.some((each) => 'toEtcd' in each && each.host === step?.host);
  // The note `stale-watches` follows a migration that is complete.
  if (migrates && !plan.notes.some(({ code }) => code === 'stale-watches')) return 'migration from SQLite to etcd';

  // A step may serve the goal of another host, as a snapshot precedes a promotion.
  const { apply = plan, upgrade = plan } = plan.parts ?? {};
  const { purpose } = (step?.number ?? 0) > apply.steps.length ? upgrade : apply;
  const isRollout = step !== undefined && 'isRollout' in step;
  const goals = purpose.filter(({ kind }) => kind !== 'roll-back' && (kind === 'roll-out') === isRollout);
  const goal = goals.find(({ hosts }) => hosts.includes(step?.host ?? host)) ?? goals[0] ?? purpose[0];
  if (goal === undefined) return undefined;
  const name = OPERATIONS[goal.kind];
  if (goal.kind === 'upgrade' && goal.versions.length > 0)
    return `${isDowngrade(goal) ? 'downgrade' : name} to ${formatList(goal.versions)}`;
  return changesRoles(goal) && !goal.hosts.includes(host) ? `${name} of ${formatList(goal.hosts)}` : name;
}

export function describeHealth(health: ClusterHealth | undefined): string {
  if (health === undefined) return 'The state of the cluster is unknown.';
  const { isApiUp, servers, healthy, unknown } = health;
  const doubt = unknown.length === 0 ? '' : `, and the state of ${formatList(unknown)} is unknown`;
  if (!isApiUp) return `The Kubernetes API ${unknown.length === 0 ? 'is down' : 'did not answer'}${doubt}.`;
  const works = healthy > 0 && healthy + unknown.length >= quorumOf(servers);
  const all = servers + Number(health.lacksMember === true);
  const share = `${healthy} of ${count(all, 'server')} ${healthy === 1 || all === 1 ? 'is' : 'are'} healthy`;
  return `The control plane ${works ? 'works' : 'may not work'}: ${share}${doubt}.`;
}

/** What the run has changed apart from `failedHost`. A step that has failed may have had its effect nevertheless. */
export function describeChangedNodes(report: RunReport, failedHost: string | undefined): string {
  const listHosts = (isWanted: (step: PlannedStep) => boolean): readonly string[] =>
    report.plan.clusters.flatMap((plan) => {
      const begun = plan.steps.filter((step) => step.state !== 'to-come' && step.host !== failedHost && isWanted(step));
      return listChangedHosts(report, { ...plan, steps: begun.map((step) => ({ ...step, state: 'done' })) });
    });
  const changed = listHosts((step) => !isPrerequisite(step));
  const withNewFiles = listHosts(isHostStep).filter((name) => !changed.includes(name));
  const sentences: string[] = [];
  if (changed.length > 0) sentences.push(`The run ${failedHost ? 'also ' : ''}changed ${formatList(changed)}.`);
  if (withNewFiles.length > 0) sentences.push(`On ${formatList(withNewFiles)}, only files were changed.`);
  return sentences.join(' ') || `No ${failedHost ? 'other ' : ''}node was changed.`;
}
