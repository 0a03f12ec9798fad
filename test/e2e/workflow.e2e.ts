import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { command } from '../helpers/command.js';
import {
  type ActionEvent,
  mergeGroupEvent,
  plainEvent,
  pullRequestEvent,
  pushEvent,
  scheduleEvent,
} from '../helpers/events.js';
import { runLoopbackOnly } from '../helpers/loopback-only.js';
import { readmeWorkflows } from '../helpers/readme-workflows.js';
import { Sshd } from '../helpers/sshd.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { TestUser } from '../helpers/test-user.js';
import { UnreachableFleet } from '../helpers/unreachable-fleet.js';

// act runs the README's workflow unchanged, with action.yml and dist/. git, the GitHub API and sshd listen on loopback.
// The SSH account rejects every command: a logged command proves that the key and the host keys reached the action.

const REJECTION = 'this account runs no commands';
const NODES = [1, 2, 3, 4];

let fleet: UnreachableFleet;
let user: TestUser;
let sshd: Sshd;
let directory: string;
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
  directory = await temporaryFolder('act');
  user = await TestUser.create();
  await user.enter(`echo '${REJECTION}' >&2; exit 1\n`);
  sshd = await Sshd.start({ users: [user], addresses: NODES.map((node) => `127.0.0.${node}`) });
  fleet = await UnreachableFleet.create();
  commits.base = await fleet.repository.commit({
    '.github/workflows/fleet-role.yml': readmeWorkflows()[0],
    'inventory.yml': inventory([1, 2, 3]),
  });
  commits.move = await fleet.repository.commit({ 'inventory.yml': inventory([1, 3, 4]) });
  await command('git', ['clone', '--quiet', fleet.repository.dir, join(directory, 'checkout')]);
  await mkdir(join(directory, 'home'));
  for (const name of ['action.yml', 'dist']) {
    await cp(new URL(`../../${name}`, import.meta.url), join(directory, 'action', name), { recursive: true });
  }
});

afterAll(async () => {
  await Promise.all([fleet?.close(), sshd?.close()]);
  await user?.remove();
  await rm(directory, { recursive: true, force: true });
});

beforeEach(async () => {
  fleet.github.reset();
  await fleet.repository.setBranch('main', commits.move);
  await sshd.forget();
});

interface ActOptions {
  readonly token?: string;
  readonly inputs?: Readonly<Record<string, string>>;
}

async function act(event: ActionEvent, { token = 'full-token', inputs }: ActOptions = {}) {
  const eventFile = join(directory, 'event.json');
  await writeFile(eventFile, JSON.stringify({ ...event.payload, inputs }));
  const environment = [
    `PATH=${dirname(process.execPath)}:${process.env.PATH}`,
    `HOME=${join(directory, 'home')}`,
    `DOCKER_HOST=unix://${join(directory, 'no-docker.sock')}`,
    'ACT_DISABLE_VERSION_CHECK=1',
    `FLEET_SSH_KEY=${sshd.privateKey}`,
  ];
  const flags = [
    `--eventpath=${eventFile}`,
    '--platform=ubuntu-latest=-self-hosted',
    `--local-repository=OWNER/fleet-role@SHA=${join(directory, 'action')}`,
    '--defaultbranch=main',
    '--action-offline-mode',
    '--no-cache-server',
    '--cache-server-addr=127.0.0.1',
    '--artifact-server-addr=127.0.0.1',
    '--container-daemon-socket=-',
    `--env=GITHUB_SERVER_URL=${fleet.git.url}`,
    `--env=GITHUB_API_URL=${fleet.github.url}`,
    `--env=GITHUB_GRAPHQL_URL=${fleet.github.url}`,
    '--env=GITHUB_REPOSITORY=octo/fleet',
    `--env=GITHUB_REF=${event.ref}`,
    `--env=SHA_REF=${event.sha}`,
    `--secret=GITHUB_TOKEN=${token}`,
    '--secret=FLEET_SSH_KEY',
    `--var=FLEET_KNOWN_HOSTS=${sshd.knownHosts}`,
  ];
  const servers = [
    ...[fleet.git, fleet.github].map(({ url }) => ({ host: '127.0.0.1', port: Number(new URL(url).port) })),
    ...sshd.addresses.map((host) => ({ host, port: sshd.port })),
  ];
  const commandLine = ['env', '-i', ...environment, 'act', event.name, ...flags];
  // Whatever its flags say, act opens a socket to a public address to find its own IP address.
  const { code, stdout, stderr } = await runLoopbackOnly(servers, commandLine, {
    cwd: join(directory, 'checkout'),
    timeout: 120_000,
  });
  const log = stdout + stderr;
  expect(fleet.github.violations).toEqual([]);
  for (const line of sshd.privateKey.trim().split('\n').slice(1, -2)) expect(log).not.toContain(line);
  return { code, log };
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
    { name: 'fleet-role plan', headSha: commits.move, conclusion: 'success', title },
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
  expect(fleet.github.checkRuns).toMatchObject([{ name: 'fleet-role plan', headSha: commits.move, title }]);
  expect(await sshd.connections()).toEqual([]);
});

const dispatch = (): ActionEvent => plainEvent('workflow_dispatch', commits.move);

test.each<[string, string, () => ActionEvent, ActOptions]>([
  ['a push to main', 'apply', () => pushEvent({ before: commits.base, after: commits.move }), {}],
  ['a dispatch without a host', 'apply', dispatch, { inputs: { rollout: 'true' } }],
  ['a dispatch with a host', 'rejoin', dispatch, { inputs: { host: 'node3' } }],
  ['the schedule', 'drift', () => scheduleEvent(commits.move), {}],
])('%s runs %s, logs in with the secret and reports the error of the host', async (_, mode, event, options) => {
  const { code, log } = await act(event(), options);
  expect(code, log).toBe(1);
  const summary = expect.stringContaining(REJECTION);
  expect(fleet.github.checkRuns, log).toMatchObject([
    { name: `fleet-role ${mode}`, headSha: commits.move, conclusion: 'failure', summary },
  ]);
  expect(await sshd.commands('127.0.0.3')).not.toEqual([]);
});
