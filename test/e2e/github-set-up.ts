// The fixture of the set-up that init does on a terminal, with the real gh and sshd, but without a cluster. Importing it
// gives each test three hosts, a clone and GitHub. A run of the access test passes if ssh logs in with what GitHub has.

import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect } from 'vitest';
import { command, tryCommand } from '../helpers/command.js';
import { ACTION, GitHubAccount, TOKEN } from '../helpers/github-account.js';
import { Sshd } from '../helpers/sshd.js';
import { TestUser } from '../helpers/test-user.js';
import { UnreachableFleet } from '../helpers/unreachable-fleet.js';
import { type Reply, unwrapped, Workstation } from '../helpers/workstation.js';

export const hosts: { account: TestUser; sshd: Sshd }[] = [];
export let user: Workstation;
export let origin: UnreachableFleet;
export let github: GitHubAccount;

export const entry = (index: number): string => {
  const { account, sshd } = hosts[index];
  return `n${index + 1} ansible_host=${sshd.addresses[0]} ansible_port=${sshd.port} ansible_user=${account.name} github_runner_cluster_node_address=192.0.2.${index + 1}`;
};
export const inventory = (): string => `[server]\n${entry(0)}\n[agent]\n${entry(1)}\n`;
export const keysFile = (index: number): string => join(hosts[index].account.home, '.ssh/authorized_keys');
export const keysOn = (index: number): Promise<string> => readFile(keysFile(index), 'utf8').catch(() => '');

export async function trustHosts(): Promise<void> {
  const file = await user.write('../.ssh/known_hosts', hosts.map(({ sshd }) => sshd.knownHosts).join(''));
  await command('ssh-keygen', ['-H', '-f', file]);
}

export async function logsIn(
  index: number,
  key = github.secretsOn('main').get('FLEET_SSH_KEY'),
  knownHosts = github.variables.get('FLEET_KNOWN_HOSTS'),
): Promise<boolean> {
  const { account, sshd } = hosts[index];
  const cwd = origin.repository.dir;
  await writeFile(join(cwd, 'key'), `${key}\n`, { mode: 0o600 });
  await writeFile(join(cwd, 'known'), `${knownHosts}\n`);
  const options = `-F none -i key -oIdentitiesOnly=yes -oBatchMode=yes -oUserKnownHostsFile=known -p ${sshd.port}`;
  return (
    (await tryCommand('ssh', [...options.split(' '), `${account.name}@${sshd.addresses[0]}`, 'true'], { cwd })).code ===
    0
  );
}

beforeAll(async () => {
  for (const number of [1, 2, 3]) {
    const account = await TestUser.create({ root: false });
    hosts.push({ account, sshd: await Sshd.start({ users: [account], addresses: [`127.0.0.${number}`] }) });
  }
});
afterAll(async () => {
  for (const { account, sshd } of hosts) await sshd.close().then(() => account.remove());
});
beforeEach(async () => {
  for (const { account, sshd } of hosts) {
    await rm(join(account.home, '.ssh'), { recursive: true, force: true });
    await account.enter('');
    await sshd.resume();
    await sshd.forget();
  }
  [user, origin] = [await Workstation.create(), await UnreachableFleet.create()];
  await user.write('../.ssh/config', hosts.map(({ sshd }) => `IdentityFile ${sshd.privateKeyFile}\n`).join(''));
  await trustHosts();
  await user.commit({ 'hosts.ini': inventory() });
  github = await GitHubAccount.serve(origin, user);
  github.runJob = async ({ name }) => name === 'pull_request' || ((await logsIn(0)) && logsIn(1));
  await user.logInToGitHub(TOKEN);
});
afterEach(async () => {
  github.close();
  await Promise.all([user.close(), origin.close()]);
});

export const YES: Reply = ['Continue?', 'y'];
/** Takes the suggested answer. */
export const ENTER: Reply = ['Continue?', '\r'];
export const OAUTH: readonly Reply[] = [
  ['client ID', 'the-id\r'],
  ['client secret', 'the-secret\r'],
];
export const FIRST = `--no-observe --action ${ACTION}`;
export const PUBLIC = `${FIRST} --network public`;
export const PLANS = `${FIRST} --network terminal`;

export async function init(options: string, replies: readonly Reply[] = [YES], expected = 0): Promise<string> {
  const { code, output } = await user.terminal(`init ${options}`.trim().split(' '), replies);
  expect(code, output).toBe(expected);
  return unwrapped(output);
}

export async function mergeAndPull(): Promise<void> {
  await github.merge();
  await user.git('switch', 'main');
  await user.git('pull');
}

export async function expectNoChange(): Promise<void> {
  expect(github.writes).toEqual([]);
  expect(await hosts[0].sshd.connections()).toEqual([]);
  expect(await user.git('status', '--porcelain', '--branch')).toBe('## main...origin/main');
}
