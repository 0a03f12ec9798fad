import { describe, expect, test } from 'vitest';
import { known, unknown } from '#core/state/observed/known.js';
import { withMachine } from '../../model/fleet.js';
import { fleetOf } from '../../model/run.js';
import { runOnModel, statusOnModel, withHost } from '../../model/support.js';

const FLEET = ['SS', 'SS', 'SS', 'AA'];
const DAY = 86_400_000;

/** Hooks that change what is observed on some hosts. */
const seeing = (patch, ...names: string[]) => ({
  distort: (observed) => names.reduce((each, name) => withHost(each, name, () => patch), observed),
});
const answering = (name: string) => ({
  distort: (observed) => ({
    ...observed,
    hosts: new Map(observed.hosts).set(name, {
      kind: 'unreachable',
      message: 'The key was rejected.',
      answersSsh: true,
    }),
  }),
});

async function problemsOf(hooks, state = fleetOf(FLEET)) {
  const { problems } = await statusOnModel(FLEET, state, hooks);
  return problems.filter(({ code }) => code !== 'no-recent-snapshot');
}

const refusalsOf = async (hooks, start = fleetOf(FLEET)) =>
  (await runOnModel(FLEET, { ...hooks, start })).plan.refusals;

describe('a Docker engine', () => {
  const down = (engine) => {
    const why = unknown('Docker does not work');
    return seeing({ engine, services: why, datastore: why, tombstone: why }, 'n3');
  };

  test.each([
    ['hung', 'Colima', 'colima restart', /^The Docker engine on n3 \(Colima\) is hung.* which also restarts k3s:$/],
    ['stopped', 'OrbStack', 'orb start', /^The Docker engine on n3 \(OrbStack\) is stopped\. Start Docker there:$/],
  ])('that is %s gets the command of %s, and no other advice', async (state, product, command, message) => {
    const hooks = down({ state, product, command });
    const remedy = { actions: [{ kind: 'start-engine', host: 'n3', role: 'server', command }] };
    const [problem, ...others] = await problemsOf(hooks);
    expect(others).toEqual([]);
    expect(problem).toMatchObject({ code: 'unknown-state', message: expect.stringMatching(message) });
    expect(problem.remedy).toEqual(remedy);
    expect(await refusalsOf(hooks)).toMatchObject([{ code: 'obstacle', remedy }]);
  });

  test('that was not recognised is still named', async () => {
    expect(await problemsOf(down({ state: 'stopped', product: null, command: null }))).toMatchObject([
      { message: 'The Docker engine on n3 is stopped. Start Docker there, then run this again.', commands: [] },
    ]);
  });
});

test.each([
  ['permission denied while trying to connect to the socket', true],
  ['docker was not found', false],
])('after "%s", advice about sudo is %s', async (why, isGiven) => {
  const [{ message }] = await problemsOf(seeing({ services: unknown(why) }, 'n3'));
  expect(message.includes('ansible_become')).toBe(isGiven);
});

describe('a server that cannot be observed', () => {
  test('is to be woken first, and its snapshots are not called missing', async () => {
    const { problems } = await statusOnModel(FLEET, withMachine(fleetOf(FLEET), 'n3', { at: 'cut' }));
    expect(problems).toMatchObject([
      {
        code: 'unreachable',
        message: expect.stringMatching(/^n3 does not answer SSH\..* Wake or reconnect n3.* Only if .*:$/),
        commands: [{ command: 'fleet-role move n3 n4 --lost' }],
      },
    ]);
  });

  test.each([[['n3']], [['n2', 'n3']]])('is never called lost if %j answer SSH', async (names) => {
    const hooks = { distort: (observed) => names.reduce((each, name) => answering(name).distort(each), observed) };
    const state = names.reduce((each, name) => withMachine(each, name, { at: 'cut' }), fleetOf(FLEET));
    const advice = [...(await problemsOf(hooks, state)), ...(await refusalsOf(hooks, state))];
    expect(advice.map(({ code }) => code)).toContain('unreachable');
    expect(JSON.stringify(advice)).not.toMatch(/force-?unreachable/i);
    expect(JSON.stringify(advice.map(({ remedy }) => remedy?.actions))).not.toContain('power-off');
  });
});

describe('certificates', () => {
  // The model's clock starts at zero.
  const expiring = (days: number, ...names: string[]) =>
    seeing({ firstExpiry: { path: 'client-admin.crt', expiresAt: days * DAY } }, ...names);

  test.each([
    [31, ['n1', 'n4'], []],
    [29, ['n1', 'n4'], ['fleet-role restart']],
    [29, ['n4'], ['fleet-role restart n4']],
  ])('that expire in %i days on %j lead to %j', async (days, names, commands) => {
    expect(await problemsOf(expiring(days, ...names))).toMatchObject(
      commands.map((command) => ({ code: 'certificate-expiring', severity: 'warning', commands: [{ command }] })),
    );
  });

  test('that have expired get restarts that need no API, servers first', async () => {
    const why = unknown('You must be logged in to the server');
    const rejected = { identity: why, members: why, ready: why, nodes: why, record: why, kubectlError: why.why };
    const hooks = {
      distort: (observed) => ({
        ...expiring(-1, 'n1', 'n2', 'n3', 'n4').distort(observed),
        servers: new Map([...observed.servers.keys()].map((name) => [name, rejected])),
      }),
    };
    const fleet = fleetOf(FLEET, { systemd: true });
    const restart = (host: string) => ({ host, command: expect.stringMatching(/^systemctl restart --no-block /) });
    expect(await problemsOf(hooks, fleet)).toMatchObject([
      { code: 'certificate-expired', commands: ['n1', 'n2', 'n3'].map(restart) },
      { code: 'certificate-expired', commands: [restart('n4')] },
    ]);
    expect(await refusalsOf(hooks, fleet)).toMatchObject([{ code: 'certificate-expired', hosts: ['n1', 'n2', 'n3'] }]);
  });

  test('that have expired on its peers explain why a restarted server does not work yet', async () => {
    const waiting = (observed) =>
      withHost(observed, 'n1', ({ services: { value } }) => ({
        services: known({ ...value, server: { ...value.server, state: 'starting' } }),
      }));
    const distort = (observed) => waiting(expiring(-1, 'n2', 'n3').distort(observed));
    expect(await problemsOf({ distort })).toMatchObject([{ code: 'certificate-expired', hosts: ['n2', 'n3'] }]);
  });

  test('are no reason to restart a server that has lost its datastore', async () => {
    const lost = seeing({ firstExpiry: { path: 'client-admin.crt', expiresAt: -DAY }, datastore: known('none') }, 'n1');
    expect((await problemsOf(lost)).map(({ code }) => code)).not.toContain('certificate-expired');
  });
});

test.each([
  ['restart-pending', { staleSettings: ['K3S_JOIN_SERVER_URL'] }, 'fleet-role apply --rollout'],
  ['missing-services', { missingServices: { names: ['regrade'], command: 'start regrade' } }, 'start regrade'],
])('status and apply list unfinished work: %s', async (code, patch, command) => {
  const hooks = seeing(patch, 'n2');
  expect(await problemsOf(hooks)).toMatchObject([
    { code, severity: 'warning', hosts: ['n2'], commands: [{ command }] },
  ]);
  const { plan } = await runOnModel(FLEET, hooks);
  expect(plan.notes).toMatchObject([{ code, message: expect.stringContaining(command) }]);
});

test("a Compose agent with another node's name gets the command that recreates its container", async () => {
  const command = 'cd ~/node && docker compose -p fleet up --detach k3s-agent';
  const hooks = seeing({ nodeName: 'n3', isNamedByHostname: false, recreateCommands: { agent: command } }, 'n4');
  const problem = (await problemsOf(hooks)).find(({ code }) => code === 'unknown-node');
  expect
    .soft(problem.message)
    .toMatch(
      /reports the node name n3, which belongs to the host n3\..* To correct the name, set K3S_AGENT_NODE_NAME to n4 in \S*\/\.env on n4, then recreate the container:$/,
    );
  expect(problem.commands).toEqual([
    { host: 'n4', command },
    { host: null, command: 'fleet-role status' },
  ]);
});
