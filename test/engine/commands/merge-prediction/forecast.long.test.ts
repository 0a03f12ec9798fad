import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import { known } from '#core/state/observed/known.js';
import { startedAgo } from '../../../adapters/kubernetes/objects.js';
import type { Job, JobOptions } from '../../../docs/on-github.js';
import { plainTextOf } from '../../../helpers/check-text.js';
import { propertyRuns } from '../../../helpers/property-runs.js';
import { acceptSwap } from '../../../model/collection/advice.js';
import { HOUR } from '../../../model/collection/cluster.js';
import { Macs } from '../../../model/collection/macs.js';
import { powerOff } from '../../../model/events.js';
import { withMachine } from '../../../model/fleet.js';
import { HINDRANCES, needLabel, pinDns } from '../../../model/hindering-pods.js';
import { StatefulPods } from '../../../model/stateful-pods.js';
import {
  declaringOwner,
  isGreen,
  OLD,
  PATCH,
  textOf,
  type UpgradingOwner,
  upgradingOwner,
} from '../upgrading-owner.js';

const SLOW = { timeout: 300_000 };

const checksIn = (job: Job): string[] =>
  [
    ...new Set([...textOf(job).matchAll(/preflight check (\S+) (?:failed|would refuse)/g)].map(([, code]) => code)),
  ].sort();
const recordOf = ({ check }: Job): string => check.history.at(-1).output.text;

const EDITS: Record<string, (owner: UpgradingOwner) => () => unknown> = {
  upgrade: (owner) => owner.declare(PATCH),
  move: (owner) => () => owner.session.run('move mini3 mini4'),
  removal: (owner) => () => owner.operator.declare('deleted', 'mini5'),
};

async function withPods(hindrance: string, node: string, macs = true) {
  const [owner, pods] = [await upgradingOwner({ macs }), new StatefulPods()];
  HINDRANCES[hindrance](pods, node);
  return { owner, pods, on: owner.on, options: pods.options };
}

describe('after a nightly check, a pull request', SLOW, () => {
  test.each([
    ['a database with one instance', 'mini2', 'upgrade', true, ['disruption-budgets']],
    ['a database with one instance', 'mini2', 'upgrade', false, []],
    ['a database with one instance', 'mini2', 'move', true, []],
    ['a strict budget', 'mini4', 'move', false, ['disruption-budgets']],
    ['a pod without a controller', 'mini3', 'upgrade', true, []],
    ['a pod without a controller', 'mini3', 'move', true, ['bare-pods']],
    ['a debugging pod', 'mini5', 'upgrade', true, ['bare-pods']],
    ['a hostPath', 'mini4', 'upgrade', true, ['local-volumes']],
    ['a hostPath', 'mini4', 'move', false, ['local-volumes']],
    ['a local-path volume', 'mini5', 'upgrade', true, []],
    ['a local-path volume', 'mini5', 'removal', false, ['local-volumes']],
    ['one Longhorn replica', 'mini3', 'move', false, ['local-volumes']],
    ['a nodeSelector', 'mini5', 'removal', true, ['pod-placement']],
    ['a busy runner', 'mini5', 'removal', true, []],
  ])('with %s on %s, for the %s (Macs: %s), fails %j as its merge does', async (hindrance, node, edit, macs, codes) => {
    const { owner, on, options } = await withPods(hindrance, node, macs);
    const night = await on.nightly(options);
    const { plan, apply } = await owner.merge(EDITS[edit](owner), options);
    expect([checksIn(plan), checksIn(apply)]).toEqual([codes, codes]);
    expect([isGreen(plan), isGreen(apply)]).toEqual([codes.length === 0, codes.length === 0]);
    expect(recordOf(night) + recordOf(apply) + plainTextOf(plan.check)).not.toContain('culprit');
  });

  test('is red for the removal of the only node that may run DNS', async () => {
    const [owner, pods] = [await upgradingOwner(), new StatefulPods()];
    pinDns(pods, 'mini5');
    await owner.on.nightly(pods.options);
    const { plan, apply } = await owner.merge(EDITS.removal(owner), pods.options);
    expect([checksIn(plan), checksIn(apply)]).toEqual([['pod-placement'], ['pod-placement']]);
  });

  test('is green if it adds a node that may take the pods of the one that it removes', async () => {
    const [owner, pods] = [await upgradingOwner({ macs: false }), new StatefulPods()];
    needLabel(pods, 'mini5', 'example.org/gpu');
    await owner.on.nightly(pods.options);
    const replace = () => [owner.addAgent(owner.running()[0])(), EDITS.removal(owner)()];
    const [alone, replaced] = [await owner.propose(EDITS.removal(owner)), await owner.propose(replace)];
    expect([checksIn(alone), checksIn(replaced)]).toEqual([['pod-placement'], []]);
  });

  test('is red for the removal of a sleeping laptop that has a volume', async () => {
    const { owner, on, options } = await withPods('a local-path volume', 'mini5');
    owner.operator.happen(powerOff, 'mini5');
    await on.nightly(options);
    const { plan, apply } = await owner.merge(EDITS.removal(owner), options);
    expect([checksIn(plan), isGreen(plan)]).toEqual([checksIn(apply), isGreen(apply)]);
  });

  test('is green although a Job had outlasted the wait of a drain', async () => {
    const [owner, pods] = [await upgradingOwner(), new StatefulPods()];
    pods.job('scan', 'mini3', 600, { age: 7200 });
    await owner.on.nightly(pods.options);
    pods.pass(3600);
    const { plan, apply } = await owner.merge(EDITS.upgrade(owner), pods.options);
    expect([isGreen(plan), isGreen(apply)]).toEqual([true, true]);
  });

  // GitLab, Jenkins and Airflow start a pod without a controller for each job.
  test.each([
    ['Never', 120, true],
    ['Never', 5 * 3600, true],
    ['Never', 25 * 3600, false],
    ['Always', 120, false],
  ])(
    'beside a bare pod with restartPolicy %s that had run for %i seconds is green: %s',
    async (policy, seconds, green) => {
      const [owner, pods] = [await upgradingOwner({ macs: false }), new StatefulPods()];
      pods.bare('ci-job', 'mini3', policy);
      await owner.on.nightly({
        prepare(simulation) {
          pods.options.prepare(simulation);
          Object.assign(pods.pod('ci-job').status, startedAgo(seconds));
        },
      });
      expect(isGreen(await owner.propose(EDITS.move(owner)))).toBe(green);
    },
  );

  test('that changes no inventory file stays green, because it may be the fix', async () => {
    const { owner, options } = await withPods('a database with one instance', 'mini2');
    await owner.merge(EDITS.upgrade(owner), options);
    const [other, unrelated] = [await owner.propose(owner.updateWorkflow), await owner.propose(owner.unrelated)];
    expect([isGreen(other), isGreen(unrelated)], textOf(other) + textOf(unrelated)).toEqual([true, false]);
  });

  test('that follows a refused removal advises no apply', async () => {
    const { owner, options } = await withPods('a local-path volume', 'mini5');
    await owner.merge(EDITS.removal(owner), options);
    const next = await owner.propose(owner.unrelated);
    expect([isGreen(next), checksIn(next)]).toEqual([false, ['local-volumes']]);
    expect(textOf(next)).toContain('(mode: status), and re-run this check');
    expect(textOf(next)).not.toContain('mode: apply');
  });
});

test('the advised status names the pod and its fix, and another turns the check green', SLOW, async () => {
  const { owner, pods, on, options } = await withPods('a pod without a controller', 'mini4', false);
  await on.nightly(options);
  const red = await on.propose('move', EDITS.move(owner));
  const [, title] = /run the workflow \(mode: status\), and open "(.*?)" in its report/.exec(textOf(red));
  const { summary } = (await on.manual({ mode: 'status' }, options)).check;
  const details = summary.slice(summary.indexOf(title));
  expect(details).toMatch(/promotion, removal.*bare-pods.*apps\/culprit.*or delete it/);
  expect(details).not.toContain('ignore-preflight');

  pods.delete('pods', 'culprit', 'apps');
  await on.manual({ mode: 'status' }, options);
  expect([isGreen(await on.pullRequest('move')), isGreen(await on.merge('move', 'squash', options))]).toEqual([
    true,
    true,
  ]);
});

test('an override in the workflow file lifts a mark, and one in the form of a manual run does not', SLOW, async () => {
  const { owner, on, options } = await withPods('a strict budget', 'mini2');
  const ignoring = { 'ignore-preflight': 'disruption-budgets' };
  await on.manual({ mode: 'restart', 'dry-run': true, ...ignoring }, options);
  expect(checksIn(await on.propose('bump', owner.declare(PATCH)))).toEqual(['disruption-budgets']);
  await on.nightly({ ...options, inputs: ignoring });
  const [plan, apply] = [
    await on.pullRequest('bump'),
    await on.merge('bump', 'squash', { ...options, inputs: ignoring }),
  ];
  expect([isGreen(plan), isGreen(apply)]).toEqual([true, true]);
});

const WITH_PLAN: JobOptions = {
  prepare() {
    const factory = vi.mocked(clusterModule.createClusterApi);
    const model = factory(undefined as never, undefined as never);
    const upgrades = known([{ name: 'system-upgrade/server', image: 'rancher/k3s-upgrade', applying: [] }]);
    factory.mockReturnValue({ ...model, probe: async (...call) => ({ ...(await model.probe(...call)), upgrades }) });
  },
};

test('a Plan of system-upgrade-controller is named at night, and makes only a bump red', SLOW, async () => {
  const owner = await upgradingOwner({ macs: false });
  expect(textOf(await owner.on.nightly(WITH_PLAN))).toMatch(/system-upgrade\/server.*Delete its Plans for k3s/);
  expect(isGreen(await owner.propose(EDITS.move(owner)))).toBe(true);
  const { plan, apply } = await owner.merge(owner.declare(PATCH), WITH_PLAN);
  expect([checksIn(plan), checksIn(apply)]).toEqual([['upgrade-running'], ['upgrade-running']]);
});

test('a swap makes a pull request red until it has ended and an edit accepts it', SLOW, async () => {
  const macs = await Macs.start({ dryRun: false });
  const bump = (branch: string) => macs.on.propose(branch, () => macs.declare(PATCH));
  expect(macs.interruptSwap('mini3', 'mini4')).toBe(true);
  macs.cluster.pass(HOUR);
  await macs.nightly();
  const locked = await bump('first');
  expect([isGreen(locked), textOf(locked)]).toEqual([false, expect.stringContaining('has not finished a swap')]);

  macs.finishSwap();
  const night = await macs.nightly();
  const swapped = await bump('second');
  expect([isGreen(swapped), textOf(swapped)]).toEqual([false, expect.stringContaining('swapped outside fleet-role')]);
  expect((await macs.manual({ mode: 'status' })).text).toContain('To accept the swap');
  expect((await acceptSwap(macs, night.text)).isGreen).toBe(true);
  expect(macs.on.github.checkRuns.at(-2).conclusion).toBe('success');
});

describe('the nightly check', SLOW, () => {
  test('names what would refuse the next automatic upgrade, with its edit', async () => {
    const { on, options } = await withPods('a database with one instance', 'mini2');
    const night = await on.nightly(options);
    expect([isGreen(night), on.github.issues.length]).toEqual([true, 1]);
    expect(textOf(night)).toMatch(/would refuse the next upgrade.*apps\/culprit-1.*Set enablePDB: false/);
    expect(textOf(night)).not.toMatch(/ignore-preflight|mode: /);
  });

  test.each([
    ['a database with one instance', false],
    ['a local-path volume', true],
    ['a pod without a controller', true],
  ])('says nothing of %s, which stops no upgrade (Macs: %s)', async (hindrance, macs) => {
    const { on, options } = await withPods(hindrance, 'mini5', macs);
    const { check, log } = await on.nightly(options);
    expect(check.title).toMatch(/^Nothing to do/);
    expect(check.summary + log).not.toContain('culprit');
  });

  test('says nothing of an agent that is held at an older release, and nor does a status while fleet-role is off', async () => {
    const { owner, on, options } = await withPods('a debugging pod', 'mini5');
    await owner.merge(() => [owner.declare(PATCH)(), owner.pin(OLD, 'mini5')()], options);
    expect(checksIn(await on.nightly(options))).toEqual([]);
    await owner.merge(() => [owner.session.shell('rm -r host_vars'), owner.enable(false)()], options);
    expect(plainTextOf((await on.manual({ mode: 'status' }, options)).check)).not.toContain('would refuse');
  });

  test('names the obstacle to a manual upgrade only once that is declared', async () => {
    const [owner, pods] = [await declaringOwner(true, OLD), new StatefulPods()];
    pods.database('pg', 'mini2');
    expect(checksIn(await owner.on.nightly(pods.options))).toEqual([]);
    await owner.merge(owner.declare(PATCH), pods.options);
    const night = await owner.on.nightly(pods.options);
    expect([checksIn(night), textOf(night)]).toEqual([['disruption-budgets'], expect.not.stringContaining('mode: ')]);
  });

  test.each([
    ['a database with one instance', 'mini2', 'upgrade'],
    ['a pod without a controller', 'mini4', 'move'],
    ['a local-path volume', 'mini5', 'removal'],
  ])('with %s on %s advises no apply of the refused %s, and nor does a status', async (hindrance, node, edit) => {
    const { owner, on, options } = await withPods(hindrance, node);
    await owner.merge(EDITS[edit](owner), options);
    for (const job of [await on.nightly(options), await on.manual({ mode: 'status' }, options)]) {
      expect(plainTextOf(job.check).split('Changes that would be refused')[0]).toContain('culprit');
      expect(plainTextOf(job.check)).not.toContain('mode: apply');
    }
  });

  test('advises no apply that a check of a host would refuse, and advises it once that passes', async () => {
    const owner = await upgradingOwner();
    owner.operator.happen(withMachine, 'mini4', { isShortOfSpace: true });
    await owner.merge(EDITS.move(owner));
    const night = await owner.on.nightly();
    expect([checksIn(night), textOf(night)]).toEqual([['disk-space'], expect.not.stringContaining('mode: apply')]);
    owner.operator.happen(withMachine, 'mini4', { isShortOfSpace: false });
    expect(textOf(await owner.on.nightly())).toContain('mode: apply');
  });
});

// FLEET_ROLE_RUNS=N plays the seeds 1 to N.
const seeds = Array.from({ length: propertyRuns(6) }, (_, index) => index + 1);
const placements = fc.tuple(
  fc.constantFrom(...Object.keys(HINDRANCES)),
  fc.constantFrom('mini3', 'mini4', 'mini5', 'mini2'),
);

test.each(seeds)('over a year, a pull request is red exactly if its merge is refused: seed %i', SLOW, async (seed) => {
  const [owner, pods] = [await upgradingOwner({ macs: seed % 2 === 1 }), new StatefulPods()];
  const drawn = await fc.sample(placements, { seed, numRuns: 3, plugins: [fc.unbiased()] });
  for (const [index, [hindrance, node]] of drawn.entries()) HINDRANCES[hindrance](pods, node, `app${index}`);
  const bumps = ['34.8', '35.4'].map((release) => owner.declare(`v1.${release}+k3s1`));
  for (const edit of [bumps[0], EDITS.move(owner), bumps[1], EDITS.removal(owner)]) {
    pods.pass(24 * 3600);
    await owner.on.nightly(pods.options);
    const { plan, apply } = await owner.merge(edit, pods.options);
    const story = `${JSON.stringify(drawn)}\n${textOf(plan)}\n${textOf(apply)}`;
    expect([isGreen(plan), checksIn(plan)], story).toEqual([isGreen(apply), checksIn(apply)]);
    if (!isGreen(apply)) await owner.merge(() => owner.operator.revert(), pods.options);
  }
  expect([[...pods.lost], [...pods.harm]]).toEqual([[], []]);
});
