import { expect, test } from 'vitest';
import type { Logger } from '#core/messages/logger.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import type { RunReport } from '#core/report/run-report.js';
import { buildTerminalReport } from '#core/report/terminal-report.js';
import { toFailure } from '#engine/commands/execution/failures.js';
import { Progress } from '#engine/commands/progress/progress.js';
import { phaseView } from '#workstation/terminal/live-progress.js';
import type { Scenario } from '../../model/apply.js';
import { runOnModel } from '../../model/support.js';

const MOVE = ['SS', 'SS', 'SA', 'AS'];

function reportOf(plan: ClusterPlan, more: object = {}) {
  const whole = { mode: 'apply', observed: true, clusters: [plan], problems: [] };
  const defaults = { failures: [], cancelled: false, explanation: null, movedBase: null, outside: [], waitsFor: null };
  return { plan: whole, isFinished: true, dryRun: false, ...defaults, ...more } as unknown as RunReport;
}

const render = (report: RunReport, precedesRun = false) =>
  toTerminal(buildTerminalReport(report, { host: null, checkAndMarkShown: () => false, precedesRun }), {
    columns: 80,
    colours: false,
  });

/** What a pipe gets for a move on the model: the plan, the phases and the ending. */
async function move(scenario: Scenario = {}, signal = new AbortController().signal, change = MOVE) {
  const lines: string[] = [];
  const view = phaseView({ info: (line: string) => lines.push(line) } as unknown as Logger, {} as NodeJS.WriteStream);
  const begin = (report: RunReport) => lines.push(...render({ ...report, dryRun: true }, true).split('\n'));
  const progress = new Progress({ ...view, begin }, { stepTimeout: 600 });
  const { plan, failures } = await runOnModel(change, {
    ...scenario,
    options: { signal, progress: (current, change) => progress.update(() => reportOf(current()), { change }) },
  });
  const ending = render(
    reportOf(plan, { failures: failures.map((each) => toFailure(each, '')), cancelled: signal.aborted }),
  );
  return { lines: [...lines, ...ending.split('\n')], ending };
}

test('a whole move takes at most 70 lines, and ends with its result', async () => {
  const { lines } = await move();
  expect(lines.length, lines.join('\n')).toBeLessThanOrEqual(70);
  expect(lines.filter((line) => /\bpass\b|Set the role file/.test(line))).toEqual([]);
  expect(lines.at(-1)).toBe('Applied: Promote n4 to server and demote n3 to agent.');
});

test('a cancelled move names the node that it left stopped, and ends with its choices', async () => {
  const controller = new AbortController();
  const inject: Scenario['inject'] = ({ action, host }) =>
    void (action === 'stop-service' && host === 'n3' && controller.abort());
  const { ending } = await move({ inject }, controller.signal);
  expect(ending).toMatch(
    /Cancelled after \d+ of \d+ steps\.\nOn n3, k3s is stopped and the node is cordoned\.\n- To continue, run:\n {4}fleet-role apply\n- .*revert its commit\.$/,
  );
  expect(ending).not.toContain('promote');
});

test('a failed move gives the cause, and says that its rollback has repaired the node', async () => {
  const { ending } = await move({
    inject: (step) => (step.action === 'start-service' && step.role === 'server' ? 'fail' : undefined),
  });
  expect(ending).toMatch(
    /injected failure\.\n\nThe promotion failed on n4, which is back in service\.\n.*\n.*healthy\. No other node was changed\.\n- To retry/,
  );
});

test('a plan names the new join URL', async () => {
  const { lines } = await move({}, undefined, ['SA', 'SS', 'SS', 'AS']);
  expect(lines.join(' ')).toMatch(/Join URLs change on n\d.* to https:\/\/n\d/);
});
