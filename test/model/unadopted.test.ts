import { expect, onTestFinished, test } from 'vitest';
import { Members } from '#core/state/etcd/members.js';
import { Session } from '../docs/session.js';
import { flat, INVENTORY } from '../engine/commands/five-hosts.js';
import { leftoverSqlite, loseDatastore, playbook, powerOff, stop, straySqlite, wipe } from './events.js';
import { quiesce, UNMANAGED, votersOf, withMachine } from './fleet.js';
import { followAdvice } from './operator.js';
import { desiredOf, fleetOf, observeFleet } from './run.js';
import { worldOf } from './sequences.js';

function unadopted(roles = 'SSSAA') {
  const world = worldOf(roles);
  world.forgetRecord();
  for (const name of Object.keys(world.state.machines)) world.state = withMachine(world.state, name, UNMANAGED);
  return world;
}

test.each(
  Object.entries({ powerOff, wipe, loseDatastore, straySqlite, stop }).flatMap(([name, fault]) =>
    ['n1', 'n3'].map((host) => ({ name, fault, host })),
  ),
)('before adoption, the advice repairs $name on $host', async ({ fault, host }) => {
  const world = unadopted();
  world.state = quiesce(fault(world.state, host));
  await followAdvice(world).catch((error) => expect.fail(`${error.message}\n${world.story.join('\n')}`));
  expect(votersOf(world.state, 0)).toHaveLength(3);
});

test.each([
  { servers: ['n1', 'n2'], agents: ['n3', 'n4', 'n5'] },
  { servers: ['n1', 'n2'], agents: ['n4', 'n5'] },
  { servers: ['n1'], agents: ['n2', 'n3', 'n4', 'n5'] },
  { servers: ['n1'], agents: ['n4', 'n5'] },
  { servers: ['n1', 'n2', 'n4'], agents: ['n3', 'n5'] },
  { servers: ['n1', 'n2', 'n4'], agents: ['n5'] },
])('before adoption, nothing advises removing one of three healthy servers: %j', async ({ servers, agents }) => {
  const hosts = (names) => `{ hosts: { ${names.map((name) => `${name}: {}`).join(', ')} } }`;
  const inventory = `k3s_cluster:
  vars: { fleet_role_enabled: true }
  children: { server: ${hosts(servers)}, agent: ${hosts(agents)} }
`;
  const session = await Session.start(inventory, { ...unadopted().state, record: false });
  onTestFinished(() => session.close());
  for (const command of ['status', 'apply --yes']) {
    const screen = flat(await session.run(command, { exitCode: 'any' }));
    expect(screen).not.toMatch(/systemctl stop|To remove|force-unreachable/);
    if (command === 'status') expect(screen).toMatch(/[Dd]eclare (n3|that host|those hosts) as (a server|servers)/);
  }
  expect(votersOf(session.state, 0)).toHaveLength(3);
});

test('before adoption, the advice removes the fourth of four healthy servers', async () => {
  const world = unadopted('SSSAA');
  world.state = quiesce(playbook(wipe(world.state, 'n4'), { servers: ['n1', 'n2', 'n3', 'n4'], agents: [] }, ['n4']));
  expect(votersOf(world.state, 0)).toHaveLength(4);
  await followAdvice(world).catch((error) => expect.fail(`${error.message}\n${world.story.join('\n')}`));
  expect(votersOf(world.state, 0).map(({ host }) => host)).toEqual(['n1', 'n2', 'n3']);
});

test('agents that followed a reinstalled first server do not outweigh the responding cluster', async () => {
  const world = unadopted();
  world.state = quiesce(playbook(wipe(world.state, 'n1'), world.inventory));
  await followAdvice(world).catch((error) => expect.fail(`${error.message}\n${world.story.join('\n')}`));
  expect(votersOf(world.state, 0)).toHaveLength(3);
});

test.each([
  { name: 'a healthy cluster', dead: [], servers: ['n1', 'n2', 'n4'], agents: ['n3', 'n5'] },
  { name: 'growth beyond the lost server', dead: ['n3'], servers: ['n1', 'n2', 'n4', 'n5', 'n6'], agents: ['n3'] },
])('force-unreachable lifts no adoption refusal for $name', async ({ dead, servers, agents }) => {
  const world = unadopted('SSSAAA');
  world.state = dead.reduce(powerOff, world.state);
  expect(await world.commit({ servers, agents })).toBe(true);
  const { plan } = await world.run({ kind: 'apply', forceUnreachable: true });
  expect(plan.refusals).toContainEqual(expect.objectContaining({ code: 'adoption', hosts: ['n4'] }));
});

test('a new cluster is not taken for the real one while the agents trust a stopped server', async () => {
  const world = unadopted();
  world.state = quiesce(playbook(['n1', 'n2'].reduce(wipe, world.state), world.inventory, ['n1', 'n2']));
  const { problems } = await world.status();
  expect(problems).toContainEqual(
    expect.objectContaining({ code: 'two-identities', message: expect.stringMatching(/n1 and n2.*CA of n3/) }),
  );
  expect(problems.flatMap(({ remedy }) => remedy.actions)).not.toContainEqual({ kind: 'rejoin', host: 'n3' });
  expect(await world.run({ kind: 'rejoin', host: 'n3' })).toMatchObject({ succeeded: false, plan: { steps: [] } });

  world.state = ['n1', 'n2'].reduce((state, name) => loseDatastore(stop(state, name), name), world.state);
  await followAdvice(world).catch((error) => expect.fail(`${error.message}\n${world.story.join('\n')}`));
  expect(votersOf(world.state, 0)).toHaveLength(3);
});

test('status names the stopped SQLite server that the inventory has replaced', async () => {
  const world = worldOf('SAA', { sqlite: true, adopted: false });
  expect(await world.commit({ servers: ['n2'], agents: ['n3', 'n1'] })).toBe(true);
  world.state = quiesce(['n1', 'n2'].reduce((state, name) => stop(state, name), world.state));
  expect((await world.status()).problems).toMatchObject([{ code: 'api-unavailable', hosts: ['n1'] }]);
});

test.each([
  { age: 'older', issuedAt: 1, rivals: ['n4'] },
  { age: 'younger', issuedAt: 3, rivals: [] },
])('an agent whose unused server has a datastore that is $age than the cluster', ({ issuedAt, rivals }) => {
  const state = withMachine(leftoverSqlite(unadopted('SSSA').state, 'n4'), 'n4', { server: 'off' });
  const observed = observeFleet({ ...state, record: false });
  for (const [name, host] of observed.hosts)
    observed.hosts.set(name, {
      ...host,
      serverBundle: { keys: [host.serverCa], issuedAt: name === 'n4' ? issuedAt : 2 },
    });
  const desired = desiredOf(['SS', 'SS', 'SS', 'AA']);
  expect(new Members({ desired, observed, intent: { mode: 'apply' } }).conflictingDatastores).toEqual(rivals);
});

test('the plan of an adoption under systemd asks for no rollout', async () => {
  const session = await Session.start(INVENTORY, {
    ...fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'], { systemd: true, guarded: false }),
    record: false,
  });
  onTestFinished(() => session.close());
  const output = await session.run('apply --dry-run');
  expect(output).toContain('Adopt k3s_cluster');
  expect(output).not.toContain('--rollout');
});

test('the migration of a SQLite server is not drift', async () => {
  const world = worldOf('SAA', { sqlite: true });
  expect(await world.commit({ servers: ['n1', 'n2', 'n3'], agents: [] })).toBe(true);
  const { plan } = await world.run({ kind: 'apply' });
  expect(plan.purpose.map(({ kind }) => kind)).toEqual(['promote']);
});
