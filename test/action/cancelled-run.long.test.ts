import { expect, test } from 'vitest';
import { OnGitHub } from '../docs/on-github.js';
import { adopted, MACS } from '../docs/samples/samples.js';

test('a cancelled move names the node that it has stopped, and the run that it advises finishes it', async () => {
  const session = await adopted(MACS);
  const on = await OnGitHub.of(session);
  await session.run('move mini3 mini4');
  session.commit();
  const cancelled = await on.push({
    inject: ({ action }) => void (action === 'stop-service' && process.listeners('SIGINT').at(-1)?.('SIGINT')),
  });
  expect(cancelled.check).toMatchObject({ conclusion: 'cancelled', title: 'Cancelled: mini4 is out of service.' });
  expect(cancelled.check.summary).toMatch(/To continue, .*\bapply\b/);
  expect(session.state.nodes.mini4.cordoned).toBe(true);

  const { log } = await on.manual({ mode: 'apply' });
  expect(log.match(/^::group::.*/gm)).toEqual(['::group::Full report']);
  expect(log).toMatch(/\nApplied: Finish promoting mini4 to server and demote mini3 to agent\.$/);
  expect(session.state.nodes.mini4.cordoned).toBe(false);
}, 120_000);
