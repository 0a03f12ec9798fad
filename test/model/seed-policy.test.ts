import { expect, test } from 'vitest';
import { read } from '../docs/markdown.js';
import { Violation } from './oracles.js';
import { LAST_FIXED_SEED, SeedPolicy } from './seed-policy.js';

const NEW = LAST_FIXED_SEED + 1;
const policyFor = (first, length) => new SeedPolicy(Array.from({ length }, (_, index) => first + index));
const failureOf = (kind) => ({ violation: new Violation(kind, ''), story: [] });

test.each([
  'harm',
  'second cluster',
  'false success',
  'unnamed harm',
  'needless removal',
  'unannounced step',
  'unreported change',
  'false report',
])('one %s fails a run of any length', (kind) => {
  expect(policyFor(NEW, 5000).excuse(NEW, failureOf(kind))).toBeNull();
});

test.each([
  [1, 0],
  [999, 2],
  [1000, 3],
  [5000, 15],
])('%i new seeds may have %i dead ends and cases of bad advice in all', (length, tolerated) => {
  const policy = policyFor(NEW, length);
  const kinds = Array(10).fill(['dead end', 'bad advice']).flat();
  expect(kinds.findIndex((kind) => policy.excuse(NEW, failureOf(kind)) === null)).toBe(tolerated);
});

test('a fixed seed may not fail, and adds nothing to the limit for new seeds', () => {
  expect(policyFor(1, 5000).excuse(LAST_FIXED_SEED, failureOf('dead end'))).toBeNull();
  expect(policyFor(1, NEW).excuse(NEW, failureOf('dead end'))).toBeNull();
});

test('the fixed seeds are those of npm run model', () => {
  expect(JSON.parse(read('package.json')).scripts.model).toContain(`FLEET_ROLE_SEEDS:-1-${LAST_FIXED_SEED}}`);
});
