import { expect, test } from 'vitest';
import { OPTION_NAMES } from '#core/messages/option-names.js';
import { checkInputNames } from '#core/settings/input-names.js';

const check = (inputs: Record<string, string>) => () =>
  checkInputNames(Object.keys(inputs), (name) => inputs[name] ?? '');

test.each([
  ['dry_run', 'dry-run'],
  ['dryrun', 'dry-run'],
  ['dry-rnu', 'dry-run'],
  ['requirereviewedplan', 'require-reviewed-plan'],
  ['server-group', 'server-groups'],
  ['agent-group', 'agent-groups'],
  ['hosts', 'host'],
])('%s is rejected in favour of %s', (name, intended) => {
  expect(check({ [name]: 'true', 'dry-run': 'false' })).toThrow(`no input ${name}. Did you mean ${intended}?`);
});

test.each(['install-guards', 'server-hosts'])('%s is rejected with a link to the inputs', (name) => {
  expect(check({ [name]: 'auto' })).toThrow(new RegExp(`no input ${name}\\..*inputs.md`));
});

test('every wrong name is reported at once, and layout with its replacements', () => {
  expect(check({ layout: 'groups', dry_run: 'true' })).toThrow(/layout\..* server-groups .*_group\..* dry_run\./);
});

test('the underscore form of every input names that input', () => {
  for (const name of OPTION_NAMES.filter((each) => each.includes('-')))
    expect(check({ [name.replaceAll('-', '_')]: 'x' })).toThrow(`Did you mean ${name}?`);
});

test.each<[string, Record<string, string>]>([
  ["a job's own variable", { version: '1.2.3', observe_hosts: 'x' }],
  ['a variable that is passed on to its input', { check_name: 'mine', 'check-name': 'mine' }],
  ['an empty value', { 'server-group': '' }],
])('%s is accepted', (_, inputs) => {
  expect(check(inputs)).not.toThrow();
});
