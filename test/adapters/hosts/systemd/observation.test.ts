import { globSync, readFileSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { isReleased } from '#adapters/hosts/format-migration/released.js';
import { createHosts } from '#adapters/hosts/hosts.js';
import { INSPECT_SCRIPT, inspectMachine } from '#adapters/hosts/systemd/inspect.js';
import { buildObservation } from '#adapters/hosts/systemd/observation.js';
import { cleanAgent } from '#adapters/hosts/systemd/role-change/server-leftovers.js';
import { systemd } from '#adapters/hosts/systemd/runtime.js';
import { CONFIG, DATA, machineOf, UNITS } from './machine.js';

const unit = (role: keyof typeof UNITS, ...properties: readonly string[]) => ({
  [`unit ${UNITS[role].replace(/.*\//, '')}`]: [`FragmentPath=${UNITS[role]}`, ...properties].join('\n'),
});
const AWAITS_RESTART = 'activating\nSubState=auto-restart';
const RUNS_AGENT = { 'runs k3s-agent.service': 'k3s agent' };

test.each([
  { name: 'awaits its first restart', state: AWAITS_RESTART, restarts: 0, age: 900, is: 'on probation' },
  { name: 'has its first restart queued', state: `${AWAITS_RESTART}-queued`, restarts: 1, age: 1, is: 'on probation' },
  { name: 'is starting after one restart', state: 'activating', restarts: 1, age: 20, is: 'on probation' },
  { name: 'was restarted once', state: 'active', restarts: 1, age: 1, is: 'on probation' },
  { name: 'awaits its second restart', state: AWAITS_RESTART, restarts: 1, age: 900, is: 'in a crash loop' },
  { name: 'has just been restarted again', state: 'active', restarts: 5, age: 1, is: 'in a crash loop' },
  { name: 'has recovered', state: 'active', restarts: 50, age: 100, is: 'stable' },
  { name: 'waits for a server', state: 'activating', restarts: 0, age: 20, is: 'stable' },
])('an agent that $name is $is', async ({ state, restarts, age, is }) => {
  const properties = unit(
    'agent',
    `ActiveState=${state}`,
    `NRestarts=${restarts}`,
    'ExecMainStartTimestampMonotonic=500000000',
  );
  const files = { ...properties, ...RUNS_AGENT, facts: `uptime ${500 + age}.00 1.00` };
  const { services } = buildObservation(await machineOf(4, 'agent', { files }));
  const { isCrashLooping, isOnProbation = false } = services.value.agent;
  expect([isCrashLooping, isOnProbation]).toEqual([is === 'in a crash loop', is === 'on probation']);
});

test.each([
  { flags: '--https-listen-port=7443', facts: '', port: 7443 },
  { flags: '--https-listen-port=7443', facts: 'api-port 6443', port: 6443 },
  { flags: '--supervisor-port=9345', facts: 'api-port 6443', port: 9345 },
])('a server with $flags and $facts accepts nodes on $port', async ({ flags, facts, port }) => {
  expect(buildObservation(await machineOf(1, 'server', { flags, files: { facts } })).apiPort).toBe(port);
});

describe('guards', () => {
  const SCRIPT = '/etc/github-runner/fleet-role-is.sh';
  const [DROP_IN, FUTURE] = [`${UNITS.server}.d/fleet-role.conf`, '/etc/systemd/system/k3s-.service.d/fleet-role.conf'];
  const released = (path: string) =>
    readFileSync(`test/compatibility/stored-formats/${path}`, 'utf8').replaceAll('@DATA_DIR@', DATA);
  const FORMAT_1 = { [SCRIPT]: released('format-1/fleet-role-is.sh'), [DROP_IN]: released('format-1/k3s.conf') };
  const PARTIAL = { [SCRIPT]: released('format-2/fleet-role-is.sh'), [DROP_IN]: released('format-2/fleet-role.conf') };
  const FORMAT_2 = { ...PARTIAL, [FUTURE]: released('format-2/fleet-role.conf') };

  test.each([
    { name: 'format 1', files: FORMAT_1, differences: [] },
    { name: 'format 2', files: FORMAT_2, differences: [] },
    { name: 'an edited script', files: { ...FORMAT_2, [SCRIPT]: 'exit 0' }, differences: [`${SCRIPT} was modified`] },
    { name: 'a deleted drop-in', files: PARTIAL, differences: [`${FUTURE} is missing`] },
  ])('$name', async ({ files, differences }) => {
    const machine = await machineOf(1, 'server', { files: { ...files, ...unit('server', `ExecCondition=${SCRIPT}`) } });
    expect(buildObservation(machine)).toMatchObject({
      hasGuards: false,
      hasEarlierGuards: differences.length === 0,
      guardDifferences: differences,
    });
  });

  test.each(globSync('test/compatibility/stored-formats/format-*/*.{sh,conf}'))(
    '%s is recognised as released',
    (path) => {
      expect(isReleased(path.endsWith('.conf') ? 'fleet-role.conf' : path, readFileSync(path, 'utf8'))).toBe(true);
    },
  );

  test("a fence from before the collection's units were installed still counts", async () => {
    const files = { ...FORMAT_2, '/etc/github-runner/role': 'nobody', [`${DATA}/fleet-role`]: 'server' };
    const lines = `ExecCondition=/lib/fleet-role-is server ${DATA}/fleet-role\n`;
    expect(buildObservation(await machineOf(1, 'server', { lines, files }))).toMatchObject({
      roleFile: 'nobody',
      hasGuards: false,
    });
  });
});

describe("a server's leftovers on an agent", () => {
  const serverUnit = (state: string) => ({
    ...unit('server', `UnitFileState=${state}`),
    [UNITS.server]: '[Service]\nExecStart=/usr/local/bin/k3s server\n',
  });

  test("are named and removed, and the node's own settings stay", async () => {
    const files = {
      ...serverUnit('enabled'),
      [CONFIG]: 'cluster-init: true\nnode-ip: 10.0.0.4\ntoken: a\ntls-san: b\n',
    };
    const machine = await machineOf(4, 'agent', { env: 'K3S_TOKEN=own\n', files });
    expect(buildObservation(machine).serverLeftovers).toEqual([
      `cluster-init, tls-san in ${CONFIG}`,
      'the enabled unit k3s.service',
    ]);
    await cleanAgent(machine, null);
    const after = await inspectMachine(machine.connection, machine.host);
    expect(after.files.get(CONFIG)?.text).toBe('node-ip: 10.0.0.4\n');
    expect(after.units.map(({ unit }) => unit)).toEqual(['k3s-agent.service']);
  });

  test('exclude a disabled unit, variables that an agent ignores and flags of a newer agent', async () => {
    const files = { ...serverUnit('disabled'), [CONFIG]: 'disable-apiserver-lb: true\nnew-flag: 1\n' };
    const machine = await machineOf(4, 'agent', { env: 'K3S_KUBECONFIG_MODE=644\n', files });
    expect(buildObservation(machine).serverLeftovers).toEqual([]);
  });

  test("include a server command in the running agent's unit, which is restored from a peer", async () => {
    const flags = '--server=https://10.0.0.1:6443';
    const files = { ...RUNS_AGENT, [UNITS.agent]: '[Service]\nExecStart=/usr/local/bin/k3s server --cluster-init\n' };
    const machine = await machineOf(4, 'agent', { files });
    expect(buildObservation(machine).serverLeftovers).toEqual(['the server command in k3s-agent.service']);
    await cleanAgent(machine, await machineOf(5, 'agent', { flags }));
    const after = await inspectMachine(machine.connection, machine.host);
    expect(after.files.get(UNITS.agent)?.text).toContain(`k3s agent ${flags}\n`);
  });
});

test.each([
  { check: { kind: 'done', stdout: '' }, kind: 'reached' },
  { check: { kind: 'unreachable', message: 'The connection was lost.' }, kind: 'unreachable' },
])('after an inspection times out, a host whose next command is $check.kind is $kind', async ({ check, kind }) => {
  const results = [{ kind: 'timed-out', seconds: 30 }, check];
  const observed = await systemd.observe({
    connection: { run: async () => results.shift() },
    host: { dataDir: '/var/lib/rancher/k3s' },
  });
  expect({ kind: observed.kind, answersSsh: observed.answersSsh }).toEqual({ kind });
});

test.each([
  ['an apply inspects the host again', false, 2],
  ['a status uses its observation', true, 1],
])('for the preflight checks, %s', async (_title, isStatus, inspections) => {
  const { connection, host } = await machineOf(4, 'agent');
  const run = vi.spyOn(connection, 'run');
  const step = { action: 'prepare-service', host: 'n4', role: 'server', joinUrl: '', tlsSans: [] } as const;
  const hosts = createHosts({ connect: () => connection }, { isStatus });
  const native = { ...host, runtime: 'native', connectionProblem: null } as const;
  await hosts.observe(native);
  await Promise.all([hosts.checkConfig(native, step, null), hosts.inspectStart(native, { step }, null)]);
  expect(run.mock.calls.filter(([script]) => script.includes(INSPECT_SCRIPT))).toHaveLength(inspections);
});

test.each([
  ['a system that is built read-only', { writable: null }, /configuration that the system is built from/],
  ['a managed server', { writable: null, '/etc/github-runner/cluster': 'id' }, /^\/etc has turned read-only/],
  ['a data directory', { 'read-only data': '' }, /^\/var\/lib\/rancher\/k3s has turned read-only/],
])('a read-only file system is explained for %s', async (_, { writable, ...files }, obstacle) => {
  const machine = await machineOf(1, 'server', { files });
  expect(buildObservation({ ...machine, isWritable: writable !== null }).obstacle).toMatch(obstacle);
});

test.each([
  [
    'failed',
    { 'unit k3s.service': `ActiveState=failed\nFragmentPath=${UNITS.server}` },
    expect.stringContaining('is full'),
  ],
  ['running', { 'runs k3s.service': 'k3s server' }, null],
])('a full disk is an obstacle only on a server that is down: %s', async (_, state, obstacle) => {
  const machine = await machineOf(1, 'server', {
    files: { writable: '', 'full disk': '', '/etc/github-runner/cluster': 'id', ...state },
  });
  expect(buildObservation(machine).obstacle).toEqual(obstacle);
});

test("each flag in a unit's files has its place, unless a variable may hide some", async () => {
  const files = { [CONFIG]: 'kubelet-arg: [a=1]\n', [`${CONFIG}.d/own.yaml`]: 'kubelet-arg+: b=2\n' };
  const flagsWith = async (flags: string) =>
    buildObservation(
      await machineOf(4, 'agent', { flags, files, env: 'K3S_TOKEN=x' }),
    ).services.value.agent.listFlags();
  expect(await flagsWith('--debug')).toEqual([
    { flag: 'kubelet-arg', value: 'a=1', place: 'config' },
    { flag: 'kubelet-arg', value: 'b=2', place: 'drop-in' },
    { flag: 'debug', value: 'true', place: 'command' },
  ]);
  expect(await flagsWith('$OPTIONS')).toBeUndefined();
});
