import { VERSION } from './clients.js';
import * as events from './events.js';
import {
  hasKubelet,
  hasQuorum,
  isOperable,
  isTiedByPasswordOnly,
  machineAt,
  machineOf,
  publishArguments,
  quiesce,
  type State,
  withMachine,
  withTlsSan,
} from './fleet.js';
import {
  ALL_FAULTS,
  type agentDeath,
  type commandEvent,
  DOCKER,
  type death,
  type editEvent,
  type faultEvent,
  type outage,
  PROVISIONING,
  type releaseEvent,
  type rewind,
  type Sequence,
  type settingEvents,
  type slip,
  type upgrades,
  type ValueOf,
  WRONG_ANSWERS,
  type work,
  type wrongEvent,
} from './generator.js';
import { type Roles, withLost, withRoles } from './history.js';
import { withVersions } from './maintenance.js';
import { hasData, serverDefect, Violation } from './oracles.js';
import { killedAt } from './recover.js';
import { fleetOf, nameOf } from './run.js';
import { listOutdatedNodes } from './settings.js';
import { killedInRollback } from './support.js';
import { type Command, type RunOptions, World } from './world.js';
import * as wrong from './wrong-hosts.js';

// Random sequences of faults, edits and commands, after which an operator follows fleet-role's advice.

const SNAPSHOT = 'nightly';
export const FIRST_RELEASE = 'v1.34.7+k3s1';

const pick = (names: readonly string[], index: number): string => names[index % names.length] ?? '';

/** What the operator does once a fleet is broken. */
type Repair = () => Promise<void>;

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
    agentToken = false,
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
    [agentToken, 'with an agent token', (state) => ({ ...state, hasAgentToken: true })],
    [systemd, 'under systemd', (state) => named('-').reduce(events.wipe, state)],
    [!systemd && roles.length % 2 === 1, 'with role volumes', events.withRoleVolumes],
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
async function replaceAndRepair(world: World, event: ValueOf<typeof death>, repair: Repair): Promise<void> {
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
  await repair();
  world.story.push(`! ${name} is repaired`);
  world.state = events.reconnect(world.state, name);
  await repair();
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

/** Every node starts with the one label that the inventory then declares. */
async function declareSettings(world: World): Promise<void> {
  const words = ['--node-label', 'pool=0'];
  const settings = { server: words, agent: words };
  for (const name of Object.keys(world.state.machines)) {
    const role = world.inventory.servers.includes(name) ? 'server' : 'agent';
    world.state = publishArguments(withMachine(world.state, name, { settings }), name, role);
  }
  await world.commit({ ...world.inventory, settings });
  await world.run({ kind: 'apply' }, { isPush: true });
}

/** Ends as the advice says: with a repair, and then a restart of the outdated nodes. */
async function playSettings(world: World, list: ValueOf<typeof settingEvents>, repair: Repair): Promise<void> {
  const restart = { kind: 'maintenance', mode: 'restart', ignorePreflight: ['api-outage'] } as const;
  await declareSettings(world);
  for (const event of list) {
    if ('labelOf' in event) {
      // Each odd value has a second label, which the next edit may remove again.
      const labels = [`pool=${event.value >> 1}`, ...(event.value % 2 === 1 ? ['disk=ssd'] : [])];
      const words = labels.flatMap((label) => ['--node-label', label]);
      await world.commit({ ...world.inventory, settings: { ...world.inventory.settings, [event.labelOf]: words } });
    } else if ('playbook' in event) {
      const command = { ...restart, ...(event.playbook !== 'every node' && { onlyOutdated: true }) };
      const playbook = event.playbook === 'writes nothing' ? event.playbook : 'writes';
      // A fault in the middle of a run would end in a repair by the playbook, which is another subject.
      await world.run(command, { ...(event.run.trouble !== 'fault' && troubleOf(world, event.run)), playbook });
    } else await playEvent(world, event);
    if ('labelOf' in event || 'edit' in event) await world.run({ kind: 'apply' }, { isPush: true });
    world.state = quiesce(world.state);
    await world.drift();
  }
  await repair();
  const { succeeded, plan } = await world.run({ ...restart, onlyOutdated: true }, { playbook: 'writes' });
  if (!succeeded || listOutdatedNodes(world.state, world.inventory).length > 0)
    throw new Violation('dead end', `settings-outdated, ${plan.refusals[0]?.message}`);
  await world.drift();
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

/** Plays the events up to the first repair. */
export async function breakFleet(world: World, { events: list, ...options }: Sequence): Promise<void> {
  world.saveSnapshot(SNAPSHOT);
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
}

/** Plays the events that need a repaired fleet, and repairs it after each. */
export async function breakAgain(world: World, options: Sequence, repair: Repair): Promise<void> {
  if (options.migration?.before === null) {
    await failMigration(world, options.migration);
    await repair();
  }
  if (options.rewind?.before === null) {
    await runRewind(world, options.rewind);
    await repair();
  }
  if (options.upgrades?.before === null) {
    await playUpgrades(world, options.upgrades);
    await repair();
  }
  if (options.death?.before === null) await replaceAndRepair(world, options.death, repair);
  if (options.agentDeath?.before === null) {
    await killAgent(world, options.agentDeath);
    await repair();
  }
  // Host variables would be needed to tie other addresses and names to k3s-ansible's `api_endpoint`.
  const isPlain = options.systemd && !options.virtual && !options.aliases && !options.mesh;
  if (options.settings && isPlain) await playSettings(world, options.settings, repair);
}
