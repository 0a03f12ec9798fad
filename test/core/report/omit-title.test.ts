import { expect, test } from 'vitest';
import { checkRunOutput, renderComment, renderIssue } from '#adapters/github/publish.js';
import type { Line } from '#core/report/block.js';
import { LIMITS, toMarkdown } from '#core/report/formats/markdown.js';
import { omitTitle } from '#core/report/omit-title.js';
import { clusterOf, clusterPlanOf, planOf, reportOf, stepOf } from './builders.js';

const below = (title: string, lines: Line[], hasHeadline = false): string =>
  toMarkdown(omitTitle([{ kind: 'text', lines, hasHeadline }], title), LIMITS.checkRun, null);

test.each([
  ['a whole line', 'One.', ['One.', 'Two.'], 'Two.'],
  ['the first sentence of a line', 'One.', ['One. Two.'], 'Two.'],
  ['a sentence that the title has with a prefix', 'Preview: One.', ['One.', 'Two.'], 'Two.'],
  ['no sentence that the title has only in part', 'One is down.', ['One is down, so wait.'], 'One is down, so wait.'],
  ['no sentence in the middle of a line', 'Two.', ['One. Two. Three.'], 'One. Two. Three.'],
  ['no sentence that only ends like the title', 'Then n1 is down.', ['n1 is down.'], 'n1 is down.'],
])('the text below a title omits %s', (_, title, lines, text) => {
  expect(below(title, lines)).toBe(text);
});

test('a finding keeps its fix and its code, and the lines of a headline stay a list', () => {
  const refusal = { code: 'unreachable', label: 'Refused', text: 'n3 is off. Wake it.' };
  expect(below('Refused: n3 is off.', [refusal])).toBe('Wake it. (**unreachable**)');
  expect(below('Refused: n3 is off. Wake it.', [refusal])).toBe('(**unreachable**)');
  expect(below('One.', ['One.', 'Two.', 'Three.'], true)).toBe('- Two.\n- Three.');
});

test('a comment has no title, so it alone begins with the verdict', () => {
  const report = reportOf(planOf({ observed: true }));
  const { title, summary } = checkRunOutput(report, null);
  expect(renderComment(report, null).startsWith(title)).toBe(true);
  expect([summary, renderIssue(report, null, []).body]).toEqual(Array(2).fill(expect.stringMatching(/^<details>/)));
});

test("beside another cluster's refusal, no cluster is called applied", () => {
  const steps = [stepOf(1, 'n1', { action: 'start-service', role: 'agent', state: 'done' })];
  const done = clusterPlanOf({ steps, purpose: [{ kind: 'repair', hosts: ['n1'] }] });
  const refusals = [{ code: 'unreachable', hosts: ['n2'], message: 'n2 is off.' }];
  const refused = clusterPlanOf({ cluster: clusterOf({ name: 'staging' }), refusals });
  const { title, summary } = checkRunOutput(reportOf(planOf({ mode: 'apply', clusters: [done, refused] })), null);
  expect(title).toMatch(/^Partly done: changed n1\. staging: Refused/);
  expect(summary).toContain('Finished: Correct the drift on n1.');
});
