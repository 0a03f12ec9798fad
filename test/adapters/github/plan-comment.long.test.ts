import { describe, expect, onTestFinished, test } from 'vitest';
import { connectGitHub } from '#adapters/github/client.js';
import { syncPlanComment } from '#adapters/github/plan-comment.js';
import { pullRequestEvent } from '../../helpers/events.js';
import { GitHubServer } from '../../helpers/github-server.js';
import { RecordingLogger } from '../../helpers/recording-logger.js';
import { UnreachableFleet } from '../../helpers/unreachable-fleet.js';

test.each(['github-actions[bot]', 'deployer[bot]', 'operator'])(
  '%s edits only its own comment in a long thread',
  async (login) => {
    const server = await GitHubServer.start();
    onTestFinished(() => server.close());
    server.login = login;
    const github = connectGitHub('full-token', { baseUrl: server.url, throttle: false });
    const shared = { github, logger: new RecordingLogger(), owner: 'octo', repo: 'fleet', isRelevant: true };
    const sync = (pullRequest: number, key: string, markdown: string) =>
      syncPlanComment({ ...shared, pullRequest, key, markdown });
    await sync(1, 'lab', 'another pull request');
    for (const other of ['visitor', 'other[bot]']) server.addComment(2, other, server.comments[0]?.body ?? '');
    for (let index = 0; index < 250; index++) server.addComment(2, login, 'another action');
    await sync(2, 'prod', 'another inventory');
    const others = structuredClone(server.comments);
    for (const markdown of ['first', 'second', 'second']) await sync(2, 'lab', markdown);
    expect(server.comments).toMatchObject([...others, { pullRequest: 2, body: expect.stringMatching(/second$/) }]);
    expect(server.requests.filter(({ method }) => method === 'PATCH')).toHaveLength(1);
  },
);

describe('the input comment', { timeout: 120_000 }, () => {
  const hosts = (agents: string) => ({
    'hosts.ini': `[server]\na\n[agent]\n${agents}\n[all:vars]\nfleet_role_enabled=true\n`,
  });

  async function setUp() {
    const fleet = await UnreachableFleet.create();
    onTestFinished(() => fleet.close());
    const baseSha = await fleet.repository.commit(hosts('b\nc'));
    const plan = async (files: Record<string, string>, inputs: Record<string, string> = {}, token = 'full-token') => {
      const headSha = await fleet.repository.commit(files, { branch: 'edit', from: baseSha });
      return fleet.run(pullRequestEvent({ headSha, baseSha }), {
        token,
        inputs: { comment: 'true', 'check-run': 'false', ...inputs },
      });
    };
    return { plan, comments: fleet.github.comments, base: `${fleet.git.url}/octo/fleet/blob/${baseSha}` };
  }

  test('posts nothing by default or for an unrelated edit, and warns without permission', async () => {
    const { plan, comments } = await setUp();
    await plan(hosts('b'), { comment: '' });
    await plan({ 'README.md': 'Lab\n' });
    await plan({ 'group_vars/all.yml': 'timezone: UTC\n' });
    const denied = await plan(hosts('b'), {}, 'read-token');
    expect(comments).toEqual([]);
    expect(denied.exitCode).toBe(0);
    expect(denied.log).toMatch(/^::warning::.*pull-requests: write/m);
  });

  test('never leaves an outdated plan', async () => {
    const { plan, comments, base } = await setUp();
    await plan(hosts('b'));
    expect(comments).toMatchObject([{ body: expect.stringContaining(`(${base}/hosts.ini#L5)`) }]);
    await plan(hosts('c'), { 'base-ref': 'missing' });
    expect(comments).toMatchObject([{ body: expect.stringContaining('could not be planned') }]);
    await plan({ 'README.md': 'Lab\n' });
    expect(comments).toMatchObject([{ body: expect.stringContaining('Nothing to do') }]);
  });
});
