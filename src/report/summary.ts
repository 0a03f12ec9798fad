import { BY_ORDER, roleReason } from '../fleet/diff/causes.js';
import type { Change, ChangeKind } from '../fleet/diff/change.js';
import { type ClusterPlan, type PlannedStep, toleranceOf } from '../plan/plan.js';
import { isBlocked } from '../plan/preflight/check.js';
import type { Action } from '../plan/step.js';
import { type Line, lineText } from './block.js';
import { groupFindings } from './findings.js';
import { preflightSummary } from './preflight.js';
import { describeRecovery, recoverySummary } from './recovery.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';
import { count, describeStep, formatList, secondsOf, sentence } from './text.js';
import { describeTopology, describeUnmanaged } from './topology.js';

/**
 * The first lines of a cluster's report: the change, its effect on workloads and availability, the first warning, and
 * what to do next.
 */
export function summaryOf(report: RunReport, plan: ClusterPlan): readonly Line[] {
  const { cluster, refusals, steps } = plan;
  if (!cluster.valid) {
    const [first, ...others] = groupFindings(cluster.problems, cluster);
    return [
      cluster.readable
        ? `Nothing can be applied because the inventory has ${others.length === 0 ? 'an error' : 'errors'}.`
        : 'Nothing can be planned.',
      first ?? '',
      ...(others.length === 0 ? [] : [`See ${count(others.length, 'more error')} below.`]),
    ];
  }
  const failed = report.failures.length > 0 || report.cancelled;
  const warnings = warningOf(plan);
  const { recovery } = report;
  if (recovery !== undefined) {
    if (!report.isFinished || failed) return [describeRecovery(recovery, plan), ...progress(report, plan)];
    return recoverySummary(report, recovery, plan, refusals.length > 0 ? warnings : []);
  }
  if (isBlocked(plan.preflight) && report.isFinished && !failed) return [...warnings, describeBlocked(report, plan)];
  const rest = withoutRefused(plan);
  // Show only the refusals, unless another change starts or restarts k3s.
  if (refusals.length > 0 && (rest.changes.length === 0 || !steps.some(({ action }) => RESTARTS.includes(action)))) {
    return warnings;
  }
  if (steps.length === 0) {
    const isUnmanaged = report.plan.mode === 'plan' && cluster.controller === false;
    return [explainNoSteps(report, plan), ...warnings, ...(isUnmanaged ? describeUnmanaged(cluster) : [])];
  }
  const isDisabling = plan.changes.some(({ kind }) => kind === 'controller-off');
  const preview = plan.preview ? [PREVIEW] : [];
  if (!report.isFinished || failed) return [describeChanges(plan), ...progress(report, plan), ...warnings];
  if (executesSteps(report)) {
    const done = `Applied: ${describeChanges(rest)}`;
    return refusals.length === 0 ? [done, ...warnings] : [...warnings, done];
  }
  if (refusals.length > 0)
    return [...preview, ...warnings, describeChanges(rest), disruption(plan), next(report, plan)];
  return [
    ...preview,
    describeChanges(plan),
    disruption(plan),
    ...(isDisabling ? [] : availability(plan)),
    ...warnings,
    ...preflightSummary(plan.preflight),
    ...(report.plan.observed || hostsOf(steps, ['drain', 'stop-service', ...RESTARTS]).length === 0 ? [] : [OFFLINE]),
    next(report, plan),
  ];
}

/** The one line of a cluster's summary that states the result, or the error itself. */
export function headlineOf(report: RunReport, plan: ClusterPlan): string {
  const [first = '', second = ''] = summaryOf(report, plan).map(lineText);
  if (!plan.cluster.valid) return second || first;
  return first === PREVIEW ? `Preview: ${second}` : first;
}

const PREVIEW =
  'This is a preview: nothing is written until fleet_role_enabled is true. Enable it in a separate merge before this edit.';
const OFFLINE =
  'Offline plan: preflight checks have not run, so the effect on pods is unknown. The apply runs them first.';

function describeBlocked(report: RunReport, plan: ClusterPlan): string {
  const blocked = `Blocked: ${describeChanges(plan)}`;
  if (!executesSteps(report)) return blocked;
  const done = plan.steps.filter(({ state }) => state === 'done').length;
  return done === 0
    ? `${blocked} Nothing was changed.`
    : `Completed ${done} of ${count(plan.steps.length, 'step')}. The others are blocked.`;
}

/** The plan without the changes to refused hosts. */
function withoutRefused(plan: ClusterPlan): ClusterPlan {
  const refused = new Set(plan.refusals.flatMap(({ hosts }) => hosts));
  return { ...plan, changes: plan.changes.filter(({ host }) => !refused.has(host)) };
}

// --- What changes

/** Builds an imperative clause from a formatted list of hosts. */
type Clause = (hosts: string, isPlural: boolean) => string;

const ADD_SERVER: Clause = (hosts, isPlural) => `add ${hosts} as ${isPlural ? 'servers' : 'a server'}`;
const REPAIR: Clause = (hosts) => `correct the drift on ${hosts}`;
const UPDATE_JOIN_URL: Clause = (hosts) => `update the join URL on ${hosts}`;
const CLAUSES: Readonly<Partial<Record<ChangeKind, Clause>>> = {
  promotion: (hosts) => `promote ${hosts} to server`,
  demotion: (hosts) => `demote ${hosts} to agent`,
  added: (hosts, isPlural) => `add ${hosts} as ${isPlural ? 'agents' : 'an agent'}`,
  removed: (hosts) => `remove ${hosts} from the cluster`,
  rejoin: (hosts) => `rejoin ${hosts} with an empty datastore`,
  repaired: REPAIR,
  'join-url': UPDATE_JOIN_URL,
  connection: (hosts) => `use new connection settings for ${hosts}`,
};
/** These changes are mentioned only if there are no others. */
const MINOR: readonly ChangeKind[] = ['join-url', 'connection'];

/** Describes the changes to one cluster in one line. */
export function describeChanges({
  cluster,
  base,
  changes,
  steps,
}: Pick<ClusterPlan, 'cluster' | 'base' | 'changes' | 'steps'>): string {
  const keepsRoles = hostsOf(steps, ['prepare-service', 'confirm-removed']).length === 0;
  if (base === null && steps.length > 0 && keepsRoles) return `Adopt ${cluster.name} with its current roles.`;
  const kinds = new Set(changes.map(({ kind }) => kind));
  if (kinds.has('controller-off'))
    return `Stop managing ${cluster.name} and remove fleet-role's files from its hosts. k3s keeps running.`;
  const sentences = kinds.has('controller-on')
    ? [
        `Start managing ${cluster.name}. Inventory edits will change its roles, and guards on every host will prevent removed servers from restarting.`,
      ]
    : [];
  sentences.push(...changes.filter(({ kind }) => kind === 'renamed').map(({ cause }) => sentence(cause.reason)));
  const major = changes.filter(({ kind }) => !MINOR.includes(kind));
  const clauses = [...Map.groupBy(major.length > 0 ? major : changes, clauseOf)].flatMap(([clause, group]) => {
    const hosts = [...new Set(group.map(({ host }) => host))];
    // The list of new servers is never shortened.
    return clause?.(formatList(hosts, group.some(addsServer) ? hosts.length : undefined), hosts.length > 1) ?? [];
  });
  if (clauses.length > 0) sentences.push(imperative(clauses));
  const newServers = new Set(changes.filter(addsServer).map(({ host }) => host));
  const byOrder = cluster.hosts.filter((host) => newServers.has(host.name) && roleReason(host) === BY_ORDER);
  if (byOrder.length > 0)
    sentences.push(`The order of hosts assigns the server role to ${formatList(byOrder.map(({ name }) => name))}.`);
  if (sentences.length > 0) return sentences.join(' ');
  const hosts = [...new Set(steps.map(({ host }) => host))];
  const clause = steps.every(({ action }) => action === 'write-join-url') ? UPDATE_JOIN_URL : REPAIR;
  return hosts.length === 0 ? 'No host changes.' : imperative([clause(formatList(hosts), hosts.length > 1)]);
}

function addsServer({ kind, role }: Change): boolean {
  return role.to === 'server' && (kind === 'promotion' || kind === 'added');
}

function clauseOf({ kind, role }: Change): Clause | undefined {
  return kind === 'added' && role.to === 'server' ? ADD_SERVER : CLAUSES[kind];
}

function imperative(clauses: readonly string[]): string {
  return `${formatList(clauses, clauses.length).replace(/^./, (letter) => letter.toUpperCase())}.`;
}

function explainNoSteps({ plan, sameInventory }: RunReport, { cluster, base, changes, notes }: ClusterPlan): string {
  const because = (why: string): string => `Nothing to do: ${why}. ${describeTopology(cluster)}`;
  if (plan.mode === 'drift' && cluster.controller !== true) {
    return `Not checked: fleet_role_enabled is not true, so fleet-role does not manage ${cluster.name}.`;
  }
  if (cluster.warnings.some(({ code }) => code === 'encrypted-edit')) {
    return `The changes are unknown because an edited file could not be decrypted. ${describeTopology(cluster)}`;
  }
  if (plan.observed && cluster.controller === false) {
    return because(`fleet_role_enabled is not true, so fleet-role does not manage ${cluster.name}`);
  }
  if (plan.observed && cluster.controller === true) return because('every host matches the inventory');
  if (sameInventory) {
    const before = base === plan.head ? ' since the last commit (use --base-ref HEAD~1 to plan that commit)' : '';
    return because(`${plan.inventory ?? 'the inventory'} and its variable files have not changed${before}`);
  }
  if (base === null && notes.some(({ code }) => code === 'base-unreadable')) {
    return `The changes are unknown because the base inventory cannot be read. ${describeTopology(cluster)}`;
  }
  if (base === null) return because('there is no base commit to compare with');
  if (changes.length === 0) return because('the edit does not change any host, role or address');
  return `${describeChanges({ cluster, base, changes, steps: [] })} No steps are needed on the hosts.`;
}

// --- Disruption and availability

const RESTARTS: readonly Action[] = ['start-service', 'restart-service'];

function hostsOf(steps: readonly PlannedStep[], actions: readonly Action[]): readonly string[] {
  return [...new Set(steps.filter(({ action }) => actions.includes(action)).map(({ host }) => host))];
}

function disruption(plan: ClusterPlan): string {
  const { steps } = plan;
  const stopping = hostsOf(steps, ['stop-service', 'restart-service']);
  const restarting = hostsOf(steps, RESTARTS).filter((host) => stopping.includes(host));
  const drained = hostsOf(steps, ['drain']);
  const stopped = stopping.filter((host) => !restarting.includes(host));
  const undrained = restarting.filter((host) => !drained.includes(host));
  if (stopping.length + drained.length === 0) return 'Nothing restarts, and no jobs are interrupted.';
  const waits = steps.some((step) => step.action === 'drain' && step.waits);
  return [
    ...(drained.length === 0 ? [] : [describeDrains(plan, drained, restarting)]),
    ...(undrained.length === 0 ? [] : [`k3s restarts on ${formatList(undrained)} without a drain.`]),
    waits ? 'Running GitHub Actions jobs finish first.' : 'Running GitHub Actions jobs may be interrupted.',
    ...(stopped.length === 0 ? [] : [`k3s stops on ${formatList(stopped)}.`]),
  ].join(' ');
}

function describeDrains(
  { changes, steps }: ClusterPlan,
  drained: readonly string[],
  restarting: readonly string[],
): string {
  if (drained.length === 1) return `${formatList(drained)} is drained.`;
  const named = new Set(changes.filter(({ kind }) => !MINOR.includes(kind)).map(({ host }) => host));
  const isBoth = drained.length === 2 && named.size === 2 && drained.every((host) => named.has(host));
  // Agents that leave the cluster are drained concurrently.
  const serial = [...restarting, ...hostsOf(steps, ['confirm-removed'])];
  const order = drained.every((host) => serial.includes(host)) ? ', one at a time' : '';
  return `${isBoth ? 'Both nodes' : formatList(drained)} are drained${order}.`;
}

/** Describes API outages and fault tolerance, based on the voters at each step. */
function availability({ steps }: ClusterPlan): readonly string[] {
  const counted = steps.flatMap((step) => (step.voters === null ? [] : [{ step, voters: step.voters }]));
  const numbers = counted.flatMap(({ voters }) => [voters.before.length, voters.after.length]);
  // With one or two servers, quorum requires all of them.
  const outages = counted.filter(({ step, voters }) => {
    const stops = step.action === 'restart-service' || step.action === 'stop-service';
    return stops && voters.before.length <= 2 && voters.before.includes(step.host);
  });
  const names = [...new Set(outages.map(({ step }) => step.host))];
  const restart = names.length === 1 ? 'restarts' : 'restart';
  const migration = steps.some((step) => 'toEtcd' in step)
    ? ' Back up its SQLite datastore first: the migration to etcd cannot be undone.'
    : '';
  const outage =
    names.length === 0
      ? []
      : [`The API is unavailable for about a minute while ${formatList(names)} ${restart}.${migration}`];
  const sizes = numbers.filter((number, index) => number !== numbers[index - 1]);
  if (sizes.length < 2) return outage;
  const withoutTolerance = counted.filter(({ voters }) => toleranceOf(voters) < 1).map(({ step }) => step);
  const last = counted.at(-1);
  const minimum = Math.min(...counted.map(({ voters }) => toleranceOf(voters)));
  const tolerance =
    withoutTolerance.length === 0
      ? `The cluster tolerates ${minimum === 1 ? 'one server failure' : `${minimum} server failures`} throughout.`
      : last !== undefined && toleranceOf(last.voters) < 1
        ? 'Afterwards, any server failure makes the API unavailable.'
        : `For about ${minutesOf(withoutTolerance)}, any server failure makes the API unavailable.`;
  return [...outage, `etcd members: ${sizes.join(' → ')}. ${tolerance}`];
}

/** The typical total duration, such as `a minute` or `5 minutes`. */
function minutesOf(steps: readonly PlannedStep[]): string {
  const minutes = Math.ceil(steps.reduce((seconds, step) => seconds + secondsOf(step), 0) / 60);
  return minutes <= 1 ? 'a minute' : `${minutes} minutes`;
}

// --- Warnings, progress and next action

function warningOf({ cluster, refusals }: ClusterPlan): readonly Line[] {
  const isRefused = refusals.length > 0;
  const [first, ...others] = groupFindings(isRefused ? refusals : cluster.warnings, cluster);
  if (first === undefined) return [];
  return [
    { ...first, text: `${isRefused ? 'Refused' : 'Warning'}: ${first.text}` },
    ...(others.length === 0 ? [] : [`See ${count(others.length, isRefused ? 'more refusal' : 'more warning')} below.`]),
  ];
}

function progress(
  { waitsFor, isFinished, failures, cancelled, recovery }: RunReport,
  { steps }: ClusterPlan,
): readonly string[] {
  const done = steps.filter(({ state }) => state === 'done').length;
  const completed = `Completed ${done} of ${count(steps.length, 'step')}.`;
  if (isFinished) {
    const [failure] = failures;
    const why = cancelled ? 'The run was cancelled' : `Failed: ${failure?.reason ?? ''}`;
    const again = recovery === undefined ? 'Apply the same commit' : 'Run the same command';
    return [sentence(why), `${completed} ${failure?.advice ?? `${again} again to resume.`}`];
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
  if (mode === 'drift') return 'Nothing was written. Run the latest apply again to correct the drift.';
  const waits = hostsOf(steps, ['drain']).length > 0 ? ', plus any wait for running jobs' : '';
  const time = `The apply takes about ${minutesOf(steps)}${waits}.`;
  if (refusals.length > 0) return `The other changes can be applied. ${time}`;
  const added = changes.filter(({ kind }) => kind === 'added');
  if (mode === 'plan' && !report.plan.observed && added.length > 0) {
    const names = (list: readonly Change[]): string => formatList(list.map(({ host }) => host));
    const servers = added.filter(addsServer);
    if (servers.length === 0)
      return `Install k3s by running your playbook from this branch, limited to ${names(added)}. Then merge to apply. ${time}`;
    const isOrdered = cluster.hosts.some((host) => roleReason(host) === BY_ORDER);
    const role = `${added.length > 1 ? 'agents' : 'an agent'}${isOrdered ? ' (github_runner_cluster_node_role: agent)' : ''}`;
    return `First add ${names(added)} as ${role} in a separate pull request, and install k3s from that branch. Then update this one to promote ${names(servers)}. A playbook run with this inventory would change etcd without the lock, preflight checks or a snapshot.`;
  }
  if (preview) return time;
  const cannotConnect = cluster.warnings.some(({ code }) => code === 'cannot-connect');
  const merge = cannotConnect ? 'Fix the connection settings, then merge to apply.' : 'Merge to apply.';
  return `${mode === 'plan' ? merge : 'Nothing has been changed yet.'} ${time}`;
}
