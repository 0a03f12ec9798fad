import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { forgedIn, HOSTILE, hiddenIn } from './core/report/hostile.js';
import type { ActionResult } from './helpers/action.js';
import { tryCommand } from './helpers/command.js';
import { pullRequestEvent, pushEvent, scheduleEvent } from './helpers/events.js';
import { temporaryFolder } from './helpers/temporary.js';
import { expectAgreement, inventory, KNOWN_HOSTS, planOf, UnreachableFleet } from './helpers/unreachable-fleet.js';

// Runs dist/ as a runner would, against a stand-in for the GitHub API. Every host refuses connections.
// These tests cover the wiring. Unit tests cover the details.

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

const THREE = ['node1', 'node2', 'node3'];

let fleet: UnreachableFleet;
const sha = { base: '', change: '', main: '' };

beforeAll(async () => {
  fleet = await UnreachableFleet.create();
  const { repository } = fleet;
  sha.base = await repository.commit({ 'inventory.yml': inventory(THREE) });
  const changed = inventory([...THREE, 'node4']).replace('node2: {', 'node2: { github_runner_cluster_node_role: boss,');
  sha.change = await repository.commit({ 'inventory.yml': changed }, { branch: 'change', from: sha.base });
  sha.main = await repository.commit({ 'README.md': 'later\n' });
});
afterAll(() => fleet.close());
beforeEach(() => fleet.github.reset());

const pullRequest = (more: object = {}) => pullRequestEvent({ headSha: sha.change, baseSha: sha.main, ...more });
const push = () => pushEvent({ before: sha.base, after: sha.main });
const noticesOf = ({ annotations }: ActionResult): string =>
  annotations.flatMap(({ level, message }) => (level === 'notice' ? [message] : [])).join('\n');

test('a pull request is planned at its head, and the check run matches the job', async () => {
  const result = await fleet.run(pullRequest());
  expectAgreement(fleet.github, result, 'failure');
  expect(planOf(result)).toMatchObject({ mode: 'plan', base: sha.base, head: sha.change, observed: false });
  expect(fleet.github.checkRuns).toMatchObject([
    {
      name: 'fleet-role plan',
      headSha: sha.change,
      detailsUrl: `${fleet.git.url}/octo/fleet/actions/runs/4711/attempts/1`,
      annotations: [{ path: 'inventory.yml', start_line: 5, title: 'unknown-role' }],
    },
  ]);
  expect(result.outputs).toMatchObject({
    result: 'refused',
    'check-run-url': `https://github.com/octo/fleet/runs/${fleet.github.checkRuns[0]?.id}`,
  });
  expect(result.summary.trimEnd()).toBe(result.outputs.summary?.trimEnd());
});

test('a pull request from a fork contacts no hosts and is reported without a check run', async () => {
  const inputs = { observe: 'true', ...KNOWN_HOSTS };
  const result = await fleet.run(pullRequest({ headRepository: 'stranger/fleet' }), { token: 'read-token', inputs });
  expect(planOf(result)).toMatchObject({ base: sha.base, head: sha.change, observed: false });
  expect(fleet.github.checkRuns).toEqual([]);
  expect(noticesOf(result)).toContain('permissions: checks: write');
  expect(result.annotations).toContainEqual(
    expect.objectContaining({ file: 'inventory.yml', line: 5, level: 'error' }),
  );
  expect(result.summary).toContain('node2 is "boss"');
});

test('a push to the fleet branch is applied with a check run in progress', async () => {
  const result = await fleet.run(push(), { inputs: KNOWN_HOSTS });
  expectAgreement(fleet.github, result, 'success');
  expect(planOf(result)).toMatchObject({ mode: 'apply', base: sha.base, head: sha.main });
  const [check] = fleet.github.checkRuns;
  expect(check).toMatchObject({ name: 'fleet-role apply', headSha: sha.main, status: 'completed' });
  expect(check?.history[0]).toMatchObject({ status: 'in_progress' });
});

test('a scheduled run reports unreachable hosts in the drift issue', async () => {
  const head = await fleet.repository.commit(
    { 'inventory.yml': inventory(THREE, true) },
    { branch: 'on', from: sha.base },
  );
  const result = await fleet.run(scheduleEvent(head), { inputs: { ...KNOWN_HOSTS, 'drift-issue': 'true' } });
  expectAgreement(fleet.github, result, 'failure');
  expect(result.log).toMatch(/node1.*Connection refused/s);
  expect(fleet.github.issues).toMatchObject([
    {
      title: expect.stringMatching(/^fleet-role could not check for drift: .*node1/),
      body: expect.stringContaining('Connection refused'),
    },
  ]);
});

test('another repository is read at its default branch and reported without annotations', async () => {
  const other = await fleet.git.createRepository('octo/hosts');
  const head = await other.commit({ 'inventory.yml': inventory(THREE).replace('node3', 'Node_3') });
  const inputs = { repository: 'octo/hosts', mode: 'plan', inventory: 'inventory.yml' };
  const result = await fleet.run(push(), { inputs });
  expectAgreement(fleet.github, result, 'failure');
  expect(planOf(result)).toMatchObject({ head, base: null });
  // The name includes the inventory because each inventory may have its own job.
  const name = 'fleet-role plan inventory.yml';
  expect(fleet.github.checkRuns).toMatchObject([
    { name, headSha: sha.main, repository: 'octo/fleet', annotations: [] },
  ]);
});

describe('a failed run', () => {
  test('reports an invalid input without a stack trace', async () => {
    const result = await fleet.run(push(), { inputs: { mode: 'destroy' } });
    expect(result.exitCode).toBe(1);
    expect(result.outputs).toMatchObject({
      result: 'failed',
      plan: '',
      'failure-reason': expect.stringMatching(/mode/),
    });
    expect(result.log).not.toMatch(/^\s+at .*:\d+:\d+/m);
  });

  test('names the missing permission if the token cannot read the repository', async () => {
    const result = await fleet.run(pullRequest(), { token: 'no-such-token' });
    expect({ exitCode: result.exitCode, result: result.outputs.result }).toEqual({ exitCode: 1, result: 'failed' });
    expect(result.outputs['failure-reason']).toMatch(/contents: read/);
  });

  test('leaves no check run open if it is killed', async () => {
    const { git, github } = fleet;
    git.requests.length = 0;
    const result = await fleet.run(push(), { inputs: KNOWN_HOSTS, killWhen: () => git.requests.length > 0 });
    expect(result.exitCode).toBeNull();
    expect(github.checkRuns).toMatchObject([{ status: 'completed', conclusion: 'cancelled' }]);
  });
});

test('inventory text cannot inject content into the check run, summary, outputs, annotations or log', async () => {
  const texts = HOSTILE.filter((text) => text !== '' && !/[\ud800-\udfff](?![\udc00-\udfff])/.test(text));
  const hosts = texts.map((text, at) => {
    const shown = text.slice(0, 400);
    const vars = {
      github_runner_cluster_node_role: shown,
      github_runner_cluster_dir: `/${shown}`,
      ansible_host: shown,
    };
    return [at % 2 === 0 ? shown : `node${at}`, vars];
  });
  const inventory = JSON.stringify({ github_runner_cluster: { hosts: Object.fromEntries(hosts) } });
  // Ansible treats these characters as line breaks, so they are accepted only as escape sequences.
  const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const tree = { 'inventory.yml': inventory.replace(/[\u0085\u2028\u2029]/g, escaped) };
  const head = await fleet.repository.commit(tree, { branch: 'hostile', from: sha.base });
  const withoutOwnLinks = (markdown: string): string =>
    markdown.replaceAll(`](${fleet.git.url}/octo/fleet/blob/${head}/inventory.yml#L1)`, '');
  // Without the checks: write permission, annotations are written to the log.
  for (const token of ['full-token', 'read-token']) {
    const result = await fleet.run(pullRequest({ headSha: head }), { token });
    expect(planOf(result).clusters[0]?.problems.length).toBeGreaterThan(5);
    expect(forgedIn(withoutOwnLinks(result.summary))).toEqual([]);
    expect(hiddenIn(result.outputs['failure-reason'] ?? '')).toEqual([]);
    const withoutOwnGroup = result.log.replace('::group::Full report\n', '').replace('::endgroup::\n', '');
    for (const [, command] of withoutOwnGroup.matchAll(/^\s*::([^\s:]*)|##\[/gm)) {
      expect(['add-mask', 'debug', 'notice', 'warning', 'error']).toContain(command);
    }
    expect(result.annotations.map(({ message }) => message)).not.toContain('forged');
  }
  const [check, ...others] = fleet.github.checkRuns;
  expect(others).toEqual([]);
  expect([...forgedIn(withoutOwnLinks(check?.summary ?? '')), ...hiddenIn(check?.title ?? '')]).toEqual([]);
});

test('the CLI reads INPUT_* variables, lets options override them and writes GITHUB_OUTPUT', async () => {
  const folder = await temporaryFolder('cli');
  onTestFinished(() => rm(folder, { recursive: true }));
  const output = join(folder, 'output');
  await writeFile(output, '');
  const env = {
    GITHUB_EVENT_NAME: '',
    GITHUB_STEP_SUMMARY: '',
    GITHUB_OUTPUT: output,
    INPUT_REPOSITORY: fleet.repository.dir,
    INPUT_REF: sha.change,
  };
  const bundle = fileURLToPath(new URL('../dist/index.js', import.meta.url));
  expect(await tryCommand(process.execPath, [bundle, 'plan', '--ref', sha.base], { env })).toMatchObject({ code: 0 });
  expect(await readFile(output, 'utf8')).toContain(`"head":"${sha.base}"`);
});
