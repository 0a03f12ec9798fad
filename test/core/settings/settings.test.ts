import { describe, expect, it } from 'vitest';
import { UserError } from '#core/messages/errors.js';
import { listSecretInputs } from '#core/settings/secret-inputs.js';
import { readSettings } from '#core/settings/settings.js';

const read = (inputs: Readonly<Record<string, string>>) => readSettings((name) => inputs[name] ?? '');

describe('errors name the invalid input and its accepted values', () => {
  it.each<[string, Record<string, string>, RegExp]>([
    ['an unknown mode', { mode: 'destroy' }, /mode is "destroy"\. Use one of auto, plan, apply/],
    ['an invalid boolean', { 'dry-run': 'yes please' }, /dry-run is "yes please"\. Use true or false/],
    ['an invalid duration', { 'step-timeout': '10 minutes' }, /step-timeout is "10 minutes"\. Use a duration/],
    ['a duration that is too short', { 'step-timeout': '30s' }, /at least 300s/],
    ['zero parallelism', { parallelism: '0' }, /parallelism is "0"\. Use a whole number from 1 to 200/],
    ['an unknown rollout', { rollout: 'agents' }, /rollout is "agents"\. Use true, false, all or none/],
    ['a mistyped preflight code', { 'ignore-preflight': 'jobs, bare-pod' }, /lists "bare-pod".*bare-pods/],
    ['a sudo password with a line break', { 'become-password': 'a\nb' }, /has several lines/],
    ['rejoin without a host', { mode: 'rejoin' }, /rejoin command requires a host/],
    [
      'a host in a mode that accepts none',
      { host: 'n1' },
      /Only rejoin, recover, restart, upgrade, drain, uncordon, purge-keys and explain accept a host/,
    ],
    ['a line break in a selector', { 'runner-selector': 'a=b\nc=d' }, /runner-selector is "a=b\\nc=d"\. Use one line/],
    [
      'a user name that ssh would parse as an option',
      { 'ssh-user': '-oProxyCommand=id' },
      /ssh-user is .*\. Use a user/,
    ],
  ])('%s', (_what, inputs, expected) => {
    expect(() => read(inputs)).toThrow(UserError);
    expect(() => read(inputs)).toThrow(expected);
  });
});

it('parses durations in seconds, minutes and hours', () => {
  const seconds = ['90', '90s', '5m', '1h'].map((text) => read({ 'drain-timeout': text }).drainTimeout);
  expect(seconds).toEqual([90, 90, 300, 3600]);
});

it('masks every secret and each line of a multiline secret', () => {
  const key = '-----BEGIN OPENSSH PRIVATE KEY-----\nc2VjcmV0\n-----END OPENSSH PRIVATE KEY-----';
  const inputs: Record<string, string> = {
    token: 'a-token',
    'vault-password': 'for-vault',
    'become-password': 'for-sudo',
    'ssh-private-key': key,
  };
  expect(listSecretInputs((name) => inputs[name] ?? '')).toEqual(['a-token', 'for-vault', 'for-sudo', key, 'c2VjcmV0']);
});
