import { expect, onTestFinished, test, vi } from 'vitest';
import { offerEndpoint } from '#workstation/init/inventory/api-endpoint.js';
import { flat } from '../../../engine/commands/five-hosts.js';
import { encrypt, HOSTS, repositoryWith, WITH_PASSWORD } from '../../../helpers/repository-session.js';

const INIT = 'init --no-workflow --no-observe';
const VIP = 'kube_vip_address: 192.0.2.100\n';

test.each([
  ['all', VIP, '"{{ kube_vip_address }}"'],
  ['server', VIP, '192.0.2.100'],
  ['all', 'k3s_url: https://192.0.2.100:6443\n', '192.0.2.100'],
])('init declares the shared address of the group %s: %j', async (group, text, value) => {
  const { session, run, read } = await repositoryWith({ hosts: HOSTS, [`group_vars/${group}.yml`]: text });
  expect(await run(INIT)).not.toContain('undeclared-endpoint');
  expect(read('group_vars/all.yml')).toContain(`\napi_endpoint: ${value}\n`);
  session.commit();
  expect(await run('plan')).not.toMatch(/warning/i);
  expect(await run('move n1 n4')).not.toMatch(/no longer declares|is assumed|bootstrap-moved/);
});

test.each([
  ['the user declines', {}, INIT, 'no'],
  ['it cannot ask, and has not observed', {}, `${INIT} --yes`, 'yes'],
  ['no node joins through it', {}, 'init --no-workflow --observe', 'yes'],
  ['a playbook uses api_endpoint', { 'roles/k3s/defaults/main.yml': 'api_endpoint: localhost\n' }, INIT, 'yes'],
  ['it has another port', { 'group_vars/all.yml': 'k3s_url: https://192.0.2.100:8443\n' }, INIT, 'yes'],
  ['its feature is off', { 'group_vars/all.yml': `${VIP}kube_vip_enabled: false\n` }, INIT, 'yes'],
  ['a file that was not read may set it', { 'group_vars/server.yml': encrypt('a: 1\n') }, INIT, 'yes'],
  ['it is encrypted', { 'group_vars/all.yml': encrypt(VIP) }, `${INIT} ${WITH_PASSWORD}`, 'yes'],
])('init leaves the address alone if %s', async (_, files, words, reply) => {
  const { session } = await repositoryWith({ hosts: HOSTS, 'group_vars/all.yml': VIP, ...files });
  const answer = (_, question) => (question.includes('join through') ? reply : 'yes');
  expect(flat(await session.run(words, { answer }))).toContain('Wrote');
  expect(session.shell('git diff')).not.toContain('api_endpoint');
});

test('an empty api_endpoint ends the warning', async () => {
  const { run, write } = await repositoryWith({ hosts: HOSTS, 'group_vars/all.yml': VIP });
  expect(await run('plan')).toContain('[undeclared-endpoint]');
  write({ 'group_vars/all.yml': `${VIP}api_endpoint: ""\n` });
  expect(await run('plan')).not.toContain('[undeclared-endpoint]');
});

test('Enter and --yes declare the address only if a node was seen to join through it', async () => {
  const stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => stdout.mockRestore());
  const shared = { variable: 'api_vip', address: '192.0.2.100', endpoint: '{{ api_vip }}' };
  for (const questions of [null, { confirm: async (_, suggested) => suggested }]) {
    expect(await offerEndpoint(shared, null, questions)).toBeNull();
    expect(await offerEndpoint(shared, ['', 'https://192.0.2.100:6443'], questions)).toBe('{{ api_vip }}');
  }
});
