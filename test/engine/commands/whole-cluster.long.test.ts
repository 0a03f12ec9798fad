import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Job, JobOptions } from '../../docs/on-github.js';
import { minis } from '../../docs/samples/operator.js';
import { propertyRuns } from '../../helpers/property-runs.js';
import { powerOff } from '../../model/events.js';
import { type Script, ScriptedPods } from '../../model/scripted-pods.js';
import { declaringOwner, isGreen, PATCH, readWayOn, textOf } from './upgrading-owner.js';

// Green means that the whole cluster works as before, and red that the run may have broken something.
//
// FLEET_ROLE_RUNS=N plays the seeds 1 to N of each property for each runtime, and `-t 'seed 7$'` selects one of them.

const SLOW = { timeout: 300_000 };
const NODES = minis(1, 2, 3, 4, 5);
const SEEDS = Array.from({ length: propertyRuns(6) }, (_, index) => index + 1);
/** A drain in the model takes at most this long from its comparison to its end. */
const EVICTION_SECONDS = 5;

const LAST_RUN = { isTrial: false, kill: null, pause: 0 };

const node = fc.constantFrom(...NODES);
const minutes = (max: number) => fc.integer({ min: 0, max: max * 60 });
const sample = async <T>(arbitrary: fc.Arbitrary<T>, seed: number): Promise<T> =>
  (await fc.sample(arbitrary, { seed, numRuns: 1, plugins: [fc.unbiased()] }))[0];

const badReleases = fc.record({
  kind: fc.constantFrom('Deployment', 'StatefulSet', 'DaemonSet'),
  namespace: fc.constantFrom('apps', 'kube-system'),
  node,
  isTied: fc.boolean(),
  failure: fc.constantFrom('crashing', 'unready', 'loops', 'loops'),
  /** In a crash loop, each run lasts this long. */
  uptime: fc.oneof(fc.integer({ min: 1, max: 150 }), fc.integer({ min: 1, max: 590 })),
  /** The nodes whose release breaks a pod. */
  cause: fc.constantFrom('its node', 'any server', 'all servers', 'one node'),
  faulty: node,
  /** That node cannot create a sandbox on the release. */
  breaksSandbox: fc.constantFrom(true, false, false, false),
  /** An unrelated application on this node does not start again, so the owner follows the printed override. */
  blog: fc.option(node, { freq: 2 }),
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
  /** Applications that have been in a crash loop for a day, and the length of their runs. */
  loops: fc.array(fc.tuple(node, fc.boolean(), fc.integer({ min: 1, max: 900 })), { maxLength: 3 }),
  /** The node of an operator that exits whenever a server restarts, because it loses its Lease. */
  operator: node,
  jobs: fc.uniqueArray(fc.tuple(node, minutes(15)), { maxLength: 3, selector: ([name]) => name }),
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
      const played = await sample(badReleases, 2 * seed + Number(macs));
      const { failure, uptime, cause, faulty, breaksSandbox, blog, delay, jobs, runs, ...victim } = played;
      const [owner, pods] = [await declaringOwner(macs), new ScriptedPods()];
      const upgradedAt = new Map<string, number>();
      pods.controllers.push(() => {
        for (const name of NODES)
          if (pods.releaseOf(name) === PATCH && !upgradedAt.has(name)) upgradedAt.set(name, pods.seconds);
      });
      const harmfulAt = (name: string) => (upgradedAt.get(name) ?? Number.POSITIVE_INFINITY) + delay;
      const servers = NODES.slice(0, 3);
      const brokenAt = {
        'its node': harmfulAt,
        'any server': () => Math.min(...servers.map(harmfulAt)),
        'all servers': () => Math.max(...servers.map(harmfulAt)),
        'one node': (name: string) => harmfulAt(name === faulty ? name : ''),
      }[cause];
      const script: Script =
        failure === 'loops'
          ? { exitsAt: (startedAt, name) => Math.max(startedAt, brokenAt(name)) + uptime }
          : { health: (name) => (pods.seconds >= brokenAt(name) ? failure : undefined) };
      pods.workload('victim', { ...victim, isTied: victim.isTied && victim.kind !== 'DaemonSet', ...script });
      const lacksSandbox = () => breaksSandbox && pods.releaseOf(faulty) === PATCH;
      pods.sandboxErrorOn = (name) => (name === faulty && lacksSandbox() ? 'no network plugin' : undefined);
      if (blog !== null) pods.workload('blog', { node: blog, health: (_, isNew) => (isNew ? 'creating' : undefined) });
      for (const name of NODES) pods.workload(`web-${name}`, { node: name });
      for (const [name, seconds] of jobs) pods.busyRunner(name, seconds);

      const spreadTo: string[] = [];
      const beforeStep: JobOptions['beforeStep'] = (state, { action, host }) => {
        const isSpreading = action === 'restart-service' && !pods.isRunDead && pods.releaseOf(host) !== PATCH;
        if (isSpreading && (lacksSandbox() || pods.failingSeconds('victim') > EVICTION_SECONDS)) spreadTo.push(host);
        return state;
      };
      const story = [JSON.stringify(played)];
      let hasEnded = false;
      let wasKilled = false;
      let wayOn: Record<string, string> | undefined;
      for (const { isTrial, kill, pause } of [...runs, LAST_RUN, LAST_RUN]) {
        const startedAt = pods.seconds;
        const isDue = (steps: number) => steps === kill?.step || pods.seconds - startedAt >= kill?.second;
        const next = NODES.find((_, index) => owner.running()[index] !== PATCH);
        // The override accepts all that has failed, so the owner gives it only while the blog is the only failure.
        const fresh = isTrial && next && !wasKilled ? { mode: 'upgrade', host: next } : { mode: 'upgrade' };
        const form = wayOn && pods.failingSeconds('victim') < 0 ? wayOn : fresh;
        const run = await owner.on.manual(form, pods.killedWhen(isDue, { beforeStep }));
        wasKilled ||= pods.isRunDead;
        story.push(`${JSON.stringify(form)} at ${startedAt} s: ${textOf(run)}`);
        const isVisible = lacksSandbox() || pods.failingSeconds('victim') >= 0;
        const isExposed = lacksSandbox() && !pods.isCordoned(faulty);
        expect([spreadTo, isGreen(run) && isVisible, isExposed], story.join('\n\n')).toEqual([[], false, false]);
        wayOn = /apps\/blog \(0 of 1.*To continue regardless/.test(textOf(run)) ? readWayOn(run) : undefined;
        const isOtherRecord = textOf(run).includes('but this run is for');
        // Nothing else is wrong, so a run that was left alone has no other reason to fail.
        if (!wasKilled && !isVisible && !wayOn && !isOtherRecord) expect(isGreen(run), story.join('\n\n')).toBe(true);
        hasEnded = isGreen(run) && owner.running().every((each) => each === PATCH);
        if (hasEnded) break;
        pods.pause(pause);
      }
      if (hasEnded || !(lacksSandbox() || pods.failingSeconds('victim') >= 0)) return;

      pods.pause(2400);
      const status = await owner.on.manual({ mode: 'status' }, pods.options);
      const named = lacksSandbox() ? `${faulty} could not start a pod` : 'has probably broken .*/victim';
      expect(textOf(status), story.join('\n\n')).toMatch(new RegExp(`${named}.*To give this release up`));
    },
  );

  test.each(SEEDS)('unrelated trouble needs no person, seed %i', SLOW, async (seed) => {
    const played = await sample(troubles, 2 * seed + Number(macs));
    const { flaps, edits, loops, operator, jobs, sleepsAt, hasTrial } = played;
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
        'crashes once': { exitsAt: (startedAt: number) => (startedAt < at ? at : undefined) },
      };
      pods.workload(`edited-${index}`, { ...place, ...scripts[edit] });
    }
    for (const [index, [name, isTied, uptime]] of loops.entries())
      pods.workload(`looping-${index}`, { node: name, isTied, exitsAt: (startedAt) => startedAt + uptime });
    pods.workload('operator', {
      node: operator,
      exitsAt: (startedAt) => pods.serverRestarts.find((at) => at > startedAt) + 15,
    });
    for (const [name, seconds] of jobs) pods.busyRunner(name, seconds);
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
      expect(isGreen(run), `${JSON.stringify(played)}\n${textOf(run)}`).toBe(true);
      // Until the replacement of an evicted pod has crashed, nothing shows a new run that its workload is in a loop.
      pods.pause(120 + Math.max(0, ...loops.map(([, , uptime]) => uptime)));
    }
  });
});
