import { Vault } from 'ansible-vault';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { readFleet } from '#core/fleet/read-fleet.js';
import { ageKeyStep, sopsSteps } from '#workstation/init/next-steps/sops-steps.js';
import { DEFAULT_NAMES } from '#workstation/init/workflow/workflow-names.js';
import { Checkout } from '#workstation/inventory-editor/checkout.js';
import { readProject } from '#workstation/inventory-editor/project.js';
import { Session } from '../../docs/session.js';
import { flat, INVENTORY } from '../../engine/commands/five-hosts.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';
import { fleetOf } from '../../model/run.js';
import { INI, VAULT_FILE, writeFiles } from './layouts.js';

// test/e2e/init.e2e.ts runs the workflow with the real sops.

const [A, B] = ['a', 'c'].map((letter) => `age1${letter.repeat(58)}`);
const encrypted = (name: string, recipients = [A]) =>
  stringify({ [name]: 'ENC[AES256_GCM,data:x]', sops: { age: recipients.map((recipient) => ({ recipient })) } });
const commit = (files) => commitOf({ 'hosts.ini': INI, ...files });
const projectOf = (files, text: string) =>
  readProject(new Checkout('.'), commit(files), { ...NO_INPUTS, sops: () => ({ text }) });

test.each([
  ['ansible_user: ops', '', true, false],
  ['ansible_port: 2222', '', true, false],
  ['ansible_become_password: pw', '', true, false],
  ['hidden: pw', 'ansible_become_password: "{{ hidden }}"', true, false],
  ['hidden: 2222', 'ansible_port: "{{ hidden }}"', true, false],
  ['hidden: v1.34.1+k3s1', 'k3s_version: "{{ hidden }}"', true, false],
  ['ansible_host: 192.0.2.1', '', true, true],
  ['api_endpoint: 192.0.2.9', '', true, true],
  ['token: abc', '', false, false],
])(
  'with %s under SOPS and %j, hosts needs the key: %s, and it hides addresses: %s',
  async (secret, plain, connects, hides) => {
    const files = { 'host_vars/n2.sops.yml': encrypted(secret.split(':')[0]), 'host_vars/n2.yml': plain };
    expect(await projectOf(files, secret)).toMatchObject({
      sops: { connects },
      hiddenBy: { sops: hides ? 'addresses' : 'nothing' },
    });
  },
);

test.each([
  [[B], 'FLEET_SOPS_AGE_KEY', `needs the age key for ${B}:`],
  [[], 'FLEET_SOPS_AGE_KEY', 'sops updatekeys --yes ./host_vars/n2.sops.yml'],
  [[B], '# Mine', 'cannot decrypt'],
])('with the recipients %j and %s in the workflow, the steps say: %s', async (recipients, workflow, text) => {
  const files = {
    'host_vars/n1.sops.yml': encrypted('ansible_user', [A, B]),
    'host_vars/n2.sops.yml': encrypted('ansible_user', recipients),
  };
  const project = await projectOf(files, 'ansible_user: ops');
  const [step = ageKeyStep(project)] = sopsSteps({
    project,
    spec: { branch: 'main' },
    names: DEFAULT_NAMES,
    text: workflow,
  });
  expect(step.join()).toContain(text);
});

test.each([
  [false, 1],
  [true, 0],
])(
  'a kept workflow that only plans, with protection %s, gets %i steps for an encrypted address',
  async (isProtected, count) => {
    const project = await projectOf({ 'host_vars/n2.sops.yml': encrypted('ansible_host') }, 'ansible_host: 192.0.2.1');
    // The choices of a kept workflow are those in its file, which has no SOPS step.
    const spec = { network: 'terminal', sopsJobs: [] };
    expect(sopsSteps({ project, spec, names: DEFAULT_NAMES, text: '# Mine', isProtected })).toHaveLength(count);
  },
);

const INLINE = `ansible_user: !vault |\n${new Vault({ password: 'x' }).encryptSync('ops').replace(/^/gm, '  ')}\n`;

test.each([
  ['SOPS', { 'group_vars/all.sops.yml': encrypted('ansible_user') }],
  ['an inline Vault value', { 'group_vars/all.yml': INLINE }],
  ['a Vault file', { 'group_vars/all/a.yml': 'ansible_user: "{{ hidden }}"', 'group_vars/all/b.yml': VAULT_FILE }],
])('a plan without the key finds no fault in a user name under %s, but still in a port', async (_, files) => {
  const codes = async (more) =>
    (await readFleet(commit({ ...files, ...more }), NO_INPUTS, null)).fleet.clusters[0].warnings.map(
      ({ code }) => code,
    );
  expect(await codes({})).toEqual(['encrypted-file']);
  expect(await codes({ 'host_vars/n1.yml': 'ansible_port: ssh' })).toContain('cannot-connect');
});

async function initWith(files) {
  const session = await Session.start(INVENTORY, fleetOf(['SS', 'SS', 'SS', 'AA', 'AA']));
  onTestFinished(() => session.close());
  writeFiles(session.pathOf('.'), { 'hosts.ini': INI, ...files });
  session.commit();
  return async (options = '') => flat(await session.run(`init -i hosts.ini --no-observe --yes ${options}`.trim()));
}

test.each([
  [{ 'host_vars/n1.yml': INLINE.replace('user', 'become_password') }, 'and FLEET_VAULT_PASSWORD'],
  [
    { 'host_vars/n1.yml': 'ansible_user: "{{ hidden }}"', 'group_vars/all/a.yml': VAULT_FILE },
    'and FLEET_VAULT_PASSWORD',
  ],
  [{ 'group_vars/all/a.yml': VAULT_FILE }, 'is assumed'],
  [{ 'group_vars/all.sops.yml': encrypted('ansible_become_password') }, 'Only a run that logs in needs the key'],
  [{ 'group_vars/all.sops.yml': encrypted('ansible_user') }, 'runs-on: [self-hosted'],
])('init without the key still prepares for encrypted logins: %#', async (files, text) => {
  const output = await (await initWith(files))();
  expect(output).toContain(text);
  expect(output).not.toMatch(/Do not commit|literal value/);
});

test('init without the Vault password leaves it to a plan job that has it', async () => {
  const init = await initWith({ 'host_vars/n1.yml': INLINE.replace('user', 'host') });
  await init('--vault-password x');
  expect(await init()).not.toContain('--overwrite');
});
