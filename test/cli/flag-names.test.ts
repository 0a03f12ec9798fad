import { expect, onTestFinished, test } from 'vitest';
import { withFlagNames } from '../../src/cli/flag-names.js';
import { unwrapped, Workstation } from '../helpers/workstation.js';

test.each([
  ['The input drain-timeout is "x".', 'The option --drain-timeout is "x".'],
  [
    'Set the inventory, server-groups and agent-groups inputs.',
    'Set the -i, --server-groups and --agent-groups options.',
  ],
  ['Set the vault-password input.', 'Set the --vault-password-file option.'],
  ['Run this again with force-unreachable: true.', 'Run this again with --force-unreachable.'],
  ['Run "fleet-role apply --rollout" (the input rollout: true) first.', 'Run "fleet-role apply --rollout" first.'],
  ['Or set ignore-preflight: ports.', 'Or set --ignore-preflight ports.'],
  ['Rejoin it (mode: rejoin and host: n1).', 'Rejoin it ("fleet-role rejoin n1").'],
  ['Run fleet-role with mode: rejoin and host: n1.lan.', 'Run "fleet-role rejoin n1.lan".'],
])('%s', (message, expected) => {
  expect(withFlagNames(message)).toBe(expected);
});

test.each(['Set k3s_rollout: true.', 'inventory: bad line', 'Failed at drain: timeout'])('keeps %s', (message) => {
  expect(withFlagNames(message)).toBe(message);
});

test('the option that an ambiguous plan suggests selects the inventory', { timeout: 60_000 }, async () => {
  const user = await Workstation.create();
  onTestFinished(() => user.close());
  await user.commit({ 'one/hosts.ini': '[server]\na\n[agent]\nb\n', 'two/hosts.ini': '[server]\nc\n[agent]\nd\n' });
  const [, option = ''] = /"(-i [^"]+)"/.exec(unwrapped((await user.run(['plan'])).stdout)) ?? [];
  expect(await user.run(['plan', ...option.split(' ')])).toMatchObject({ code: 0 });
});
