import { describe, expect, test } from 'vitest';
import { PLAIN_NODE } from '#core/state/observed/cluster.js';
import { known } from '#core/state/observed/known.js';
import { stop } from '../../../model/events.js';
import { type State, withMachine } from '../../../model/fleet.js';
import { followAdvice } from '../../../model/operator.js';
import { fleetOf } from '../../../model/run.js';
import { worldOf } from '../../../model/sequences.js';
import { statusOnModel, withHost } from '../../../model/support.js';
import { exchangeAddresses, rename } from '../../../model/wrong-hosts.js';

// The server n3 has been started as "studio". Both of its Nodes name its one etcd member.

const FLEET = ['SS', 'SS', 'SS', 'AA'];
const UNITS = fleetOf(FLEET, { systemd: true });
const asStudio = (state: State) => withMachine(state, 'n3', { hostname: 'studio' });

async function problemsOf(state: State, runsAs: 'n3' | 'studio') {
  const nodes = ['n3', 'studio'].map((name) => [name, { ...PLAIN_NODE, ready: name === runsAs, member: 'n3-2' }]);
  const withNodes = ([name, server]) => [name, { ...server, nodes: known(new Map([...server.nodes.value, ...nodes])) }];
  const distort = (observed) => ({
    ...withHost(observed, 'n3', () => ({ recreateCommands: { server: 'docker compose up' } })),
    servers: new Map([...observed.servers].map(withNodes)),
  });
  const { problems } = await statusOnModel(FLEET, state, { distort });
  return problems.filter(({ code }) => !code.includes('snapshot'));
}

test.each([
  ['has the new name', asStudio(UNITS), ['hostnamectl set-hostname n3', 'systemctl restart k3s.service']],
  ['has its hostname back', UNITS, ['systemctl restart k3s.service']],
  ['is a container', asStudio(fleetOf(FLEET)), ['docker compose up']],
])('a server that runs as another node and %s has one problem, whose commands restart it', async (_, state, lines) => {
  const commands = [...lines.map((command) => ({ host: 'n3', command })), { command: 'fleet-role status' }];
  expect(await problemsOf(state, 'studio')).toMatchObject([{ code: 'unknown-node', commands }]);
});

test('that restart waits for a server that is down, and keeps its edit of .env', async () => {
  const problems = await problemsOf(asStudio(stop(fleetOf(FLEET), 'n2')), 'studio');
  expect(problems.find(({ code }) => code === 'unknown-node')).toMatchObject({
    message: expect.stringMatching(/First bring back n2: .* loses quorum.* K3S_NODE_NAME to n3.* ends the jobs on n3/),
    commands: [],
  });
});

test.each([
  ['k3s kubectl', UNITS],
  ['docker exec server kubectl', fleetOf(FLEET)],
])('the Node that is left over loses its etcd label before %s deletes it', async (kubectl, state) => {
  const command = `${kubectl} label node studio node-role.kubernetes.io/etcd- && ${kubectl} delete node studio`;
  expect(await problemsOf(state, 'n3')).toMatchObject([{ code: 'unlisted-node', commands: [{ host: 'n1', command }] }]);
});

test('a fix in words states its cost too, and suspects the addresses first if two hosts mirror each other', async () => {
  const { problems } = await statusOnModel(FLEET, exchangeAddresses(stop(fleetOf(FLEET), 'n1'), 'n2', 'n3'));
  expect(problems.find(({ hosts }) => hosts[0] === 'n3')?.message).toMatch(
    /First bring back n1: .* loses quorum.* addresses were exchanged.* recreate.* ends the jobs/,
  );
});

test('a server that is renamed while it runs is neither a ghost nor told to stop', async () => {
  const world = worldOf('SSSA');
  world.state = rename(world.state, 'n3');
  expect((await world.run({ kind: 'apply' })).plan.notes).toEqual([]);
  await followAdvice(world);
  expect(world.story).toContain('set-hostname n3');
  world.state = rename(world.state, 'n3');
  const errors = (await world.status()).problems.filter(({ severity }) => severity === 'error');
  expect(errors.map(({ code }) => code)).toEqual(['untrusted-members']);
});

test('declaring the new name of a server is no fix', async () => {
  const world = worldOf('SSSA');
  world.state = asStudio(world.state);
  await world.commit({ ...world.inventory, nodeNames: { n3: 'studio' } });
  expect((await world.status()).problems[0].message).toContain('Set github_runner_cluster_node_name: n3 for it');
});

describe('a SQLite server that has started as studio', () => {
  async function problemsAs(hostname: string, ready: readonly string[]) {
    const world = worldOf('SA', { sqlite: true });
    world.state = withMachine(world.state, 'n1', { hostname });
    const distort = (observed) => {
      const nodes = observed.servers.get('n1').nodes.value;
      for (const name of ['n1', 'studio'])
        nodes.set(name, { ...nodes.get('n1'), address: 'n1', hasServerMetadata: true, ready: ready.includes(name) });
      return observed;
    };
    return (await world.status({ distort })).problems;
  }

  test.each([
    ['studio', ['n1', 'studio']],
    ['n1', ['studio']],
  ])('is told to restart, with the hostname %s', async (hostname, ready) => {
    const commands = expect.arrayContaining([{ host: 'n1', command: 'systemctl restart k3s.service' }]);
    expect(await problemsAs(hostname, ready)).toMatchObject([
      { code: 'unknown-node', message: expect.stringContaining('API down'), commands },
    ]);
  });

  test('is named in the warning about its old Node', async () => {
    const message = expect.stringMatching(/n1 runs as node studio.* Node n1.* local volumes/);
    expect(await problemsAs('studio', ['studio'])).toMatchObject([{ code: 'unlisted-node', message }]);
  });
});

test('a declared node name may change once the cluster has only the new one', async () => {
  const world = worldOf('SSSA');
  world.state = withMachine(world.state, 'n4', { hostname: 'studio', nodeName: 'studio' });
  await world.commit({ ...world.inventory, nodeNames: { n4: 'studio' } });
  expect((await world.run({ kind: 'apply' })).succeeded).toBe(true);
  world.state = withMachine(world.state, 'n4', { hostname: 'n4', nodeName: 'n4' });
  await world.commit({ ...world.inventory, nodeNames: { n4: 'n4' } });
  expect(world.inventory.nodeNames).toEqual({ n4: 'n4' });
  expect((await world.run({ kind: 'apply' })).plan.refusals).toEqual([]);
});
