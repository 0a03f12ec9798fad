import { describe, expect, test } from 'vitest';
import { readCommandLine } from '#cli/arguments.js';
import { explainHost } from '#core/fleet/explain.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { deprecationNotices } from '#core/settings/deprecated-inputs.js';
import { readSettings } from '#core/settings/settings.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';
import { sketchFleet, sketchInventory, type Variables } from '../../helpers/inventory.js';

const reader = (inputs: Readonly<Record<string, string>>) => (name: string) => inputs[name] ?? '';
const clusterWith = (groupVars: Variables) =>
  sketchFleet('head', { groupVars, hosts: { n1: {}, n2: {}, n3: {} } }).clusters[0];

describe('inputs', () => {
  test.each<[Record<string, string>, RegExp]>([
    [{ 'server-group': 'a', 'server-groups': 'b' }, /server-group and server-groups/],
    [{ 'agent-group': 'a', 'agent-groups': 'b' }, /agent-group and agent-groups/],
    [{ layout: 'ordered', 'server-groups': 'a' }, /server-groups conflicts with layout/],
  ])('%j is a conflict that names both', (inputs, message) => {
    expect(() => readSettings(reader(inputs))).toThrow(message);
  });

  test('each deprecation has one notice, including those that the runner prints', () => {
    const read = reader({ 'server-group': 'a', rollout: 'servers' });
    const rollout = 'rollout: servers is deprecated. Use rollout: true.';
    expect(deprecationNotices(read, false)).toEqual([expect.stringContaining('server-group is deprecated'), rollout]);
    expect(deprecationNotices(read, true)).toEqual([rollout]);
  });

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

describe.each([
  ['controller', 'fleet_role_enabled', true, 'yes', false],
  ['server_eligible', 'voter_eligible', true, 'yes', false],
  ['server_pinned', 'voter_pinned', true, 'yes', false],
  ['runtime', 'node_mode', 'native', 'native', 'compose'],
  ['data_dir', 'k3s_server_location', '/srv/a', '/srv/a', '/srv/b'],
])('the variable %s', (oldName, name, value, same, different) => {
  const message = expect.stringMatching(`cluster_${oldName} .*${name}`);

  test('has one warning for all hosts', () => {
    const warnings = clusterWith({ [oldName]: value })?.warnings.filter(({ code }) => code === 'deprecated-variable');
    expect(warnings).toMatchObject([{ message, line: 2, hosts: ['n1', 'n2', 'n3'] }]);
  });

  test('conflicts only with a different value under its current name', () => {
    expect(clusterWith({ [oldName]: value, [name]: same })?.problems).toEqual([]);
    expect(clusterWith({ [oldName]: value, [name]: different })?.problems).toMatchObject([
      { code: 'conflicting-variables', message, line: 2 },
    ]);
  });
});

test('controller also conflicts with role_controller', () => {
  expect(clusterWith({ controller: true, role_controller: false })?.problems).toMatchObject([
    { code: 'conflicting-variables' },
  ]);
});

test('data_dir sets the data directory', () => {
  expect(clusterWith({ data_dir: '/srv/k3s' })?.hosts[0]?.dataDir).toBe('/srv/k3s');
});

test('server_pinned selects a server only together with the deprecated controller variable', () => {
  const hosts = { n1: {}, n2: { server_pinned: true } };
  const sketch = { groupVars: { controller: true }, hosts };
  expect(explainHost(sketchFleet('head', sketch), sketchInventory(sketch), 'n2')?.role[0]).toMatch(
    /a server because of \w+server_pinned/,
  );
  expect(sketchFleet('head', { groupVars: { role_controller: true }, hosts }).clusters).toMatchObject([
    { valid: true, servers: ['n1'] },
  ]);
});
