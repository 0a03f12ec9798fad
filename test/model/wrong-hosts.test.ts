import { describe, expect, test } from 'vitest';
import * as events from './events.js';
import { quiesce, type State, start, votersOf, withMachine } from './fleet.js';
import { withRoles } from './history.js';
import { followAdvice } from './operator.js';
import { defectsOf } from './oracles.js';
import { worldOf } from './sequences.js';
import type { World } from './world.js';
import * as wrong from './wrong-hosts.js';

// Fixed sequences with hosts whose answers are wrong. The oracles judge every command and every remedy.

const APPLY = { kind: 'apply' } as const;
const voters = ({ state }: World) => votersOf(state, 0).map(({ host }) => host);
const asleep = (state: State, name: string) => withMachine(state, name, { at: 'cut' });
const declare = (world: World, roles: Parameters<typeof withRoles>[1]) =>
  world.commit(withRoles(world.inventory, roles));

/** Kubernetes takes most of a minute to notice that a kubelet has stopped. */
const stillReady = (node: string) => (observed) => {
  for (const { nodes } of observed.servers.values()) nodes.value?.set(node, { ...nodes.value.get(node), ready: true });
  return observed;
};

type Fault = (state: State, inventory: events.Inventory) => State;

describe.each([
  ['under systemd', true],
  ['in containers', false],
])('%s', (_, systemd) => {
  test.each<[string, Fault, string, string]>([
    ["an agent has a server's hostname", (state) => wrong.cloneHostname(state, 'n4', 'n3'), 'unknown-node', 'n4 n3'],
    ["an agent has another's hostname", (state) => wrong.cloneHostname(state, 'n4', 'n5'), 'unknown-node', 'n4 n5'],
    ["a server has another's hostname", (state) => wrong.cloneHostname(state, 'n2', 'n3'), 'unknown-node', 'n2 n3'],
    [
      'an agent has the hostname of a sleeping server',
      (state) => asleep(wrong.cloneHostname(state, 'n4', 'n3'), 'n3'),
      'unknown-node',
      'n4 n3',
    ],
    ['a stopped server is renamed', (state) => wrong.rename(events.stop(state, 'n3'), 'n3'), 'unknown-node', 'n3'],
    [
      'a server and an agent exchange addresses',
      (state) => wrong.exchangeAddresses(state, 'n3', 'n4'),
      'unknown-node',
      'n3 n4',
    ],
    [
      'an agent has the record of a drill',
      (state, inventory) => wrong.restoreDrill(state, 'n4', inventory, false),
      'stray-recovery',
      'n4',
    ],
    [
      'an agent still runs a drill',
      (state, inventory) => wrong.restoreDrill(state, 'n4', inventory, true),
      'stray-recovery',
      'n4',
    ],
    [
      'an agent has a record without an identity',
      (state) => wrong.leaveForeignFiles(state, 'n4', false),
      'stray-recovery',
      'n4',
    ],
  ])('nothing changes if %s, and the advice repairs it', async (_, fault, code, hosts) => {
    const world = worldOf('SSSAA', { systemd });
    world.state = quiesce(fault(world.state, world.inventory));
    const before = world.state;
    const { plan } = await world.run({ ...APPLY, forceUnreachable: true });
    expect(plan.refusals[0]).toMatchObject({ code, hosts: hosts.split(' ') });
    expect(world.state).toEqual(before);
    expect((await world.status()).problems).toContainEqual(expect.objectContaining({ code, hosts: hosts.split(' ') }));
    await followAdvice(world);
    expect(defectsOf(world.state, { servers: ['n1', 'n2', 'n3'], agents: ['n4', 'n5'] })).toEqual([]);
  });

  test.each(['n3', 'n4'])(
    "the advice leads on if another recovery's files are on the read-only disk of %s",
    async (name) => {
      const world = worldOf('SSSAA', { systemd });
      world.state = quiesce(events.die(wrong.leaveForeignFiles(world.state, name, false), name, 'read-only disk'));
      expect((await world.run(APPLY)).plan.refusals).toMatchObject([
        { code: 'stray-recovery', message: expect.stringContaining('rm -f recovered') },
        { code: 'stray-recovery', message: expect.stringMatching(/cannot be changed.* are obsolete.* power it off/) },
      ]);
      await followAdvice(world);
      expect(world.story).toContain(`power-off ${name}`);
    },
  );

  test('promoting the machine of a drill does not replace the cluster', async () => {
    const world = worldOf('SSSAA', { systemd });
    world.state = wrong.restoreDrill(world.state, 'n4', world.inventory, true);
    await declare(world, { n3: 'agent', n4: 'server' });
    expect((await world.run(APPLY)).plan.refusals).toMatchObject([{ code: 'stray-recovery' }]);
    await followAdvice(world);
    expect(voters(world)).toEqual(['n1', 'n2', 'n4']);
  });

  async function promoteDrillInOutage(): Promise<World> {
    const world = worldOf('SSSAA', { systemd });
    const drilled = wrong.restoreDrill(world.state, 'n4', world.inventory, true);
    world.state = ['n1', 'n2', 'n3'].reduce((state, name) => events.stop(state, name), drilled);
    await declare(world, { n3: 'agent', n4: 'server' });
    const { plan } = await world.run(APPLY);
    expect(plan.steps).toEqual([]);
    expect(plan.refusals).toMatchObject([{ code: 'two-identities' }]);
    return world;
  }

  test('promoting the machine of a drill in an outage does not replace the cluster', async () => {
    const world = await promoteDrillInOutage();
    await followAdvice(world);
    expect(voters(world)).toEqual(['n1', 'n2', 'n4']);
  });

  test('a push that promotes the stopped machine of a drill in an outage says how to keep either side', async () => {
    const world = worldOf('SSSAA', { systemd });
    const drilled = wrong.restoreDrill(world.state, 'n4', world.inventory, true);
    world.state = ['n1', 'n2', 'n3', 'n4'].reduce((state, name) => events.stop(state, name), drilled);
    await declare(world, { n3: 'agent', n4: 'server' });
    const { plan } = await world.run(APPLY, { isPush: true });
    expect(plan.steps).toEqual([]);
    expect(plan.refusals[0].message).toMatch(/datastore on n4 is from a drill.* aside on n1, n2, n3/);
    await followAdvice(world);
    expect(voters(world)).toEqual(['n1', 'n2', 'n4']);
  });

  test("moving the servers' datastores aside confirms the recovery on a former agent", async () => {
    const world = await promoteDrillInOutage();
    world.state = ['n1', 'n2', 'n3'].reduce((state, name) => withMachine(state, name, { data: null }), world.state);
    await world.run(APPLY);
    const { n1, n4 } = world.state.machines;
    expect(n1.data?.cluster).toBe(n4.data.cluster);
  });

  test("an agent with another cluster's files is no obstacle, and can be promoted", async () => {
    const world = worldOf('SSSA', { systemd });
    world.state = wrong.leaveForeignMarker(wrong.leaveForeignFiles(world.state, 'n4', true), 'n4');
    expect((await world.status()).healthy).toBe(true);
    await declare(world, { n3: 'agent', n4: 'server' });
    expect((await world.run(APPLY)).succeeded, world.story.join('\n')).toBe(true);
  });

  test('a stopped old image of the first server is not started to regain quorum', async () => {
    const world = worldOf('SAA', { systemd });
    await declare(world, { n2: 'server', n3: 'server' });
    await world.run(APPLY);
    const restored = wrong.restoreImage(world.state, 'n1', world.image);
    world.state = events.stop(events.stop(restored, 'n1'), 'n2');
    const { plan } = await world.run(APPLY);
    expect(plan.steps).toEqual([]);
    expect(plan.refusals[0].message).toContain('the datastore on n1 lists no other member, but n2, n3 also have one');
    await followAdvice(world);
    expect(voters(world).sort()).toEqual(['n1', 'n2', 'n3']);
  });

  test('an image from before the migration to etcd is not migrated a second time', async () => {
    const world = worldOf('SAA', { systemd, sqlite: true });
    await declare(world, { n2: 'server', n3: 'server' });
    await world.run(APPLY);
    world.state = wrong.restoreImage(world.state, 'n1', world.image);
    expect((await world.run(APPLY)).plan).toMatchObject({ steps: [], refusals: [{ code: 'two-identities' }] });
    await followAdvice(world);
    expect(voters(world).sort()).toEqual(['n1', 'n2', 'n3']);
  });

  test('a stopped old image of the only server is not started beside its successor', async () => {
    const world = worldOf('SAA', { systemd });
    await declare(world, { n1: 'agent', n2: 'server' });
    await world.run(APPLY);
    world.state = events.stop(events.stop(wrong.restoreImage(world.state, 'n1', world.image), 'n1'), 'n2');
    expect((await world.run(APPLY)).plan).toMatchObject({ steps: [], refusals: [{ code: 'two-identities' }] });
    await followAdvice(world);
    expect(voters(world)).toEqual(['n2']);
  });

  test('an old image of the first server does not replace the stopped servers that joined later', async () => {
    const world = worldOf('SAA', { systemd });
    await declare(world, { n2: 'server', n3: 'server' });
    await world.run(APPLY);
    world.state = wrong.restoreImage(events.stop(events.stop(world.state, 'n2'), 'n3'), 'n1', world.image);
    expect((await world.run(APPLY)).plan.refusals).toMatchObject([{ code: 'two-identities' }]);
    await followAdvice(world);
    expect(defectsOf(world.state, world.inventory)).toEqual([]);
  });

  test('force-unreachable keeps a member while its replacement is unreachable too', async () => {
    const world = worldOf('SSSAA', { systemd });
    world.state = asleep(events.powerOff(world.state, 'n3'), 'n4');
    await declare(world, { n3: 'nobody', n4: 'server' });
    const { plan } = await world.run({ ...APPLY, forceUnreachable: true });
    expect(plan.refusals).toContainEqual(
      expect.objectContaining({ message: expect.stringContaining('n3 stays in etcd') }),
    );
    expect(voters(world)).toEqual(['n1', 'n2', 'n3']);
    world.state = events.reconnect(world.state, 'n4');
    expect((await world.run({ ...APPLY, forceUnreachable: true })).succeeded).toBe(true);
    expect(voters(world)).toEqual(['n1', 'n2', 'n4']);
  });
});

test('the command for a cloned hostname renames the clone, and none is given while the owner cannot be seen', async () => {
  const world = worldOf('SSSAA');
  world.state = wrong.cloneHostname(world.state, 'n4', 'n3');
  const commands = async () =>
    (await world.status()).problems.filter(({ code }) => code === 'unknown-node').flatMap((each) => each.commands);
  expect((await commands())[0]).toEqual({
    host: 'n4',
    command: 'hostnamectl set-hostname n4 && systemctl restart --no-block k3s-agent.service',
  });
  world.state = asleep(world.state, 'n3');
  expect(await commands()).toEqual([]);
});

test('a server that is reinstalled under its old name rejoins', async () => {
  const world = worldOf('SSSA');
  world.state = events.wipe(world.state, 'n3');
  await followAdvice(world);
  expect(world.story.join('\n')).not.toContain('unknown-node');
  expect(voters(world).toSorted()).toEqual(['n1', 'n2', 'n3']);
});

test('an agent next to an unhealthy voter is stopped before another server joins', async () => {
  const world = worldOf('SSSAA', { systemd: true });
  await declare(world, { n4: 'server', n5: 'server' });
  world.state = withMachine(world.state, 'n3', { server: 'loops', crashes: 'server', agent: 'runs' });
  const { plan } = await world.run(APPLY);
  expect(world.story.join('\n')).toContain('stop-service n3');
  expect(plan.refusals.map(({ message }) => message).join()).not.toContain('runs as an agent');
});

test('a former server without an agent container is not told to start one', async () => {
  const world = worldOf('SSSAA', { systemd: false });
  world.state = withMachine(world.state, 'n4', { agent: 'absent', server: 'off' });
  const { problems } = await world.status();
  expect(problems[0]).toMatchObject({ code: 'not-running', hosts: ['n4'], remedy: { actions: [{ kind: 'apply' }] } });
});

test('a record that names a healthy server as its survivor is no reason to stop the others', async () => {
  const world = worldOf('SSSA');
  const { record } = wrong.restoreDrill(world.state, 'n4', world.inventory, false).machines.n4;
  world.state = withMachine(world.state, 'n4', { record: { ...record, host: 'n2' } });
  const [refusal] = (await world.run(APPLY)).plan.refusals;
  expect(refusal.message).toMatch(/rm -f recovered" on n4\.$/);
});

test('a drill on an agent does not replace a stopped server whose demotion is committed', async () => {
  const world = worldOf('SAA');
  world.state = wrong.restoreDrill(events.stop(world.state, 'n1'), 'n2', world.inventory, true);
  world.state = withMachine(world.state, 'n2', { record: null });
  await declare(world, { n1: 'agent', n3: 'server' });
  expect((await world.run(APPLY)).plan.refusals).toMatchObject([{ code: 'two-identities' }]);
});

test("a reinstalled server with another cluster's identity does not rule out the survivor", async () => {
  const world = worldOf('SSSA', { systemd: true });
  world.state = wrong.leaveForeignFiles(events.powerOff(events.wipe(world.state, 'n1'), 'n2'), 'n1', true);
  await followAdvice(world);
  expect(world.story).toContain('remove-files n1');
});

test('the dry run of a migration from SQLite keeps the Nodes while another server waits to join', async () => {
  const world = worldOf('SAA-', { sqlite: true, systemd: false });
  await declare(world, { n3: 'server', n4: 'server' });
  world.state = start(world.state, 'n4', 'server');
  expect((await world.run(APPLY)).succeeded, world.story.join('\n')).toBe(true);
});

test("a new host with another cluster's identity and a state.db is no reason to stop the servers", async () => {
  const world = worldOf('SSS--', { adopted: false });
  await declare(world, { n4: 'server', n5: 'server' });
  world.state = events.leftoverSqlite(wrong.leaveForeignFiles(world.state, 'n4', true), 'n4');
  const [problem] = (await world.status()).problems;
  expect(problem.remedy.actions.map(({ kind }) => kind)).toEqual(['manual', 'remove-files', 'status']);
});

test('the datastore of a stopped drill is not started to regain quorum', async () => {
  const world = worldOf('SAA', { adopted: false });
  const drilled = wrong.restoreDrill(world.state, 'n2', world.inventory, true);
  world.state = events.crashLoop(events.stop(drilled, 'n2'), 'n1', 'server');
  await followAdvice(world);
  expect(world.story).toContain('give up the drill on n2');
});

test.each([
  ['has a pending demotion', false, { n1: 'agent', n2: 'server' }],
  ['keeps exiting on SQLite', true, { n2: 'server', n3: 'server' }],
] as const)("another cluster's identity on a new server is cleared if the only server %s", async (_, sqlite, roles) => {
  const world = worldOf('SAA', { sqlite });
  await declare(world, roles);
  world.state = wrong.leaveForeignFiles(events.wipe(world.state, 'n2'), 'n2', true);
  if (sqlite) world.state = events.crashLoop(world.state, 'n1', 'server');
  await followAdvice(world);
  expect(world.story).toContain('remove-files n2');
});

test("another cluster's record does not supersede the servers once its holder has bootstrapped a datastore", async () => {
  const world = worldOf('SSSA');
  const reinstalled = wrong.leaveForeignFiles(events.wipe(world.state, 'n1'), 'n1', false);
  world.state = quiesce(events.playbook(reinstalled, world.inventory, ['n1']));
  await declare(world, { n2: 'agent', n3: 'agent' });
  expect((await world.status()).problems[0]).toMatchObject({ code: 'stray-recovery', hosts: ['n1'] });
});

test("before adoption, a server that has joined with another cluster's identity costs no healthy server", async () => {
  const world = worldOf('SSS--', { adopted: false });
  await declare(world, { n4: 'server', n5: 'server' });
  world.state = events.playbook(wrong.leaveForeignFiles(world.state, 'n5', true), world.inventory);
  await followAdvice(world);
  expect(world.story).toContain('remove-files n5');
  expect(world.story.filter((line) => line.startsWith('stop'))).toEqual([]);
});

test('force-unreachable removes a member only once if its server turns out to be running', async () => {
  const world = worldOf('SSSAA', { systemd: false, adopted: false });
  world.state = events.powerOff(wrong.exchangeAddresses(world.state, 'n3', 'n4'), 'n4');
  await declare(world, { n3: 'agent', n4: 'nobody', n5: 'server' });
  const { plan } = await world.run({ ...APPLY, forceUnreachable: true });
  expect(world.story.join().match(/remove-member n3/g), world.story.join('\n')).toHaveLength(1);
  expect(plan.refusals).toContainEqual(expect.objectContaining({ code: 'unknown-node', hosts: ['n3'] }));
});

describe('where the inventory has neither the name nor the address of a Node', () => {
  const ON_MESH = { aliases: true, mesh: true };
  const FORCED = { ...APPLY, forceUnreachable: true };

  test('a dead server is replaced in one edit, although an agent sleeps', async () => {
    const world = worldOf('SSSAA', ON_MESH);
    world.state = asleep(events.powerOff(world.state, 'n3'), 'n5');
    await declare(world, { n3: 'nobody', n4: 'server' });
    expect((await world.run(FORCED)).succeeded, world.story.join('\n')).toBe(true);
    expect([voters(world), 'n3' in world.state.nodes]).toEqual([['n1', 'n2', 'n4'], false]);
  });

  test('of two silent servers, neither loses its member until the lost one is named', async () => {
    const world = worldOf('SSSSSA', ON_MESH);
    world.state = asleep(events.powerOff(world.state, 'n4'), 'n5');
    await declare(world, { n4: 'nobody', n6: 'server' });
    const { refusals } = (await world.run(FORCED)).plan;
    expect(refusals.find(({ hosts }) => hosts[0] === 'n4')?.message).toMatch(/member box-n4 or box-n5.*_node_name/);
    expect(voters(world)).toHaveLength(5);
    world.state = events.powerOff(world.state, 'n5');
    await followAdvice(world);
    expect(defectsOf(world.state, world.inventory)).toEqual([]);
  });

  test('a server with the hostname of a sleeping one is recognised by its node password', async () => {
    const world = worldOf('SSSA', ON_MESH);
    world.state = quiesce(wrong.cloneHostname(asleep(world.state, 'n2'), 'n1', 'n2'));
    await world.run(APPLY);
    expect(world.story.join()).not.toContain('reset-node-password');
    await followAdvice(world);
  });

  test('a server that has just died needs no node name, only a minute', async () => {
    const world = worldOf('SSSA', ON_MESH);
    world.state = events.powerOff(world.state, 'n3');
    await declare(world, { n3: 'nobody', n4: 'server' });
    const { refusals } = (await world.run(FORCED, { distort: stillReady('box-n3') })).plan;
    expect(refusals.find(({ code }) => code === 'unreachable')?.message).toContain('run this again in a minute');
    const { notes } = (await world.run(APPLY, { distort: stillReady('box-n3') })).plan;
    expect(notes.map(({ message }) => message).join()).not.toContain('to forget it');
    expect((await world.run(FORCED)).succeeded).toBe(true);
  });

  test('of two dead servers, one is named and the other deleted', async () => {
    const world = worldOf('SSSSSAA', ON_MESH);
    world.state = ['n1', 'n2'].reduce(events.powerOff, world.state);
    const edited = withRoles(world.inventory, { n1: 'agent', n2: 'nobody', n6: 'server', n7: 'server' });
    await world.commit({ ...edited, nodeNames: { n1: 'box-n1' } });
    expect((await world.run(FORCED)).succeeded).toBe(true);
    expect(voters(world).toSorted()).toEqual(['n3', 'n4', 'n5', 'n6', 'n7']);
  });

  test('a dead host is not taken for a working server that the inventory omits', async () => {
    const world = worldOf('SSS-', { ...ON_MESH, adopted: false });
    world.state = events.powerOff(world.state, 'n4');
    await declare(world, { n3: 'nobody', n4: 'server' });
    expect((await world.status()).hosts.map(({ node }) => node)).toEqual(['box-n1', 'box-n2', null]);
  });

  test.each<[string, (state: State) => State]>([
    ["has another's hostname", (state) => wrong.cloneHostname(state, 'n3', 'n2')],
    ['is stopped and renamed', (state) => wrong.rename(events.stop(state, 'n3'), 'n3')],
  ])('a server that %s gets its own name back, and keeps its datastore', async (_, fault) => {
    const world = worldOf('SSSA', ON_MESH);
    const { data } = world.state.machines.n3;
    world.state = fault(world.state);
    const [problem] = (await world.status()).problems;
    expect(problem.commands[0]).toEqual({ host: 'n3', command: 'hostnamectl set-hostname box-n3' });
    await followAdvice(world);
    expect(world.state.machines.n3.data).toEqual(data);
  });
});

test('a server that has lost both its datastore and its hostname is recognised by its address', async () => {
  const world = worldOf('SSSA', { aliases: true });
  world.state = wrong.rename(events.loseDatastore(world.state, 'n3'), 'n3');
  await followAdvice(world);
  expect(voters(world).toSorted()).toEqual(['n1', 'n2', 'n3']);
});

test("in an outage, an agent's record says that it keeps the servers from being started", async () => {
  const world = worldOf('SSSA');
  world.state = events.stop(events.stop(wrong.restoreDrill(world.state, 'n4', world.inventory, false), 'n2'), 'n3');
  expect((await world.status()).problems[0].message).toContain('no stopped server is safe to start');
});

test.each([false, true])("a drill at a server's address costs no datastore, with aliases: %s", async (aliases) => {
  const world = worldOf('SSSAA', { mesh: true, aliases });
  world.state = events.wipe(events.powerOff(world.state, 'n2'), 'n3');
  await world.run({ kind: 'recover', host: 'n1', forceUnreachable: true });
  const drill = wrong.restoreDrill(world.state, 'n5', world.inventory, true);
  world.state = wrong.exchangeAddresses(quiesce(events.crashLoop(drill, 'n1', 'server')), 'n5', 'n3');
  const { machines } = world.state;
  expect((await world.run(APPLY)).plan.refusals).toContainEqual(expect.objectContaining({ code: 'unknown-node' }));
  expect(world.state.machines.n1).toEqual(machines.n1);
});

test('a renamed server that has just stopped is not told to declare a name that no member has', async () => {
  const world = worldOf('SSSA');
  world.state = wrong.rename(events.stop(world.state, 'n3'), 'n3');
  const [{ message }] = (await world.run(APPLY, { distort: stillReady('n3') })).plan.refusals;
  expect(message).toMatch(/Check its ansible_host.* set the hostname of n3 to n3\.$/);
});

test('on a mesh, exchanged addresses do not pass for the move that an edit asks for', async () => {
  const world = worldOf('SSSA', { mesh: true });
  world.state = wrong.exchangeAddresses(world.state, 'n2', 'n4');
  await declare(world, { n2: 'agent', n4: 'server' });
  await followAdvice(world);
  expect(voters(world)).toEqual(['n1', 'n3', 'n4']);
});

test.each(['n1', 'n3'])('on a mesh, exchanged servers keep a rewind from %s from stopping any', async (host) => {
  const world = worldOf('SSSA', { mesh: true });
  world.saveSnapshot('nightly');
  world.state = wrong.exchangeAddresses(world.state, 'n1', 'n2');
  await world.run(APPLY);
  const rewind = { kind: 'recover', host, snapshot: 'nightly', allowRollback: true } as const;
  for (const forceUnreachable of [false, true]) {
    const { plan, effects } = await world.run({ ...rewind, forceUnreachable });
    expect(plan.refusals[0]).toMatchObject({ code: 'unknown-node', hosts: ['n1', 'n2'] });
    expect(effects).toEqual([]);
  }
  await followAdvice(world);
  expect((await world.run(rewind)).succeeded).toBe(true);
});

test('before adoption, a hung server is inspected before any other is started', async () => {
  const world = worldOf('SSSA', { systemd: false, adopted: false });
  for (const name of ['n1', 'n2']) world.state = quiesce(events.loseDatastore(world.state, name));
  world.state = quiesce(events.stop(events.hangEngine(world.state, 'n3'), 'n1'));
  await followAdvice(world);
  expect(world.story[2]).toBe('start-engine n3');
});

test("in an outage, one server's files from another cluster do not supersede the last datastore", async () => {
  const world = worldOf('SSSA');
  const wiped = wrong.leaveForeignFiles(['n1', 'n3'].reduce(events.wipe, world.state), 'n3', true);
  world.state = events.powerOff(quiesce(events.playbook(wiped, world.inventory)), 'n1');
  expect((await world.status()).problems.find(({ code }) => code === 'no-majority')?.hosts).toContain('n2');
});

test("a replacement's files from another cluster do not hold up the removal of a lost member", async () => {
  const world = worldOf('SSSSSA');
  world.state = wrong.leaveForeignFiles(events.powerOff(world.state, 'n1'), 'n6', true);
  await declare(world, { n1: 'nobody', n6: 'server' });
  await world.run({ ...APPLY, forceUnreachable: true });
  expect(voters(world)).toEqual(['n2', 'n3', 'n4', 'n5', 'n6']);
});

test("a new machine at a sleeping server's address is not told to take that server's name", async () => {
  const world = worldOf('SSS-', { mesh: true });
  await declare(world, { n4: 'agent' });
  world.state = wrong.exchangeAddresses(asleep(world.state, 'n3'), 'n3', 'n4');
  const [problem] = (await world.status()).problems;
  expect(problem).toMatchObject({ hosts: ['n3', 'n4'], message: expect.stringContaining('exchanged'), commands: [] });
});

test('before adoption, a fourth voter that has lost its datastore can become an agent', async () => {
  const world = worldOf('SSSS', { adopted: false });
  world.state = quiesce(events.loseDatastore(world.state, 'n2'));
  await declare(world, { n2: 'agent' });
  await followAdvice(world);
  expect(voters(world)).toEqual(['n1', 'n3', 'n4']);
});
