import { hostsOf } from '../operations/step-properties.js';
import type { ClusterPlan, PlannedStep } from '../plan/plan.js';
import { type Goal, hasGoal } from '../plan/purpose.js';
import { formatList } from '../text/lists.js';
import { count } from '../text/sentences.js';
import { secondsOf } from './text.js';

const PLANS_AGAIN = 'Once the API responds, any pending change is planned, and may drain and restart nodes.';

/** Describes what happens to the nodes and their jobs. */
export function disruption(plan: ClusterPlan): string {
  const { drained, restarted, stopped, started, interrupted } = plan.impact;
  const affected = new Set([...drained, ...restarted, ...stopped]);
  const ifAny = (hosts: readonly string[], describe: (list: string) => string): readonly string[] =>
    hosts.length === 0 ? [] : [describe(formatList(hosts))];
  const hostsFor = (...kinds: readonly Goal['kind'][]): readonly string[] =>
    plan.purpose.flatMap(({ kind, hosts }) => (kinds.includes(kind) ? hosts : []));
  const added = hostsFor('add-agent', 'add-server');
  const starts = ifAny(
    started.filter((host) => !added.includes(host)),
    (list) => `k3s is already stopped on ${list}, and starts again.`,
  );
  if (affected.size === 0)
    return hasGoal(plan, 'restore-quorum')
      ? PLANS_AGAIN
      : [...starts, `Nothing ${starts.length > 0 ? 'else ' : ''}restarts, and no jobs are interrupted.`].join(' ');
  const undrained = restarted.filter((host) => !drained.includes(host));
  const promoted = plan.purpose.flatMap(({ kind, hosts, isResumed }) =>
    kind === 'promote' && !isResumed ? hosts : [],
  );
  const twice = hostsFor('roll-out').filter((host) => promoted.includes(host));
  const drains = Map.groupBy(
    plan.steps.filter(({ action }) => action === 'drain'),
    ({ host }) => host,
  );
  const drainedTwice = drained.filter((host) => drains.get(host)?.length === 2 && !twice.includes(host));
  const exceptions = interrupted.length === 0 ? '' : `, except on ${formatList(interrupted)}`;
  return [
    ...ifAny(drained, () => describeDrains(plan)),
    ...ifAny(twice, (list) => `k3s restarts twice on ${list}.`),
    ...ifAny(drainedTwice, (list) => `A second drain follows on ${list}.`),
    ...ifAny(undrained, (list) => `k3s restarts on ${list} without a drain.`),
    `Running GitHub Actions jobs ${interrupted.length === affected.size ? 'may be interrupted' : `finish first${exceptions}`}.`,
    ...ifAny(stopped, (list) => `k3s stops on ${list}.`),
    ...starts,
  ].join(' ');
}

function describeDrains({ purpose, steps, impact: { drained, restarted } }: ClusterPlan): string {
  if (purpose.some((goal) => goal.kind === 'restart' && goal.request.allowsUnchanged))
    return 'Each node is drained in its turn, whether or not the command restarts k3s.';
  if (drained.length === 1) return `${formatList(drained)} is drained.`;
  // Agents that leave the cluster are drained concurrently.
  const serial = new Set([...restarted, ...hostsOf(steps, ['confirm-removed'])]);
  const order = drained.every((host) => serial.has(host)) ? ', one at a time' : '';
  const named = new Set(purpose.flatMap(({ hosts }) => hosts));
  if (drained.length === 2 && named.size === 2 && drained.every((host) => named.has(host)))
    return `Both nodes are drained${order}.`;
  return drained.join() === restarted.join()
    ? `${count(drained.length, 'node')} are drained and restart${order}: ${formatList(drained)}.`
    : `${formatList(drained)} are drained${order}${restarted.length > 1 ? `, and ${restarted.length} nodes restart` : ''}.`;
}

/** Describes API outages and the fault tolerance, if a server joins, leaves or restarts. */
export function availability({ steps, impact }: ClusterPlan): readonly string[] {
  if (impact.availability === null) return [];
  const { sizes, restartedVoters, outages, lowestTolerance, finalTolerance, stepsWithoutTolerance } =
    impact.availability;
  const restart = outages.length === 1 ? 'restarts' : 'restart';
  const migration = steps.some((step) => 'toEtcd' in step)
    ? ' Back up server/db and server/token in its k3s data directory first: the migration from SQLite cannot be undone.'
    : '';
  const outage =
    outages.length === 0
      ? []
      : [`The API is unavailable for about a minute while ${formatList(outages)} ${restart}.${migration}`];
  const exposed = steps.filter(({ number }) => stepsWithoutTolerance.includes(number));
  const tolerance =
    lowestTolerance > 0
      ? `The cluster tolerates ${lowestTolerance === 1 ? 'one server failure' : `${lowestTolerance} server failures`} throughout.`
      : finalTolerance < 1
        ? 'Afterwards, any server failure makes the API unavailable.'
        : `For about ${minutesOf(exposed)}, any server failure makes the API unavailable.`;
  if (sizes.length > 1) return [...outage, `etcd members: ${sizes.join(' → ')}. ${tolerance}`];
  return restartedVoters.length > outages.length ? [...outage, tolerance] : outage;
}

/** The typical total duration, such as `a minute` or `5 minutes`. */
export function minutesOf(steps: readonly PlannedStep[]): string {
  const minutes = Math.ceil(steps.reduce((seconds, step) => seconds + secondsOf(step), 0) / 60);
  return minutes <= 1 ? 'a minute' : `${minutes} minutes`;
}
