// Incidents with outages that a recovery was run for.

import { expect } from 'vitest';
import * as events from '../events.js';
import { start } from '../fleet.js';
import { followAdvice } from '../operator.js';
import { killedAt } from '../recover.js';
import {
  CONTAINERS,
  cut,
  declare,
  on,
  playbook,
  replaceLost,
  run,
  runWith,
  settle,
  testIncidents,
  unadopted,
} from './support.js';

testIncidents({
  'a forced recovery while two running servers are missing from the inventory': [
    ['SSSAA', CONTAINERS],
    on('n3', (state, name) => events.crashLoop(state, name, 'server')),
    on('n5', events.powerOff),
    declare({ n2: 'nobody', n4: 'server' }),
    declare({ n1: 'nobody', n5: 'server' }),
    run({ kind: 'recover', host: 'n3', forceUnreachable: true }),
  ],
  'a join URL that leads to a lost server, which has returned with the cluster from before a recovery': [
    unadopted('SSSAA', { aliases: true, mesh: true }),
    on('n1 n2', cut),
    run({ kind: 'recover', host: 'n3', forceUnreachable: true }),
    replaceLost('n1', 'n4', 'nobody'),
    on('n1', events.reconnect),
  ],
  'a recovery after two cut-off servers were declared agents': [
    'SSS',
    on('n2 n3', cut),
    declare({ n2: 'agent', n3: 'agent' }),
    run({ kind: 'recover', host: 'n1' }),
  ],
  'a playbook run after a recovery': [
    'SSSA',
    on('n1 n3', events.powerOff),
    run({ kind: 'recover', host: 'n2', forceUnreachable: true }),
    playbook,
  ],
  'a lost survivor, after a playbook has joined another server to its unfinished recovery': [
    ['SSSAA', { virtual: true }],
    on('n3', events.wipe),
    on('n1', events.loseDatastore),
    (world) => world.run({ kind: 'recover', host: 'n2', forceUnreachable: true }, killedAt('start-service')),
    playbook,
    on('n2', events.uninstall),
  ],
  'a recovery from an agent on which a playbook has installed the first server, before adoption': [
    unadopted('SAA', { sqlite: true }),
    declare({ n1: 'agent', n3: 'server' }),
    on('n1 n2', cut),
    playbook,
    run({ kind: 'recover', host: 'n3' }),
  ],
  'an abandoned recovery whose running survivor is declared as an agent': [
    unadopted('SSSSSA-', CONTAINERS),
    on('n2 n5', cut),
    on('n1', events.powerOff),
    run({ kind: 'recover', host: 'n4', forceUnreachable: true }, 'start-service'),
    on('n4', (state, name) => start(state, name, 'server')),
    settle,
    declare({ n4: 'agent', n6: 'server' }),
    run({ kind: 'recover', host: 'n4', abandon: true }),
    ({ state }) => expect(state.machines.n4.record).toMatchObject({ host: 'n4' }),
  ],
  'a stopped second cluster next to the survivor of an abandoned recovery, before adoption': [
    unadopted('SSSA'),
    on('n1 n3', events.wipe),
    run({ kind: 'recover', host: 'n2', forceUnreachable: true }, 'reset-cluster'),
    (world) => on('n1 n3', (state, name) => events.playbook(state, world.inventory, [name]))(world),
    on('n1 n3', events.stop),
    run({ kind: 'recover', host: 'n2', abandon: true }),
  ],
  'a survivor that has bootstrapped a new cluster since its recovery was killed, before adoption': [
    unadopted('SSSSSA'),
    on('n2 n4', events.loseDatastore),
    on('n3', events.wipe),
    run({ kind: 'recover', host: 'n1', forceUnreachable: true }, 'install-guards'),
    on('n4', events.wipe),
    on('n1', events.loseDatastore),
    settle,
    on('n1 n2', events.stop),
  ],
  'a server that died at the start of its restore, and returns without guards after it was removed': [
    ['SSS', { ...CONTAINERS, guarded: false }],
    (world) => world.saveSnapshot('nightly'),
    runWith({ kind: 'recover', host: 'n1', snapshot: 'nightly', allowRollback: true }, 'write-role', (state) =>
      events.powerOff(state, 'n1'),
    ),
    (world) => followAdvice(world),
    on('n1', events.reconnect),
  ],
  'a killed recovery from a server that was taken out, and that crashes once the others are back': [
    'SSS',
    run({ kind: 'drain', host: 'n1' }),
    on('n2 n3', cut),
    run({ kind: 'recover', host: 'n1', forceUnreachable: true }, 1),
    on('n2 n3', events.reconnect),
    on('n1', (state, name) => events.crashLoop(state, name, 'server')),
  ],
});
