import { expect, test } from 'vitest';
import { buildAnnotations } from '#core/report/formats/annotations.js';
import { changeOf, clusterOf, clusterPlanOf, hostOf, planOf } from '../builders.js';
import { HOSTILE, hiddenIn } from '../hostile.js';

const finding = { file: 'inventory.yml', line: 7, hosts: ['node1'] };
const problem = { ...finding, code: 'unknown-role' as const, message: 'boss is no role' };
const warning = { ...finding, code: 'bootstrap-moved' as const, message: 'node1 leads now' };

test('annotations point to their source lines, most severe first and without duplicates', () => {
  const cluster = clusterOf({ problems: [problem], warnings: [warning] });
  const refusals = [{ code: 'unreachable' as const, message: 'node4 does not answer', hosts: ['node4'] }];
  const one = clusterPlanOf({ cluster, changes: [changeOf('node4')], refusals });
  const other = clusterPlanOf({ cluster: clusterOf({ problems: [problem] }) });
  expect(
    buildAnnotations(planOf({ clusters: [one, other] })).map(({ level, line, title }) => [level, line, title]),
  ).toEqual([
    ['failure', 7, 'unknown-role'],
    ['failure', 9, 'unreachable'],
    ['warning', 7, 'bootstrap-moved'],
    ['notice', 12, expect.stringContaining('node4')],
  ]);
});

test('changes are not annotated on base lines, without a base, or in drift mode', () => {
  const change = changeOf('node4');
  const ofBase = { ...change, cause: { ...change.cause, commit: 'base' as const } };
  expect(buildAnnotations(planOf({ clusters: [clusterPlanOf({ changes: [ofBase] })] }))).toEqual([]);
  expect(buildAnnotations(planOf({ clusters: [clusterPlanOf({ base: null, changes: [change] })] }))).toEqual([]);
  expect(buildAnnotations(planOf({ mode: 'drift', clusters: [clusterPlanOf({ changes: [change] })] }))).toEqual([]);
});

test('there are at most 50 annotations', () => {
  const warnings = Array.from({ length: 300 }, (_, at) => ({ ...warning, line: at + 1 }));
  const cluster = clusterOf({ warnings, problems: [problem] });
  const shown = buildAnnotations(planOf({ clusters: [clusterPlanOf({ cluster })] }));
  expect({ count: shown.length, firstLevel: shown[0]?.level }).toEqual({ count: 50, firstLevel: 'failure' });
});

test.each(HOSTILE.map((text) => [text.slice(0, 60), text]))(
  'annotations escape and truncate hostile text: %j',
  (_, text) => {
    const cluster = clusterOf({ hosts: [hostOf(text)], problems: [{ ...problem, message: text }] });
    const changes = [changeOf(text, { cause: { ...changeOf('x').cause, reason: text } })];
    for (const { title, message } of buildAnnotations(planOf({ clusters: [clusterPlanOf({ cluster, changes })] }))) {
      expect(hiddenIn(title + message)).toEqual([]);
      expect(title).not.toContain('\n');
      expect(Buffer.byteLength(title)).toBeLessThanOrEqual(255);
      expect(Buffer.byteLength(message)).toBeLessThanOrEqual(4_096);
    }
  },
);
