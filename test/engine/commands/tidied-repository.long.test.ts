import { readFileSync, writeFileSync } from 'node:fs';
import { Vault } from 'ansible-vault';
import { expect, test } from 'vitest';
import { flat } from './five-hosts.js';
import { isGreen, textOf, upgradingOwner } from './upgrading-owner.js';

// Ansible reads the same hosts and variables before and after each of these edits, and the owner merges the red check.

const PASSWORD = 'an example';

function encrypt({ session }, file: string): void {
  const path = session.pathOf(file);
  writeFileSync(path, new Vault({ password: PASSWORD }).encryptSync(readFileSync(path, 'utf8'), ''));
}

/** Macs whose `host_vars` have made mini4 a server in place of mini3. */
async function ownerWithHostVars() {
  const owner = await upgradingOwner();
  const set = (host, role) => `echo 'github_runner_cluster_node_role: ${role}' >host_vars/${host}.yml`;
  await owner.merge(() => owner.session.shell(`mkdir host_vars; ${set('mini3', 'agent')}; ${set('mini4', 'server')}`));
  return owner;
}

/** Neither the edit's merge nor the next one may change a host. */
async function expectRefused(owner, edit: () => unknown, file: string): Promise<void> {
  const before = owner.session.state.machines;
  for (const each of [edit, () => owner.session.shell('echo "# A note" >>"$(git ls-files \'*inventory.yml\')"')]) {
    const { plan, apply } = await owner.merge(each);
    for (const job of [plan, apply])
      expect([isGreen(job), textOf(job)]).toEqual([false, expect.stringContaining(file)]);
  }
  expect(flat(await owner.session.run('status', { exitCode: 'any' }))).toContain(file);
  expect(owner.session.state.machines).toEqual(before);
}

test('the guards stay if their switch moves to a Vault file, and the password ends the refusal', async () => {
  const owner = await upgradingOwner();
  const edit = () => {
    owner.session.shell('mkdir group_vars/all; git mv group_vars/all.yml group_vars/all/vault.yml');
    encrypt(owner, 'group_vars/all/vault.yml');
  };
  await expectRefused(owner, edit, 'group_vars/all/vault.yml');
  const job = await owner.on.manual({ mode: 'apply' }, { inputs: { 'vault-password': PASSWORD } });
  expect([isGreen(job), job.check.title]).toEqual([true, expect.stringContaining('Nothing to do')]);
});

test('roles behind a symbolic link stay, and replacing the link changes nothing', async () => {
  const owner = await ownerWithHostVars();
  const link = () => owner.session.shell('mkdir shared; git mv host_vars shared; ln -s shared/host_vars host_vars');
  await expectRefused(owner, link, 'symbolic link');
  const { plan, apply } = await owner.merge(() =>
    owner.session.shell('git rm -q host_vars; git mv shared/host_vars .'),
  );
  expect([isGreen(plan), isGreen(apply), apply.restarted]).toEqual([true, true, []]);
});

test('roles that an apply has read with the password are not repaired by one without it', async () => {
  const owner = await ownerWithHostVars();
  const edit = () => {
    for (const host of ['mini3', 'mini4']) encrypt(owner, `host_vars/${host}.yml`);
  };
  const withPassword = { inputs: { 'vault-password': PASSWORD } };
  expect(isGreen((await owner.merge(edit, withPassword)).apply)).toBe(true);
  const before = owner.session.state.machines;
  const screen = await owner.session.run('apply --yes', { exitCode: 1 });
  expect(flat(screen)).toMatch(/No edit explains .* mini3 and mini4 .* host_vars\/mini3.yml/);
  expect(isGreen(await owner.on.manual({ mode: 'apply' }, withPassword))).toBe(true);
  expect(owner.session.state.machines).toEqual(before);
});

test('a plan shows no step for roles that leave a Vault file', async () => {
  const owner = await ownerWithHostVars();
  const withPassword = { inputs: { 'vault-password': PASSWORD } };
  await owner.merge(() => {
    for (const host of ['mini3', 'mini4']) encrypt(owner, `host_vars/${host}.yml`);
  }, withPassword);
  const { plan, apply } = await owner.merge(() => owner.session.shell('git checkout -q HEAD~1 host_vars'));
  expect(textOf(plan)).toMatch(/are unknown, because host_vars\/mini3.yml could not be read/);
  expect(textOf(plan)).not.toMatch(/promote/i);
  expect([isGreen(plan), isGreen(apply), apply.restarted]).toEqual([true, true, []]);
});

test('a host in an .ini file of the inventory directory stays, and the rename changes nothing', async () => {
  const owner = await upgradingOwner({ macs: false });
  const shell = (script: string) => () => owner.session.shell(script);
  await owner.merge(
    shell(
      "mkdir inventory; git mv inventory.yml inventory; printf '[defaults]\\ninventory = inventory\\n' >ansible.cfg",
    ),
  );
  const edit = shell("sed -i.bak /mini5/d inventory/inventory.yml; printf '[agent]\\nmini5\\n' >inventory/laptops.ini");
  await expectRefused(owner, edit, 'inventory/laptops.ini');
  const { plan, apply } = await owner.merge(shell('git mv inventory/laptops.ini inventory/laptops'));
  expect([isGreen(plan), isGreen(apply), apply.restarted]).toEqual([true, true, []]);
});
