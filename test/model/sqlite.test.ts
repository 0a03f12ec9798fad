import { describe, expect, test } from 'vitest';
import * as events from './events.js';
import { MIGRATION_FAULTS, type MigrationFault, machineOf, quiesce, votersOf, withMachine } from './fleet.js';
import { withRoles } from './history.js';
import { followAdvice } from './operator.js';
import { killedAt } from './recover.js';
import { worldOf } from './sequences.js';
import type { Command, World } from './world.js';

const APPLY = { kind: 'apply' } as const;
const codesOf = (notices) => notices.map(({ code }) => code);
const errorsOf = async (world: World) =>
  (await world.status()).problems.filter(({ severity, symptom }) => severity === 'error' && !symptom);

/** The hosts start with the files of a release that recorded no identity on SQLite. */
async function growing(fault?: MigrationFault, systemd = true): Promise<World> {
  const world = worldOf('SAAA', { sqlite: true, systemd });
  world.state = withMachine(world.state, 'n1', { migrationFault: fault });
  await world.commit(withRoles(world.inventory, { n2: 'server', n3: 'server' }));
  return world;
}

describe.for(MIGRATION_FAULTS)('a migration after which k3s %s', (fault) => {
  test.for([true, false])('is reported, and the advice leads back to the data (systemd: %s)', async (systemd) => {
    const world = await growing(fault, systemd);
    const { succeeded, plan } = await world.run(APPLY);
    expect([succeeded, codesOf([...plan.refusals, ...plan.notes])]).toEqual([
      false,
      expect.arrayContaining(['unfinished-migration']),
    ]);
    expect(codesOf(await errorsOf(world))).toEqual(['unfinished-migration']);
    await followAdvice(world);
    expect(votersOf(world.state, 0).map(({ host }) => host)).toEqual(['n1', 'n2', 'n3']);
  });

  test('refuses every command, also after the edit is reverted', async () => {
    const world = await growing(fault);
    await world.run(APPLY);
    await world.commit(withRoles(world.inventory, { n2: 'agent', n3: 'agent' }));
    const commands: Command[] = [
      { ...APPLY, forceUnreachable: true },
      { kind: 'rejoin', host: 'n1' },
      { kind: 'recover', host: 'n1', forceUnreachable: true },
      { kind: 'maintenance', mode: 'restart' },
      { kind: 'drain', host: 'n4' },
    ];
    for (const command of commands) {
      const { plan, effects } = await world.run(command);
      expect([codesOf(plan.refusals), effects], command.kind).toEqual([['unfinished-migration'], []]);
    }
    expect((await world.drift()).drift?.severity).toBe('outage');
  });

  test.for([true, false])('is recognised if the playbook has begun it (identity recorded: %s)', async (isRecorded) => {
    const world = worldOf('SAAA', { sqlite: true });
    if (isRecorded) await world.run(APPLY);
    world.state = withMachine(world.state, 'n1', { migrationFault: fault });
    world.state = events.playbook(world.state, { servers: ['n1', 'n2', 'n3'], agents: [] }, ['n1']);
    expect(codesOf(await errorsOf(world))).toEqual(['unfinished-migration']);
  });
});

test.for([true, false])(
  'an old state.db beside the etcd of an only server is ignored (adopted: %s)',
  async (adopted) => {
    const world = worldOf('SA', { adopted });
    world.state = withMachine(world.state, 'n1', { unmigrated: { cluster: 9, member: 9, sqlite: true } });
    expect((await world.run(APPLY)).succeeded).toBe(true);
    expect(await errorsOf(world)).toEqual([]);
  },
);

test('without its Compose service, the old container is not started again', async () => {
  const world = await growing(MIGRATION_FAULTS[0], false);
  await world.run(APPLY);
  world.state = withMachine(world.state, 'n1', { lacksProject: true });
  const problem = (await errorsOf(world)).find(({ code }) => code === 'unfinished-migration');
  expect(problem.remedy.actions).toEqual([{ kind: 'status' }]);
});

test('after "docker compose down", the advice creates the container before any command needs its name', async () => {
  const world = await growing(MIGRATION_FAULTS[0], false);
  await world.run(APPLY);
  world.state = events.composeDown(world.state, 'n1');
  const problem = (await errorsOf(world)).find(({ code }) => code === 'unfinished-migration');
  expect(problem.remedy.actions.map(({ kind }) => kind)).toEqual(['start', 'status']);
  await followAdvice(world);
  expect(votersOf(world.state, 0).map(({ host }) => host)).toEqual(['n1', 'n2', 'n3']);
});

test('a migration that ends in any other crash loop links the way back', async () => {
  const world = await growing();
  const { plan } = await world.run(APPLY, {
    beforeStep: (state, { action }) => (action === 'start-service' ? events.crashLoop(state, 'n1', 'server') : state),
  });
  expect(plan.notes.find(({ code }) => code === 'unfinished-migration')?.message).toMatch(/#if-the-migration/);
});

test('the run that completes the growth advises a restart, once, although an earlier one has migrated', async () => {
  const world = await growing();
  await world.run(APPLY, killedAt('await-voter'));
  expect(machineOf(world.state, 'n1').data).not.toHaveProperty('sqlite');
  world.state = quiesce(world.state);
  const { notes } = (await world.run(APPLY)).plan;
  const [restart] = notes.find(({ code }) => code === 'stale-watches').remedy.actions;
  expect((await world.run(restart)).effects.filter(({ step }) => step.action === 'drain')).toHaveLength(4);
  expect(codesOf((await world.run(APPLY)).plan.notes)).not.toContain('stale-watches');
});

test('the advised restart also works if the promotions were reverted after the migration', async () => {
  const world = await growing();
  await world.run(APPLY, killedAt('await-voter'));
  world.state = quiesce(world.state);
  await world.commit(withRoles(world.inventory, { n2: 'agent', n3: 'agent' }));
  const { notes } = (await world.run(APPLY)).plan;
  const [restart] = notes.find(({ code }) => code === 'stale-watches').remedy.actions;
  expect(restart.ignorePreflight).toEqual(['api-outage']);
  expect((await world.run(restart)).succeeded).toBe(true);
});

describe('the identity of a SQLite cluster', () => {
  async function recorded(systemd = true): Promise<World> {
    const world = worldOf('SA', { sqlite: true, systemd });
    await world.run(APPLY);
    return world;
  }

  test('is no drift while it is missing, and the next apply records it once', async () => {
    const world = worldOf('SA', { sqlite: true });
    expect([(await world.drift()).steps, await errorsOf(world)]).toEqual([[], []]);
    expect((await world.run(APPLY)).effects).toMatchObject([{ step: { action: 'write-identity', host: 'n1' } }]);
    expect((await world.run(APPLY)).effects).toEqual([]);
  });

  test.for([true, false])('keeps a server without state.db from starting empty (systemd: %s)', async (systemd) => {
    const world = await recorded(systemd);
    world.state = events.loseDatastore(world.state, 'n1');
    expect(world.state.clusters).toHaveLength(1);
    const message = expect.stringContaining('#restore-a-sqlite-backup');
    expect(await errorsOf(world)).toMatchObject([{ message, commands: [] }]);
    expect((await world.run({ kind: 'recover', host: 'n1' })).plan.refusals).toMatchObject([{ message }]);
  });

  test("keeps another cluster's state.db from being adopted, and the advice spares the backups", async () => {
    const world = await recorded();
    world.state = events.leftoverSqlite(world.state, 'n1');
    const { plan, effects } = await world.run(APPLY);
    expect([codesOf(plan.refusals), effects]).toEqual([['two-identities'], []]);
    expect(plan.refusals[0].message).toContain('#restore-a-sqlite-backup');
    expect(plan.refusals[0].message).not.toContain('server/db');
  });

  test('does not make a stopped server look like an etcd without quorum while an agent sleeps', async () => {
    const world = await recorded();
    world.state = events.stop(withMachine(world.state, 'n2', { at: 'cut' }), 'n1');
    expect((await world.status()).datastore).toBe('sqlite');
    await world.run(APPLY);
    expect(machineOf(world.state, 'n1').server).toBe('runs');
  });

  test('leads to the backups if k3s keeps exiting', async () => {
    const world = await recorded();
    world.state = events.crashLoop(world.state, 'n1', 'server');
    expect((await errorsOf(world))[0].message).toMatch(/damaged database, restore a SQLite backup/);
  });
});
