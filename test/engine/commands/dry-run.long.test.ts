import { expect, onTestFinished, test } from 'vitest';
import { Session } from '../../docs/session.js';
import { onSqlite, powerOff, stop } from '../../model/events.js';
import { machineOf, withMachine } from '../../model/fleet.js';
import { fleetOf } from '../../model/run.js';
import { adopted, flat, INVENTORY, MOVE } from './five-hosts.js';

// A dry run that is blocked or refused says what the apply does nevertheless.

test('a blocked dry run names the repair for which the apply waives the check', async () => {
  const session = await adopted();
  // n3 cannot leave while n2 is unhealthy, and n5 only has to be started.
  session.state = stop(withMachine(session.state, 'n2', { data: null, server: 'held' }), 'n5');
  session.edit(MOVE);
  session.commit();
  expect(flat(await session.run('apply --dry-run', { exitCode: 1 }))).toMatch(
    /A failed check does not block a repair, so an apply still starts k3s on n5\. This plan cannot/,
  );
  const json = await session.run('apply --dry-run --json', { exitCode: 1 });
  expect(JSON.parse(json.slice(json.indexOf('{'), json.lastIndexOf('}') + 1)).clusters[0].preflight.waivedFor).toEqual([
    'n5',
  ]);
  await session.run('apply', { exitCode: 1 });
  expect(['n4', 'n5'].map((name) => machineOf(session.state, name).agent)).toEqual(['runs', 'runs']);
});

test('a dry run in an outage says that the apply starts the servers and goes on', async () => {
  const session = await adopted();
  session.state = stop(stop(session.state, 'n2'), 'n3');
  const screen = flat(await session.run('apply --dry-run'));
  expect(screen).toContain('Start k3s on n2 and n3 to restore the API. Once the API responds');
  expect(screen).not.toMatch(/Refused|Adopt/);
  for (const words of ['drift', 'plan --observe'])
    expect(await session.run(words, { exitCode: 1 })).toContain('[no-majority]');
  expect(await session.run('apply')).toContain('Applied: Start k3s on n2 and n3 to restore the API.');
});

test('a dry run that can only restore the API says that the apply then plans the rest', async () => {
  const session = await adopted();
  session.state = withMachine(stop(stop(session.state, 'n2'), 'n3'), 'n1', { at: 'cut' });
  expect(flat(await session.run('apply --dry-run', { exitCode: 1 }))).toContain(
    'An apply still starts k3s on n2 and n3. Once the API responds, it plans again',
  );
});

test('a dry run is refused if the servers that can start are too few for quorum', async () => {
  const session = await adopted();
  const lost = { data: null, server: 'held' } as const;
  session.state = withMachine(withMachine(stop(session.state, 'n1'), 'n2', lost), 'n3', lost);
  expect(await session.run('apply --dry-run', { exitCode: 1 })).toContain('[no-majority]');
});

async function editedInOutage(diff: string): Promise<Session> {
  const session = await adopted();
  session.state = ['n1', 'n2', 'n3'].reduce((state, name) => stop(state, name), session.state);
  session.edit(diff);
  session.commit();
  return session;
}

test.each([
  ['-        n5:\n', 'Remove n5 from the cluster.'],
  [MOVE, 'Promote n4 to server and demote n3 to agent.'],
])('an apply that has restored the API makes and reports the pending change (%#)', async (diff, change) => {
  const session = await editedInOutage(diff);
  const screen = flat(await session.run('apply --yes'));
  expect(screen).toContain(`Applied: Start k3s on n1, n2 and n3 to restore the API. ${change}`);
  expect(screen).not.toContain('Nothing restarts');
  expect(await session.run('apply --dry-run')).toContain('Nothing to do');
});

test('a plan that was confirmed in an outage covers no drain, and the next apply asks for it', async () => {
  const session = await editedInOutage(MOVE);
  const screen = flat(await session.run('apply', { exitCode: 1 }));
  expect(screen).toMatch(/ has stopped\.\sThe API is back\..*- To continue, run:/s);
  expect(screen).not.toContain('Drained');
  expect(await session.run('apply')).toContain('Applied: Promote n4 to server and demote n3 to agent.');
});

test('a dry run does not guess the Nodes of a stopped SQLite server', async () => {
  const inventory = INVENTORY.replace(/ +n[235]:\n/g, '').replace('n4', 'n2');
  const session = await Session.start(inventory, onSqlite(fleetOf(['SS', 'AA'], { systemd: true }), 'n1'));
  onTestFinished(() => session.close());
  await session.run('apply');
  session.state = stop(session.state, 'n1');
  const screen = flat(await session.run('apply --dry-run'));
  expect(screen).toContain('Start k3s on n1 to restore the API.');
  expect(screen.match(/\[[a-z-]+\]/g)).toBeNull();
});

test('a refused recovery does not say that there is nothing to do', async () => {
  const session = await adopted();
  session.state = powerOff(powerOff(session.state, 'n1'), 'n3');
  const screen = await session.run('recover n2 --confirm k3s_cluster', { exitCode: 1 });
  expect(screen).toContain('cannot be fenced');
  expect(screen).not.toMatch(/Nothing to do|Done/);
});

test('status leaves the Node of a removed host to the apply that is pending', async () => {
  const session = await adopted();
  session.edit('-        n5:\n');
  session.commit();
  expect(flat(await session.run('status'))).toMatch(/The change to n5 is committed, .* run: fleet-role apply$/);
});
