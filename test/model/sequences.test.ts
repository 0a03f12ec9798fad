import { expect, test } from 'vitest';
import { playSeed } from './sequences.js';

// Seeds and ranges, separated by commas. `npm run model` plays 1-3000, and the nightly workflow adds a new range.
const SEEDS = process.env.FLEET_ROLE_SEEDS ?? '1-25';

const seeds = SEEDS.split(',').flatMap((range) => {
  const [first = 1, last = first] = range.split('-').map(Number);
  if (!/^\d+(-\d+)?$/.test(range) || last < first)
    throw new Error(`FLEET_ROLE_SEEDS is "${SEEDS}". Set it to seeds or ranges, such as 17 or 1-3000,5000-5100.`);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});

test.each(seeds)('seed %i has no violation', { timeout: 120_000 }, async (seed) => {
  const replay = `Replay on this commit with: FLEET_ROLE_SEEDS=${seed} npm test -- test/model/sequences`;
  const failure = await playSeed(seed, process.env.FLEET_ROLE_SHRINK !== '0').catch((error) => {
    throw new Error(`${error.message}\n${error.cause?.message}\n${replay}`, { cause: error });
  });
  expect(failure?.violation.message, [...(failure?.story ?? []), replay, ''].join('\n')).toBeUndefined();
});
