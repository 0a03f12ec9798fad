import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { WORKFLOW_PATH } from '#workstation/init/workflow/render-workflow.js';
import { readmeWorkflows } from '../helpers/readme-workflows.js';
import type { Reply } from '../helpers/workstation.js';
import {
  ENTER,
  entry,
  expectNoChange,
  FIRST,
  github,
  init,
  logsIn,
  mergeAndPull,
  OAUTH,
  PUBLIC,
  user,
  YES,
} from './github-set-up.js';

const TAILSCALE = `${FIRST} --network tailscale`;
const REVIEWS = { required_pull_request_reviews: { required_approving_review_count: 1 } };
const workflowText = () => readFile(join(user.repository, WORKFLOW_PATH), 'utf8');
const openSecrets = () => [...github.secretsOn('fleet-role-init').keys()];

const changesEnvironment = (write: string) => /environments\/fleet(?!\/secrets)/.test(write);

/** Returns a list that gains each request after which another branch could read a secret. */
function watchForLeaks(): string[] {
  const leaks: string[] = [];
  github.onRequest = (line) => openSecrets().length > 0 && leaks.push(line);
  return leaks;
}

test.each([
  ['a classic rule', { classic: REVIEWS }],
  ['a ruleset', { rules: ['deletion', 'pull_request'] }],
])('with %s, only main ever gets the secrets, and the access is tested there', async (_, protection) => {
  Object.assign(github.protection, protection);
  const leaks = watchForLeaks();
  const output = await init(TAILSCALE, [ENTER, ...OAUTH]);
  expect(output).toMatch(/create the environment fleet.*The plan passed.*the merge tests the access.*Merge https/);
  expect(await workflowText()).toContain('    environment: {name: fleet, deployment: false}\n');
  expect([leaks, [...github.secretsOn('main').keys()]]).toEqual([
    [],
    ['FLEET_SSH_KEY', 'TS_OAUTH_CLIENT_ID', 'TS_OAUTH_SECRET'],
  ]);
  await mergeAndPull();
  const earlier = github.writes.length;
  github.role = 'write';
  expect(await init('', [ENTER])).toContain('The access test passed on main');
  expect(github.writes.slice(earlier)).toEqual(['POST actions/workflows/fleet-role.yml/dispatches']);
});

test.each([
  ['no protection', {}, 'admin'],
  ['a ruleset that lets writers push', { rules: ['non_fast_forward'] }, 'write'],
  ['a rule that the Free plan ignores', { classic: REVIEWS, isUnavailable: true }, 'admin'],
])('with %s, the repository has the key', async (_, protection, role) => {
  Object.assign(github.protection, protection);
  github.role = role;
  expect(await init(PUBLIC)).toMatch(/anyone with write access.*The access test passed/);
  expect([openSecrets(), github.protection.environments.size]).toEqual([['FLEET_SSH_KEY'], 0]);
  expect(await workflowText()).not.toContain('environment');
});

test('a writer stores nothing until an administrator has done what init says', async () => {
  github.protection.classic = REVIEWS;
  github.role = 'write';
  expect(await init(PUBLIC, [], 1)).toMatch(/only an administrator.*create the environment fleet and restrict it/);
  await expectNoChange();
  github.protection.addEnvironment('fleet', ['main']);
  await init(PUBLIC);
  expect([openSecrets(), await logsIn(0)]).toEqual([[], true]);
  expect(github.writes.filter(changesEnvironment)).toEqual([]);
});

test('an environment that admits more than main is neither used nor changed', async () => {
  const { protection } = github;
  protection.rules = ['pull_request'];
  const setUps = [
    () => protection.addEnvironment('fleet'),
    () => protection.addEnvironment('fleet', ['main', 'release-*']),
    () => protection.addEnvironment('fleet', ['main']).patterns.push({ name: 'main', type: 'tag' }),
    () => protection.addEnvironment('fleet', []).secrets.set('OTHER', 'value'),
    () =>
      Object.assign(protection.addEnvironment('fleet', []).policy, {
        protected_branches: true,
        custom_branch_policies: false,
      }),
  ];
  for (const setUp of setUps) {
    setUp();
    expect(await init(PUBLIC, [], 1)).toContain('The environment fleet is not restricted to main');
  }
  await expectNoChange();

  // The environment appears while init waits for the answer.
  protection.environments.clear();
  const answer = async () => protection.addEnvironment('fleet') && 'y';
  expect(await init(PUBLIC, [['Continue?', answer]], 1)).toContain('is not restricted to main');
  expect(github.writes).toEqual([]);
});

test('an owner who protects main later runs init once, and no key or password stays in the repository', async () => {
  await init(`${TAILSCALE} -K`, [['sudo password', 'for-sudo\r'], YES, ...OAUTH]);
  await mergeAndPull();
  const job = (name) => `jobs: { one: { env: { VALUE: "\${{ secrets.${name} }}" } } }\n`;
  await user.commit({
    '.github/workflows/deploy.yml': job('TS_OAUTH_CLIENT_ID'),
    '.github/workflows/recover.yml': job('FLEET_SSH_KEY'),
  });
  await user.git('push', '--quiet');
  const oldKey = github.secrets.get('FLEET_SSH_KEY');
  github.protection.rules = ['pull_request'];
  await init('', [YES, ['sudo password', '\x03']], 1);
  expect(await logsIn(0, github.secrets.get('FLEET_SSH_KEY'))).toBe(true);
  const output = await init('', [YES, ['sudo password', 'for-sudo\r'], ...OAUTH]);
  expect(output).toMatch(/add it in .github\/workflows\/recover.yml.*no key until the merge.*Merge https\S+pull\/2/);
  expect(output).not.toMatch(/tagOwners|create an OAuth client/);
  expect([openSecrets(), await logsIn(0, oldKey), await logsIn(0)]).toEqual([['TS_OAUTH_CLIENT_ID'], false, true]);
  expect(await user.git('diff', '--shortstat', 'main')).toBe('1 file changed, 2 insertions(+), 1 deletion(-)');

  await user.git('switch', 'main');
  await init('--remove');
  expect([...github.secretsOn('main').keys()]).toEqual(['TS_OAUTH_CLIENT_ID']);
});

test("two inventories get an environment each, and the tailnet's login leaves the repository with the second", async () => {
  await user.commit({ 'hosts.ini': `[server]\n${entry(0)}\n`, 'stage/hosts.ini': `[server]\n${entry(1)}\n` });
  await user.git('push', '--quiet');
  github.runJob = async () => true;
  const setUpBoth = async (...replies) => {
    for (const [index, path] of ['hosts.ini', 'stage/hosts.ini'].entries()) {
      await init(`${TAILSCALE} -i ${path}`, [YES, ...replies[index]]);
      await mergeAndPull();
    }
  };
  await setUpBoth(OAUTH, []);
  github.protection.rules = ['pull_request'];
  await setUpBoth(OAUTH, OAUTH);
  expect([openSecrets(), [...github.protection.environments.keys()]]).toEqual([[], ['fleet', 'fleet-stage-hosts']]);
});

test("the user's own workflow and key are used only once no other branch can read the key", async () => {
  await user.commit({ [WORKFLOW_PATH]: readmeWorkflows()[0] });
  await user.git('push', '--quiet');
  github.secrets.set('FLEET_SSH_KEY', 'by hand');
  github.protection.classic = REVIEWS;
  const keep: Reply = ['Replace your', '\r'];
  const [, line] = /Add "(.*?)" to each job/.exec(await init(PUBLIC, [keep], 1));
  await user.write(WORKFLOW_PATH, (await workflowText()).replace('  hosts:\n', `$&    ${line}\n`));
  expect(await init(PUBLIC, [keep, ['Replace the secret', '\r']], 1)).toContain('Every branch can read FLEET_SSH_KEY');
  expect(github.writes).toEqual([]);
  await init(PUBLIC, [keep, ['Replace the secret', 'y'], YES]);
  expect([openSecrets(), await logsIn(0)]).toEqual([[], true]);
});

test.each(['from the start', 'later'])('if main is protected %s, init continues after each request', async (when) => {
  if (when === 'later') {
    await init(TAILSCALE, [YES, ...OAUTH]);
    await mergeAndPull();
  }
  github.protection.rules = ['pull_request'];
  const before = new Map(github.secrets);
  // Without the repository's details, init offers only to write the files.
  const seen = new Set(['GET /repos/octo/fleet']);
  const leaks: string[] = [];
  github.losesAnswer = (line) => {
    for (const [name, value] of github.secretsOn('other')) if (before.get(name) !== value) leaks.push(line);
    // The environment is read again after each request that changes it.
    const stage = line.includes('environments') ? github.writes.filter(changesEnvironment).length : '';
    return seen.size < seen.add(line + stage).size;
  };
  for (let code = 1; code !== 0;) {
    const stored = github.protection.secretsOn('main');
    const missing = OAUTH.filter((_, index) => !stored.has(['TS_OAUTH_CLIENT_ID', 'TS_OAUTH_SECRET'][index]));
    const earlier = seen.size;
    const result = await user.terminal(`init ${TAILSCALE}`.split(' '), [YES, ...missing]);
    ({ code } = result);
    expect(code === 0 || seen.size > earlier, result.output).toBe(true);
  }
  expect(leaks).toEqual([]);
  expect(seen.size).toBeGreaterThan(20);
  expect([openSecrets(), github.secretsOn('main').size, await logsIn(0), await logsIn(1)]).toEqual([[], 3, true, true]);
  expect(github.writes.filter(changesEnvironment)).toEqual([
    'PUT environments/fleet',
    'POST environments/fleet/deployment-branch-policies',
  ]);
});
