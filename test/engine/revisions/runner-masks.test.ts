import { expect, test } from 'vitest';
import { secretsToMask } from '#engine/revisions/secrets/runner-masks.js';

// These read dist/own-words.txt, which scripts/own-words.mjs collects from the source.

const masked = (...secrets: string[]) =>
  secretsToMask({ inventory: { secrets: new Set(secrets), credentials: new Set() }, files: { entries: new Map() } });

test('a runner masks no value that would damage our own words', () => {
  expect(masked('serve', 'quorum', 'kubectl', 'workflow', 'correct-horse')).toEqual(['correct-horse']);
});

test('the folders of src/ are not our own words', () => {
  expect(masked('workstation', 'adapters')).toEqual(['workstation', 'adapters']);
});
