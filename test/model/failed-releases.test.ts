import { describe, expect, test } from 'vitest';
import { describePurpose } from '#core/report/summary/purpose.js';
import { crashLoop, playbook as install, loseDatastore, powerOff, reconnect } from './events.js';
import { hasKubelet, machineOf, withMachine } from './fleet.js';
import { withLost, withRoles } from './history.js';
import { MaintainedFleet, NEW, playbook } from './maintenance.js';
import { followAdvice } from './operator.js';
import { worldOf } from './sequences.js';
import { killedInRollback } from './support.js';
import { ahead, courseOf, FIX, failsAt, MINOR, OLD, PATCH, textOf, upgradingWorld } from './upgrading-world.js';
import type { World } from './world.js';

// A release on which k3s does not come up: the rollback in the same run, the merge that repairs a node which is still
// down, and the way back that outlasts several attempts.

const [LATER_PATCH, LATER_FIX] = ['v1.34.9+k3s1', 'v1.35.6+k3s1'];
const LAYOUTS = [
  { name: 'three servers', roles: 'SSSAA', options: {}, first: 'n2' },
  { name: 'an only server with etcd', roles: 'SA', options: {}, first: 'n1' },
  { name: 'an only server with SQLite', roles: 'SA', options: { sqlite: true }, first: 'n1' },
];

const listOutOfService = ({ state }: World) =>
  Object.keys(state.nodes).filter((name) => !hasKubelet(state, name) || state.nodes[name].cordoned);
const backupIn = (text: string) => /n\d:\/\w+\/\d+/.exec(text)?.[0];

describe.each([
  ['Compose', false],
  ['systemd', true],
])('under %s', (_, systemd) => {
  const fleet = (roles?: string, options?: object) => upgradingWorld(systemd, roles, options);

  describe.each(LAYOUTS)('with $name', ({ roles, options, first }) => {
    test('a crashing patch is rolled back, no merge retries it, and its revert succeeds', async () => {
      const { world, merge, apply, breakRelease, running } = fleet(roles, options);
      breakRelease(PATCH);
      const { succeeded, plan } = await merge(PATCH);
      expect([succeeded, listOutOfService(world), new Set(running())]).toEqual([false, [], new Set([OLD])]);
      expect(plan.failedUpgrade).toEqual({
        kind: 'upgrade',
        host: first,
        release: PATCH,
        restored: OLD,
        choices: ['To retry, fix that and run "fleet-role upgrade".', 'To give this release up, revert its commit.'],
      });
      const later = await apply();
      expect([later.succeeded, courseOf(later)]).toEqual([false, '']);
      const revert = await merge(OLD);
      expect([revert.succeeded, courseOf(revert), textOf(revert)]).toEqual([true, '', '']);
    });

    test('the advised retry installs the release once its fault is fixed', async () => {
      const { merge, upgrade, breakRelease, running } = fleet(roles, options);
      breakRelease(PATCH);
      await merge(PATCH);
      breakRelease('none');
      expect([(await upgrade()).succeeded, new Set(running())]).toEqual([true, new Set([PATCH])]);
    });

    test.each([OLD, LATER_PATCH])('a merge of %s is enough, wherever the rollback is killed', async (version) => {
      for (let step = 0; step < 6; step++) {
        const { world, declare, strand, breakRelease, running } = fleet(roles, options);
        breakRelease(PATCH);
        await strand(PATCH, step);
        await declare(version);
        const { succeeded } = await world.run({ kind: 'apply' }, { isPush: true });
        const end = [succeeded, listOutOfService(world), new Set(running()), world.isInMaintenance];
        expect(end, world.story.join('\n')).toEqual([true, [], new Set([version]), false]);
      }
    });

    test('a crashing minor release is not rolled back', async () => {
      const { world, merge, breakRelease } = fleet(roles, options);
      breakRelease(MINOR);
      expect((await merge(MINOR)).plan.failedUpgrade).toMatchObject({ host: first, restored: null });
      expect(machineOf(world.state, first).k3s.installed).toBe(MINOR);
    });
  });

  test.each([true, false])('a revert does not take an only server back from a minor release', async (sqlite) => {
    const { merge, breakRelease } = fleet('SA', { sqlite });
    breakRelease(MINOR);
    await merge(MINOR);
    const revert = await merge(OLD);
    expect([courseOf(revert), textOf(revert)]).toEqual(['', expect.stringMatching(/by hand.*restore the/)]);
  });

  test.each([true, false])('outside a merge, an only server gets a later patch from an upgrade', async (sqlite) => {
    const { world, merge, upgrade, breakRelease, running } = fleet('SA', { sqlite });
    breakRelease(MINOR);
    await merge(MINOR);
    world.pause();
    const refused = await merge(FIX);
    expect([courseOf(refused), textOf(refused)]).toEqual(['', expect.stringContaining('"fleet-role upgrade"')]);
    expect([(await upgrade()).succeeded, running(), listOutOfService(world)]).toEqual([true, [FIX, FIX], []]);
  });

  test('an upgrade does the same if no upgrade is on record', async () => {
    const { world, declare, upgrade, breakRelease, running } = fleet('SA');
    breakRelease(OLD);
    world.state = withMachine(world.state, 'n1', { server: 'loops' });
    await declare(PATCH);
    expect([(await upgrade()).succeeded, running()]).toEqual([true, [PATCH, PATCH]]);
  });

  test('a later patch that does not start on the only server either is a failure, with a way back', async () => {
    const { world, merge, declare, breakRelease } = fleet('SA', { sqlite: true });
    breakRelease(MINOR);
    await merge(MINOR);
    breakRelease(FIX);
    await declare(FIX);
    const run = await world.run({ kind: 'apply' }, { isPush: true });
    expect(run.plan.failedUpgrade).toMatchObject({ host: 'n1', release: FIX });
    expect(textOf(run)).toMatch(/on n1 logged: .*To give this release up, declare the last one that worked/s);
  });

  test('a patch that brings another minor release of etcd is not rolled back', async () => {
    const { merge, breakRelease } = fleet('SSS', { version: 'v1.33.10+k3s1' });
    breakRelease('v1.33.11+k3s1');
    expect(courseOf(await merge('v1.33.11+k3s1'))).toBe('snapshot n2');
  });

  test('an agent goes back from a minor release, and the advised host variables make the next merge succeed', async () => {
    const { world, merge, apply, breakRelease, running } = fleet();
    breakRelease(MINOR, true);
    expect(textOf(await merge(MINOR))).toContain(`declare ${OLD} again for n4 and n5 only`);
    expect(JSON.stringify((await world.status()).problems)).toContain('as a host variable of each');
    await world.commit({ ...world.inventory, versions: { n4: OLD, n5: OLD } });
    expect([(await apply()).succeeded, listOutOfService(world)]).toEqual([true, []]);
    expect(running()).toEqual([MINOR, MINOR, MINOR, OLD, OLD]);
  });

  test('the advice to let an agent catch up says that the release has failed', async () => {
    const { world, merge, apply, breakRelease } = fleet();
    breakRelease(MINOR, true);
    await merge(MINOR);
    await world.commit(withRoles(world.inventory, { n3: 'agent', n4: 'server' }));
    const fix = `The upgrade to ${MINOR} has failed or was abandoned, so first fix any fault that it had on n4. To let n4`;
    const { refusals } = (await apply()).plan;
    expect(refusals.map(({ message }) => message)).toEqual(Array(2).fill(expect.stringContaining(fix)));
    breakRelease('none');
    await world.run({ kind: 'maintenance', mode: 'upgrade', host: 'n4' });
    await apply();
    expect(machineOf(world.state, 'n4')).toMatchObject({ server: 'runs', k3s: { running: MINOR } });
  });

  test('a revert that only deletes the record is not said to finish the upgrade', async () => {
    const { merge } = fleet();
    await merge(PATCH, failsAt('drain', 'n2'));
    const { succeeded, plan } = await merge(OLD);
    expect([succeeded, describePurpose(plan.parts.upgrade)]).toEqual([true, `Give up the upgrade to k3s ${PATCH}.`]);
  });

  test('the refusal in the outage of a server with SQLite does not speak of etcd', async () => {
    const { merge, apply, breakRelease } = fleet('SA', { sqlite: true });
    breakRelease(MINOR);
    await merge(MINOR);
    expect(textOf(await apply())).toMatch(/^No server of \S+ responds(?! with etcd)/);
  });

  test('an agent that catches up out of turn is rolled back too, and no merge retries it', async () => {
    const { world, merge, apply, upgrade, happen, breakRelease } = fleet();
    happen(powerOff, 'n4');
    await merge(PATCH);
    happen(reconnect, 'n4');
    breakRelease(PATCH, true);
    expect((await upgrade({ host: 'n4' })).plan.failedUpgrade).toMatchObject({ host: 'n4', restored: OLD });
    expect([courseOf(await apply()), listOutOfService(world)]).toEqual(['', []]);
  });

  test('if a server has the patch already, the advice takes that one back too', async () => {
    const { world, merge, running } = fleet();
    const crash = ahead('restart-service', 'n3', (state) => ({ ...state, brokenRelease: PATCH }));
    const downgrade = 'run "fleet-role upgrade --ignore-preflight upgrade-path"';
    expect(textOf(await merge(PATCH, crash))).toContain(`declare ${OLD} again, and ${downgrade}`);
    await merge(OLD);
    const { message } = (await world.status()).problems.find(({ code }) => code === 'version-differs');
    expect(message).toContain(`has failed or was abandoned. To go back, ${downgrade}`);
    await world.run({ kind: 'maintenance', mode: 'upgrade', ignorePreflight: ['upgrade-path'] });
    expect(new Set(running())).toEqual(new Set([OLD]));
  });

  test('after two failed patches, neither is advised or retried', async () => {
    const { merge, breakRelease } = fleet();
    breakRelease(PATCH);
    await merge(PATCH);
    breakRelease(LATER_PATCH);
    expect(textOf(await merge(LATER_PATCH))).toContain(`To give this release up, declare ${OLD} again.`);
    expect(courseOf(await merge(PATCH))).toBe('');
  });

  test('a server that is back on a patch which has failed elsewhere is not advised to keep it', async () => {
    const { merge, breakRelease } = fleet();
    await merge(
      PATCH,
      ahead('restart-service', 'n3', (state) => ({ ...state, brokenRelease: PATCH })),
    );
    breakRelease(LATER_PATCH);
    const { restored, choices } = (await merge(LATER_PATCH)).plan.failedUpgrade;
    expect([restored, choices[1]]).toEqual([PATCH, expect.stringMatching(/declare v1.34.7.* upgrade-path/)]);
  });

  test('a refused merge does not advise a failed patch that the first server has', async () => {
    const { merge, declare, upgrade, apply, breakRelease } = fleet();
    await declare(PATCH);
    await upgrade({ host: 'n1' });
    await apply(failsAt('drain', 'n2'));
    await upgrade({ abandon: true });
    breakRelease(LATER_PATCH);
    await merge(LATER_PATCH);
    expect(textOf(await apply())).toContain(`Declare ${OLD} again or a later release.`);
  });

  test('a node that does not answer after its restart is left alone', async () => {
    const sleep = ahead('await-ready', 'n4', (state) => powerOff(state, 'n4'));
    const { plan } = await fleet().merge(PATCH, sleep);
    expect(plan.steps.filter(({ isRollback }) => isRollback)).toEqual([]);
  });

  test('if the old release does not start either, neither a return to service nor a second revert is claimed', async () => {
    const { merge } = fleet();
    const run = await merge(
      PATCH,
      ahead('await-ready', 'n2', (state) => crashLoop(state, 'n2', 'server')),
    );
    expect([run.plan.failedUpgrade.restored, textOf(run)]).toEqual([null, expect.stringContaining('did not finish')]);
    const revert = await merge(OLD);
    expect([courseOf(revert), revert.succeeded, revert.plan.failedUpgrade]).toEqual(['n2', false, undefined]);
  });

  test.each([OLD, FIX])('a merge of %s repairs a server that a minor release has left down', async (version) => {
    const { world, merge, breakRelease, running } = fleet();
    breakRelease(MINOR);
    await merge(MINOR);
    const { succeeded } = await merge(version);
    expect([succeeded, listOutOfService(world), new Set(running())]).toEqual([true, [], new Set([version])]);
  });

  test('a host variable repairs an agent that is still down', async () => {
    const { world, strand, apply, breakRelease } = fleet();
    breakRelease(MINOR, true);
    await strand(MINOR);
    await world.commit({ ...world.inventory, versions: { n4: OLD, n5: OLD } });
    expect([(await apply()).succeeded, listOutOfService(world)]).toEqual([true, []]);
  });

  test('a fix that fails in the repair is not tried by the next merge', async () => {
    const { merge, apply, breakRelease } = fleet();
    breakRelease(MINOR);
    await merge(MINOR);
    breakRelease(FIX);
    expect((await merge(FIX)).plan.failedUpgrade).toMatchObject({ host: 'n2', release: FIX });
    const later = await apply();
    expect(textOf(later)).toMatch(/now declares v1.35.5\+k3s1, which has failed.*at fault, declare v1.34.7/);
    expect([courseOf(later), courseOf(await merge(MINOR))]).toEqual(['', '']);
    expect((await merge(OLD)).succeeded).toBe(true);
  });

  test('a fix whose workloads fail in the repair reaches other nodes only by an upgrade', async () => {
    const { merge, apply, upgrade, breakRelease, running } = fleet();
    breakRelease(MINOR);
    await merge(MINOR);
    const { plan } = await merge(FIX, failsAt('await-workloads', 'n2'));
    expect(plan.steps.find(({ state }) => state === 'failed')).toMatchObject({ ifUnready: 'fails' });
    const later = await apply();
    expect([later.succeeded, courseOf(later)]).toEqual([false, '']);
    expect([(await upgrade()).succeeded, new Set(running())]).toEqual([true, new Set([FIX])]);
  });

  test('a revert is refused with the snapshot and its age if another server has the minor release', async () => {
    const { merge } = fleet();
    await merge(
      MINOR,
      ahead('restart-service', 'n3', (state) => ({ ...state, brokenRelease: MINOR })),
    );
    const revert = await merge(OLD);
    expect(courseOf(revert)).toBe('');
    expect(textOf(revert)).toMatch(
      /go back to v1.34.7\+k3s1 by the snapshot n2:\/snapshots\/1, saved \d+ minutes ago \([\d-]+ [\d:]+ UTC\)/,
    );
  });

  test.each([...LAYOUTS.slice(1), { ...LAYOUTS[0], first: 'n1' }])(
    'with $name, three failed releases keep the way back, and prune no backup',
    async ({ roles, options, first }) => {
      const { merge, declare, upgrade } = fleet(roles, options);
      const original = backupIn(textOf(await merge(MINOR, failsAt('await-workloads', first))));
      for (const version of [FIX, LATER_FIX]) {
        await declare(version);
        const run = await upgrade({}, failsAt('await-workloads', first));
        expect(textOf(run)).toContain(`go back to ${OLD} by the`);
        expect(backupIn(textOf(run))).toBe(original);
        const restarts = run.effects.filter(({ step }) => step.action === 'restart-service');
        for (const { step } of restarts) expect(step).toMatchObject({ keepsRelease: OLD, keepsBackups: true });
      }
      expect(backupIn(textOf(await merge(OLD)))).toBe(original);
    },
  );

  test('the way back outlasts the rollback of a fix, and a trial on one server', async () => {
    const only = fleet('SA', { sqlite: true });
    const original = backupIn(textOf(await only.merge(MINOR, failsAt('await-workloads', 'n1'))));
    only.breakRelease(FIX);
    const fix = await only.merge(FIX);
    expect([fix.plan.failedUpgrade.restored, backupIn(textOf(fix))]).toEqual([MINOR, original]);

    const { declare, upgrade } = fleet();
    await declare(MINOR);
    await upgrade({ host: 'n2' });
    expect(backupIn(textOf(await upgrade({}, failsAt('await-workloads', 'n3'))))).toBe('n2:/snapshots/1');
  });

  test('a verified release becomes the way back', async () => {
    const { merge } = fleet('SA');
    await merge(PATCH);
    expect(textOf(await merge(MINOR, failsAt('await-workloads', 'n1')))).toContain(
      `go back to ${PATCH} by the snapshot n1:/snapshots/2`,
    );
  });

  test('a continued upgrade replaces its snapshot only while the old release could read the new one', async () => {
    const { merge, apply } = fleet();
    await merge(MINOR, failsAt('drain', 'n2'));
    expect(backupIn(textOf(await apply(failsAt('drain', 'n3'))))).toBe('n2:/snapshots/2');
    expect(backupIn(textOf(await apply(failsAt('drain', 'n1'))))).toBe('n2:/snapshots/2');
  });

  test.each([
    ['fails', failsAt('drain', 'n4')],
    ['succeeds', {}],
  ])('a laptop that falls asleep in a drain that %s is skipped, and upgraded later', async (_, trouble) => {
    const { world, merge, apply, happen, running } = fleet();
    const run = await merge(PATCH, { ...ahead('drain', 'n4', (state) => powerOff(state, 'n4')), ...trouble });
    expect([run.succeeded, running()]).toEqual([true, [PATCH, PATCH, PATCH, OLD, PATCH]]);
    expect((await merge(LATER_PATCH)).succeeded).toBe(true);
    happen(reconnect, 'n4');
    expect([courseOf(await apply()), listOutOfService(world)]).toEqual(['n4', []]);
  });

  test('a server is not demoted onto a release that has never started there', async () => {
    const { world, merge, apply, breakRelease, running } = fleet();
    breakRelease(MINOR);
    await merge(MINOR);
    await world.commit(withRoles(world.inventory, { n2: 'agent', n4: 'server' }));
    const { effects, plan } = await apply();
    expect(effects.filter(({ step }) => step.action === 'remove-member')).toEqual([]);
    expect(plan.refusals.map(({ message }) => message)).toEqual([expect.stringContaining('Keep n2 a server')]);
    await followAdvice(world);
    expect([new Set(running()), listOutOfService(world)]).toEqual([new Set([OLD]), []]);
  });

  test('a former server that returns with a newer minor release is not started as an agent', async () => {
    const { world, apply, happen } = fleet();
    happen(powerOff, 'n3');
    await world.commit(withLost(withRoles(world.inventory, { n3: 'agent', n4: 'server' }), 'n3'));
    await apply();
    happen((state, name) => withMachine(state, name, { k3s: { installed: MINOR, running: OLD, starts: 1 } }), 'n3');
    happen(reconnect, 'n3');
    expect(textOf(await apply())).toContain(`n3 would be an agent with k3s ${MINOR}`);
    await followAdvice(world);
    expect(machineOf(world.state, 'n3')).toMatchObject({ agent: 'runs', k3s: { running: OLD } });
  });

  test("after a recovery, the rollback of another host's failure does not start such a former server either", async () => {
    const { world, apply, happen } = fleet();
    happen(powerOff, 'n2', 'n3');
    await world.commit(withRoles(world.inventory, { n3: 'agent', n4: 'server' }));
    await world.run({ kind: 'recover', host: 'n1', forceUnreachable: true });
    happen((state, name) => withMachine(state, name, { k3s: { installed: MINOR, running: OLD, starts: 1 } }), 'n3');
    happen(reconnect, 'n2', 'n3');
    const { effects } = await apply(failsAt('await-voter', 'n2'));
    const actions = effects.flatMap(({ step }) => (step.host === 'n3' ? step.action : []));
    expect(actions, world.story.join('\n')).toContain('set-datastore-aside');
    expect(actions).not.toContain('start-service');
  });

  test('a rejoin does not send a server that has also lost its datastore to an apply, which would send it back', async () => {
    const { world, merge, declare, happen, breakRelease } = fleet();
    breakRelease(MINOR);
    await merge(MINOR);
    happen(loseDatastore, 'n2');
    await declare(OLD);
    expect(textOf(await world.run({ kind: 'rejoin', host: 'n2' }))).toContain(
      'To install that, run "fleet-role upgrade"',
    );
    await followAdvice(world);
    expect(listOutOfService(world)).toEqual([]);
  });

  test('the advice after a killed rollback ends with a working cluster', async () => {
    const { world, strand, breakRelease, running } = fleet();
    breakRelease(PATCH);
    await strand(PATCH);
    await followAdvice(world);
    expect(new Set(running())).toEqual(new Set([OLD]));
  });
});

test("a release that the operator's command has installed is not rolled back", async () => {
  const fleet = new MaintainedFleet();
  fleet.state = { ...fleet.state, brokenRelease: NEW };
  const { result, failedUpgrade } = await fleet.run('upgrade', { command: playbook });
  expect([result, failedUpgrade, machineOf(fleet.state, 'n2').k3s.installed]).toEqual(['failed', undefined, NEW]);
});

test('without fleet_role_upgrade, the apply of a revert repairs the node too', async () => {
  const fleet = new MaintainedFleet();
  const previous = machineOf(fleet.state, 'n2').k3s.running;
  fleet.state = { ...fleet.state, brokenRelease: NEW };
  await fleet.run('upgrade', { killedAt: (state) => machineOf(state, 'n2').server === 'loops' });
  fleet.declared = previous;
  fleet.now += 600_000;
  const { result, log, predicted } = await fleet.run('apply');
  expect([result, fleet.summary]).toMatchObject(['applied', { upgraded: [], cordoned: [], pending: null }]);
  expect(log).toContain('restart-service n2');
  expect(predicted.map(({ action }) => action)).toContain('end-maintenance');
});

test('a record without a way back, as 056beeb has written it, still leads to its backup', async () => {
  const fleet = new MaintainedFleet();
  fleet.declared = MINOR;
  await fleet.run('upgrade', { failing: 'await-workloads' });
  const { wayBack: _, ...earlier } = fleet.configMap;
  fleet.configMap = earlier;
  const { message } = (await fleet.status()).problems.find(({ code }) => code === 'maintenance-pending');
  expect(message).toContain('go back to v1.34.1+k3s1 by the snapshot n2:/snapshots/1, whose age is not on record');
});

test('a run that dies before it records its SQLite backup does not leave that of an earlier upgrade in its place', async () => {
  const { world, merge } = upgradingWorld(true, 'SA', { sqlite: true });
  await merge(PATCH, failsAt('await-workloads', 'n1'));
  await world.commit({ ...world.inventory, version: OLD });
  await world.run({ kind: 'maintenance', mode: 'upgrade', ignorePreflight: ['upgrade-path'] });
  const verifyLock = (log) => ({ ok: !log.includes('restart-service n1'), reason: 'the lock is lost' });
  await merge(MINOR, { verifyLock });
  const { message } = (await world.status()).problems.find(({ code }) => code === 'maintenance-pending');
  expect(message).toContain('the cluster has none on record');
});

test('a restart records its snapshot while the servers run different minor releases', async () => {
  const fleet = new MaintainedFleet();
  fleet.declared = MINOR;
  await fleet.run('upgrade', { host: 'n2' });
  await fleet.run('restart', { host: 'n3', failing: 'await-workloads' });
  expect(fleet.record).toMatchObject({ mode: 'restart', snapshot: expect.stringMatching(/^n3:/) });
});

test('a status advises no apply of a promotion that needs the upgrade which has crashed on another agent', async () => {
  const world = worldOf('SSSAA', { systemd: false, version: OLD });
  world.state = { ...world.state, brokenRelease: MINOR, breaksOnlyAgents: true };
  await world.commit({ ...world.inventory, version: MINOR });
  await world.run({ kind: 'apply' }, killedInRollback(0));
  world.pause();
  await world.commit(withRoles(world.inventory, { n1: 'agent', n5: 'server' }));
  const [first] = (await world.status()).problems;
  expect(first.message).toContain('cannot be applied yet. k3s keeps exiting on n4');
  await followAdvice(world);
  expect(machineOf(world.state, 'n5').server).toBe('runs');
});

test('the advice on a crash loop replaces a release that a playbook has installed', async () => {
  const world = worldOf('SSSA-', { version: OLD });
  await world.commit({ ...withRoles(world.inventory, { n5: 'agent' }), version: PATCH });
  world.state = install({ ...world.state, brokenRelease: PATCH }, world.inventory, ['n5']);
  await world.commit({ ...world.inventory, version: OLD });
  await followAdvice(world);
  expect(machineOf(world.state, 'n5')).toMatchObject({ agent: 'runs', k3s: { running: OLD } });
});
