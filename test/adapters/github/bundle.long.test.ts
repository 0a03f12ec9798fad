import { describe, type TestContext, test, vi } from 'vitest';
import { runAction } from '../../helpers/action.js';
import { mergeGroupEvent, pullRequestEvent, pushEvent } from '../../helpers/events.js';
import { expectAgreement, inventory, KNOWN_HOSTS, planOf, UnreachableFleet } from '../../helpers/unreachable-fleet.js';

// Runs dist/ against git and API servers that fail. Each test has its own servers, so that the waits overlap.

vi.setConfig({ testTimeout: 120_000 });

const SECONDARY_LIMIT = 'You have exceeded a secondary rate limit.';

const hosts = (servers: string, agents: string) => ({
  'hosts.ini': `[server] ${servers} [agent] ${agents} [all:vars] fleet_role_enabled=true `.replaceAll(' ', '\n'),
});

/** The branch `two` is refused only if it is compared with its base, which has three servers. */
async function setUp({ onTestFinished }: TestContext) {
  const fleet = await UnreachableFleet.create();
  onTestFinished(() => fleet.close());
  const base = await fleet.repository.commit(hosts('a b c', 'd'));
  const head = await fleet.repository.commit(hosts('a b', 'c d'), { branch: 'two', from: base });
  return { fleet, base, head, pullRequest: pullRequestEvent({ headSha: head, baseSha: base }) };
}

describe.concurrent('the bundle', () => {
  test('still refuses a pull request after a 502 on the history fetch', async (context) => {
    const { fleet, base, pullRequest } = await setUp(context);
    fleet.git.onNext(/info/, 'serve');
    fleet.git.onNext(/info/, { status: 502 });
    const result = await fleet.run(pullRequest);
    expectAgreement(fleet.github, result, 'failure');
    context.expect({ result: result.outputs.result, base: planOf(result).base }).toEqual({ result: 'refused', base });
    context.expect(result.log).toMatch(/502\. Retrying/);
  });

  test.for(['pull_request', 'merge_group'])('fails on %s if the base cannot be fetched', async (name, context) => {
    const { fleet, base, head, pullRequest } = await setUp(context);
    fleet.git.onNext(/info/, 'serve');
    fleet.git.onNext(/info/, { status: 403 });
    const result = await fleet.run(name === 'merge_group' ? mergeGroupEvent(head, base) : pullRequest);
    expectAgreement(fleet.github, result, 'failure');
    context.expect(result.outputs['failure-reason']).toMatch(/^Cannot fetch from octo\/fleet: .*403/);
  });

  test('stops a hanging fetch when it is cancelled', async (context) => {
    const { fleet, pullRequest } = await setUp(context);
    fleet.git.onNext(/info/, 'hang');
    const killWhen = (): boolean => fleet.git.requests.length > 0;
    const result = await fleet.run(pullRequest, { killWhen, signal: 'SIGINT', post: false });
    context.expect(result.outputs['failure-reason']).toBe('The run was cancelled while fetching from octo/fleet.');
    context.expect(result.log).not.toMatch(/too slow/i);
  });

  test('waits for a secondary rate limit and sends the report again', async (context) => {
    const { fleet, pullRequest } = await setUp(context);
    fleet.github.fail('POST', 403, SECONDARY_LIMIT, 1, { 'retry-after': '1' });
    const { log } = await fleet.run(pullRequest);
    context.expect(log).not.toContain('permissions');
    context.expect(fleet.github.checkRuns).toMatchObject([{ status: 'completed' }]);
  });

  test('respects Retry-After until it is cancelled', async (context) => {
    const { fleet, pullRequest } = await setUp(context);
    fleet.github.fail('POST', 429, 'Too Many Requests', 1, { 'retry-after': '99' });
    const killWhen = (log: string): boolean => /Waiting 9\d s/.test(log);
    const { outputs } = await fleet.run(pullRequest, { killWhen, signal: 'SIGINT', post: false });
    context
      .expect({
        result: outputs.result,
        requests: fleet.github.requests.filter(({ method }) => method === 'POST').length,
      })
      .toEqual({ result: 'refused', requests: 1 });
  });

  test('keeps the conclusion of an apply whose final update exceeds the quota', async (context) => {
    const { fleet } = await setUp(context);
    const after = await fleet.repository.commit({ 'inventory.yml': inventory(['node1']) }, { from: null });
    const headers = { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': `${Math.floor(Date.now() / 1000) + 3600}` };
    fleet.github.fail('PATCH', 403, 'API rate limit exceeded', 1, headers);
    const result = await fleet.run(pushEvent({ before: null, after }), { inputs: KNOWN_HOSTS, post: true });
    expectAgreement(fleet.github, result, 'success');
    context.expect(result.log).toMatch(/Cannot update the check run.*rate limit was exceeded/);
  });

  test('runs no command in the post step of a job that was cancelled at its start', async (context) => {
    const { fleet, pullRequest } = await setUp(context);
    await fleet.run(pullRequest, { killWhen: () => true, signal: 'SIGINT' });
    context.expect([...fleet.git.requests, ...fleet.github.requests]).toEqual([]);
  });

  test('applies the branch input of another repository, on GitHub and outside it', async (context) => {
    const { fleet, base } = await setUp(context);
    const other = await fleet.git.createRepository('octo/hosts');
    await other.git('tag', 'prod', await other.commit({ 'inventory.yml': inventory(['node1']) }));
    const head = await other.commit({ 'inventory.yml': inventory(['node2']) }, { branch: 'prod' });
    const inputs = { ...KNOWN_HOSTS, mode: 'apply', branch: 'prod', 'check-run': 'false' };
    const push = pushEvent({ before: null, after: base, ref: 'refs/heads/prod' });
    const onGitHub = await fleet.run(push, { inputs: { ...inputs, repository: 'octo/hosts' } });
    const outside = await runAction({ inputs: { ...inputs, repository: other.dir } });
    context
      .expect({ onGitHub: planOf(onGitHub).head, outside: planOf(outside).head })
      .toEqual({ onGitHub: head, outside: head });
  });

  test('shortens the summary output of a large plan, but not the plan', async (context) => {
    const { fleet, base } = await setUp(context);
    const agents = Array.from({ length: 400 }, (_, index) => `${'agent-'.repeat(9)}${index}`);
    const head = await fleet.repository.commit(hosts('a b c', `d ${agents.join(' ')}`));
    const result = await fleet.run(mergeGroupEvent(head, base));
    context.expect(result.summary.length).toBeGreaterThan(100_000);
    context.expect(result.outputs.summary?.length).toBeLessThan(100_000);
    context.expect(planOf(result).clusters[0]?.steps.length).toBeGreaterThanOrEqual(agents.length);
    context.expect(result.log).toContain('limit of 1 MB for job outputs');
  });
});
