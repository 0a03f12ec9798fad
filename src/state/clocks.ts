import type { Facts } from './facts.js';
import { memoize } from './memoize.js';
import type { ClockOffset } from './observation.js';

// No clock is known to be right, so the time that most machines agree on counts, and the runner has one vote. For
// example, if all hosts seem five minutes behind, it is the runner that is five minutes ahead.

/** Half the leeway of a service account token. */
const TOLERANCE_MILLISECONDS = 30_000;
const RUNNER: ClockOffset = { min: 0, max: 0 };

/** Errors are the milliseconds by which a clock is ahead. */
export interface Clocks {
  /** Only the hosts with a wrong clock, by inventory name. */
  readonly hostErrors: ReadonlyMap<string, number>;
  /** Zero if the runner's clock is right. */
  readonly runnerError: number;
  /** More than half of the machines agree. */
  readonly isCertain: boolean;
}

const middleOf = ({ min, max }: ClockOffset): number => (min + max) / 2;

/** Only a gap to the whole range is proven, so a slow connection never looks like a wrong clock. */
function agrees({ min, max }: ClockOffset, offset: number): boolean {
  return Math.max(min - offset, offset - max) <= TOLERANCE_MILLISECONDS;
}

export const clocksOf = memoize(({ hosts }: Facts): Clocks => {
  const measured = hosts.flatMap(({ name, current, desiredRole }) =>
    current?.clockOffset && desiredRole !== 'nobody' ? { name, ...current.clockOffset } : [],
  );
  const all = [RUNNER, ...measured];
  const votesFor = (offset: number): number => all.filter((each) => agrees(each, offset)).length;
  const hasMajority = (offset: number): boolean => votesFor(offset) > all.length / 2;
  // The most precise reading comes first, which is the runner's own.
  const offsets = all.toSorted((a, b) => a.max - a.min - (b.max - b.min)).map(middleOf);
  const agreed = offsets.find(hasMajority);
  const right = agreed ?? 0;
  const wrong = measured.filter((each) => !agrees(each, right));
  return {
    hostErrors: new Map(wrong.map((each) => [each.name, middleOf(each) - right])),
    runnerError: agrees(RUNNER, right) ? 0 : -right,
    isCertain: agreed !== undefined,
  };
});
