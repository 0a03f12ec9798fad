import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { JobOptions } from '../../docs/on-github.js';
import { minis } from '../../docs/samples/operator.js';
import { propertyRuns } from '../../helpers/property-runs.js';
import { exitsOnce, powerOff, reconnect } from '../../model/events.js';
import type { State } from '../../model/fleet.js';
import { FragilePods } from '../../model/fragile-pods.js';
import { isGreen, textOf, upgradingOwner } from './upgrading-owner.js';

// A bot merges a good k3s release every week, and only harmless things happen. Nobody starts a manual run.
//
// FLEET_ROLE_WEEKS=N plays N weeks, FLEET_ROLE_RUNS=N plays the seeds 1 to N, and `-t 'seed 7$'` selects one of them.

const WEEKS = Number(process.env.FLEET_ROLE_WEEKS ?? 6);
const LAPTOP = 'mini4';
const WEEK_SECONDS = 7 * 24 * 3600;

const rarely = fc.integer({ min: 1, max: 4 }).map((pick) => pick === 1);
const weeks = fc.record({
  isMinor: rarely,
  isAsleep: fc.boolean(),
  /** The numbers of the steps before which the lid closes or opens. An upgrade of five nodes has about 30. */
  lid: fc.array(fc.nat(32), { maxLength: 2 }),
  hasSlowPull: rarely,
  /** The hosts on which k3s exits once at its next start. */
  exits: fc.subarray(minis(1, 2, 3, 4, 5), { maxLength: 2 }),
});

const moveLid = (state: State): State => (state.machines[LAPTOP].at === 'up' ? powerOff : reconnect)(state, LAPTOP);

function happenings({ lid, exits }, { options }: FragilePods): JobOptions {
  let count = 0;
  return {
    ...options,
    beforeStep(state, step) {
      const { action, host } = step;
      options.beforeStep(state, step);
      const movesLid = lid.includes(count++);
      if (action === 'restart-service' && exits.includes(host)) return exitsOnce(state, host);
      const isOwnRestart = host === LAPTOP && ['restart-service', 'await-ready'].includes(action);
      return movesLid && !isOwnRestart ? moveLid(state) : state;
    },
  };
}

function createPods(macs: boolean, hasDatabase: boolean): FragilePods {
  const pods = new FragilePods();
  pods.cronJob('sync');
  pods.volumeHelpers();
  pods.withFiles('exporter', 'mini1', 'DaemonSet');
  pods.replaced('listener', 'mini5', { kind: 'AutoscalingListener' }, { spec: { restartPolicy: 'Never' } });
  pods.bare('toolbox', 'mini2');
  pods.debugger('finished-debugger', 'mini1', 'Succeeded');
  if (!macs) pods.debugger('forgotten-debugger', 'mini5', 'Running');
  pods.deploy('web', 'mini2');
  pods.deploy('chat', LAPTOP);
  pods.deploy('photos', 'mini3', { volume: 'local-path' });
  pods.deploy('notes', LAPTOP, { volume: 'local-path' });
  if (hasDatabase) {
    pods.database('pg', 'mini3');
    pods.instanceManager('mini5', true);
  }
  return pods;
}

describe.each([
  ['on Macs', true],
  ['under systemd', false],
])('%s', (_, macs) => {
  const seeds = Array.from({ length: propertyRuns(2) }, (_, index) => index + 1);

  test.each(seeds)('weekly releases need no manual run: seed %i', { timeout: WEEKS * 60_000 }, async (seed) => {
    // A minor release needs an empty node, so the fleet with blocked evictions gets only patch releases.
    const hasDatabase = !macs && seed % 2 === 1;
    const [owner, pods] = [await upgradingOwner({ macs }), createPods(macs, hasDatabase)];
    const history: string[] = [];
    let [minor, patch] = [34, 10];
    const release = () => `v1.${minor}.${patch}+k3s1`;

    for (const week of await fc.sample(weeks, { seed, numRuns: WEEKS, plugins: [fc.unbiased()] })) {
      // Minor releases are months apart, so the last one has reached the servers by the next.
      const hasMinor = owner.running().every((each, index) => index > 2 || each.startsWith(`v1.${minor}.`));
      if (week.isMinor && hasMinor && !hasDatabase && minor < 37) minor++;
      patch++;
      owner.operator.happen(week.isAsleep ? powerOff : reconnect, LAPTOP);
      pods.slowDownNextPull(week.hasSlowPull ? 900 : 5);
      pods.busyRunner(`runner-${patch}`, 'mini5', 1200);
      pods.job(`helm-install-traefik-${patch}`, 'mini2', 40, { namespace: 'kube-system' });
      const { plan, apply } = await owner.merge(owner.declare(release()), happenings(week, pods));
      pods.pass(WEEK_SECONDS);
      const night = await owner.on.nightly(pods.options);

      history.push(`${release()} ${JSON.stringify(week)}: ${apply.check.title}`);
      const story = [...history, ...[plan, apply, night].map(textOf)].join('\n\n');
      // A pull that outlasts the step's time limit fails its run, because it cannot be told from a broken workload.
      const hasTimedOut = week.hasSlowPull && textOf(apply).includes('These workloads are less ready than before');
      expect([isGreen(plan), isGreen(apply) || hasTimedOut, isGreen(night)], story).toEqual([true, true, true]);
      expect([...pods.lost], story).toEqual([]);
      if (hasTimedOut) continue;
      const outdated = Object.keys(owner.session.state.machines).filter((_, n) => owner.running()[n] !== release());
      expect([[], [LAPTOP]], story).toContainEqual(outdated);
      expect(textOf(night), story).not.toContain('unfinished');
      // A laptop that has woken since still needs the release.
      if (outdated.length === 0)
        expect(
          owner.on.github.issues.filter(({ state }) => state === 'open'),
          story,
        ).toEqual([]);
    }

    owner.operator.happen(reconnect, LAPTOP);
    pods.slowDownNextPull(5);
    const { apply } = await owner.merge(owner.unrelated, pods.options);
    expect([isGreen(apply), owner.running()], textOf(apply)).toEqual([true, Array(5).fill(release())]);
    expect(Object.values(owner.session.state.nodes).filter(({ cordoned }) => cordoned)).toEqual([]);
    if (hasDatabase) expect([pods.downtime.pg, pods.downtime.photos]).toEqual([undefined, undefined]);
  });
});
