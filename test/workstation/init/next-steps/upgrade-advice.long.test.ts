import { describe, expect, test } from 'vitest';
import { ENABLED, encrypt, HOSTS, repositoryWith, WITH_PASSWORD } from '../../../helpers/repository-session.js';

const INIT = 'init --yes --no-observe --no-workflow';
const OLD = 'v1.33.6+k3s1';
const NEW = 'v1.33.7+k3s3';
const LINE = `k3s_version: ${OLD}\n`;
const DEFAULTS = 'roles/k3s/defaults/main.yml';
const play = (text: string, hosts = 'all') => `- hosts: ${hosts}\n  ${text}\n`;

/** What init says about the version in a repository with these files. */
async function adviceFor(files, options = '') {
  const repository = await repositoryWith({ 'hosts.ini': HOSTS, ...files });
  const output = await repository.run(INIT + options);
  const [advice = ''] = /fleet-role does not read the k3s.*?(?= With fleet_role_upgrade|$)/.exec(output) ?? [];
  return { ...repository, output, advice };
}

describe('fleet_role_upgrade', () => {
  test('is mentioned, and left off', async () => {
    const { output, read } = await adviceFor({ 'group_vars/all.yml': LINE });
    expect(output).toContain(
      'With fleet_role_upgrade, every apply installs the declared version. init leaves that off',
    );
    expect(read('group_vars/all.yml')).not.toContain('fleet_role_upgrade');
  });

  test('is not mentioned if no file has a version', async () => {
    expect((await adviceFor({})).output).not.toMatch(/k3s upgrades|init leaves/);
  });

  test.each([true, false])('is not mentioned if it is %s', async (value) => {
    const { output } = await adviceFor({ 'group_vars/all.yml': `${LINE}fleet_role_upgrade: ${value}\n` });
    expect(output).not.toMatch(/k3s upgrades|init leaves/);
  });
});

const SERVER_DEFAULTS = 'roles/server/defaults/main.yml';

test.each([
  ["a role's defaults", { [DEFAULTS]: `---\n${LINE}` }, `${DEFAULTS}:2`, 'Copy'],
  ["a role's vars", { 'roles/k3s/vars/main.yml': LINE }, 'roles/k3s/vars/main.yml:1', 'Remove'],
  ["a play's vars", { 'site.yml': play(`vars:\n    k3s_release_version: "${OLD}"`) }, 'site.yml:3', 'Remove'],
  ["a role's parameter", { 'site.yml': play(`roles:\n    - role: k3s\n      ${LINE}`) }, 'site.yml:4', 'Remove'],
  [
    'a file in vars_files',
    { 'site.yml': play('vars_files: [config/versions.yml]'), 'config/versions.yml': LINE },
    'config/versions.yml:1',
    'Remove',
  ],
  ['unread group_vars', { 'plays/k3s/group_vars/all.yml': LINE }, 'plays/k3s/group_vars/all.yml:1', 'Remove'],
  [
    'two plays',
    { 'site.yml': play(`vars:\n    ${LINE}`, 'server') + play(`vars:\n    ${LINE}`, 'agent') },
    'site.yml:3 and site.yml:7',
    'Remove',
  ],
  [
    'a play that overrides a default',
    { 'site.yml': play(`vars:\n    ${LINE}`), [DEFAULTS]: 'k3s_version: v1.21.1+k3s1\n' },
    'site.yml:3',
    'Remove',
  ],
  [
    'a role beside a vendored one',
    { [DEFAULTS]: LINE, 'roles/owner.k3s/defaults/main.yml': 'k3s_release: v1.21.1+k3s1\n' },
    `${DEFAULTS}:1`,
    'Copy',
  ],
  ['a variable of another name', { [DEFAULTS]: `cluster_release: ${OLD}\n` }, `${DEFAULTS}:1`, 'Replace'],
  ['a nested value', { [DEFAULTS]: `releases:\n  k3s:\n    tag: ${OLD}\n` }, `${DEFAULTS}:3`, 'Replace'],
  [
    "a task's environment",
    { 'roles/k3s/tasks/main.yml': `- command: sh install.sh\n  environment:\n    INSTALL_K3S_VERSION: ${OLD}\n` },
    'roles/k3s/tasks/main.yml:3',
    'Replace',
  ],
  [
    'a variable of another name in the inventory',
    { 'hosts.ini': `${HOSTS}[all:vars]\nk3s_install_version=${OLD}\n` },
    'hosts.ini:9',
    'Replace',
  ],
  [
    'two roles with different releases',
    { [DEFAULTS]: LINE, [SERVER_DEFAULTS]: `server_release: ${NEW}\n` },
    `${DEFAULTS}:1 (${OLD}) and ${SERVER_DEFAULTS}:1 (${NEW})`,
    'Choose',
  ],
])('after the advice for %s, a plan sees a version edit', async (_, files, places, verb) => {
  const { advice, session, run, read, write } = await adviceFor(files);
  expect(advice).toContain(` in ${places}. `);
  expect(advice).toContain(`. ${verb} `);
  expect(advice.includes('Remove')).toBe(verb === 'Remove');

  const [, variable, target] = /(?:Copy|[Ss]et) (\w+) .*? (\S+\.yml)[.,]/.exec(advice) ?? [];
  const editLines = (pattern: RegExp, edit: (line: string) => string) => {
    for (const [, file, number] of (pattern.exec(advice)?.[1] ?? '').matchAll(/(\S+):(\d+)/g)) {
      const lines = read(file).split('\n');
      write({ [file]: lines.with(number - 1, edit(lines[number - 1])).join('\n') });
    }
  };
  editLines(/Remove it from (.*?), where/, () => '');
  editLines(/Replace the version in (.*?) with/, (line) => line.replace(/v1\.\S+/, `"{{ ${variable} }}"`));
  write({ [target]: `${read(target)}${variable}: ${OLD}\n` });
  session.commit();
  expect(await run(INIT)).not.toContain('does not read');

  write({ [target]: read(target).replace(OLD, NEW) });
  expect(await run('plan')).toContain(`${variable} changes from ${OLD} to ${NEW}`);
});

test('the new variable is not one that a play derives from the old one', async () => {
  const { advice } = await adviceFor({
    'site.yml': play(`vars:\n    cluster_release: ${OLD}\n    k3s_version: "{{ cluster_release }}"`),
  });
  expect(advice).toContain('Replace the version in site.yml:3 with "{{ install_k3s_version }}".');
});

test('a Renovate comment moves with the line', async () => {
  const { advice } = await adviceFor({ [DEFAULTS]: `# renovate: depName=k3s-io/k3s\n${LINE}` });
  expect(advice).toContain('Move the Renovate comment to the new line.');
});

test('the version does not go into an encrypted file', async () => {
  const { advice } = await adviceFor({ [DEFAULTS]: LINE, 'group_vars/all.yml': encrypt('a: 1\n') });
  expect(advice).toContain('to the variables of the group all in hosts.ini,');
});

test.each([
  ['the inventory declares it', { [DEFAULTS]: LINE, 'group_vars/all.yml': `k3s_version: ${NEW}\n` }],
  ['the inventory empties it', { [DEFAULTS]: LINE, 'group_vars/all.yml': 'k3s_version: ""\n' }],
  ['a play overrides it with a channel', { [DEFAULTS]: LINE, 'site.yml': play('vars: { k3s_version: stable }') }],
  ['it is in a sample inventory', { 'inventory/sample/group_vars/all.yml': LINE }],
  ["it is in a role's test", { 'roles/k3s/molecule/default/converge.yml': play(`vars:\n    ${LINE}`) }],
  ['it belongs to another inventory', { 'web/hosts': '[web]\nw\n', 'web/group_vars/all.yml': LINE }],
  ['it is for other hosts', { 'site.yml': play(`vars:\n    ${LINE}`, 'staging') }],
  ['it is in a manifest', { 'apps/plan.yaml': `kind: Plan\nspec:\n  version: ${OLD}\n` }],
  ['it is a lower bound', { [DEFAULTS]: `k3s_min_version: ${OLD}\n` }],
  ['it is commented out', { [DEFAULTS]: `# ${LINE}` }],
  ['other text follows it', { [DEFAULTS]: `k3s_version: ${OLD}-made-up-secret\n` }],
  ['its file is invalid', { [DEFAULTS]: `${LINE}a: [\n` }],
  ['its file has an alias of itself', { [DEFAULTS]: `${LINE}a: &a { b: *a }\n` }],
  ['its path has a control character', { 'roles/k3s\u001b[2J/defaults/main.yml': LINE }],
  ['its file is too large', { [DEFAULTS]: LINE + '#\n'.repeat(150_000) }],
])('init names no version if %s', async (_, files) => {
  const { output, advice } = await adviceFor(files, ' -i hosts.ini');
  expect(output).toContain('Next steps');
  expect(advice).toBe('');
});

test('a decrypted release is not printed', async () => {
  const files = { 'hosts.ini': ENABLED, 'group_vars/all.yml': encrypt(`cluster_release: ${OLD}\n`) };
  expect((await adviceFor(files, ` ${WITH_PASSWORD}`)).output).not.toContain(OLD);
});
