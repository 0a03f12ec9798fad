import { expect, test } from 'vitest';
import { passesFilter } from '#adapters/github/push-filter.js';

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
])('the patterns %j select %s: %s', (patterns, path, isSelected) => {
  expect(passesFilter({ paths: patterns }, 'paths', [path])).toBe(isSelected);
  expect(passesFilter({ 'paths-ignore': patterns }, 'paths', [path])).toBe(!isSelected);
});
