import { rm } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { readEvent } from '#adapters/github/events.js';
import { readSettings } from '#core/settings/settings.js';
import { GitRepository } from '../../helpers/git-server.js';
import { runHere } from '../../helpers/run-here.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { loseDatastore, powerOff } from '../../model/events.js';
import { quiesce } from '../../model/fleet.js';
import { adopted, flat } from './five-hosts.js';

const RECOVER = { mode: 'recover', host: 'n1' };
const settingsOf = (inputs) => readSettings((name) => inputs[name] ?? '');
const on = (event, branch = 'main') =>
  readEvent(
    { GITHUB_EVENT_NAME: event, GITHUB_REF: `refs/heads/${branch}`, GITHUB_SHA: 'a'.repeat(40) },
    { repository: { default_branch: 'main' } },
    settingsOf({ ...RECOVER, confirm: 'k3s_cluster' }),
  );

test.each(['push', 'pull_request', 'pull_request_target', 'merge_group', 'schedule', 'workflow_run'])(
  'a recovery never runs on %s',
  (event) => {
    expect(() => on(event)).toThrow(`Cannot run recover on the ${event} event`);
  },
);

test('a recovery is dispatched on the fleet branch only', () => {
  expect(on('workflow_dispatch')).toMatchObject({ mode: 'recover', contactsHosts: true });
  expect(() => on('workflow_dispatch', 'topic')).toThrow('the fleet branch is main');
});

test.each([
  [{ mode: 'recover' }, 'requires a host'],
  [{ mode: 'apply', snapshot: 'a' }, 'Only recover accepts the input snapshot'],
  [{ mode: 'apply', abandon: 'true' }, 'Only recover, restart or upgrade accepts the input abandon'],
  [{ ...RECOVER, snapshot: './a' }, 'must be on the host'],
  [{ ...RECOVER, snapshot: 's3://bucket/a' }, 'must be on the host'],
])('%j is rejected', (inputs, message) => {
  expect(() => settingsOf(inputs)).toThrow(message);
});

test("a location from k3s's snapshot list is a path", () => {
  expect(settingsOf({ ...RECOVER, snapshot: 'file:///data/a' }).snapshot).toBe('/data/a');
});

test('the record of an upgrade names a snapshot as HOST:PATH, which is a path on that host alone', () => {
  expect(settingsOf({ ...RECOVER, snapshot: 'n1:/data/a' }).snapshot).toBe('/data/a');
  expect(() => settingsOf({ ...RECOVER, snapshot: 'n2:/data/a' })).toThrow('must be on the host');
});

test.each([
  [{ confirm: 'yes' }, true, 'confirm is "yes", but n1 is in the cluster k3s_cluster'],
  [{ host: 'n2' }, true, 'n2 is declared as an agent'],
  [{}, false, 'Set fleet_role_enabled to true'],
])('%j with fleet_role_enabled=%s fails before any host is contacted', async (inputs, isEnabled, message) => {
  const repository = await temporaryFolder('recover');
  onTestFinished(() => rm(repository, { recursive: true, force: true }));
  const inventory = `[server]\nn1\n[agent]\nn2\n[k3s_cluster:children]\nserver\nagent\n[all:vars]\nfleet_role_enabled=${isEnabled}\n`;
  const ref = await (await GitRepository.create(repository)).commit({ 'hosts.ini': inventory });
  await expect(runHere({ ...RECOVER, repository, ref, ...inputs })).rejects.toThrow(message);
});

test('a recovery names the servers that it could not rejoin', async () => {
  const session = await adopted();
  session.state = quiesce(['n2', 'n3'].reduce(powerOff, session.state));
  const screen = await session.run('recover n1 --force-unreachable --confirm k3s_cluster');
  expect(flat(screen)).toContain('Next, repair or replace n2 and n3. For the commands, run');
  expect(screen).toContain('docs/trouble/recovery.md#5-restore-fault-tolerance');
});

test('a recovery that has rejoined every server advises no replacement', async () => {
  const session = await adopted();
  session.state = quiesce(['n2', 'n3'].reduce(loseDatastore, session.state));
  const screen = flat(await session.run('recover n1 --confirm k3s_cluster'));
  expect(screen).toContain('Done:');
  expect(screen).not.toMatch(/Next, re|your playbook/);
  await session.run('status');
});

test('a recovery waits for a server that has crashed lately before it has a plan', async () => {
  const session = await adopted();
  session.state = quiesce(['n2', 'n3'].reduce(loseDatastore, session.state));
  const distort = (observed) => {
    observed.hosts.get('n1').services.value.server.isOnProbation = true;
    return observed;
  };
  const screen = flat(await session.run('recover n1 --dry-run', { distort }));
  expect(screen).toContain('Recover k3s_cluster from the datastore on n1.');
});
