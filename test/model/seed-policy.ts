import type { Failure } from './play-seed.js';

// Thousands of new seeds always find a few rare dead ends. If those failed the nightly job, it would be red every night,
// and a second cluster would go unnoticed among them. So a new seed is judged by the damage that its sequence does.

/** `npm run model` plays the seeds up to this one. All later ones are new. */
export const LAST_FIXED_SEED = 3000;
const TOLERATED_PER_THOUSAND = 5;

/** The groups of a run's summary, worst first. */
const GROUPS = {
  damage: 'Damage',
  other: 'Other violations',
  'last resort': 'Dead ends, ended by keeping what works',
  detour: 'Single detours that ended healthy',
} as const;

type Group = keyof typeof GROUPS;

function groupOf({ violations: [first, ...others], end }: Failure): Group {
  if (first.isDamage) return 'damage';
  const kinds = [first, ...others].map(({ kind }) => kind);
  if (end === 'last resort' && kinds.every((kind) => kind === 'dead end' || kind === 'bad advice'))
    return 'last resort';
  return end === 'healthy' && first.kind === 'bad advice' && others.length === 0 ? 'detour' : 'other';
}

/** Collects the failures of one run of these seeds, and decides which of them fail it. */
export class SeedPolicy {
  readonly #seeds: readonly number[];
  readonly #failures = new Map<number, Failure>();
  readonly #limit: number;

  constructor(seeds: readonly number[]) {
    this.#seeds = seeds;
    const newSeeds = seeds.filter((seed) => seed > LAST_FIXED_SEED);
    this.#limit = Math.floor((newSeeds.length * TOLERATED_PER_THOUSAND) / 1000);
  }

  /** Counts the failure, and returns whether the run may still pass. */
  tolerates(seed: number, failure: Failure): boolean {
    this.#failures.set(seed, failure);
    const group = groupOf(failure);
    if (seed <= LAST_FIXED_SEED || this.#seeds.length === 1 || group === 'damage') return false;
    return group === 'detour' || this.#limited <= this.#limit;
  }

  get #limited(): number {
    return this.#list('other').length + this.#list('last resort').length;
  }

  #list(group: Group): readonly (readonly [number, Failure])[] {
    return [...this.#failures].filter(([, failure]) => groupOf(failure) === group);
  }

  /** Markdown. */
  summarize(): string {
    const sections = Object.entries(GROUPS).flatMap(([group, title]) => {
      const seeds = this.#list(group as Group);
      const items = seeds.map(([seed, { violations }]) => `- Seed ${seed}: \`${violations[0].message}\``);
      return seeds.length === 0 ? [] : ['', `### ${title}: ${seeds.length}`, ...items];
    });
    const total = `${this.#failures.size} of ${this.#seeds.length} seeds had a violation.`;
    const limit = `Apart from damage and single detours, ${this.#limited} had one, and the run tolerates ${this.#limit}.`;
    return [this.#failures.size === 0 ? total : `${total} ${limit}`, ...sections, ''].join('\n');
  }
}
