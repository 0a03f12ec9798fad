import { describe, expect, test } from 'vitest';
import type { Job, JobOptions } from '../../docs/on-github.js';
import { powerOff, reconnect, stopEngine } from '../../model/events.js';
import { Pods } from '../../model/pods.js';
import { isGreen, OLD, PATCH, textOf, upgradingOwner } from './upgrading-owner.js';

// The agent mini4 is a laptop. Its turn in an upgrade comes after the servers, and before mini5.

const SLOW = { timeout: 180_000 };
const ALL = Array(5).fill(PATCH);
const WITHOUT_LAPTOP = ALL.with(3, OLD);
const expectGreen = (job: Job) => expect(isGreen(job), textOf(job)).toBe(true);

const before = (action: string, host: string, event = powerOff): JobOptions => ({
  beforeStep: (state, step) => (step.action === action && step.host === host ? event(state, 'mini4') : state),
});

/** Starts the upgrade by a merge, or with the mode `upgrade` in an inventory without `fleet_role_upgrade`. */
async function declared(mode: string) {
  const owner = await upgradingOwner();
  if (mode === 'upgrade')
    owner.operator.replace('inventory.yml', /fleet_role_upgrade: true/, 'fleet_role_upgrade: false');
  owner.declare(PATCH)();
  owner.session.commit();
  if (mode === 'upgrade') await owner.on.push();
  return { ...owner, run: (options?: JobOptions) => owner.on.manual({ mode }, options) };
}

describe.each(['apply', 'upgrade'])('with the mode %s', SLOW, (mode) => {
  test('a laptop that misses the upgrade is named, holds nothing up, and catches up as advised', async () => {
    const { on, operator, run, running, propose, updateWorkflow } = await declared(mode);
    operator.happen(powerOff, 'mini4');
    for (const job of [await run(), await run()]) {
      expectGreen(job);
      expect(textOf(job)).toContain(
        mode === 'apply'
          ? `The first apply that reaches it restarts it with k3s ${PATCH}.`
          : `It still has to be upgraded to k3s ${PATCH}: run the workflow (mode: upgrade)`,
      );
      expect(textOf(job)).not.toMatch(/every (node|host) (runs|matches)/);
    }
    expect(running()).toEqual(WITHOUT_LAPTOP);

    const night = await on.nightly();
    expectGreen(night);
    expect([textOf(night), on.github.issues]).toEqual([expect.not.stringMatching(/abandon|unfinished/), []]);
    expectGreen(await propose(updateWorkflow));
    expectGreen(await on.manual({ mode: 'restart', host: 'mini2' }));

    operator.happen(reconnect, 'mini4');
    expectGreen(await run());
    expect(running()).toEqual(ALL);
  });

  test.each([
    ['drain', 'mini1', WITHOUT_LAPTOP],
    ['drain', 'mini4', WITHOUT_LAPTOP],
    ['uncordon', 'mini4', ALL],
    ['await-workloads', 'mini4', ALL],
    ['drain', 'mini5', ALL],
    ['await-workloads', 'mini5', ALL],
  ])('it may fall asleep before the step %s of %s', async (action, host, versions) => {
    const { on, session, operator, run, running } = await declared(mode);
    const job = await run(before(action, host));
    expectGreen(job);
    expect(textOf(job)).toMatch(/mini4.*The agent is skipped/);
    expect([running(), session.state.nodes.mini4.cordoned]).toEqual([versions, false]);
    expectGreen(await on.nightly());
    operator.happen(reconnect, 'mini4');
    expectGreen(await run());
    expect(running()).toEqual(ALL);
  });

  test.each([
    ['drain', 'mini1'],
    ['drain', 'mini5'],
    ['await-workloads', 'mini5'],
  ])('it may wake before the step %s of %s', async (action, host) => {
    const { operator, run, running } = await declared(mode);
    operator.happen(powerOff, 'mini4');
    expectGreen(await run(before(action, host, reconnect)));
    operator.happen(reconnect, 'mini4');
    expectGreen(await run());
    expect(running()).toEqual(ALL);
  });
});

describe('a laptop whose own pod is starting', SLOW, () => {
  test('may fall asleep during the wait for that pod', async () => {
    const [{ run, running }, pods] = [await declared('apply'), new Pods()];
    pods.deploy('notes', 'mini4', { volume: 'local-path' });
    expectGreen(await run({ ...pods.options, ...before('uncordon', 'mini4') }));
    expect(running()).toEqual(ALL);
  });

  test('may be asleep at the merge that follows a timeout of that wait', async () => {
    const [{ run, running, operator }, pods] = [await declared('apply'), new Pods()];
    pods.deploy('notes', 'mini4', { volume: 'local-path' });
    pods.slowDownNextPull(900);
    expect(isGreen(await run(pods.options))).toBe(false);
    operator.happen(powerOff, 'mini4');
    expectGreen(await run(pods.options));
    expect(running()).toEqual(ALL);
  });
});

test('a restart that has left out the laptop does not hold up the next release', SLOW, async () => {
  const { on, operator, merge, declare, running } = await upgradingOwner();
  operator.happen(powerOff, 'mini4');
  await on.manual({ mode: 'restart' });
  const { plan, apply } = await merge(declare(PATCH));
  for (const job of [plan, apply]) expectGreen(job);
  expect(running()).toEqual(WITHOUT_LAPTOP);
  expect(textOf(await on.nightly())).not.toContain('unfinished');
});

test('the mode upgrade still fails for an agent that is awake but cannot be upgraded', SLOW, async () => {
  const { operator, run } = await declared('upgrade');
  operator.happen(stopEngine, 'mini4');
  expect(isGreen(await run())).toBe(false);
});
