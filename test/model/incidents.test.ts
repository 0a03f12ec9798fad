import { expect, test } from 'vitest';
import * as events from './events.js';
import { type State, withMachine } from './fleet.js';
import { type Roles, withRoles } from './history.js';
import { followAdvice } from './operator.js';
import { defectsOf } from './oracles.js';
import { killedAt } from './recover.js';
import { worldOf } from './sequences.js';
import type { Command, World } from './world.js';

// Fixed sequences, judged by the same oracles as the random ones.

type Event = (world: World) => unknown;

const on =
  (names: string, fault: (state: State, name: string) => State): Event =>
  (world) => {
    for (const name of names.split(' ')) world.state = fault(world.state, name);
  };
const cut = (state: State, name: string) => withMachine(state, name, { at: 'cut' });
const declare =
  (roles: Roles): Event =>
  async (world) =>
    expect(await world.commit(withRoles(world.inventory, roles))).toBe(true);
const run =
  (command: Command, killed?: string): Event =>
  (world) =>
    world.run(command, killed === undefined ? {} : killedAt(killed));
const playbook: Event = (world) => {
  world.state = events.playbook(world.state, world.inventory);
};
const revert: Event = (world) => world.commit(world.history.inventory(world.history.parent));
const apply = run({ kind: 'apply' });
const swap = declare({ n3: 'agent', n4: 'server' });

const INCIDENTS: Readonly<Record<string, readonly [roles: string, ...Event[]]>> = {
  'a recovery after two cut-off servers were declared agents': [
    'SSS',
    on('n2 n3', cut),
    declare({ n2: 'agent', n3: 'agent' }),
    run({ kind: 'recover', host: 'n1' }),
  ],
  'a server that came back as a SQLite cluster': ['SSSA', on('n2', events.straySqlite)],
  'the promotion of an agent with an old state.db': ['SSSA', on('n4', events.leftoverSqlite), swap, apply],
  'a second run of a demotion whose agent crash-loops': [
    'SSSA',
    on('n3', (state, name) => events.crashLoop(state, name, 'agent')),
    swap,
    apply,
    apply,
  ],
  'growth to a server without k3s': ['SA-', declare({ n2: 'server', n3: 'server' }), apply],
  'a rejoin of a server without k3s': ['SSS', on('n3', events.wipe), run({ kind: 'rejoin', host: 'n3' })],
  'a replacement that is already running': [
    'SSS-',
    on('n3', events.powerOff),
    declare({ n3: 'nobody', n4: 'server' }),
    playbook,
  ],
  'a killed move whose old server dies': [
    'SSSA',
    swap,
    run({ kind: 'apply' }, 'await-voter'),
    on('n3', events.powerOff),
  ],
  'two lost datastores of five': ['SSSSS', on('n4 n5', events.loseDatastore)],
  'two dead servers of five': ['SSSSSAA', on('n4 n5', events.powerOff)],
  'an agent that came and went while another slept': [
    'SSSA-',
    on('n4', cut),
    declare({ n5: 'agent' }),
    playbook,
    apply,
    revert,
  ],
  'a stopped voter during a move': ['SSSA', on('n2', events.stop), swap, apply],
  'a reinstalled first server': ['SSSA', on('n1', events.wipe)],
  'a playbook run on a reinstalled first server': ['SSSA', on('n1', events.wipe), playbook],
  'a playbook run before an edit that is then reverted': ['SSSA', swap, playbook, revert, apply],
  'a playbook run after a recovery': [
    'SSSA',
    on('n1 n3', events.powerOff),
    run({ kind: 'recover', host: 'n2', forceUnreachable: true }),
    playbook,
  ],
  'a reinstalled server that became an agent': ['SSSA', on('n3', events.wipe), swap, apply, playbook],
  'a dead agent of a SQLite cluster': ['SAA', on('n1', events.onSqlite), on('n3', events.powerOff)],
  'a second SQLite cluster on an agent': ['SAA', on('n1', events.onSqlite), on('n2', events.straySqlite)],
  'a second cluster next to a SQLite cluster that a playbook migrated': [
    'SAA',
    on('n1', events.onSqlite),
    declare({ n2: 'server', n3: 'server' }),
    on('n2', events.straySqlite),
    playbook,
  ],
  'a lost datastore on the only server that stays': [
    'SSSA',
    declare({ n2: 'agent', n3: 'agent' }),
    on('n1', events.loseDatastore),
  ],
  'a second cluster on the only server that stays': [
    'SSSA',
    declare({ n2: 'nobody', n3: 'agent' }),
    on('n1', events.straySqlite),
  ],
  'a second cluster on a new server, while another waits to join': [
    'SAA-',
    on('n3', events.straySqlite),
    declare({ n2: 'server', n3: 'server' }),
    declare({ n1: 'agent', n4: 'server' }),
    on('n2', events.wipe),
    (world) => on('n4', (state, name) => events.playbook(state, world.inventory, [name]))(world),
  ],
  'a stopped SQLite cluster on a new server, while the real one is cut off': [
    'SAA',
    on('n1', events.onSqlite),
    on('n1', cut),
    on('n2', events.straySqlite),
    on('n2', events.stop),
    declare({ n1: 'agent', n2: 'server' }),
  ],
  'a crash-looping joiner that is replaced': [
    'SSSAA',
    on('n4', (state, name) => events.crashLoop(state, name, 'server')),
    swap,
    run({ kind: 'apply' }, 'await-voter'),
    declare({ n4: 'nobody', n5: 'server' }),
  ],
  'guards that reset.yml left on the first server': ['SSSA', on('n1', events.uninstall), playbook],
};

test.each(Object.entries(INCIDENTS))('the advice repairs %s', async (_name, [roles, ...incident]) => {
  const world = worldOf(roles);
  try {
    for (const event of incident) await event(world);
    await followAdvice(world);
  } catch (error) {
    throw new Error([error, ...world.story].join('\n'), { cause: error });
  }
  expect(defectsOf(world.state, world.inventory)).toEqual([]);
});
