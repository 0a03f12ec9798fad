import { expect, test, vi } from 'vitest';
import { Operator } from '../../docs/samples/operator.js';
import { loseDatastore, powerOff, reconnect } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { listAnnounced } from './upgrading-owner.js';

// The collection gives its first server no join URL, so that server depends on the file `join-url` alone.

vi.setConfig({ testTimeout: 120_000 });

const guardsIn = (screen: string) => screen.match(/^mini\d .*/gm)?.map((line) => line.split(' ').at(-1));

async function adopted(way = 'on Macs', cluster = {}) {
  const operator = new Operator(way);
  await operator.adopt(cluster);
  return operator;
}

async function expectNothingPending(operator: Operator) {
  const { machines } = operator.session.state;
  expect(await operator.run('apply')).not.toMatch(/roll out|restart-pending/i);
  expect(operator.session.state.machines).toEqual(machines);
  expect(machines.mini1).toMatchObject({
    server: 'runs',
    join: expect.stringMatching(/^mini/),
    container: { url: '' },
  });
}

test('a rejoin leaves it no restart to wait for', async () => {
  const operator = await adopted();
  operator.happen(loseDatastore, 'mini1');
  expect(await operator.run('rejoin mini1 --dry-run')).not.toContain('restart-pending');
  expect(await operator.run('rejoin mini1')).not.toContain('restart-pending');
  await expectNothingPending(operator);
});

test.each([
  ['mini1', ['mini2', 'mini3']],
  ['mini2', ['mini1', 'mini3']],
])('a recovery from %s leaves no restart for a later apply', async (survivor, lost) => {
  const operator = await adopted();
  for (const name of lost) operator.happen(powerOff, name);
  await operator.run(`recover ${survivor} --force-unreachable`);
  for (const name of lost) operator.happen(reconnect, name);
  await operator.run('apply');
  await expectNothingPending(operator);
});

// The survivor starts without a join URL. Any other than the first server needs one in its container afterwards.
test.each([
  ['mini1', []],
  ['mini2', ['mini2']],
])('after a recovery from %s, a merge restarts only %j, as its check says', async (survivor, expected) => {
  const operator = await adopted('on Macs from GitHub');
  for (const name of ['mini1', 'mini2', 'mini3']) if (name !== survivor) operator.happen(loseDatastore, name);
  await operator.run(`recover ${survivor}`);
  const { machines } = operator.session.state;
  const plan = await operator.github.propose('other', () => operator.session.shell('echo "a: 1" >>group_vars/all.yml'));
  await operator.github.merge('other');
  const restarted = Object.keys(machines).filter(
    (name) => operator.session.state.machines[name].container.url !== machines[name].container.url,
  );
  expect({ announced: listAnnounced(plan), restarted }).toEqual({ announced: expected, restarted: expected });
});

test.each(['on Macs', 'under systemd'] as const)(
  'without a join URL, it is unguarded until an apply, %s',
  async (way) => {
    const operator = await adopted(way);
    operator.happen(withMachine, 'mini1', { join: '' });
    const status = await operator.run('status');
    expect(guardsIn(status)).toEqual(['inactive', 'active', 'active', 'active', 'active']);
    expect(status).toMatch(/guards on mini1 have no join URL.*run:\s+fleet-role apply/s);
    await operator.run('apply');
    const repaired = await operator.run('status');
    expect(guardsIn(repaired)).toEqual(Array(5).fill('active'));
    expect(repaired).not.toContain('guards-not-in-force');
  },
);

test('an only server needs no join URL', async () => {
  const operator = await adopted('on Macs', { servers: 1, hosts: 2 });
  expect(guardsIn(await operator.run('status'))).toEqual(['active', 'active']);
});
