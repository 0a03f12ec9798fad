import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { WORKFLOW_PATH } from '#workstation/init/workflow/render-workflow.js';
import { Operator } from '../../../docs/samples/operator.js';
import { runSetUp } from '../../../docs/samples/set-up.js';
import { flat } from '../../../engine/commands/five-hosts.js';
import { plainEvent } from '../../../helpers/events.js';
import { readmeWorkflows } from '../../../helpers/readme-workflows.js';
import { ENABLED, repositoryWith } from '../../../helpers/repository-session.js';
import { powerOff } from '../../../model/events.js';

test('if GitHub only plans, move and the check run say to merge, pull and apply', async () => {
  const operator = new Operator('on Macs from GitHub');
  await operator.adopt({ variables: '    k3s_version: v1.33.5+k3s1\n' });
  const { session, github } = operator;
  await session.run('init --yes --network terminal');
  session.commit();
  const { check } = await github.propose('move', async () => {
    expect(flat(await session.run('move mini3 mini4'))).toMatch(
      /gh pr create.* git switch main git pull fleet-role apply$/,
    );
  });
  expect(check.summary).toMatch(/Merge, pull, and run .fleet-role apply. \(in a terminal.*merge alone changes no host/);
  github.mergeWithoutJob('move');
  await session.run('apply');
  await operator.expectRoles([1, 2, 4], [3, 5]);

  const upgrade = await github.propose('upgrade', () => operator.replace('inventory.yml', 'v1.33.5', 'v1.33.6'));
  expect(upgrade.check.summary).toContain('fleet-role upgrade');
  expect(check.summary + upgrade.check.summary).not.toMatch(/the workflow\]|Merge to apply/);
});

test('a set-up that replaces a dead server passes a dry run on its branch, and is applied by its merge', async () => {
  const operator = new Operator('on Macs from GitHub');
  await operator.start();
  const { session, github } = operator;
  operator.happen(powerOff, 'mini2');
  await operator.init('--yes');
  await session.run('move mini2 mini4 --lost');
  expect(await runSetUp(session)).toContain('Merge https');
  await github.pullRequest('fleet-role-init');
  const event = plainEvent('workflow_dispatch', github.sha(), 'refs/heads/fleet-role-init');
  const { check } = await github.run(event, { mode: 'plan', observe: 'true', branch: 'main' });
  expect(check.conclusion, check.summary).toBe('success');
  session.switchTo('main');
  await github.merge('fleet-role-init');
  await operator.expectRoles([1, 3, 4], [5]);
});

test("a new workflow asks for a label of its own, and an existing one keeps its runner's", async () => {
  const { run, read, write } = await repositoryWith({ 'hosts.ini': ENABLED });
  const labelsAfter = (words) => run(words).then(() => parse(read(WORKFLOW_PATH)).jobs.hosts['runs-on']);
  expect(await labelsAfter('init --yes')).toEqual(['self-hosted', 'fleet-role']);
  for (const text of [read(WORKFLOW_PATH), readmeWorkflows()[0]]) {
    write({ [WORKFLOW_PATH]: text.replace('[self-hosted, fleet-role]', 'self-hosted') });
    expect(await labelsAfter('init --yes --overwrite')).toBe('self-hosted');
  }
});

test('init follows an inventory that has been moved', async () => {
  const { run, read, session } = await repositoryWith({ 'hosts.ini': ENABLED });
  await run('init --yes');
  session.shell('mkdir ansible; git mv hosts.ini ansible');
  await run('init --yes');
  expect(read(WORKFLOW_PATH)).toContain('inventory: ansible/hosts.ini');
});

test('--remove does not guess which of several inventories a key belongs to', async () => {
  const { run } = await repositoryWith({ 'hosts.ini': ENABLED, 'lab/hosts.ini': '[server]\nm1\n[agent]\nw1\n' });
  expect(await run('init --remove -i lab/hosts.ini', 1)).toContain('Check out a commit that has its workflow');
});

test.each([
  ['https://token@github.com/octo/fleet.git', 'octo/fleet'],
  ['git@github-work:octo/fleet', 'octo/fleet'],
  ['ssh://git@git.example.org:2222/octo/fleet.git', 'git.example.org/octo/fleet'],
])("with the origin %s and a second remote, move's pull request goes to %s", async (url, name) => {
  const { run, session } = await repositoryWith({ 'hosts.ini': ENABLED, [WORKFLOW_PATH]: readmeWorkflows()[0] });
  session.shell(`git config protocol.allow never; git remote add origin ${url}
    git remote add upstream https://github.com/template/fleet.git`);
  expect(await run('move n3 n4')).toContain(`gh pr create --fill --repo ${name}`);
});

test('--remove without a remote says so once', async () => {
  const { run } = await repositoryWith({ 'hosts.ini': ENABLED });
  expect((await run('init --remove --dry-run', 1)).match(/has no remote origin/g)).toHaveLength(1);
});
