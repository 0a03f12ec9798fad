import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CRASHING, putDnsDeployment, putDnsPod, putPod, READY } from '../../adapters/kubernetes/objects.js';
import type { JobOptions } from '../../docs/on-github.js';
import { minis } from '../../docs/samples/operator.js';
import { plainTextOf } from '../../helpers/check-text.js';
import { propertyRuns } from '../../helpers/property-runs.js';
import { BreakingPods, type Damage } from '../../model/breaking-pods.js';
import { powerOff, reconnect } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { withVersions } from '../../model/maintenance.js';
import {
  FIX,
  failing,
  follow,
  isGreen,
  MINOR,
  NO_IMAGE,
  OLD,
  PATCH,
  readWayBack,
  textOf,
  type UpgradingOwner,
  upgradingOwner,
} from './upgrading-owner.js';

// A release leaves the Nodes Ready, and breaks their pods a little later. In the model, the order of an upgrade is mini2,
// mini3, mini1, mini4, mini5, and a Node is Ready 30 seconds after its restart.
//
// FLEET_ROLE_RUNS=N plays N releases for each runtime and kind of workload.

const SLOW = { timeout: 120_000 };
const NODES = minis(1, 2, 3, 4, 5);
const GO_BACK = { mode: 'upgrade', 'ignore-preflight': 'upgrade-path' };

async function setUp(damage: Partial<Damage> = {}, { macs = false, servers = 3 } = {}) {
  const owner = await upgradingOwner({ macs, servers });
  const { release = PATCH } = damage;
  const pods = new BreakingPods({ release, delay: 45, ...damage }, servers);
  return {
    owner,
    pods,
    services(namespace?: string) {
      for (const node of NODES) pods.service(`app-${node}`, node, namespace);
    },
    upgrade: async (options?: JobOptions) =>
      (await owner.merge(owner.declare(release), { ...pods.options, ...options })).apply,
    upgraded: () => NODES.filter((_, index) => owner.running()[index] === release),
    status: () => owner.on.manual({ mode: 'status' }, pods.options),
  };
}

const releases = fc.record({
  delay: fc.integer({ min: 0, max: 60 }),
  namespace: fc.constantFrom('apps', 'kube-system', 'longhorn-system'),
  servers: fc.constantFrom(3, 3, 1),
  /** Like k3s's load balancer, which has no probe. */
  hasImmuneDaemonSet: fc.boolean(),
  isLaptopAsleep: fc.boolean(),
});

describe.each([
  ['on Macs', true],
  ['under systemd', false],
])('%s', (_, macs) => {
  describe.each([
    ['a DaemonSet', 1],
    ['Deployments alone', 2],
  ])('a release that breaks %s stops within %i nodes, and its report leads back', async (kind, limit) => {
    const cases = await fc.sample(releases, {
      seed: 137 + limit + 2 * Number(macs),
      numRuns: propertyRuns(3),
      plugins: [fc.unbiased()],
    });
    const edges = [0, 60].map((delay) => ({ delay, namespace: 'apps', servers: 3, hasImmuneDaemonSet: true }));

    test.each([...edges, ...cases])('%j', SLOW, async ({ delay, namespace, servers, ...fleet }) => {
      const { owner, pods, services, upgrade, upgraded, status } = await setUp({ delay }, { macs, servers });
      services(namespace);
      if (kind === 'a DaemonSet') pods.daemonSet('network', namespace);
      if (fleet.hasImmuneDaemonSet) pods.daemonSet('balancer', 'kube-system', () => READY);
      if (fleet.isLaptopAsleep) owner.operator.happen(powerOff, 'mini5');

      const apply = await upgrade();
      expect(isGreen(apply), textOf(apply)).toBe(false);
      expect(upgraded().length, textOf(apply)).toBeLessThanOrEqual(limit);
      const steps = readWayBack(apply);
      if (kind === 'a DaemonSet') {
        const [report, night] = [await status(), await owner.on.nightly(pods.options)];
        expect([report, night].map((job) => [isGreen(job), readWayBack(job)])).toEqual(Array(2).fill([false, steps]));
        expect(night.check.title).toContain(`k3s ${PATCH} has probably broken DaemonSet ${namespace}/network`);
      }

      const startedAt = pods.seconds;
      await follow(owner, steps, pods.options);
      expect(pods.seconds - startedAt, 'the way back has waited for a later node').toBeLessThan(300);
      expect([upgraded(), isGreen(await status())]).toEqual([[], true]);
      // The pods of the laptop stay unready while it sleeps.
      if (!fleet.isLaptopAsleep) expect(pods.unready).toEqual([]);
    });
  });
});

describe('an upgrade stops', SLOW, () => {
  test('for a pod that is ready between its crashes', async () => {
    const { pods, upgrade, upgraded } = await setUp({ loops: true });
    pods.daemonSet('network', 'apps');
    expect([isGreen(await upgrade()), upgraded()]).toEqual([false, ['mini2']]);
  });

  test('at a later node if a finished one fails after its trial, and no later apply goes on', async () => {
    const { owner, pods, upgrade, upgraded } = await setUp({ delay: 110 });
    pods.daemonSet('network', 'apps', (node) => (node === 'mini2' ? undefined : READY));
    expect(textOf(await upgrade())).toContain(
      'DaemonSet apps/network (0 of 1 pods ready: network-mini2 on mini2 is in CrashLoopBackOff)',
    );
    const { apply } = await owner.merge(owner.unrelated, pods.options);
    expect([isGreen(apply), upgraded()]).toEqual([false, ['mini2', 'mini3']]);
  });

  test.each(['uncordon', 'await-workloads'])(
    'again after a run has ended at its step %s, although an apply came between',
    async (action) => {
      const { owner, pods, upgrade, upgraded } = await setUp({ delay: 0 });
      pods.daemonSet('network', 'apps');
      await upgrade({
        beforeStep(state, step) {
          if (step.action === action) process.listeners('SIGINT').at(-1)('SIGINT');
          return state;
        },
      });
      await owner.merge(owner.unrelated, pods.options);
      const retry = await owner.on.manual({ mode: 'upgrade' }, pods.options);
      expect([isGreen(retry), upgraded()], textOf(retry)).toEqual([false, ['mini2']]);
    },
  );

  test('at the first agent, and takes only the agents back from a minor release', async () => {
    const { owner, pods, upgrade, upgraded } = await setUp({ release: MINOR, onlyAgents: true });
    pods.daemonSet('network', 'apps');
    const steps = readWayBack(await upgrade());
    expect([upgraded(), readWayBack(await owner.on.nightly(pods.options))]).toEqual([minis(1, 2, 3, 4), steps]);
    await follow(owner, steps, pods.options);
    expect([upgraded(), pods.unready]).toEqual([minis(1, 2, 3), []]);
  });

  test('if pods have failed while it waited for the last node, which has fallen asleep', async () => {
    const { pods, upgrade, status } = await setUp({ delay: 400 });
    pods.daemonSet('network', 'apps');
    const apply = await upgrade({
      ...failing('drain', 'mini5'),
      beforeStep(state, { action, host }) {
        if (action !== 'drain' || host !== 'mini5') return state;
        pods.pass(600);
        return powerOff(state, host);
      },
    });
    expect([isGreen(apply), textOf(apply)]).toEqual([
      false,
      expect.stringMatching(
        /^The upgrade to \S+ failed\.\n.*DaemonSet apps\/network \(not ready on 4 nodes: [^()]*\)\. /,
      ),
    ]);
    expect(readWayBack(await status())).toContain(`declare ${OLD} again`);
  });
});

describe('a good release reaches every node', SLOW, () => {
  const GOOD = { delay: Number.POSITIVE_INFINITY };

  test('with at most four trials', async () => {
    const { pods, services, upgrade, upgraded } = await setUp(GOOD);
    services();
    pods.daemonSet('network', 'apps');
    expect([isGreen(await upgrade()), upgraded()]).toEqual([true, NODES]);
    expect(pods.seconds).toBeLessThanOrEqual(5 * (30 + 5) + 4 * 60);
  });

  test('beside pods that were broken or crash-looping before', async () => {
    const { pods, upgrade, upgraded } = await setUp(GOOD);
    pods.daemonSet('sensor', 'kube-system', (node) => (node === 'mini2' ? CRASHING : READY));
    pods.daemonSet('flaky', 'apps', () => {
      const lastState = { terminated: { startedAt: new Date(Date.now() - 120_000).toISOString() } };
      return pods.seconds % 70 < 45 ? { ...READY, containerStatuses: [{ lastState }] } : CRASHING;
    });
    const apply = await upgrade();
    expect([isGreen(apply), upgraded()], textOf(apply)).toEqual([true, NODES]);
  });

  test('although an application waits for its database on a finished laptop that sleeps', async () => {
    const { pods, upgrade, upgraded } = await setUp(GOOD);
    pods.deploy('db', 'mini4', { volume: 'local-path' });
    pods.keep(() => {
      const nodeName = pods.pod('shop-1')?.spec.nodeName ?? 'mini2';
      const isAwake = pods.get('nodes', 'mini4').status.conditions[0].status === 'True';
      putPod(pods, 'shop-1', { spec: { nodeName }, status: isAwake ? READY : CRASHING });
    });
    const apply = await upgrade({
      beforeStep: (state, { action, host }) =>
        action === 'drain' && host === 'mini5' ? powerOff(state, 'mini4') : state,
    });
    expect([isGreen(apply), upgraded()], textOf(apply)).toEqual([true, NODES]);
  });
});

describe('after a release has broken pods on several nodes', SLOW, () => {
  /** Every node has the release, because the pods fail only after the run. */
  async function breakAll(macs: boolean) {
    const fleet = await setUp({ delay: 900 }, { macs });
    fleet.pods.daemonSet('network', 'kube-system');
    fleet.services();
    expect(isGreen(await fleet.upgrade())).toBe(true);
    fleet.pods.pass(3600);
    return fleet;
  }

  test.each([true, false])('one run takes them all back, and is called a downgrade (Macs: %s)', async (macs) => {
    const { owner, pods } = await breakAll(macs);
    await owner.merge(owner.declare(OLD), pods.options);
    const back = await owner.on.manual(GO_BACK, pods.options);
    expect(back.check.title).toMatch(/^Done: Downgrade mini2, /);
    pods.pass(5);
    expect([owner.running(), pods.unready]).toEqual([Array(5).fill(OLD), []]);
  });

  test('the way back goes on past a workload that depends on a later node, and the last node waits for it', async () => {
    const { owner, pods } = await breakAll(false);
    const isDown = () => owner.running()[1] === OLD || pods.isCordoned('mini2');
    let hasFailed = false;
    pods.daemonSet('logs', 'apps', () => {
      hasFailed ||= isDown();
      return hasFailed ? CRASHING : READY;
    });
    await owner.merge(owner.declare(OLD), pods.options);
    const startedAt = pods.seconds;
    const back = await owner.on.manual(GO_BACK, pods.options);
    expect([back.check.title, owner.running()]).toEqual([
      `The downgrade to ${OLD} failed on mini5.`,
      Array(5).fill(OLD),
    ]);
    expect(textOf(back)).not.toContain('give this release up');
    expect(pods.seconds - startedAt).toBeLessThan(2 * 600);
  });

  test('on Macs, the way back passes an unready pod whose budget blocks its eviction', async () => {
    const { owner, pods } = await breakAll(true);
    pods.keep(() => {
      const status = owner.running()[2] === OLD ? READY : { conditions: CRASHING.conditions };
      putPod(pods, 'api-1', { spec: { nodeName: 'mini3' }, status });
    });
    pods.put('poddisruptionbudgets.policy', {
      metadata: { name: 'api', namespace: 'apps' },
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'api' } } },
      status: { disruptionsAllowed: 0, expectedPods: 1, desiredHealthy: 0, currentHealthy: 0 },
    });
    await owner.merge(owner.declare(OLD), pods.options);
    const back = await owner.on.manual(GO_BACK, pods.options);
    expect([isGreen(back), owner.running()], textOf(back)).toEqual([true, Array(5).fill(OLD)]);
  });

  test('under systemd, the way back leaves a working DNS pod in place, whose replacement would not start', async () => {
    const { owner, pods } = await breakAll(false);
    putDnsDeployment(pods, { abc: 1 });
    putDnsPod(pods, 'coredns-abc-1', 'mini2');
    await owner.merge(owner.declare(OLD), pods.options);
    const back = await owner.on.manual(GO_BACK, pods.options);
    expect([isGreen(back), owner.running()], textOf(back)).toEqual([true, Array(5).fill(OLD)]);
  });

  test('a release with a fix does not wait for them either', async () => {
    const { owner, pods, services, upgrade } = await setUp({ delay: 0 });
    services('kube-system');
    await upgrade();
    const { apply } = await owner.merge(owner.declare(FIX), pods.options);
    expect([isGreen(apply), owner.running(), pods.unready], textOf(apply)).toEqual([true, Array(5).fill(FIX), []]);
  });
});

describe('a status', SLOW, () => {
  test('still names the release after its upgrade was abandoned', async () => {
    const { owner, pods, upgrade, upgraded, status } = await setUp();
    pods.daemonSet('network', 'apps');
    await upgrade();
    await owner.session.run('upgrade --abandon', pods.options);
    await follow(owner, readWayBack(await status()), pods.options);
    expect([upgraded(), isGreen(await status())]).toEqual([[], true]);
  });

  test('does not blame the release for a DaemonSet that failed before a slow pull stopped it', async () => {
    const { pods, upgrade, status } = await setUp({ delay: Number.POSITIVE_INFINITY });
    pods.daemonSet('sensor', 'apps', (node) => (node === 'mini2' ? CRASHING : READY));
    pods.deploy('web', 'mini2');
    pods.slowDownNextPull(900);
    expect([isGreen(await upgrade()), isGreen(await status())]).toEqual([false, true]);
  });
});

test('a slow pull on a laptop that catches up takes no server back', SLOW, async () => {
  const { owner, pods, upgrade } = await setUp({ delay: Number.POSITIVE_INFINITY });
  owner.operator.happen(powerOff, 'mini5');
  await upgrade();
  owner.operator.happen(reconnect, 'mini5');
  await owner.on.nightly(pods.options);
  pods.deploy('web', 'mini5');
  pods.slowDownNextPull(900);
  const { apply } = await owner.merge(owner.unrelated, pods.options);
  expect(readWayBack(apply)).toContain(`declare ${OLD} again for mini5 only`);
});

describe('an agent that is a minor release ahead of the servers', SLOW, () => {
  test.each([
    ['the inventory declares the release of the servers', false],
    ['its release is declared for it', true],
  ])('is an error, with advice that ends it, if %s', async (_, isPinned) => {
    const owner = await upgradingOwner({ macs: false });
    await owner.merge(owner.addAgent(MINOR));
    if (isPinned) await owner.merge(owner.pin(MINOR, 'mini6'));
    const [status, night] = [await owner.on.manual({ mode: 'status' }), await owner.on.nightly()];
    expect([isGreen(status), isGreen(night), readWayBack(night)]).toEqual([false, false, readWayBack(status)]);
    expect(night.check.title).toContain('does not support an agent that is newer than a server');
    await follow(owner, readWayBack(status));
    expect([owner.running(), isGreen(await owner.on.manual({ mode: 'status' }))]).toEqual([Array(6).fill(OLD), true]);
  });

  test('is ended by the upgrade of the servers, if they are declared with its release', async () => {
    const owner = await upgradingOwner({ macs: false });
    await owner.merge(owner.addAgent(MINOR));
    await owner.merge(owner.declare(MINOR), failing('snapshot', 'mini2'));
    expect(textOf(await owner.on.manual({ mode: 'status' }))).toMatch(/To upgrade the servers, run.*\(mode: upgrade\)/);
    await owner.on.manual({ mode: 'upgrade' });
    expect(isGreen(await owner.on.manual({ mode: 'status' }))).toBe(true);
  });
});

describe('a promotion beside servers with another release', SLOW, () => {
  const move = (owner: UpgradingOwner) => () => owner.session.run('move mini3 mini4');

  test('gets no warning during an unfinished upgrade', async () => {
    const owner = await upgradingOwner({ macs: false });
    await owner.merge(owner.declare(PATCH), failing('drain', 'mini3'));
    const { apply } = await owner.merge(move(owner));
    expect([isGreen(apply), plainTextOf(apply.check)]).toEqual([true, expect.not.stringContaining('version-skew')]);
  });

  test('is refused for an agent that is ahead, with advice that lets it pass', async () => {
    const owner = await upgradingOwner({ macs: false });
    const { state } = owner.session;
    owner.session.state = withMachine(state, 'mini4', { k3s: withVersions(state, MINOR).machines.mini4.k3s });
    const { apply } = await owner.merge(move(owner));
    const [, steps] = /Declare \S+ for mini4, (.*?) before you run this again/.exec(textOf(apply)) ?? [];
    expect(steps, textOf(apply)).toBeDefined();
    await follow(owner, steps);
    expect(isGreen(await owner.on.manual({ mode: 'apply' }))).toBe(true);
  });
});

describe('no override', SLOW, () => {
  test.each([true, false])('takes a server back to an earlier minor release (Macs: %s)', async (macs) => {
    const owner = await upgradingOwner({ macs });
    await owner.merge(owner.declare(MINOR));
    await owner.merge(owner.declare(OLD));
    for (const form of [{ mode: 'upgrade' }, GO_BACK, { ...GO_BACK, host: 'mini2' }]) {
      const text = textOf(await owner.on.manual(form));
      expect(text).toMatch(/^Refused[\s\S]*restore the snapshot/);
      expect(text.split('\n').find((line) => line.includes('may not read'))).not.toContain('ignore-preflight');
    }
    expect(owner.running()).toEqual(Array(5).fill(MINOR));
  });

  test.each([true, false])('lets a restart start an earlier minor release on a server (Macs: %s)', async (macs) => {
    const owner = await upgradingOwner({ macs });
    await owner.merge(owner.declare(MINOR));
    const { state } = owner.session;
    owner.session.state = withMachine(state, 'mini2', { k3s: { ...state.machines.mini2.k3s, installed: OLD } });
    const run = await owner.on.manual({ mode: 'restart', host: 'mini2', 'ignore-preflight': 'version-skew' });
    expect([textOf(run), owner.running()[1]]).toEqual([expect.stringMatching(/^Refused[\s\S]*restore the/), MINOR]);
  });

  test('lets a playbook install an earlier minor release on a server', async () => {
    const owner = await upgradingOwner({ macs: false });
    await owner.merge(owner.declare(MINOR));
    await owner.merge(owner.declare(OLD));
    const inputs = { command: 'ansible-playbook k3s.orchestration.site -i inventory.yml --limit "$FLEET_ROLE_HOST"' };
    const run = await owner.on.manual(
      { mode: 'restart', 'ignore-preflight': 'version-skew,token,command' },
      { inputs },
    );
    expect(textOf(run)).toMatch(/^Refused[\s\S]*declares an older k3s[\s\S]*restore the/);
  });

  test('is offered or accepted for an image that an upgrade could not build', async () => {
    const owner = await upgradingOwner();
    const { apply } = await owner.merge(owner.declare(PATCH), NO_IMAGE);
    expect(textOf(apply)).toMatch(/^Refused: The preflight check image/);
    expect(textOf(apply)).not.toContain('ignore-preflight');
    const forced = await owner.on.manual({ mode: 'upgrade', 'ignore-preflight': 'image' }, NO_IMAGE);
    expect(textOf(forced)).toMatch(/^Refused/);
  });
});
