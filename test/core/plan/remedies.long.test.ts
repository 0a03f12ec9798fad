import { describe, expect, test } from 'vitest';
import { formatActionCommands } from '#core/operations/remedy.js';
import { checkMemberRemoval } from '#core/plan/rules/etcd-membership.js';
import { Facts } from '#core/state/facts.js';
import { known, unknown } from '#core/state/observed/known.js';
import { useCliWording, useWorkflowWording } from '../../helpers/front-end.js';
import {
  crashLoop,
  loseDatastore,
  onSqlite,
  playbook,
  stop,
  straySqlite,
  uninstall,
  wipe,
} from '../../model/events.js';
import { quiesce, type State, votersOf } from '../../model/fleet.js';
import { followAdvice } from '../../model/operator.js';
import { DEAD, THREE, withMachines } from '../../model/recover.js';
import { INTENT } from '../../model/requests.js';
import { clusterStateOf, desiredOf, fleetOf } from '../../model/run.js';
import { worldOf } from '../../model/sequences.js';
import { runOnModel, statusOnModel, withHost } from '../../model/support.js';
import { World } from '../../model/world.js';

const INVENTORY = { servers: ['n1', 'n2', 'n3'], agents: ['n4'] };
const MOVED = { servers: ['n1', 'n2', 'n4'], agents: ['n3'] };
const fleet = (): State => fleetOf(THREE, { systemd: true });

/** Follows the advice, which throws on a dead end or a second cluster, and returns the voters of the original cluster. */
async function repaired(world: World): Promise<readonly string[]> {
  await followAdvice(world).catch((error) => expect.fail(`${error.message}\n${world.story.join('\n')}`));
  return votersOf(world.state, 0)
    .map(({ host }) => host)
    .sort();
}

describe('following the remedies repairs', () => {
  test.each<[string, (state: State) => State]>([
    ['a reinstalled first server', (state) => wipe(state, 'n1')],
    ['a reinstalled later server', (state) => wipe(state, 'n3')],
    ['a reinstalled first server and agent', (state) => wipe(wipe(state, 'n1'), 'n4')],
    ['two reinstalled servers of three', (state) => wipe(wipe(state, 'n1'), 'n3')],
    ['an uninstalled server', (state) => uninstall(state, 'n1')],
    ['a second cluster that the agent has joined', (state) => playbook(wipe(state, 'n1'), INVENTORY)],
    ['a second cluster next to stopped servers', (state) => stop(playbook(wipe(state, 'n1'), INVENTORY), 'n2')],
    ['a stray SQLite server', (state) => straySqlite(state, 'n2')],
    ['a playbook run for an edit that was never merged', (state) => playbook(state, MOVED)],
    ['a crash loop', (state) => crashLoop(state, 'n2', 'server')],
  ])('%s', async (_, damage) => {
    expect(await repaired(new World(damage(fleet()), INVENTORY))).toEqual(INVENTORY.servers);
  });

  test.each<[string, (state: State) => State]>([
    ['a dead agent', (state) => withMachines(state, { n2: { at: 'dead', agent: 'off' } })],
    ['an agent that was reinstalled as a cluster of its own', (state) => straySqlite(state, 'n2')],
    ['such an agent next to the stopped server', (state) => stop(straySqlite(state, 'n2'), 'n1')],
  ])('%s in a SQLite cluster', async (_, damage) => {
    const state = damage(onSqlite(fleetOf(['SS', 'AA'], { systemd: true }), 'n1'));
    expect(await repaired(new World(state, { servers: ['n1'], agents: ['n2'] }))).toEqual(['n1']);
  });

  test('a second cluster on the only declared server, while the others are yet to be demoted', async () => {
    const world = new World(stop(straySqlite(fleet(), 'n1'), 'n2'), INVENTORY);
    expect(await world.commit({ servers: ['n1'], agents: ['n2', 'n3', 'n4'] })).toBe(true);
    expect(await repaired(world)).toEqual(['n1']);
  });

  test('a playbook run before the apply', async () => {
    const world = new World(playbook(fleet(), MOVED), INVENTORY);
    await world.commit(MOVED);
    expect(await repaired(world)).toEqual(MOVED.servers);
  });

  test('a dead server whose replacement is already running', async () => {
    const [servers, before] = [MOVED.servers, { ...INVENTORY, agents: [] }];
    const world = new World(
      withMachines(fleetOf(['SS', 'SS', 'S-', '-S']), { n3: DEAD, n4: { server: 'runs' } }),
      before,
    );
    await world.commit({ servers, agents: [] });
    expect(await repaired(world)).toEqual(servers);
  });

  test.each([loseDatastore, wipe, straySqlite])('two of five servers after %o', async (damage) => {
    const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
    const state = damage(damage(fleetOf(Array(5).fill('SS'), { systemd: true }), 'n4'), 'n5');
    expect(await repaired(new World(state, { servers, agents: [] }))).toEqual(servers);
  });

  test('a playbook run after a recovery', async () => {
    const world = new World(withMachines(fleet(), { n1: DEAD, n3: DEAD }), INVENTORY);
    await world.run({ kind: 'recover', host: 'n2', forceUnreachable: true });
    world.state = quiesce(playbook(world.state, INVENTORY));
    const { problems } = await world.status();
    expect(problems.find(({ hosts }) => hosts.includes('n4'))?.commands).toEqual([
      { host: null, command: 'fleet-role apply' },
    ]);
    expect(await repaired(world)).toContain('n2');
  });
});

test('the installation of a server is advised only once it is fenced', async () => {
  const start = wipe(fleet(), 'n1');
  const rejoin = { kind: 'rejoin', host: 'n1' };
  expect((await statusOnModel(THREE, start)).problems[0]).toMatchObject({
    code: 'not-provisioned',
    remedy: { actions: [{ kind: 'apply' }] },
  });
  const run = await runOnModel(THREE, { start, intent: { mode: 'rejoin', host: 'n1' } });
  expect(run.state.machines.n1, run.story).toMatchObject({ roleFile: 'nobody' });
  expect(run.plan.refusals).toMatchObject([{ remedy: { actions: [{ kind: 'install', host: 'n1' }, rejoin] } }]);
});

test.each([
  { when: 'before the playbook', next: (state: State) => state },
  { when: 'after the playbook', next: (state: State) => playbook(state, INVENTORY) },
])('guards that an uninstall has left are named $when', async ({ next }) => {
  const start = next(['n1', 'n2', 'n3', 'n4'].reduce(uninstall, fleet()));
  const message = expect.stringContaining("remove fleet-role's files");
  const { problems } = await statusOnModel(THREE, start);
  expect(problems).toMatchObject([{ message, remedy: { actions: Array(4).fill({ kind: 'remove-guards' }) } }]);
  expect((await runOnModel(THREE, { start })).plan.refusals).toMatchObject([{ message }]);
});

describe.each([[['n2', 'n3']], [['n1', 'n2', 'n3']]])('no recovery is advised if %j', (names) => {
  const up = 'cd /srv/k3s && docker compose up -d k3s';
  const takenDown = { role: 'server', start: up, create: 'docker compose up --no-start k3s' };
  test.each([
    {
      cause: 'were taken down',
      patch: { takenDown, datastore: known('etcd') },
      commands: names.map((host) => ({ host, command: up })),
    },
    {
      cause: 'were taken down, and may have no datastore',
      patch: { takenDown },
      commands: names.map((host) => ({ host, command: takenDown.create })),
    },
    { cause: 'have the wrong Docker context', patch: { services: unknown('no project') }, commands: [] },
  ])('$cause', async ({ patch, commands }) => {
    const start = names.reduce((state, name) => stop(state, name), fleetOf(THREE));
    const hidden = () => ({
      datastore: unknown('no container'),
      tombstone: known(false),
      obstacle: 'No container.',
      ...patch,
    });
    const distort = (observed) => names.reduce((all, name) => withHost(all, name, hidden), observed);
    const { problems } = await statusOnModel(THREE, start, { distort });
    const { plan } = await runOnModel(THREE, { start, distort });
    for (const findings of [problems, plan.refusals]) {
      expect(findings).not.toEqual([]);
      expect(JSON.stringify(findings)).not.toContain('recover');
      expect(findings.flatMap(({ remedy }) => formatActionCommands(remedy.actions))).toEqual(
        expect.arrayContaining(commands),
      );
    }
  });
});

test('a rejoin of the only server does not advise stopping it', async () => {
  const { plan } = await runOnModel(['SS', 'AA'], { intent: { mode: 'rejoin', host: 'n1' } });
  expect(plan.refusals).toMatchObject([
    { message: expect.stringContaining('no other server'), remedy: { actions: [{ kind: 'status' }] } },
  ]);
});

test('servers that could not be inspected are not reported as lost quorum', async () => {
  const hidden = () => ({ services: unknown('no project') });
  const distort = (observed) => {
    const all = ['n2', 'n3'].reduce((each, name) => withHost(each, name, hidden), observed);
    return { ...all, servers: new Map([...all.servers].filter(([name]) => name === 'n1')) };
  };
  const desired = desiredOf(['SA', 'SS', 'SS', 'AS']);
  const observed = distort(clusterStateOf(fleetOf(THREE), desired, INTENT, []).observed);
  const facts = new Facts({ desired, intent: INTENT, observed });
  expect(checkMemberRemoval(facts, facts.host('n1'))?.message).toContain('n2, n3 could not be inspected');
});

test('status warns about an agent that could not restart, because it has no token', async () => {
  const distort = (observed) => withHost(observed, 'n4', () => ({ token: known(false) }));
  const { problems } = await statusOnModel(THREE, fleet(), { distort });
  expect(problems).toContainEqual(expect.objectContaining({ code: 'no-token', severity: 'warning', hosts: ['n4'] }));
});

test('needs-rejoin mentions a workflow only in the Action', async () => {
  const advice = async () => {
    const world = worldOf('SSSA');
    world.state = loseDatastore(world.state, 'n2');
    return (await world.run({ kind: 'apply' })).plan.refusals[0]?.message;
  };
  useWorkflowWording();
  expect(await advice()).toContain('its etcd member, run the workflow (`mode: rejoin`, `host: n2`).');
  useCliWording();
  expect(await advice()).toMatch(/its etcd member, run "fleet-role rejoin n2"\.$/);
});
