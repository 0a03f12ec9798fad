import { memoize } from '#core/cache/memoize.js';
import type { Facts } from '../facts.js';
import type { ClockOffset } from './host.js';

// No clock is known to be right, so the time that most machines agree on counts, and the runner has one vote. For
// example, if all hosts seem five minutes behind, it is the runner that is five minutes ahead.

/** Half the leeway of a service account token. */
const TOLERANCE_MILLISECONDS = 30_000;
const RUNNER: ClockOffset = { min: 0, max: 0 };

/** Which clocks are wrong. An error is the number of milliseconds by which a clock is ahead. */
export interface Clocks {
  /** Only the hosts with a wrong clock, by inventory name. */
  readonly hostErrors: ReadonlyMap<string, number>;
  /** Zero if the runner's clock is right. */
  readonly runnerError: number;
  /** More than half of the machines agree. */
  readonly isCertain: boolean;
}

const middleOf = ({ min, max }: ClockOffset): number => (min + max) / 2;
const widthOf = ({ min, max }: ClockOffset): number => max - min;

/**
 * Whether a clock may have this offset. A slow connection widens the measured range, so only the distance to the nearer
 * end of that range counts.
 */
function agrees({ min, max }: ClockOffset, offset: number): boolean {
  return Math.max(min - offset, offset - max) <= TOLERANCE_MILLISECONDS;
}

export const compareClocks = memoize(({ hosts }: Facts): Clocks => {
  const measured = hosts.flatMap(({ name, current, desiredRole }) =>
    current?.clockOffset && desiredRole !== 'nobody' ? { name, ...current.clockOffset } : [],
  );
  const all = [RUNNER, ...measured];
  const votesFor = (offset: number): number => all.filter((each) => agrees(each, offset)).length;
  const hasMajority = (offset: number): boolean => votesFor(offset) > all.length / 2;
  // The most precise reading comes first, which is the runner's own.
  const offsets = all.toSorted((a, b) => widthOf(a) - widthOf(b)).map(middleOf);
  const agreed = offsets.find(hasMajority);
  // Without a majority, the hosts are compared with the runner.
  const reference = agreed ?? 0;
  const wrong = measured.filter((each) => !agrees(each, reference));
  return {
    hostErrors: new Map(wrong.map((each) => [each.name, middleOf(each) - reference])),
    runnerError: agrees(RUNNER, reference) ? 0 : -reference,
    isCertain: agreed !== undefined,
  };
});
