import { expect, test } from 'vitest';
import { MAC_INVENTORY } from '../../../docs/samples/samples.js';
import { encrypt, HOSTS, repositoryWith } from '../../../helpers/repository-session.js';

const INIT = 'init --yes --no-observe';
const WITH_GPU = `${HOSTS}[gpu]\nn6\n`;
const YAML = 'server:\n  hosts:\n    n[1:3]:\nagent:\n  hosts:\n    n[4:5]:\ngpu:\n  hosts:\n    n6:\n';
const LOCKED = { 'group_vars/all.yml': encrypt('a: 1\n') };

test.each([
  ['group_vars', { hosts: WITH_GPU }],
  ['an INI inventory', { hosts: WITH_GPU, ...LOCKED }],
  ['a YAML inventory', { 'hosts.yml': YAML, ...LOCKED }],
  ['a file that discovery cannot read without them', { hosts: WITH_GPU.replace('server', 'big') }, 'big'],
])('group options replace the uncommitted pins in %s', async (_, files, servers = 'server') => {
  const { run } = await repositoryWith(files);
  await run(`${INIT} --server-groups ${servers} --agent-groups agent`);
  await run(`${INIT} --agent-groups gpu`);
  expect(await run(INIT)).toMatch(/Agents: n6 .*No file needs to be written/);
});

test('committed pins may gain hosts, but lose one only after the user has deleted them', async () => {
  const { session, run, write } = await repositoryWith({ hosts: WITH_GPU });
  await run(INIT);
  session.commit();
  expect(await run(`${INIT} --agent-groups gpu`, 1)).toMatch(/remove n4 and n5.*from group_vars\/all.yml/);
  expect(session.shell('git status --porcelain')).toBe('');
  await run(`${INIT} --agent-groups agent,gpu`);
  expect(await run(INIT)).toContain('Agents: n4, n5, n6 ');
  write({ 'group_vars/all.yml': 'fleet_role_enabled: true\n' });
  await run(`${INIT} --agent-groups gpu`);
  expect(await run(INIT)).toContain('Agents: n6 ');
});

test('the workflow gains a playbook directory, and keeps it when init runs without one', async () => {
  const { run, read } = await repositoryWith({ hosts: HOSTS, 'plays/site.yml': '- hosts: all\n' });
  await run(INIT);
  await run(`${INIT} --playbook-dir plays`);
  await run(INIT);
  expect(read('.github/workflows/fleet-role.yml')).toContain('playbook-dir: plays');
});

test('a first init takes the hosts of a named agent group without doubting them', async () => {
  const { run } = await repositoryWith({ hosts: WITH_GPU });
  expect(await run(`${INIT} --agent-groups agent,gpu`)).toContain('Agents: n4, n5, n6 ');
});

test('a comment in the pins is not deleted, and survives above them', async () => {
  const { run, read, write } = await repositoryWith({ hosts: WITH_GPU });
  await run(INIT);
  const written = read('group_vars/all.yml');
  write({ 'group_vars/all.yml': written.replace('[server]', '[server] # rack 1') });
  expect(await run(`${INIT} --agent-groups gpu`, 1)).toContain('Move them above the variable');
  write({ 'group_vars/all.yml': written.replace('fleet_role_clusters', '# rack 1\n$&') });
  await run(`${INIT} --agent-groups gpu`);
  expect(read('group_vars/all.yml')).toMatch(/# rack 1.*\[gpu\]/s);
});

test('the wrong inventory of Macs gets its text back, once no edited workflow applies it', async () => {
  const { session, run, read } = await repositoryWith({ 'a.yml': MAC_INVENTORY, 'b.yml': MAC_INVENTORY });
  await run(`${INIT} -i a.yml`);
  session.shell('echo "# Ours" >> .github/workflows/fleet-role.yml');
  for (const option of ['', ' --no-workflow'])
    expect(await run(`${INIT} -i b.yml${option}`, 1)).toContain('would still apply a.yml');
  session.shell('mv .github/workflows/fleet-role.yml ..');
  await run(`${INIT} -i b.yml`);
  expect(read('a.yml')).toBe(MAC_INVENTORY);
});

test("an agent group outside the cluster's parent group is added, or else the user learns how to add it", async () => {
  const hosts = `${WITH_GPU}[k3s_cluster:children]\nserver\nagent\n`;
  const { run, write } = await repositoryWith({ hosts });
  const withBoth = `${INIT} --server-groups server --agent-groups agent,gpu`;
  expect(await run(withBoth)).toContain("add gpu to that group's children");
  await run(`${INIT} --agent-groups agent,gpu`);
  expect(await run(INIT)).toContain('Agents: n4, n5, n6 ');
  write({ hosts: `${hosts}gpu\n` });
  expect(await run(withBoth)).toContain('Agents: n4, n5, n6 ');
});
