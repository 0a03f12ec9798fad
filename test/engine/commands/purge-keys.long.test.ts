import { expect, test } from 'vitest';
import { readEvent } from '#adapters/github/events.js';
import { readSettings } from '#core/settings/settings.js';
import { powerOff } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { adopted, flat, MOVE } from './five-hosts.js';

const PURGE = 'purge-keys n3 --confirm k3s_cluster';
const hasKeys = ({ state }) => state.machines.n3.demoted === true;

async function beforeMove(systemd = true) {
  const session = await adopted(systemd);
  session.edit(MOVE);
  session.commit();
  return session;
}

async function afterMove() {
  const session = await beforeMove();
  await session.run('apply');
  return session;
}

test.each([true, false])(
  'the advice of a move and of status leads to a purge, and the revert works (systemd: %s)',
  async (systemd) => {
    const session = await beforeMove(systemd);
    expect(flat(await session.run('plan --base-ref HEAD~1'))).toContain(
      'CA keys stay on n3 until you run "fleet-role purge-keys n3"',
    );
    expect((await session.run('apply --yes')).match(/CA keys stay/g)).toHaveLength(1);
    const [, advised] = /fleet-role (purge-keys.*)/.exec(await session.run('status'));
    expect(await session.run(`${advised} --dry-run`)).toContain('/server/tls.demoted');
    expect(hasKeys(session)).toBe(true);

    const screen = await session.run(advised, { answer: () => 'k3s_cluster' });
    expect(screen).toMatch(/cannot be undone.*tls\.demoted.*Type k3s_cluster.*Deleted/s);
    expect(hasKeys(session)).toBe(false);
    expect(await session.run('status')).not.toContain('CA keys');
    expect(await session.run(PURGE)).toContain('Nothing to do');
    session.revert();
    await session.run('apply');
    expect(session.state.machines.n3.server).toBe('runs');
  },
);

test.each([
  ['the answer is only yes', 'purge-keys n3 --yes', (state) => state, "not the cluster's name"],
  ['another cluster is named', 'purge-keys n3 --confirm other', (state) => state, 'is in the cluster k3s_cluster'],
  ['the host is a server', 'purge-keys n4 --confirm k3s_cluster', (state) => state, 'is declared as a server'],
  ['a server is down', PURGE, (state) => powerOff(state, 'n2'), 'not healthy (unreachable on n2)'],
  ['the host is unreachable', PURGE, (state) => powerOff(state, 'n3'), 'unreachable on n3'],
  ['its agent is stopped', PURGE, (state) => withMachine(state, 'n3', { agent: 'off' }), 'not healthy'],
])('a purge is refused if %s', async (_, command, change, message) => {
  const session = await afterMove();
  session.state = change(session.state);
  expect(flat(await session.run(command, { exitCode: 1 }))).toContain(message);
  expect(hasKeys(session)).toBe(true);
});

test('a purge is refused until the demotion is applied', async () => {
  const session = await beforeMove();
  expect(flat(await session.run(PURGE, { exitCode: 1 }))).toContain(
    'n3 is still a server. To finish its demotion first, run: fleet-role apply',
  );
  await session.run('apply');
  expect(await session.run(PURGE)).toContain('Deleted');
});

test('nothing is deleted if a server fails at the prompt, and status then advises keeping the files', async () => {
  const session = await afterMove();
  const answer = (simulation) => {
    simulation.state = powerOff(simulation.state, 'n2');
    return 'k3s_cluster';
  };
  expect(await session.run('purge-keys n3', { exitCode: 1, answer })).toContain('Nothing was deleted');
  expect(hasKeys(session)).toBe(true);
  const status = flat(await session.run('status', { exitCode: 1 }));
  expect(status).toContain('Keep them until the cluster is healthy');
  expect(status).not.toContain('purge-keys');
});

test('a failed purge prints the command that finishes it', async () => {
  const session = await afterMove();
  const screen = await session.run(PURGE, { exitCode: 1, failing: 'purge-keys' });
  expect(screen).toMatch(/injected failure.*fleet-role purge-keys n3$/s);
  expect(await session.run(PURGE)).toContain('Deleted');
});

test('a purge is never part of a merge', () => {
  const settings = readSettings((name) => ({ mode: 'purge-keys', host: 'n3', confirm: 'k3s_cluster' })[name] ?? '');
  expect(() => readEvent({ GITHUB_EVENT_NAME: 'push' }, {}, settings)).toThrow(
    'Cannot run purge-keys on the push event',
  );
});
