import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { withDigestLine, withoutDigestLine } from '#workstation/init/workflow/digest-line.js';
import { choicesIn } from '#workstation/init/workflow/existing-workflow.js';
import { WORKFLOW_PATH } from '#workstation/init/workflow/render-workflow.js';
import { RELEASE } from '../../../compatibility/contract/release.js';
import { exampleHosts, INVENTORY } from '../../../docs/samples/samples.js';
import { Session } from '../../../docs/session.js';

const INIT = 'init --yes --no-observe';

async function start() {
  const session = await Session.start(INVENTORY, exampleHosts());
  onTestFinished(() => session.close());
  const path = session.pathOf(WORKFLOW_PATH);
  mkdirSync(session.pathOf('.github/workflows'), { recursive: true });
  return { session, read: () => readFileSync(path, 'utf8'), write: (text: string) => writeFileSync(path, text) };
}

/** What an init writes whose template lacks a field of the form. */
const fromOtherTemplate = (text: string) =>
  withDigestLine(withoutDigestLine(text).replace(/^ {6}abandon:\n.*\n.*\n|^ +abandon: .*\n/gm, ''));

const withNewVersions = (text: string) =>
  text
    .replace(/(?<=tailscale\/github-action@).*/, `${'b'.repeat(40)} # v4.9.0`)
    .replace(/(?<=\/fleet-role@).*/g, `${'c'.repeat(40)} # v1.1.0`);

test("an unedited workflow from another template is updated, and keeps a bot's versions", async () => {
  const { session, read, write } = await start();
  await session.run(`${INIT} --network tailscale`);
  const current = withNewVersions(read());
  write(withNewVersions(fromOtherTemplate(read())));
  expect(read()).not.toContain('abandon');
  expect(await session.run(INIT)).not.toContain('a secret, not shown');
  expect(read()).toBe(current);
});

test.each([
  ['an input', / {10}host:/, '          drain: evict\n$&'],
  ['a comment', /^jobs:/m, '# Ask the platform team first.\n$&'],
  ['the review', /^ +require-reviewed-plan: .*\n/m, ''],
  ["one job's version", /(?<=\/fleet-role@).*/, 'v2.0.0'],
])('an edit of %s is kept until --overwrite replaces it', async (_, from, to) => {
  const { session, read, write } = await start();
  await session.run(`${INIT} --network tailscale`);
  const edited = read().replace(from, to);
  write(edited);
  expect(await session.run(INIT)).toContain('--overwrite');
  expect(read()).toBe(edited);
  await session.run(`${INIT} --overwrite`);
  expect(read()).not.toBe(edited);
});

test('an edit of a choice needs no new digest, and stays when another choice changes', async () => {
  const { session, read, write } = await start();
  await session.run(`${INIT} --network tailscale`);
  write(read().replace('ubuntu-latest', 'ubuntu-24.04'));
  expect(await session.run(INIT)).toContain('No file needs to be written');
  await session.run(`${INIT} --comment`);
  expect(choicesIn(read())).toMatchObject({ planRunsOn: ['ubuntu-24.04'], comment: true });
});

test('a selection of clusters is not dropped without a question', async () => {
  const { session, read } = await start();
  await session.run(`${INIT} --network tailscale --cluster-groups k3s_cluster`);
  expect(await session.run(INIT)).toContain('--overwrite');
  expect(read()).toContain('cluster-groups: k3s_cluster');
});

test("the release's workflow has no digest, and keeps its choices when --overwrite replaces it", async () => {
  const { session, read, write } = await start();
  const released = RELEASE.workflow.replaceAll('hosts.ini', 'inventory.yml');
  write(released);
  expect(await session.run(INIT)).toContain('--overwrite');
  expect(read()).toBe(released);
  await session.run(`${INIT} --overwrite`);
  expect(read()).toContain('only-outdated');
  expect(choicesIn(read())).toMatchObject({ action: 'OWNER/fleet-role@v1.0.0', network: 'tailscale', branch: 'main' });
});

test("a bot's update of the actions leaves the workflow init's own, and stays in it", async () => {
  const { session, read, write } = await start();
  await session.run(`${INIT} --network tailscale`);
  const updated = withNewVersions(read());
  write(updated);
  expect(await session.run(INIT)).toContain('No file needs to be written');
  await session.run(`${INIT} --comment`);
  expect(read().match(/uses: .*/g)).toEqual(updated.match(/uses: .*/g));
  expect(read()).toContain('comment: true');
});
