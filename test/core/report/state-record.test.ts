import { expect, test } from 'vitest';
import { buildTerminalReport } from '#core/report/terminal-report.js';
import { computeVerdict } from '#core/report/verdict.js';
import { clusterPlanOf, planOf, reportOf } from './builders.js';

const refusals = [{ code: 'taken-out', message: 'mini3 is taken out.', hosts: ['mini3'] }];
const basis = { mayRestart: [], record: { takenAt: Date.UTC(2026, 2, 1, 12), isRefused: true, awaited: [] } };
const report = reportOf(planOf({ mode: 'plan', clusters: [clusterPlanOf({ refusals, basis })] }));

test('a refusal that follows from a record fails a plan, but does not keep move from writing its edit', () => {
  expect([report, { ...report, isDraft: true }].map((each) => computeVerdict(each).exitCode)).toEqual([1, 0]);
});

test('a terminal says when the record was taken', () => {
  expect(JSON.stringify(buildTerminalReport(report, {}))).toContain('recorded at 2026-03-01 12:00:00 UTC');
});
