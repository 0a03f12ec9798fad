import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { OnGitHub } from '../docs/on-github.js';
import { adopted, MACS } from '../docs/samples/samples.js';
import { FORM_URL } from '../helpers/front-end.js';
import { followEdit, readForm } from '../helpers/read-advice.js';
import { loseDatastore, powerOff, reconnect } from '../model/events.js';

// An operator who has only GitHub does what the Markdown says.

const SLOW = { timeout: 120_000 };

function edit({ session }: OnGitHub, markdown: string): void {
  const files = followEdit(markdown, (file) => readFileSync(session.pathOf(file), 'utf8'));
  for (const [file, content] of Object.entries(files)) writeFileSync(session.pathOf(file), content);
}

function listRunningServers({ session }: OnGitHub, dead: string): string[] {
  const machines = Object.entries(session.state.machines);
  return machines.filter(([name, { server }]) => name !== dead && server === 'runs').map(([name]) => name);
}

test('the drift issue leads through the rejoin of a Mac, and the replacement of another', SLOW, async () => {
  const on = await OnGitHub.of(await adopted(MACS));
  const readIssue = (): string => on.github.issues.at(-1)?.body ?? '';
  on.session.state = loseDatastore(on.session.state, 'mini3');
  const { log } = await on.nightly();
  expect(readIssue()).toContain(`](${FORM_URL})`);
  expect(log).toContain(FORM_URL);
  expect(readIssue() + log).not.toContain('fleet-role rejoin');
  expect((await on.manual(readForm(readIssue()))).check.title).toMatch(/^Applied: Rejoin mini3/);

  on.session.state = powerOff(on.session.state, 'mini1');
  await on.nightly();
  on.session.state = reconnect(on.session.state, 'mini1');
  await on.manual(readForm(readIssue()));
  expect(on.github.issues.map(({ state }) => state)).toEqual(['closed', 'closed']);

  on.session.state = powerOff(on.session.state, 'mini1');
  await on.nightly();
  expect((await on.propose('replace', () => edit(on, readIssue()))).check.conclusion).toBe('success');
  expect((await on.merge('replace')).check.conclusion).toBe('success');
  expect(listRunningServers(on, 'mini1')).toEqual(['mini2', 'mini3', 'mini4']);
});

test('an apply that is refused because the demoted server is dead names the edit that gets through', SLOW, async () => {
  const on = await OnGitHub.of(await adopted());
  on.session.state = powerOff(on.session.state, 'node2');
  const { summary } = (await on.manual({ mode: 'status' })).check;
  await on.propose('swap', () => edit(on, summary.replace(/; in `group_vars.*?`\. To have/, '. To have')));
  const { check } = await on.merge('swap');
  expect(check.conclusion).toBe('failure');
  await on.propose('lost', () => edit(on, check.summary));
  expect((await on.merge('lost')).check.conclusion).toBe('success');
  expect(listRunningServers(on, 'node2')).toEqual(['node1', 'node3', 'node4']);
});
