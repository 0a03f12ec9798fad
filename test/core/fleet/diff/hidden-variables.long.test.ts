import { expect, test } from 'vitest';
import { OnGitHub } from '../../../docs/on-github.js';
import { adopted, MACS } from '../../../docs/samples/samples.js';
import { withEdit } from '../../../helpers/edits.js';
import { encrypt, HOSTS, repositoryWith } from '../../../helpers/repository-session.js';
import { runHere } from '../../../helpers/run-here.js';

const ON = 'fleet_role_enabled: true\n';
const OTHER = 'timezone: UTC\n';

test.each([
  ['all.yml', ON, 'all/time.yml', OTHER, 'problems'],
  ['all.yml', ON, 'all/.gitkeep', '', 'problems'],
  ['all.yaml', ON, 'all.yml', OTHER, 'problems'],
  ['all.yml', 'github_runner_cluster_role_controller: true\n', 'all/time.yml', OTHER, 'problems'],
  ['all.yml', ON, 'all/main.yml', 'fleet_role_enabled: false\n', 'warnings'],
  ['all.yml', OTHER, 'all/main.yml', ON, 'warnings'],
  ['nas.yml', ON, 'nas/time.yml', OTHER, 'warnings'],
])('%s with %j, hidden by %s with %j, is among the %s', async (file, text, added, addedText, list) => {
  const base = { hosts: `${HOSTS}[nas]\nstore\n`, [`group_vars/${file}`]: text };
  const [cluster] = (await withEdit({ base, head: { [`group_vars/${added}`]: addedText } }, runHere)).json.clusters;
  const mentions = (name) => cluster[name].some(({ code }) => code === 'unread-variables');
  expect(['problems', 'warnings'].filter(mentions)).toEqual([list]);
});

test('a hidden file that is encrypted needs no password', async () => {
  const files = { hosts: HOSTS, 'group_vars/all.yml': encrypt(OTHER), 'group_vars/all/main.yml': ON };
  expect(await (await repositoryWith(files)).run('plan')).not.toContain('all.yml');
});

test('the Macs keep their guards, also at the next merge, until the file is moved', async () => {
  const session = await adopted(MACS);
  const github = await OnGitHub.of(session);
  const before = session.state;
  const hide = () => session.shell('mkdir group_vars/all && echo "timezone: UTC" > group_vars/all/time.yml');
  const { check } = await github.propose('hide', hide);
  expect(check.conclusion).toBe('failure');
  expect(check.summary).toContain('Move the file into that directory');
  expect((await github.merge('hide')).check.conclusion).toBe('failure');
  await github.propose('unrelated', () => session.shell('touch README.md'));
  expect((await github.merge('unrelated')).check.conclusion).toBe('failure');

  const fix = await github.propose('fix', () => session.shell('git mv group_vars/all.yml group_vars/all/'));
  expect(fix.check.conclusion).toBe('success');
  expect((await github.merge('fix')).check.conclusion).toBe('success');
  expect(session.state.machines).toEqual(before.machines);
});
