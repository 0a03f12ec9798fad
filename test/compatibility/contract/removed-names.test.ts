import { describe, expect, test } from 'vitest';
import { readCommandLine } from '#cli/arguments.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { planEdit } from '../../core/fleet/plan-edit.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';
import { sketchFleet, type Variables } from '../../helpers/inventory.js';

const clusterWith = (groupVars: Variables) =>
  sketchFleet('head', { groupVars, hosts: { n1: {}, n2: {}, n3: {} } }).clusters[0];

describe('inputs', () => {
  test.each(['apply --rollout all', '--rollout=all apply'])('the command line accepts %s', (line) => {
    expect(readCommandLine(line.split(' '))).toMatchObject({ mode: 'apply', rollout: 'all' });
  });

  test.each(['missing', '../outside', 'hosts'])('playbook-dir: %s is an error', async (playbookDir) => {
    const { fleet } = await readFleet(
      commitOf({ hosts: '[github_runner_cluster]\nn1' }),
      { ...NO_INPUTS, playbookDir },
      null,
    );
    expect(fleet.clusters[0]?.problems).toMatchObject([
      { message: expect.stringContaining(`playbook-dir input is "${playbookDir}"`) },
    ]);
  });
});

test.each([
  ['controller', true, 'fleet_role_enabled'],
  ['server_eligible', true, 'voter_eligible'],
  ['server_pinned', true, 'voter_pinned'],
  ['runtime', 'native', 'node_mode'],
  ['data_dir', '/srv/a', 'k3s_server_location'],
])('the variable %s is an error', (name, value, intended) => {
  expect(clusterWith({ [name]: value })?.problems).toMatchObject([
    { code: 'misspelt-variable', message: expect.stringContaining(`${intended}?`), line: 2 },
  ]);
});

test.each(['auto', 'colima', 'docker_desktop', 'other'])("the collection's runtime may be %s", (runtime) => {
  expect(clusterWith({ runtime })).toMatchObject({ valid: true, warnings: [] });
});

test('the plan that renames such a variable does not claim to know the former roles', async () => {
  const hosts = (name: string) => `[github_runner_cluster]\nn1\nn2 github_runner_cluster_${name}=false\nn3\nn4\n`;
  const { changes } = await planEdit(hosts('server_eligible'), hosts('voter_eligible'));
  // Without a readable base, every host counts as added.
  expect(changes).toHaveLength(4);
});
