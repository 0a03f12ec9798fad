import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Job, JobOptions } from '../../docs/on-github.js';
import { minis } from '../../docs/samples/operator.js';
import { propertyRuns } from '../../helpers/property-runs.js';
import { powerOff } from '../../model/events.js';
import { ScriptedPods } from '../../model/scripted-pods.js';
import { declaringOwner, isGreen, PATCH, textOf } from './upgrading-owner.js';

// Green means that the whole cluster works as before, and red that the run may have broken something.
//
// FLEET_ROLE_RUNS=N plays the seeds 1 to N of each property for each runtime, and `-t 'seed 7$'` selects one of them.

const SLOW = { timeout: 300_000 };
const NODES = minis(1, 2, 3, 4, 5);
const SEEDS = Array.from({ length: propertyRuns(6) }, (_, index) => index + 1);
/** A drain in the model takes at most this long from its comparison to its end. */
const EVICTION_SECONDS = 5;

const node = fc.constantFrom(...NODES);
const minutes = (max: number) => fc.integer({ min: 0, max: max * 60 });
const sample = async <T>(arbitrary: fc.Arbitrary<T>, seed: number): Promise<T> =>
  (await fc.sample(arbitrary, { seed, numRuns: 1, plugins: [fc.unbiased()] }))[0];

const badReleases = fc.record({
  kind: fc.constantFrom('Deployment', 'StatefulSet', 'DaemonSet'),
  namespace: fc.constantFrom('apps', 'kube-system'),
  node,
  isTied: fc.boolean(),
  failure: fc.constantFrom('crashing', 'unready'),
  /** The nodes whose release breaks a pod. */
  cause: fc.constantFrom('its node', 'any server', 'all servers'),
  delay: fc.oneof(minutes(3), minutes(60)),
  jobs: fc.uniqueArray(fc.tuple(node, minutes(40)), { maxLength: 3, selector: ([name]) => name }),
  runs: fc.array(
    fc.record({
      isTrial: fc.boolean(),
      kill: fc.option(fc.oneof(fc.record({ step: fc.nat(24) }), fc.record({ second: minutes(6) })), { freq: 2 }),
      pause: fc.oneof(minutes(2), minutes(90)),
    }),
    { minLength: 1, maxLength: 4 },
  ),
});

const troubles = fc.record({
  /** The seconds for which a probe passes, and then fails. */
  flaps: fc.array(fc.tuple(node, fc.integer({ min: 15, max: 400 }), fc.integer({ min: 5, max: 300 })), {
    maxLength: 6,
  }),
  edits: fc.array(
    fc.record({
      node,
      isTied: fc.boolean(),
      edit: fc.constantFrom('scaled to zero', 'scaled up and down', 'deleted', 'redeployed', 'crashes once'),
      at: minutes(25),
      /** How long the new pods need, or how long the edit lasts. */
      seconds: minutes(5),
    }),
    { minLength: 2, maxLength: 6 },
  ),
  /** The laptop mini5 has a database, and falls asleep before this step. */
  sleepsAt: fc.option(fc.nat(20), { freq: 2 }),
  hasTrial: fc.boolean(),
});

describe.each([
  ['on Macs', true],
  ['under systemd', false],
])('%s', (_, macs) => {
  test.each(SEEDS)(
    'no run goes on or ends green while a release visibly breaks a workload, seed %i',
    SLOW,
    async (seed) => {
      const { failure, cause, delay, jobs, runs, ...victim } = await sample(badReleases, 2 * seed + Number(macs));
      const [owner, pods] = [await declaringOwner(macs), new ScriptedPods()];
      const upgradedAt = new Map<string, number>();
      pods.controllers.push(() => {
        for (const name of NODES)
          if (pods.releaseOf(name) === PATCH && !upgradedAt.has(name)) upgradedAt.set(name, pods.seconds);
      });
      const isHarmful = (name: string) => pods.seconds >= upgradedAt.get(name) + delay;
      const servers = NODES.slice(0, 3);
      const isBroken = {
        'its node': isHarmful,
        'any server': () => servers.some(isHarmful),
        'all servers': () => servers.every(isHarmful),
      }[cause];
      pods.workload('victim', {
        ...victim,
        isTied: victim.isTied && victim.kind !== 'DaemonSet',
        health: (name) => (isBroken(name) ? failure : undefined),
      });
      for (const name of NODES) pods.workload(`web-${name}`, { node: name });
      for (const [name, seconds] of jobs) pods.busyRunner(name, seconds);

      const spreadTo: string[] = [];
      const beforeStep: JobOptions['beforeStep'] = (state, { action, host }) => {
        const isSpreading = action === 'restart-service' && !pods.isRunDead && pods.releaseOf(host) !== PATCH;
        if (isSpreading && pods.failingSeconds('victim') > EVICTION_SECONDS) spreadTo.push(host);
        return state;
      };
      const story = [JSON.stringify({ failure, cause, delay, jobs, runs, victim })];
      let hasEnded = false;
      let wasKilled = false;
      for (const { isTrial, kill, pause } of [...runs, { isTrial: false, kill: null, pause: 0 }]) {
        const startedAt = pods.seconds;
        const isDue = (steps: number) => steps === kill?.step || pods.seconds - startedAt >= kill?.second;
        const next = NODES.find((_, index) => owner.running()[index] !== PATCH);
        const form = isTrial && next && !wasKilled ? { mode: 'upgrade', host: next } : { mode: 'upgrade' };
        const run = await owner.on.manual(form, pods.killedWhen(isDue, { beforeStep }));
        wasKilled ||= pods.isRunDead;
        story.push(`${JSON.stringify(form)} at ${startedAt} s: ${textOf(run)}`);
        const isVisible = pods.failingSeconds('victim') >= 0;
        expect([spreadTo, isGreen(run) && isVisible], story.join('\n\n')).toEqual([[], false]);
        // Nothing else is wrong, so a run that was left alone has no other reason to fail.
        if (!wasKilled && !isVisible) expect(isGreen(run), story.join('\n\n')).toBe(true);
        hasEnded = isGreen(run) && owner.running().every((each) => each === PATCH);
        if (hasEnded) break;
        pods.pause(pause);
      }
      if (hasEnded || pods.failingSeconds('victim') < 0) return;

      pods.pause(660);
      const status = await owner.on.manual({ mode: 'status' }, pods.options);
      expect(textOf(status), story.join('\n\n')).toMatch(
        /has probably broken \w+ [\w-]+\/victim.*To give this release up/,
      );
    },
  );

  test.each(SEEDS)('unrelated trouble needs no person, seed %i', SLOW, async (seed) => {
    const { flaps, edits, sleepsAt, hasTrial } = await sample(troubles, 2 * seed + Number(macs));
    const [owner, pods] = [await declaringOwner(macs), new ScriptedPods()];
    for (const [index, [name, up, down]] of flaps.entries())
      pods.workload(`flapping-${index}`, {
        node: name,
        health: () => (pods.seconds % (up + down) < up ? undefined : 'unready'),
      });
    for (const [index, { edit, at, seconds, ...place }] of edits.entries()) {
      const [hasBegun, isUnderWay] = [
        () => pods.seconds >= at,
        () => pods.seconds >= at && pods.seconds < at + seconds,
      ];
      const scripts = {
        'scaled to zero': { replicas: () => (hasBegun() ? 0 : 1) },
        'scaled up and down': { replicas: () => (isUnderWay() ? 4 : 1) },
        deleted: { replicas: () => (hasBegun() ? null : 1) },
        redeployed: {
          revision: () => (hasBegun() ? 'second' : 'first'),
          health: () => (isUnderWay() ? 'unready' : undefined),
        },
        'crashes once': { health: () => (hasBegun() && pods.seconds < at + 10 ? 'crashing' : undefined) },
      };
      pods.workload(`edited-${index}`, { ...place, ...scripts[edit] });
    }
    if (sleepsAt !== null) {
      pods.workload('database', { kind: 'StatefulSet', node: 'mini5', isTied: true });
      pods.workload('shop', { node: 'mini3', health: () => (pods.isUp('database') ? undefined : 'crashing') });
    }
    let steps = 0;
    const options: JobOptions = {
      ...pods.options,
      beforeStep: (state, { host }) =>
        steps++ >= (sleepsAt ?? Number.NaN) && host !== 'mini5' ? powerOff(state, 'mini5') : state,
    };

    const runs: (() => Promise<Job>)[] = [
      () => owner.on.manual({ mode: 'upgrade' }, options),
      async () => (await owner.merge(() => owner.session.run('move mini3 mini4'), options)).apply,
    ];
    if (hasTrial)
      runs.unshift(
        () => owner.on.manual({ mode: 'upgrade', host: 'mini2' }, options),
        () => owner.on.nightly(options),
      );
    for (const start of runs) {
      const run = await start();
      expect(isGreen(run), `${JSON.stringify({ flaps, edits, sleepsAt })}\n${textOf(run)}`).toBe(true);
      pods.pause(120);
    }
  });
});
