import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { Session } from '../../docs/session.js';
import { flat, INVENTORY } from '../../engine/commands/five-hosts.js';
import { readmeWorkflows } from '../../helpers/readme-workflows.js';
import { fleetOf } from '../../model/run.js';
import { COLLECTION, INI, VAULT_FILE, writeFiles } from '../init/layouts.js';

const INIT = 'init --yes --no-observe --network terminal';

/** A clone whose origin has these files. */
async function cloneWith(files: Record<string, string>) {
  const session = await Session.start(INVENTORY, fleetOf(['SS', 'SS', 'SS', 'AA', 'AA']));
  onTestFinished(() => session.close());
  session.shell('git rm -q inventory.yml');
  writeFiles(session.pathOf('.'), files);
  session.commit();
  session.shell('git clone -q --bare . ../origin; git remote add origin ../origin; git fetch -q origin');
  const run = async (words: string, exitCode = 0) => flat(await session.run(words, { exitCode }));
  return { session, run };
}

const forInit = () => cloneWith({ 'hosts.ini': INI, 'group_vars/all.yml': 'k3s_token: changeme\n' });
const forMove = () => cloneWith({ 'inventory.yml': INVENTORY, '.github/workflows/fleet.yml': readmeWorkflows()[0] });

test.each([
  ['YAML', { 'hosts.ini': COLLECTION }],
  ['INI', { 'hosts.ini': COLLECTION, 'group_vars/all.yml': VAULT_FILE }],
  [
    'a YAML inventory',
    { 'hosts.yml': 'server:\n  hosts: { n1: }\nagent:\n  hosts: { n2: }\n', 'group_vars/all.yml': VAULT_FILE },
  ],
])("an earlier init's lines in %s need no review, whether or not they are committed", async (_, files) => {
  const { session, run } = await cloneWith(files);
  expect(await run(INIT)).not.toContain('publishes');
  expect(await run(INIT)).toMatch(/^(?!.*publishes).*git commit/);
  session.shell("git add --all; git commit -qm 'ci: set up fleet-role'");
  expect(await run(`${INIT} --dry-run`)).not.toContain('publishes');
});

test('init shows added and deleted lines and unpushed commits, and hides a secret that an edit deletes', async () => {
  const { session, run } = await forInit();
  session.shell('echo first >notes; git add notes; git commit -qm "Take notes"; echo "zone: a" >group_vars/all.yml');
  const screen = await run(`${INIT} --dry-run`);
  expect(screen).toMatch(/publishes.*\+Take notes.*notes of commit \w+ \+first.*-\(a secret, not shown\) \+zone: a/);
  expect(screen).not.toContain('changeme');
});

test.each([
  ['an edit', ''],
  ['an edit that git was told to overlook', 'git update-index --assume-unchanged group_vars/all.yml'],
])('init refuses a token that replaces a placeholder in %s', async (_, command) => {
  const { session, run } = await forInit();
  session.shell(`echo 'k3s_token: only-here' >group_vars/all.yml; ${command}`);
  for (const screen of [await run(`${INIT} --dry-run`, 1), await run(INIT)]) {
    expect(screen).toContain('Do not commit k3s_token in group_vars/all.yml');
    expect(screen).not.toMatch(/only-here|git commit/);
  }
});

test('init refuses a secret that a later commit has deleted, until the advised command has run', async () => {
  const { session, run } = await forInit();
  session.shell(
    'echo "a: tskey-auth-plain" >n.yml; git add n.yml; git commit -qm a; git rm -q n.yml; git commit -qm b',
  );
  const screen = await run(`${INIT} --dry-run`, 1);
  expect(screen).toMatch(/^(?!.*tskey).*Do not push line 1 in n.yml of commit/);
  session.shell(/git reset --soft \w+/.exec(screen)[0]);
  expect(await run(`${INIT} --dry-run`)).not.toMatch(/publishes|Do not/);
});

test('after a false alarm, init first advises publishing the line, and accepts it once that is done', async () => {
  const { session, run } = await forInit();
  session.shell("echo 'topologyKey: kubernetes.io/hostname' >>group_vars/all.yml");
  expect(await run(`${INIT} --dry-run`, 1)).toMatch(/If it is no secret, commit and push it yourself.*ansible-vault/);
  session.commit();
  expect(await run(`${INIT} --dry-run`, 1)).toMatch(/If it is no secret, push your commits yourself.*git reset/);
  session.shell('git push -q origin main');
  expect(await run(`${INIT} --dry-run`)).not.toContain('Do not');
});

test('init refuses a binary file, which it cannot show', async () => {
  const { session, run } = await forInit();
  session.shell("printf 'a\\0b' >keys.db; git add keys.db; git commit -qm a");
  expect(await run(`${INIT} --dry-run`, 1)).toContain('Do not push the binary file keys.db');
});

test('move shows what else its commands publish, and follows the convention of the commits', async () => {
  const { session, run } = await forMove();
  session.shell('echo first >notes; git add notes; git commit -qm "docs: take notes"; echo "# Mine" >>inventory.yml');
  expect(await run('move n3 n4')).toMatch(/publishes.*\+first.*\+# Mine.*git commit -m 'chore: replace the server/);
});

test('move writes its edit, but prints no command that would publish a secret', async () => {
  const { session, run } = await forMove();
  session.shell('echo "# ansible_become_password: only-here" >>inventory.yml');
  const before = readFileSync(session.pathOf('inventory.yml'), 'utf8');
  expect(await run('move n3 n4 --dry-run')).toContain('Do not commit ansible_become_password');
  const screen = await run('move n3 n4');
  expect(screen).toMatch(/Do not commit ansible_become_password.*Then commit inventory.yml, and open a pull request/);
  expect(screen).not.toMatch(/only-here|git (?:commit|push)/);
  expect(readFileSync(session.pathOf('inventory.yml'), 'utf8')).not.toBe(before);
});

test('move starts a branch on main, although the clone remembers another default branch', async () => {
  const { session, run } = await forMove();
  session.shell('git push -q origin main:master; git remote set-head origin master');
  expect(await run('move n3 n4')).toContain('git switch -c move-n3-n4');
});
