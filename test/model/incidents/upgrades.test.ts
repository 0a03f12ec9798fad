// Incidents with restarts, rollouts and upgrades.

import { expect } from 'vitest';
import * as events from '../events.js';
import { withNode } from '../fleet.js';
import { applyStep } from '../run.js';
import {
  apply,
  CONTAINERS,
  cut,
  declare,
  type Event,
  on,
  playbook,
  release,
  replaceLost,
  revert,
  run,
  runWith,
  swap,
  testIncidents,
  UPGRADING,
} from './support.js';

/** The upgrade takes the servers in the order n2, n3, n1. */
const stallsAt =
  (name: string): Event =>
  (world) =>
    world.run(
      { kind: 'apply' },
      { inject: ({ action, host }) => (action === 'drain' && host === name ? 'fail' : undefined) },
    );

testIncidents({
  'an agent that begins to crash during a rollout of the servers': [
    ['SSSA', { ...CONTAINERS, guarded: false }],
    runWith({ kind: 'apply', rollout: true }, 'drain', (state) => events.crashLoop(state, 'n4', 'agent')),
  ],
  'the demotion of the server that has saved the snapshot for a minor upgrade': [
    ['SSSA', { ...UPGRADING, agentToken: true }],
    release('v1.35.4+k3s1'),
    apply,
    declare({ n2: 'agent', n4: 'server' }),
    apply,
  ],
  'a killed restart': ['SSSA', run({ kind: 'maintenance', mode: 'restart' }, 'await-ready')],
  'a killed restart whose server dies': [
    'SSSA',
    run({ kind: 'maintenance', mode: 'restart' }, 'await-ready'),
    on('n1', events.powerOff),
  ],
  'a killed restart, and then a rollout that is killed after its drain': [
    ['SSSA', { ...CONTAINERS, guarded: false }],
    run({ kind: 'maintenance', mode: 'restart', host: 'n3' }, 'drain'),
    run({ kind: 'apply', rollout: true }, 'restart-service'),
    run({ kind: 'maintenance', mode: 'restart', host: 'n3' }),
    (world) => expect(world.story.slice(-2).join()).not.toMatch(/drain n3/),
  ],
  'a killed restart of every node, and a cordon on one whose turn has not come': [
    ['SSSA', { ...CONTAINERS, guarded: false }],
    run({ kind: 'maintenance', mode: 'restart' }, 'drain'),
    (world) => {
      world.state = withNode(world.state, 'n4', { cordoned: true });
    },
    async (world) =>
      expect((await world.status()).problems).toContainEqual(
        expect.objectContaining({ code: 'left-cordoned', hosts: ['n4'] }),
      ),
  ],
  'a promotion after a playbook has left one server two minor releases behind': [
    ['SSSA', UPGRADING],
    release('v1.36.4+k3s1'),
    on('n2', cut),
    playbook,
    declare({ n1: 'nobody', n4: 'server' }),
  ],
  'the promotion of a crashing agent that a killed upgrade has left cordoned on the old release': [
    ['SSSA', UPGRADING],
    release('v1.35.4+k3s1'),
    run({ kind: 'apply' }, 20),
    on('n4', (state, name) => events.crashLoop(state, name, 'agent')),
    swap,
  ],
  'a playbook that upgrades a taken-out server during an unfinished upgrade': [
    ['SSSA', UPGRADING],
    release('v1.34.8+k3s1'),
    run({ kind: 'apply' }, 'restart-service'),
    on('n2', (state, name) => applyStep(state, { action: 'take-out', host: name })),
    playbook,
    run({ kind: 'maintenance', mode: 'upgrade' }),
  ],
  'a move away from the server that an agent with a crashing release joins through': [
    ['SSSAA', UPGRADING],
    (world) => {
      world.state = { ...world.state, brokenRelease: 'v1.34.8+k3s1', breaksOnlyAgents: true };
    },
    release('v1.34.8+k3s1'),
    apply,
    on('n1', events.powerOff),
    replaceLost('n1', 'n5'),
    apply,
    apply,
  ],
  'the lost datastore of a server on which a new release has crashed': [
    ['SSSA-', { ...CONTAINERS, ...UPGRADING }],
    (world) => {
      world.state = { ...world.state, brokenRelease: 'v1.34.8+k3s1' };
      return world.commit({ ...world.inventory, version: world.state.brokenRelease });
    },
    declare({ n1: 'agent', n4: 'server' }),
    apply,
    declare({ n1: 'server', n5: 'server' }),
    on('n3', events.loseDatastore),
  ],
  'a revert from a stalled fix to the patch release that has crashed before': [
    ['SSSA', UPGRADING],
    (world) => {
      world.state = { ...world.state, brokenRelease: 'v1.34.8+k3s1' };
    },
    release('v1.34.8+k3s1'),
    apply,
    release('v1.34.9+k3s1'),
    stallsAt('n1'),
    revert,
    apply,
  ],
  'the promotion of a drained agent that is reinstalled with a release two minors ahead': [
    ['SSSA', UPGRADING],
    run({ kind: 'drain', host: 'n4' }),
    on('n4', events.wipe),
    declare({ n3: 'agent', n4: 'server' }),
    release('v1.36.4+k3s1'),
  ],
  'the lost datastore of the only server that a stalled minor upgrade has finished': [
    ['SSSA', { ...CONTAINERS, ...UPGRADING }],
    release('v1.35.4+k3s1'),
    stallsAt('n3'),
    on('n2', events.loseDatastore),
  ],
  'the lost datastore of the only server that a stalled minor upgrade has not reached': [
    ['SSSA', UPGRADING],
    release('v1.35.4+k3s1'),
    stallsAt('n1'),
    on('n1', events.loseDatastore),
  ],
  'a move of one server while another is taken out': ['SSSA', run({ kind: 'drain', host: 'n1' }), swap, apply],
  'the revert of a release, on a server that has begun to crash for a reason of its own': [
    ['SSSA', UPGRADING],
    release('v1.34.8+k3s1'),
    (world) =>
      world.run(
        { kind: 'apply' },
        {
          beforeStep: (state, { action, host }) =>
            action === 'uncordon' && host === 'n1' ? events.crashLoop(state, 'n1', 'server') : state,
        },
      ),
    revert,
    apply,
  ],
  'an unfinished upgrade of the servers while one of them is taken out': [
    ['SSS', UPGRADING],
    release('v1.34.8+k3s1'),
    stallsAt('n1'),
    run({ kind: 'drain', host: 'n2' }),
    async (world) => {
      const { remedy } = (await world.status()).problems.find(({ code }) => code === 'maintenance-pending');
      expect(remedy.actions.map(({ kind }) => kind)).toEqual(['uncordon', 'maintenance']);
    },
  ],
  'a playbook that gives a drained agent the halted release, which the server runs and the inventory reverts': [
    ['SAA', UPGRADING],
    run({ kind: 'drain', host: 'n3' }),
    (world) => {
      world.state = { ...world.state, brokenRelease: 'v1.35.4+k3s1', breaksOnlyAgents: true };
    },
    release('v1.35.4+k3s1'),
    apply,
    (world) => on('n3', (state, name) => events.playbook(state, world.inventory, [name]))(world),
    revert,
  ],
  'a playbook that takes one server two minor releases ahead during an unfinished upgrade': [
    ['SSSA', UPGRADING],
    release('v1.35.4+k3s1'),
    stallsAt('n2'),
    release('v1.36.4+k3s1'),
    (world) => on('n2', (state, name) => events.playbook(state, world.inventory, [name]))(world),
  ],
  'an agent that stops at the very end of its upgrade out of turn': [
    ['SSSAA', UPGRADING],
    release('v1.34.8+k3s1'),
    stallsAt('n4'),
    runWith({ kind: 'maintenance', mode: 'upgrade', host: 'n5' }, 'await-workloads', (state) =>
      events.stop(state, 'n5'),
    ),
  ],
});
