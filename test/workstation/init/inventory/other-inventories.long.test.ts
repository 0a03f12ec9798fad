import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ENABLED, HOSTS, repositoryWith } from '../../../helpers/repository-session.js';

const INIT = 'init --yes --no-observe --no-workflow';
const CHORES = '[k8s_master]\nn[1:3]\n[k8s_worker]\nn[4:5]\n';
const TWO_LISTS = {
  'k3s/hosts.ini': HOSTS,
  'chores/hosts.ini': CHORES,
  'chores/ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
};

/** The files that a move without options edits, once everything is committed. */
async function movedIn({ session, run }) {
  session.commit();
  await run('move n3 n4');
  return session.shell('git diff --name-only').trim();
}

test('the user chooses between two lists of the same machines, and later commands follow', async () => {
  const repository = await repositoryWith(TWO_LISTS);
  const { session, run } = repository;
  expect(await run(INIT, 1)).toMatch(/-i chores\/hosts.ini.*-i k3s\/hosts.ini.*several-inventories/);
  expect(session.shell('git status --porcelain')).toBe('');
  expect(await run(`${INIT} -i k3s/hosts.ini`)).not.toContain('Warning');
  expect(await run(INIT)).toContain('No file needs to be written');
  expect(await movedIn(repository)).toBe('k3s/hosts.ini');
});

test('an inventory of other machines is named, and stays enabled', async () => {
  const { run, read } = await repositoryWith({ ...TWO_LISTS, 'k3s/hosts.ini': '[server]\nx\n[agent]\ny\n' });
  expect(await run(INIT)).toContain('(select one with -i): k3s/hosts.ini');
  expect(await run(`${INIT} -i k3s/hosts.ini`)).toContain('Add "-i k3s/hosts.ini" to each');
  expect(read('chores/group_vars/all.yml')).toContain('fleet_role_enabled: true');
});

test.each([
  ['group_vars', TWO_LISTS, 'chores/hosts.ini', 'k3s/hosts.ini'],
  ['the inventory', { 'inventory/a.ini': CHORES, 'inventory/b.ini': HOSTS }, 'inventory/a.ini', 'inventory/b.ini'],
])('a second init takes the workflow, and the variables in %s, from the wrong list', async (_, files, wrong, right) => {
  const repository = await repositoryWith(files);
  const { session, run, read } = repository;
  await run(`init --yes --no-observe -i ${wrong}`);
  expect(await run(`init --yes --no-observe -i ${right}`)).not.toContain('later commands');
  expect(readdirSync(session.pathOf('.github/workflows'))).toEqual(['fleet-role.nightly.yml', 'fleet-role.yml']);
  expect(read('.github/workflows/fleet-role.yml')).toContain(`inventory: ${right}`);
  expect(await movedIn(repository)).toBe(right);
});

test('a committed choice is not disabled, because its workflow would remove the guards', async () => {
  const repository = await repositoryWith(TWO_LISTS);
  const { session, run, write } = repository;
  await run(`${INIT} -i chores/hosts.ini`);
  session.commit();
  expect(await run(`${INIT} -i k3s/hosts.ini`)).toMatch(/same addresses.*init added to chores\/group_vars\/all.yml/);
  expect(session.shell('git diff')).toBe('');
  write({ 'chores/group_vars/all.yml': '' });
  expect(await movedIn(repository)).toBe('k3s/hosts.ini');
});

test.each([
  ['shares the variables', HOSTS, 'inventory/lab.ini'],
  ['enables fleet-role itself', ENABLED, 'inventory/lab.example.ini'],
])('if the example in ansible.cfg %s, move edits the one in use', async (_, text, used) => {
  const repository = await repositoryWith({
    'ansible.cfg': '[defaults]\ninventory = inventory/lab.example.ini\n',
    'inventory/lab.example.ini': text,
    'inventory/lab.ini': text,
  });
  const screen = await repository.run(`${INIT} -i inventory/lab.ini`);
  expect(screen.includes('later commands')).toBe(used !== 'inventory/lab.ini');
  expect(screen).toContain('with -i): inventory/lab.example.ini');
  repository.write({ 'README.md': '' });
  expect(await movedIn(repository)).toBe(used);
});
