import { describe, expect, test } from 'vitest';
import { NOTE_CODES } from '#core/operations/code-properties.js';
import { REFUSAL_CODES } from '#core/operations/refusal.js';
import { APPLY, remedyOf } from '#core/operations/remedy.js';
import { buildDocument } from '#core/report/document.js';
import { LIMITS, toMarkdown } from '#core/report/formats/markdown.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import type { RunReport } from '#core/report/run-report.js';
import { buildTerminalReport } from '#core/report/terminal-report.js';
import { clusterOf, clusterPlanOf, planOf, reportOf, stepOf } from './builders.js';

const remedy = remedyOf(APPLY);
const refusals = REFUSAL_CODES.map((code) => ({ code, message: `Refusal ${code} ends`, hosts: ['node3'], remedy }));
// The notice of a demotion has no remedy, and is left out where no demotion happens. That of an unfinished
// migration is left out beside the refusal, which has the same text.
const notes = NOTE_CODES.filter((code) => code !== 'leftover-keys' && code !== 'unfinished-migration').map((code) => ({
  code,
  message: `Note ${code} ends`,
  hosts: ['node3'],
  remedy,
}));
const failures = ['First fault', 'Second fault'].map((cause) => ({
  step: null,
  cause,
  fix: null,
  precedesCancellation: true,
}));

function expectInBoth(report: RunReport, texts: readonly string[]): void {
  const terminal = toTerminal(buildTerminalReport(report, { host: null, checkAndMarkShown: () => false }), {
    columns: 999,
    colours: false,
  });
  const markdown = toMarkdown(buildDocument(report), LIMITS.jobSummary, null).replace(/[`\\]/g, '');
  const missingIn = (output: string) => texts.filter((text) => !output.includes(text));
  expect({ terminal: missingIn(terminal), markdown: missingIn(markdown) }).toEqual({ terminal: [], markdown: [] });
}

describe.each<[string, Partial<RunReport>]>([
  ['a dry run', { dryRun: true }],
  ['a finished run', {}],
  ['a failure', { failures }],
  ['a cancellation', { cancelled: true }],
  ['a failure and a cancellation', { failures, cancelled: true }],
])('after %s, the terminal and Markdown both have', (_, ending) => {
  test.each([
    ['apply', { kind: 'promote' }],
    ['apply', { kind: 'restore-quorum' }],
    [
      'restart',
      {
        kind: 'restart',
        outcome: { restarted: [], unchanged: [] },
        request: { mode: 'restart' },
        versions: [],
        previousVersions: [],
      },
    ],
    ['recover', { kind: 'recover', snapshot: null }],
    ['purge-keys', { kind: 'purge-keys' }],
  ] as const)('every refusal, remedy and failure of %s %o', (mode, goal) => {
    for (const steps of [[], [stepOf(1, 'node4', { state: ending.dryRun ? 'to-come' : 'done' })]]) {
      // Only a run that has taken steps describes its nodes.
      const own = notes.filter(({ code }) => code !== 'node-state' || !ending.dryRun);
      const clusters = [clusterPlanOf({ purpose: [{ ...goal, hosts: ['node4'] }], steps, refusals, notes: own })];
      // The choices of a failed restart take the place of its note.
      const isCovered = mode === 'restart' && ending.failures !== undefined && !ending.cancelled;
      const shown = own.filter(({ code }) => code !== 'maintenance-pending' || !isCovered);
      expectInBoth(reportOf(planOf({ mode, observed: true, clusters }), ending), [
        ...[...refusals, ...shown].map(({ message }) => message),
        ...(ending.failures ?? []).map(({ cause }) => cause),
      ]);
    }
  });

  test('the remedy of a second cluster that has no steps', () => {
    const note = { code: 'restart-pending', message: 'Roll out', hosts: [], remedy } as const;
    const clusters = [clusterPlanOf(), clusterPlanOf({ cluster: clusterOf({ name: 'other' }), notes: [note] })];
    expectInBoth(reportOf(planOf({ mode: 'apply', observed: true, clusters }), ending), [note.message]);
  });
});
