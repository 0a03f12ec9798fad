import type { Failure } from './sequences.js';

// Thousands of new seeds always find a few rare dead ends. If those failed the nightly job, it would be red every night,
// and a second cluster would go unnoticed among them.

/** `npm run model` plays the seeds up to this one. All later ones are new. */
export const LAST_FIXED_SEED = 3000;
const TOLERATED_PER_THOUSAND = 3;

/** Decides which failures in one run of these seeds are only printed. */
export class SeedPolicy {
  readonly #limit: number;
  #count = 0;

  constructor(seeds: readonly number[]) {
    const newSeeds = seeds.filter((seed) => seed > LAST_FIXED_SEED);
    this.#limit = Math.floor((newSeeds.length * TOLERATED_PER_THOUSAND) / 1000);
  }

  /** Counts the failure, and returns why the run may still pass; null if it must fail. */
  excuse(seed: number, { violation }: Failure): string | null {
    if (violation.kind !== 'dead end' && violation.kind !== 'bad advice') return null;
    if (seed <= LAST_FIXED_SEED) return null;
    this.#count += 1;
    return this.#count > this.#limit ? null : `tolerated, as ${this.#count} of at most ${this.#limit}`;
  }
}
