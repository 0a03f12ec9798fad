import { expect, test, vi } from 'vitest';
import { isGreen, textOf, type UpgradingOwner, upgradingOwner } from './upgrading-owner.js';

// An owner takes the file with `fleet_role_enabled` out of git, because it has a token too.

vi.setConfig({ testTimeout: 300_000 });

const ADVICE = /fleet_role_enabled from this file\.\s+Restore it\..* to false/;

const listGuarded = ({ session }: UpgradingOwner) =>
  Object.entries(session.state.machines).flatMap(([name, { roleFile }]) => (roleFile === null ? [] : name));

async function withUntrackedFile(macs: boolean) {
  const owner = await upgradingOwner({ macs });
  const apply = await owner.push(() => owner.session.shell('mv group_vars/all.yml ../all.yml'));
  expect([isGreen(apply), textOf(apply)]).toEqual([false, expect.stringMatching(ADVICE)]);
  return owner;
}

test.each([true, false])('the guards stay until the variable is restored (Macs: %s)', async (macs) => {
  const owner = await withUntrackedFile(macs);
  const { machines } = owner.session.state;
  const { plan, apply } = await owner.merge(() => owner.session.shell('touch README.md'));
  const night = await owner.on.nightly();
  expect([apply, night].map(isGreen)).toEqual([false, false]);
  for (const job of [plan, apply, night]) {
    expect(textOf(job)).toMatch(ADVICE);
    expect(textOf(job)).not.toContain('(mode: apply)');
  }
  expect((await owner.session.run('status')).replace(/\s+/g, ' ')).toMatch(ADVICE);
  await owner.session.run('apply --yes', { exitCode: 1 });

  const restored = await owner.merge(() => owner.session.shell('mkdir -p group_vars; mv ../all.yml group_vars/'));
  expect([restored.plan, restored.apply, await owner.on.nightly()].map(isGreen)).toEqual([true, true, true]);
  expect(textOf(restored.plan)).not.toMatch(/takes back|Start managing/);
  expect(owner.session.state.machines).toEqual(machines);
  expect(listGuarded(owner)).toHaveLength(5);
});

test('the advised false removes the guards, and can be deleted afterwards', async () => {
  const owner = await withUntrackedFile(true);
  const path = 'group_vars/github_runner_cluster.yml';
  const off = await owner.merge(() =>
    owner.session.shell(`mkdir -p group_vars; echo 'fleet_role_enabled: false' >${path}`),
  );
  expect(off.plan.check.title).toMatch(/^Stop managing/);
  expect(textOf(off.plan)).not.toContain('(mode: apply)');
  expect(listGuarded(owner)).toEqual([]);
  const deleted = await owner.merge(() => owner.session.shell(`rm ${path}`));
  expect([off.plan, off.apply, deleted.plan, deleted.apply].map(isGreen)).toEqual([true, true, true, true]);
});

test('after any merged edit that every apply refuses, the nightly check advises no apply', async () => {
  const { merge, on, session } = await upgradingOwner();
  const set = (host: string, role: string) => `echo 'github_runner_cluster_node_role: ${role}' >host_vars/${host}.yml`;
  await merge(() => session.shell(`mkdir host_vars; ${set('mini3', 'agent')}; ${set('mini4', 'server')}`));
  await merge(() => session.shell('mkdir all; git mv host_vars all; ln -s all/host_vars host_vars'));
  const night = textOf(await on.nightly());
  expect(night).toContain('host_vars');
  expect(night).not.toContain('(mode: apply)');
});
