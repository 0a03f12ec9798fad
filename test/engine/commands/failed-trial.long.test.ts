import { describe, expect, test } from 'vitest';
import type { Job, JobOptions } from '../../docs/on-github.js';
import { minis } from '../../docs/samples/operator.js';
import { plainTextOf } from '../../helpers/check-text.js';
import { powerOff, reconnect } from '../../model/events.js';
import { ScriptedPods } from '../../model/scripted-pods.js';
import {
  declaringOwner,
  FIX,
  follow,
  isGreen,
  OLD,
  PATCH,
  readWayBack,
  textOf,
  upgradingOwner,
} from './upgrading-owner.js';

// One node cannot create the sandbox of a pod on the new release. The order of an upgrade is mini2, mini3, mini1, mini4
// and mini5.

const SLOW = { timeout: 180_000 };
const NODES = minis(1, 2, 3, 4, 5);

async function setUp(faulty: string, macs = false) {
  const [owner, pods] = [await upgradingOwner({ macs }), new ScriptedPods()];
  for (const node of NODES) pods.workload(`web-${node}`, { node });
  let [isRepaired, isUncordonedByHand] = [false, false];
  const isBroken = () => !isRepaired && pods.releaseOf(faulty) === PATCH;
  pods.sandboxErrorOn = (node) => (node === faulty && isBroken() ? 'failed to find plugin "flannel"' : undefined);
  pods.controllers.push(() => expect(isBroken() && !isUncordonedByHand && !pods.isCordoned(faulty)).toBe(false));
  return {
    owner,
    pods,
    upgrade: async (options?: JobOptions) => (await owner.merge(owner.declare(PATCH), options ?? pods.options)).apply,
    run: (form: Record<string, string>) => owner.on.manual(form, pods.options),
    night: () => owner.on.nightly(pods.options),
    repair() {
      isRepaired = true;
    },
    uncordonByHand() {
      isUncordonedByHand = true;
      delete pods.get('nodes', faulty).spec.unschedulable;
      owner.session.state.nodes[faulty].cordoned = false;
    },
    upgraded: () => NODES.filter((_, index) => owner.running()[index] === PATCH),
    cordoned: () => NODES.filter(pods.isCordoned),
  };
}

const readRetry = (job: Job): string => /fixed that, (run .*?)\. To give/.exec(textOf(job))[1];

describe.each([
  ['mini2', true, 1],
  ['mini1', false, 3],
  ['mini4', true, 4],
  ['mini5', false, 5],
])('%s fails its trial (Macs: %s)', SLOW, (faulty, macs, count) => {
  test('it stays cordoned, every report names one way back, and that does not wait', async () => {
    const { owner, pods, upgrade, run, night, upgraded, cordoned } = await setUp(faulty, macs);
    const apply = await upgrade();
    expect([isGreen(apply), upgraded().length, cordoned()]).toEqual([false, count, [faulty]]);
    expect(textOf(apply)).toMatch(new RegExp(`${faulty} cannot start a pod.*failed to find plugin`));

    const startedAt = pods.seconds;
    await owner.merge(owner.unrelated, pods.options);
    const steps = readWayBack(apply);
    for (const job of [await run({ mode: 'status' }), await night()]) {
      expect(textOf(job)).toContain(`${faulty} could not start a pod on k3s ${PATCH}, and stays cordoned.`);
      expect([isGreen(job), readWayBack(job)]).toEqual([false, steps]);
    }
    await follow(owner, steps, pods.options);
    expect([pods.releaseOf(faulty), cordoned(), isGreen(await run({ mode: 'status' }))]).toEqual([OLD, [], true]);
    expect(pods.seconds - startedAt).toBeLessThan(300);
  });

  test('once it is repaired, the command in the nightly check finishes the upgrade', async () => {
    const { owner, pods, upgrade, night, repair, upgraded, cordoned } = await setUp(faulty, macs);
    await upgrade();
    repair();
    await follow(owner, readRetry(await night()), pods.options);
    expect([upgraded(), cordoned(), isGreen(await night())]).toEqual([NODES, [], true]);
  });

  test.each([false, true])('the merge of a release with a fix reaches every node (abandoned: %s)', async (abandons) => {
    const { owner, pods, upgrade, cordoned } = await setUp(faulty, macs);
    await upgrade();
    if (abandons) await owner.session.run('upgrade --abandon', pods.options);
    const startedAt = pods.seconds;
    const { apply } = await owner.merge(owner.declare(FIX), pods.options);
    expect([isGreen(apply), owner.running(), cordoned()], textOf(apply)).toEqual([true, Array(5).fill(FIX), []]);
    expect(pods.seconds - startedAt).toBeLessThan(600);
  });
});

describe('after a failed trial', SLOW, () => {
  test('no other node gets the release, and the override alone lifts no cordon', async () => {
    const { upgrade, run, uncordonByHand, upgraded, cordoned } = await setUp('mini4');
    await upgrade();
    const override = { mode: 'upgrade', 'ignore-preflight': 'workloads' };
    const jobs = [await run({ mode: 'upgrade', host: 'mini5' }), await run(override)];
    expect([jobs.map(isGreen), upgraded()]).toEqual([[false, false], minis(1, 2, 3, 4)]);
    uncordonByHand();
    expect([isGreen(await run({ mode: 'upgrade' })), cordoned()]).toEqual([false, ['mini4']]);
    uncordonByHand();
    expect(isGreen(await run(override))).toBe(true);
    expect([upgraded(), isGreen(await run({ mode: 'status' }))]).toEqual([NODES, true]);
  });

  test.each(['goes back', 'repairs the node'])('the owner abandons the upgrade, and %s', async (choice) => {
    const { owner, pods, upgrade, run, repair, cordoned } = await setUp('mini1');
    await upgrade();
    await owner.session.run('upgrade --abandon', pods.options);
    const status = await run({ mode: 'status' });
    expect([isGreen(status), cordoned()]).toEqual([false, ['mini1']]);
    if (choice === 'goes back') await follow(owner, readWayBack(status), pods.options);
    else {
      repair();
      await follow(owner, readRetry(status), pods.options);
    }
    expect([cordoned(), isGreen(await run({ mode: 'status' }))]).toEqual([[], true]);
  });

  test('a role change of the node leaves it cordoned', async () => {
    const { owner, pods, upgrade, cordoned } = await setUp('mini1');
    await upgrade();
    await owner.session.run('upgrade --abandon', pods.options);
    const { apply } = await owner.merge(() => owner.session.run('move mini1 mini4'), pods.options);
    expect([isGreen(apply), cordoned()], textOf(apply)).toEqual([false, ['mini1']]);
  });

  test('a drain that fails on the way to a fix leaves the node cordoned', async () => {
    const { owner, pods, upgrade, night, cordoned } = await setUp('mini2');
    await upgrade();
    pods.runner('endless', 'mini2');
    await owner.merge(owner.declare(FIX), pods.options);
    expect([cordoned(), isGreen(await night())]).toEqual([['mini2'], false]);
  });

  test('a rejection by admission does not waive the next one', async () => {
    const { pods, upgrade, run, cordoned } = await setUp('mini4');
    await upgrade();
    pods.admitsPods = false;
    expect([textOf(await run({ mode: 'upgrade' })), cordoned()]).toEqual([
      expect.stringContaining('signed-images'),
      ['mini4'],
    ]);
  });

  test('a node that is taken out still keeps the release from the others, until its uncordon passes', async () => {
    const { owner, pods, upgrade, run, night, repair, upgraded, cordoned } = await setUp('mini4');
    await upgrade();
    for (const command of ['upgrade --abandon', 'drain mini4']) await owner.session.run(command, pods.options);
    const jobs = [await night(), await run({ mode: 'upgrade' }), await run({ mode: 'uncordon', host: 'mini4' })];
    expect([jobs.map(isGreen), upgraded()]).toEqual([[false, false, false], minis(1, 2, 3, 4)]);
    expect(textOf(jobs[2])).toContain('fix that and run the workflow (mode: uncordon, host: mini4)');
    expect((await night()).check.title).toContain('mini4 could not start a pod');
    repair();
    await follow(owner, readRetry(jobs[0]), pods.options);
    expect([cordoned(), isGreen(await night())]).toEqual([[], true]);
  });

  test('a laptop that catches up goes back alone', async () => {
    const { owner, pods, upgrade, night, upgraded, cordoned } = await setUp('mini5', true);
    owner.operator.happen(powerOff, 'mini5');
    await upgrade();
    owner.operator.happen(reconnect, 'mini5');
    await night();
    await owner.merge(owner.unrelated, pods.options);
    await follow(owner, readWayBack(await night()), pods.options);
    expect([upgraded(), cordoned()]).toEqual([minis(1, 2, 3, 4), []]);
  });
});

test('a run that is cancelled before the trial leaves that to the next apply', SLOW, async () => {
  const { owner, pods, upgrade, run, cordoned } = await setUp('mini2');
  await upgrade(pods.killedWhen(() => pods.list('jobs.batch').length > 0));
  expect(textOf(await run({ mode: 'status' }))).not.toContain('could not start');
  await owner.merge(owner.unrelated, pods.options);
  expect([cordoned(), textOf(await run({ mode: 'status' }))]).toEqual([
    ['mini2'],
    expect.stringContaining('could not start'),
  ]);
});

test('a laptop that falls asleep before its trial is not blamed, and gets the trial when it wakes', SLOW, async () => {
  const { owner, pods, upgrade, upgraded, cordoned } = await setUp('mini4', true);
  let hasSlept = false;
  const apply = await upgrade({
    prepare(simulation) {
      pods.options.prepare(simulation);
      const { intercept } = pods;
      pods.intercept = (command, respond) => {
        const isDue = command.startsWith('create') && pods.releaseOf('mini4') === PATCH && !hasSlept;
        if (isDue) [simulation.state, hasSlept] = [powerOff(simulation.state, 'mini4'), true];
        return intercept(command, respond);
      };
    },
  });
  expect([isGreen(apply), upgraded(), cordoned()]).toEqual([false, minis(1, 2, 3, 4), ['mini4']]);
  expect(textOf(apply)).toMatch(/has not begun to start a pod.*does not answer SSH/);
  owner.operator.happen(reconnect, 'mini4');
  const next = await owner.merge(owner.unrelated, pods.options);
  expect([textOf(next.apply), cordoned()]).toEqual([expect.stringContaining('mini4 cannot start a pod'), ['mini4']]);
});

test('if admission rejects the pod, the upgrade says so once, and waits once', SLOW, async () => {
  const { pods, upgrade, upgraded } = await setUp('none');
  pods.admitsPods = false;
  const apply = await upgrade();
  expect([isGreen(apply), upgraded()]).toEqual([true, NODES]);
  expect(plainTextOf(apply.check).match(/signed-images/g)).toHaveLength(1);
  expect(pods.seconds).toBeLessThan(5 * 40 + 5 * 60);
});

test('a node that was not drained is cordoned once it has failed', SLOW, async () => {
  const [owner, pods] = [await declaringOwner(false), new ScriptedPods()];
  pods.workload('web', { node: 'mini2' });
  pods.sandboxErrorOn = () => 'no network plugin';
  for (const options of ['', ' --ignore-preflight workloads'])
    await owner.session.run(`upgrade --drain none${options}`, { ...pods.options, exitCode: 1 });
  expect([NODES.filter(pods.isCordoned), pods.evicted, owner.running()[2]]).toEqual([['mini2'], [], OLD]);
});
