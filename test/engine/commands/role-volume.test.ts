import { expect, test, vi } from 'vitest';
import type { Observation } from '#core/state/observed/observation.js';
import { startEngine, stopEngine, withRoleVolumes } from '../../model/events.js';
import { quiesce, votersOf, withMachine } from '../../model/fleet.js';
import { adopted, flat } from './five-hosts.js';

// Compose hosts whose role directory is a Docker volume.

vi.setConfig({ testTimeout: 120_000 });

async function adoptedWithVolumes() {
  const session = await adopted(false);
  session.state = withRoleVolumes(session.state);
  return session;
}

const withHost = (name: string, patch: object) => (observed: Observation) => ({
  ...observed,
  hosts: new Map(observed.hosts).set(name, { ...observed.hosts.get(name), ...patch }),
});

test.each([
  ['its identity', { written: null }, "this cluster's identity is not recorded"],
  ['its role file', { roleFile: null }, 'the role file is missing'],
])('status and drift name a volume without %s, until one apply has restored it', async (_, loss, drift) => {
  const session = await adoptedWithVolumes();
  const before = session.state.machines.n1;
  session.state = withMachine(session.state, 'n1', loss);
  expect(flat(await session.run('status'))).toMatch(/volume that k3s reads on n1 lacks .* run: fleet-role apply/);
  expect(flat(await session.run('drift', { exitCode: 1 }))).toContain(drift);
  await session.run('apply');
  expect(session.state.machines.n1).toEqual(before);
  expect(await session.run('status')).not.toContain('volume');
});

test('guards whose files are stranded do not count as active', async () => {
  const session = await adoptedWithVolumes();
  const distort = withHost('n4', { hasGuards: false, roleVolume: { name: 'roles', hasStrandedFiles: true } });
  const screen = await session.run('status --json', { distort });
  const [{ hosts, problems }] = JSON.parse(screen.slice(screen.indexOf('\n{\n'))).clusters;
  expect(hosts.map(({ guards }) => guards)).toEqual(['active', 'active', 'active', 'none', 'active']);
  expect(problems).toMatchObject([{ code: 'guards-not-in-force', hosts: ['n4'] }]);
});

test('a layout that cannot be controlled refuses a move before its first step', async () => {
  const session = await adoptedWithVolumes();
  await session.run('move n3 n4');
  session.commit();
  const before = session.state;
  const distort = withHost('n4', { hasGuards: false, obstacle: 'The Compose files mount something else.' });
  expect(flat(await session.run('apply --yes', { exitCode: 1, distort }))).toContain('mount something else');
  expect([session.state.machines, session.state.nodes]).toEqual([before.machines, before.nodes]);
});

test('status names the files that remain after fleet-role was turned off, until an apply', async () => {
  const session = await adoptedWithVolumes();
  session.edit('-  vars: { fleet_role_enabled: true }\n+  vars: { fleet_role_enabled: false }\n');
  session.commit();
  await session.run('apply');
  session.state = withMachine(session.state, 'n2', { roleFile: 'server' });
  expect(flat(await session.run('status'))).toMatch(/turned off, but its files remain on n2\..*--base-ref COMMIT/);
  await session.run('apply --base-ref HEAD~1');
  expect(session.state.machines.n2.roleFile).toBeNull();
  expect(await session.run('status')).not.toContain('remain');
});

test('a lost server whose Docker is stopped is replaced without a fence, and returns as an agent', async () => {
  const session = await adoptedWithVolumes();
  const voters = () => votersOf(session.state, 0).map(({ host }) => host);
  session.state = quiesce(stopEngine(session.state, 'n3'));
  await session.run('move n3 n4 --lost');
  session.commit();
  expect(flat(await session.run('apply'))).toContain('stays set up as a server. It cannot be fenced without Docker');
  expect([voters(), session.state.machines.n3.roleFile]).toEqual([['n1', 'n2', 'n4'], 'server']);

  session.state = quiesce(startEngine(session.state, 'n3'));
  expect([voters(), session.state.machines.n3.server]).toEqual([['n1', 'n2', 'n4'], 'held']);
  await session.run('apply');
  expect(session.state.machines.n3).toMatchObject({ agent: 'runs', data: null });
});
