import { createHash } from 'node:crypto';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { connectGitHub } from '#adapters/github/client.js';
import { type DriftIssueOptions, reviewDriftIssues, syncDriftIssue } from '#adapters/github/drift-issue.js';
import { GitHubServer, type Issue } from '../../helpers/github-server.js';
import { RecordingLogger } from '../../helpers/recording-logger.js';

const RUN = 'https://github.com/acme/fleet/actions/runs/1/attempts/1';
const ALL = { source: 'a1', groups: [] };

let server: GitHubServer;
let logger: RecordingLogger;
beforeAll(async () => {
  server = await GitHubServer.start();
});
afterAll(() => server.close());
beforeEach(() => {
  server.reset();
  logger = new RecordingLogger();
});
afterEach(() => expect(server.violations).toEqual([]));

const drift = {
  title: 'Drifted: 2 differences',
  body: '**Drifted**\n\nnode3 runs an agent.',
  severity: 'error',
  servers: [],
} as const;

function sync(more: Partial<DriftIssueOptions> = {}, token = 'full-token'): Promise<void> {
  const github = connectGitHub(token, { baseUrl: server.url, throttle: false });
  const fleet = 'acme/fleet inventory.yml';
  return syncDriftIssue({
    github,
    logger,
    owner: 'acme',
    repo: 'fleet',
    fleet,
    scope: ALL,
    runUrl: RUN,
    drift,
    ...more,
  });
}

const issues = () => server.issues;

describe('the drift issue', () => {
  test('is opened once, kept up to date, and closed with a comment when the drift is resolved', async () => {
    await sync();
    expect(issues()).toMatchObject([{ title: drift.title, state: 'open', labels: ['fleet-role-drift'] }]);
    expect(issues()[0]?.body).toContain(`\n**Drifted**\n\nnode3 runs an agent.\n\n[Workflow run](${RUN}).`);

    await sync({ drift: { ...drift, title: 'Drifted: 3 differences', body: 'node4 too.' } });
    expect(issues()).toMatchObject([{ title: 'Drifted: 3 differences', body: expect.stringContaining('node4 too.') }]);

    await sync({ drift: null });
    expect(issues()).toMatchObject([{ state: 'closed', comments: [expect.stringContaining('The drift is resolved')] }]);

    await sync({ drift: null });
    await sync();
    expect(issues().map(({ state }) => state)).toEqual(['closed', 'open']);
    expect(logger.lines).toEqual([]);
  });

  test('reports an inconclusive check, but never in place of known drift', async () => {
    const inconclusive = (body: string) =>
      sync({ drift: { ...drift, title: 'It could not check', body, severity: 'unknown' } });
    await inconclusive('node1 is unreachable.');
    await inconclusive('node2 is unreachable.');
    expect(issues()).toMatchObject([
      { title: expect.stringContaining('could not'), body: expect.stringMatching(/node2/) },
    ]);
    await sync();
    await inconclusive('node1 is unreachable.');
    expect(issues()).toMatchObject([{ state: 'open', title: drift.title, body: expect.stringContaining(drift.body) }]);
  });

  test('gets one comment each time that the state becomes worse', async () => {
    const nights = [
      ['pending', [], 0],
      ['error', ['n3'], 1],
      ['degraded', ['n3'], 2],
      ['degraded', ['n3'], 2],
      ['degraded', ['n3', 'a --> b'], 3],
      ['degraded', ['a --> b'], 3],
      ['unknown', [], 4],
      ['unknown', [], 4],
      ['degraded', ['a --> b'], 4],
      ['outage', [], 5],
      ['error', [], 5],
    ] as const;
    for (const [night, [severity, servers, comments]] of nights.entries()) {
      await sync({ drift: { ...drift, body: `Night ${night}`, severity, servers } });
      expect(
        issues().map((issue) => issue.comments.length),
        `night ${night}`,
      ).toEqual([comments]);
    }
    // The issue's title changes with each report, so a comment has the one of its own night.
    expect(issues()[0].comments.at(-1)).toContain(`**${drift.title}**\n\nNight 9`);
  });

  test.each([
    ['Correct the drift on node3.', 0],
    ['fleet-role could not check for drift', 1],
  ])("continues an earlier release's issue %j", async (title, comments) => {
    await sync();
    Object.assign(issues()[0] as Issue, {
      title,
      body: '<!-- fleet-role drift of acme%2Ffleet%20inventory.yml -->\nOld',
    });
    await sync();
    expect(issues().map((issue) => [issue.title, issue.comments.length])).toEqual([[drift.title, comments]]);
  });

  test('leaves a warning if issues are disabled and the job passes', async () => {
    server.fail('POST', 410, 'Issues has been disabled in this repository.');
    await sync({ drift: { ...drift, severity: 'pending' } });
    expect(logger.lines).toEqual([expect.stringContaining('Enable them'), `warning: ${drift.title}`]);
  });

  test('is matched by both fleet and label', async () => {
    await sync();
    await sync({ fleet: 'acme/fleet --> other.yml' });
    const [ours] = issues();
    server.issues.push({ ...(ours as Issue), number: 3, labels: ['bug'] });
    await sync({ drift: null });
    expect(issues().map(({ state }) => state)).toEqual(['closed', 'open', 'open']);
  });

  test('is skipped with a notice if the token lacks permission', async () => {
    await sync({}, 'read-token');
    expect(issues()).toEqual([]);
    expect(logger.lines).toEqual([expect.stringMatching(/^notice: .*permissions: issues: write/)]);
  });
});

describe('a run that may have repaired the drift', () => {
  function review(
    check: Parameters<typeof reviewDriftIssues>[1],
    more: Partial<DriftIssueOptions> = {},
  ): Promise<void> {
    const github = connectGitHub('full-token', { baseUrl: server.url, throttle: false });
    const target = { owner: 'acme', repo: 'fleet', fleet: 'acme/fleet inventory.yml', scope: ALL, runUrl: RUN };
    return reviewDriftIssues({ github, logger, ...target, ...more }, check);
  }
  const only = (...groups: readonly string[]) => ({ scope: { ...ALL, groups } });

  test('checks nothing unless an issue of its fleet is open', async () => {
    const check = vi.fn(async () => null);
    await review(check);
    await sync({ fleet: 'other.yml', scope: { source: 'b2', groups: [] } });
    await review(check);
    expect(check).not.toHaveBeenCalled();
  });

  test('leaves an issue to the job that opened it under another check name', async () => {
    await sync({ fleet: 'nightly', ...only('a') });
    const check = vi.fn(async () => ({ ...drift, title: 'One difference' }));
    await review(check);
    expect(check).toHaveBeenCalledExactlyOnceWith(['a']);
    await sync({ fleet: 'nightly', drift: null, ...only('a') });
    expect(issues()).toMatchObject([{ title: 'One difference', state: 'closed' }]);
  });

  test('closes an issue only if it covers all its clusters', async () => {
    await sync(only('a', 'b'));
    await review(async () => null, only('a'));
    await sync({ drift: null, ...only('b') });
    expect(issues()).toMatchObject([{ state: 'open' }]);
    await review(async () => null, only('b', 'a'));
    expect(issues()).toMatchObject([{ state: 'closed' }]);
  });

  test.each([
    '<!-- fleet-role drift of acme%2Ffleet%20inventory.yml -->\n<!-- fleet-role state severity=error&unchecked=false -->',
    `<!-- fleet-role drift ${createHash('sha256').update('first').digest('hex').slice(0, 16)} -->`,
  ])("closes an earlier release's issue %j", async (head) => {
    await sync();
    Object.assign(issues()[0] as Issue, { body: `${head}\nOld` });
    await review(async () => null, { legacyKey: 'first' });
    expect(issues()).toMatchObject([{ state: 'closed' }]);
  });

  test('only logs a check that fails', async () => {
    await sync();
    await review(() => Promise.reject(new Error('The fetch failed.')));
    expect(issues()).toMatchObject([{ state: 'open', comments: [] }]);
    expect(logger.lines).toEqual([expect.stringMatching(/^notice: The drift issue stays open.* The fetch failed/)]);
  });
});
