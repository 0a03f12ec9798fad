import { expect, test, vi } from 'vitest';
import { commitAsPrinted, Operator } from '../../../docs/samples/operator.js';

vi.setConfig({ testTimeout: 120_000 });

const CONTROLLER = '    github_runner_cluster_role_controller: true\n    github_runner_cluster_voter_eligible: true\n';
const RESTARTS = /drains\s+and\s+recreates/;

test('init announces no restart if the playbook has mounted the guards for the role controller', async () => {
  const operator = new Operator('on Macs');
  await operator.start({ variables: CONTROLLER });
  expect(await operator.init('--no-observe')).not.toMatch(RESTARTS);
});

test('init announces the restarts of any other adoption on Macs, and not again afterwards', async () => {
  const operator = new Operator('on Macs');
  await operator.start();
  const first = await operator.init('--no-observe');
  expect(first).toMatch(RESTARTS);
  commitAsPrinted(operator.session, first);
  expect(await operator.apply()).toContain('Drained mini5');
  expect(await operator.init('--no-observe')).not.toMatch(RESTARTS);
});
