// Incidents with clusters that fleet-role has not adopted yet.

import { expect } from 'vitest';
import * as events from '../events.js';
import { withMachine } from '../fleet.js';
import {
  apply,
  CONTAINERS,
  cut,
  declare,
  on,
  playbook,
  replaceLost,
  revert,
  run,
  settle,
  testIncidents,
  unadopted,
} from './support.js';

testIncidents({
  'a new cluster that the agents have followed, before adoption': [
    unadopted('SSSA'),
    on('n1 n2', events.wipe),
    playbook,
  ],
  'an apply while only a new cluster responds, before adoption': [
    unadopted('SSSA'),
    on('n2 n3', cut),
    on('n1', events.wipe),
    playbook,
    apply,
  ],
  'a stopped second cluster on a member, before adoption': [
    unadopted('SSSA'),
    on('n1', events.loseDatastore),
    on('n1', events.stop),
  ],
  'a second SQLite cluster on an agent, before adoption': [
    unadopted('SAA', { sqlite: true }),
    on('n3', events.straySqlite),
  ],
  'an even number of voters, before adoption': [unadopted('SSSA-', CONTAINERS), declare({ n2: 'agent', n5: 'server' })],
  'a playbook run before an edit is applied, before adoption': [
    unadopted('SAA'),
    declare({ n2: 'server', n3: 'server' }),
    playbook,
  ],
  'a playbook run that adds one server and fails to promote another, before adoption': [
    unadopted('SSSA-'),
    declare({ n4: 'server', n5: 'server' }),
    playbook,
  ],
  'an agent next to the only surviving server, before adoption': [
    unadopted('SSSA'),
    on('n1 n2', events.powerOff),
    on('n3', (state, name) => withMachine(state, name, { agent: 'loops' })),
  ],
  'an agent that a playbook has installed on a voter, before adoption': [
    unadopted('SSSAA'),
    declare({ n2: 'agent', n3: 'agent' }),
    (world) => on('n2', (state, name) => events.playbook(state, world.inventory, [name]))(world),
    revert,
  ],
  'a crashing SQLite server that is declared an agent, before adoption': [
    unadopted('SAA-', { sqlite: true }),
    on('n1', (state, name) => events.crashLoop(state, name, 'server')),
    declare({ n2: 'server', n4: 'server' }),
    declare({ n1: 'agent', n2: 'agent' }),
  ],
  'an apply on a new cluster while the real servers are declared agents and cut off, before adoption': [
    unadopted('SSSA'),
    on('n2 n3', cut),
    on('n1', events.loseDatastore),
    declare({ n2: 'agent', n3: 'agent' }),
    apply,
  ],
  'an agent next to a SQLite server, before adoption': [
    unadopted('SAA', { sqlite: true }),
    on('n1', (state, name) => withMachine(state, name, { agent: 'loops' })),
  ],
  'a crashing second cluster on an agent, before adoption': [
    unadopted('SAA', { sqlite: true }),
    on('n2', events.straySqlite),
    on('n2', (state, name) => events.crashLoop(state, name, 'server')),
  ],
  'growth by one stopped and one dead host, before adoption': [
    unadopted('SSSA-', CONTAINERS),
    declare({ n4: 'server', n5: 'server' }),
    on('n4', events.powerOff),
  ],
  'the only server, declared an agent and without a container, before adoption': [
    unadopted('SAA', CONTAINERS),
    declare({ n1: 'agent', n2: 'server' }),
    on('n1', events.composeDown),
  ],
  'an apply after a second cluster was stopped on a member, before adoption': [
    unadopted('SSSA'),
    on('n1', events.loseDatastore),
    on('n1', events.stop),
    apply,
  ],
  'growth of a SQLite cluster, before adoption': [
    unadopted('SAA', { sqlite: true }),
    declare({ n2: 'server', n3: 'server' }),
    on('n2 n3', events.stop),
  ],
  'a second cluster on a server that has recorded the identity, during an unfinished adoption': [
    unadopted('SSSAA-', CONTAINERS),
    declare({ n1: 'agent', n4: 'server' }),
    on('n3', cut),
    apply,
    on('n1 n2', events.loseDatastore),
    settle,
    apply,
  ],
  'a playbook that replaces the crashing SQLite server with a new machine, before adoption': [
    unadopted('SAA-', { sqlite: true }),
    on('n1', (state, name) => events.crashLoop(state, name, 'server')),
    declare({ n4: 'agent' }),
    declare({ n1: 'agent', n4: 'server' }),
    playbook,
  ],
  'a playbook that installs an agent on the stopped, only server, before adoption': [
    unadopted('SAA-'),
    declare({ n1: 'agent', n2: 'server' }),
    on('n1', events.stop),
    playbook,
  ],
  'a stopped SQLite server whose declared successor is lost, before adoption': [
    unadopted('SAA-', { sqlite: true }),
    on('n1', events.stop),
    declare({ n1: 'agent', n2: 'server' }),
    on('n2', events.powerOff),
  ],
  'a crashing SQLite server and a lost agent, halfway through adoption': [
    unadopted('SAA', { sqlite: true }),
    declare({ n1: 'agent', n3: 'server' }),
    apply,
    revert,
    on('n3', events.powerOff),
    on('n1', (state, name) => events.crashLoop(state, name, 'server')),
  ],
  'four voters and no spare host, before adoption': [
    unadopted('SSSA-', CONTAINERS),
    declare({ n4: 'server', n5: 'server' }),
    run({ kind: 'rejoin', host: 'n5' }),
    on('n4', events.powerOff),
    declare({ n4: 'nobody', n5: 'agent' }),
  ],
  'a stopped server of an accidental cluster while the real one is away, before adoption': [
    unadopted('SSSA', CONTAINERS),
    on('n2', cut),
    on('n4', events.composeDown),
    on('n3 n1', events.loseDatastore),
    settle,
    on('n3', events.stop),
  ],
  'a server without a container that returns after it was replaced, before adoption': [
    unadopted('SSSA', CONTAINERS),
    on('n1', (state, name) => cut(events.composeDown(state, name), name)),
    declare({ n1: 'agent', n4: 'server' }),
    run({ kind: 'apply', forceUnreachable: true }),
    on('n1', events.reconnect),
    async (world) => expect(JSON.stringify((await world.status()).problems)).not.toContain('as a server again'),
  ],
  'a failing new cluster on the only declared server while a former one is away, before adoption': [
    unadopted('SSSA-', CONTAINERS),
    on('n3', cut),
    on('n1', events.loseDatastore),
    settle,
    on('n1', (state, name) => events.crashLoop(state, name, 'server')),
    declare({ n2: 'agent', n3: 'agent' }),
    declare({ n2: 'nobody' }),
  ],
  'an agent whose Docker engine no longer starts, before adoption': [
    unadopted('SSSAA', CONTAINERS),
    on('n5', (state, name) => events.die(state, name, 'broken engine')),
  ],
  'a reinstalled server and the replacement of a lost one, before adoption': [
    unadopted('SSSSSA'),
    on('n1', events.straySqlite),
    on('n5', events.powerOff),
    on('n6', events.stop),
    replaceLost('n5', 'n6'),
  ],
  'a lost datastore beside a healthy member that has left the inventory before adoption': [
    unadopted('SSSA-', CONTAINERS),
    replaceLost('n2', 'n4', 'nobody'),
    on('n4', events.composeDown),
    on('n1', events.loseDatastore),
  ],
  'a dead server of three, without an agent and before adoption': [unadopted('SSS'), on('n2', events.powerOff)],
});
