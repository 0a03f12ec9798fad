import { expect, test } from 'vitest';
import type { Action } from '../../src/operations/step.js';
import * as events from './events.js';
import { quiesce, reboot, type State, start, withMachine, withNode } from './fleet.js';
import { type Roles, withLost, withRoles } from './history.js';
import { followAdvice } from './operator.js';
import { defectsOf } from './oracles.js';
import { killedAt } from './recover.js';
import { applyStep } from './run.js';
import { worldOf } from './sequences.js';
import type { Command, World } from './world.js';
import * as wrong from './wrong-hosts.js';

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
  (command: Command, killed?: string | number): Event =>
  (world) =>
    world.run(command, killed === undefined ? {} : killedAt(killed));
const playbook: Event = (world) => {
  world.state = events.playbook(world.state, world.inventory);
};
const settle: Event = (world) => {
  world.state = quiesce(world.state);
};
const revert: Event = (world) => world.commit(world.history.inventory(world.history.parent));
const apply = run({ kind: 'apply' });
const swap = declare({ n3: 'agent', n4: 'server' });
const replaceLost =
  (lost: string, agent: string, role: Roles[string] = 'agent'): Event =>
  async (world) =>
    expect(await world.commit(withLost(withRoles(world.inventory, { [lost]: role, [agent]: 'server' }), lost))).toBe(
      true,
    );

/** The fault strikes just before the run's first step of this kind. */
const runWith =
  (command: Command, action: Action, fault: (state: State) => State): Event =>
  (world) => {
    let count = 0;
    return world.run(command, {
      beforeStep: (state, step) => (step.action === action && count++ === 0 ? fault(state) : state),
    });
  };

type Fleet = string | Parameters<typeof worldOf>;
const unadopted = (roles: string, options = {}): Fleet => [roles, { adopted: false, ...options }];
const CONTAINERS = { systemd: false };
const UPGRADING = { version: 'v1.34.7+k3s1' };
const release =
  (version: string): Event =>
  (world) =>
    world.commit({ ...world.inventory, version });

const INCIDENTS: Readonly<Record<string, readonly [Fleet, ...Event[]]>> = {
  'a forced recovery while two running servers are missing from the inventory': [
    ['SSSAA', CONTAINERS],
    on('n3', (state, name) => events.crashLoop(state, name, 'server')),
    on('n5', events.powerOff),
    declare({ n2: 'nobody', n4: 'server' }),
    declare({ n1: 'nobody', n5: 'server' }),
    run({ kind: 'recover', host: 'n3', forceUnreachable: true }),
  ],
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
  'an agent that begins to crash during a rollout of the servers': [
    ['SSSA', { ...CONTAINERS, guarded: false }],
    runWith({ kind: 'apply', rollout: true }, 'drain', (state) => events.crashLoop(state, 'n4', 'agent')),
  ],
  'an agent that stops while another is added': [
    ['SSSAA-', CONTAINERS],
    declare({ n6: 'agent' }),
    runWith({ kind: 'apply' }, 'write-role', (state) => events.stop(state, 'n4')),
  ],
  "another cluster's datastore on a server that has recorded this one, during an outage": [
    'SSSA',
    on('n2', cut),
    on('n1', events.uninstall),
    on('n1', events.leftoverSqlite),
    playbook,
    on('n1', (state, name) => start(state, name, 'server')),
  ],
  'a stopped SQLite server that is declared an agent, while its successor is dead': [
    ['SAA', { sqlite: true }],
    declare({ n1: 'agent', n2: 'server' }),
    on('n2', events.powerOff),
    on('n1', events.stop),
  ],
  'a crashing SQLite server that is declared an agent, while its successor is dead': [
    ['SAA', { sqlite: true }],
    declare({ n1: 'agent', n2: 'server' }),
    on('n2', events.powerOff),
    on('n1', (state, name) => events.crashLoop(state, name, 'server')),
  ],
  'a second cluster on a server whose member cannot be removed yet': [
    'SSSSSA',
    declare({ n1: 'agent', n6: 'server' }),
    on('n2', events.straySqlite),
    on('n1', events.uninstall),
    apply,
  ],
  'a lost survivor, after a playbook has joined another server to its unfinished recovery': [
    ['SSSAA', { virtual: true }],
    on('n3', events.wipe),
    on('n1', events.loseDatastore),
    (world) => world.run({ kind: 'recover', host: 'n2', forceUnreachable: true }, killedAt('start-service')),
    playbook,
    on('n2', events.uninstall),
  ],
  'a rejoin while another server has no container': [
    ['SSSA', CONTAINERS],
    on('n2', events.composeDown),
    run({ kind: 'rejoin', host: 'n3' }),
  ],
  'an old state.db on a server without a container, during an outage': [
    ['SSSA', CONTAINERS],
    on('n1 n2', events.loseDatastore),
    on('n2', events.composeDown),
    on('n2', events.leftoverSqlite),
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
  'a killed restart': ['SSSA', run({ kind: 'maintenance', mode: 'restart' }, 'await-ready')],
  'a killed restart whose server dies': [
    'SSSA',
    run({ kind: 'maintenance', mode: 'restart' }, 'await-ready'),
    on('n1', events.powerOff),
  ],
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
  'a crashing second cluster on a host that is then declared the only server': [
    ['SAA', { sqlite: true }],
    on('n2', events.straySqlite),
    declare({ n1: 'agent', n2: 'server' }),
    on('n2', (state, name) => events.crashLoop(state, name, 'server')),
  ],
  'a stopped and a hung engine': [['SSSA', CONTAINERS], on('n1', events.stopEngine), on('n2', events.hangEngine)],
  'the only server, declared an agent and without a container, before adoption': [
    unadopted('SAA', CONTAINERS),
    declare({ n1: 'agent', n2: 'server' }),
    on('n1', events.composeDown),
  ],
  'a recovery from an agent on which a playbook has installed the first server, before adoption': [
    unadopted('SAA', { sqlite: true }),
    declare({ n1: 'agent', n3: 'server' }),
    on('n1 n2', cut),
    playbook,
    run({ kind: 'recover', host: 'n3' }),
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
  'agents that join a second cluster on a host that has left the inventory': [
    'SSSA-',
    declare({ n4: 'server', n5: 'server' }),
    declare({ n1: 'agent', n2: 'agent' }),
    declare({ n3: 'agent', n4: 'agent' }),
    playbook,
    declare({ n1: 'server', n5: 'nobody' }),
  ],
  "the only declared server, which has joined with another cluster's identity file": [
    unadopted('SSSA-', CONTAINERS),
    apply,
    declare({ n3: 'agent', n5: 'server' }),
    on('n5', (state, name) => wrong.leaveForeignFiles(state, name, true)),
    declare({ n1: 'agent', n2: 'agent' }),
    on('n5', (state, name) => start(state, name, 'server')),
    settle,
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
  "the last survivor, which had joined with another cluster's identity file": [
    unadopted('SSS--'),
    declare({ n4: 'server', n5: 'server' }),
    on('n5', (state, name) => wrong.leaveForeignFiles(state, name, true)),
    playbook,
    on('n1 n2 n3', events.powerOff),
    on('n4', events.wipe),
  ],
  'a crashing server with a state.db of its own, which is to join a SQLite cluster': [
    ['SAA', { sqlite: true }],
    on('n2', (state, name) => events.crashLoop(events.straySqlite(state, name), name, 'server')),
    declare({ n2: 'server', n3: 'server' }),
  ],
  'a stopped server of an accidental cluster while the real one is away, before adoption': [
    unadopted('SSSA', CONTAINERS),
    on('n2', cut),
    on('n4', events.composeDown),
    on('n3 n1', events.loseDatastore),
    settle,
    on('n3', events.stop),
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
  'a killed restart, and then a rollout that is killed after its drain': [
    ['SSSA', { ...CONTAINERS, guarded: false }],
    run({ kind: 'maintenance', mode: 'restart', host: 'n3' }, 'drain'),
    run({ kind: 'apply', rollout: true }, 'restart-service'),
    run({ kind: 'maintenance', mode: 'restart', host: 'n3' }),
    (world) => expect(world.story.slice(-2).join()).not.toMatch(/drain n3/),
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
  'a stopped second cluster next to the survivor of an abandoned recovery, before adoption': [
    unadopted('SSSA'),
    on('n1 n3', events.wipe),
    run({ kind: 'recover', host: 'n2', forceUnreachable: true }, 'reset-cluster'),
    (world) => on('n1 n3', (state, name) => events.playbook(state, world.inventory, [name]))(world),
    on('n1 n3', events.stop),
    run({ kind: 'recover', host: 'n2', abandon: true }),
  ],
  'a server without a container that returns after it was replaced, before adoption': [
    unadopted('SSSA', CONTAINERS),
    on('n1', (state, name) => cut(events.composeDown(state, name), name)),
    declare({ n1: 'agent', n4: 'server' }),
    run({ kind: 'apply', forceUnreachable: true }),
    on('n1', events.reconnect),
    async (world) => expect(JSON.stringify((await world.status()).problems)).not.toContain('as a server again'),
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
  'a failing server with a stray state.db next to the stopped SQLite server': [
    ['SAA-', { sqlite: true }],
    on('n2', events.straySqlite),
    on('n2', (state, name) => events.crashLoop(state, name, 'server')),
    on('n1', events.stop),
  ],
  'an agent that needs a restart once the SQLite server is back': [
    ['SAA-', { sqlite: true }],
    on('n1', events.stop),
    on('n2', (state, name) => reboot(events.leftoverSqlite(state, name), name)),
    settle,
    apply,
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
  'a new etcd cluster on the successor of a stopped SQLite server': [
    ['SAA-', { sqlite: true }],
    on('n3', events.wipe),
    declare({ n1: 'agent', n3: 'server' }),
    on('n1', events.stop),
    playbook,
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
  'a failing new cluster on the only declared server while a former one is away, before adoption': [
    unadopted('SSSA-', CONTAINERS),
    on('n3', cut),
    on('n1', events.loseDatastore),
    settle,
    on('n1', (state, name) => events.crashLoop(state, name, 'server')),
    declare({ n2: 'agent', n3: 'agent' }),
    declare({ n2: 'nobody' }),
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
  'a former member with an old state.db, declared the only server while the others are away': [
    'SSSA',
    on('n2', events.loseDatastore),
    on('n1 n3', cut),
    declare({ n1: 'agent', n3: 'agent' }),
    on('n2', events.leftoverSqlite),
  ],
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
  'an agent whose Docker engine no longer starts, before adoption': [
    unadopted('SSSAA', CONTAINERS),
    on('n5', (state, name) => events.die(state, name, 'broken engine')),
  ],
  'two broken Docker engines on hosts whose node names are unknown': [
    ['SSSA-', { ...CONTAINERS, aliases: true, mesh: true }],
    on('n2 n4', (state, name) => events.die(state, name, 'broken engine')),
    declare({ n2: 'agent', n4: 'server' }),
  ],
  'a promotion after a playbook has left one server two minor releases behind': [
    ['SSSA', UPGRADING],
    release('v1.36.4+k3s1'),
    on('n2', cut),
    playbook,
    declare({ n1: 'nobody', n4: 'server' }),
  ],
  'a reinstalled server and the replacement of a lost one, before adoption': [
    unadopted('SSSSSA'),
    on('n1', events.straySqlite),
    on('n5', events.powerOff),
    on('n6', events.stop),
    replaceLost('n5', 'n6'),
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
  'a former server with a read-only disk that is declared again': [
    'SSSA',
    on('n3', (state, name) => events.die(state, name, 'read-only disk')),
    replaceLost('n3', 'n4', 'nobody'),
    apply,
    settle,
    declare({ n2: 'agent', n3: 'server' }),
  ],
  'a killed rewind whose marker is on a read-only disk, and whose survivor is renamed': [
    'SSSA-',
    run({ kind: 'recover', host: 'n1', snapshot: 'nightly', allowRollback: true }, 3),
    on('n1', wrong.rename),
    on('n2', (state, name) => events.die(state, name, 'read-only disk')),
    on('n1', cut),
  ],
  'a lost datastore beside a healthy member that has left the inventory before adoption': [
    unadopted('SSSA-', CONTAINERS),
    replaceLost('n2', 'n4', 'nobody'),
    on('n4', events.composeDown),
    on('n1', events.loseDatastore),
  ],
  'a new host whose hostname a server has joined under': [
    'SSSA-',
    on('n1', (state, name) => withMachine(state, name, { hostname: 'n5', nodeName: 'n5' })),
    declare({ n5: 'agent' }),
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
};

test.each(Object.entries(INCIDENTS))('the advice repairs %s', async (_name, [fleet, ...incident]) => {
  const world = typeof fleet === 'string' ? worldOf(fleet) : worldOf(...fleet);
  try {
    for (const event of incident) await event(world);
    await followAdvice(world);
  } catch (error) {
    throw new Error([error, ...world.story].join('\n'), { cause: error });
  }
  expect(defectsOf(world.state, world.inventory)).toEqual([]);
});
