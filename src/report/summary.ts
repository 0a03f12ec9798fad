import { BY_ORDER, roleReason } from '../fleet/diff/causes.js';
import type { Change, ChangeKind } from '../fleet/diff/change.js';
import { type ClusterPlan, type PlannedStep, toleranceOf } from '../plan/plan.js';
import type { Action } from '../plan/step.js';
import { writes } from './result.js';
import type { RunReport } from './run.js';
import { count, describeStep, listing, secondsOf, withLocation } from './text.js';

/**
 * What a reader wants to know first of one cluster, in at most five plain sentences: what changes, what restarts and
 * whether jobs are cut, whether the cluster stays up, what to watch out for, and what to do next.
 */
export function summaryOf(report: RunReport, plan: ClusterPlan): readonly string[] {
  const { cluster, refusals, steps } = plan;
  if (!cluster.valid) {
    const [first, ...others] = cluster.problems;
    return [
      cluster.readable
        ? `Nothing is applied, because the inventory has ${cluster.problems.length === 1 ? 'a mistake' : 'mistakes'}.`
        : 'Nothing can be planned.',
      first === undefined ? '' : withLocation(first),
      ...(others.length === 0 ? [] : [`${others.length} more below.`]),
    ];
  }
  const failed = report.failures.length > 0 || report.cancelled;
  const warnings = warningOf(plan);
  const rest = withoutRefused(plan);
  // What is refused is read first; small things beside it are not worth a word.
  if (refusals.length > 0 && (rest.changes.length === 0 || !steps.some(({ action }) => RESTARTS.includes(action)))) {
    return warnings;
  }
  if (steps.length === 0) return [nothing(report, plan), ...warnings];
  const isLeft = plan.changes.some(({ kind }) => kind === 'controller-off');
  const preview = plan.preview
    ? [
        'Nothing is written until fleet_role_enabled is true. Turn it on first, in a merge of its own; then this edit does the following.',
      ]
    : [];
  if (!report.isOver || failed) return [whatChanges(plan), ...progress(report, plan), ...warnings];
  if (writes(report)) {
    const done = `Done: ${whatChanges(rest)}`;
    return refusals.length === 0 ? [done, ...warnings] : [...warnings, done];
  }
  if (refusals.length > 0) return [...preview, ...warnings, whatChanges(rest), disturbance(plan), next(report, plan)];
  return [
    ...preview,
    whatChanges(plan),
    disturbance(plan),
    ...(isLeft ? [] : availability(plan)),
    ...warnings,
    next(report, plan),
  ];
}

/** What changes beside hosts that are refused. */
function withoutRefused(plan: ClusterPlan): ClusterPlan {
  const refused = new Set(plan.refusals.flatMap(({ hosts }) => hosts));
  return { ...plan, changes: plan.changes.filter(({ host }) => !refused.has(host)) };
}

// --- What changes

/** What is said of one host, and of several. */
type Clause = readonly [one: string, many: string];

const NO_CLAUSE: Clause = ['', ''];
const BECOMES = {
  server: ['becomes a server', 'become servers'],
  agent: ['becomes an agent', 'become agents'],
} as const;
const JOINS = {
  server: ['joins as a server', 'join as servers'],
  agent: ['joins as an agent', 'join as agents'],
} as const;

const CLAUSES: Readonly<Partial<Record<ChangeKind, Clause>>> = {
  removed: ['leaves the cluster', 'leave the cluster'],
  rejoin: ['gets a fresh start as a server', 'get a fresh start as servers'],
  repaired: ['is not as declared, and is put right', 'are not as declared, and are put right'],
  'join-url': [
    'joins through another address from its next start on',
    'join through another address from their next start on',
  ],
  connection: ['is reached in another way', 'are reached in another way'],
};
/** Said only where nothing else changes. */
const MINOR: readonly ChangeKind[] = ['join-url', 'connection'];

/** The changes of one cluster in one sentence. */
export function whatChanges({
  cluster,
  base,
  changes,
  steps,
}: Pick<ClusterPlan, 'cluster' | 'base' | 'changes' | 'steps'>): string {
  if (base === null && steps.length > 0) return `fleet-role takes over ${cluster.name} as it runs.`;
  const kinds = new Set(changes.map(({ kind }) => kind));
  if (kinds.has('controller-off'))
    return `fleet-role lets go of ${cluster.name}: its own files are removed from the hosts, and k3s runs on as it is.`;
  const clauses: string[] = kinds.has('controller-on')
    ? [
        `From now on edits of the inventory change the servers of ${cluster.name}, and guards on every host keep a removed server from starting as one again`,
      ]
    : [];
  clauses.push(...changes.filter(({ kind }) => kind === 'renamed').map(({ cause }) => cause.reason));
  const minor = changes.filter(({ kind }) => MINOR.includes(kind));
  const major = changes.filter(({ kind }) => !MINOR.includes(kind));
  const byOrder = new Set(cluster.hosts.filter((host) => roleReason(host) === BY_ORDER).map(({ name }) => name));
  let verb = '';
  for (const group of Map.groupBy(major.length > 0 ? major : minor, clauseOf).values()) {
    const said = clauseOf(group[0] as Change)[group.length === 1 ? 0 : 1];
    if (said === '') continue;
    const [first = '', ...rest] = said.split(' ');
    const hosts = [...new Set(group.map(({ host }) => host))];
    // Nobody should have to look for a new server, or wonder what made it one.
    const isServers = group[0]?.role.to === 'server' && ['promotion', 'added'].includes(group[0].kind);
    const names = listing(hosts, isServers ? hosts.length : undefined);
    const ordered = isServers ? hosts.filter((name) => byOrder.has(name)) : [];
    const why = ordered.length === 0 ? '' : ` by ${BY_ORDER}`;
    // `mini-4 becomes a server, mini-2 an agent`.
    clauses.push(
      `${names} ${first === verb ? rest.join(' ') : said}${ordered.length < hosts.length && why !== '' ? ` (${listing(ordered)}${why})` : why}`,
    );
    verb = first;
  }
  if (clauses.length > 0) return `${clauses.join(', ')}.`;
  const hosts = [...new Set(steps.map(({ host }) => host))];
  const said = steps.every(({ action }) => action === 'write-join-url') ? 'join-url' : 'repaired';
  return hosts.length === 0
    ? 'No host changes.'
    : `${listing(hosts)} ${(CLAUSES[said] ?? NO_CLAUSE)[hosts.length === 1 ? 0 : 1]}.`;
}

function clauseOf({ kind, role: { to } }: Change): Clause {
  if (to !== null && (kind === 'promotion' || kind === 'demotion')) return BECOMES[to];
  if (to !== null && kind === 'added') return JOINS[to];
  return CLAUSES[kind] ?? NO_CLAUSE;
}

/** Why there is nothing to do. */
function nothing({ plan, sameInventory }: RunReport, { cluster, base, changes, notes }: ClusterPlan): string {
  const because = (why: string): string => `Nothing to do: ${why}. ${whoIsWhat(cluster)}`;
  if (plan.mode === 'drift' && cluster.controller !== true) {
    return `Not checked: fleet_role_enabled is not true, so fleet-role does not look after ${cluster.name}.`;
  }
  if (plan.observed && cluster.controller === true) return because('every host is as this commit declares it');
  if (sameInventory) {
    const before = base === plan.head ? ' since the last commit (base-ref HEAD~1 compares with the one before)' : '';
    return because(`no file changed that ${plan.inventory ?? 'the inventory'} is read from${before}`);
  }
  if (base === null && notes.some(({ code }) => code === 'base-unreadable')) {
    return `What this changes is not known, since the inventory before it cannot be read. ${whoIsWhat(cluster)}`;
  }
  if (base === null) return because('there is nothing to compare with');
  if (changes.length === 0) return because('the edit changes no role, no address and no host');
  return `${whatChanges({ cluster, base, changes, steps: [] })} Nothing has to be done on the hosts for it.`;
}

function whoIsWhat({ name, servers, hosts }: ClusterPlan['cluster']): string {
  const agents = hosts.length - servers.length;
  return `${name} has ${count(servers.length, 'server')} (${listing(servers)}) and ${count(agents, 'agent')}.`;
}

// --- What it disturbs

const RESTARTS: readonly Action[] = ['start-service', 'restart-service'];

function hostsOf(steps: readonly PlannedStep[], actions: readonly Action[]): readonly string[] {
  return [...new Set(steps.filter(({ action }) => actions.includes(action)).map(({ host }) => host))];
}

function disturbance({ steps }: ClusterPlan): string {
  const stopping = hostsOf(steps, ['stop-service', 'restart-service']);
  const restarting = hostsOf(steps, RESTARTS).filter((host) => stopping.includes(host));
  const drained = hostsOf(steps, ['drain']);
  const cut = steps.some((step) => step.action === 'drain' && !step.waits);
  const where = sameHosts(drained, restarting) ? 'them' : listing(drained);
  const jobs =
    drained.length > 0
      ? `jobs on ${where} are ${cut ? 'not waited for' : 'waited for, none is cut'}, and other pods move to other machines`
      : stopping.length > 0
        ? 'jobs there are not waited for'
        : 'no job is interrupted';
  const ending = stopping.filter((host) => !restarting.includes(host));
  if (restarting.length === 0 && ending.length > 0) return `k3s stops on ${listing(ending)}; ${jobs}.`;
  const turns = restarting.length === 1 ? 'restarts k3s' : 'restart k3s, one after the other';
  return restarting.length === 0 ? `Nothing restarts; ${jobs}.` : `${listing(restarting)} ${turns}; ${jobs}.`;
}

function sameHosts(one: readonly string[], other: readonly string[]): boolean {
  return one.length > 1 && one.length === other.length && one.every((host) => other.includes(host));
}

/** Whether the cluster stays up, from the servers that are left at each step. */
function availability({ steps }: ClusterPlan): readonly string[] {
  const counted = steps.flatMap((step) => (step.voters === null ? [] : [{ step, voters: step.voters }]));
  const numbers = counted.flatMap(({ voters }) => [voters.before.length, voters.after.length]);
  // Of two servers both are needed.
  const away = counted.filter(({ step, voters }) => {
    const stops = step.action === 'restart-service' || step.action === 'stop-service';
    return stops && voters.before.length <= 2 && voters.before.includes(step.host);
  });
  const names = [...new Set(away.map(({ step }) => step.host))];
  const restart = names.length === 1 ? 'restarts' : 'restart';
  const outage = names.length === 0 ? [] : [`The API is away for about a minute while ${listing(names)} ${restart}.`];
  const course = numbers.filter((number, index) => number !== numbers[index - 1]);
  if (course.length < 2) return outage;
  const tight = counted.filter(({ voters }) => toleranceOf(voters) < 1).map(({ step }) => step);
  const last = counted.at(-1);
  const spare =
    tight.length === 0
      ? 'it goes on working when one of them fails'
      : last !== undefined && toleranceOf(last.voters) < 1
        ? 'from then on no server may fail, or the API is away until it is back'
        : `for about ${minutesOf(tight)} no server may fail, or the API is away until it is back`;
  return [...outage, `The cluster has ${course.join(', then ')} servers; ${spare}.`];
}

/** `a minute`, `5 minutes`: what steps usually take. */
function minutesOf(steps: readonly PlannedStep[]): string {
  const minutes = Math.ceil(steps.reduce((seconds, step) => seconds + secondsOf(step), 0) / 60);
  return minutes <= 1 ? 'a minute' : `${minutes} minutes`;
}

// --- What to watch out for, and what to do next

function warningOf({ cluster, refusals }: ClusterPlan): readonly string[] {
  const [refusal, ...others] = new Set(refusals.map(({ message }) => message));
  if (refusal !== undefined) {
    return [`Not done: ${refusal}`, ...(others.length === 0 ? [] : [`${count(others.length, 'more reason')} below.`])];
  }
  const [warning] = cluster.warnings;
  if (warning === undefined) return [];
  return [`${count(cluster.warnings.length, 'warning')}: ${withLocation(warning)}`];
}

function progress({ waitsFor, isOver, failures, cancelled }: RunReport, { steps }: ClusterPlan): readonly string[] {
  const done = steps.filter(({ state }) => state === 'done').length;
  const far = `${done} of ${count(steps.length, 'step')} done`;
  if (isOver) {
    const [failure] = failures;
    const why = cancelled ? 'The run was cancelled' : `Failed: ${failure?.reason ?? ''}`;
    return [
      `${why.replace(/\.$/, '')}.`,
      `${far}. ${failure?.advice ?? 'Run the same commit again: it goes on from what it finds.'}`,
    ];
  }
  const now = steps.filter(({ state }) => state === 'running').map(describeStep);
  const next = steps.find(({ state }) => state === 'to-come');
  return [
    `${far}${now.length === 0 ? '' : `; now: ${now.join('; ')}`}.`,
    ...(waitsFor === null ? [] : [`It waits for ${waitsFor}.`]),
    ...(next === undefined ? [] : [`Next: ${describeStep(next)}.`]),
  ];
}

function next(report: RunReport, { cluster, steps, preview, refusals, changes }: ClusterPlan): string {
  const { mode } = report.plan;
  if (mode === 'drift') return 'Run the newest apply again: it mends this. Nothing was written.';
  const waits = hostsOf(steps, ['drain']).length > 0 ? ' beside the waiting for jobs' : '';
  const time = `It takes about ${minutesOf(steps)}${waits}.`;
  if (refusals.length > 0) return `The rest can be applied. ${time}`;
  const added = changes.filter(({ kind }) => kind === 'added').map(({ host }) => host);
  if (mode === 'plan' && !report.plan.observed && added.length > 0) {
    return `Run your own playbook from this branch, for ${listing(added)} alone, which installs k3s there; then merge to apply. ${time}`;
  }
  if (preview) return time;
  const isOpen = cluster.warnings.some(({ code }) => code === 'cannot-connect');
  const merge = isOpen ? 'Mend what an apply cannot reach, then merge to apply.' : 'Merge to apply.';
  return `${mode === 'plan' ? merge : 'Nothing was written (dry run).'} ${time}`;
}
