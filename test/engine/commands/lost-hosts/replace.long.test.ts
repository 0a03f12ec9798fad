import { describe, expect, onTestFinished, test } from 'vitest';
import { Session } from '../../../docs/session.js';
import { VERSION } from '../../../model/clients.js';
import { die, powerOff, reconnect } from '../../../model/events.js';
import { quiesce, votersOf, withMachine } from '../../../model/fleet.js';
import { withLost, withRoles } from '../../../model/history.js';
import { withVersions } from '../../../model/maintenance.js';
import { fleetOf, observeFleet } from '../../../model/run.js';
import { worldOf } from '../../../model/sequences.js';
import { adopted, flat, INVENTORY, MOVE } from '../five-hosts.js';

const voters = ({ state }: Session) => votersOf(state, 0).map(({ host }) => host);

function declareLost(session: Session, names: string): void {
  session.edit(
    `-  vars: { fleet_role_enabled: true }\n+  vars: { fleet_role_enabled: true, fleet_role_lost_hosts: [${names}] }\n`,
  );
}

/** n4 replaces n3 in a commit that declares `lost` lost, and the hosts in `off` are powered off. */
async function merged({ systemd = true, off = ['n3'], lost = 'n3' } = {}): Promise<Session> {
  const session = await adopted(systemd);
  session.state = quiesce(off.reduce(powerOff, withVersions(session.state, VERSION)));
  session.edit(MOVE);
  declareLost(session, lost);
  session.commit();
  return session;
}

const stepsIn = (screen: string) =>
  JSON.parse(screen.slice(screen.indexOf('{'))).clusters[0].steps.map(({ action, host }) => `${action} ${host}`);

/** The machine runs, and only its SSH login fails. */
const withoutSsh = (name: string) => ({
  distort: (observed) => ({
    ...observed,
    hosts: new Map([...observed.hosts, [name, { kind: 'unreachable', message: 'No route.' }]]),
  }),
});

describe.each([true, false])('with systemd: %s', (systemd) => {
  test('the merge replaces a lost server, which blocks nothing and becomes an agent when it returns', async () => {
    const session = await merged({ systemd });
    const plan = await session.run('plan --base-ref HEAD~');
    expect(flat(plan)).toContain('3 → 2 → 3');
    const out = await session.run('apply');
    expect(flat(out)).toContain('n3 stays set up as a server');
    expect.soft(flat(out)).toMatch(/Applied: [^.]*the lost server n3 from etcd/);
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);

    for (const command of ['apply', 'restart n5', 'restart']) await session.run(command);

    session.state = quiesce(reconnect(session.state, 'n3'));
    expect.soft(flat(await session.run('drift', { exitCode: 1 }))).toContain('run "fleet-role apply"');
    expect
      .soft(flat(await session.run('status', { exitCode: 1 })))
      .toMatch(/n3 (is still set up|is declared).*fleet-role apply/);
    expect(await session.run('apply')).toContain('Applied: Finish demoting n3 to agent.');
    expect(session.state.machines.n3).toMatchObject({ agent: 'runs', data: null });
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
    expect(await session.run('apply')).not.toContain('n3');
  });

  test('an agent that was removed while it slept is restarted when it is declared again', async () => {
    const session = await adopted(systemd);
    session.state = quiesce(withMachine(session.state, 'n5', { at: 'cut' }));
    session.edit('         n4:\n-        n5:\n');
    session.commit();
    await session.run('apply');
    session.state = withMachine(session.state, 'n5', { at: 'up' });
    session.revert();
    expect(flat(await session.run('status', { exitCode: 1 }))).toContain('The Node of n5 was deleted');
    await session.run('apply');
    expect(session.state.nodes).toHaveProperty('n5');
  });
});

test('the offline plan has the steps of the observed one', async () => {
  const session = await merged();
  const offline = stepsIn(await session.run('plan --base-ref HEAD~ --json'));
  expect(offline).toContain('remove-member n3');
  expect(offline).toEqual(stepsIn(await session.run('apply --dry-run --json')));
});

test('a host that is back gets an ordinary move', async () => {
  const session = await merged({ off: [] });
  expect(flat(await session.run('apply'))).toMatch(/3 → 4 → 3.*n3 is declared lost, but is back/);
  expect(session.state.machines.n3?.agent).toBe('runs');
});

test('a member that etcd still hears is kept', async () => {
  const session = await merged({ off: [] });
  const screen = await session.run('apply', { exitCode: 1, ...withoutSsh('n3') });
  expect(flat(screen)).toContain('its etcd member still talks to the others');
  expect(voters(session)).toEqual(['n1', 'n2', 'n3']);

  session.state = quiesce(powerOff(session.state, 'n3'));
  await session.run('apply');
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
});

test.each([
  ['another host is declared lost', { lost: 'n5' }],
  ['its replacement is off too', { off: ['n3', 'n4'] }],
])('a silent member is kept if %s', async (_, options) => {
  const session = await merged(options);
  await session.run('apply', { exitCode: 1 });
  expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
});

test('a name counts only in the edit that adds it', async () => {
  const session = await merged({ off: [] });
  const before = session.state;
  await session.run('apply');
  // Someone makes n3 a server again by hand, and it dies.
  session.state = quiesce(powerOff(before, 'n3'));
  await session.run('apply', { exitCode: 1 });
  expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
});

test('a later commit can declare the loss after the move was refused', async () => {
  const session = await adopted();
  session.state = quiesce(powerOff(session.state, 'n3'));
  session.edit(MOVE);
  session.commit();
  await session.run('apply', { exitCode: 1 });
  declareLost(session, 'n3');
  expect(flat(await session.run('plan'))).toContain('If it is still an etcd member');
  session.commit();
  await session.run('apply');
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
});

test('a loss that the fleet branch has withdrawn removes no member', async () => {
  const session = await merged();
  session.revert();
  // The apply of the revert is refused, because n3 is away, and so records nothing.
  await session.run('apply', { exitCode: 1 });
  session.switchTo('HEAD~');
  expect(flat(await session.run('apply --yes', { exitCode: 1 }))).toMatch(/has withdrawn that.*git switch main/);
  expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
});

test('a loss that is withdrawn during the drain removes no member', async () => {
  const session = await merged();
  const beforeStep = (state, { action }) => {
    if (action === 'drain') session.revert();
    return state;
  };
  expect(flat(await session.run('apply --yes', { exitCode: 1, beforeStep }))).toContain('has withdrawn that');
  expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
  expect(session.state.nodes.n4.cordoned).toBe(false);
});

test('a newer commit that cannot be read may have withdrawn the loss', async () => {
  const session = await merged();
  session.edit('-        n5:\n+        n5: [\n');
  session.commit();
  session.switchTo('HEAD~');
  expect(flat(await session.run('apply --yes', { exitCode: 1 }))).toContain('could not be checked for a revert');
  expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
});

test('a newer commit that keeps the declaration does not withdraw it', async () => {
  const session = await merged();
  session.edit('         n5:\n+# A comment\n');
  session.commit();
  session.switchTo('HEAD~');
  await session.run('apply --yes');
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
});

describe('an old name in the list', () => {
  async function returned(): Promise<Session> {
    const session = await merged();
    await session.run('apply');
    expect(await session.run('status')).not.toContain('[lost-host]');
    session.state = quiesce(reconnect(session.state, 'n3'));
    await session.run('apply');
    return session;
  }
  const MOVE_BACK = '-        n4:\n+        n3:\n     agent:\n       hosts:\n-        n3:\n+        n4:\n';

  test('is mentioned once its host is back, or has been deleted', async () => {
    const session = await returned();
    expect(flat(await session.run('status'))).toContain(
      'n3 is back in service. Remove n3 from fleet_role_lost_hosts (inventory.yml:2).',
    );
    session.edit('-        n3:\n');
    session.commit();
    await session.run('apply');
    expect(flat(await session.run('status'))).toMatch(/n3 is no longer in k3s_cluster.*remove n3 from/);
  });

  test.each([false, true])('blocks no promotion and no later loss (after a plain move: %s)', async (isMoved) => {
    const session = await returned();
    session.edit(MOVE_BACK);
    await session.run('plan');
    session.commit();
    await session.run('apply');
    session.state = quiesce(powerOff(session.state, 'n3'));
    if (isMoved) {
      await session.run('move n3 n4');
      session.commit();
    }
    expect(flat(await session.run('apply', { exitCode: 1 }))).toContain('fleet-role move n3 n4 --lost');
    expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
    await session.run('move n3 n4 --lost');
    session.commit();
    expect(await session.run('move n3 n4 --lost')).toContain('Nothing to edit');
    await session.run('apply');
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
  });
});

test('the offline plan needs no connection setting of the lost server', async () => {
  const session = await adopted();
  session.edit("-        n3:\n+        n3: { ansible_user: \"{{ lookup('pipe', 'whoami') }}\" }\n");
  session.commit();
  expect(flat(await session.run('move n3 n4 --lost'))).toContain('3 → 2 → 3');
  expect(flat(await session.run('plan'))).not.toContain('force-unreachable');
});

test.each([
  ['a listed host', 'n5'],
  ['a new host', 'n6'],
])('a deleted server whose address %s has taken is not contacted', async (_, taker) => {
  const inventory = INVENTORY.replace(/n(\d):/g, 'n$1: { ansible_host: n$1 }');
  const session = await Session.start(inventory, fleetOf(['SS', 'SS', 'SS', 'AA', 'AA', '--'], { systemd: true }));
  onTestFinished(() => session.close());
  await session.run('apply');
  session.state = quiesce(die(session.state, 'n3', { takenBy: taker }));
  session.edit(
    '-        n3: { ansible_host: n3 }\n+        n4: { ansible_host: n4 }\n     agent:\n       hosts:\n-        n4: { ansible_host: n4 }\n',
  );
  session.edit(
    `${taker === 'n5' ? '-' : ' '}        n5: { ansible_host: n5 }\n+        ${taker}: { ansible_host: n3 }\n`,
  );
  declareLost(session, 'n3');
  const plan = flat(await session.run('plan'));
  expect(plan).toContain('3 → 2 → 3');
  expect(plan).not.toContain('renamed');
  session.commit();
  expect(flat(await session.run('apply'))).toContain('No later run will fence it');
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
  expect(Object.keys(session.state.nodes)).not.toContain('n3');
  expect(await session.run('apply')).not.toContain('n3');
});

test('a Node that is listed again after its deletion is not deleted again and again', async () => {
  const session = await adopted();
  session.state = quiesce(powerOff(session.state, 'n5'));
  const { nodes } = observeFleet(session.state).servers.get('n1');
  const distort = (observed) => ({
    ...observed,
    servers: new Map([...observed.servers].map(([name, server]) => [name, { ...server, nodes }])),
  });
  session.edit('-        n5:\n');
  session.commit();
  const screen = await session.run('apply', { distort, exitCode: 1 });
  expect(screen.match(/✔ Removed n5/g)).toHaveLength(1);
  expect(flat(screen)).toContain('The Node of n5 is listed again');
});

test('a lost server can be deleted from the inventory, at once or later', async () => {
  for (const isAtOnce of [true, false]) {
    const session = await merged();
    if (!isAtOnce) await session.run('apply');
    session.edit('-        n3:\n         n5:\n');
    session.commit();
    await session.run('apply');
    expect(Object.keys(session.state.nodes).sort()).toEqual(['n1', 'n2', 'n4', 'n5']);
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
  }
});

test.each([
  ['n2', 1, /inventory.yml:2.*n2 is in fleet_role_lost_hosts, but would be a server/],
  ['n33', 0, /names "n33", which is not a host/],
  ['{ a: b }', 1, /a list of strings/],
])('a plan objects to the lost host %s', async (name, exitCode, message) => {
  const session = await adopted();
  declareLost(session, name);
  expect(flat(await session.run('plan', { exitCode }))).toMatch(message);
});

test('a plan that loses a majority says that a recovery comes first', async () => {
  const session = await adopted();
  session.edit(
    '-        n2:\n-        n3:\n+        n4:\n+        n5:\n     agent:\n       hosts:\n-        n4:\n-        n5:\n+        n2:\n+        n3:\n',
  );
  declareLost(session, 'n2, n3');
  expect(flat(await session.run('plan'))).toMatch(/1 → 2 → 3.*assumes that you have recovered/);
});

test('a plan that loses every server is rejected', async () => {
  const session = await adopted();
  session.edit('-        n1:\n-        n2:\n-        n3:\n+        n4:\n     agent:\n       hosts:\n-        n4:\n');
  declareLost(session, 'n1, n2, n3');
  expect(flat(await session.run('plan', { exitCode: 1 }))).toContain('Every server of k3s_cluster is declared lost');
});

test('a reviewed plan must have shown the loss', async () => {
  const world = worldOf('SSSAA');
  world.state = quiesce(powerOff(world.state, 'n3'));
  await world.commit(withLost(withRoles(world.inventory, { n3: 'agent', n4: 'server' }), 'n3'));
  const apply = (shown: readonly string[]) =>
    world.run({ kind: 'apply', review: { includes: (_cluster, _host, change) => shown.includes(change), reason: '' } });
  expect((await apply(['server', 'agent'])).plan.refusals).toMatchObject([{ code: 'plan-differs', hosts: ['n3'] }]);
  expect((await apply(['server', 'agent', 'lost'])).succeeded).toBe(true);
});

test.each([
  ['does not wait for a dead server that the edit demotes', 'n1', undefined],
  ['waits for a dead server that stays', 'n2', true],
])('an apply %s', async (_, dead, retryable) => {
  const world = worldOf('SSSA', { systemd: true });
  world.state = quiesce(powerOff(world.state, dead));
  await world.commit(withRoles(world.inventory, { n1: 'agent', n4: 'server' }));
  const { refusals } = (await world.run({ kind: 'apply' })).plan;
  expect(refusals.map(({ code }) => code)).toContain('unhealthy-voter');
  expect(refusals.find((each) => each.retryable)?.retryable).toBe(retryable);
});

test('a returned server that has never been an agent is not shown as uninstalled', async () => {
  const session = await merged();
  await session.run('apply');
  session.state = withMachine(quiesce(reconnect(session.state, 'n3')), 'n3', { agent: 'absent' });
  expect(flat(await session.run('status', { exitCode: 1 }))).toMatch(/n3 agent (held|stopped)/);
});
