import { expect, test } from 'vitest';
import { findBudgets } from '#core/state/pods/scheduling.js';

const budgets = Object.entries({
  tier: { matchLabels: { tier: 'db' } },
  both: { matchLabels: { app: 'shop', tier: 'db' } },
  secondDiffers: { matchLabels: { app: 'shop', tier: 'web' } },
  expression: { matchExpressions: [{ key: 'app', operator: 'Exists' }] },
  empty: {},
  missing: null,
}).map(([name, selector]) => ({ name, namespace: 'apps', selector }));

test.each([
  [{}, ['tier', 'both', 'expression', 'empty']],
  [{ labels: {} }, ['empty']],
  [{ namespace: 'other' }, []],
  [{ phase: 'Pending' }, []],
])('a pod with %j has the budgets %j, in their order', (fields, expected) => {
  const pod = { namespace: 'apps', phase: 'Running', labels: { app: 'shop', tier: 'db' }, ...fields };
  expect(findBudgets(pod, budgets).map(({ name }) => name)).toEqual(expected);
});
