import { roleVariable } from '../fleet/diff/causes.js';
import type { Change } from '../fleet/diff/change.js';
import type { Cluster } from '../fleet/fleet.js';
import { addAgents, IF_SERVER_DOWN } from '../fleet/tools/advice.js';
import { toolOf } from '../fleet/tools/tools.js';
import { COMMANDS } from '../operations/command-properties.js';
import { hostsOf } from '../operations/step-properties.js';
import { byFrontEnd, flagOf, optionValue } from '../options.js';
import type { ClusterPlan } from '../plan/plan.js';
import { hasGoal } from '../plan/purpose.js';
import { isBlocked } from '../preflight/check.js';
import { formatList } from '../text/lists.js';
import { quoteWords } from '../text/quoting.js';
import { count, sentence } from '../text/sentences.js';
import { type Line, lineText } from './block.js';
import { availability, disruption, minutesOf } from './impact.js';
import { describeOutcome, maintenanceSummary } from './maintenance.js';
import { preflightSummary } from './preflight.js';
import { purgeSummary } from './purge.js';
import { describePurpose } from './purpose.js';
import { recoverySummary } from './recovery.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';
import { findingsOf, isHostNote } from './selection.js';
import { describeUncleared, takeOutSummary } from './take-out.js';
import { describeStep } from './text.js';
import { describeTopology, describeUnmanaged } from './topology.js';
import { despiteRefusals } from './waivers.js';

/**
 * The first lines of a cluster's report: the change, its effect on workloads and availability, the first warning, and
 * what to do next. Without `withFindings`, it leaves the warnings and refusals to the caller.
 */
export function summaryOf(report: RunReport, plan: ClusterPlan, withFindings = true): readonly Line[] {
  const { cluster, refusals, steps } = plan;
  if (!cluster.valid) {
    const [first, ...others] = findingsOf(plan).errors;
    return [
      cluster.readable
        ? `Nothing can be applied because the inventory has ${others.length === 0 ? 'an error' : 'errors'}.`
        : 'Nothing can be planned.',
      first ?? '',
      ...(others.length === 0 ? [] : [`See ${count(others.length, 'more error')} below.`]),
    ];
  }
  const { situation } = findingsOf(plan);
  if (situation.length > 0) return isOnlyStale(plan) ? [explainNoSteps(report, plan), ...situation] : situation;
  const failed = report.failures.length > 0 || report.cancelled;
  const warnings = withFindings ? warningOf(plan) : [];
  const checks = withFindings ? preflightSummary(plan.preflight) : [];
  const refused = refusals.length > 0 ? warnings : [];
  const [goal] = plan.purpose;
  const unfinished: readonly Line[] | null =
    !report.isFinished || failed ? [describePurpose(plan), ...progress(report, plan)] : null;
  switch (goal?.kind) {
    case 'purge-keys':
      return unfinished ?? [...refused, ...purgeSummary(report, goal, plan)];
    case 'restart':
    case 'upgrade':
    case 'abandon-maintenance':
      return unfinished?.concat(describeOutcome(goal)) ?? maintenanceSummary(report, goal, plan, warnings, checks);
    case 'drain':
      return unfinished?.concat(describeUncleared(goal)) ?? takeOutSummary(report, goal, plan, warnings, checks);
    case 'uncordon':
      return unfinished ?? takeOutSummary(report, goal, plan, warnings, checks);
    case 'recover':
    case 'abandon-recovery':
      return unfinished ?? recoverySummary(report, goal, plan, refused);
  }
  // A run that has begun reports its progress or its failure, whatever it has refused.
  if (unfinished !== null && steps.some(({ state }) => state !== 'to-come')) return [...unfinished, ...warnings];
  const isSlow =
    refusals.some((refusal) => refusal.situation === 'slow-api') && plan.purpose.length > 0 && plan.drift === undefined;
  if ((isBlocked(plan.preflight) || isSlow) && unfinished === null) return [...warnings, describeBlocked(report, plan)];
  const { drained, restarted, stopped, started } = plan.impact;
  const rest = withoutRefused(plan);
  // Show only the refusals, unless another change starts or restarts k3s. Without the API, no change is known yet.
  const isIncomplete = !executesSteps(report) && hasGoal(plan, 'restore-quorum');
  if (refusals.length > 0 && (rest.purpose.length === 0 || restarted.length + started.length === 0 || isIncomplete)) {
    return [...warnings, despiteRefusals(report, plan)].filter((line) => line !== '');
  }
  if (steps.length === 0) {
    if (plan.drift?.headline) return [];
    const isUnmanaged = COMMANDS[report.plan.mode].report === 'proposal' && cluster.isEnabled === false;
    return [
      explainNoSteps(report, plan),
      ...warnings,
      ...(isUnmanaged ? describeUnmanaged(cluster) : []),
      ...(comparesNothing(report, plan) ? [offerDryRun()] : []),
    ];
  }
  const preview = plan.preview ? [PREVIEW] : [];
  if (unfinished !== null) return [...unfinished, ...warnings];
  if (executesSteps(report)) {
    const done = `Applied: ${describePurpose(rest)}`;
    return refusals.length === 0 ? [done, ...warnings] : [...warnings, done];
  }
  if (refusals.length > 0)
    return [
      ...preview,
      ...warnings,
      describePurpose(rest),
      disruption(plan),
      ...availability(plan),
      next(report, plan),
    ];
  return [
    ...preview,
    describePurpose(plan),
    disruption(plan),
    ...availability(plan),
    ...warnings,
    ...checks,
    ...(report.plan.observed || [drained, restarted, stopped, started].flat().length === 0 ? [] : [OFFLINE]),
    next(report, plan),
  ];
}

/** A drift check in a stale clone can still find that nothing has drifted. */
function isOnlyStale({ situation, steps, refusals }: ClusterPlan): boolean {
  return situation?.kind === 'stale-commit' && steps.length + refusals.length === 0;
}

/** The one line of a cluster's summary that states the result, or the error itself. */
export function headlineOf(report: RunReport, plan: ClusterPlan): string {
  if (plan.drift?.headline) return plan.drift.headline;
  if (plan.situation !== undefined && !isOnlyStale(plan)) return plan.situation.summary;
  const [first = '', second = ''] = summaryOf(report, plan).map(lineText);
  if (!plan.cluster.valid) return second || first;
  return first === PREVIEW ? `Preview: ${second}` : first;
}

const PREVIEW =
  'This is a preview: nothing is written until fleet_role_enabled is true. Enable it in a separate merge before this edit.';
const OFFLINE =
  'Offline plan: preflight checks have not run, so the effect on pods is unknown. The apply runs them first.';

function describeBlocked(report: RunReport, plan: ClusterPlan): string {
  const blocked = `Blocked: ${describePurpose(plan)}`;
  if (!executesSteps(report)) return `${blocked} ${despiteRefusals(report, plan)}`.trimEnd();
  const done = plan.steps.filter(({ state }) => state === 'done').length;
  return done === 0
    ? `${blocked} Nothing was changed.`
    : `Completed ${done} of ${count(plan.steps.length, 'step')}. The others are blocked.`;
}

/** The plan without the goals of refused hosts. */
function withoutRefused(plan: ClusterPlan): ClusterPlan {
  const refused = new Set(plan.refusals.flatMap(({ hosts }) => hosts));
  const purpose = plan.purpose.flatMap((goal) => {
    const hosts = goal.hosts.filter((name) => !refused.has(name));
    // A goal of the whole cluster is not reached while any host is refused.
    return hosts.length === 0 && refused.size > 0 ? [] : { ...goal, hosts };
  });
  return { ...plan, purpose };
}

/**
 * An offline plan without an edit, as on a clean tree, cannot tell whether the last commit has been applied. A pull
 * request that leaves the inventory alone asks only about its own edit.
 */
function comparesNothing(
  { plan, sameInventory, isPullRequest }: RunReport,
  { cluster, base, notes }: ClusterPlan,
): boolean {
  const isOffline = !plan.observed && COMMANDS[plan.mode].report === 'proposal';
  if (!isOffline || cluster.isEnabled !== true) return false;
  const hasInvalidBase = base !== null && notes.some(({ code }) => code === 'base-unreadable');
  return hasInvalidBase || (isPullRequest !== true && (sameInventory || base === null));
}

function offerDryRun(): string {
  const dryRun = byFrontEnd({
    action: `an apply with ${optionValue('dry-run', true)}`,
    cli: quoteWords('fleet-role', 'apply', flagOf('dry-run')),
  });
  return `To see what an apply would change on the hosts, run ${dryRun}.`;
}

/** The line for the clusters that get no section of their own. */
export function describeUnchanged(report: RunReport, plans: readonly ClusterPlan[]): readonly string[] {
  if (plans.length === 0) return [];
  const names = formatList(plans.map(({ cluster }) => cluster.name));
  return plans.some((plan) => comparesNothing(report, plan))
    ? [`No hosts were compared, and there is no edit to plan in ${names}.`, offerDryRun()]
    : [`Nothing to do in ${names}.`];
}

function explainNoSteps(report: RunReport, own: ClusterPlan): string {
  const { plan, sameInventory } = report;
  const { cluster, base, purpose, changes, notes, mayAdopt } = own;
  const lead = comparesNothing(report, own) ? 'No hosts were compared, and' : 'Nothing to do:';
  const because = (why: string): string => `${lead} ${why}. ${describeTopology(cluster)}`;
  if (COMMANDS[plan.mode].report === 'drift' && cluster.isEnabled !== true) {
    return `Not checked: fleet_role_enabled is not true, so fleet-role does not manage ${cluster.name}.`;
  }
  if (cluster.warnings.some(({ code }) => code === 'encrypted-edit')) {
    return `The changes are unknown because an edited file could not be decrypted. ${describeTopology(cluster)}`;
  }
  if (plan.observed && cluster.isEnabled === false) {
    return because(`fleet_role_enabled is not true, so fleet-role does not manage ${cluster.name}`);
  }
  const versions = (cluster.versionChanges ?? []).map(
    ({ from, to, hosts }) => `${from ?? 'unset'} → ${to ?? 'unset'} on ${count(hosts.length, 'host')}`,
  );
  if (versions.length > 0)
    return `No role changes. The k3s version (${formatList(versions)}) is left to "fleet-role upgrade".`;
  if (mayAdopt)
    return `No role changes. Unless an apply has run before, the merge adopts ${cluster.name}: it installs the guards, and restarts nothing.`;
  if (own.healthyRejoinTarget !== undefined)
    return `Nothing to do: ${own.healthyRejoinTarget} is a healthy etcd voter. A rejoin replaces only the member of a server that does not work.`;
  if (plan.observed && cluster.isEnabled === true) {
    const exceptions = [...new Set(notes.filter(isHostNote).flatMap(({ hosts }) => hosts))];
    return because(
      `every host${exceptions.length === 0 ? '' : ` except ${formatList(exceptions)}`} matches the inventory`,
    );
  }
  if (sameInventory) {
    const before =
      base === plan.head ? ` since the last commit (use ${optionValue('base-ref', 'HEAD~1')} to plan that commit)` : '';
    return because(`${plan.inventory ?? 'the inventory'} and its variable files have not changed${before}`);
  }
  if (notes.some(({ code }) => code === 'base-unreadable') && (base === null || changes.length === 0)) {
    const why = base === null ? 'cannot be read' : 'is invalid, and was never applied';
    return `The changes are unknown because the base inventory ${why}. ${describeTopology(cluster)}`;
  }
  if (base === null) return because('there is no base commit to compare with');
  if (changes.length === 0) return because('the edit does not change any host, role or address');
  return `${describePurpose({ cluster, purpose, changes })} No steps are needed on the hosts.`;
}

function warningOf(plan: ClusterPlan): readonly Line[] {
  const { refusals, refusalLabel, warnings } = findingsOf(plan);
  const isRefused = refusals.length > 0;
  const [first, ...others] = isRefused ? refusals : warnings;
  if (first === undefined) return [];
  const label = isRefused ? refusalLabel : 'Warning';
  return [
    { ...first, label },
    ...(others.length === 0 ? [] : [`See ${count(others.length, isRefused ? 'more refusal' : 'more warning')} below.`]),
  ];
}

function progress(
  { waitsFor, isFinished, failures, cancelled, plan: { mode } }: RunReport,
  { steps }: ClusterPlan,
): readonly Line[] {
  const done = steps.filter(({ state }) => state === 'done').length;
  // After a failure, the remaining steps are no longer those that were planned.
  const completed = `Completed ${failures.length > 0 ? count(done, 'step') : `${done} of ${count(steps.length, 'step')}`}.`;
  if (isFinished) {
    const [failure] = failures;
    const why = cancelled
      ? 'The run was cancelled.'
      : { code: null, label: 'Failed', text: sentence(failure?.reason ?? '') };
    const again =
      COMMANDS[mode].run === 'apply' && !COMMANDS[mode].isDestructive
        ? 'Apply the same commit'
        : 'Run the same command';
    // Without its record, the same restart would begin anew.
    const hasEnded = steps.some(({ action, state }) => action === 'end-maintenance' && state === 'done');
    const advice = hasEnded
      ? 'Nothing is left to resume. Check the result with "fleet-role status".'
      : (failure?.advice ?? `${again} again to resume.`);
    return [why, `${completed} ${advice}`];
  }
  const now = steps.filter(({ state }) => state === 'running').map(describeStep);
  const next = steps.find(({ state }) => state === 'to-come');
  return [
    `${completed}${now.length === 0 ? '' : ` In progress: ${now.join('. ')}.`}`,
    ...(waitsFor === null ? [] : [sentence(waitsFor)]),
    ...(next === undefined ? [] : [`Next: ${describeStep(next)}.`]),
  ];
}

function next(report: RunReport, { cluster, steps, preview, refusals, changes }: ClusterPlan): string {
  const { mode } = report.plan;
  if (COMMANDS[mode].report === 'drift') return 'Nothing was written. To correct the drift, run "fleet-role apply".';
  const waits = hostsOf(steps, ['drain']).length > 0 ? ', plus any wait for running jobs' : '';
  const time = `The apply takes about ${minutesOf(steps)}${waits}.`;
  if (refusals.length > 0) return `The other changes can be applied. ${time}`;
  const added = changes.filter(({ kind }) => kind === 'added');
  if (COMMANDS[mode].report === 'proposal' && !report.plan.observed && added.length > 0) {
    const names = (list: readonly Change[]): string => formatList(list.map(({ host }) => host));
    const servers = added.filter(({ role }) => role.to === 'server');
    // Even a limited run would give the new agent a join URL or a version that the cluster does not have yet.
    const isFullRun = toolOf(cluster.hosts[0]).addsWithFullRun;
    const affectsRun = ({ kind, role }: Change): boolean =>
      kind !== 'added' && (isFullRun || (role.from === 'server') !== (role.to === 'server'));
    if (servers.length === 0 && !changes.some(affectsRun) && (cluster.versionChanges ?? []).length === 0) {
      const addedNames = new Set(added.map(({ host }) => host));
      const install = addAgents(cluster.hosts.filter(({ name }) => addedNames.has(name)));
      return `Install k3s from this branch. ${install} ${IF_SERVER_DOWN} Then merge to apply. ${time}`;
    }
    const isOrdered = cluster.hosts.some((host) => roleVariable(host) === null);
    const role = `${added.length > 1 ? 'agents' : 'an agent'}${isOrdered ? ' (github_runner_cluster_node_role: agent)' : ''}`;
    const first = `First add ${names(added)} as ${role} in a separate pull request, and install k3s from that branch.`;
    return servers.length === 0
      ? `${first} A playbook run with this inventory would act on its other changes before they are applied.`
      : `${first} Then update this one to promote ${names(servers)}. A playbook run with this inventory would change etcd without the lock, preflight checks or a snapshot.`;
  }
  if (preview) return time;
  const first = beforeMerging(cluster);
  if (report.isDraft && first === null) return time;
  const apply = byFrontEnd({ action: 'to apply.', cli: 'to apply, or commit and run "fleet-role apply".' });
  const merge = `${first === null ? 'Merge' : `${first}, then merge`} ${apply}`;
  return `${COMMANDS[mode].report === 'proposal' ? merge : 'This run has changed nothing.'} ${time}`;
}

function beforeMerging({ warnings, hosts }: Cluster): string | null {
  if (warnings.some(({ code }) => code === 'cannot-connect')) return 'Fix the connection settings';
  // Join URLs and the identity of hosts depend on addresses, but not on users or passwords.
  return hosts.some(({ connection }) => connection.isHostLocked)
    ? 'Plan again with the Vault password or SOPS key'
    : null;
}
