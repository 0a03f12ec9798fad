import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { createCheckRunReader } from '#adapters/github/check-run.js';
import { connectGitHub } from '#adapters/github/client.js';
import { findReview } from '#adapters/github/reviewed-plan.js';
import * as waitModule from '#adapters/os/wait.js';
import { GitHubServer } from '../../helpers/github-server.js';
import { RecordingLogger } from '../../helpers/recording-logger.js';

// Which pull request counts as the review of a commit. test/compatibility/contract/apply-inputs.test.ts covers the plan
// that it recorded.

const [MERGE, HEAD, OTHER, PUSHED] = ['a', 'b', 'c', 'd'].map((digit) => digit.repeat(40));
const DIRECT = /is not the merge of a pull request/;
const FOUND = /^Pull request 7 has no recorded plan/;

describe.each([
  ['github.com', false],
  ['GitHub Enterprise Server', true],
])('on %s', (_, isEnterprise) => {
  async function setUp(throttle = false) {
    const server = await GitHubServer.start({ isEnterprise });
    onTestFinished(() => server.close());
    server.pulls.push({ number: 7, base: 'main', head: HEAD, mergeCommit: MERGE });
    const logger = new RecordingLogger();
    const github = connectGitHub('full-token', { baseUrl: server.url, throttle, logger });
    const query = { owner: 'octo', repo: 'fleet', branch: 'main', inventory: 'hosts', appId: null };
    const find = (...commits: string[]) =>
      findReview(github, { ...query, commits }, createCheckRunReader(github, query));
    return { server, find, reasonFor: async (commit: string) => (await find(commit)).reason };
  }

  test('the merged pull request is found among others that contain the commit', async () => {
    const { server, reasonFor } = await setUp();
    server.pulls.unshift(
      { number: 8, base: 'main', head: MERGE, mergeCommit: null },
      { number: 9, base: 'main', head: MERGE, mergeCommit: OTHER },
    );
    expect(await reasonFor(MERGE)).toMatch(FOUND);
  });

  test.each([
    ['a merge commit', 'Merge', [MERGE], Infinity, 0, FOUND],
    ['a push after a merge', 'Merge', [PUSHED], Infinity, 0, DIRECT],
    ['a push before a squash', 'Squash', [PUSHED, MERGE], Infinity, 0, DIRECT],
    ['a push before a rebase', HEAD, [PUSHED, OTHER, MERGE], Infinity, 0, DIRECT],
    ['an earlier commit of a rebase', HEAD, [OTHER, MERGE], 13, 60, FOUND],
    ['one that is never listed', HEAD, [OTHER, MERGE], Infinity, 180, /did not confirm .* pull request 7/],
  ])('with a late index, %s is told apart', async (_, messageHeadline, commits, indexLag, seconds, reason) => {
    const { server, find } = await setUp();
    server.indexLag = indexLag;
    const authorship = { [MERGE]: { messageHeadline } };
    Object.assign(server.pulls[0], { commits: [OTHER, MERGE], ownCommits: ['first', HEAD], authorship });
    // More pull requests than fit on a page were opened later, but merged earlier.
    for (let number = 8; number < 120; number++)
      server.pulls.unshift({ number, base: 'main', head: 'h', mergeCommit: 'm' });
    let waited = 0;
    const sleep = vi.spyOn(waitModule, 'realSleep').mockReturnValue(async (milliseconds) => {
      waited += milliseconds / 1000;
    });
    onTestFinished(() => sleep.mockRestore());
    const review = await find(...commits);
    expect(review.reason).toMatch(reason);
    expect([review.isDirectPush ?? false, waited]).toEqual([reason === DIRECT, seconds]);
  });

  test('a commit of a merged pull request is not its merge', async () => {
    const { reasonFor } = await setUp();
    expect(await reasonFor(HEAD)).toBe('bbbbbbbbbbbb is not the merge of a pull request into main.');
  });

  test.each([
    ['pull-requests', 'pull-requests: read'],
    ['contents', 'contents: read'],
    ['checks', 'checks: write'],
  ])('a token without %s is told to add it', async (permission, advice) => {
    const { server, reasonFor } = await setUp();
    server.withheld.add(permission);
    expect(await reasonFor(MERGE)).toContain(
      `GitHub denied access (Resource not accessible by integration). Add "permissions: ${advice}"`,
    );
  });

  test('a GraphQL rate limit that ends soon is waited for', async () => {
    const { server, reasonFor } = await setUp(true);
    server.limitGraphql(0);
    expect(await reasonFor(MERGE)).toMatch(FOUND);
  });

  test('a GraphQL rate limit that lasts is reported', async () => {
    const { server, reasonFor } = await setUp(true);
    server.limitGraphql(3000);
    expect(await reasonFor(MERGE)).toContain("GitHub's rate limit was exceeded");
  });
});
