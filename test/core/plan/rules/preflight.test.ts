import { expect, test } from 'vitest';
import { preflightRefusals } from '#core/plan/rules/preflight.js';
import { toFailedCheck } from '#core/preflight/forecast.js';

const failure = (code: string, patch = {}) => ({
  code,
  status: 'failure',
  effect: 'blocks',
  hosts: ['n4'],
  evidence: 'A cause.',
  fix: 'A fix.',
  ...patch,
});
const fixOf = (...results) => preflightRefusals({ ran: true, results })[0].message.split('A cause. ')[1];

test.each([
  ['ports', {}, /^A fix\. To proceed anyway, set .*ignore-preflight.* ports\.$/],
  ['disruption-budgets', {}, /^A fix\. To let the drain delete the pods .*ignore-preflight.* disruption-budgets\.$/],
  ['local-volumes', {}, /^A fix\. To abandon the data, set .*ignore-preflight.* local-volumes\.$/],
  ['workloads', { override: 'Go on.' }, /^A fix\. Go on\.$/],
  ['workloads', { override: '' }, /^A fix\.$/],
])('the refusal of %s with %j ends with its override', (code, patch, expected) => {
  expect(fixOf(failure(code, patch))).toMatch(expected);
});

test('a fix whose own command has an override stays whole where the override of its check is left out', () => {
  const fix = 'Declare v1.34.7+k3s1 for n4, and run "fleet-role upgrade n4 --ignore-preflight upgrade-path".';
  const skew = failure('version-skew', { fix });
  expect([fixOf(skew, failure('binary')), toFailedCheck('apply', skew).fix]).toEqual([fix, fix]);
});
