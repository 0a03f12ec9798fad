import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { read } from '../docs/markdown.js';
import { Violation } from './oracles.js';
import { LAST_FIXED_SEED, SeedPolicy } from './seed-policy.js';

const NEW = LAST_FIXED_SEED + 1;
const policyFor = (first, length) => new SeedPolicy(Array.from({ length }, (_, index) => first + index));
const failureOf = (end, ...kinds) => ({ violations: kinds.map((kind) => new Violation(kind, 'x')), end, story: [] });
const DETOUR = failureOf('healthy', 'bad advice');
const LAST_RESORT = failureOf('last resort', 'dead end');

/** How many seeds in a row may fail in this way. */
function countTolerated(policy, failure) {
  const seeds = Array.from({ length: 50 }, (_, index) => NEW + index);
  return seeds.filter((seed) => policy.tolerates(seed, failure)).length;
}

test.each(['second cluster', 'lost data', 'lost quorum', 'false success', 'lost API'])(
  'one %s fails a run of any length',
  (kind) => {
    expect(countTolerated(policyFor(NEW, 5000), failureOf('unrepaired', kind, 'bad advice'))).toBe(0);
  },
);

test.each([
  ['a dead end', failureOf('unrepaired', 'dead end')],
  ['the last resort', LAST_RESORT],
  ['two detours', failureOf('healthy', 'bad advice', 'bad advice')],
  ['a detour before a dead end', failureOf('unrepaired', 'bad advice', 'dead end')],
  ['harm', failureOf('healthy', 'harm')],
  ['a false report', failureOf('healthy', 'false report')],
])('%s is tolerated in 5 seeds of 1,000', (_name, failure) => {
  const counts = [199, 1000, 2000].map((length) => countTolerated(policyFor(NEW, length), failure));
  expect(counts).toEqual([0, 5, 10]);
});

test('a single detour that ends healthy uses up nothing of the limit', () => {
  const policy = policyFor(NEW, 200);
  expect(countTolerated(policy, DETOUR)).toBe(50);
  expect([100, 101].map((offset) => policy.tolerates(NEW + offset, LAST_RESORT))).toEqual([true, false]);
});

test('a fixed seed and the replay of one seed tolerate nothing, and fixed seeds do not raise the limit', () => {
  expect(policyFor(1, 5000).tolerates(LAST_FIXED_SEED, DETOUR)).toBe(false);
  expect(policyFor(NEW, 1).tolerates(NEW, DETOUR)).toBe(false);
  expect(policyFor(1, NEW).tolerates(NEW, LAST_RESORT)).toBe(false);
});

test('the summary lists each seed in its group', () => {
  const policy = policyFor(NEW, 2000);
  const failures = [DETOUR, LAST_RESORT, failureOf('last resort', 'harm', 'dead end'), failureOf('', 'lost API')];
  for (const [index, failure] of failures.entries()) policy.tolerates(NEW + index, failure);
  expect(
    policy.summarize(),
  ).toBe(`4 of 2000 seeds had a violation. Apart from damage and single detours, 2 had one, and the run tolerates 10.

### Damage: 1
- Seed 3004: \`lost API: x\`

### Other violations: 1
- Seed 3003: \`harm: x\`

### Dead ends, ended by keeping what works: 1
- Seed 3002: \`dead end: x\`

### Single detours that ended healthy: 1
- Seed 3001: \`bad advice: x\`
`);
});

test('the fixed seeds are those of npm run model', () => {
  expect(JSON.parse(read('package.json')).scripts.model).toContain(`FLEET_ROLE_SEEDS:-1-${LAST_FIXED_SEED}}`);
});

test('the nightly workflow plays 2,000 new seeds in one job', () => {
  const { strategy, steps } = parse(read('.github/workflows/nightly.yml')).jobs.sequences;
  expect([strategy, steps.at(-1).run]).toEqual([undefined, expect.stringContaining('"$first-$((first + 1999))"')]);
});
