// Incidents with hosts that die, stop or lose their data, with or without a role change.

import { expect } from 'vitest';
import * as events from '../events.js';
import { withMachine, withNode } from '../fleet.js';
import { withLost, withRoles } from '../history.js';
import {
  apply,
  CONTAINERS,
  cut,
  declare,
  on,
  replaceLost,
  revert,
  run,
  runWith,
  settle,
  swap,
  testIncidents,
} from './support.js';

testIncidents({
  'a server that was promoted, lost its Docker engine and was replaced, all before a rollout': [
    ['SSSAA', { systemd: false, guarded: false }],
    on('n1', events.powerOff),
    replaceLost('n1', 'n4'),
    apply,
    on('n4', (state, name) => events.die(state, name, 'broken engine')),
    replaceLost('n4', 'n5'),
    apply,
    declare({ n1: 'nobody', n4: 'nobody' }),
    async (world) => expect((await world.run({ kind: 'apply' })).plan.refusals).toEqual([]),
  ],
  'a second run of a demotion whose agent crash-loops': [
    'SSSA',
    on('n3', (state, name) => events.crashLoop(state, name, 'agent')),
    swap,
    apply,
    apply,
  ],
  'growth to a server without k3s': ['SA-', declare({ n2: 'server', n3: 'server' }), apply],
  'a rejoin of a server without k3s': ['SSS', on('n3', events.wipe), run({ kind: 'rejoin', host: 'n3' })],
  'a killed move whose old server dies': [
    'SSSA',
    swap,
    run({ kind: 'apply' }, 'await-voter'),
    on('n3', events.powerOff),
  ],
  'two lost datastores of five': ['SSSSS', on('n4 n5', events.loseDatastore)],
  'two dead servers of five': ['SSSSSAA', on('n4 n5', events.powerOff)],
  'a stopped voter during a move': ['SSSA', on('n2', events.stop), swap, apply],
  'a reinstalled first server': ['SSSA', on('n1', events.wipe)],
  'a lost datastore on the only server that stays': [
    'SSSA',
    declare({ n2: 'agent', n3: 'agent' }),
    on('n1', events.loseDatastore),
  ],
  'a crash-looping joiner that is replaced': [
    'SSSAA',
    on('n4', (state, name) => events.crashLoop(state, name, 'server')),
    swap,
    run({ kind: 'apply' }, 'await-voter'),
    declare({ n4: 'nobody', n5: 'server' }),
  ],
  'an agent that stops while another is added': [
    ['SSSAA-', CONTAINERS],
    declare({ n6: 'agent' }),
    runWith({ kind: 'apply' }, 'write-role', (state) => events.stop(state, 'n4')),
  ],
  'a rejoin while another server has no container': [
    ['SSSA', CONTAINERS],
    on('n2', events.composeDown),
    run({ kind: 'rejoin', host: 'n3' }),
  ],
  'a wiped server that has left etcd and is declared again, while preflight blocks another promotion': [
    'SSSA',
    declare({ n1: 'agent', n3: 'agent' }),
    on('n1', events.wipe),
    apply,
    revert,
  ],
  'the death of the only server that an unapplied commit keeps': [
    'SSSA',
    declare({ n1: 'agent', n2: 'agent' }),
    on('n3', events.powerOff),
    settle,
  ],
  'the death of the only server of the last applied commit, after a failed run has added two': [
    'SAAA',
    declare({ n2: 'server', n3: 'server' }),
    (world) =>
      world.run(
        { kind: 'apply' },
        { inject: ({ action, host }) => (action === 'uncordon' && host === 'n3' ? 'fail' : undefined) },
      ),
    on('n1', events.powerOff),
    settle,
    (world) => world.commit(withLost(withRoles(world.inventory, { n1: 'agent', n4: 'server' }), 'n1')),
  ],
  'a stopped and a hung engine': [['SSSA', CONTAINERS], on('n1', events.stopEngine), on('n2', events.hangEngine)],
  'a second member that was evicted as a learner and kept its datastore': [
    'SAA',
    declare({ n2: 'server', n3: 'server' }),
    on('n2', (state, name) =>
      withMachine(withNode(state, name, { cordoned: true }), name, {
        agent: 'off',
        server: 'off',
        roleFile: 'server',
        written: 0,
        data: { cluster: 0, member: 99 },
      }),
    ),
  ],
  'the removal of an agent whose Docker engine no longer starts': [
    ['SSSAA', CONTAINERS],
    on('n5', (state, name) => events.die(state, name, 'broken engine')),
    declare({ n5: 'nobody' }),
  ],
  'the removal of an agent with a read-only disk': [
    'SSSAA',
    on('n5', (state, name) => events.die(state, name, 'read-only disk')),
    declare({ n5: 'nobody' }),
  ],
  'an agent with a read-only disk that stays in the inventory': [
    'SSSAA',
    on('n5', (state, name) => events.die(state, name, 'read-only disk')),
  ],
  'two broken Docker engines on hosts whose node names are unknown': [
    ['SSSA-', { ...CONTAINERS, aliases: true, mesh: true }],
    on('n2 n4', (state, name) => events.die(state, name, 'broken engine')),
    declare({ n2: 'agent', n4: 'server' }),
  ],
  'a former server with a read-only disk that is declared again': [
    'SSSA',
    on('n3', (state, name) => events.die(state, name, 'read-only disk')),
    replaceLost('n3', 'n4', 'nobody'),
    apply,
    settle,
    declare({ n2: 'agent', n3: 'server' }),
  ],
  'the promotion of an agent that was removed while it slept': [
    'SSSA',
    on('n4', cut),
    declare({ n4: 'nobody' }),
    apply,
    declare({ n1: 'agent', n4: 'server' }),
    on('n4', events.reconnect),
    apply,
  ],
});
