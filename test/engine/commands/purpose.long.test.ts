import { expect, onTestFinished, test } from 'vitest';
import { Session } from '../../docs/session.js';
import { beforeAdoption, hangEngine } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { fleetOf } from '../../model/run.js';
import { adopted, flat, INVENTORY, MOVE } from './five-hosts.js';

// What the CLI says that a run is for, and what it costs.

async function committedMove(): Promise<Session> {
  const session = await adopted(false);
  session.edit(MOVE);
  session.commit();
  return session;
}

async function dryRunJson(session: Session, options = '') {
  const screen = await session.run(`apply --dry-run --json ${options}`.trim());
  return JSON.parse(screen.slice(screen.indexOf('{'), screen.lastIndexOf('}') + 1)).clusters[0];
}

async function applyUntil(session: Session, last: string): Promise<string> {
  const screen = await session.run('apply', {
    exitCode: 1,
    beforeStep(state, { action, host }) {
      if (`${action} ${host}` === last) process.emit('SIGINT', 'SIGINT');
      return state;
    },
  });
  return flat(screen);
}

test.each(['confirm-removed n3', 'set-datastore-aside n3'])(
  'a move that is resumed after %s says what is left',
  async (last) => {
    const session = await committedMove();
    expect(await applyUntil(session, last)).not.toMatch(/Refused|To retry/);
    const plan = flat(await session.run('apply --dry-run'));
    expect(plan).toContain('Finish demoting n3 to agent. k3s is already stopped on n3');
    expect(plan).toContain('The CA keys stay on n3');
    expect(plan).not.toMatch(/may be interrupted|n4/);
    expect(await dryRunJson(session)).toMatchObject({
      purpose: [{ kind: 'demote', hosts: ['n3'], resumed: true }],
      impact: { drained: [], restarted: [], started: ['n3'], interrupted: [], lowestTolerance: 1 },
    });
    expect(flat(await session.run('apply --yes'))).toMatch(
      /CA keys stay on n3.*Applied: Finish demoting n3 to agent\.$/,
    );
  },
);

test('the rejoin of a server that does not run threatens no jobs', async () => {
  const session = await adopted(false);
  session.state = withMachine(session.state, 'n2', { data: null, server: 'held' });
  expect(flat(await session.run('rejoin n2 --dry-run'))).toContain('no jobs are interrupted');
});

test.each(['none', 'evict'])('a move with --drain %s may interrupt the jobs of both nodes', async (drain) => {
  const { impact } = await dryRunJson(await committedMove(), `--drain ${drain}`);
  expect(impact.interrupted).toEqual(['n4', 'n3']);
});

test('a move with a rollout counts every node that restarts', async () => {
  const session = await committedMove();
  for (const name of ['n1', 'n2']) session.state = withMachine(session.state, name, { guarded: false });
  const [prompt, result] = flat(await session.run('apply --rollout all')).split('Type yes');
  const headline = 'Promote n4 to server and demote n3 to agent. Roll out the pending settings on n1 and n2.';
  expect(prompt).toContain(`${headline} 4 nodes are drained and restarted`);
  expect(prompt).toContain('any server failure');
  expect(result).toContain(`Applied: ${headline}`);
});

test('an adoption with a rollout gives the fault tolerance, and names the agents too', async () => {
  const roles = { servers: ['n1', 'n2', 'n3'], agents: ['n4', 'n5'] };
  const session = await Session.start(INVENTORY, beforeAdoption(fleetOf(['SS', 'SS', 'SS', 'AA', 'AA']), roles));
  onTestFinished(() => session.close());
  const [prompt] = flat(await session.run('apply --rollout all')).split('Type yes');
  expect(prompt).toContain('with its current roles. Roll out the pending settings on n1, n2, n3, n4 and n5. 5 nodes');
  expect(prompt).toContain('any server failure');
  expect(prompt).toContain('steps on n1, n2, n3, n4 and n5');
});

test('a restart gives the fault tolerance only for a server', async () => {
  const session = await adopted();
  expect(flat(await session.run('restart n2 --dry-run'))).toContain('any server failure');
  expect(flat(await session.run('restart n4 --dry-run'))).not.toContain('server failure');
});

test('a failed apply still names the host that it refused', async () => {
  const session = await committedMove();
  session.state = withMachine(hangEngine(session.state, 'n5'), 'n4', { crashes: 'server' });
  expect(flat(await session.run('apply --yes', { exitCode: 1 }))).toMatch(
    /✖.*Refused .*n5.*The promotion failed on n4/,
  );
});

test('a run that is cancelled at the end of its rollback gives the failure', async () => {
  const session = await committedMove();
  session.state = withMachine(session.state, 'n4', { crashes: 'server' });
  expect(await applyUntil(session, 'uncordon n4')).toMatch(/Cancelled after \d+ steps\. .* n4.*To retry/);
});

test('a plan of a clean tree says that it compared no hosts', async () => {
  const screen = flat(await (await committedMove()).run('plan'));
  expect(screen).toMatch(/No hosts were compared.*declares 3 servers.*fleet-role apply --dry-run/);
  expect(screen).not.toContain('Nothing to do');
});

test("a new agent changes no node's join URL", async () => {
  const session = await adopted();
  session.edit('         n5:\n+        n6:\n');
  expect(await session.run('plan')).not.toContain('Join URLs');
});
