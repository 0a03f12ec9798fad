// Incidents with hosts with another machine's name, address or files.

import { expect } from 'vitest';
import * as events from '../events.js';
import { quiesce, start, withMachine } from '../fleet.js';
import { worldOf } from '../sequences.js';
import * as wrong from '../wrong-hosts.js';
import {
  apply,
  CONTAINERS,
  cut,
  declare,
  on,
  playbook,
  replaceLost,
  run,
  settle,
  testIncidents,
  unadopted,
} from './support.js';

testIncidents({
  "the only declared server, which has joined with another cluster's identity file": [
    unadopted('SSSA-', CONTAINERS),
    apply,
    declare({ n3: 'agent', n5: 'server' }),
    on('n5', (state, name) => wrong.leaveForeignFiles(state, name, true)),
    declare({ n1: 'agent', n2: 'agent' }),
    on('n5', (state, name) => start(state, name, 'server')),
    settle,
  ],
  'a server with the hostname of a lost one that has left the inventory': [
    unadopted('SSSSSA-', CONTAINERS),
    on('n3', (state, name) => wrong.cloneHostname(state, name, 'n1')),
    on('n1', events.powerOff),
    declare({ n1: 'nobody', n6: 'server' }),
  ],
  'a survivor whose agents have followed the first server into a second cluster': [
    unadopted('SSSAA'),
    on('n3', events.powerOff),
    on('n1', events.loseDatastore),
    playbook,
    on('n5', events.wipe),
    (world) => on('n5', (state, name) => wrong.restoreImage(state, name, world.image))(world),
    (world) => on('n5', (state, name) => events.playbook(state, world.inventory, [name]))(world),
  ],
  "the last survivor, which had joined with another cluster's identity file": [
    unadopted('SSS--'),
    declare({ n4: 'server', n5: 'server' }),
    on('n5', (state, name) => wrong.leaveForeignFiles(state, name, true)),
    playbook,
    on('n1 n2 n3', events.powerOff),
    on('n4', events.wipe),
  ],
  'a new server with the hostname of a host that has no k3s yet': [
    'SSS--',
    declare({ n3: 'agent', n4: 'server', n5: 'agent' }),
    on('n4', (state, name) => wrong.cloneHostname(state, name, 'n5')),
    apply,
    (world) => on('n4', (state, name) => events.playbook(state, world.inventory, [name]))(world),
    async (world) =>
      expect((await world.status()).problems).toContainEqual(
        expect.objectContaining({ code: 'unknown-node', hosts: ['n4', 'n5'] }),
      ),
  ],
  'a new agent whose name a lost machine had taken': [
    'SSSA-',
    declare({ n5: 'agent' }),
    on('n4', (state, name) => events.powerOff(wrong.cloneHostname(state, name, 'n5'), name)),
  ],
  'a new machine that gets the address and the name of a lost server': [
    'SSSA-',
    on('n1', events.powerOff),
    on('n1', (state, name) => wrong.exchangeAddresses(state, name, 'n5')),
  ],
  'a new agent whose name is in use by a machine that has left the inventory': [
    ['SAA-', CONTAINERS],
    declare({ n4: 'agent' }),
    on('n2', (state, name) => wrong.cloneHostname(state, name, 'n4')),
    declare({ n2: 'nobody' }),
  ],
  'the record of a drill on a new server without k3s, in an outage before adoption': [
    unadopted('SSSAA-'),
    (world) => on('n4', (state, name) => wrong.restoreDrill(state, name, world.inventory, false))(world),
    on('n4', events.uninstall),
    on('n1 n2', (state, name) => events.crashLoop(state, name, 'server')),
    declare({ n1: 'nobody', n4: 'server' }),
  ],
  'a survivor whose address was exchanged after its recovery was killed': [
    'SSSA-',
    on('n1 n3', events.loseDatastore),
    run({ kind: 'recover', host: 'n2', forceUnreachable: true }, 'reset-cluster'),
    on('n1', (state, name) => events.leftoverSqlite(wrong.exchangeAddresses(state, name, 'n2'), name)),
  ],
  'a survivor that has lost its datastore since its recovery was killed': [
    'SSSA-',
    on('n1 n3', events.loseDatastore),
    run({ kind: 'recover', host: 'n2', forceUnreachable: true }, 'reset-cluster'),
    on('n1', (state, name) => wrong.restoreImage(state, name, worldOf('SSSA-').state)),
    on('n2', events.leftoverSqlite),
  ],
  'a drill without a container, at the address of the only server': [
    ['SAA-', CONTAINERS],
    (world) => on('n2', (state, name) => wrong.restoreDrill(state, name, world.inventory, true))(world),
    on('n1', (state, name) => wrong.exchangeAddresses(state, name, 'n2')),
    on('n2', events.composeDown),
  ],
  'a recovery that began while two addresses were exchanged': [
    'SSSAA-',
    declare({ n1: 'agent', n4: 'server' }),
    on('n2 n3', events.loseDatastore),
    on('n4', (state, name) => wrong.exchangeAddresses(state, name, 'n1')),
    run({ kind: 'recover', host: 'n4' }),
  ],
  "an abandoned recovery whose survivor was reset, and now has another server's address": [
    'SSSA',
    on('n1 n3', cut),
    run({ kind: 'recover', host: 'n2', forceUnreachable: true }, 'record-recovery'),
    on('n1 n3', (state, name) => events.stop(events.reconnect(state, name), name)),
    on('n1', (state, name) => wrong.exchangeAddresses(state, name, 'n2')),
    run({ kind: 'recover', host: 'n2', abandon: true }),
    (world) => expect(world.story.at(-1)).toContain('undo-reset n1'),
  ],
  'a new agent whose name is in use by an unlisted machine, while the node passwords are unknown': [
    unadopted('SAA-'),
    declare({ n3: 'nobody', n4: 'agent' }),
    on('n4', (state, name) => wrong.cloneHostname(state, name, 'n3')),
    (world) => on('n4', (state, name) => events.playbook(state, world.inventory, [name]))(world),
  ],
  'a renamed agent that still runs as the node of a stopped host, which is removed': [
    ['SAA-', CONTAINERS],
    declare({ n4: 'agent' }),
    on('n3', (state, name) => wrong.rename(quiesce(wrong.cloneHostname(state, name, 'n4')), name)),
    declare({ n4: 'nobody' }),
    (world) => world.run({ kind: 'apply' }, { isPush: true }),
  ],
  'a new host without k3s that has the address of an agent': [
    ['SAA-', { mesh: true }],
    declare({ n4: 'agent' }),
    on('n3', (state, name) => wrong.exchangeAddresses(state, name, 'n4')),
    apply,
  ],
  'a killed rewind whose marker is on a read-only disk, and whose survivor is renamed': [
    'SSSA-',
    run({ kind: 'recover', host: 'n1', snapshot: 'nightly', allowRollback: true }, 3),
    on('n1', wrong.rename),
    on('n2', (state, name) => events.die(state, name, 'read-only disk')),
    on('n1', cut),
  ],
  'a new host whose hostname a server has joined under': [
    'SSSA-',
    on('n1', (state, name) => withMachine(state, name, { hostname: 'n5', nodeName: 'n5' })),
    declare({ n5: 'agent' }),
  ],
  'an outage in which the members of a dead server and of a renamed one match no host': [
    ['SSS', { ...CONTAINERS, aliases: true }],
    on('n3', events.powerOff),
    on('n1', wrong.rename),
    on('n1 n2', (state, name) => events.crashLoop(state, name, 'server')),
  ],
  'a lost server that returns with the hostname of another': [
    'SSSA',
    on('n3', (state, name) => cut(wrong.cloneHostname(state, name, 'n2'), name)),
    replaceLost('n3', 'n4'),
    apply,
    on('n3', events.reconnect),
  ],
  'a new machine with the hostname of the dead server that it replaces': [
    'SSS-',
    on('n4', (state, name) => wrong.cloneHostname(state, name, 'n1')),
    on('n1', events.powerOff),
  ],
});
