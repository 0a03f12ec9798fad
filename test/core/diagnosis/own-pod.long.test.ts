import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { OnGitHub } from '../../docs/on-github.js';
import { adopted, MACS } from '../../docs/samples/samples.js';
import { plainTextOf } from '../../helpers/check-text.js';

test('a job in a pod of the cluster is warned, and its advice moves it out', { timeout: 120_000 }, async () => {
  const on = await OnGitHub.of(await adopted(MACS));
  const { session } = on;
  const readJob = () => parse(readFileSync(session.pathOf('.github/workflows/fleet-role.yml'), 'utf8')).jobs.hosts;
  await session.run('init --yes --runs-on arc-runners');
  session.commit();
  expect(readJob()['runs-on']).toBe('arc-runners');

  const advice = /fleet-role (init --network tailscale)/;
  const runs = [
    [{ mode: 'status' }, 'success'],
    [{ mode: 'dry-run' }, 'success'],
    [{ mode: 'restart', host: 'mini2', 'dry-run': true }, 'failure'],
  ] as const;
  let text = '';
  for (const [form, conclusion] of runs) {
    const { check } = await on.manual(form, { podOn: 'mini2' });
    text = plainTextOf(check);
    expect(check.conclusion).toBe(conclusion);
    expect(text.match(/runs in a pod .*on mini2/g)).toHaveLength(1);
    expect(text).toMatch(advice);
  }
  expect((await on.manual({ mode: 'status' })).check.summary).not.toContain('runs-on-node');
  expect((await on.manual({ mode: 'apply' }, { podOn: 'mini2' })).check.summary).not.toContain('runs-on-node');

  const steps = await session.run(advice.exec(text)?.[1] ?? '');
  expect(readJob()).toMatchObject({ 'runs-on': 'ubuntu-latest', steps: [{ with: { tags: 'tag:ci' } }, {}] });
  expect(steps).toContain('TS_OAUTH_SECRET');
});
