import { describe, expect, test } from 'vitest';
import { countObservations } from './count-observations.js';
import { crashLoop, onSqlite, powerOff, reconnect } from './events.js';
import { machineOf, votersOf, withMachine } from './fleet.js';
import { withLost, withRoles } from './history.js';
import { MaintainedFleet, playbook } from './maintenance.js';
import { followAdvice } from './operator.js';
import { worldOf } from './sequences.js';
import { ahead, courseOf, FIX, failsAt, MINOR, NEXT, OLD, PATCH, textOf, upgradingWorld } from './upgrading-world.js';

// Releases that meet faults, reverts and role changes. The oracles of the random sequences judge every run, too.

describe.each([
  ['Compose', false],
  ['systemd', true],
])('under %s', (_, systemd) => {
  const fleet = (roles?: string, options?: object) => upgradingWorld(systemd, roles, options);

  test.each(['apply', 'upgrade'])(
    'after an agent slept in its turn, %s begins the next release anew',
    async (command) => {
      const cluster = fleet();
      await cluster.merge(
        PATCH,
        ahead('await-ready', 'n4', (state) => powerOff(state, 'n4')),
      );
      await cluster.declare(MINOR);
      expect((await cluster[command]()).plan.steps).toEqual([]);
      cluster.happen(reconnect, 'n4');
      expect(courseOf(await cluster[command]())).toBe('snapshot n2 n3 n1 n4 n5');
    },
  );

  test('a rollback does not overlap a restart that has lost its connection', async () => {
    const { merge, breakRelease, running } = fleet();
    breakRelease(PATCH);
    const deadlines: number[] = [];
    await merge(PATCH, {
      inject: (step) =>
        step.action === 'restart-service' && deadlines.push(step.deadline) === 1 ? 'disconnected' : undefined,
    });
    expect(deadlines).toHaveLength(2);
    expect(deadlines[1] - deadlines[0]).toBeGreaterThanOrEqual(180_000);
    expect(new Set(running())).toEqual(new Set([OLD]));
  });

  test('a crashed server goes first after a new snapshot, but not two releases ahead of its peers', async () => {
    const { merge, declare, upgrade } = fleet();
    await merge(
      MINOR,
      ahead('settle', 'n2', (state) => crashLoop(state, 'n2', 'server')),
    );
    await declare(NEXT);
    const refused = await upgrade();
    expect([courseOf(refused), textOf(refused)]).toEqual(['', expect.stringContaining('skips a minor release')]);
    await declare(FIX);
    expect(courseOf(await upgrade())).toBe('snapshot n2');
  });

  test('a crashed agent gets no minor release before the servers', async () => {
    const { world, strand, declare, upgrade, breakRelease, running } = fleet();
    breakRelease(PATCH, true);
    await strand(PATCH);
    await declare(MINOR);
    expect((await upgrade()).plan.refusals).toMatchObject([{ code: 'servers-first' }]);
    await followAdvice(world);
    expect(running()).toEqual([MINOR, MINOR, MINOR, OLD, MINOR]);
  });

  test.each([MINOR, NEXT])('an outdated agent replaces a dead server while %s is declared', async (version) => {
    const { world, merge, apply, happen, running } = fleet();
    happen(powerOff, 'n4', 'n5');
    await merge(MINOR);
    happen(powerOff, 'n3');
    happen(reconnect, 'n4');
    await world.commit(withLost(withRoles(world.inventory, { n3: 'agent', n4: 'server' }), 'n3'));
    const [refusal] = (await merge(version)).plan.refusals;
    expect(refusal.message).toMatch(/version-skew.*"fleet-role upgrade n4"/);
    const catchUp = await world.run(refusal.remedy.actions[0]);
    expect([catchUp.succeeded, courseOf(catchUp), running()[3]]).toEqual([true, 'n4', MINOR]);
    expect((await apply()).succeeded).toBe(true);
    expect([votersOf(world.state, 0).map(({ host }) => host), running()[3]]).toEqual([['n1', 'n2', 'n4'], version]);
  });

  test.each([{ host: 'n4' }, null])(
    'an interrupted catch-up is finished without a second restart: %o',
    async (fields) => {
      const { world, merge, apply, upgrade, happen } = fleet();
      happen(powerOff, 'n4');
      await merge(MINOR);
      happen(reconnect, 'n4');
      await upgrade({ host: 'n4' }, failsAt('await-ready', 'n4'));
      const run = await (fields ? upgrade(fields) : apply());
      expect([run.succeeded, courseOf(run), world.state.nodes.n4.cordoned]).toEqual([true, '', false]);
    },
  );

  test.each([MINOR, OLD])(
    'only the agents go back from a release that fails on one, with %s declared',
    async (version) => {
      const { world, merge, strand, breakRelease, running } = fleet();
      breakRelease(MINOR, true);
      await strand(MINOR);
      const text = textOf(await merge(version));
      expect(text).toContain(`declare ${OLD} again for n4 and n5 only`);
      expect(text).not.toMatch(/by.snapshot/);
      await followAdvice(world);
      expect(running()).toEqual([MINOR, MINOR, MINOR, OLD, OLD]);
    },
  );

  test('a SQLite server is sent to its backup, but only if the record has one', async () => {
    const saved = await fleet('SA', { sqlite: true }).merge(MINOR, failsAt('await-workloads', 'n1'));
    expect(textOf(saved)).toMatch(/by the SQLite backup n1:\/backups.*#restore-a-sqlite-backup/);
    expect(textOf(saved)).not.toContain('snapshot');

    const { world, merge } = fleet('SA', { sqlite: true });
    const verifyLock = (log) => ({ ok: !log.includes('restart-service n1'), reason: 'the lock is lost' });
    await merge(MINOR, { verifyLock });
    const { message } = (await world.status()).problems.find(({ code }) => code === 'maintenance-pending');
    expect(message).toContain('the cluster has none on record');
  });

  test.each([true, false])('an only server that crashes gets its old release back (SQLite: %s)', async (sqlite) => {
    const { world, merge, breakRelease, running } = fleet('SA', { sqlite });
    breakRelease(MINOR);
    expect(textOf(await merge(MINOR))).toContain(
      `no longer starts, go back to ${OLD} by the ${sqlite ? 'SQLite backup' : 'snapshot'} n1:/`,
    );
    await followAdvice(world);
    expect([running(), world.state.former]).toEqual([[OLD, OLD], undefined]);
  });

  test('a SQLite server starts again if it cannot be prepared for etcd after its backup', async () => {
    const { world, apply } = fleet('SAA', { sqlite: true });
    await world.commit(withRoles(world.inventory, { n2: 'server', n3: 'server' }));
    expect((await apply(failsAt('prepare-service', 'n1'))).succeeded).toBe(false);
    expect(world.state.machines.n1).toMatchObject({ server: 'runs', data: { sqlite: true } });
    expect((await apply()).succeeded).toBe(true);
  });

  test('the replacement of a server that died in its turn needs a new snapshot, and is no failure of agents', async () => {
    const { world, merge, apply, upgrade } = fleet();
    await merge(
      MINOR,
      ahead('await-ready', 'n2', (state) => powerOff(state, 'n2')),
    );
    await world.commit(withLost(withRoles(world.inventory, { n2: 'agent', n4: 'server' }), 'n2'));
    const text = textOf(await apply());
    expect(text).toContain(`declare ${OLD} again, and run`);
    expect(text).not.toContain('n2:/snapshots');
    expect(courseOf(await upgrade())).toBe('snapshot n3 n1 n4 n5');
  });

  test('after abandon, a crashed agent gets the release that fixes it', async () => {
    const { world, strand, declare, upgrade, breakRelease, running } = fleet();
    breakRelease(MINOR, true);
    await strand(MINOR);
    await upgrade({ abandon: true });
    await declare(FIX);
    await followAdvice(world);
    expect(new Set(running())).toEqual(new Set([FIX]));
  });

  test('after abandon, a crashed server goes back although a role change is pending', async () => {
    const { world, strand, upgrade, apply, breakRelease } = fleet();
    breakRelease(PATCH);
    await strand(PATCH);
    await upgrade({ abandon: true });
    await world.commit({ ...withRoles(world.inventory, { n3: 'agent', n4: 'server' }), version: OLD });
    expect([(await upgrade({ host: 'n2' })).succeeded, (await apply()).succeeded]).toEqual([true, true]);
  });

  test('a server that is ahead of the others is not demoted', async () => {
    const { world, merge, apply } = fleet();
    await merge(MINOR, failsAt('drain', 'n3'));
    await world.commit(withRoles(world.inventory, { n2: 'agent', n4: 'server' }));
    const { plan } = await apply();
    expect(plan.refusals.map(({ message }) => message)).toEqual([expect.stringContaining('Revert the role change')]);
  });

  test('a revert upgrades the nodes that are behind it, and leaves those that are ahead', async () => {
    const { world, merge, running } = fleet();
    await world.commit({ ...world.inventory, versions: { n5: OLD } });
    await merge(FIX);
    await world.commit({ ...world.inventory, versions: {} });
    expect((await merge(MINOR)).succeeded).toBe(true);
    expect(running()).toEqual([FIX, FIX, FIX, FIX, MINOR]);
  });

  test('an apply that had to wait for the API still upgrades', async () => {
    const { world, merge, running } = fleet();
    world.slow = { machine: 'n1', lasts: 1 };
    await merge(PATCH);
    expect(new Set(running())).toEqual(new Set([PATCH]));
  });

  test('an upgrade stops if an agent that it finished long ago crashes', async () => {
    const run = await fleet('SAAAAA').merge(
      PATCH,
      ahead('drain', 'n5', (state) => crashLoop(state, 'n2', 'agent')),
    );
    expect([courseOf(run), textOf(run)]).toEqual(['snapshot n1 n2 n3 n4', expect.stringContaining('exiting on n2')]);
  });

  test('an agent that has fallen asleep since the start is not drained', async () => {
    const sleep = ahead('drain', 'n2', (state) => ['n4', 'n5'].reduce(powerOff, state));
    const run = await fleet('SAAAAA').merge(PATCH, sleep);
    expect([run.succeeded, courseOf(run)]).toEqual([true, 'snapshot n1 n2 n3 n6']);
  });
});

test("SQLite is backed up before the operator's command upgrades it", async () => {
  const fleet = new MaintainedFleet(['SS']);
  fleet.state = onSqlite(fleet.state, 'n1');
  const { result, log, notes } = await fleet.run('upgrade', {
    command: playbook,
    intent: { ignorePreflight: ['api-outage'] },
  });
  expect([result, notes]).toMatchObject(['applied', [{ code: 'snapshot-saved' }]]);
  expect(log.join()).toContain('restart-service n1,await-ready n1,run-command n1,await-ready n1');
});

test.each([0, 120])('each further agent costs the same number of observations, at %i s per step', async (seconds) => {
  const [five, six, seven] = await Promise.all([5, 6, 7].map((hosts) => countObservations('upgrade', hosts, seconds)));
  expect(seven - six).toBe(six - five);
});

describe('a promotion beside servers with another minor release of etcd', () => {
  const [ETCD_35, ETCD_36] = ['v1.33.7+k3s3', 'v1.33.13+k3s1'];

  async function promote(servers: string, agent: string) {
    const world = worldOf('SSSA', { version: servers });
    world.state = withMachine(world.state, 'n4', { k3s: { installed: agent, running: agent, starts: 1 } });
    await world.commit(withRoles(world.inventory, { n3: 'agent', n4: 'server' }));
    const { preflight } = (await world.run({ kind: 'apply' })).plan;
    return { world, blocking: preflight.results.filter(({ effect }) => effect === 'blocks') };
  }

  test.for([
    [ETCD_35, ETCD_36],
    [ETCD_36, ETCD_35],
  ])('is refused if the servers run %s and the agent %s', async ([servers, agent]) => {
    const { world, blocking } = await promote(servers, agent);
    expect(blocking).toMatchObject([{ code: 'version-skew', evidence: expect.stringContaining('of etcd') }]);
    expect(machineOf(world.state, 'n4').agent).toBe('runs');
  });

  test('succeeds once the agent has caught up as advised', async () => {
    const { world, blocking } = await promote(ETCD_36, ETCD_35);
    await world.run(blocking[0].actions[0]);
    expect((await world.run({ kind: 'apply' })).succeeded).toBe(true);
  });

  test('is only warned of if the patches have the same etcd', async () => {
    expect((await promote(ETCD_36, 'v1.33.11+k3s1')).blocking).toEqual([]);
  });
});
