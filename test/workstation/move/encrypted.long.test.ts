import { expect, test } from 'vitest';
import { commandBlocks, pastedWords } from '../../helpers/paste.js';
import { ENABLED, encrypt, HOSTS, repositoryWith, WITH_PASSWORD } from '../../helpers/repository-session.js';

const REFERENCE = 'ansible_become_password: "{{ vault_agent_become }}"\n';
const SECRET = 'vault_agent_become: made-up-1\n';
const inline = (name, value) => `${name}: !vault |\n${encrypt(value).replace(/^/gm, '  ')}\n`;
const argumentsOf = (command: string) => pastedWords(command).slice(1);

test('move asks for the password if a host would gain or lose a Vault file, and that command works', async () => {
  const { session, read } = await repositoryWith({ hosts: ENABLED, 'group_vars/agent.yml': encrypt('a: 1\n') });
  const screen = await session.run('move n3 n4 --lost -i hosts', { exitCode: 1 });
  expect([screen, read('hosts')]).toEqual([expect.stringContaining('group_vars/agent.yml'), ENABLED]);
  const [command] = commandBlocks(screen);
  expect(await session.run(argumentsOf(command), { answer: () => 'made-up' })).toContain('Wrote hosts');
  expect(session.shell('git grep --untracked -h lost_hosts')).toContain('n3');
});

test.each([
  ['SOPS', { 'group_vars/server.sops.yml': 'a: ENC[AES256_GCM,data:x]\nsops: {}\n' }, 'is encrypted with SOPS'],
  [
    'an inline value',
    { 'group_vars/agent.yml': REFERENCE + inline('vault_agent_become', 'made-up-1') },
    'Copy vault_agent_become from group_vars/agent.yml:2',
  ],
  [
    'an inline value for each group',
    {
      'group_vars/all.yml': 'ansible_user: "{{ login }}"\n',
      'group_vars/server.yml': inline('login', 'alpha'),
      'group_vars/agent.yml': inline('login', 'beta'),
    },
    'n3 would lose its ansible_user',
  ],
  ['a join address', { 'group_vars/all.yml': inline('api_endpoint', 'n3') }, 'fleet-role move n3 n4 -J'],
  [
    'a file that git ignores',
    { '.gitignore': 'secret.yml', 'group_vars/agent/vars.yml': REFERENCE, 'group_vars/agent/secret.yml': SECRET },
    'from group_vars/agent/secret.yml',
  ],
])('move writes no edit that depends on %s that it cannot read', async (_, files, text) => {
  const { run, read } = await repositoryWith({ hosts: ENABLED, ...files });
  expect(await run('move n3 n4', 1)).toContain(text);
  expect(read('hosts')).toBe(ENABLED);
});

test('Vault files that stay with their hosts need no password', async () => {
  const files = { 'group_vars/all.yml': encrypt('a: 1\n'), 'host_vars/n4.yml': encrypt('b: 1\n') };
  expect(await (await repositoryWith({ hosts: ENABLED, ...files })).run('move n3 n4')).toContain('Wrote hosts');
});

test("a host's setting never goes into a plain file that is named after another host's Vault file", async () => {
  const files = {
    'group_vars/server.yml': 'ansible_user: ops\n',
    'host_vars/n4/vault.yml': encrypt('ansible_user: me\n'),
  };
  const { run } = await repositoryWith({ hosts: ENABLED, ...files });
  expect(await run(`move n3 n4 ${WITH_PASSWORD}`)).toContain('Wrote hosts.');
});

test('the advice for a password of the old group names the encrypted variable too, and following it works', async () => {
  const files = { 'group_vars/agent/vars.yml': REFERENCE, 'group_vars/agent/vault.yml': encrypt(SECRET) };
  const { run, write } = await repositoryWith({ hosts: ENABLED, ...files });
  expect(await run(`move n3 n4 ${WITH_PASSWORD}`, 1)).toMatch(
    /Copy ansible_become_password from .*vars.yml:1.* Copy vault_agent_become from .*vault.yml:1 .* keep it encrypted/,
  );
  write({ 'host_vars/n4/vars.yml': REFERENCE, 'host_vars/n4/vault.yml': encrypt(SECRET) });
  expect(await run(`move n3 n4 ${WITH_PASSWORD}`)).toContain('Wrote hosts');
});

test.each([
  ['a terminal', {}, WITH_PASSWORD],
  ['a log', { CI: 'true' }, WITH_PASSWORD],
  ['a terminal, with the password as an option', {}, '--vault-password made-up'],
])('every command that init and move print in %s can be pasted', async (_, env, password) => {
  const { session } = await repositoryWith({
    'inventories/production/hosts': HOSTS,
    'inventories/production/group_vars/all/vault.yml': encrypt('ansible_user: fleet-role\nstage: Production\n'),
  });
  const answer = (_, prompt) => (/password/i.test(prompt) ? 'made-up' : /Type (\S+)/.exec(prompt)?.[1]);
  const run = (words) => session.run(words, { env, answer });
  const screens = [];
  const pasted = [];
  for (const words of ['init --no-workflow --no-observe', 'move n3 n4']) {
    const screen = await run(`${words} -i inventories/production/hosts ${password}`);
    // The plan mentions purge-keys as a step after the apply.
    const commands = commandBlocks(screen, '(?:git|fleet-role)');
    for (const command of commands.toSorted((a, b) => a.includes('purge-keys') - b.includes('purge-keys'))) {
      screens.push(command.trim().startsWith('git') ? session.shell(command) : await run(argumentsOf(command)));
      pasted.push(argumentsOf(command)[0]);
    }
    screens.push(screen);
  }
  expect(pasted.join(' ')).toBe('add commit apply add commit apply purge-keys');
  expect(screens.join()).not.toMatch(/HIDDEN|encrypted-file/);
  expect(await run(`status ${password}`)).toMatch(/is healthy.*n4 +server +server/s);
});
