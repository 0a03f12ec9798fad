import { expect, test } from 'vitest';
import { PROBLEM_CODES } from '#core/messages/problem.js';
import { NOTE_CODES } from '#core/operations/code-properties.js';
import { REFUSAL_CODES } from '#core/operations/refusal.js';
import { SOURCE_FILES } from '../helpers/source-imports.js';
import { anchorsOf, read } from './markdown.js';

const PAGE = 'docs/messages.md';

/** Reports link to `messages.md#CODE`, so a row counts only if its anchor is its code. */
const ROW = /^\| <a id="([^"]+)"><\/a>`\1` \| \S.* \|$/gm;

const explained = [...read(PAGE).matchAll(ROW)].map(([, code = '']) => code);

/** Warnings have no list of codes, so their codes are read from the source. */
function listWarningCodes(): readonly string[] {
  const sources = SOURCE_FILES.filter((path) => !path.startsWith('core/preflight/pods/'))
    .map((path) => read(`src/${path}`))
    .join('');
  return [...sources.matchAll(/code: '([a-z0-9-]+)'/g)].map(([, code = '']) => code);
}

test('every code has one row, and there is no other row', () => {
  const codes = new Set([...PROBLEM_CODES, ...REFUSAL_CODES, ...NOTE_CODES, ...listWarningCodes()]);
  expect(explained.toSorted()).toEqual([...codes].sort());
});

test('the codes are in alphabetical order', () => {
  expect(explained).toEqual(explained.toSorted());
});

test('no heading or row repeats an anchor', () => {
  const anchors = anchorsOf(PAGE);
  expect(anchors.filter((anchor, index) => anchors.indexOf(anchor) !== index)).toEqual([]);
});

// Messages name checks too, and a reader cannot tell those names from codes.
test('the row "preflight" leads to the lists of checks', () => {
  const row = /^\| <a id="preflight">.*/m.exec(read(PAGE))?.[0];
  expect(row).toContain('(reference/checks.md#preflight-checks)');
  expect(row).toContain('(reference/checks.md#checks-around-a-restart)');
});
