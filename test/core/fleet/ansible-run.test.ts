import { expect, test } from 'vitest';
import { readAnsibleRun } from '#core/fleet/tools/ansible-run.js';

test.each([
  ['vars: { k3s_state: restarted }', true],
  ['vars: { k3s_state: installed }', false],
  ['# Set k3s_state: stopped to stop it.', false],
  ['vars: { k3s_state: "{{ state | default(\'installed\') }}" }', false],
])('a play with %s is known not to install k3s: %s', async (line, hasOtherK3sState) => {
  const playbook = `- hosts: all\n  roles: [xanmanning.k3s]\n  ${line}\n`;
  expect(await readAnsibleRun('ansible-playbook k.yml', async () => playbook)).toMatchObject({ hasOtherK3sState });
});
