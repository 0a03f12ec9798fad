import { inject } from 'vitest';

// A sweep makes the same check at every step of a run, under each runtime, or on many cases. A plain `npm test` tries
// a fixed sample of each sweep. Any other run tries every case: see vitest.config.ts.

declare module 'vitest' {
  interface ProvidedContext {
    isSampled?: boolean;
  }
}

/** A prime that exceeds the length of a node's turn, so that a sample meets a different step on each node. */
const STRIDE = inject('isSampled') ? 11 : 1;
/** Little has happened before the first steps of a run, so a sample starts later. */
const FIRST = 2 % STRIDE;

/** The cases to try. A sample has at least one. */
export function sweep<T>(cases: Iterable<T>): readonly T[] {
  return [...cases].filter((_, index, all) => index % STRIDE === Math.min(FIRST, all.length - 1));
}

/** The step numbers to try. If the length of the run is not known, the caller ends the loop. */
export function* sweepSteps(count = Number.POSITIVE_INFINITY): Generator<number> {
  for (let step = FIRST; step < count; step += STRIDE) yield step;
}

/** The number of cases for fast-check to generate. */
export function sweepRuns(count: number): number {
  return Number(process.env.FLEET_ROLE_RUNS ?? Math.ceil(count / STRIDE));
}
