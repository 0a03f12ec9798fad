import { describe, expect, test } from 'vitest';
import { minis } from '../../docs/samples/operator.js';
import { type Script, ScriptedPods } from '../../model/scripted-pods.js';
import {
  declaringOwner,
  FIX,
  isGreen,
  OLD,
  PATCH,
  readWayOn,
  textOf,
  type UpgradingOwner,
  upgradingOwner,
} from './upgrading-owner.js';

// What each operation does about the baseline of the workloads. whole-cluster.long.test.ts has the properties.

const SLOW = { timeout: 180_000 };
const NODES = minis(1, 2, 3, 4, 5);
const DAY = 86_400;

const upgraded = (owner: UpgradingOwner, release = PATCH) =>
  NODES.filter((_, index) => owner.running()[index] === release);
const storedIn = (pods: ScriptedPods) => pods.get('configmaps', 'fleet-role', 'kube-system').data ?? {};

/** The clock of a run does not follow the time of the pods. */
function backdate(pods: ScriptedPods, seconds: number): void {
  const baseline = JSON.parse(storedIn(pods).baseline);
  storedIn(pods).baseline = JSON.stringify({ ...baseline, savedAt: baseline.savedAt - seconds * 1000 });
}

describe('a day after the trial of one server, an application on an agent fails', SLOW, () => {
  async function setUp(isCause = (pods: ScriptedPods) => NODES.some((node) => pods.releaseOf(node) === PATCH)) {
    const [owner, pods] = [await declaringOwner(true), new ScriptedPods()];
    pods.workload('ingress', {
      node: 'mini5',
      health: () => (pods.seconds > DAY / 2 && isCause(pods) ? 'crashing' : undefined),
    });
    expect(isGreen(await owner.on.manual({ mode: 'upgrade', host: 'mini3' }, pods.options))).toBe(true);
    pods.pause(DAY);
    return { owner, pods };
  }

  test('status, the night and the next run name the release, and their way back repairs it', async () => {
    const { owner, pods } = await setUp();
    const jobs = [await owner.on.nightly(pods.options)];
    for (const mode of ['status', 'upgrade']) jobs.push(await owner.on.manual({ mode }, pods.options));
    for (const job of jobs) {
      expect(isGreen(job)).toBe(false);
      expect(textOf(job)).toContain(`k3s ${PATCH} has probably broken Deployment apps/ingress`);
      expect(textOf(job)).toContain(
        'declare v1.34.7-k3s1 again, and run the workflow (mode: upgrade, ignore-preflight: upgrade-path)',
      );
    }
    expect(upgraded(owner)).toEqual(['mini3']);
    await owner.merge(owner.declare(OLD), pods.options);
    const back = await owner.on.manual({ mode: 'upgrade', 'ignore-preflight': 'upgrade-path' }, pods.options);
    expect([isGreen(back), pods.isUp('ingress'), storedIn(pods)], textOf(back)).toEqual([true, true, {}]);
  });

  test('if that is unrelated, the printed command finishes the upgrade without waiting for it', async () => {
    const { owner, pods } = await setUp(() => true);
    const startedAt = pods.seconds;
    const rest = await owner.on.manual(readWayOn(await owner.on.nightly(pods.options)), pods.options);
    expect([isGreen(rest), upgraded(owner), storedIn(pods)], textOf(rest)).toEqual([true, NODES, {}]);
    expect(pods.seconds - startedAt).toBeLessThan(600);
  });

  test('a release with a fix needs no override', async () => {
    const { owner, pods } = await setUp();
    await owner.merge(owner.declare(FIX), pods.options);
    const fix = await owner.on.manual({ mode: 'upgrade' }, pods.options);
    expect([isGreen(fix), upgraded(owner, FIX), pods.isUp('ingress')], textOf(fix)).toEqual([true, NODES, true]);
  });

  test('a release with the same fault stops once it has replaced the first', async () => {
    const { owner, pods } = await setUp((each) => NODES.some((node) => each.releaseOf(node) !== OLD));
    await owner.merge(owner.declare(FIX), pods.options);
    const fix = await owner.on.manual({ mode: 'upgrade' }, pods.options);
    expect([isGreen(fix), upgraded(owner, FIX)], textOf(fix)).toEqual([false, minis(2, 3)]);
    expect(textOf(await owner.on.nightly(pods.options))).toContain(`k3s ${FIX} has probably broken`);
  });

  test('the release reaches no other node a year later either', async () => {
    const { owner, pods } = await setUp();
    backdate(pods, 365 * DAY);
    const jobs = [await owner.on.nightly(pods.options), await owner.on.manual({ mode: 'upgrade' }, pods.options)];
    expect([jobs.map(isGreen), upgraded(owner)]).toEqual([[false, false], ['mini3']]);
  });
});

describe('an upgrade', SLOW, () => {
  test('stops before the next node if a workload fails while that waits for a job', async () => {
    const [owner, pods] = [await upgradingOwner(), new ScriptedPods()];
    pods.workload('ingress', { node: 'mini5', health: () => (pods.seconds > 900 ? 'unready' : undefined) });
    pods.workload('web', { node: 'mini3' });
    pods.busyRunner('mini3', 1800);
    const { apply } = await owner.merge(owner.declare(PATCH), pods.options);
    expect([upgraded(owner), pods.evicted, pods.isCordoned('mini3')]).toEqual([['mini2'], [], false]);
    expect(textOf(apply)).toMatch(/apps\/ingress.*may be unrelated[\s\S]*To give this release up, declare/);
    expect(isGreen(await owner.on.manual(readWayOn(apply), pods.options))).toBe(true);
  });

  test('of one server that has failed is continued by the command in its status', async () => {
    const [owner, pods] = [await declaringOwner(true), new ScriptedPods()];
    pods.workload('ingress', {
      node: 'mini5',
      health: () => (pods.releaseOf('mini1') === PATCH ? 'crashing' : undefined),
    });
    await owner.on.manual({ mode: 'upgrade', host: 'mini1' }, pods.options);
    const forced = await owner.on.manual(
      readWayOn(await owner.on.manual({ mode: 'status' }, pods.options)),
      pods.options,
    );
    expect(isGreen(forced), textOf(forced)).toBe(true);
  });

  test('of one agent that has failed is undone by the steps in its report', async () => {
    const [owner, pods] = [await declaringOwner(true), new ScriptedPods()];
    pods.workload('network', {
      kind: 'DaemonSet',
      health: (node) => (node > 'mini3' && pods.releaseOf(node) === PATCH ? 'crashing' : undefined),
    });
    for (const host of minis(1, 2, 3)) await owner.on.manual({ mode: 'upgrade', host }, pods.options);
    const text = textOf(await owner.on.manual({ mode: 'upgrade', host: 'mini4' }, pods.options));
    expect(text).toMatch(
      /again for mini4 and mini5 only.*\(mode: upgrade, host: mini4, ignore-preflight: upgrade-path\)/,
    );
    await owner.merge(owner.pin(OLD, 'mini4', 'mini5'), pods.options);
    const back = await owner.on.manual(
      { mode: 'upgrade', host: 'mini4', 'ignore-preflight': 'upgrade-path' },
      pods.options,
    );
    expect([isGreen(back), pods.failingSeconds('network')], textOf(back)).toEqual([true, -1]);
  });

  test('of the last node alone ends the baseline', async () => {
    const [owner, pods] = [await declaringOwner(false), new ScriptedPods()];
    pods.workload('web');
    for (const host of NODES) {
      await owner.on.manual({ mode: 'upgrade', host }, pods.options);
      expect('baseline' in storedIn(pods), host).toBe(host !== 'mini5');
    }
  });

  test('that release 19418044 has stopped for a DaemonSet goes on only once that has recovered', async () => {
    const [owner, pods] = [await upgradingOwner(), new ScriptedPods()];
    let isBroken = true;
    const health = (node: string) =>
      isBroken && node === 'mini2' && pods.releaseOf('mini3') === PATCH ? 'crashing' : undefined;
    pods.workload('network', { kind: 'DaemonSet', health });
    pods.workload('web', { node: 'mini3' });
    await owner.merge(owner.declare(PATCH), pods.options);
    // That release leaves the same record, no key `baseline`, and these counts.
    delete storedIn(pods).baseline;
    pods.get('nodes', 'mini3').metadata.annotations['fleet-role/ready-before'] =
      '{"DaemonSet apps/network":1,"Deployment apps/web":1,"DaemonSet apps/network on mini2":1}';

    expect(textOf(await owner.on.nightly(pods.options))).toContain('has probably broken DaemonSet apps/network');
    const first = await owner.merge(owner.unrelated, pods.options);
    expect([isGreen(first.apply), upgraded(owner)]).toEqual([false, minis(2, 3)]);
    isBroken = false;
    const second = await owner.merge(owner.unrelated, pods.options);
    expect([isGreen(second.apply), upgraded(owner)], textOf(second.apply)).toEqual([true, NODES]);
  });

  test.each([90, 550, 1500])(
    'of one server has put an application into a loop with runs of %i seconds',
    async (uptime) => {
      const [owner, pods] = [await declaringOwner(false), new ScriptedPods()];
      const exitsAt = (startedAt: number) => Math.max(startedAt, pods.serverRestarts[0] + 300) + uptime;
      pods.workload('operator', { node: 'mini5', exitsAt });
      await owner.on.manual({ mode: 'upgrade', host: 'mini2' }, pods.options);
      backdate(pods, DAY);
      for (const pause of [DAY, uptime / 3, uptime / 3]) {
        pods.pause(pause);
        const jobs = [await owner.on.nightly(pods.options), await owner.on.manual({ mode: 'upgrade' }, pods.options)];
        for (const job of jobs) expect(textOf(job)).toContain('has probably broken Deployment apps/operator');
      }
      expect(upgraded(owner)).toEqual(['mini2']);
    },
  );
});

describe('the printed override for an application that does not start again', SLOW, () => {
  async function setUp(isBroken: (pods: ScriptedPods, node: string) => boolean) {
    const [owner, pods] = [await upgradingOwner({ macs: false }), new ScriptedPods()];
    pods.workload('network', { kind: 'DaemonSet', health: (node) => (isBroken(pods, node) ? 'crashing' : undefined) });
    pods.workload('blog', { node: 'mini2', health: (_, isNew) => (isNew ? 'creating' : undefined) });
    const { apply } = await owner.merge(owner.declare(PATCH), pods.options);
    return { owner, pods, goOn: () => owner.on.manual(readWayOn(apply), pods.options) };
  }

  test('does not accept what the release breaks next', async () => {
    const { owner, goOn } = await setUp((pods, node) => node > 'mini3' && pods.releaseOf(node) === PATCH);
    const run = await goOn();
    expect([isGreen(run), upgraded(owner), textOf(run)]).toEqual([
      false,
      minis(1, 2, 3, 4),
      expect.stringContaining('apps/network'),
    ]);
  });

  test('does not accept what fails while the next drain waits for a job', async () => {
    const { owner, pods, goOn } = await setUp((each, node) => node === 'mini2' && each.seconds > 1500);
    pods.busyRunner('mini3', 1800);
    expect([isGreen(await goOn()), upgraded(owner)]).toEqual([false, ['mini2']]);
  });

  test('finishes a good upgrade', async () => {
    const { owner, goOn } = await setUp(() => false);
    expect([isGreen(await goOn()), upgraded(owner)]).toEqual([true, NODES]);
  });
});

describe('a workload does not start again after its eviction', SLOW, () => {
  async function setUp(node: string, script: Script = {}) {
    const [owner, pods] = [await upgradingOwner({ macs: false }), new ScriptedPods()];
    const image = { isPulled: () => false };
    pods.workload('web', {
      node,
      health: (_, isNew) => (isNew && !image.isPulled() ? 'creating' : undefined),
      ...script,
    });
    return { owner, pods, image };
  }
  const move = (owner: UpgradingOwner) => () => owner.session.run('move mini3 mini4');

  test('agents stay in the cluster, also in the next apply, until it does', async () => {
    const { owner, pods, image } = await setUp('mini4');
    const { apply } = await owner.merge(() => {
      for (const host of minis(4, 5)) owner.operator.declare('deleted', host);
    }, pods.options);
    for (const job of [apply, await owner.on.manual({ mode: 'apply' }, pods.options)]) {
      expect([isGreen(job), textOf(job)]).toEqual([false, expect.stringContaining('Deployment apps/web')]);
      expect(minis(4, 5).map((host) => [owner.session.state.machines[host].agent, pods.isCordoned(host)])).toEqual(
        Array(2).fill(['runs', false]),
      );
    }
    image.isPulled = () => true;
    expect(isGreen(await owner.on.manual({ mode: 'apply' }, pods.options))).toBe(true);
  });

  test('the printed command removes the agent regardless', async () => {
    const { owner, pods } = await setUp('mini5');
    const { apply } = await owner.merge(() => owner.operator.declare('deleted', 'mini5'), pods.options);
    const forced = await owner.on.manual(readWayOn(apply), pods.options);
    expect(forced.check.title).toBe('Applied: Remove mini5 from the cluster.');
  });

  test('a move finishes, its title names the workload, and the next pull request is green', async () => {
    const { owner, pods } = await setUp('mini4');
    const { apply } = await owner.merge(move(owner), pods.options);
    const { mini3, mini4 } = owner.session.state.machines;
    expect([isGreen(apply), mini3.agent, mini4.server]).toEqual([false, 'runs', 'runs']);
    expect(apply.check.title).toBe('The change is complete, but Deployment apps/web has not recovered.');
    const next = await owner.merge(owner.unrelated, pods.options);
    expect([next.plan, next.apply].map(isGreen)).toEqual([true, true]);
  });

  test('a server that is replaced leaves regardless, and the run is red', async () => {
    const { owner, pods } = await setUp('mini3');
    const { apply } = await owner.merge(() => {
      owner.operator.declare('server', 'mini4');
      owner.operator.declare('deleted', 'mini3');
    }, pods.options);
    expect([apply.check.title, pods.get('nodes', 'mini3')]).toEqual([
      expect.stringContaining('apps/web has not'),
      null,
    ]);
  });

  test('a move is green if it does by the end of the run', async () => {
    const { owner, pods, image } = await setUp('mini4');
    image.isPulled = () => pods.seconds > 900;
    const { apply } = await owner.merge(move(owner), pods.options);
    expect([isGreen(apply), textOf(apply)]).toEqual([true, expect.not.stringContaining('workloads-not-ready')]);
  });

  test('a drain fails, and leaves the node taken out', async () => {
    const { owner, pods } = await setUp('mini4');
    const screen = await owner.session.run('drain mini4', { ...pods.options, exitCode: 1 });
    expect([screen, pods.isCordoned('mini4')]).toEqual([expect.stringContaining('apps/web has not recovered'), true]);
  });

  test('a drain names an evicted application that may depend on such a pod, and a removal stops for it', async () => {
    const { owner, pods } = await setUp('mini5', { isTied: true, health: undefined });
    const shop = () => ({ node: 'mini5', health: () => (pods.isUp('web') ? undefined : 'crashing') });
    pods.workload('shop', shop());
    expect(await owner.session.run('drain mini5', pods.options)).toContain('apps/shop');
    await owner.session.run('uncordon mini5', pods.options);
    pods.workload('blog', shop());
    await owner.merge(() => owner.operator.declare('deleted', 'mini5'), pods.options);
    const forced = await owner.on.manual(
      { mode: 'apply', 'ignore-preflight': 'local-volumes,pod-placement' },
      pods.options,
    );
    expect(forced.check.title).toMatch(/^The removal failed on mini5/);
  });

  test('a drain neither waits nor fails if it can run only on that node, nor for what depends on it', async () => {
    const { owner, pods } = await setUp('mini4', { isTied: true });
    pods.workload('shop', { namespace: 'shop', health: () => (pods.isUp('web') ? undefined : 'crashing') });
    await owner.session.run('drain mini4', pods.options);
    expect([pods.isUp('shop'), pods.seconds < 30]).toEqual([false, true]);
  });
});

describe('a removal', SLOW, () => {
  test('of two agents keeps a replica of what runs on both', async () => {
    const [owner, pods] = [await upgradingOwner(), new ScriptedPods()];
    for (const node of minis(4, 5)) pods.workload(`web-${node}`, { node });
    let wereBothDown = false;
    pods.controllers.push(() => (wereBothDown ||= !pods.isUp('web-mini4') && !pods.isUp('web-mini5')));
    const { apply } = await owner.merge(() => {
      for (const host of minis(4, 5)) owner.operator.declare('deleted', host);
    }, pods.options);
    expect([isGreen(apply), pods.evicted.length > 1, wereBothDown], textOf(apply)).toEqual([true, true, false]);
  });

  test('is red if a workload elsewhere fails once the node has stopped', async () => {
    const [owner, pods] = [await upgradingOwner(), new ScriptedPods()];
    let hasStopped = false;
    pods.workload('files', { health: () => (hasStopped ? 'crashing' : undefined) });
    const { apply } = await owner.merge(() => owner.operator.declare('deleted', 'mini5'), {
      ...pods.options,
      beforeStep(state, { action }) {
        hasStopped ||= action === 'stop-service';
        return state;
      },
    });
    expect([isGreen(apply), apply.check.title]).toEqual([false, expect.stringContaining('apps/files')]);
  });
});
