import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mutate, withoutComments } from './mutate.js';
import { MUTATIONS } from './mutations.js';

const read = (file: string): string => readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8');

test('every numbered behaviour in docs/development/testing.md has a mutation', () => {
  const rows = [...read('docs/development/testing.md').matchAll(/^\| (\d+) \|/gm)].map(([, row]) => Number(row));
  expect(new Set(MUTATIONS.flatMap(({ row }) => row ?? []))).toEqual(new Set(rows));
});

test('every mutation applies to its production file', () => {
  for (const mutation of MUTATIONS) {
    const source = withoutComments(mutation.file, read(mutation.file));
    expect.soft(() => mutate(source, mutation), mutation.name).not.toThrow();
  }
});

// The gate runs only the guards' mutations, so it would not notice that the test of another has moved.
test('the test file of every mutation exists', () => {
  for (const { name, test } of MUTATIONS) expect.soft(() => read(test.file), name).not.toThrow();
});

const EDIT = { file: 'guard.sh', from: 'check || fail "…"', to: ': $&' };

test('a pattern ignores comments, line breaks and message text', () => {
  const source = '#!/bin/sh\n# check || fail "old"\ncheck ||\n  # Why.\n  fail "reworded"\n';
  expect(mutate(withoutComments(EDIT.file, source), EDIT)).toBe('#!/bin/sh\n: $&\n');
});

test.each([0, 2])('a pattern with %i matches is an error', (count) => {
  expect(() => mutate('check || fail "x"\n'.repeat(count), EDIT)).toThrow(`guard.sh has ${count} matches`);
});
