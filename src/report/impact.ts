import { stopsIdleService } from '../operations/step.js';
import { hostsOf, startsService, stopsService } from '../operations/step-properties.js';
import { type ClusterPlan, type PlannedStep, restoresApi, toleranceOf } from '../plan/plan.js';
import { MINOR } from './changes.js';
import { formatList, secondsOf } from './text.js';

const PLANS_AGAIN = 'Once the API responds, any pending change follows, and may drain and restart nodes.';

export function disruption(plan: ClusterPlan): string {
  const { steps } = plan;
  const stopping = hostsOf(steps, [stopsService]);
  const restarting = hostsOf(steps, [startsService]).filter((host) => stopping.includes(host));
  const drained = hostsOf(
    steps.filter((step) => !('keepsPods' in step)),
    ['drain'],
  );
  const stopped = stopping.filter((host) => !restarting.includes(host));
  const undrained = restarting.filter((host) => !drained.includes(host));
  if (stopping.length + drained.length === 0)
    return restoresApi(plan) ? PLANS_AGAIN : 'Nothing restarts, and no jobs are interrupted.';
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
export function availability({ steps }: ClusterPlan): readonly string[] {
  const counted = steps.flatMap((step) => (step.voters === null ? [] : [{ step, voters: step.voters }]));
  const numbers = counted.flatMap(({ voters }) => [voters.before.length, voters.after.length]);
  // With one or two servers, quorum requires all of them.
  const outages = counted.filter(({ step, voters }) => {
    const stops = stopsService(step) && !stopsIdleService(step);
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
export function minutesOf(steps: readonly PlannedStep[]): string {
  const minutes = Math.ceil(steps.reduce((seconds, step) => seconds + secondsOf(step), 0) / 60);
  return minutes <= 1 ? 'a minute' : `${minutes} minutes`;
}
