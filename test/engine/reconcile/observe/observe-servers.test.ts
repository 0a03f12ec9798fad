import pLimit from 'p-limit';
import { expect, test } from 'vitest';
import { known, unknown } from '#core/state/observed/known.js';
import { observeServers } from '#engine/reconcile/observe/observe-servers.js';
import { limitTo } from '../../../model/clients.js';
import { desiredOf, fleetOf, observeServer } from '../../../model/run.js';

const SERVERS = ['SS', 'SS', 'SS'];
const PEERS = ['n2 members,ready', 'n3 members,ready'];
const LATER = ['n1 nodes,members,ready', 'n1 objects', ...PEERS];
const NO_NODES = { nodes: unknown('no reply') };

/** One observation and its queries. `patches` change what a server reports. */
async function observeWith(isFirst: boolean, patches: Record<string, object> = {}, earlier = undefined) {
  const [state, desired] = [fleetOf(SERVERS), desiredOf(SERVERS)];
  const queries: string[] = [];
  const observe = async ({ name }, topics) => {
    queries.push(`${name} ${topics ?? 'all'}`);
    return limitTo(topics, { ...observeServer(state, name), ...patches[name] });
  };
  const context = { desired, hosts: new Map(), cluster: { observe }, limit: pLimit(3), isFirst, earlier };
  const servers = await observeServers(desired.cluster.hosts, context);
  return { queries: queries.sort(), servers };
}

test('one server lists the Nodes, and only the first observation reads the node passwords', async () => {
  expect((await observeWith(true)).queries).toEqual(['n1 all', ...PEERS]);
  const { queries, servers } = await observeWith(false);
  expect(queries).toEqual(LATER);
  expect(servers.get('n3')).toMatchObject({ identity: known('cluster 0'), ready: known(true) });
});

const DOWN = unknown('refused');

test.each([
  ['is in another cluster', { identity: known('other'), members: known([{ name: 'n3-9' }]) }],
  ['lists no members', { identity: known('other'), members: DOWN }],
  ['still lists the members, but has no API', { identity: DOWN, ready: DOWN }],
  ['cannot run kubectl', { identity: DOWN, members: DOWN, ready: DOWN, kubectlError: 'not found' }],
])("a server that %s is not given the lead server's identity", async (_title, patch) => {
  expect((await observeWith(false, { n3: patch })).servers.get('n3')).toMatchObject(patch);
});

test('the other servers report the identity if the lead server cannot', async () => {
  const { servers } = await observeWith(false, { n1: { identity: DOWN } });
  expect([...servers.values()].map(({ identity }) => identity)).toEqual([DOWN, known('cluster 0'), known('cluster 0')]);
});

test.each([
  ['the first server cannot list the Nodes', { n1: NO_NODES }, ['n2 all', 'n3 all']],
  ['a server has other members', { n2: { members: known([]) } }, ['n2 all', 'n2 objects']],
  [
    'a Node is not Ready',
    { n1: { nodes: known(new Map([['n2', { ready: false }]])) } },
    ['n1 nodes,members,passwords'],
  ],
])('the rest is read in the same observation if %s', async (_title, patches, more) => {
  expect((await observeWith(false, patches)).queries).toEqual([...LATER, ...more].sort());
});

test.each([
  [{ keepsRecord: true, keepsHealth: false }, {}, ['n1 nodes,members,ready', ...PEERS]],
  [{ keepsRecord: true, keepsHealth: true }, {}, ['n1 nodes']],
  [{ keepsRecord: false, keepsHealth: true }, {}, ['n1 nodes,objects']],
  [{ keepsRecord: false, keepsHealth: true }, { n3: { ready: DOWN } }, LATER],
  [{ keepsRecord: true, keepsHealth: false }, { n1: { members: known([{ name: 'n1-9' }]) } }, LATER],
])('with %j, after an observation with %j, the questions are %j', async (keeps, before, queries) => {
  const { servers } = await observeWith(true, before);
  expect((await observeWith(false, {}, { servers, ...keeps })).queries).toEqual(queries);
});
