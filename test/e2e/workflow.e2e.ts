import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { WORKFLOW_PATH } from '#workstation/init/workflow/render-workflow.js';
import { type ActOptions, runAct } from '../helpers/act.js';
import {
  type ActionEvent,
  mergeGroupEvent,
  plainEvent,
  pullRequestEvent,
  pushEvent,
  scheduleEvent,
} from '../helpers/events.js';
import { readmeWorkflows } from '../helpers/readme-workflows.js';
import { Sshd } from '../helpers/sshd.js';
import { TestUser } from '../helpers/test-user.js';
import { UnreachableFleet } from '../helpers/unreachable-fleet.js';
import { Workstation } from '../helpers/workstation.js';
import { draftFor } from '../workstation/init/workflow/draft-for.js';

// act runs the workflows of init and the README unchanged. git, the GitHub API and sshd listen on loopback.
// The SSH account rejects every command: a logged command proves that the key and the host keys reached the action.

const ACTION = 'OWNER/fleet-role@SHA';
const REJECTION = 'this account runs no commands';
const NODES = [1, 2, 3, 4];

let fleet: UnreachableFleet;
let user: TestUser;
let sshd: Sshd;
let generated: Workstation;
let documented: Workstation;
const commits = { base: '', move: '' };

function inventory(servers: readonly number[]): string {
  const hostVars = (node: number) => ({
    ansible_host: `127.0.0.${node}`,
    github_runner_cluster_node_address: `node${node}.invalid`,
  });
  const group = (nodes: readonly number[]) => ({
    hosts: Object.fromEntries(nodes.map((node) => [`node${node}`, hostVars(node)])),
  });
  const vars = { github_runner_cluster_role_controller: true, ansible_port: sshd.port, ansible_user: user.name };
  const children = { server: group(servers), agent: group(NODES.filter((node) => !servers.includes(node))) };
  return JSON.stringify({ k3s_cluster: { vars, children } }, null, 2);
}

beforeAll(async () => {
  user = await TestUser.create();
  await user.enter(`echo '${REJECTION}' >&2; exit 1\n`);
  sshd = await Sshd.start({ users: [user], addresses: NODES.map((node) => `127.0.0.${node}`) });
  fleet = await UnreachableFleet.create();
  commits.base = await fleet.repository.commit({ 'inventory.yml': inventory([1, 2, 3]) });
  commits.move = await fleet.repository.commit({ 'inventory.yml': inventory([1, 3, 4]) });
  generated = await Workstation.create();
  await generated.commit({ 'inventory.yml': inventory([1, 2, 3]) });
  expect(await generated.run(['init', '--yes', '--action', ACTION])).toMatchObject({ code: 0 });
  documented = await Workstation.create();
  await documented.commit({ '.github/workflows/fleet-role.yml': readmeWorkflows()[0] });
  for (const clone of [generated, documented]) await clone.git('remote', 'add', 'origin', fleet.repository.dir);
});

afterAll(async () => {
  await Promise.all([fleet?.close(), sshd?.close(), generated?.close(), documented?.close()]);
  await user?.remove();
});

beforeEach(async () => {
  fleet.github.reset();
  await fleet.repository.setBranch('main', commits.move);
  await sshd.forget();
});

function act(event: ActionEvent, options: Partial<ActOptions> = {}) {
  const { privateKey, knownHosts, addresses, port } = sshd;
  const sshServers = addresses.map((host) => ({ host, port }));
  return runAct(event, {
    checkout: generated.repository,
    action: ACTION,
    origin: fleet,
    sshServers,
    privateKey,
    knownHosts,
    ...options,
  });
}

async function openPullRequest(headRepository: string): Promise<ActionEvent> {
  await fleet.repository.setBranch('move', commits.move);
  await fleet.repository.setBranch('main', commits.base);
  return pullRequestEvent({ headSha: commits.move, baseSha: commits.base, headRepository });
}

test('a pull request gets a check run with the plan, and no host is contacted', async () => {
  const { code, log } = await act(await openPullRequest('octo/fleet'));
  expect(code, log).toBe(0);
  const title = expect.stringMatching(/node4.*server.*node2.*agent/);
  expect(fleet.github.checkRuns).toMatchObject([
    { name: 'fleet-role plan inventory.yml', headSha: commits.move, conclusion: 'success', title },
  ]);
  expect(log).toMatch(/Success - Post /);
  expect(await sshd.connections()).toEqual([]);
});

test('a pull request from a fork is planned with a read-only token', async () => {
  const { code, log } = await act(await openPullRequest('fork/fleet'), { token: 'read-token' });
  expect(code, log).toBe(0);
  expect(log).toContain('result=planned');
  expect(fleet.github.checkRuns).toEqual([]);
  expect(await sshd.connections()).toEqual([]);
});

test('a merge queue entry is planned, and no host is contacted', async () => {
  const { code, log } = await act(mergeGroupEvent(commits.move, commits.base));
  expect(code, log).toBe(0);
  const title = expect.stringMatching(/node4.*server.*node2.*agent/);
  expect(fleet.github.checkRuns).toMatchObject([
    { name: 'fleet-role plan inventory.yml', headSha: commits.move, title },
  ]);
  expect(await sshd.connections()).toEqual([]);
});

test("the README's workflow applies a push, rejoins on a dispatch, and plans a pull request offline", async () => {
  const checkout = documented.repository;
  await act(pushEvent({ before: commits.base, after: commits.move }), { checkout });
  await act(plainEvent('workflow_dispatch', commits.move), { checkout, inputs: { host: 'node3' } });
  await sshd.forget();
  await act(await openPullRequest('octo/fleet'), { checkout });
  expect(fleet.github.checkRuns).toMatchObject([
    { name: 'fleet-role apply', summary: expect.stringContaining(REJECTION) },
    { name: 'fleet-role rejoin', summary: expect.stringContaining(REJECTION) },
    { name: 'fleet-role plan', conclusion: 'success' },
  ]);
  expect(await sshd.connections()).toEqual([]);
});

const dispatch = (): ActionEvent => plainEvent('workflow_dispatch', commits.move);
const PREVIEW = { 'dry-run': 'true', 'ignore-preflight': 'api-outage' };

test.each<[string, string, () => ActionEvent, Partial<ActOptions>]>([
  ['a push to main', 'apply', () => pushEvent({ before: commits.base, after: commits.move }), {}],
  ['a plain dispatch', 'status', dispatch, {}],
  ['a dispatch', 'dry run', dispatch, { inputs: { mode: 'dry-run' } }],
  ['a dispatch', 'apply', dispatch, { inputs: { mode: 'apply', rollout: 'true' } }],
  ['a dispatch with a host', 'rejoin', dispatch, { inputs: { mode: 'rejoin', host: 'node3' } }],
  ['a restart with the box dry-run', 'dry run', dispatch, { inputs: { mode: 'restart', ...PREVIEW } }],
  ['the schedule', 'drift', () => scheduleEvent(commits.move), {}],
])('%s runs %s, logs in with the secret and reports the error of the host', async (_, mode, event, options) => {
  const { code, log } = await act(event(), options);
  expect(code, log).toBe(1);
  const summary = expect.stringContaining(REJECTION);
  expect(fleet.github.checkRuns, log).toMatchObject([
    { name: expect.stringContaining(`fleet-role ${mode}`), headSha: commits.move, conclusion: 'failure', summary },
  ]);
  expect(await sshd.commands('127.0.0.3')).not.toEqual([]);
});

test("a protected branch's workflow, as init writes it for an Enterprise Server, plans and applies", async () => {
  const owner = await Workstation.create();
  onTestFinished(() => owner.close());
  await owner.commit({ [WORKFLOW_PATH]: await draftFor({ rules: ['update'] }, { server: 'github.example.org' }) });
  await owner.git('remote', 'add', 'origin', fleet.repository.dir);
  const options = { checkout: owner.repository };
  await act(pushEvent({ before: commits.base, after: commits.move }), options);
  await act(await openPullRequest('octo/fleet'), options);
  expect(fleet.github.checkRuns).toMatchObject([
    { name: 'fleet-role apply inventory.yml', summary: expect.stringContaining(REJECTION) },
    { name: 'fleet-role plan inventory.yml', conclusion: 'success' },
  ]);
});

test('a dispatch of purge-keys logs in only if confirm names the cluster', async () => {
  const purge = (confirm: string) => act(dispatch(), { inputs: { mode: 'purge-keys', host: 'node2', confirm } });
  await purge('another');
  expect(await sshd.connections()).toEqual([]);
  await purge('k3s_cluster');
  expect(await sshd.commands('127.0.0.2')).not.toEqual([]);
  expect(fleet.github.checkRuns).toMatchObject([
    { title: expect.stringContaining('"another"') },
    { name: 'fleet-role purge-keys inventory.yml', summary: expect.stringContaining('unhealthy-cluster') },
  ]);
});
