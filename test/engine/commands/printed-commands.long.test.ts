import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Job, JobOptions } from '../../docs/on-github.js';
import { propertyRuns } from '../../helpers/property-runs.js';
import type { Simulation } from '../../model/clients.js';
import { withMachine, withNode } from '../../model/fleet.js';
import { HINDRANCES } from '../../model/hindering-pods.js';
import { withVersions } from '../../model/maintenance.js';
import { ScriptedPods } from '../../model/scripted-pods.js';
import { StatefulPods } from '../../model/stateful-pods.js';
import type { Form } from '../../workstation/init/workflow/workflow-inputs.js';
import {
  declaringOwner,
  isGreen,
  MINOR,
  NEXT_MINOR,
  OLD,
  PATCH,
  textOf,
  type UpgradingOwner,
  upgradingOwner,
} from './upgrading-owner.js';

// The advice of a report is followed to its end, from the text of the check run alone.

const SLOW = { timeout: 600_000 };
const everyNode = (version: string) => Array(5).fill(version);

/** As pkg/etcd/etcd.go of k3s words it. */
const NO_MEMBER =
  'level=info msg="Failed to test etcd connection: this server is not a member of the etcd cluster. Found [mini2-1=https://100.64.0.2:2380], expect: mini2-1=https://100.64.0.9:2380"';

/** The server's next container gets another address, so k3s works there again only after a rejoin. */
function losingMembership(host: string, pods: JobOptions = {}): JobOptions {
  let phase: 'before' | 'lost' | 'rejoined' = 'before';
  return {
    ...pods,
    readLog: (name) =>
      name === host && phase === 'lost'
        ? ['level=error msg="Sending HTTP 503"', NO_MEMBER]
        : ['no space left on device'],
    beforeStep(before, step) {
      const state = pods.beforeStep?.(before, step) ?? before;
      const next = { 'restart-service': phase === 'before' && 'lost', 'set-datastore-aside': 'rejoined' }[step.action];
      if (step.host !== host || !next) return state;
      phase = next;
      return withMachine(state, host, { crashes: phase === 'lost' ? 'server' : null });
    },
  };
}

const toForm = (fields: string): Form =>
  Object.fromEntries(
    fields.split(', ').map((field) => field.split(': ').map((word) => (word === 'true' ? true : word))),
  );

interface Offer {
  /** The version to merge first. */
  readonly version?: string;
  readonly forms: readonly Form[];
}

/** Each sentence that names manual runs, or a release for the whole cluster, is one offer. */
function readOffers(job: Job): readonly Offer[] {
  // The warnings repeat the advice of a check that the owner has chosen to ignore.
  return textOf(job)
    .split('**Preflight warnings**')[0]
    .split(/(?<=[.:])\s+(?=[A-Z(-])/)
    .flatMap((sentence): Offer | [] => {
      const runs = sentence.matchAll(/(?:(\S+: \S+) in the workflow's form|the workflow) \((.*?)\)/g);
      const forms = [...runs].map(([, field, fields]) => toForm(field ? `${fields}, ${field}` : fields));
      const [, exact, minor] = /(?:eclare|Keep|Upgrade to) (?:(v[\d.]+[+-]k3s\d)|(v1\.\d+) first)/.exec(sentence) ?? [];
      const version = exact?.replace('-', '+') ?? (minor && `${minor}.4+k3s1`);
      // These need a repair by hand, or an edit for single hosts.
      if (/fix that|fixed the|later release that|only \(as the host variable/.test(sentence)) return [];
      return forms.length > 0 || version ? { version, forms } : [];
    });
}

describe.each([true, false])('a server that is no longer a member after its upgrade (Macs: %s)', SLOW, (macs) => {
  test.each([PATCH, MINOR])('to %s gets a rejoin, and the upgrade continues', async (release) => {
    const [owner, options] = [await upgradingOwner({ macs }), losingMembership('mini2')];
    const { apply } = await owner.merge(owner.declare(release), options);
    const reports = [apply, await owner.on.nightly(options), await owner.on.manual({ mode: 'status' }, options)];
    reports.push(await owner.propose(owner.unrelated));
    const rejoin = { mode: 'rejoin', host: 'mini2' };
    for (const report of reports) {
      expect(readOffers(report)[0]?.forms[0], textOf(report)).toEqual(rejoin);
      expect(textOf(report)).not.toMatch(/give this release up|at fault|fix that|damaged/i);
    }
    for (const form of readOffers(apply)[0].forms) {
      const run = await owner.on.manual(form, options);
      expect(isGreen(run), textOf(run)).toBe(true);
    }
    expect(owner.running()).toEqual(everyNode(release));
    expect((await owner.on.nightly(options)).check.title).toMatch(/^Nothing to do/);
  });
});

test('a server that is no longer a member after its restart gets a rejoin too', SLOW, async () => {
  const [owner, options] = [await upgradingOwner(), losingMembership('mini3')];
  const failed = await owner.on.manual({ mode: 'restart' }, options);
  const [{ forms }] = readOffers(failed);
  expect(forms, textOf(failed)).toEqual([{ mode: 'rejoin', host: 'mini3' }, { mode: 'restart' }]);
  for (const form of forms) expect(isGreen(await owner.on.manual(form, options))).toBe(true);
});

describe('a version', SLOW, () => {
  test.each(['no run', 'a nightly check', 'a run that is still at work'])(
    'is checked from the release that the nodes run, after %s',
    async (history) => {
      const owner = await upgradingOwner({ macs: false });
      if (history === 'a nightly check') await owner.on.nightly();
      if (history.endsWith('at work')) {
        const { check } = await owner.push(owner.declare(PATCH));
        Object.assign(check, { status: 'in_progress', conclusion: null, completedAt: null });
        check.history.splice(1);
      }
      await owner.on.propose('first', owner.declare(MINOR));
      owner.on.mergeWithoutJob('first', 'squash');
      const red = await owner.on.propose('second', owner.declare(NEXT_MINOR));
      expect([isGreen(red), textOf(red)]).toEqual([false, expect.stringContaining('skips a minor release')]);

      await owner.on.manual(readOffers(red)[0].forms[0]);
      expect(isGreen(await owner.on.pullRequest('second'))).toBe(true);
      expect([isGreen(await owner.on.merge('second')), owner.running()]).toEqual([true, everyNode(NEXT_MINOR)]);
    },
  );

  test('that is out of reach gets the same next release for servers and agents', async () => {
    const owner = await upgradingOwner();
    owner.operator.happen(withVersions, 'v1.33.6+k3s1');
    const { apply } = await owner.merge(owner.declare(MINOR));
    expect([...new Set(textOf(apply).match(/Upgrade to v\S+/g))]).toEqual(['Upgrade to v1.33.7+k3s3']);
  });

  test('cannot be reverted after a finished minor upgrade, and no report offers an override for that', async () => {
    const owner = await upgradingOwner({ macs: false });
    await owner.merge(owner.declare(MINOR));
    const { plan, apply } = await owner.merge(owner.declare(OLD));
    for (const job of [plan, apply, await owner.on.manual({ mode: 'upgrade' })]) {
      expect([isGreen(job), textOf(job)]).toEqual([false, expect.stringContaining(`Keep ${MINOR}`)]);
      expect(textOf(job)).not.toContain('ignore-preflight');
    }
    const again = await owner.merge(owner.declare(MINOR));
    expect([isGreen(again.plan), isGreen(again.apply), again.apply.restarted]).toEqual([true, true, []]);
  });
});

test('no override is offered beside a failure that has none', SLOW, async () => {
  const [owner, pods] = [await upgradingOwner(), new StatefulPods()];
  pods.guarded('web', 'mini3', 'strict');
  pods.onLonghorn('archive', 'mini4');
  const { apply } = await owner.merge(owner.declare(PATCH), pods.options);
  expect(textOf(apply)).toMatch(/disruption-budgets failed.*maxUnavailable: 1\..*No override lifts this/s);
  expect(textOf(apply)).not.toContain('ignore-preflight');
});

// FLEET_ROLE_RUNS=N plays the seeds 1 to N.
const seeds = Array.from({ length: propertyRuns(8) }, (_, index) => index + 1);
const stories = fc.record({
  workloads: fc.array(
    fc.tuple(fc.constantFrom(...Object.keys(HINDRANCES)), fc.constantFrom('mini2', 'mini3', 'mini5')),
    {
      maxLength: 2,
    },
  ),
  release: fc.constantFrom(PATCH, PATCH, MINOR, NEXT_MINOR),
  fault: fc.constantFrom('none', 'membership', 'crash', 'revert'),
  reader: fc.constantFrom('merge', 'upgrade', 'nightly', 'nightly', 'status'),
  picks: fc.array(fc.nat(11), { minLength: 8, maxLength: 8 }),
});

/** The title has the verdict, and the next line the first cause. What the run has done before does not count. */
const causeOf = (job: Job): string =>
  textOf(job)
    .split('\n', 2)
    .join(' ')
    .replace(/Partly done.*?\. |\(http.*?\)/g, '');

test.each(seeds)('each printed command ends green or names a new cause: seed %i', SLOW, async (seed) => {
  const [story] = await fc.sample(stories, { seed, numRuns: 1, plugins: [fc.unbiased()] });
  const [owner, pods] = [await upgradingOwner({ macs: seed % 3 !== 0 }), new StatefulPods()];
  for (const [index, [hindrance, node]] of story.workloads.entries()) HINDRANCES[hindrance](pods, node, `app${index}`);
  const options = story.fault === 'membership' ? losingMembership('mini3', pods.options) : pods.options;
  if (story.fault === 'crash') owner.breakRelease(story.release);
  const merge = async (version: string) =>
    (await owner.merge(() => [owner.declare(version)(), owner.unrelated()], options)).apply;

  let report: Job = await merge(story.release);
  if (story.fault === 'revert') report = await merge(OLD);
  // A later report that sends the owner back into this refusal has named no new cause either.
  const causes = [causeOf(report)];
  if (story.reader === 'upgrade') report = await owner.on.manual({ mode: 'upgrade' }, options);
  if (story.reader === 'nightly') report = await owner.on.nightly(options);
  if (story.reader === 'status') report = await owner.on.manual({ mode: 'status' }, options);
  const history = [JSON.stringify(story), textOf(report)];
  causes.push(causeOf(report));
  for (const pick of story.picks) {
    const offers = readOffers(report);
    if (offers.length === 0) return;
    const { version, forms } = offers[pick % offers.length];
    history.push(`Following ${JSON.stringify({ version, forms })}`);
    if (version !== undefined) report = await merge(version);
    for (const form of forms) {
      report = await owner.on.manual(form, options);
      if (!isGreen(report)) break;
    }
    history.push(textOf(report));
    if (isGreen(report)) return;
    expect(causes, history.join('\n\n')).not.toContain(causeOf(report));
    causes.push(causeOf(report));
  }
  expect.fail(`The advice does not end:\n${history.join('\n\n')}`);
});

/** Starts a run and ends it at this step. Returns the options of the next run, or null if this one had fewer steps. */
async function interrupt(
  start: (options: JobOptions) => Promise<Job>,
  pods: ScriptedPods,
  way: string,
  index: number,
): Promise<JobOptions | null> {
  let simulation: Simulation;
  let left: Pick<Simulation, 'state' | 'configMap'> | undefined;
  const { check } = await start({
    prepare(started) {
      simulation = started;
      pods.options.prepare(started);
    },
    inject(_step, attempt) {
      if (attempt === index) {
        left = structuredClone({ state: simulation.state, configMap: simulation.configMap });
        pods.isRunDead = way === 'a lost runner';
        process.listeners('SIGINT').at(-1)('SIGINT');
      }
      return pods.isRunDead ? 'fail' : undefined;
    },
  });
  if (left === undefined) return null;
  // A lost runner neither cleans up nor completes its check run.
  if (pods.isRunDead) {
    Object.assign(check, { status: 'in_progress', conclusion: null, completedAt: null });
    check.history.splice(1);
  } else left = undefined;
  return {
    prepare(next) {
      Object.assign(next, left, { now: 6 * 3_600_000 });
      left = undefined;
      pods.options.prepare(next);
    },
  };
}

const withPods = (): ScriptedPods => {
  const pods = new ScriptedPods();
  pods.workload('web', { node: 'mini2' });
  return pods;
};

/** The nightly check and a status name the same first command, which passes and leaves nothing to do. */
async function expectOneCommand({ on }: UpgradingOwner, options: JobOptions, step: number): Promise<void> {
  const night = await on.nightly(options);
  const story = `Step ${step}: ${textOf(night)}`;
  const form = readOffers(night)[0]?.forms[0];
  // A restart that ends during its snapshot has not begun.
  if (form === undefined)
    return expect([step, night.check.title], story).toEqual([0, expect.stringMatching(/^Nothing/)]);
  // A status lists its warnings below the folded candidates.
  const { check } = await on.manual({ mode: 'status' }, options);
  const status = { check: { ...check, summary: check.summary.replace(/<details.*?<\/details>/gs, '') } };
  expect(readOffers(status)[0]?.forms[0], `${story}\n${textOf(status)}`).toEqual(form);
  const run = await on.manual(form, options);
  expect(isGreen(run), `${story}\n${textOf(run)}`).toBe(true);
  expect((await on.nightly(options)).check.title, story).toMatch(/^Nothing to do/);
}

describe.each([
  ['a cancellation', true],
  ['a cancellation', false],
  ['a lost runner', true],
  ['a lost runner', false],
])("after %s (Macs: %s), the nightly check's first command finishes", SLOW, (way, macs) => {
  test.each([
    ['an upgrade', 25],
    ['a restart', 20],
  ])('%s at every step', async (work, fewestSteps) => {
    const [owner, pods] = [await upgradingOwner({ macs }), withPods()];
    for (let step = 0; ; step++) {
      const release = `v1.34.${10 + step}+k3s1`;
      const start = (options: JobOptions) =>
        work === 'a restart'
          ? owner.on.manual({ mode: 'restart' }, options)
          : owner.push(owner.declare(release), options);
      const options = await interrupt(start, pods, way, step);
      if (options === null) return expect(step).toBeGreaterThanOrEqual(fewestSteps);
      await expectOneCommand(owner, options, step);
      expect(owner.running()).toEqual(everyNode(work === 'a restart' ? OLD : release));
      expect(pods.schedulableNodes).toHaveLength(5);
    }
  });

  // The server's removal comes with the promotion of mini4, and has five times as many steps as the agent's.
  test.each(macs === (way === 'a lost runner') ? ['mini5', 'mini3'] : ['mini5'])(
    'the removal of %s at every step',
    async (host) => {
      for (let step = 0; ; step++) {
        const [owner, pods] = [await upgradingOwner({ macs }), withPods()];
        const remove = () => {
          owner.operator.declare('deleted', host);
          if (host === 'mini3') owner.operator.declare('server', 'mini4');
        };
        const options = await interrupt((all) => owner.push(remove, all), pods, way, step);
        if (options === null) return expect(step).toBeGreaterThanOrEqual(4);
        await expectOneCommand(owner, options, step);
        expect(Object.keys(owner.session.state.nodes)).not.toContain(host);
      }
    },
  );
});

describe('the cordon of an interrupted upgrade', SLOW, () => {
  // The fourth step waits for mini2, and the third restarts it.
  test.each([2, 3])('is no drift at step %i, and a re-run of the merge only lifts it', async (step) => {
    const [owner, pods] = [await upgradingOwner(), withPods()];
    const options = await interrupt((all) => owner.push(owner.declare(PATCH), all), pods, 'a lost runner', step);
    const night = await owner.on.nightly(options);
    const again = await owner.watch((all) => owner.on.push(all), options);
    expect([isGreen(night), isGreen(again), again.restarted]).toEqual([true, false, []]);
    expect(again.check.title).toMatch(/^Refused: An upgrade to \S+ has not finished/);
    expect([textOf(night), pods.isCordoned('mini2')]).toEqual([expect.stringContaining('mini2 is cordoned.'), false]);
    for (const report of [night, again]) expect(readOffers(report)[0].forms).toEqual([{ mode: 'upgrade' }]);
  });

  test('is named too if the run was lost between the drain and its record of the node', async () => {
    const [owner, pods] = [await upgradingOwner(), withPods()];
    const options = await interrupt((all) => owner.push(owner.declare(PATCH), all), pods, 'a cancellation', 1);
    owner.operator.happen(withNode, 'mini2', { cordoned: true });
    expect(textOf(await owner.on.nightly(options))).toMatch(
      /^A restart or upgrade is unfinished.*mini2 is cordoned\./s,
    );
  });

  test('gets the way back as its first command once the release has been reverted', async () => {
    const [owner, pods] = [await declaringOwner(true), withPods()];
    const options = await interrupt((all) => owner.on.manual({ mode: 'upgrade' }, all), pods, 'a cancellation', 3);
    owner.declare(OLD)();
    owner.session.commit();
    for (const form of readOffers(await owner.on.nightly(options))[0].forms)
      expect(isGreen(await owner.on.manual(form, options))).toBe(true);
    expect(owner.running()).toEqual(everyNode(OLD));
  });
});
