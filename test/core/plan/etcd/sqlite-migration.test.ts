import { expect, test } from 'vitest';
import { offlinePlan } from '../../../helpers/tool-edit.js';

test('a SQLite server is backed up before it is prepared for etcd', () => {
  const { steps } = offlinePlan('k3s-ansible', 'saa', 'sss');
  expect(steps.filter(({ host, action }) => host === 'n1' && action.endsWith('-service'))).toMatchObject([
    { action: 'stop-service', backsUp: true },
    { action: 'prepare-service', toEtcd: true },
    { action: 'start-service' },
  ]);
});
