import { expect, test } from 'vitest';
import { known } from '#core/state/observed/known.js';
import { NO_WORKLOADS } from '#core/state/pods/workloads.js';
import { adopted, flat } from './five-hosts.js';

// One case of nightly-faults.long.test.ts, on a terminal.

test('a drift check fails with the error of a status, although every host matches the inventory', async () => {
  const session = await adopted();
  const workloads = () => ({ ...NO_WORKLOADS, dns: known('enabled') });
  const screen = flat(await session.run('drift', { workloads, exitCode: 1 }));
  expect(screen).toMatch(/\[dns-down] Cluster DNS is down.* kubectl describe deployment/);
  expect(screen).not.toContain('Nothing to do');
});
