import { expect, onTestFinished, test } from 'vitest';
import { Session } from '../docs/session.js';
import { stop } from '../model/events.js';
import { machineOf, withMachine } from '../model/fleet.js';
import { fleetOf } from '../model/run.js';

// A dry run that is blocked or refused says what the apply does nevertheless.

const INVENTORY = `k3s_cluster:
  vars: { fleet_role_enabled: true }
  children:
    server:
      hosts:
        n1:
        n2:
        n3:
    agent:
      hosts:
        n4:
        n5:
`;
const MOVE = '-        n3:\n+        n4:\n     agent:\n       hosts:\n-        n4:\n+        n3:\n';
const flat = (text: string): string => text.replace(/\s+/g, ' ');

async function adopted(): Promise<Session> {
  const session = await Session.start(INVENTORY, fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'], { systemd: true }));
  onTestFinished(() => session.close());
  await session.run('apply');
  return session;
}

test('a blocked dry run names the repair for which the apply waives the check', async () => {
  const session = await adopted();
  // n3 cannot leave while n2 is unhealthy, and n5 only has to be started.
  session.state = stop(withMachine(session.state, 'n2', { data: null, server: 'held' }), 'n5');
  session.edit(MOVE);
  session.commit();
  expect(flat(await session.run('apply --dry-run', { exitCode: 1 }))).toMatch(
    /Blocked: .* Waived for a repair: an apply still starts k3s on n5\./,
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
  expect(flat(await session.run('apply --dry-run', { exitCode: 1 }))).toMatch(
    /An apply still starts k3s on n2 and n3\. It waits for the refusal \[no-majority\] to clear, and continues if it does\./,
  );
  expect(await session.run('apply')).toContain('Applied: Start k3s on n2 and n3 to restore the API.');
});

test('a dry run that can only restore the API says that the apply then plans the rest', async () => {
  const session = await adopted();
  session.state = withMachine(stop(stop(session.state, 'n2'), 'n3'), 'n1', { at: 'cut' });
  expect(flat(await session.run('apply --dry-run', { exitCode: 1 }))).toContain(
    'An apply still starts k3s on n2 and n3. Once the API responds, it plans again',
  );
});
