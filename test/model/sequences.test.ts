import { expect, test } from 'vitest';
import { playSeed } from './sequences.js';

// One seed, such as 17, or a range. `npm run model` plays 1-3000.
const SEEDS = process.env.FLEET_ROLE_SEEDS ?? '1-25';
const [first = 1, last = first] = SEEDS.split('-').map(Number);
if (!/^\d+(-\d+)?$/.test(SEEDS) || last < first)
  throw new Error(`FLEET_ROLE_SEEDS is "${SEEDS}". Set it to a seed or a range, such as 17 or 1-3000.`);

test.each(Array.from({ length: last - first + 1 }, (_, index) => first + index))(
  'seed %i has no false success, dead end or second cluster',
  { timeout: 120_000 },
  async (seed) => {
    const failure = await playSeed(seed);
    const replay = `Replay with: FLEET_ROLE_SEEDS=${seed} npm test -- test/model/sequences`;
    expect(failure?.violation.message, [...(failure?.story ?? []), replay, ''].join('\n')).toBeUndefined();
  },
);
