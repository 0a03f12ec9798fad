import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import { runAct } from '../helpers/act.js';
import { command } from '../helpers/command.js';
import { type ActionEvent, plainEvent, pullRequestEvent, pushEvent } from '../helpers/events.js';
import { UnreachableFleet } from '../helpers/unreachable-fleet.js';
import { ROOT, Workstation } from '../helpers/workstation.js';
import { createFleet, type Fleet } from '../test-fleet/fleet.js';
import { stages } from './scenario.js';

// From an inventory to an adopted cluster: an installed copy, the commands that it prints, and one merge under act.

const ACTION = 'octo/fleet-role@v1';
const HOSTS = 'ansible/inventory.yml';
const stage = stages();

let fleet: Fleet;
let origin: UnreachableFleet;
let user: Workstation;
let init: readonly string[];
let printed: string;

beforeAll(async () => {
  origin = await UnreachableFleet.create();
  user = await Workstation.create();
  fleet = await createFleet({ tool: 'k3s-ansible', servers: 1, agents: 1 });
  await user.install(await user.pack());
  const knownHosts = await user.write('../.ssh/known_hosts', await fleet.knownHosts());
  const config = await user.write(
    '../.ssh/config',
    `IdentityFile ${fleet.privateKeyFile}\nUserKnownHostsFile ${knownHosts}\n`,
  );
  // ssh would look for its configuration in the account's real home directory.
  init = [
    'init',
    '--yes',
    '--observe',
    '--comment',
    '--network',
    'self-hosted',
    '--action',
    ACTION,
    '--ssh-config',
    config,
  ];
  await user.write('../.gitconfig', '[user]\nname = test\nemail = test@example.org\n');
  await user.write('../bin/gh', await readFile(join(ROOT, 'test/cli/init/gh.sh'), 'utf8'), 0o700);
  await user.commit({ [HOSTS]: fleet.inventory() });
  await user.git('remote', 'add', 'origin', origin.repository.dir);
  await user.git('push', '--quiet', 'origin', 'main');
});
afterAll(() => Promise.all([fleet?.close(), origin?.close(), user?.close()]));

const stored = async (name: string) => (await readFile(join(user.home, name), 'utf8')).trim();
const status = async () => JSON.parse((await user.run(['status', '--json'])).stdout).clusters[0];

/** Runs the generated workflow with only the secret and the variable that the printed commands stored. */
async function workflow(event: ActionEvent, inputs: Record<string, string> = {}): Promise<string> {
  const { code, log } = await runAct(event, {
    checkout: user.repository,
    action: ACTION,
    origin,
    sshServers: fleet.cluster.nodes.map(({ address }) => ({ host: address, port: 22 })),
    privateKey: await stored('secret.FLEET_SSH_KEY'),
    knownHosts: await stored('variable.FLEET_KNOWN_HOSTS'),
    inputs,
  });
  expect(code, log).toBe(0);
  return log;
}

stage('init refuses an inventory that contradicts the running cluster', async () => {
  await user.write(HOSTS, fleet.inventory({ 'mini-1': 'agent', 'mini-2': 'server' }));
  expect(await user.run(init)).toMatchObject({ code: 1, stdout: expect.stringContaining('role-differs') });
  await user.write(HOSTS, fleet.inventory());
  expect(await user.git('status', '--porcelain')).toBe('');
});

stage('init confirms the true inventory', async () => {
  const { code, stdout, stderr } = await user.run(init);
  expect(code, stdout + stderr).toBe(0);
  expect(stdout).not.toContain('Warning:');
  printed = stdout.slice(stdout.indexOf('Next steps'));
});

stage('the printed commands open a pull request that plans the adoption', async () => {
  const script = printed
    .split('\n')
    .filter((line) => line.startsWith('  '))
    .join('\n');
  const environment = ['-i', `HOME=${user.home}`, `PATH=${user.home}/bin:${process.env.PATH}`];
  await command('env', [...environment, 'sh', '-ec', script], { cwd: user.repository, timeout: 300_000 });
  expect(await user.git('status', '--porcelain')).toBe('');
  const [baseSha = '', headSha = ''] = (await stored('pull-request')).split('\n');
  await workflow(pullRequestEvent({ baseSha, headSha }));
  expect(origin.github.comments).toMatchObject([{ body: expect.stringContaining('Start managing') }]);
});

stage('a status and a dry run test access before the merge, and nothing is adopted', async () => {
  const [branch, name = '', value = ''] = (await stored('dispatch')).split(/[ =]/);
  const event = plainEvent('workflow_dispatch', await user.git('rev-parse', 'HEAD'), `refs/heads/${branch}`);
  expect(await workflow(event, { [name]: value })).toContain('result=healthy');
  expect(await workflow(event, { mode: 'dry-run' })).toContain('result=planned');
  expect(await status()).toMatchObject({
    lastApplied: { state: 'none' },
    hosts: [{ guards: 'none' }, { guards: 'none' }],
  });
});

stage('one merge adopts the cluster', async () => {
  const [before = '', after = ''] = (await stored('pull-request')).split('\n');
  await origin.repository.setBranch('main', after);
  expect(await workflow(pushEvent({ before, after }))).toContain('result=applied');
  expect(await status()).toMatchObject({
    healthy: true,
    lastApplied: { commit: after },
    hosts: [{ guards: 'active' }, { guards: 'active' }],
  });
});
