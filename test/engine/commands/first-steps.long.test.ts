import { appendFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { adopted, INVENTORY, MACS, unadopted } from '../../docs/samples/samples.js';
import { flat } from './five-hosts.js';

test('an adoption of Macs is unfinished until the advised rollout has recorded it', async () => {
  const session = await unadopted(MACS);
  appendFileSync(session.pathOf('inventory.yml'), '    fleet_role_enabled: true\n');
  session.commit();
  for (const words of ['apply --dry-run', 'apply', 'apply']) {
    const result = flat(await session.run(words))
      .split('Type yes')
      .at(-1);
    expect(result).toContain('is unfinished until the guards are active on mini1, mini2 and mini3.');
    expect(result).toContain('fleet-role apply --rollout all');
    expect(result).not.toMatch(/Applied|Nothing to do/);
  }
  expect(await session.run('apply')).not.toContain('as applied?');
  expect(await session.run('status')).toContain('Last applied commit: none');
  for (const words of ['status', 'drift'])
    expect(flat(await session.run(words, { exitCode: 'any' }))).toContain('the adoption is unfinished');
  const finished = await session.run('apply --rollout all');
  expect(finished).toContain('Applied: Finish adopting');
  expect(finished).not.toContain('unfinished');
  expect(await session.run('status')).not.toContain('Last applied commit: none');
});

test('a move before init is written, and its advice leads through an adoption to the move', async () => {
  const session = await unadopted(MACS);
  const screens = [];
  for (const options of [' --dry-run', '', '']) screens.push(await session.run(`move mini3 mini4${options}`));
  for (const screen of screens.map(flat)) {
    expect(screen).toContain('"fleet-role init" and an adoption with the current roles must come first');
    expect(screen).not.toMatch(/fleet-role apply|nothing is written/);
  }
  expect(session.shell('git diff')).toContain('node_role: server');
  expect(await session.run('init --dry-run --no-observe')).toContain('edit changes the role of mini3');
  session.shell(/^ {2}git .*/m.exec(screens[1])[0]);
  await session.run('init --no-workflow --observe');
  session.commit();
  await session.run('apply');
  await session.run('move mini3 mini4');
  session.commit();
  expect(await session.run('apply')).toContain('Applied: Promote mini4');
});

test("a move before init does not advise stashing the operator's own edits", async () => {
  const session = await unadopted();
  appendFileSync(session.pathOf('inventory.yml'), '    timezone: UTC\n');
  expect(await session.run('move node3 node4')).toMatch(/Undo the edit by hand.*\n {2}fleet-role init\n/);
});

test('a plan names the limit that displaces servers, and raising it as advised keeps them', async () => {
  const session = await unadopted(MACS);
  const promote = (host) => session.edit(`-    ${host}:\n+    ${host}: { github_runner_cluster_node_role: server }\n`);
  promote('mini4');
  // A limit of 4 is rounded down, and one of 5 would promote mini5 too.
  expect(flat(await session.run('plan'))).toContain('max_servers is 3. To keep it a server, set');
  promote('mini5');
  expect(flat(await session.run('plan'))).toContain('max_servers is 3. To keep it a server, raise that limit to 5.');
  session.edit('-    github_runner_cluster_max_servers: 3\n+    github_runner_cluster_max_servers: 5\n');
  expect(await session.run('plan')).toMatch(/^Promote mini4 and mini5 to server\.$/m);
});

test('a file that Ansible ignores is not an uncommitted edit', async () => {
  const session = await adopted();
  session.shell(`mkdir -p host_vars/node1 && touch host_vars/node1/.DS_Store host_vars/node1/notes.txt
    cd group_vars && touch .DS_Store ._all.yml .all.yml.swp all.yml~ all.yml.orig 'all copy.yml' README.md`);
  expect(await session.run('apply')).not.toContain('_vars');
  expect(await session.run('plan')).toContain('No hosts were compared');
  expect(await session.run('init --no-workflow --no-observe')).not.toContain('.DS_Store');
  session.shell('touch host_vars/node1/main.yml');
  expect(await session.run('apply', { exitCode: 1 })).toContain('host_vars/node1/main.yml');
});

test('a status keeps the path of a snapshot on one line', async () => {
  const prefix = 'k3s-control-plane-';
  const session = await unadopted({ prefix, inventory: INVENTORY.replace(/node(?=\d)/g, prefix) });
  expect(await session.run('status')).toMatch(/^\/var\/\S+\/etcd-snapshot-k3s-control-plane-\d-\d{10}$/m);
});

test('the demo ends with a trial that works without any set-up', async () => {
  const session = await unadopted();
  const demo = await session.run('demo');
  expect(demo).not.toContain('Merge');
  const [, trial] = /fleet-role (.*)$/.exec(demo);
  expect(await session.run(trial.replace('SERVER AGENT', 'node3 node4'))).toContain('Promote node4');
  expect(session.shell('git status --porcelain')).toBe('');
});
