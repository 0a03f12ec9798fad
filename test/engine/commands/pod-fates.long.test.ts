import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Job, JobOptions } from '../../docs/on-github.js';
import { minis } from '../../docs/samples/operator.js';
import { plainTextOf } from '../../helpers/check-text.js';
import { propertyRuns } from '../../helpers/property-runs.js';
import { loseDatastore, onSqlite } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { FragilePods } from '../../model/fragile-pods.js';
import { withVersions } from '../../model/maintenance.js';
import { mounting, SAFE_TO_EVICT, StatefulPods } from '../../model/stateful-pods.js';
import { isGreen, MINOR, PATCH, textOf, type UpgradingOwner, upgradingOwner } from './upgrading-owner.js';

// Plays each operation through the Action, on nodes with random pods, budgets and volumes. The expected refusals are the
// table of docs/reference/drains.md, and the losses are what the model has seen. Operators take up to half an hour for
// their work. With an even seed, the workloads appear only once the run has begun.
//
// FLEET_ROLE_RUNS=N plays the seeds 1 to N.

const ALL = minis(1, 2, 3, 4, 5);

/** What an operation does to the pods that stay on a node. */
type Effect = 'survive' | 'restart' | 'end';

interface Operation {
  readonly nodes: readonly string[];
  /** Under systemd. On a Mac, pods that would survive restart. */
  readonly effect: Effect;
  readonly start: (owner: UpgradingOwner, options: JobOptions) => Promise<Job>;
  readonly form: object;
  readonly inputs?: object;
}

const manual = (form: object, inputs = {}) => ({
  form,
  start: (owner, options) => owner.watch((all) => owner.on.manual(form, all), { ...options, inputs }),
  inputs,
});
const merged = (mode: string, edit: (owner: UpgradingOwner) => unknown) => ({
  form: { mode },
  start: async (owner, options) => (await owner.merge(() => edit(owner), options)).apply,
});

const OPERATIONS: Record<string, Operation> = {
  'a patch upgrade': { nodes: ALL, effect: 'survive', ...merged('upgrade', (owner) => owner.declare(PATCH)()) },
  'a minor upgrade': {
    nodes: ALL,
    effect: 'survive',
    ...merged('upgrade', (owner) => owner.declare(MINOR)()),
  },
  'a restart': { nodes: ALL, effect: 'survive', ...manual({ mode: 'restart' }) },
  'a command': {
    nodes: ALL,
    effect: 'restart',
    ...manual({ mode: 'restart' }, { command: ': "$FLEET_ROLE_HOST"', 'allow-unchanged': 'true' }),
  },
  'a rollout': {
    nodes: minis(2),
    effect: 'survive',
    form: { mode: 'apply', rollout: true },
    start(owner, options) {
      owner.operator.happen(withMachine, 'mini2', { guarded: false });
      return manual(this.form).start(owner, options);
    },
  },
  'a move': { nodes: minis(3, 4), effect: 'end', ...merged('apply', ({ session }) => session.run('move mini3 mini4')) },
  'a removal': {
    nodes: minis(5),
    effect: 'end',
    ...merged('apply', ({ operator }) => operator.declare('deleted', 'mini5')),
  },
  'a rejoin': {
    nodes: minis(2),
    effect: 'end',
    form: { mode: 'rejoin', host: 'mini2' },
    start(owner, options) {
      owner.operator.happen(loseDatastore, 'mini2');
      return manual(this.form).start(owner, options);
    },
  },
  'a drain': { nodes: minis(4), effect: 'end', ...manual({ mode: 'drain', host: 'mini4' }) },
};

/** What an operation does to a node. */
interface Exposure {
  readonly effect: Effect;
  readonly losesFiles: boolean;
  readonly isRemoved: boolean;
}

const isEmptied = ({ effect }: Exposure) => effect !== 'survive';
const endsAll = ({ effect }: Exposure) => effect === 'end';
const losesFiles = (exposure: Exposure) => exposure.losesFiles;
const leavesFiles = (exposure: Exposure) => exposure.losesFiles || endsAll(exposure);
const isRemoved = (exposure: Exposure) => exposure.isRemoved;
const others = (node: string) => ALL.filter((each) => each !== node).slice(0, 2);

/** How to create each kind of workload, and when each check must refuse it. */
const WORKLOADS: Record<string, [(pods: StatefulPods, name: string, node: string) => void, object?]> = {
  web: [(pods, name, node) => pods.deploy(name, node)],
  photos: [(pods, name, node) => pods.deploy(name, node, { volume: 'local-path' }), { 'local-volumes': isRemoved }],
  shell: [(pods, name, node) => pods.bare(name, node), { 'bare-pods': endsAll }],
  once: [(pods, name, node) => pods.bare(name, node, 'Never'), { 'bare-pods': isEmptied }],
  debugged: [(pods, name, node) => pods.debugger(name, node, 'Succeeded')],
  backup: [(pods, name, node) => pods.job(name, node, 2400, { age: 3000 })],
  endless: [(pods, name, node) => pods.job(name, node, 1e9, { age: 7200 }), { jobs: isEmptied }],
  cron: [(pods, name) => pods.cronJob(name)],
  helper: [(pods) => pods.volumeHelpers()],
  runner: [(pods, name, node) => pods.busyRunner(name, node, 900)],
  database: [
    (pods, name, node) => pods.database(name, node),
    { 'disruption-budgets': isEmptied, 'local-volumes': isRemoved },
  ],
  cluster: [(pods, name, node) => pods.database(name, node, ...others(node)), { 'local-volumes': isRemoved }],
  strict: [(pods, name, node) => pods.guarded(name, node, 'strict'), { 'disruption-budgets': isEmptied }],
  relaxed: [(pods, name, node) => pods.guarded(name, node, 'relaxed')],
  crashing: [(pods, name, node) => pods.guarded(name, node, 'crashing')],
  unevaluable: [(pods, name, node) => pods.guarded(name, node, 'unevaluable'), { 'disruption-budgets': isEmptied }],
  files: [(pods, name, node) => pods.withFiles(name, node, 'Cluster'), { 'local-volumes': leavesFiles }],
  dumps: [(pods, name, node) => pods.withFiles(name, node, 'Job'), { 'local-volumes': losesFiles }],
  cache: [(pods, name, node) => pods.withFiles(name, node, 'DaemonSet')],
  retained: [(pods, name, node) => pods.retainedVolume(name, node), { 'local-volumes': losesFiles }],
  wiki: [(pods, name, node) => pods.withDirectory(name, node), { 'local-volumes': leavesFiles }],
  tutorial: [
    (pods, name, node) => pods.withDirectory(name, node, { isClaimed: true }),
    { 'local-volumes': leavesFiles },
  ],
  pinned: [
    (pods, name, node) => pods.withDirectory(name, node, { isPinned: true }),
    { 'local-volumes': losesFiles, 'pod-placement': isRemoved },
  ],
  media: [(pods, name, node) => pods.app(name, node, { ...mounting('/mnt/nfs'), annotations: SAFE_TO_EVICT })],
  dashboard: [(pods, name, node) => pods.app(name, node, mounting('/var/lib/tailscale/api', 'Socket'))],
  worker: [(pods, name, node) => pods.app(name, node, { stopSeconds: pods.operatorSeconds })],
  replicated: [(pods, name, node) => pods.onLonghorn(name, node, ...others(node))],
  unreplicated: [(pods, name, node) => pods.onLonghorn(name, node), { 'local-volumes': isEmptied }],
  ceph: [(pods, _, node) => pods.ceph(node, ...others(node)), { 'pod-placement': isRemoved }],
};

const codesIn = (text: string, pattern: RegExp) =>
  [...new Set([...text.matchAll(pattern)].flatMap(([, codes]) => codes.split(',')))].sort();

describe.each([
  ['on Macs', true],
  ['under systemd', false],
])('%s', { timeout: 180_000 }, (_, macs) => {
  const seeds = Array.from({ length: propertyRuns(4) }, (_, index) => index + 1);
  const cases = Object.keys(OPERATIONS).flatMap((title, index) => seeds.map((seed) => [title, seed, index]));

  test.each(cases)('%s destroys nothing that it was not told to: seed %i', async (title, seed, index) => {
    const operation = OPERATIONS[title];
    const exposure = {
      effect: macs && operation.effect !== 'end' ? 'restart' : operation.effect,
      losesFiles: title === 'a removal' || (macs && title !== 'a drain'),
      isRemoved: title === 'a removal',
    };
    // Most workloads are on a node that the operation changes.
    const nodes = fc.oneof({ arbitrary: fc.constantFrom(...operation.nodes), weight: 3 }, fc.constantFrom(...ALL));
    const placements = fc.uniqueArray(fc.tuple(fc.constantFrom(...Object.keys(WORKLOADS)), nodes), {
      selector: ([kind]) => kind,
      minLength: 3,
      maxLength: 9,
    });
    const [[placed, operatorSeconds]] = await fc.sample(fc.tuple(placements, fc.integer({ min: 1, max: 1800 })), {
      seed: seed * 100 + index * 2 + Number(macs),
      numRuns: 1,
      plugins: [fc.unbiased()],
    });
    const [owner, pods] = [await upgradingOwner({ macs }), new StatefulPods()];
    Object.assign(pods, { commandReboots: title === 'a command', operatorSeconds });
    const isLate = seed % 2 === 0 && operation.nodes.length > 1;
    const created: typeof placed = [];
    const create = (drainedNode?: string) => {
      created.push(...placed.filter(([, node]) => node !== drainedNode));
      for (const [kind, node] of created) WORKLOADS[kind][0](pods, kind, node);
    };
    if (!isLate) create();
    // Under systemd, a server without its datastore is down. It blocks nothing, and its pods are no loss of the run.
    const [dead, changed] = title === 'a rejoin' && !macs ? [operation.nodes, []] : [[], operation.nodes];

    const steps: string[] = [];
    const beforeStep = (state, step) => {
      if (isLate && step.action === 'drain' && !steps.includes('drain')) create(step.host);
      steps.push(step.action);
      return dead.includes(step.host) ? state : pods.options.beforeStep(state, step);
    };
    let run = await operation.start(owner, { ...pods.options, beforeStep });

    const exposed = created.filter(([, node]) => changed.includes(node)).map(([kind]) => kind);
    const checks = exposed.flatMap((kind) => Object.entries(WORKLOADS[kind][1] ?? {}));
    const refusing = [...new Set(checks.flatMap(([code, refuses]) => (refuses(exposure) ? code : [])))].sort();
    // Preflight cannot tell whether a crashing pod will recover, so only there may the drain itself fail.
    const mayFail = exposed.includes('crashing') && endsAll(exposure);
    const story = () => `${JSON.stringify({ created, operatorSeconds })}\n${plainTextOf(run.check)}`;
    expect([isGreen(run), [...pods.lost], [...pods.harm]], story()).toEqual([
      refusing.length === 0 && !mayFail,
      [],
      [],
    ]);
    if (!isLate) expect(codesIn(textOf(run), /The preflight check (\S+) failed/g), story()).toEqual(refusing);
    if (!isLate && refusing.length > 0) expect([run.result, steps, pods.evicted], story()).toEqual(['refused', [], []]);

    // The owner now sets the policy and enters the overrides that the reports offer.
    const reports = [plainTextOf(run.check)];
    for (let attempt = 0; attempt < 4 && !isGreen(run); attempt++) {
      pods.drainPolicy = /node-drain-policy to ([\w-]+)/.exec(textOf(run))?.[1] ?? pods.drainPolicy;
      const form = {
        ...operation.form,
        'ignore-preflight': codesIn(reports.join(), /ignore-preflight: ([\w,-]+)/g).join(),
      };
      run = await owner.on.manual(form, { ...pods.options, inputs: operation.inputs });
      reports.push(plainTextOf(run.check));
    }
    expect([isGreen(run), [...pods.harm]], story()).toEqual([true, []]);
    expect(textOf(run), story()).not.toContain('set ignore-preflight');
    for (const name of pods.lost) expect(reports.slice(1).join(), story()).toMatch(new RegExp(`\\b${name}\\b`));
    expect([...pods.lost], story()).not.toContain('runner');
  });
});

test.each([true, false])('a pod without a controller outlasts the migration from SQLite (Macs: %s)', async (macs) => {
  const owner = await upgradingOwner({ macs, servers: 1, setUp: (state) => onSqlite(state, 'mini1') });
  const pods = new FragilePods(1);
  pods.bare('shell', 'mini1');
  const { apply } = await owner.merge(() => {
    owner.operator.allowServers(3);
    owner.operator.declare('server', 'mini2', 'mini3');
  }, pods.options);
  expect([apply.result, [...pods.lost]], textOf(apply)).toEqual(['applied', []]);
  expect(textOf(apply)).toMatch(/stayed on mini1.*apps\/shell/);
});

// The kubelet of 1.31 restarts every container that an earlier one has started.
test.each([
  ['v1.30.14+k3s2', 'v1.31.14+k3s1', false],
  ['v1.31.14+k3s1', 'v1.32.13+k3s1', true],
])(
  'under systemd from %s to %s, a Job runs during the restart: %s',
  { timeout: 180_000 },
  async (from, to, keepsRunning) => {
    const [owner, pods] = [await upgradingOwner({ macs: false }), new StatefulPods()];
    owner.operator.happen(withVersions, from);
    await owner.push(owner.declare(from));
    pods.job('backup', 'mini5', 3000);
    let wasRunning: boolean | undefined;
    const { plan, apply } = await owner.merge(owner.declare(to), {
      ...pods.options,
      beforeStep(state, { action, host }) {
        if (action === 'restart-service' && host === 'mini5') wasRunning = pods.pod('backup') !== null;
        return state;
      },
    });
    const isPromised = plainTextOf(plan.check).includes('keep running');
    expect([isGreen(apply), wasRunning, isPromised], textOf(apply)).toEqual([true, keepsRunning, keepsRunning]);
  },
);
