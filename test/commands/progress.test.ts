import { expect, test } from 'vitest';
import { toFailure } from '../../src/commands/apply.js';
import { createProgressLog } from '../../src/commands/progress.js';
import type { Logger } from '../../src/log.js';
import type { RunReport } from '../../src/report/run.js';
import { runOnModel } from '../model/support.js';

test('a failed promotion keeps one total, marks its rollback and names the failed step', async () => {
  const lines: string[] = [];
  const log = createProgressLog({ group: (line: string) => lines.push(line) } as unknown as Logger);
  const { failures } = await runOnModel(['SS', 'SS', 'SA', 'AS'], {
    inject: (step) => (step.action === 'start-service' && step.role === 'server' ? 'fail' : undefined),
    options: { progress: (plan) => log({ plan: { clusters: [plan] }, waitsFor: null } as unknown as RunReport) },
  });
  const prefixes = lines.map((line) => line.replace(/^\d+| .*/g, ''));
  expect([...new Set(prefixes)]).toEqual([expect.stringMatching(/^\/\d+$/), 'Rollback:']);
  expect(lines).toContain('Rollback: Start the k3s agent on n4');
  expect(failures.map((each) => toFailure(each, '').reason)).toEqual(['Start the k3s server on n4: injected failure']);
});
