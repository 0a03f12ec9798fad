import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { IDLE } from '#core/operations/step-result.js';
import { known, unknown } from '#core/state/observed/known.js';
import { NO_WORKLOADS } from '#core/state/pods/workloads.js';
import { STORAGE, UNAFFECTED_STORAGE } from '#core/state/volumes.js';
import { applyCluster } from '#engine/reconcile/executor/execute.js';
import { observe } from '#engine/reconcile/observe/observe-cluster.js';
import { planWithPreflight } from '#engine/reconcile/preflight/run-checks.js';
import { readStatus } from '../../../helpers/read-status.js';
import { Simulation } from '../../../model/clients.js';
import { INTENT } from '../../../model/requests.js';
import { desiredOf, fleetOf } from '../../../model/run.js';

const MOVE = ['SS', 'SA', 'SS', 'AS'];
const STEADY = ['SS', 'SS', 'SS', 'AA'];
const GIB = 2 ** 30;
const NODES = ['n1', 'n4'].map((name) => ({ name, labels: { name }, taints: [], ready: true }));
const on = (name: string) => [{ matchExpressions: [{ key: 'name', operator: 'In', values: [name] }] }];
const volume = (more = {}) => ({
  volumes: known([{ name: 'pv', claim: { namespace: 'a', name: 'db' }, nodeAffinity: on('n4'), path: '/d', ...more }]),
});
const DAEMON = { namespace: 'a', name: 'p', node: 'n4', labels: {}, controller: { kind: 'DaemonSet', name: 'p' } };
const daemon = (path: string, more = {}) => ({
  pods: known([{ ...DAEMON, claims: [], ephemeralClaims: [], hostPaths: [path], ...more }]),
});
/** Between the runs of a CronJob, only a finished pod shows its directory. */
const backups = (path: string) => daemon(path, { controller: { kind: 'Job', name: 'p' }, phase: 'Succeeded' });
const lost = (path = '/d', isEmpty = false) => ({ lostPaths: [{ path, isEmpty }] });
const space = (used: number, free: number, total = 20) => ({
  copy: { bytes: used * GIB, freeBytes: free * GIB, totalBytes: total * GIB, reclaimCommand: 'reclaim' },
});
const left = (isDuplicate: boolean) => ({
  leftovers: [{ source: 'old', names: ['pv'], isDuplicate, command: 'move' }],
});

/** A fleet whose roles have separate volumes. `evidence` is that of n4. */
function setUp({ roles = MOVE, evidence = {}, workloads = {}, intent = {}, hooks = {} }) {
  const simulation = new Simulation(fleetOf(roles), hooks);
  const { hosts, cluster, ...rest } = simulation.clients();
  const holderOf = (name: string) =>
    simulation.trace.findLast(({ step }) => step.host === name && step.action === 'carry-volumes')?.step.role ??
    (name === 'n4' ? 'agent' : 'server');
  const evidenceOf = ({ name }) => ({ ...UNAFFECTED_STORAGE, ...(name === 'n4' && evidence) });
  const clients = {
    ...rest,
    cluster: { ...cluster, observeWorkloads: async () => ({ ...NO_WORKLOADS, nodes: known(NODES), ...workloads }) },
    hosts: {
      ...hosts,
      observe: async (host) => ({
        ...(await hosts.observe(host)),
        storage: { holder: holderOf(host.name), isSeparate: true, phase: null },
      }),
      inspectStorage: vi.fn(async (host) => known(evidenceOf(host))),
      listLeftoverVolumes: vi.fn(async (host) => known(evidenceOf(host).leftovers)),
    },
  };
  const desired = desiredOf(roles);
  const input = { desired, preview: false, baseCommit: 'base', changes: [], notes: [] };
  const assess = async () => ({ input, intent: { ...INTENT, ...intent }, observed: await observe(desired, clients) });
  const options = { ...clients, assess, signal: simulation.signal, retryTimeoutSeconds: 20, progress() {} };
  return { clients, assess, simulation, apply: async () => applyCluster(await assess(), options) };
}

test.each([
  ['small volumes', space(0.1, 9), volume({ path: `${STORAGE}/pv` }), null],
  ['too little space', space(2, 2), {}, /^disk-space blocks/],
  ['no space for a rollback', space(3, 5), {}, /^disk-space none.*rollback/],
  ['a nearly full disk', space(1, 5, 100), {}, /^disk-space none.*pressure/],
  ['large volumes', space(2, 9), {}, /^disk-space none.*"reclaim"/],
  ['volumes that were not measured', { copy: 'unmeasured' }, {}, /^disk-space blocks.*too long/],
  [
    'an unused claim that stays behind',
    lost(),
    volume(),
    /^local-volumes blocks.*\/d \(volume pv, claim a\/db\).*delete the pods, claims and PersistentVolumes/,
  ],
  ["another node's claim", lost(), volume({ nodeAffinity: on('n1') }), null],
  ['a claim for any node, with files here', lost(), volume({ nodeAffinity: null }), /^local-volumes blocks/],
  ['a claim for any node, without files here', lost('/d', true), volume({ nodeAffinity: null }), null],
  ['a released volume', lost(), volume({ claim: null }), /^local-volumes none/],
  ['a retained volume', lost(), volume({ claim: null, isRetained: true }), /^local-volumes blocks.*volume pv/],
  ['an empty retained volume', lost('/d', true), volume({ claim: null, isRetained: true }), null],
  ["a CronJob's directory", lost(), backups('/d'), /^local-volumes blocks.*\/d \(pod a\/p\)/],
  ["a DaemonSet's directory", lost(), daemon('/d'), /^local-volumes none.*pod a\/p.*A cache needs no action/],
  ["a pod's empty scratch directory", lost('/d', true), daemon('/d'), null],
  ["the node's logs", lost('/var/log/pods'), daemon('/var/log/pods'), null],
  ['an imported image', { lostImages: ['app:1'] }, {}, /^local-volumes none.*app:1/],
  ['an older copy', left(true), volume({ path: `${STORAGE}/pv` }), /^local-volumes none.*not served/],
  ['the only copy', left(false), volume({ path: `${STORAGE}/pv` }), /^local-volumes blocks.*"fleet-role status"/],
  ['unreadable volumes', {}, { volumes: unknown('timeout') }, /^local-volumes blocks.*timeout/m],
])('a dry run with %s', async (_, evidence, workloads, expected) => {
  const { assess, clients } = setUp({ evidence, workloads });
  const findings = (await planWithPreflight(await assess(), clients)).preflight.results
    .filter(({ code, status }) => status !== 'pass' && ['disk-space', 'local-volumes'].includes(code))
    .map(({ code, effect, evidence, fix }) => `${code} ${effect} ${evidence} ${fix}`);
  expect(findings.join('\n')).toMatch(expected ?? /^$/);
});

test('a move says where it has copied volumes, and what it has left behind', async () => {
  const { apply, clients } = setUp({});
  const { executeStep } = clients.hosts;
  // n2 has no volumes.
  clients.hosts.executeStep = async (host, ...rest) => ({
    ...(await executeStep(host, ...rest)),
    ...(host.name === 'n2' && IDLE),
  });
  const { plan } = await apply();
  expect(plan.notes.filter(({ code }) => code === 'leftover-volumes')).toMatchObject([
    { hosts: ['n4'], message: expect.stringMatching(/copied to its server.* storage\.retired in the agent's/) },
  ]);
});

test.each([[[]], [['local-volumes']]])(
  'a volume that stays behind, with ignore-preflight %j',
  async (ignorePreflight) => {
    const { apply, simulation } = setUp({ evidence: lost(), workloads: volume(), intent: { ignorePreflight } });
    const { plan } = await apply();
    expect(simulation.log.includes('drain n4')).toBe(ignorePreflight.length > 0);
    expect(plan.refusals.flatMap(({ message }) => message.match(/ignore-preflight/g))).toHaveLength(
      1 - ignorePreflight.length,
    );
  },
);

test.each([
  [undefined, ['n4 server', 'n2 agent']],
  ['start-service', ['n4 server', 'n4 agent']],
])('the volumes are copied right before each fence is lifted, with %s failing', async (failing, expected) => {
  const { apply, simulation } = setUp({ hooks: { failing } });
  await apply();
  const steps = simulation.trace.map(({ step }) => step);
  const copies = steps.filter(({ action }) => action === 'carry-volumes');
  expect(copies.map(({ host, role }) => `${host} ${role}`)).toEqual(expected);
  for (const copy of copies) expect(steps[steps.indexOf(copy) + 1]).toMatchObject({ ...copy, action: 'write-role' });
});

test('status says where a role change left data', async () => {
  const { assess, clients } = setUp({ roles: STEADY, evidence: left(false) });
  const { problems, candidates } = await readStatus(assess, clients);
  expect(JSON.stringify(candidates)).not.toContain('local-volumes');
  expect(clients.hosts.listLeftoverVolumes.mock.calls.map(([{ name }]) => name)).not.toContain('n4');
  expect(problems.filter(({ code }) => code === 'leftover-volumes')).toMatchObject([
    {
      severity: 'warning',
      message: expect.stringContaining('the Docker volume old: storage/pv'),
      remedy: { actions: [{ host: 'n4', command: 'move' }] },
    },
  ]);
});

test('only status limits the time for measuring volumes', async () => {
  const [status, move] = [setUp({ roles: STEADY }), setUp({})];
  await readStatus(status.assess, status.clients);
  await move.apply();
  expect([status, move].map(({ clients }) => clients.hosts.inspectStorage.mock.calls[0][1].isBrief)).toEqual([
    true,
    undefined,
  ]);
});

test.each([
  ['a claim', volume(), [], 'blocks'],
  ['an abandoned claim', volume(), ['local-volumes'], 'ignored'],
  ["a DaemonSet's directory", daemon('/d'), [], 'none'],
  ["a CronJob's directory", backups('/d'), [], 'blocks'],
  ['what a command may delete', backups('/d'), [], 'blocks', true],
])("a restart names %s in the container's layer", async (_, workloads, ignorePreflight, effect, usesCommand) => {
  const request = { mode: 'restart', host: 'n4', clusters: [], ansibleRun: null, usesCommand };
  const intent = { ignorePreflight, mode: 'restart', host: 'n4', maintenance: request };
  const { assess, clients } = setUp({ roles: STEADY, evidence: lost(), workloads, intent });
  const { results } = (await planWithPreflight(await assess(), clients)).preflight;
  expect(results.filter(({ code }) => code === 'local-volumes')).toMatchObject([
    { effect, evidence: expect.stringMatching(/can recreate the agent container on n4, which deletes .*\/d \(/) },
  ]);
});

test('a demotion that ended during its copy is finished before the next server is drained', async () => {
  const hooks = { failing: 'carry-volumes' };
  const { apply, simulation } = setUp({ roles: ['SS', 'SA', 'SA'], hooks });
  await apply();
  hooks.failing = undefined;
  await apply();
  expect(simulation.log.filter((line) => /^(drain|await-ready)/.test(line))).toEqual([
    'drain n2',
    'await-ready n2',
    'drain n3',
    'await-ready n3',
  ]);
});

test.each([
  ['a dry run measures the storage while it inspects the images', false],
  ['an apply measures the storage only after its builds, which take space', true],
])('%s', async (_, isApply) => {
  const { clients, assess, apply } = setUp({});
  const { inspectStart } = clients.hosts;
  let wasMeasuredMeanwhile: boolean | undefined;
  clients.hosts.inspectStart = async (...args) => {
    await setImmediate();
    wasMeasuredMeanwhile ??= clients.hosts.inspectStorage.mock.calls.length > 0;
    return inspectStart(...args);
  };
  await (isApply ? apply() : planWithPreflight(await assess(), clients));
  expect(clients.hosts.inspectStorage).toHaveBeenCalled();
  expect(wasMeasuredMeanwhile).toBe(!isApply);
});
