import { execFileSync } from 'node:child_process';
import { chmodSync, lstatSync, readdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Session } from '../../docs/session.js';
import { flat, INVENTORY, MOVE } from '../../engine/commands/five-hosts.js';
import { fleetOf } from '../../model/run.js';
import { writeFiles } from '../init/layouts.js';

vi.setConfig({ testTimeout: 60_000 });

async function start(inventory = INVENTORY) {
  const session = await Session.start(inventory, fleetOf(['SS', 'SS', 'SS', 'AA', 'AA']));
  onTestFinished(() => session.close());
  const run = async (words: string, exitCode = 0) => flat(await session.run(words, { exitCode }));
  const read = (file = 'inventory.yml') => readFileSync(session.pathOf(file), 'utf8');
  return { session, run, read, path: session.pathOf('inventory.yml') };
}

test('keeps uncommitted edits and the mode, and can be repeated and reversed', async () => {
  const { run, read, path } = await start();
  writeFileSync(path, `# Mine\n${INVENTORY}`);
  chmodSync(path, 0o640);
  expect(await run('move n3 n4 -i inventory.yml')).toMatch(
    /\+ n4: .* 3 → 4 → 3.* earlier edits .* git commit .* fleet-role apply -i inventory.yml$/,
  );
  expect(await run('move n3 n4')).toContain('Nothing to edit');
  await run('move n4 n3');
  expect([read(), lstatSync(path).mode & 0o777]).toEqual([`# Mine\n${INVENTORY}`, 0o640]);
});

test('plans only its own edit when the remote branch is behind the adoption', async () => {
  const { session, run, path } = await start(
    INVENTORY.replace('fleet_role_enabled: true', 'fleet_role_enabled: false'),
  );
  execFileSync('git', ['update-ref', 'refs/remotes/origin/main', 'HEAD'], { cwd: session.pathOf('.') });
  writeFileSync(path, INVENTORY);
  session.commit();
  expect(await run('move n3 n4 --base-ref origin/main', 1)).toContain('[adoption]');
  expect(await run('move n3 n4')).toContain('Wrote inventory.yml');
});

test('says to commit and apply the edit of init first', async () => {
  const { run, path } = await start(INVENTORY.replace('fleet_role_enabled: true', 'fleet_role_enabled: false'));
  writeFileSync(path, INVENTORY);
  expect(await run('move n3 n4', 1)).toMatch(/Nothing was written.* Commit and apply the changes of .*init/);
});

test('pushes before the apply if the branch has an upstream', async () => {
  const { session, run } = await start();
  for (const words of [
    'remote add origin ../none',
    'update-ref refs/remotes/origin/main HEAD',
    'branch -qu origin/main',
  ])
    execFileSync('git', words.split(' '), { cwd: session.pathOf('.') });
  expect(await run('move n3 n4')).toMatch(/git push fleet-role apply$/);
});

test('says how to choose another replacement, and when it promotes a host that was lost', async () => {
  const { run, read } = await start();
  await run('move n3 n4 --lost');
  expect(await run('move n3 n5 --lost', 1)).toContain('move that server to n5 instead');
  expect(await run('move n4 n5')).toMatch(/lost server n3 .* n5 agent → server/);
  expect(read()).toContain('[n3]');
  expect(await run('move n2 n3')).toContain('n3 is no longer declared lost');
});

test('says once how to apply', async () => {
  const { run } = await start();
  expect((await run('move n3 n4')).match(/fleet-role apply/g)).toHaveLength(1);
});

test('a dry run writes nothing', async () => {
  const { session, run, read } = await start();
  expect(await run('move n3 n4 --lost --dry-run')).toMatch(/lost_hosts.* n4 agent → server .* Nothing was written.$/);
  expect([read(), readdirSync(session.pathOf('.'))]).toEqual([INVENTORY, ['.git', 'inventory.yml']]);
});

test('offers a pull request if a workflow applies', async () => {
  const { session, run } = await start();
  writeFiles(session.pathOf('.'), { '.github/workflows/fleet-role.yml': 'name: fleet-role\n' });
  expect(await run('move n3 n4')).toMatch(/git switch -c move-n3-n4.* gh pr create --fill$/);
});

test.each([
  ['demoted', MOVE],
  ['deleted', MOVE.replace('+        n3:\n', '')],
])('only declares a server lost that an earlier commit has %s', async (_, edit) => {
  const { session, run, read } = await start();
  session.edit(edit);
  session.commit();
  const before = read();
  const output = await run('move n3 n4 --lost');
  expect(output).toContain("'Declare n3 lost'");
  expect(output).not.toContain('Nothing to do');
  expect(read()).toBe(`${before}all:\n  vars:\n    fleet_role_lost_hosts: [n3]\n`);
  expect(await run('move n3 n4 --lost')).toContain('Nothing to edit');
});

test.each([
  ['move n3', 'takes two hosts'],
  ['move n3 n9', '"n9" is not in the inventory. The second host must be an agent: n4, n5.'],
  ['move n9 n2 --lost', '"n9" is not in the inventory. The first host must be a server: n1, n2, n3.'],
  ['move n3 n2', 'n2 is already a server.'],
  ['move n4 n5', 'n4 is an agent.'],
  ['move n4 n3', '"fleet-role move n3 n4"'],
  ['move n4 n3 --lost', 'A lost agent needs no move. Only if n3 is the lost one'],
  ['move n3 n4 --observe', 'does not accept --observe'],
  ['apply --lost', 'Only the move command'],
])('rejects %s', async (words, message) => {
  const { run, read } = await start();
  expect(await run(words, 1)).toContain(message);
  expect(read()).toBe(INVENTORY);
});

test.each([
  [INVENTORY.replace(/ +n[12]:\n/g, ''), '[sqlite-moves]'],
  [`${INVENTORY}      vars: { ansible_user: pi }\n`, 'To make the edit by hand - Move n3'],
])('writes no unsafe edit %#', async (inventory, message) => {
  const { run, read } = await start(inventory);
  expect(await run('move n3 n4', 1)).toContain(message);
  expect(read()).toBe(inventory);
});

test('leaves a symbolic link alone', async () => {
  const { run, read, path } = await start();
  renameSync(path, `${path}.real`);
  symlinkSync('inventory.yml.real', path);
  expect(await run('move n3 n4 -i inventory.yml', 1)).toContain('symbolic links are not followed');
  expect([read(), lstatSync(path).isSymbolicLink()]).toEqual([INVENTORY, true]);
});

test('no file is written if another cannot be', async () => {
  const { session } = await start();
  expect(() => writeFiles(session.pathOf('.'), { first: '', 'inventory.yml/second': '' })).toThrow('Cannot write');
  expect(readdirSync(session.pathOf('.'))).toEqual(['.git', 'inventory.yml']);
});

test.each([
  ['The public addresses are in another file\n# (generated/public.ini).', 0],
  ['generated.ini has the public addresses.', 0],
  ['haproxy.cfg.j2 reads the group server.', 0],
  ['Copied from inventory.yml.template.', 0],
  ['Terraform overwrites this file. Change templates/inventory.yml.tpl instead.', 1],
  ['The source is inventory.tftpl.', 1],
  ['Generated.', 1],
])('with the opening comment %j, a move exits with %i', async (comment, exitCode) => {
  const { run } = await start(`# ${comment}\n${INVENTORY}`);
  expect(await run('move n3 n4', exitCode)).toContain(exitCode === 0 ? 'Wrote' : 'is generated');
});
