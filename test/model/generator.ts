import * as fc from 'fast-check';
import * as events from './events.js';
import { MIGRATION_FAULTS, machineOf, reboot, type State, start, withMachine } from './fleet.js';
import type { World } from './world.js';
import * as wrong from './wrong-hosts.js';

// What a random sequence can contain. The fields of `sequence` are drawn in order, so a new one at the end leaves the
// rest of each seed's sequence as it is. Any other change gives the seeds new sequences.

/** Each host's role: S for server, A for agent, - for a machine outside the inventory. */
const FLEETS = ['SSSA-', 'SSSAA-', 'SAA-', 'SSSSSA-'];

type Fault = (state: State, name: string, inventory: events.Inventory) => State;

const FAULTS = {
  'is cut off': (state, name) => withMachine(state, name, { at: 'cut' }),
  dies: events.powerOff,
  reboots: reboot,
  'is stopped': (state, name) => events.stop(state, name),
  'loses its datastore': events.loseDatastore,
  'crashes as a server': (state, name) => events.crashLoop(state, name, 'server'),
  'crashes as an agent': (state, name) => events.crashLoop(state, name, 'agent'),
} satisfies Record<string, Fault>;

/** These happen only between runs. */
const MISTAKES = {
  'has its server started': (state, name) => start(state, name, 'server'),
  'has an old state.db': (state, name) => {
    const { data, server } = machineOf(state, name);
    return data === null && server !== 'runs' ? events.leftoverSqlite(state, name) : state;
  },
} satisfies Record<string, Fault>;

/** These apply only under systemd. */
export const PROVISIONING = {
  'is wiped': events.wipe,
  'gets reset.yml': events.uninstall,
  'gets the installer without a URL': events.straySqlite,
  'gets site.yml': (state, name, inventory) => events.playbook(state, inventory, [name]),
  'and all others get site.yml': (state, _name, inventory) => events.playbook(state, inventory),
} satisfies Record<string, Fault>;

/** These apply only to containers, and happen only between runs. */
export const DOCKER = {
  'gets compose down': events.composeDown,
  'has its engine stopped': events.stopEngine,
  'has its engine hang': events.hangEngine,
} satisfies Record<string, Fault>;

export const ALL_FAULTS = { ...FAULTS, ...MISTAKES, ...PROVISIONING, ...DOCKER };

/** Faults after which a host's answers are wrong. These happen only between runs. */
export const WRONG_ANSWERS = {
  'gets the hostname of OTHER': ({ state }, name, other) => wrong.cloneHostname(state, name, other),
  'is renamed': ({ state }, name) => wrong.rename(state, name),
  'exchanges its address with OTHER': ({ state }, name, other) => wrong.exchangeAddresses(state, name, other),
  'is restored from an old image': ({ state, image }, name) => wrong.restoreImage(state, name, image),
  'has the files of another cluster': ({ state }, name) => wrong.leaveForeignFiles(state, name, true),
  'has a record without an identity': ({ state }, name) => wrong.leaveForeignFiles(state, name, false),
  'has the marker of another cluster': ({ state }, name) => wrong.leaveForeignMarker(state, name),
  'has the record of a restore drill': ({ state, inventory }, name) =>
    wrong.restoreDrill(state, name, inventory, false),
  'still runs a restore drill': ({ state, inventory }, name) => wrong.restoreDrill(state, name, inventory, true),
} satisfies Record<string, (world: World, name: string, other: string) => State>;

const keyOf = <T extends object>(table: T) => fc.constantFrom(...(Object.keys(table) as (keyof T)[]));
/** An index into whichever hosts qualify at the time, so that every shortened sequence is valid too. */
const choice = fc.nat(29);

export const faultEvent = fc.record({ fault: keyOf(ALL_FAULTS), host: choice });
export const wrongEvent = fc.record({ wrong: keyOf(WRONG_ANSWERS), host: choice, other: choice });
const returnEvent = fc.record({ returns: choice });
export const editEvent = fc.record({
  edit: fc.constantFrom('swap', 'replace', 'grow', 'shrink', 'add agent', 'remove agent', 'revert', 'declare lost'),
  host: choice,
  other: choice,
});
export const commandEvent = fc.record({
  command: fc.constantFrom(
    'apply',
    'push',
    'push',
    'push',
    'rejoin',
    'recover',
    'recover',
    'abandon',
    'restart',
    'drift',
  ),
  host: choice,
  isForced: fc.boolean(),
  trouble: fc.constantFrom('none', 'none', 'kill', 'kill', 'fail', 'lost', 'fault'),
  step: fc.nat(24),
  fault: keyOf(FAULTS),
});
/** Independent faults rarely cost quorum, so some sequences lose a majority at once and attempt a recovery. */
export const outage = fc.record({
  before: fc.nat(3),
  faults: fc.array(fc.constantFrom('dies', 'is cut off', 'loses its datastore', 'is wiped'), {
    minLength: 3,
    maxLength: 3,
  }),
  recovery: commandEvent,
});
/** The operator takes a host out before one event, works on it, and may try to return it before a later one. */
export const work = fc.record({
  before: fc.constantFrom(0, 0, 0, 1, 2, 4),
  lasts: fc.nat(5),
  effect: fc.constantFrom(
    null,
    null,
    'is cut off',
    'is stopped',
    'reboots',
    'dies',
    'is wiped',
    'has its engine stopped',
  ),
  run: commandEvent,
});
/** An everyday mistake of the operator, or a busy API server, before one event or after the last. */
export const slip = fc.record({
  before: fc.constantFrom(0, 1, 2, 4, null, null, null),
  kind: fc.constantFrom('stale clone', 'old branch', 'amended commit', 'early revert', 'slow probe'),
  /** Most slips matter only next to a change, so the operator first makes and applies this one. */
  change: fc.option(fc.record({ edit: editEvent, run: commandEvent }), { freq: 4 }),
  host: choice,
  isBrief: fc.boolean(),
});
/**
 * A server dies, and something still answers SSH at its address. That happens before one event, or once the operator has
 * repaired everything else. Only then does another machine accept the login, because in the middle of other faults, it
 * could not be told from the server after a new installation.
 */
export const death = fc.record({
  before: fc.constantFrom(0, 1, 3, null, null, null),
  kind: fc.constantFrom('its own fault', 'its own fault', 'other host key', 'stranger', 'an agent'),
  host: choice,
  /** The operator may replace the server without asking, in a run that meets trouble. */
  move: fc.option(commandEvent, { freq: 2 }),
});
/**
 * An agent fails for good, and its address still answers SSH: before one event, or once everything else is repaired.
 * A stranger that accepts the login is left out, because it could not be told from the agent after a new installation.
 */
export const agentDeath = fc.record({
  before: fc.constantFrom(0, 1, 3, null, null, null),
  kind: fc.constantFrom('its own fault', 'its own fault', 'other host key'),
  host: choice,
  /** The operator may delete the agent from the inventory without asking, in a run that meets trouble. */
  removal: fc.option(commandEvent, { freq: 2 }),
});
/** The operator restores the snapshot from the sequence's start, before one event or once everything is repaired. */
export const rewind = fc.record({ before: fc.constantFrom(0, 1, 2, 4, null, null), run: commandEvent });
/** A bot raises the version. `run` is null if GitHub drops the pending job, because a newer one enters its group. */
export const releaseEvent = fc.record({
  release: fc.constantFrom('patch', 'patch', 'minor', 'minor', 'revert'),
  crashes: fc.constantFrom(null, null, null, null, 'every node', 'agents'),
  run: fc.option(commandEvent, { freq: 6 }),
});
const upgradeEvent = fc.oneof(
  { arbitrary: releaseEvent, weight: 8 },
  {
    arbitrary: fc.record({ fault: fc.constantFrom('is cut off', 'is cut off', 'dies', 'is stopped'), host: choice }),
    weight: 3,
  },
  { arbitrary: returnEvent, weight: 2 },
  { arbitrary: editEvent, weight: 3 },
  { arbitrary: fc.record({ form: fc.constantFrom('upgrade', 'one host', 'abandon'), run: commandEvent }), weight: 3 },
);
/**
 * An upgrade begins only in a healthy cluster, which independent events rarely leave. So a fleet with
 * `fleet_role_upgrade` gets its releases in a row, among everyday events: before one event, or once it is repaired.
 */
export const upgrades = fc.record({
  before: fc.constantFrom(0, 0, 2, null, null, null),
  events: fc.array(upgradeEvent, { minLength: 1, maxLength: 7, size: 'max' }),
});
/** The owner edits a label of one role, or runs the playbook through `restart`, perhaps one that writes nothing. */
const settingEvent = fc.oneof(
  { arbitrary: fc.record({ labelOf: fc.constantFrom('agent', 'agent', 'server'), value: fc.nat(3) }), weight: 6 },
  {
    arbitrary: fc.record({
      playbook: fc.constantFrom('only outdated', 'only outdated', 'every node', 'writes nothing'),
      run: commandEvent,
    }),
    weight: 7,
  },
  { arbitrary: fc.record({ fault: fc.constant('is cut off'), host: choice }), weight: 2 },
  { arbitrary: returnEvent, weight: 2 },
  { arbitrary: editEvent, weight: 1 },
);
/** Like an upgrade, a restart needs a healthy cluster, so these events follow the repair of everything else. */
export const settingEvents = fc.array(settingEvent, { minLength: 2, maxLength: 8, size: 'max' });
export const sequence = fc.record({
  events: fc.array(
    fc.oneof(
      { arbitrary: faultEvent, weight: 7 },
      { arbitrary: editEvent, weight: 5 },
      { arbitrary: commandEvent, weight: 7 },
      { arbitrary: returnEvent, weight: 1 },
      { arbitrary: wrongEvent, weight: 4 },
    ),
    { minLength: 1, maxLength: 10, size: 'max' },
  ),
  roles: fc.constantFrom(...FLEETS),
  systemd: fc.constantFrom(true, true, false),
  sqlite: fc.boolean(),
  virtual: fc.constantFrom(false, false, false, false, true),
  guarded: fc.constantFrom(true, true, false),
  adopted: fc.constantFrom(true, true, false),
  outage: fc.oneof({ withCrossShrink: true }, { arbitrary: fc.constant(null), weight: 3 }, outage),
  aliases: fc.constantFrom(false, false, true),
  mesh: fc.constantFrom(false, false, true),
  work: fc.oneof({ withCrossShrink: true }, fc.constant([]), fc.array(work, { minLength: 1, maxLength: 3 })),
  slips: fc.array(slip, { maxLength: 2 }),
  startsWithDrift: fc.boolean(),
  death: fc.oneof({ withCrossShrink: true }, { arbitrary: fc.constant(null), weight: 1 }, death),
  rewind: fc.oneof({ withCrossShrink: true }, { arbitrary: fc.constant(null), weight: 2 }, rewind),
  upgrades: fc.oneof({ withCrossShrink: true }, fc.constant(null), { arbitrary: upgrades, weight: 2 }),
  agentDeath: fc.oneof({ withCrossShrink: true }, { arbitrary: fc.constant(null), weight: 2 }, agentDeath),
  /** Only on SQLite: its first migration fails, and the operator grows the cluster before one event or at the end. */
  migration: fc.option(
    fc.record({
      fault: fc.constantFrom(...MIGRATION_FAULTS),
      before: fc.constantFrom(0, 0, 2, null),
      run: commandEvent,
    }),
    { freq: 4 },
  ),
  /** Three servers and no other machine, in place of `roles`. */
  hasOnlyServers: fc.constantFrom(false, false, false, false, true),
  /** Only under systemd. */
  settings: fc.option(settingEvents, { freq: 2 }),
  agentToken: fc.boolean(),
});

export type ValueOf<A> = A extends fc.Arbitrary<infer T> ? T : never;
export type Sequence = ValueOf<typeof sequence>;
