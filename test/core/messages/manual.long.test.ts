import { cpSync, globSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { manualLink, setManualRoot } from '#core/messages/manual.js';
import { escapeProse } from '#core/report/formats/escape.js';
import { read, root } from '../../docs/markdown.js';
import { adopted, INVENTORY } from '../../docs/samples/samples.js';
import { runAction } from '../../helpers/action.js';
import { command } from '../../helpers/command.js';
import { encrypted } from '../../helpers/playbooks.js';
import { stringsIn } from '../../helpers/source-strings.js';
import { Workstation } from '../../helpers/workstation.js';
import { powerOff } from '../../model/events.js';

const RELEASE = 'https://github.com/OWNER/fleet-role/blob/v1.0.0/';
const ENABLED = `${INVENTORY}    fleet_role_enabled: true\n`;
const WITH_NEW_AGENT = ENABLED.replace('node5:', 'node5:\n        node6:');

afterEach(() => setManualRoot(''));

async function workstation() {
  const user = await Workstation.create();
  onTestFinished(() => user.close());
  return { user, base: await user.commit({ 'inventory.yml': ENABLED }) };
}

/** Plans a new agent with a copy of the package, whose directory has a space as Node.js version managers' do on a Mac. */
async function planWithCopy(manifest: object) {
  const { user } = await workstation();
  const directory = join(realpathSync(user.home), 'Application Support/fleet-role');
  for (const name of ['dist', 'docs', 'action.yml'])
    cpSync(join(root, name), join(directory, name), { recursive: true });
  await user.write(join(directory, 'package.json'), JSON.stringify({ version: '1.0.0', ...manifest }));
  await user.write('inventory.yml', WITH_NEW_AGENT);
  const words = ['-i', `PATH=${process.env.PATH}`, process.execPath, join(directory, 'dist/index.js'), 'plan'];
  return { user, screen: await command('env', words, { cwd: user.repository }) };
}

test('a page that the CLI names can be opened from the fleet repository', async () => {
  const { user, screen } = await planWithCopy({});
  const pages = screen.match(/'\/.*\.md'|\S*\.md\S*/g) ?? [];
  expect(pages.length).toBeGreaterThan(1);
  for (const page of pages) expect(await command('sh', ['-c', `cat ${page}`], { cwd: user.repository })).toMatch(/^# /);
});

test('a release names the page on GitHub, at its own version', async () => {
  const { screen } = await planWithCopy({ repository: 'github:OWNER/fleet-role' });
  expect(screen).toContain(`${RELEASE}docs/trouble/repair-server.md#without-a-spare-agent`);
});

test('the Action links to the page at its own version, even if a hidden value is part of the URL', async () => {
  const { user, base } = await workstation();
  const ref = await user.commit({
    'inventory.yml': `${ENABLED}    k3s_version: v1.33.6+k3s1\n`,
    'group_vars/k3s_cluster.yml': encrypted('ansible_user: homelab7\n'),
  });
  const { outputs } = await runAction({
    inputs: { mode: 'plan', repository: user.repository, ref, 'base-ref': base, 'vault-password': 'pw' },
    env: {
      GITHUB_SERVER_URL: 'https://github.com',
      GITHUB_ACTION_REPOSITORY: 'homelab7/fleet-role',
      GITHUB_ACTION_REF: 'v1',
    },
  });
  expect(outputs.summary).toMatch(/\[`(docs\/guide\/upgrade-k3s.md)`\]\(http\S+\/homelab7\/fleet-role\/blob\/v1\/\1\)/);
});

test.each([
  `${RELEASE}docs/../../../x.md`,
  `${RELEASE}docs/a.md)@someone`,
  'https://example.org/docs/a.md',
  'docs/a.md',
])("a user's text %s does not become a link", (text) => {
  setManualRoot(RELEASE);
  expect(escapeProse(text)).toBe(`\`${text}\``);
});

test('a section is set apart from the path of its file', () => {
  setManualRoot('/opt/fleet-role/');
  expect(manualLink('docs/trouble/upgrade-problems.md#go-back')).toBe(
    '/opt/fleet-role/docs/trouble/upgrade-problems.md (section go-back)',
  );
});

test('a run that shows codes says once where they are explained, and still ends with its result', async () => {
  const session = await adopted();
  const references = (screen: string) => screen.split(`${RELEASE}docs/messages.md`).length - 1;
  expect(references(await session.run('status'))).toBe(0);
  expect(references(await session.run('move node3 node4'))).toBe(1);
  session.commit();
  const applied = await session.run('apply');
  expect(references(applied)).toBe(1);
  expect(applied).toMatch(/\nApplied: .*$/);
  session.state = powerOff(session.state, 'node2');
  for (const words of ['status', 'drift', 'restart', 'restart --dry-run --verbose'])
    expect(references(await session.run(words, { exitCode: 1 })), words).toBe(1);
  session.edit('-        node1:\n+        node1: [\n');
  for (const words of ['plan', 'init --no-workflow'])
    expect(references(await session.run(words, { exitCode: 1 })), words).toBe(1);
});

test('no sentence in the source names a page without manualLink', () => {
  const sentences = globSync('src/**/*.ts', { cwd: root }).flatMap((path) => stringsIn(read(path), 'cli'));
  expect(sentences.filter(({ text }) => /[ (]docs\/[\w/-]+\.md/.test(text))).toEqual([]);
});
