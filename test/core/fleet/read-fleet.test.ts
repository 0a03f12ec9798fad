import { expect, test } from 'vitest';
import { readFleet } from '#core/fleet/read-fleet.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';
import { sketchFleet } from '../../helpers/inventory.js';

test.each(['missing', '../outside', 'hosts'])('playbook-dir: %s is an error', async (playbookDir) => {
  const files = commitOf({ hosts: '[github_runner_cluster]\nn1' });
  const { fleet } = await readFleet(files, { ...NO_INPUTS, playbookDir }, null);
  expect(fleet.clusters[0]?.problems).toMatchObject([
    { message: expect.stringContaining(`playbook-dir input is "${playbookDir}"`) },
  ]);
});

test('k3s_server_location sets the data directory', () => {
  const { clusters } = sketchFleet('head', { groupVars: { k3s_server_location: '/srv/k3s' }, hosts: { n1: {} } });
  expect(clusters[0]?.hosts[0]?.dataDir).toBe('/srv/k3s');
});
