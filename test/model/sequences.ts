import fc from 'fast-check';
import { VERSION } from './clients.js';
import * as events from './events.js';
import {
  hasKubelet,
  hasQuorum,
  isOperable,
  isTiedByPasswordOnly,
  MIGRATION_FAULTS,
  machineAt,
  machineOf,
  quiesce,
  reboot,
  type State,
  start,
  withMachine,
  withTlsSan,
} from './fleet.js';
import { type Roles, withLost, withRoles } from './history.js';
import { withVersions } from './maintenance.js';
import { followAdvice } from './operator.js';
import { hasData, serverDefect, Violation } from './oracles.js';
import { killedAt } from './recover.js';
import { fleetOf, nameOf } from './run.js';
import { killedInRollback } from './support.js';
import { type Command, type RunOptions, World } from './world.js';
import * as wrong from './wrong-hosts.js';

// Random sequences of faults, edits and commands, after which an operator follows fleet-role's advice.

/** Each host's role: S for server, A for agent, - for a machine outside the inventory. */
const FLEETS = ['SSSA-', 'SSSAA-', 'SAA-', 'SSSSSA-'];
const SNAPSHOT = 'nightly';
const FIRST_RELEASE = 'v1.34.7+k3s1';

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
const PROVISIONING = {
  'is wiped': events.wipe,
  'gets reset.yml': events.uninstall,
  'gets the installer without a URL': events.straySqlite,
  'gets site.yml': (state, name, inventory) => events.playbook(state, inventory, [name]),
  'and all others get site.yml': (state, _name, inventory) => events.playbook(state, inventory),
} satisfies Record<string, Fault>;

/** These apply only to containers, and happen only between runs. */
const DOCKER = {
  'gets compose down': events.composeDown,
  'has its engine stopped': events.stopEngine,
  'has its engine hang': events.hangEngine,
} satisfies Record<string, Fault>;

const ALL_FAULTS = { ...FAULTS, ...MISTAKES, ...PROVISIONING, ...DOCKER };

/** Faults after which a host's answers are wrong. These happen only between runs. */
const WRONG_ANSWERS = {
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
const pick = (names: readonly string[], index: number): string => names[index % names.length] ?? '';

const faultEvent = fc.record({ fault: keyOf(ALL_FAULTS), host: choice });
const wrongEvent = fc.record({ wrong: keyOf(WRONG_ANSWERS), host: choice, other: choice });
const returnEvent = fc.record({ returns: choice });
const editEvent = fc.record({
  edit: fc.constantFrom('swap', 'replace', 'grow', 'shrink', 'add agent', 'remove agent', 'revert', 'declare lost'),
  host: choice,
  other: choice,
});
const commandEvent = fc.record({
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
const outage = fc.record({
  before: fc.nat(3),
  faults: fc.array(fc.constantFrom('dies', 'is cut off', 'loses its datastore', 'is wiped'), {
    minLength: 3,
    maxLength: 3,
  }),
  recovery: commandEvent,
});
/** The operator takes a host out before one event, works on it, and may try to return it before a later one. */
const work = fc.record({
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
const slip = fc.record({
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
const death = fc.record({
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
const agentDeath = fc.record({
  before: fc.constantFrom(0, 1, 3, null, null, null),
  kind: fc.constantFrom('its own fault', 'its own fault', 'other host key'),
  host: choice,
  /** The operator may delete the agent from the inventory without asking, in a run that meets trouble. */
  removal: fc.option(commandEvent, { freq: 2 }),
});
/** The operator restores the snapshot from the sequence's start, before one event or once everything is repaired. */
const rewind = fc.record({ before: fc.constantFrom(0, 1, 2, 4, null, null), run: commandEvent });
/** A bot raises the version. `run` is null if GitHub drops the pending job, because a newer one enters its group. */
const releaseEvent = fc.record({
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
const upgrades = fc.record({
  before: fc.constantFrom(0, 0, 2, null, null, null),
  events: fc.array(upgradeEvent, { minLength: 1, maxLength: 7, size: 'max' }),
});
const sequence = fc.record({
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
});

type ValueOf<A> = A extends fc.Arbitrary<infer T> ? T : never;
type Sequence = ValueOf<typeof sequence>;

/**
 * A healthy fleet. Under systemd, the machines outside the inventory have no k3s. Without `guarded`, server
 * containers still need a restart to activate their guards.
 */
export function worldOf(
  roles: string,
  {
    systemd = true,
    sqlite = false,
    virtual = false,
    guarded = true,
    adopted = true,
    aliases = false,
    mesh = false,
    version = undefined as string | undefined,
  } = {},
): World {
  const named = (letter: string) => [...roles].flatMap((each, index) => (each === letter ? nameOf(index) : []));
  const servers = named('S');
  const inventory = { servers, agents: named('A'), ...(version && { version }) };
  const traits: readonly (readonly [boolean, string, (state: State) => State])[] = [
    [!adopted, 'before adoption', (state) => events.beforeAdoption(state, inventory)],
    [aliases, 'with aliases', (state) => ({ ...state, hasAliases: true })],
    [mesh, 'on a mesh', (state) => withTlsSan({ ...state, isOnMesh: true }, servers[0])],
    [systemd, 'under systemd', (state) => named('-').reduce(events.wipe, state)],
    [sqlite && servers.length === 1, 'on SQLite', (state) => events.onSqlite(state, 'n1')],
    [virtual && systemd, 'behind a load balancer', events.behindLoadBalancer],
    [
      adopted && !guarded && !systemd,
      'before a rollout',
      (state) => servers.reduce((next, name) => withMachine(next, name, { guarded }), state),
    ],
  ];
  const chosen = traits.filter(([applies]) => applies);
  const fleet = fleetOf(
    [...roles].map((letter) => letter.repeat(2)),
    { systemd },
  );
  const world = new World(
    chosen.reduce((state, [, , change]) => change(state), withVersions(fleet, version ?? VERSION)),
    inventory,
  );
  if (!adopted) world.forgetRecord();
  world.story.push([roles, ...chosen.map(([, label]) => label)].join(' '));
  return world;
}

function inflict(world: World, state: State, { fault, host }: ValueOf<typeof faultEvent>, when = ''): State {
  const { inventory } = world;
  const name = pick([...inventory.servers, ...inventory.agents], host);
  const inapplicable = machineOf(state, name).systemd ? DOCKER : PROVISIONING;
  if (!isOperable(state, name) || fault in inapplicable) return state;
  const after = ALL_FAULTS[fault](state, name, inventory);
  // Only a backup could repair the loss of the last datastore.
  if (!hasData(quiesce(after), inventory)) return state;
  world.story.push(`! ${name} ${fault}${when}`);
  return after;
}

function makeWrong(world: World, event: ValueOf<typeof wrongEvent>): void {
  const { state, inventory } = world;
  const listed = [...inventory.servers, ...inventory.agents];
  // Files from elsewhere come with a machine that has no datastore of this cluster.
  const hosts = event.wrong.startsWith('has') ? listed.filter((each) => machineOf(state, each).data === null) : listed;
  const name = pick(hosts, event.host);
  const other = pick(
    listed.filter((each) => each !== name),
    event.other,
  );
  if (name === '' || other === '' || !isOperable(state, name)) return;
  const after = WRONG_ANSWERS[event.wrong](world, name, other);
  if (after === state || wrong.hasUnrecognisableMachine(after) || !hasData(quiesce(after), inventory)) return;
  world.story.push(`! ${name} ${event.wrong.replace('OTHER', other)}`);
  world.state = after;
}

async function edit(world: World, event: ValueOf<typeof editEvent>): Promise<void> {
  const { history, state } = world;
  // An edit is a pull request, so it starts from the fleet branch wherever the operator's clone is.
  const inventory = history.inventory(history.tip);
  const { servers, agents } = inventory;
  const spares = Object.keys(state.machines).filter((name) => ![...servers, ...agents].includes(name));
  const server = (offset = 0) => pick(servers, event.host + offset);
  const other = (offset = 0) => pick([...agents, ...spares], event.other + offset);
  // The operator may be wrong: the server can be up, or return before the apply.
  const lost = servers.find((name) => !isOperable(state, name)) ?? server();
  const edits: Record<typeof event.edit, Roles> = {
    swap: { [server()]: 'agent', [other()]: 'server' },
    replace: { [server()]: 'nobody', [other()]: 'server' },
    grow: { [other()]: 'server', [other(1)]: 'server' },
    shrink: { [server()]: 'agent', [server(1)]: 'agent' },
    'add agent': { [pick(spares, event.other)]: 'agent' },
    'remove agent': { [pick(agents, event.other)]: 'nobody' },
    revert: {},
    'declare lost': { [lost]: event.other % 3 === 0 ? 'nobody' : 'agent', [other()]: 'server' },
  };
  // The plan of its pull request refuses the loss of the only server.
  if (event.edit === 'declare lost' && servers.length === 1) return;
  const roles = edits[event.edit];
  const promised = event.edit === 'declare lost' ? withLost(inventory, lost) : inventory;
  const edited = event.edit === 'revert' ? history.inventory(history.parent) : withRoles(promised, roles);
  // The operator corrects exchanged addresses later, so the edit declares both machines.
  const declared = edited.servers.flatMap((name) => (name === '' ? [] : [name, machineAt(state, name)]));
  if (declared.some((name) => wrong.holdsDrill(state, name))) return;
  // fleet-role cannot find a cluster if the inventory lists none of its datastores.
  if (!('' in roles) && edited.servers.length > 0 && hasData(quiesce(state), edited)) await world.commit(edited);
}

function troubleOf(world: World, event: ValueOf<typeof commandEvent>): RunOptions {
  const { trouble, step } = event;
  if (trouble === 'none') return {};
  if (trouble === 'kill') return killedAt(step);
  if (trouble !== 'fault') return { inject: (_step, index) => (index === step ? trouble : undefined) };
  let index = 0;
  return {
    beforeStep: (state, { action, host }) =>
      index++ === step ? inflict(world, state, event, ` in the next run, before ${action} ${host}`) : state,
  };
}

async function runCommand(world: World, event: ValueOf<typeof commandEvent>): Promise<void> {
  const { command, isForced: forceUnreachable } = event;
  if (command === 'drift') return void (await world.drift());
  const host = pick(world.inventory.servers, event.host);
  const commands: Record<typeof command, Command> = {
    apply: { kind: 'apply', forceUnreachable, rollout: event.host % 2 === 1 },
    push: { kind: 'apply' },
    rejoin: { kind: 'rejoin', host, forceUnreachable },
    recover: { kind: 'recover', host, forceUnreachable },
    restart: { kind: 'maintenance', mode: 'restart', ...(forceUnreachable && { host }) },
    abandon: { kind: 'recover', host, abandon: true },
  };
  await world.run(commands[command], { ...troubleOf(world, event), isPush: command === 'push' });
}

async function runRewind(world: World, { run }: ValueOf<typeof rewind>): Promise<void> {
  if (!hasQuorum(world.state, 0)) return;
  const options = { snapshot: SNAPSHOT, allowRollback: true, forceUnreachable: run.isForced };
  await world.run(
    { kind: 'recover', host: pick(world.inventory.servers, run.host), ...options },
    troubleOf(world, run),
  );
}

async function loseMajority(world: World, { faults, recovery }: ValueOf<typeof outage>): Promise<void> {
  const { length } = world.inventory.servers;
  for (const [index, fault] of faults.slice(0, Math.ceil(length / 2)).entries())
    world.state = inflict(world, world.state, { fault, host: (recovery.host + 1 + index) % length });
  await runCommand(world, { ...recovery, command: 'recover', isForced: true });
}

async function doWork(
  world: World,
  { before, lasts, effect, run }: ValueOf<typeof work>,
  index: number,
): Promise<void> {
  const host = pick([...world.inventory.servers, ...world.inventory.agents], run.host);
  // These runs have few steps.
  const trouble = () => troubleOf(world, { ...run, step: run.step % 8 });
  if (index === before) {
    const { succeeded } = await world.run({ kind: 'drain', host }, run.isForced ? trouble() : {});
    if (succeeded && effect !== null)
      world.state = quiesce(inflict(world, world.state, { fault: effect, host: run.host }));
  }
  if (index === before + lasts) await world.run({ kind: 'uncordon', host }, trouble());
}

async function makeSlip(world: World, { kind, change, host, isBrief }: ValueOf<typeof slip>): Promise<void> {
  const { history } = world;
  if (change !== null) await edit(world, change.edit);
  if (kind === 'slow probe') {
    const machine = pick(world.inventory.servers, host);
    world.story.push(`! ${machine} is slow to answer${isBrief ? ' once' : ''}`);
    world.slow = { machine, lasts: isBrief ? 1 : Infinity };
  }
  if (change !== null) await runCommand(world, { ...change.run, command: 'push' });
  const previous = history.parentOf(world.appliedCommit ?? '');
  if (kind === 'early revert') await edit(world, { edit: 'revert', host, other: host });
  else if (kind === 'amended commit' && history.head === history.tip) {
    world.story.push('! The newest commit is amended');
    history.amend();
  } else if ((kind === 'stale clone' || kind === 'old branch') && previous !== undefined) {
    world.story.push(`! The operator slips: ${kind}`);
    history.fallBehind(previous, kind === 'old branch');
  }
}

const ownFaultOf = (state: State, name: string) =>
  machineOf(state, name).systemd ? 'read-only disk' : 'broken engine';

async function killAgent(world: World, { kind, host, removal }: ValueOf<typeof agentDeath>): Promise<void> {
  const { state, history } = world;
  const inventory = history.inventory(history.tip);
  const working = inventory.agents.filter((name) => isOperable(state, name) && machineOf(state, name).agent === 'runs');
  const name = pick(working, host);
  if (name === '') return;
  const cause = kind === 'its own fault' ? ownFaultOf(state, name) : kind;
  const after = quiesce(events.die(state, name, cause));
  if (!hasData(after, inventory)) return;
  world.story.push(`! ${name} dies: ${JSON.stringify(cause)}`);
  world.state = after;
  if (removal === null) return;
  await world.commit(withRoles(inventory, { [name]: 'nobody' }));
  await runCommand(world, { ...removal, command: 'push' });
}

/** Returns the server's name, or null if the fleet does not allow that death. */
function killServer(world: World, { kind, host, before }: ValueOf<typeof death>): string | null {
  const { state, inventory } = world;
  const name = pick(inventory.servers, host);
  const agent = inventory.agents.find((each) => machineOf(state, each).agent === 'runs');
  const acceptsLogin = kind === 'stranger' || kind === 'an agent';
  if (acceptsLogin && (before !== null || agent === undefined || isTiedByPasswordOnly(state) || state.routes))
    return null;
  const cause =
    kind === 'its own fault' ? ownFaultOf(state, name) : kind === 'an agent' ? { takenBy: agent ?? '' } : kind;
  const after = quiesce(events.die(state, name, cause));
  if (!world.isAdopted || serverDefect(state, name) !== null || !hasQuorum(after, 0)) return null;
  world.story.push(`! ${name} dies: ${JSON.stringify(cause)}`);
  world.state = after;
  return name;
}

/** The server is replaced, and returns as an agent once it has been repaired. */
async function replaceAndRepair(world: World, event: ValueOf<typeof death>, options: object): Promise<void> {
  const [spare] = world.inventory.agents.filter((name) => hasKubelet(world.state, name));
  const name = spare === undefined ? null : killServer(world, event);
  if (name === null) return;
  if (event.move !== null) {
    await world.commit(withLost(withRoles(world.inventory, { [name]: 'agent', [spare]: 'server' }), name));
    // The replacement may be faulty too.
    if (['fault', 'lost'].includes(event.move.trouble)) {
      const host = [...world.inventory.servers, ...world.inventory.agents].indexOf(spare);
      world.state = quiesce(inflict(world, world.state, { fault: event.move.fault, host }));
    }
    await runCommand(world, { ...event.move, command: 'push', trouble: event.move.isForced ? 'kill' : 'fail' });
  }
  await followAdvice(world, options);
  world.story.push(`! ${name} is repaired`);
  world.state = events.reconnect(world.state, name);
  await followAdvice(world, options);
}

async function declareRelease(world: World, { release, crashes }: ValueOf<typeof releaseEvent>): Promise<void> {
  const { history } = world;
  const inventory = history.inventory(history.tip);
  const [, minor, patch] = (inventory.version ?? '').split(/[.+]/).map(Number);
  const version = {
    patch: `v1.${minor}.${patch + 1}+k3s1`,
    minor: `v1.${minor + 1}.4+k3s1`,
    revert: history.inventory(history.parent).version,
  }[release];
  if (version === inventory.version) return;
  await world.commit({ ...inventory, version });
  const isNew = Object.values(world.state.machines).every(({ k3s }) => k3s?.installed !== version);
  if (crashes === null || release === 'revert' || !isNew || world.state.brokenRelease !== undefined) return;
  world.story.push(`! That release crashes on ${crashes}`);
  world.state = { ...world.state, brokenRelease: version, breaksOnlyAgents: crashes === 'agents' };
}

/** Every edit is merged, and so starts an apply. */
async function playUpgrades(world: World, { events: list }: ValueOf<typeof upgrades>): Promise<void> {
  // An upgrade has more steps than most runs.
  const trouble = (run: ValueOf<typeof commandEvent>) =>
    run.trouble === 'kill' && run.isForced && world.state.brokenRelease !== undefined
      ? killedInRollback(run.step % 6)
      : troubleOf(world, { ...run, step: run.step + (run.host % 8) });
  for (const event of list) {
    if ('release' in event) {
      await declareRelease(world, event);
      if (event.run !== null) await world.run({ kind: 'apply' }, { ...trouble(event.run), isPush: true });
    } else if ('form' in event) {
      const host = pick([...world.inventory.servers, ...world.inventory.agents], event.run.host);
      const fields = { upgrade: {}, 'one host': { host }, abandon: { abandon: true } }[event.form];
      await world.run({ kind: 'maintenance', mode: 'upgrade', ...fields }, trouble(event.run));
    } else {
      await playEvent(world, event);
      if ('edit' in event) await world.run({ kind: 'apply' }, { isPush: true });
    }
    world.state = quiesce(world.state);
  }
}

async function failMigration(world: World, { fault, run }: NonNullable<Sequence['migration']>): Promise<void> {
  const { state, history } = world;
  const inventory = history.inventory(history.tip);
  const [server = ''] = inventory.servers;
  // A migration by the playbook alone leaves no evidence before the adoption.
  if (!world.isAdopted || inventory.servers.length > 1 || !machineOf(state, server).data?.sqlite) return;
  world.story.push(`! The migration of ${server} will fail: k3s ${fault}`);
  world.state = withMachine(state, server, { migrationFault: fault });
  await edit(world, { edit: 'grow', host: 0, other: 0 });
  await runCommand(world, { ...run, command: 'push' });
}

async function playEvent(world: World, event: Sequence['events'][number]): Promise<void> {
  // The next event may overtake what a killed run has set in motion.
  if ('command' in event) return runCommand(world, event);
  if ('edit' in event) await edit(world, event);
  else if ('wrong' in event) makeWrong(world, event);
  else if ('fault' in event) world.state = inflict(world, world.state, event);
  else {
    const away = Object.keys(world.state.machines).filter((name) => !isOperable(world.state, name));
    const name = pick(away, event.returns);
    if (name === '') return;
    world.story.push(`! ${name} returns`);
    world.state = events.reconnect(world.state, name);
  }
  world.state = quiesce(world.state);
}

export interface Failure {
  readonly violation: Violation;
  readonly story: readonly string[];
}

async function play({ roles, events: list, ...options }: Sequence): Promise<Failure | null> {
  const world = worldOf(roles, { ...options, version: options.upgrades ? FIRST_RELEASE : undefined });
  world.saveSnapshot(SNAPSHOT);
  try {
    for (const [index, event] of list.entries()) {
      if (index === options.migration?.before) await failMigration(world, options.migration);
      if (index === options.upgrades?.before) await playUpgrades(world, options.upgrades);
      if (index === options.death?.before) killServer(world, options.death);
      if (index === options.agentDeath?.before) await killAgent(world, options.agentDeath);
      for (const each of options.slips) if (each.before === index) await makeSlip(world, each);
      for (const each of options.work) await doWork(world, each, index);
      if (index === options.rewind?.before) await runRewind(world, options.rewind);
      if (index === options.outage?.before) await loseMajority(world, options.outage);
      await playEvent(world, event);
    }
    for (const each of options.slips) if (each.before === null) await makeSlip(world, each);
    world.story.push('The operator follows the advice.');
    await followAdvice(world, options);
    if (options.migration?.before === null) {
      await failMigration(world, options.migration);
      await followAdvice(world, options);
    }
    if (options.rewind?.before === null) {
      await runRewind(world, options.rewind);
      await followAdvice(world, options);
    }
    if (options.upgrades?.before === null) {
      await playUpgrades(world, options.upgrades);
      await followAdvice(world, options);
    }
    if (options.death?.before === null) await replaceAndRepair(world, options.death, options);
    if (options.agentDeath?.before === null) {
      await killAgent(world, options.agentDeath);
      await followAdvice(world, options);
    }
    return null;
  } catch (error) {
    if (error instanceof Violation) return { violation: error, story: world.story };
    throw new Error(world.story.join('\n'), { cause: error });
  }
}

/** Plays the sequence of a seed. With `shrinks`, a failure is reduced to a short sequence that fails in the same way. */
export async function playSeed(seed: number, shrinks = true): Promise<Failure | null> {
  let shortest: Failure | null = null;
  // Shrinking can take minutes, and a test that times out would not show its violation.
  const deadline = Date.now() + 60_000;
  const signature = ({ violation }: Failure) => violation.message.replace(/n\d|(?<=^dead end[^,]*),.*/g, '');
  const holds = fc.asyncProperty(sequence, async (each) => {
    if (shortest !== null && Date.now() > deadline) return true;
    const failure = await play(each);
    if (failure === null || signature(failure) !== signature(shortest ?? failure)) return true;
    shortest = failure;
    return false;
  });
  const { failed, errorInstance } = await fc.check(holds, { seed, numRuns: 1, unbiased: true, endOnFailure: !shrinks });
  if (failed && shortest === null) throw errorInstance;
  return shortest;
}
