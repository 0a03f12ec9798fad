import { describe, expect, onTestFinished, test } from 'vitest';
import { connectGitHub } from '../../src/github/client.js';
import { findReview } from '../../src/github/reviewed-plan.js';
import { GitHubServer } from '../helpers/github-server.js';
import { RecordingLogger } from '../helpers/recording-logger.js';

// Which pull request counts as the review of a commit. contract/apply-inputs.test.ts covers the plan that it recorded.

const [MERGE, HEAD, OTHER] = ['a', 'b', 'c'].map((digit) => digit.repeat(40));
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
    return {
      server,
      reasonFor: async (commit: string) => (await findReview(github, { ...query, commits: [commit] })).reason,
    };
  }

  test('the merged pull request is found among others that contain the commit', async () => {
    const { server, reasonFor } = await setUp();
    server.pulls.unshift(
      { number: 8, base: 'main', head: MERGE, mergeCommit: null },
      { number: 9, base: 'main', head: MERGE, mergeCommit: OTHER },
    );
    expect(await reasonFor(MERGE)).toMatch(FOUND);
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
