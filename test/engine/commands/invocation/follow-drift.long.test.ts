import { expect, test, vi } from 'vitest';
import { OnGitHub } from '../../../docs/on-github.js';
import { adopted, MACS } from '../../../docs/samples/samples.js';
import { plainEvent } from '../../../helpers/events.js';
import { loseDatastore, powerOff, stop } from '../../../model/events.js';

vi.setConfig({ testTimeout: 120_000 });

const statesOf = ({ github }: OnGitHub): readonly string[] => github.issues.map(({ state }) => state);

test('the issue follows the repairs, and only the last one closes it', async () => {
  const on = await OnGitHub.of(await adopted(MACS));
  const { session, github } = on;
  session.state = stop(loseDatastore(session.state, 'mini2'), 'mini5');
  const { check } = await on.manual({ mode: 'drift' });
  expect(github.issues).toMatchObject([{ title: expect.stringContaining('mini2 is down') }]);
  expect(github.issues[0]?.body).toContain('The datastore of mini2 is missing');
  expect(check.title + check.summary + github.issues[0]?.body).not.toMatch(/Refused|\): unknown|\(agent\)/);

  expect((await on.manual({ mode: 'rejoin', host: 'mini2' })).check.conclusion).toBe('success');
  expect(github.issues).toMatchObject([{ state: 'open', title: 'Correct the drift on mini5.' }]);

  const interrupt = (): void => void process.listeners('SIGINT').at(-1)?.('SIGINT');
  const cancelled = await on.manual(
    { mode: 'apply' },
    { inject: ({ action }) => void (action === 'await-ready' && interrupt()) },
  );
  expect(cancelled.check.conclusion).toBe('cancelled');
  await on.manual({ mode: 'apply' }, { inputs: { 'cluster-groups': 'github_runner_cluster' } });
  // The hosts have no drift any more, but none of these runs may say so.
  await on.manual({ mode: 'apply', 'dry-run': true });
  await on.manual({ mode: 'drift', 'dry-run': true }, { inputs: { 'check-name': '' } });
  await on.manual({ mode: 'apply' }, { inputs: { 'drift-issue': 'false' } });
  expect(statesOf(on)).toEqual(['open']);

  await on.manual({ mode: 'apply' }, { inputs: { 'check-name': 'deploy' } });
  expect(statesOf(on)).toEqual(['closed']);
});

test('the form opens and closes the issue, but not from another branch', async () => {
  const on = await OnGitHub.of(await adopted(MACS));
  const { session } = on;
  const healthy = session.state;
  session.state = stop(healthy, 'mini5');
  const onBranch = { ...plainEvent('workflow_dispatch', on.sha()), ref: 'refs/heads/other' };
  expect((await on.run(onBranch, { mode: 'drift', 'drift-issue': 'true' })).check.conclusion).toBe('failure');
  await on.manual({ mode: 'drift', 'dry-run': true });
  expect(statesOf(on)).toEqual([]);
  await on.manual({ mode: 'drift' });
  session.state = healthy;
  await on.manual({ mode: 'drift' });
  expect(statesOf(on)).toEqual(['closed']);
});

test('an uncordon and the replacement of a dead server close their issues', async () => {
  const on = await OnGitHub.of(await adopted(MACS));
  const { session } = on;
  await on.manual({ mode: 'drain', host: 'mini5' });
  expect(statesOf(on)).toEqual([]);
  await on.nightly();
  await on.manual({ mode: 'uncordon', host: 'mini5' });
  expect(statesOf(on)).toEqual(['closed']);

  session.state = powerOff(session.state, 'mini2');
  await on.nightly();
  await session.run('move mini2 mini4 --lost');
  session.commit();
  expect((await on.push()).check.conclusion).toBe('success');
  expect(statesOf(on)).toEqual(['closed', 'closed']);
});
