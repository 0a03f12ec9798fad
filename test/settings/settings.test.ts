import { describe, expect, it } from 'vitest';
import { UserError } from '../../src/errors.js';
import { readSettings, secretsOf } from '../../src/settings/settings.js';

const read = (inputs: Readonly<Record<string, string>>) => readSettings((name) => inputs[name] ?? '');

describe('an input that is wrong is named with what it accepts', () => {
  it.each<[string, Record<string, string>, RegExp]>([
    ['an unknown mode', { mode: 'destroy' }, /mode is "destroy"; give one of auto, plan, apply/],
    ['a boolean that is neither', { 'dry-run': 'yes please' }, /dry-run is "yes please"; give true or false/],
    ['a duration that is none', { 'step-timeout': '10 minutes' }, /step-timeout is "10 minutes"; give seconds/],
    ['a duration that is too short', { 'step-timeout': '30s' }, /at least 300 seconds/],
    ['no parallelism', { parallelism: '0' }, /parallelism is "0"; give a whole number from 1 to 200/],
    ['an unknown rollout', { rollout: 'agents' }, /rollout is "agents"; give true, false or all/],
    ['a mode without its host', { mode: 'rejoin' }, /host is empty, and mode: rejoin needs/],
    ['a host without its mode', { host: 'n1' }, /host goes with mode: rejoin or explain/],
    ['a line break in a selector', { 'runner-selector': 'a=b\nc=d' }, /runner-selector is "a=b\\nc=d"; give one line/],
    ['a user that ssh would take for an option', { 'ssh-user': '-oProxyCommand=id' }, /ssh-user is .*; give a user/],
  ])('%s', (_what, inputs, expected) => {
    expect(() => read(inputs)).toThrow(UserError);
    expect(() => read(inputs)).toThrow(expected);
  });
});

it('takes durations in seconds, minutes and hours', () => {
  const seconds = ['90', '90s', '5m', '1h'].map((text) => read({ 'drain-timeout': text }).drainTimeout);
  expect(seconds).toEqual([90, 90, 300, 3600]);
});

it('masks every secret, and each line of one that has lines', () => {
  const key = '-----BEGIN OPENSSH PRIVATE KEY-----\nc2VjcmV0\n-----END OPENSSH PRIVATE KEY-----';
  const inputs: Record<string, string> = { token: 'a-token', 'ssh-private-key': key };
  expect(secretsOf((name) => inputs[name] ?? '')).toEqual(['a-token', key, 'c2VjcmV0']);
});
