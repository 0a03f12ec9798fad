import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { statusBlocks } from '#core/report/commands/status.js';
import * as events from './events.js';
import { machineOf, quiesce, votersOf } from './fleet.js';
import { sequence } from './generator.js';
import { keepWhatWorks } from './keep-what-works.js';
import { followAdvice } from './operator.js';
import { defectsOf } from './oracles.js';
import { repair, worldFor } from './play-seed.js';
import { breakFleet, worldOf } from './sequences.js';
import type { World } from './world.js';

const linksLastResort = async (world: World) =>
  JSON.stringify(statusBlocks({ clusters: [await world.status()] })).includes('troubleshooting.md#keep-what-works');

test.for([
  [[], false],
  [['n3'], true],
  [['n2', 'n3'], false],
])('with the servers %j dead, a status links the last resort: %s', async ([dead, isLinked]) => {
  const world = worldOf('SSSA');
  world.state = dead.reduce(events.powerOff, world.state);
  expect(await linksLastResort(world)).toBe(isLinked);
});

test('a second cluster that has quorum gets no link, while the only good datastore is on a host that is off', async () => {
  const world = worldOf('SSSA');
  const wiped = ['n1', 'n2'].reduce(events.wipe, events.powerOff(world.state, 'n3'));
  world.state = events.playbook(wiped, world.inventory);
  expect([(await world.status()).quorum, await linksLastResort(world), await keepWhatWorks(world)]).toEqual([
    true,
    false,
    false,
  ]);
});

test('the operator powers off a broken server, whose datastore stays, and promotes an agent', async () => {
  const world = worldOf('SSSA');
  world.state = events.crashLoop(world.state, 'n2', 'server');
  const { data } = machineOf(world.state, 'n2');
  expect(await keepWhatWorks(world)).toBe(true);
  expect(votersOf(world.state, 0).map(({ host }) => host)).toEqual(['n1', 'n3', 'n4']);
  expect(machineOf(world.state, 'n2')).toMatchObject({ at: 'dead', data });
});

// Few sequences end in a dead end, so this takes the last resort first, in fleets that advice could have repaired.
test('it does no damage to a randomly broken fleet, and the advice finishes what it leaves', async () => {
  let count = 0;
  for (const drawn of await fc.sample(sequence, { seed: 1, numRuns: Number(process.env.FLEET_ROLE_RUNS ?? 40) })) {
    const world = worldFor(drawn);
    world.violations = [];
    await breakFleet(world, drawn);
    world.state = quiesce(world.state);
    try {
      if (!(await linksLastResort(world)) || !(await keepWhatWorks(world))) continue;
      await followAdvice(world);
    } catch (error) {
      throw new Error([error, ...world.story].join('\n'), { cause: error });
    }
    expect(defectsOf(world.state, world.inventory)).toEqual([]);
    count += 1;
  }
  expect(count).toBeGreaterThan(10);
}, 600_000);

test('a dead end that the last resort ends is recorded, and the sequence goes on', async () => {
  const world = worldOf('SSSA');
  world.violations = [];
  // The operator cannot find this fault, because it returns at every start.
  world.state = events.crashLoop(world.state, 'n4', 'agent');
  const status = world.status.bind(world);
  world.status = () => {
    world.state = events.crashLoop(world.state, 'n4', 'agent');
    return status();
  };
  await repair(world);
  expect(world.violations.map(({ kind }) => kind)).toEqual(['dead end']);
  expect(defectsOf(world.state, world.inventory)).toEqual([]);
});

test("a dead end without the real cluster's API is damage", async () => {
  const world = worldOf('SA');
  world.violations = [];
  world.state = events.powerOff(world.state, 'n1');
  await expect(repair(world)).rejects.toMatchObject({ kind: 'lost API', isDamage: true });
});
