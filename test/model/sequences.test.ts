import { appendFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { playSeed } from './play-seed.js';
import { SeedPolicy } from './seed-policy.js';

// Seeds and ranges, separated by commas. `npm run model` plays 1-3000, and the nightly workflow adds a new range.
const SEEDS = process.env.FLEET_ROLE_SEEDS ?? '1-25';

const seeds = SEEDS.split(',').flatMap((range) => {
  const [first = 1, last = first] = range.split('-').map(Number);
  if (!/^\d+(-\d+)?$/.test(range) || last < first)
    throw new Error(`FLEET_ROLE_SEEDS is "${SEEDS}". Set it to seeds or ranges, such as 17 or 1-3000,5000-5100.`);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});

const policy = new SeedPolicy(seeds);

afterAll(() => {
  if (process.env.FLEET_ROLE_SEEDS === undefined) return;
  // Vitest hides the console output of a test that passes.
  process.stdout.write(policy.summarize());
  if (process.env.GITHUB_STEP_SUMMARY) appendFileSync(process.env.GITHUB_STEP_SUMMARY, `\n${policy.summarize()}`);
});

test.each(seeds)('seed %i has no violation', { timeout: 120_000 }, async (seed) => {
  const replay = `Replay on this commit with: FLEET_ROLE_SEEDS=${seed} npm test -- test/model/sequences`;
  const play = (shrinks: boolean) =>
    playSeed(seed, shrinks).catch((error) => {
      throw new Error(`${error.message}\n${error.cause?.message}\n${replay}`, { cause: error });
    });
  const failure = await play(false);
  if (failure === null || policy.tolerates(seed, failure)) return;
  const { violations, story } = process.env.FLEET_ROLE_SHRINK === '0' ? failure : await play(true);
  expect.fail([violations[0].message, ...story, replay].join('\n'));
});

test('a server whose join has failed gets a newer minor release only after a snapshot', async () => {
  expect((await playSeed(13000799, false))?.violations).toBeUndefined();
});

test('an upgrade that is refused advises no apply that would be refused for another host', async () => {
  expect((await playSeed(13700382, false))?.violations).toBeUndefined();
});

test.each([
  ['two minor releases ahead of the servers', 273],
  ['ahead of a cluster that is not adopted yet', 435],
])('the advice for an agent that is %s works', async (_, seed) => {
  expect((await playSeed(seed, false))?.violations).toBeUndefined();
});
