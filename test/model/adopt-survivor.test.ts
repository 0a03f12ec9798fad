import { describe, expect, test } from 'vitest';
import * as events from './events.js';
import { hasQuorum, quiesce, votersOf } from './fleet.js';
import { followAdvice } from './operator.js';
import { defectsOf } from './oracles.js';
import { killedAt } from './recover.js';
import { worldOf } from './sequences.js';
import type { World } from './world.js';

// An owner has three servers and no other machine. One server dies before the adoption, which then keeps one survivor.

const ADOPT = { kind: 'apply', rollout: true } as const;
const SHRUNK = { servers: ['n1'], agents: ['n2', 'n3'], lost: ['n2'] };

async function withDeadServer(options, inventory = SHRUNK, roles = 'SSS'): Promise<World> {
  const world = worldOf(roles, { adopted: false, ...options });
  world.state = events.powerOff(world.state, 'n2');
  expect(await world.commit(inventory)).toBe(true);
  return world;
}

const listVoters = ({ state }: World) => votersOf(state, 0).map(({ host }) => host);

describe.for([true, false])('systemd: %s', (systemd) => {
  test('the dead server leaves etcd first, and quorum holds after each step', async () => {
    const world = await withDeadServer({ systemd });
    const { succeeded, effects } = await world.run(ADOPT);
    expect([succeeded, listVoters(world)]).toEqual([true, ['n1']]);
    const removals = effects.filter(({ step }) => step.action === 'remove-member');
    expect(removals.map(({ machine }) => machine)).toEqual(['n2', 'n3']);
    expect(effects.filter(({ after }) => !hasQuorum(after, 0))).toEqual([]);
  });

  test.for([true, false])(
    'a run that is killed at any step leaves quorum, and the next one finishes (k3s outlives its removal: %s)',
    async (outlivesRemoval) => {
      const { plan } = await (await withDeadServer({ systemd })).run(ADOPT);
      for (const index of plan.steps.keys()) {
        const world = await withDeadServer({ systemd });
        world.state = { ...world.state, outlivesRemoval };
        await world.run(ADOPT, killedAt(index));
        world.state = quiesce(world.state);
        expect(hasQuorum(world.state, 0), world.story.join('\n')).toBe(true);
        await followAdvice(world).catch((error) => expect.fail([error.message, ...world.story].join('\n')));
        expect([listVoters(world), defectsOf(world.state, world.inventory)], world.story.join('\n')).toEqual([
          ['n1'],
          [],
        ]);
      }
    },
  );
});

test('until the dead server is given up, only its refusal has a fix', async () => {
  const world = await withDeadServer({}, { ...SHRUNK, lost: [] });
  const { plan, effects } = await world.run(ADOPT);
  const fixes = plan.refusals.map(({ code, remedy }) => [code, remedy.actions[0].kind]);
  expect([Object.fromEntries(fixes), effects]).toEqual([{ unreachable: 'reconnect', adoption: 'manual' }, []]);
});

test('the server that stays must be one of the survivors', async () => {
  const world = await withDeadServer({}, { servers: ['n4'], agents: ['n1', 'n2', 'n3'], lost: ['n2'] }, 'SSSA');
  const { plan, effects } = await world.run(ADOPT);
  expect([plan.refusals.filter(({ code }) => code === 'adoption').length, effects]).toEqual([3, []]);
});

test('force-unreachable does not demote one of two servers that have lost no third', async () => {
  const world = worldOf('SSA', { adopted: false });
  expect(await world.commit({ servers: ['n1'], agents: ['n2', 'n3'] })).toBe(true);
  const { plan, effects } = await world.run({ ...ADOPT, forceUnreachable: true });
  expect([plan.refusals, effects]).toMatchObject([[{ code: 'adoption', hosts: ['n2'] }], []]);
});

test.for([
  ['runs', (state) => state],
  ['is dead', (state) => events.powerOff(state, 'n2')],
])('if the inventory lacks the third server, which %s, the advice is to list it', async ([, fault]) => {
  const world = worldOf('SSS', { adopted: false });
  world.state = fault(world.state);
  expect(await world.commit({ servers: ['n1'], agents: ['n3'] })).toBe(true);
  const { plan, effects } = await world.run(ADOPT);
  expect([plan.refusals[0].remedy.actions[0].kind, effects]).toEqual(['declare', []]);
});

test('the plan speaks of no replacement', async () => {
  const { plan } = await (await withDeadServer({})).run(ADOPT, killedAt(0));
  const messages = plan.notes.map(({ message }) => message);
  expect(messages).toContain('n2 is declared lost, so it leaves etcd without a drain.');
});
