import { describe, expect, onTestFinished, test } from 'vitest';
import { minis, Operator } from '../../docs/samples/operator.js';
import { exampleHosts } from '../../docs/samples/samples.js';
import { Session } from '../../docs/session.js';
import { die, powerOff, stop, stopEngine, wipe } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { adopted, flat, INVENTORY, MOVE } from './five-hosts.js';

const guarded = ({ state }: Session) => Object.keys(state.machines).filter((name) => !state.machines[name].lacksGuards);

async function macsOnGitHub(): Promise<Operator> {
  const operator = new Operator('on Macs from GitHub');
  await operator.adopt();
  return operator;
}

test.each([
  ['a sleeping agent', true, 'n5', powerOff],
  ['a stopped Docker engine', false, 'n2', stopEngine],
  ['a read-only disk', true, 'n3', (state, name) => die(state, name, 'read-only disk')],
])('with %s, turning off changes nothing until it is forced', async (_, systemd, host, fault) => {
  const session = await adopted(systemd);
  session.edit('-  vars: { fleet_role_enabled: true }\n+  vars: { fleet_role_enabled: false }\n');
  session.commit();
  session.state = fault(session.state, host);
  const before = session.state;
  expect(flat(await session.run('apply', { exitCode: 1 }))).toContain('apply --force-unreachable');
  expect(session.state).toEqual(before);
  expect(flat(await session.run('apply --force-unreachable'))).toContain(`${host} is left out, so its guards`);
  expect(guarded(session)).toEqual([host]);
});

describe('an adoption', () => {
  const HOSTS = exampleHosts({ prefix: 'n' });
  const SWAPPED = INVENTORY.replace(/n[14]:/g, (name) => (name === 'n1:' ? 'n4:' : 'n1:'));
  async function refuse(inventory: string, hosts) {
    const session = await Session.start(inventory, hosts);
    onTestFinished(() => session.close());
    return { session, screen: flat(await session.run('apply', { exitCode: 1 })) };
  }

  test.each([
    ['a wrong role', SWAPPED, HOSTS],
    ['a sleeping server', INVENTORY, powerOff(HOSTS, 'n2')],
    ['a sleeping server, beside an agent that it could start', INVENTORY, stop(powerOff(HOSTS, 'n2'), 'n5')],
  ])('that is refused for %s writes nothing', async (_, inventory, hosts) => {
    const { session, screen } = await refuse(inventory, hosts);
    expect(session.state).toEqual(hosts);
    expect(screen).not.toMatch(/still updates|Apply this plan/);
  });

  test.each([3, 4])('of %d servers from GitHub writes nothing, and names the move for a dead one', async (servers) => {
    const operator = new Operator('on Macs from GitHub');
    await operator.start({ servers });
    if (servers === 4) operator.declare('server', ...minis(1, 2, 3, 4));
    const move = `move mini1 mini${servers + 1} --lost`;
    operator.happen(powerOff, 'mini1');
    const before = operator.session.state;
    await operator.init('--no-observe');
    expect(await operator.commitAndApply({ fails: true })).toMatch(new RegExp(`^Refused.*${move}`, 's'));
    expect(operator.session.state).toEqual(before);
    await operator.run(move);
    expect(await operator.commitAndApply()).toContain('mini1 has no guards');
  });

  test('only fences a server on which it advises installing k3s, and says so', async () => {
    const { session, screen } = await refuse(INVENTORY, wipe(HOSTS, 'n1'));
    expect(guarded(session)).toEqual(['n1']);
    expect(screen).toContain('Partly done: this run updated the configuration of n1.');
  });
});

test('a merge that removes an agent beside a dead server says so first, and names the replacement', async () => {
  const operator = await macsOnGitHub();
  operator.happen(powerOff, 'mini2');
  operator.declare('deleted', 'mini5');
  const report = await operator.commitAndApply({ fails: true });
  const [title, fix, changes] = report.split('\n');
  expect(title).toMatch(/^Partly done: changed mini5\. Refused: mini2 does not answer SSH/);
  expect(fix).toMatch(/^Wake or reconnect mini2/);
  expect(changes).toMatch(/^Partly done: .*deleted the Node of mini5/);
  expect(report).toContain('move mini2 mini4 --lost');
  expect(report).not.toContain('plan-differs');
});

test('a plan that repairs a server although a check fails is not called blocked', async () => {
  const session = await adopted();
  session.state = withMachine(stop(session.state, 'n2'), 'n4', { isShortOfSpace: true });
  session.edit(MOVE);
  session.commit();
  const screen = flat(await session.run('apply', { exitCode: 1 }));
  expect(screen).toMatch(/an apply still starts k3s on n2.*Apply this plan.*Partly done: this run started k3s on n2/);
  expect(screen).not.toContain('Blocked');
});

test('two lost servers get one list of lost hosts', async () => {
  const operator = await macsOnGitHub();
  for (const name of ['mini1', 'mini3']) operator.happen(powerOff, name);
  await operator.run('recover mini2 --force-unreachable');
  const lists = (await operator.run('status', { fails: true })).match(/fleet_role_lost_hosts: \[.*?]/g);
  expect([...new Set(lists)]).toEqual(['fleet_role_lost_hosts: ["mini1","mini3"]']);
});

test('growing from one server to three names the limit that is in the way', async () => {
  const operator = new Operator('on Macs');
  await operator.adopt({ servers: 1 });
  operator.declare('server', 'mini2', 'mini3');
  expect(flat(await operator.run('plan', { fails: true }))).toContain(
    'github_runner_cluster_max_servers is 1, so this edit would demote mini1. To have 3 servers, set it to 3.',
  );
  operator.allowServers(3);
  expect(await operator.run('plan')).toContain('Promote mini2 and mini3 to server.');
});

test('status does not advise a recovery beside running servers that the inventory has lost', async () => {
  const session = await adopted();
  session.edit('-        n1:\n-        n2:\n');
  session.commit();
  session.state = withMachine(session.state, 'n3', { server: 'loops', crashes: 'server' });
  const screen = flat(await session.run('status', { exitCode: 1 }));
  expect(screen).toContain('The etcd members n1 and n2 match no host');
  expect(screen).not.toContain('fleet-role recover');
});
