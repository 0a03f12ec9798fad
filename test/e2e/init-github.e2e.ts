import { readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { generateKey } from '#workstation/init/access/workflow-key.js';
import { WORKFLOW_PATH } from '#workstation/init/workflow/render-workflow.js';
import { command } from '../helpers/command.js';
import { plainEvent, pullRequestEvent, pushEvent } from '../helpers/events.js';
import { ACTION } from '../helpers/github-account.js';
import { readmeWorkflows } from '../helpers/readme-workflows.js';
import { KNOWN_HOSTS } from '../helpers/unreachable-fleet.js';
import { type Reply, unwrapped } from '../helpers/workstation.js';
import {
  ENTER,
  entry,
  expectNoChange,
  FIRST,
  github,
  hosts,
  init,
  inventory,
  keysFile,
  keysOn,
  logsIn,
  mergeAndPull,
  OAUTH,
  origin,
  PLANS,
  PUBLIC,
  trustHosts,
  user,
  YES,
} from './github-set-up.js';

// init.e2e.ts runs the workflow itself, and init-protection.e2e.ts has the protected branches.

test('in a fork, one init sets up origin, a second changes nothing, and --remove ends the access', async () => {
  await user.git('remote', 'add', 'upstream', 'https://github.com/project/k3s-ansible.git');
  await user.git('config', 'remote.upstream.gh-resolved', 'base');
  await user.write('notes.txt', 'staged\n');
  await user.git('add', 'notes.txt');
  const trace = join(origin.repository.dir, 'trace');
  user.launcher = ['strace', '-fy', '--seccomp-bpf', '-v', '-s9999', '-etrace=execve,/^p?write', '-o', trace];
  const replies = [['sudo password', 'for-sudo\r'], YES, ...OAUTH];
  const output = await init(`${FIRST} --network tailscale -K`, replies);
  user.launcher = [];
  expect(output).toMatch(/"grants".*Merge https:\/\/github.com\/octo\/fleet\/pull\/1 .*adopts/);
  expect(output).not.toMatch(/the-secret|for-sudo|PRIVATE/);
  expect(Object.fromEntries(github.secrets)).toMatchObject({
    TS_OAUTH_CLIENT_ID: 'the-id',
    TS_OAUTH_SECRET: 'the-secret',
    FLEET_BECOME_PASSWORD: 'for-sudo',
  });
  const line = `restrict ${github.variables.get('FLEET_SSH_PUBLIC_KEY')} fleet-role:octo/fleet`;
  expect(await keysOn(0)).toBe(`${line}\n`);
  expect(output).toContain(line);
  expect(await user.git('status', '--porcelain')).toBe('A  notes.txt');

  // Of all that any process wrote, or got as an argument or a variable, only gh's input has the private key.
  const [key, knownHosts] = [github.secrets.get('FLEET_SSH_KEY'), github.variables.get('FLEET_KNOWN_HOSTS')];
  const calls = (await readFile(trace, 'utf8')).split('\n').filter((call) => call.includes(key.split('\n')[4]));
  expect(calls).toEqual([expect.stringMatching(/ write\(\d+<(?:socket|pipe|UNIX)/)]);

  const before = [github.writes, (await stat(keysFile(0))).ino];
  expect(await init('')).toContain('Merge https://github.com/octo/fleet/pull/1');
  expect([github.writes, (await stat(keysFile(0))).ino]).toEqual(before);

  await user.write('.github/workflows/deploy.yml', `id: \${{ secrets.TS_OAUTH_CLIENT_ID }}\n`);
  await init('--remove --dry-run', []);
  await init('--remove', [['Continue?', '\r']], 1);
  expect(await logsIn(0)).toBe(true);
  await hosts[1].sshd.pause();
  expect(await init('--remove', [YES], 1)).toMatch(/Revoked the key on n1 .*n2: .*unfinished/);
  await hosts[1].sshd.resume();
  expect(await init('--remove')).toMatch(/Kept TS_OAUTH_CLIENT_ID.*OAuth client/);
  expect([await logsIn(0, key, knownHosts), await logsIn(1, key, knownHosts)]).toEqual([false, false]);
  expect([...github.secrets.keys(), ...github.variables.keys(), github.pulls[0].state]).toEqual([
    'TS_OAUTH_CLIENT_ID',
    'closed',
  ]);
});

test('after Ctrl-C at each step, init continues, and replaces only a key whose secret it had not stored', async () => {
  const interrupt = async (reached: Promise<unknown>, replies: readonly Reply[] = []): Promise<void> => {
    const words = `init ${FIRST} --network tailscale`.split(' ');
    const { code, output } = await user.terminal(words, [YES, ...replies, ['', () => reached.then(() => '\x03')]]);
    expect(code === 130 || output.includes('Cancelled'), output).toBe(true);
    expect(output).not.toMatch(/failed|Merge http/);
  };
  const request = (pattern: RegExp) =>
    new Promise((resolve) => {
      github.onRequest = (line) => pattern.test(line) && new Promise(() => resolve(line));
    });
  const marker = join(hosts[1].account.home, 'reached');
  const hang = `touch ${marker}; sleep 20; exit 1\n`;
  const hanging = async () => expect.poll(() => rm(marker).then(() => true), { timeout: 60_000 }).toBe(true);

  await hosts[1].account.enter(hang);
  await interrupt(hanging());
  await hosts[1].account.enter('');
  await interrupt(request(/POST.*variables/));
  await interrupt(request(/POST.*variables/));
  await interrupt(request(/PUT.*SSH_KEY/));
  expect(await init('', [YES, OAUTH[0], ['client secret', '\x03']], 1)).toContain('To continue, run this again');
  await interrupt(request(/PUT.*OAUTH_SECRET/), [OAUTH[1]]);
  for (const hook of ['pre-commit', 'pre-push']) {
    const file = await user.write(`.git/hooks/${hook}`, `#!/bin/sh\n${hang}`, 0o700);
    await interrupt(hanging());
    await rm(file);
  }
  for (const step of [/POST.*pulls/, /GET.*runs/, /dispatches/]) await interrupt(request(step));
  expect(await init('')).toContain('The access test passed');
  expect(github.writes).toEqual([
    'POST actions/variables',
    'POST actions/variables',
    'PATCH actions/variables/FLEET_SSH_PUBLIC_KEY',
    'PUT actions/secrets/FLEET_SSH_KEY',
    'PUT actions/secrets/TS_OAUTH_CLIENT_ID',
    'PUT actions/secrets/TS_OAUTH_SECRET',
    'POST pulls',
    'POST actions/workflows/fleet-role.yml/dispatches',
  ]);
  expect((await keysOn(0)) + (await keysOn(1))).toMatch(/^(.*\n)\1$/);
  expect(await user.git('rev-list', '--count', 'main..HEAD')).toBe('1');
});

test('init continues after a sleeping host, an untrusted host key, a failed plan and a failed test', async () => {
  const { runJob } = github;
  github.runJob = async () => false;
  await hosts[1].sshd.pause();
  expect(await init(PUBLIC, [YES], 1)).toContain('unfinished on n2');
  await hosts[1].sshd.changeHostKey();
  expect(await init('', [YES], 1)).toContain('The host key has changed');
  expect([github.variables.get('FLEET_KNOWN_HOSTS'), await keysOn(1)]).toEqual([hosts[0].sshd.knownHosts.trim(), '']);

  await trustHosts();
  await user.git('switch', 'main');
  expect(await init(PUBLIC, [], 1)).toMatch(/pull\/1 is open already.*git switch fleet-role-init/);
  await user.git('switch', 'fleet-role-init');
  expect(await init('', [YES], 1)).toMatch(/allow access.*The plan failed: https/);
  github.runJob = async (event, inputs) => {
    const wrongKey = {
      'ssh-private-key': hosts[2].sshd.privateKey,
      'ssh-known-hosts': github.variables.get('FLEET_KNOWN_HOSTS'),
    };
    return (
      event.name === 'pull_request' || (await origin.run(event, { inputs: { ...inputs, ...wrongKey } })).exitCode === 0
    );
  };
  const failed = await init('', [YES], 1);
  expect(failed).toMatch(/n1 and n2 rejected the key.*The access test failed: https/);
  expect(failed).not.toMatch(/Merge|\*\*|\]\(|gh secret/);
  github.runJob = runJob;
  expect(await init('')).toContain('Merge https://github.com/octo/fleet/pull/1');
  expect(github.writes.filter((write) => write.includes('secrets'))).toHaveLength(1);
});

test('after the merge, init serves a new and a reinstalled host, and proposes no edit of the user', async () => {
  await init(PUBLIC);
  await github.merge();
  await user.git('switch', 'main');
  expect(await init(PUBLIC, [], 1)).toContain('git pull');
  await user.git('pull');
  await user.write('hosts.ini', `${inventory()}${entry(2)}\n`);
  await hosts[1].sshd.changeHostKey();
  await trustHosts();
  await command('install', ['-D', '-m644', '/dev/null', keysFile(2)]);
  expect(await init('')).toMatch(/Authorised the key on n3 .*The access test passed on main.*not covered/);
  expect(await init('--comment', [], 1)).toContain('uncommitted edits of hosts.ini');
  expect(await logsIn(2)).toBe(true);
  expect(await stat(keysFile(2))).toMatchObject({ uid: 0, mode: 0o100644 });
  expect(`${github.variables.get('FLEET_KNOWN_HOSTS')}\n`).toBe(hosts.map(({ sshd }) => sshd.knownHosts).join(''));
  expect([github.pulls.length, await user.git('status', '--porcelain')]).toEqual([1, 'M hosts.ini']);

  await user.write('hosts.ini', inventory());
  expect(await init('--remove --yes', [])).toContain(`may still have that line: [127.0.0.3]:${hosts[2].sshd.port}`);
  await init('');
  expect([await logsIn(0), await logsIn(2, undefined, hosts[2].sshd.knownHosts)]).toEqual([true, false]);
});

test("a secret of the user's is neither replaced without consent nor removed, and their workflow is not run", async () => {
  await user.commit({ [WORKFLOW_PATH]: readmeWorkflows()[0] });
  github.secrets.set('FLEET_SSH_KEY', 'by hand');
  const keep: Reply = ['Replace your', '\r'];
  const output = await init(PUBLIC, [keep, ['Replace the secret', '\r'], YES]);
  expect(output).toMatch(/push 1 earlier commit.*init has not run it/);
  expect(await init('--remove', [YES], 1)).toContain('init did not create the key');
  github.variables.set('FLEET_SSH_PUBLIC_KEY', 'command="true" ssh-ed25519 AAAA');
  await hosts[1].sshd.pause();
  expect(await init(PUBLIC, [keep, ['Replace the secret', 'y'], YES], 1)).toContain('not replaced');
  await hosts[1].sshd.resume();
  expect([github.secrets.get('FLEET_SSH_KEY'), await keysOn(0)]).toEqual(['by hand', '']);
  await init(PUBLIC, [keep, ['Replace the secret', 'y'], YES]);
  expect(await logsIn(0)).toBe(true);
  expect(github.writes.join()).not.toContain('dispatches');
});

test("init uses the organisation's secrets, and replaces the key once the job has an environment", async () => {
  github.organizationSecrets.set('TS_OAUTH_CLIENT_ID', 'a').set('TS_OAUTH_SECRET', 'b');
  await init(`${FIRST} --network tailscale`);
  await mergeAndPull();
  const oldKey = github.secrets.get('FLEET_SSH_KEY');
  const workflow = await readFile(join(user.repository, WORKFLOW_PATH), 'utf8');
  const { secrets } = github.protection.addEnvironment('fleet');
  await user.write(
    WORKFLOW_PATH,
    workflow.replace('  hosts:\n', '$&    environment: { name: fleet, deployment: false }\n'),
  );
  expect(await init('', [['Replace your', 'n'], ['Replace the repo', 'y'], YES])).toContain('pull/2');
  const newKey = secrets.get('FLEET_SSH_KEY');
  expect([github.secrets.size, await logsIn(0, oldKey), await logsIn(0, newKey)]).toEqual([0, false, true]);
});

test('a new key replaces the one from before a renaming, also on a host that sleeps through that', async () => {
  await init(PUBLIC);
  const oldKey = github.secrets.get('FLEET_SSH_KEY');
  const foreign = `restrict ${generateKey().publicKey} fleet-role:octo/other\n`;
  github.formerNames.push('octo/earlier');
  for (const index of [0, 1])
    await writeFile(keysFile(index), foreign + (await keysOn(index)).replace('octo/fleet', 'octo/earlier'));
  github.secrets.delete('FLEET_SSH_KEY');
  await hosts[1].sshd.pause();
  expect(await init('', [YES], 1)).toMatch(/n2 may still accept the earlier key.*unfinished on n2/);
  await hosts[1].sshd.resume();
  expect([await logsIn(0, oldKey), await logsIn(1, oldKey)]).toEqual([false, true]);
  expect(await init('', [['Replace both', 'y'], YES])).toMatch(/key on n2 is not the one.*access test passed/);
  const line = `restrict ${github.variables.get('FLEET_SSH_PUBLIC_KEY')} fleet-role:octo/fleet\n`;
  expect([await keysOn(0), await keysOn(1)]).toEqual([foreign + line, foreign + line]);
});

test("no line of the user's is published unseen, and no secret at all", async () => {
  const published = () => origin.repository.git('log', '--all', '--patch');
  await user.commit({ 'group_vars/all.yml': 'k3s_token: changeme\n', '.gitignore': 'group_vars/server.yml\n' });
  await user.git('push', '--quiet');
  await user.write('group_vars/all.yml', 'k3s_token: only-on-this-laptop\ntimezone: UTC\n');
  for (const options of [PLANS, `${PLANS} --dry-run`])
    expect(await init(options, [], 1)).toMatch(/^(?!.*laptop).*Do not commit k3s_token in group_vars\/all.yml/);

  await user.write('group_vars/server.yml', 'k3s_token: only-on-this-laptop\n');
  await user.write('group_vars/all.yml', 'k3s_token: changeme\ntimezone: UTC\n');
  expect(await init(`${PLANS} --dry-run`, [])).toContain('+timezone: UTC');
  expect(await init(PLANS, [ENTER], 1)).toMatch(/\+timezone: UTC.*Nothing was changed/);
  const hook = await user.write('.git/hooks/pre-commit', '#!/bin/sh\necho later >notes; git add notes\n', 0o700);
  expect(await init(PLANS, [YES], 1)).toContain('notes has changed since you agreed');
  expect(await published()).not.toMatch(/timezone|later/);
  await rm(hook);
  expect(await init(PLANS)).toMatch(/\+timezone: UTC.*\+later.*Merge https/);
  expect(await published()).toMatch(/^(?!.*laptop).*timezone/s);
});

test("the pull request goes into GitHub's default branch, and init pushes neither to that nor to the fleet branch", async () => {
  await user.git('push', '--quiet', 'origin', 'main:master', 'main:production');
  await user.git('remote', 'set-head', 'origin', 'master');
  const tips = () => origin.repository.git('rev-parse', 'main', 'production');
  const before = await tips();
  expect(await init(`${PLANS} --branch production --dry-run`, [])).toContain('from fleet-role-init into production');

  // Without GitHub, init goes by the clone's record.
  await user.git('remote', 'set-head', 'origin', 'master');
  await init(`${PUBLIC} --yes`, []);
  expect(await init('', [ENTER], 1)).toContain('The workflow applies master, but the default branch is main');
  await origin.repository.git('branch', '--delete', '--force', 'master');
  expect(await init('', [], 1)).toMatch(/has no branch master.*add --branch main/);
  expect(await init('--branch main', [ENTER])).toContain('from fleet-role-init into main');
  expect([await tips(), github.pulls.map(({ base }) => base.ref)]).toEqual([before, ['main']]);
});

test('repeating init finishes the set-up in a new fork, after a run that could not start, and with a strict hook', async () => {
  await user.write('.git/hooks/commit-msg', `#!/bin/sh\ngrep -qE '^[a-z]+(\\(.+\\))?: [a-z]' "$1"\n`, 0o700);
  github.areWorkflowsEnabled = false;
  const waits = new Promise((resolve) => {
    github.onRequest = (line) => /GET.*runs/.test(line) && resolve(line);
  });
  const url = `git+https://github.com/${ACTION.replace('@', '.git#')}`;
  const replies: readonly Reply[] = [['Which copy', `${url}\r`], ENTER, ['', () => waits.then(() => '\x03')]];
  await user.terminal(['init', '--no-observe', '--network', 'public'], replies);
  expect([github.pulls.length, github.runs]).toEqual([1, []]);

  Object.assign(github, { areWorkflowsEnabled: true, canStartRuns: false });
  expect(await init('', [ENTER], 1)).toContain('The plan failed');
  Object.assign(github, { canStartRuns: true, dispatchesFromBranches: false, failsOnce: /GET.*runs/ });
  expect(await init('', [ENTER])).toMatch(/The plan passed.*cannot run the access test until.*Merge https\S+pull\/1 /);
  await mergeAndPull();
  expect(await init('', [ENTER])).toContain('The access test passed on main');
  expect(await readFile(join(user.repository, WORKFLOW_PATH), 'utf8')).toContain(`uses: ${ACTION}\n`);
});

test('a jump host gets the key too, and forwards the connection of the Action', async () => {
  const { account, sshd } = hosts[2];
  await user.commit({ 'group_vars/all.yml': `ansible_ssh_common_args: -J ${account.name}@127.0.0.3:${sshd.port}\n` });
  await init(PUBLIC);
  await hosts[0].sshd.forget();
  await Promise.all([0, 1].map((index) => hosts[index].account.enter('exit 1\n')));
  const inputs = {
    mode: 'status',
    'ssh-private-key': github.secrets.get('FLEET_SSH_KEY'),
    'ssh-known-hosts': github.variables.get('FLEET_KNOWN_HOSTS'),
  };
  await origin.run(plainEvent('workflow_dispatch', (await github.merge()).after), { inputs });
  expect(await hosts[0].sshd.commands()).not.toEqual([]);
});

test('neither the set-up nor its removal waits for a lost host', async () => {
  await user.commit({ 'group_vars/all.yml': 'fleet_role_lost_hosts: [n2]\n' });
  await hosts[1].sshd.pause();
  github.runJob = async (_, { mode }) => mode !== 'status';
  expect(await init(PUBLIC)).not.toContain('current roles');
  expect(await init('--remove')).toContain('may still have that line: n2');
});

test('a LAN gets a runner if one is known, and otherwise a workflow that only plans', async () => {
  const accept: Reply = ['Which runner', '\r'];
  github.runners.push(['self-hosted', 'fleet-role']);
  expect(await init(`${FIRST} --dry-run`, [accept])).toMatch(
    /runs-on: \[self-hosted, fleet-role\].*store a new SSH key/,
  );
  github.isPrivate = false;
  expect(await init(`${FIRST} --network self-hosted`, [['Continue?', '\r']], 1)).toContain('is public');
  await expectNoChange();
  Object.assign(github, { isPrivate: true, role: 'write' });
  expect(await init(FIRST, [accept, YES])).toMatch(/Merge https.*git pull fleet-role apply/);
  expect([github.writes, await hosts[0].sshd.connections()]).toEqual([['POST pulls'], []]);
  await mergeAndPull();
  expect(await init('', [])).toContain('Nothing is left');
});

test('init changes nothing without the action, write access or a login, and --yes contacts no one', async () => {
  expect(await init('--no-observe --network public --action octo/fleet-role@typo', [], 1)).toContain('does not have');
  await user.write('hosts.ini', `${inventory()}[all:vars]\ntoken=plain\n`);
  expect(await init(PUBLIC, [], 1)).toContain('Do not commit token');
  await user.write('hosts.ini', inventory());
  github.role = 'read';
  expect(await init(PUBLIC, [['Write these', '\r']], 1)).toContain('cannot write to octo/fleet');
  const requests = [...github.requests];
  await init('--yes', []);
  expect(github.requests).toEqual(requests);
  await user.git('clean', '-d', '--force');
  await rm(join(user.home, '.config/gh/hosts.yml'));
  expect(await init(PUBLIC, [['Write these', '\r']], 1)).toContain('gh auth login');
  await expectNoChange();
});

test('after a failed apply, plan and move read its check run through gh, and agree with the check', async () => {
  const commit = async (servers: string, agents: string, isEnabled = true) => {
    const text = `[server] ${servers} [agent] ${agents} [all:vars] fleet_role_enabled=${isEnabled} `;
    await user.commit({
      'hosts.ini': text.replaceAll(' ', '\n'),
      [WORKFLOW_PATH]: readmeWorkflows()[0].replace('inventory.yml', 'hosts.ini'),
    });
    await user.git('push', '--quiet', 'origin', 'HEAD');
    return user.git('rev-parse', 'HEAD');
  };
  const run = async (words: string) => unwrapped((await user.terminal(words.split(' '), [])).output);
  const [before, after] = [await commit('a b c', 'd e'), await commit('a b d', 'c e')];
  // The fetch fails, so the job contacts no host.
  origin.git.onNext(/info/, { status: 403 });
  await origin.run(pushEvent({ before, after }), { inputs: KNOWN_HOSTS });

  await user.git('switch', '--create', 'other');
  const moved = await run('move d e');
  await origin.run(pullRequestEvent({ baseSha: after, headSha: await commit('a b e', 'c d') }));
  const { title } = origin.github.checkRuns.at(-1);
  expect(title).toMatch(/^Merging applies .*Promote e to server and demote c to agent/);
  for (const screen of [moved, await run('plan')]) expect(screen).toContain(title);

  const requests = github.requests.length;
  expect(await run('explain e')).toContain('server');
  expect(github.requests).toHaveLength(requests);

  await commit('a b d', 'c e', false);
  const [, option] = /would be refused.* add "?(--base-ref \w+)/.exec(await run('plan'));
  expect(await run(`plan ${option}`)).toContain('Stop managing');
  github.onRequest = () => new Promise(() => {});
  expect(await run('plan')).toMatch(/gh could not read.*Stop managing/s);
});
