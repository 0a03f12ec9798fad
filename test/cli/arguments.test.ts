import { expect, test } from 'vitest';
import { readCommandLine } from '#cli/arguments.js';
import { UserError } from '#core/messages/errors.js';

test.each<[string, Record<string, string>]>([
  ['-i apply', { mode: 'plan', inventory: 'apply' }],
  ['--observe', { mode: 'plan', observe: 'true' }],
  ['apply --rollout all', { mode: 'apply', rollout: 'all' }],
  ['--rollout=all apply', { mode: 'apply', rollout: 'all' }],
  ['-- apply', { mode: 'apply' }],
  ['apply -Ky', { mode: 'apply', 'ask-become-pass': 'true', yes: 'true' }],
  ['rejoin --host n1', { mode: 'rejoin', host: 'n1' }],
  ['rejoin --dry-run n1', { mode: 'rejoin', host: 'n1', 'dry-run': 'true' }],
  ['plan --vault-password=-x', { mode: 'plan', 'vault-password': '-x' }],
  ['plan --ssh-private-key -----BEGIN', { mode: 'plan', 'ssh-private-key': '-----BEGIN' }],
])('parses %s', (line, expected) => {
  expect(readCommandLine(line.split(' '))).toEqual(expected);
});

test.each([
  ['aply', "Unknown command 'aply'. Did you mean apply?"],
  ['cordon n1', "Unknown command 'cordon'. Did you mean drain?"],
  ['undrain n1', "Unknown command 'undrain'. Did you mean uncordon?"],
  ['plan --inventroy x', "Unknown option '--inventroy'. Did you mean --inventory?"],
  ['--inventroy x', "Unknown option '--inventroy'. Did you mean --inventory?"],
  ['plan --vault-pasword=secret', "Unknown option '--vault-pasword'. Did you mean --vault-password?"],
  [
    'plan --layout groups',
    "Unknown option '--layout'. To keep the roles, replace the value groups with server-groups and agent-groups, or ordered with the variable github_runner_cluster_group. Remove the value auto.",
  ],
  ['apply --check', "Unknown option '--check'. Use --dry-run."],
  ['apply --token --dry-run', 'The option --token requires a value.'],
  ['apply --yes=false', 'The option --yes does not accept the value "false". Omit the value.'],
  [
    'apply --rollout agents',
    'The option --rollout does not accept the value "agents". Use all or none, or omit the value.',
  ],
  ['plan hosts.yml', 'The plan command takes no argument. To select an inventory, use -i hosts.yml.'],
  ['rejoin n1 n2', 'The rejoin command takes one host. Remove n2.'],
  ['plan -i a -i b', 'The option -i was given twice. To merge inventories, pass their directory.'],
])('rejects %s', (line, message) => {
  expect(() => readCommandLine(line.split(' '))).toThrow(new UserError(message));
});
