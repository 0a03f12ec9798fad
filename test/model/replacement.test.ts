import { describe, expect, test } from 'vitest';
import * as events from './events.js';
import { quiesce, type State, start, votersOf, withMachine, withNode } from './fleet.js';
import { withLost, withRoles } from './history.js';
import { followAdvice } from './operator.js';
import { worldOf } from './sequences.js';
import { runOnModel } from './support.js';
import type { RunOptions, World } from './world.js';

// A server is dead and declared lost. Its member stays for as long as the run knows that its replacement cannot join.
// Every run is also checked for the violation `needless removal`.

const APPLY = { kind: 'apply' } as const;
const voters = ({ state }: World) => votersOf(state, 0).map(({ host }) => host);

type Change = (state: State, name: string) => State;

interface Fault {
  readonly inflict: Change;
  /** What the apply says. */
  readonly cause: RegExp;
  /** The work by hand that the message asks for, where the model's operator has no command to follow. */
  readonly repair?: Change;
  readonly systemd?: boolean;
}

const patch = (fields) => (state, name) => withMachine(state, name, fields);
const death = (kind) => (state, name) => events.die(state, name, kind);

const FAULTS = {
  'is asleep': { inflict: patch({ at: 'cut' }), cause: /n4 does not answer/ },
  'has a stopped agent': { inflict: (state, name) => events.stop(state, name), cause: /agent on n4 is stopped/ },
  'has a crashing agent': { inflict: (state, name) => events.crashLoop(state, name, 'agent'), cause: /keeps exiting/ },
  'has a read-only disk': { inflict: death('read-only disk'), cause: /read-only/, repair: events.reconnect },
  'has a full disk': { inflict: death('full disk'), cause: /agent on n4 is not Ready/, repair: events.reconnect },
  'has no token': { inflict: patch({ token: false }), cause: /no join token/, repair: patch({ token: true }) },
  'fails a check': {
    inflict: patch({ isShortOfSpace: true }),
    cause: /disk-space failed/,
    repair: patch({ isShortOfSpace: false }),
  },
  'has no containers': { inflict: events.composeDown, cause: /no k3s container/, systemd: false },
  'has a stopped engine': { inflict: events.stopEngine, cause: /Docker engine on n4/, systemd: false },
  'has no k3s': { inflict: events.wipe, cause: /not installed on n4/, systemd: true },
} satisfies Record<string, Fault>;

function duringDrain(fault: Fault): RunOptions {
  return { beforeStep: (state, { action }) => (action === 'drain' ? fault.inflict(state, 'n4') : state) };
}

const MOMENTS = {
  'before the apply': (world, fault) => {
    world.state = quiesce(fault.inflict(world.state, 'n4'));
    return {};
  },
  'during its drain': (_world, fault) => duringDrain(fault),
  'during a drain that fails': (_world, fault) => ({ ...duringDrain(fault), failing: 'drain' }),
} satisfies Record<string, (world: World, fault: Fault) => RunOptions>;

/** The `dead` servers are off, and one edit declares them lost and promotes the `replacements`. */
async function declared({ roles = 'SSSAA', dead = ['n3'], replacements = ['n4'], systemd = true } = {}) {
  const world = worldOf(roles, { systemd });
  world.state = quiesce(dead.reduce(events.powerOff, world.state));
  const edit = [...dead.map((name) => [name, 'agent']), ...replacements.map((name) => [name, 'server'])];
  expect(await world.commit(dead.reduce(withLost, withRoles(world.inventory, Object.fromEntries(edit))))).toBe(true);
  return world;
}

async function expectAdviceToEndWith(world: World, expected: readonly string[]): Promise<void> {
  await followAdvice(world).catch((error) => expect.fail(`${error.message}\n${world.story.join('\n')}`));
  expect(voters(world).sort(), world.story.join('\n')).toEqual(expected);
}

const CASES = [false, true].flatMap((systemd) =>
  Object.entries<Fault>(FAULTS)
    .filter(([, fault]) => (fault.systemd ?? systemd) === systemd)
    .flatMap(([name, fault]) => Object.keys(MOMENTS).map((moment) => ({ name, fault, moment, systemd }))),
);

test.each(CASES)(
  'the member stays if its replacement $name $moment (systemd: $systemd)',
  async ({ fault, moment, systemd }) => {
    const world = await declared({ systemd });
    const { succeeded, plan, failures } = await world.run(APPLY, MOMENTS[moment](world, fault));
    expect([succeeded, voters(world)]).toEqual([false, ['n1', 'n2', 'n3']]);
    if (failures.length === 0) expect(plan.refusals.at(-1)?.message).toMatch(fault.cause);
    if (fault.repair) world.state = quiesce(fault.repair(world.state, 'n4'));
    await expectAdviceToEndWith(world, ['n1', 'n2', 'n4']);
  },
);

test('the member stays after a step has failed on a replacement that looks healthy', async () => {
  const world = await declared();
  world.state = withMachine(world.state, 'n4', { lacksGuards: true });
  const inject = ({ action }) => (action === 'install-guards' ? 'lost' : undefined);
  const { plan } = await world.run({ ...APPLY, drain: 'none' }, { inject });
  expect([voters(world), plan.refusals]).toEqual([['n1', 'n2', 'n3'], []]);
  await expectAdviceToEndWith(world, ['n1', 'n2', 'n4']);
});

test('a replaced server with a read-only disk does not block the next replacement', async () => {
  // With aliases on a mesh, only a host's own report says which Node it is.
  const world = worldOf('SSSAA', { aliases: true, mesh: true });
  world.state = quiesce(events.die(world.state, 'n2', 'read-only disk'));
  await world.commit(withLost(withRoles(world.inventory, { n2: 'agent', n4: 'server' }), 'n2'));
  await world.run(APPLY);
  world.state = quiesce(events.powerOff(world.state, 'n1'));
  await expectAdviceToEndWith(world, ['n3', 'n4', 'n5']);
});

test('the member stays while its replacement is taken out', async () => {
  const world = await declared();
  world.state = withNode(world.state, 'n4', { cordoned: true, takenOut: { since: '2026-03-01', keepsCordon: false } });
  const { plan } = await world.run(APPLY);
  expect(plan.refusals).toMatchObject([{ message: expect.stringMatching(/n3 stays in etcd.*uncordon n4/) }]);
  await expectAdviceToEndWith(world, ['n1', 'n2', 'n4']);
});

test('another agent can take the place of a replacement that is beyond repair', async () => {
  const world = await declared();
  await world.run(APPLY, duringDrain(FAULTS['has a crashing agent']));
  await world.commit(withRoles(world.inventory, { n4: 'agent', n5: 'server' }));
  await world.run(APPLY);
  expect(voters(world)).toEqual(['n1', 'n2', 'n5']);
});

describe.each([false, true])('with systemd: %s', (systemd) => {
  const tryingToJoin = (state: State) => {
    const server = { roleFile: 'server', server: 'off', agent: 'off', joinFile: { host: 'n1', token: true } } as const;
    return quiesce(start(withMachine(state, 'n4', server), 'n4', 'server'));
  };

  test('a replacement that is trying to join already is paused, and then joins', async () => {
    const world = await declared({ systemd });
    world.state = tryingToJoin(world.state);
    expect((await world.run(APPLY)).succeeded).toBe(true);
    expect(voters(world)).toEqual(['n1', 'n2', 'n4']);
  });

  test('a failed check is not waived for a replacement that is trying to join', async () => {
    const world = await declared({ systemd });
    world.state = withMachine(tryingToJoin(world.state), 'n4', { isShortOfSpace: true });
    const { plan, effects } = await world.run(APPLY);
    expect([effects, plan.refusals]).toMatchObject([[], [{ code: 'preflight', hosts: ['n4'] }]]);
  });

  test('a run that was killed after it had paused the replacement is resumed', async () => {
    const world = await declared({ systemd });
    world.state = tryingToJoin(world.state);
    const killed = new AbortController();
    const inject = ({ action }) => void (action === 'stop-service' && killed.abort());
    await world.run(APPLY, { inject, signal: killed.signal });
    expect(world.state.machines.n4).toMatchObject({ roleFile: 'nobody', server: 'off' });
    expect((await world.run(APPLY)).succeeded).toBe(true);
  });
});

test.each([false, true])(
  'a new agent that joins through the dead server can replace it (systemd: %s)',
  async (systemd) => {
    const world = await declared({ roles: 'SSS-', dead: ['n1'], systemd });
    world.state = events.playbook(world.state, { servers: ['n1', 'n2', 'n3'], agents: ['n4'] }, ['n4']);
    expect(world.state.machines.n4?.agent).toBe('waits');
    await expectAdviceToEndWith(world, ['n2', 'n3', 'n4']);
  },
);

describe('two of five servers are dead', () => {
  const fleet = { roles: 'SSSSSAA', dead: ['n4', 'n5'] };

  test('both stay while one of their replacements is faulty', async () => {
    const world = await declared({ ...fleet, replacements: ['n6', 'n7'] });
    world.state = events.stop(world.state, 'n7');
    await world.run(APPLY);
    expect(voters(world)).toHaveLength(5);
    await expectAdviceToEndWith(world, ['n1', 'n2', 'n3', 'n6', 'n7']);
  });

  test('both leave if nothing is to replace them, whatever the state of the agents', async () => {
    const world = await declared({ ...fleet, replacements: [] });
    world.state = events.stop(world.state, 'n7');
    expect((await world.run(APPLY)).succeeded).toBe(true);
    expect(voters(world)).toEqual(['n1', 'n2', 'n3']);
  });
});

test('a rollback removes the member of a failed promotion, although the next new server is down', async () => {
  const beforeStep = (state, { action, role }) =>
    action === 'await-ready' && role === 'server' ? events.stop(events.crashLoop(state, 'n4', 'server'), 'n5') : state;
  const run = await runOnModel(['SS', 'SS', 'SS', 'AS', 'AS'], { beforeStep });
  expect([run.voters, run.state.machines.n4?.agent], run.story).toEqual([['n1', 'n2', 'n3'], 'runs']);
});
