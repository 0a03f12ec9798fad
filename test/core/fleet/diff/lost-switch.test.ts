import { expect, test } from 'vitest';
import { ini, planEdit } from '../plan-edit.js';

const [ALL, GROUP] = ['group_vars/all/enabled.yml', 'group_vars/k3s_cluster.yml'];
const [ON, OFF] = [true, false].map((value) => `fleet_role_enabled: ${value}\n`);
const [CONTROLLER, NO_CONTROLLER] = [true, false].map((value) => `github_runner_cluster_role_controller: ${value}\n`);
const TEMPLATE = 'fleet_role_enabled: "{{ managed | default(false) }}"\n';
const HOSTS = ini('[server] a b c [agent] d [k3s_cluster:children] server agent');

const plan = (base: object, edit: object) => planEdit({ ...HOSTS, ...base }, { ...HOSTS, ...base, ...edit });

test.each([
  ['its line is deleted', { [ALL]: ON }, { [ALL]: 'timezone: UTC\n' }],
  ['its file is deleted', { [ALL]: ON }, { [ALL]: null }],
  ['its value is deleted', { [ALL]: ON }, { [ALL]: 'fleet_role_enabled:\n' }],
  ['only an earlier false remains', { [ALL]: OFF, [GROUP]: ON }, { [GROUP]: null }],
  ['its template loses a variable', { [ALL]: TEMPLATE, [GROUP]: 'managed: true\n' }, { [GROUP]: null }],
  // A later edit of the controller's switch would otherwise turn fleet-role off.
  ['the role controller stays on', { [ALL]: ON + CONTROLLER }, { [ALL]: CONTROLLER }],
  ["the file with the controller's switch is deleted", { [ALL]: CONTROLLER }, { [ALL]: null }],
])('an edit that loses the switch is refused: %s', async (_, base, edit) => {
  const { cluster, listSteps } = await plan(base, edit);
  const problem = { file: Object.keys(edit)[0], message: expect.stringMatching(/Restore it\..* to false/) };
  expect(cluster).toMatchObject({ valid: false, isEnabled: null, problems: [problem] });
  expect(listSteps()).toEqual([]);
});

test('a new directory for a Vault file is named as what hides the switch', async () => {
  const { error } = await plan(
    { [ALL]: '', [GROUP]: ON },
    { 'group_vars/k3s_cluster/vault.yml': '$ANSIBLE_VAULT;1.1;AES256\n00\n' },
  );
  expect(error.message).toMatch(/k3s_cluster\/ hides it\. Move the file .* to false/);
});

test.each([
  ['false', { [ALL]: ON }, { [ALL]: OFF }, false],
  ['false in another file', { [ALL]: ON }, { [ALL]: null, [GROUP]: OFF }, false],
  ['false beside an earlier false', { [ALL]: OFF, [GROUP]: ON }, { [GROUP]: OFF }, false],
  ['false for its template', { [ALL]: TEMPLATE, [GROUP]: 'managed: true\n' }, { [GROUP]: 'managed: false\n' }, false],
  [
    'false in place of a template',
    { [ALL]: TEMPLATE, [GROUP]: 'managed: true\n' },
    { [ALL]: OFF, [GROUP]: null },
    false,
  ],
  ['the deletion of a false', { [ALL]: OFF }, { [ALL]: null }, false],
  ["the controller's switch, which alone has enabled it", { [ALL]: CONTROLLER }, { [ALL]: NO_CONTROLLER }, false],
  ["the deletion of that switch's line", { [ALL]: CONTROLLER }, { [ALL]: 'timezone: UTC\n' }, false],
  ["the controller's switch beside our own", { [ALL]: ON + CONTROLLER }, { [ALL]: ON + NO_CONTROLLER }, true],
  ["our switch in place of the controller's", { [ALL]: CONTROLLER }, { [ALL]: null, [GROUP]: ON }, true],
  ['a move to another file', { [ALL]: ON }, { [ALL]: null, [GROUP]: ON }, true],
  ['the deletion of a second true', { [ALL]: ON, [GROUP]: ON }, { [GROUP]: null }, true],
])('an edit is accepted: %s', async (_, base, edit, isEnabled) => {
  expect((await plan(base, edit)).cluster).toMatchObject({ valid: true, isEnabled });
});
