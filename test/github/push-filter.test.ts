import { expect, test } from 'vitest';
import { startsOnPush } from '../../src/github/push-filter.js';

const PATH = '.github/workflows/fleet.yml';
const ENV = { GITHUB_WORKFLOW_REF: `octo/fleet/${PATH}@refs/pull/7/merge` };

const starts = (workflow: string, ...changed: string[]) =>
  startsOnPush(ENV, { read: async () => new Map([[PATH, Buffer.from(workflow)]]) }, changed);

test.each([
  [['hosts.yml'], 'hosts.yml', true],
  [['hosts.yml'], 'hostsxyml', false],
  [['*.yml'], 'lab/hosts.yml', false],
  [['**/hosts.yml'], 'hosts.yml', true],
  [['**.yml'], '.github/workflows/fleet.yml', true],
  [['host_vars/**'], 'host_vars/n1/.secret', true],
  [['host_vars/**', '!**.md'], 'host_vars/README.md', false],
  [['**', '!docs/**', 'docs/hosts'], 'docs/hosts', true],
  [['hosts.ya?ml'], 'hosts.yml', true],
  [['n[0-9]+.yml'], 'n12.yml', true],
  [['lab \\[1]/a\\+b'], 'lab [1]/a+b', true],
])('the patterns %j select %s: %s', async (patterns, path, isSelected) => {
  const list = JSON.stringify(patterns);
  expect(await starts(`on: {push: {paths: ${list}}}`, path)).toBe(isSelected);
  expect(await starts(`on: {push: {paths-ignore: ${list}}}`, path)).toBe(!isSelected);
});

test.each(['on: [push, pull_request]', 'on: pull_request', 'on: {push: ', ''])(
  'the workflow %j has no filter, so any merge may be applied',
  async (workflow) => expect(await starts(workflow, 'README.md')).toBe(true),
);
