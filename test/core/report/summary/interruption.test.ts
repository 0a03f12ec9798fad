import { marked } from 'marked';
import { expect, test } from 'vitest';
import { checkRunOutput } from '#adapters/github/publish.js';
import type { Note } from '#core/operations/refusal.js';
import type { Goal } from '#core/plan/outline/goals.js';
import type { ClusterHealth, ClusterPlan } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { buildLogEnding } from '#core/report/log-ending.js';
import type { Failure, RunReport } from '#core/report/run-report.js';
import { buildTerminalReport } from '#core/report/terminal-report.js';
import { adviseRetry, toFailure } from '#engine/commands/execution/failures.js';
import { clusterOf, clusterPlanOf, planOf, reportOf, stepOf } from '../builders.js';

const WIDE = { columns: 200, colours: false };
const HEALTH: ClusterHealth = { isApiUp: true, servers: 3, healthy: 3, unknown: [] };
const RETRY = adviseRetry('it again');
const CHOICES = ['To retry, fix that and run it.', 'To give this release up, revert its commit.'] as const;
const WAIT = stepOf(1, 'n2', { action: 'await-ready', role: 'server', state: 'failed' });
const REASON = 'The API server on n2 is not ready. If the log shows a damaged datastore, rejoin n2.';
const LOST_LOCK = toFailure({ kind: 'lock-lost', reason: 'Another run has taken the lock.' }, RETRY);

const failureOf = (step: PlannedStep, reason = REASON): Failure => toFailure({ kind: 'step', step, reason }, RETRY);
const logNote = (line: string, isLikeliest = true): Note => ({
  code: 'k3s-log',
  message: `k3s on n2 logged: ${line}`,
  hosts: ['n2'],
  brief: isLikeliest ? `k3s on n2 logged: ${line}` : null,
});

function failedRun(plan: Partial<ClusterPlan>, failures = [failureOf(WAIT)], earlier: ClusterPlan[] = []): RunReport {
  const clusters = [...earlier, clusterPlanOf({ steps: [WAIT], health: HEALTH, ...plan })];
  return reportOf(planOf({ mode: 'apply', observed: true, clusters }), { failures });
}

function onTerminal(report: RunReport): string {
  return toTerminal(buildTerminalReport(report, { host: null, checkAndMarkShown: () => false }), WIDE);
}

const summaryOf = (report: RunReport): string[] => onTerminal(report).split('\n\n').at(-1)?.split('\n') ?? [];

test.each([
  ['v1.35.5', 'The upgrade to v1.35.6 failed on n2, which is back on v1.35.5.'],
  [null, 'The upgrade to v1.35.6 failed on n2.'],
])('an upgrade that has restored %s has one shape everywhere', (restored, headline) => {
  const report = failedRun({
    failedUpgrade: { kind: 'upgrade', host: 'n2', release: 'v1.35.6', restored, choices: CHOICES },
    steps: [
      stepOf(1, 'n1', { action: 'snapshot', state: 'done' }),
      WAIT,
      stepOf(3, 'n1', { action: 'end-maintenance', state: 'done', isRollback: true }),
    ],
    notes: [
      logNote('waiting for etcd', false),
      logNote('no space left on device'),
      { code: 'maintenance-pending', message: 'Continue it.', hosts: ['n2'], remedy: { actions: [] } },
    ],
  });
  const lines = [
    headline,
    'k3s on n2 logged: no space left on device',
    'The control plane works: 3 of 3 servers are healthy. No other node was changed.',
  ];
  const list = CHOICES.map((choice) => `- ${choice}`);
  const { title, summary } = checkRunOutput(report, null);
  const [text = '', choices, ...details] = summary.replaceAll('`', '').split('\n\n');
  expect([title, text.split('  \n'), choices]).toEqual([headline, lines.slice(1), list.join('\n')]);
  expect(marked(summary, { async: false })).toMatch(/^<p>[^\n]*<\/p>\n<ul>\n<li>To retry/);
  expect(details.join()).toMatch(/The step "Wait for .*" failed: .*k3s-log.*waiting for etcd/s);
  expect(details.join()).not.toMatch(/no space left|Continue it|rejoin n2/);
  expect(summaryOf(report)).toEqual([...lines, ...list]);
  expect(toTerminal(buildLogEnding(report), WIDE)).toMatch(/The API server on n2 is not ready/);
  expect(toTerminal(buildLogEnding(report), WIDE).split('\n').slice(-5)).toEqual([...lines, ...list]);
});

test.each<[Partial<Goal>[], Partial<PlannedStep>, string]>([
  [[{ kind: 'adopt', hosts: [] }], {}, 'The adoption failed on n2.'],
  [[{ kind: 'recover', hosts: ['n1'] }], {}, 'The recovery failed on n2.'],
  [[{ kind: 'promote', hosts: ['n4'] }], { action: 'snapshot' }, 'The promotion of n4 failed on n2.'],
  [
    [
      { kind: 'demote', hosts: ['n2'] },
      { kind: 'roll-out', hosts: ['n2'] },
    ],
    { isRollout: true },
    'The rollout failed on n2.',
  ],
  [[{ kind: 'update-guards', hosts: ['n2'] }], {}, 'The apply failed on n2.'],
])('the goals %j and the step %j give the title "%s"', (purpose, fields, title) => {
  const step = { ...WAIT, ...fields } as PlannedStep;
  const report = failedRun({ purpose: purpose as Goal[], steps: [step] }, [failureOf(step)]);
  expect(checkRunOutput(report, null).title).toBe(title);
});

test.each<[Partial<ClusterHealth> | undefined, string]>([
  [{ healthy: 2 }, 'The control plane works: 2 of 3 servers are healthy.'],
  [
    { healthy: 2, unknown: ['n3'] },
    'The control plane works: 2 of 3 servers are healthy, and the state of n3 is unknown.',
  ],
  [{ healthy: 0 }, 'The control plane may not work: 0 of 3 servers are healthy.'],
  [{ isApiUp: false }, 'The Kubernetes API is down.'],
  [{ isApiUp: false, unknown: ['n3'] }, 'The Kubernetes API did not answer, and the state of n3 is unknown.'],
  [undefined, 'The state of the cluster is unknown.'],
])('the health %j reads "%s"', (health, line) => {
  const [, reason, state] = summaryOf(failedRun({ health: health && { ...HEALTH, ...health } }));
  expect([reason, state]).toEqual([REASON, `${line} No other node was changed.`]);
});

test('servers that may hold different data are not said to work', () => {
  const diverged = toFailure({ kind: 'diverged', reason: 'The servers disagree.' }, 'Restore a snapshot.');
  expect(summaryOf(failedRun({}, [diverged])).slice(2)).toEqual([
    'The state of the cluster is unknown. No node was changed.',
    '- Restore a snapshot.',
  ]);
});

test.each([
  ['to-come', 'The promotion of n4 failed.', 'The run changed n4. On n1, only files were changed.'],
  ['done', 'The apply failed after its last step.', 'The run changed n4. On n1, only files were changed.'],
] as const)('a failure outside a step, whose last step is %s, reads "%s"', (state, headline, changes) => {
  const steps = [
    stepOf(1, 'n1', { state: 'done' }),
    stepOf(2, 'n4', { action: 'drain', state: 'done' }),
    stepOf(3, 'n4', { action: 'uncordon', state }),
  ];
  const report = failedRun({ purpose: [{ kind: 'promote', hosts: ['n4'] }], steps }, [LOST_LOCK]);
  expect(summaryOf(report).slice(0, 3)).toEqual([headline, LOST_LOCK.cause, expect.stringContaining(changes)]);
});

test('the summary is that of the cluster that failed, and counts the changes to an earlier one', () => {
  const staging = clusterPlanOf({
    cluster: clusterOf({ name: 'staging' }),
    purpose: [{ kind: 'promote', hosts: ['s4'] }],
    steps: [stepOf(1, 's4', { action: 'start-service', role: 'server', state: 'done' })],
  });
  const failure = { ...failureOf(WAIT), cluster: clusterOf().name };
  const { title, summary } = checkRunOutput(
    failedRun({ purpose: [{ kind: 'demote', hosts: ['n2'] }] }, [failure], [staging]),
    null,
  );
  expect(title + summary).toMatch(
    /^The demotion failed on n2.*also changed s4.*Finished: Promote s4.*Unfinished: Demote n2/s,
  );
});

test('a line of the log is escaped', () => {
  const report = failedRun({ notes: [logNote('<img src=x> [a](http://b)\n- Run this \x1b[2J')] });
  expect(marked(checkRunOutput(report, null).summary, { async: false })).not.toMatch(/<img|<a |<li>Run this/);
  expect(onTerminal(report)).not.toMatch(/^- Run this/m);
  expect(onTerminal(report)).not.toContain('\x1b');
});
