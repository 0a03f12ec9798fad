import { expect, test } from 'vitest';
import { makePlan } from '#core/plan/make-plan.js';
import { nextSteps } from '#core/plan/next-steps.js';
import { planSteps } from '#core/plan/simulate-run.js';
import { known, notRunning, unknown } from '#core/state/observed/known.js';
import { DATASTORE } from '../../model/apply.js';
import { stop, uninstall } from '../../model/events.js';
import { DEAD, killedAt, outage, recoverModel, revive, THREE, WIPED, withMachines } from '../../model/recover.js';
import { INTENT } from '../../model/requests.js';
import { clusterStateOf, desiredOf, fleetOf, UNRESPONSIVE } from '../../model/run.js';
import { runOnModel } from '../../model/support.js';

const finds = (patch, snapshot = null) => ({
  recovery: { snapshot },
  hosts: { inspectDatastore: async () => known({ ...DATASTORE, ...patch }) },
});
const observes = (name, patch, kind = 'hosts') => ({
  distort: (observed) => ({
    ...observed,
    [kind]: new Map(observed[kind]).set(name, { ...observed[kind].get(name), ...patch }),
  }),
});
const etcdIs = (etcd) => ({ hosts: { probe: async () => known({ etcd }) } });
const NO_KUBECTL = observes('n2', { kubectlError: 'no kubeconfig' }, 'servers');
const EMPTY = { at: 'up', ...WIPED };
const recovered = (await recoverModel(outage())).state;
const restored = (await recoverModel(outage(), finds({}, 'nightly'))).state;
const NO_API = { distort: (observed) => ({ ...observed, servers: new Map() }) };
const interrupted = (await recoverModel(outage(), killedAt('reset-cluster'))).state;

test.each([
  ['has-quorum', /responds on n2, n3/, withMachines(fleetOf(THREE), { n1: DEAD }), {}],
  ['has-quorum', /responds on n1, n3/, withMachines(fleetOf(THREE), { n2: { server: 'off' } }), {}],
  ['has-quorum', /responds on n2/, recovered, {}],
  ['has-quorum', /--abandon/, revive(interrupted), {}],
  ['has-quorum', /etcd has quorum on n2/, outage(), etcdIs(known('healthy'))],
  ['kubectl-failed', /no kubeconfig/, outage(), { ...NO_KUBECTL, ...etcdIs(unknown('no bash')) }],
  ['quorum-restorable', /on n3 .* 2 of 3/, outage({ n3: { at: 'up' } }), {}],
  ['quorum-restorable', /on n3/, outage({ n3: { at: 'up' } }), finds({}, 'nightly')],
  ['quorum-restorable', /--abandon/, withMachines(interrupted, { n3: { at: 'up', server: 'runs' } }), {}],
  ['unreachable', /n2 is unreachable/, outage({ n2: DEAD }), {}],
  ['unreachable', /such as n2/, outage(), { intent: { host: 'n1' } }],
  ['unreachable', /behind a network partition/, outage({ n3: EMPTY }), { intent: { forceUnreachable: false } }],
  [
    'unreachable',
    /cannot be undone/,
    withMachines(interrupted, { n2: DEAD }),
    { recovery: { abandons: true }, intent: { forceUnreachable: false } },
  ],
  ['unusable-survivor', /tombstone/, outage({ n2: { tombstone: true } }), {}],
  ['unusable-survivor', /tombstone/, outage({ n2: { tombstone: true } }), finds({}, 'nightly')],
  ['unusable-survivor', /no etcd datastore/, outage({ n2: WIPED }), {}],
  ['unusable-survivor', /not set up as a server/, outage({ n2: { server: 'absent', agent: 'runs' } }), {}],
  ['unusable-survivor', /SQLite/, outage(), observes('n2', { datastore: known('sqlite') })],
  ['unusable-survivor', /Headscale/, outage(), observes('n2', { hostsHeadscale: true })],
  ['unusable-survivor', /different identity/, outage({ n2: { written: 7 }, n3: EMPTY }), {}],
  ['unusable-survivor', /different CA/, outage(), finds({ authority: 'other' })],
  ['unusable-survivor', /another cluster/, outage(), finds({ isForeign: true })],
  [
    'unusable-survivor',
    /from before the recovery/,
    withMachines(recovered, { n1: { at: 'up' }, n2: { server: 'off' } }),
    { intent: { host: 'n1' } },
  ],
  [
    'quorum-restorable',
    /may be the only member/,
    withMachines(recovered, { n2: { server: 'off' } }),
    finds({}, 'nightly'),
  ],
  ['unusable-snapshot', /was already restored/, restored, { ...finds({}, 'nightly'), ...NO_API }],
  ['two-identities', /responds on n1, n3/, withMachines(revive(recovered), { n2: { server: 'off' } }), {}],
  ['has-quorum', /responds on n1, n3/, withMachines(revive(recovered), { n2: DEAD }), { intent: { host: 'n1' } }],
  ['unusable-snapshot', /does not exist/, outage(), finds({ source: 'missing' }, 'nightly')],
  ['unusable-snapshot', /damaged/, outage(), finds({ source: 'damaged' }, 'nightly')],
  ['unusable-snapshot', /another cluster/, outage(), finds({ isForeign: true }, 'nightly')],
  ['unusable-token', /no server token/, outage(), finds({ token: 'missing' })],
  ['unusable-token', /does not match/, outage(), finds({ token: 'differs' }, 'nightly')],
  ['no-space', /needs 256 MiB .* 3 MiB/, outage(), finds({ freeBytes: 3 * 2 ** 20 })],
  ['unknown-state', /timed out/, outage(), { hosts: { inspectDatastore: async () => unknown('timed out') } }],
  ['unknown-state', /denied/, outage({ n3: EMPTY }), observes('n3', { datastore: unknown('denied') })],
  ['unknown-state', /damaged/, outage(), observes('n4', { recovery: unknown('it is damaged') })],
  ['obstacle', /Docker/, outage({ n3: EMPTY }), observes('n3', { services: unknown('Docker is down') })],
  ['two-identities', /responds on n2/, outage(), observes('n2', { identity: known('cluster 7') }, 'servers')],
  [
    'recovery-pending',
    /recover n2 --abandon.*recover n2 --force-unreachable"\.$/,
    interrupted,
    { intent: { host: 'n3' } },
  ],
  ['recovery-pending', /recover n2 --abandon/, interrupted, { intent: { host: 'n3' }, recovery: { abandons: true } }],
])('%#: a recovery is refused with %s (%s), and writes nothing', async (code, message, start, scenario) => {
  const { plan, log } = await recoverModel(start, scenario);
  expect(plan.refusals).toMatchObject([{ code, message: expect.stringMatching(message) }]);
  expect(log).toEqual([]);
});

test.each([known('unhealthy'), notRunning('Connection refused'), notRunning('Container 1a is restarting')])(
  'a missing kubeconfig is no obstacle if etcd reports %j',
  async (etcd) => {
    const { log } = await recoverModel(outage(), { ...NO_KUBECTL, ...etcdIs(etcd) });
    expect(log).toContain('reset-cluster n2');
  },
);

test.each([
  [null, 'Every write that did not reach n2 will be lost. Its etcd log was last written at 2026-03-01 12:00:00 UTC.'],
  [
    'nightly',
    'Every change since the snapshot will be lost. It dates from 2026-03-01 12:00:00 UTC. The data in volumes is not restored.',
  ],
])('the plan says what is lost with the snapshot %s', async (snapshot, message) => {
  const { input, intent, observed } = (await recoverModel(outage(), { recovery: { snapshot } })).first;
  expect(makePlan(input, intent, observed).notes).toMatchObject([
    { code: 'data-loss', message },
    { code: 'unfenced', hosts: ['n1', 'n3'] },
    { code: 'datastore-copy' },
  ]);
});

test.each(['https://api.example.org:6443', 'https://n1:6443'])(
  'a server rejoins through the survivor, not through %s',
  async (url) => {
    const { input, intent, observed } = (await recoverModel(outage({ n3: EMPTY }))).first;
    const hosts = input.desired.hosts.map((entry) => ({
      ...entry,
      host: { ...entry.host, serverUrl: url, joinUrlFile: url },
    }));
    const { steps } = planSteps({ desired: { ...input.desired, hosts }, intent, observed });
    expect(steps.filter(({ action }) => action === 'prepare-service')).toMatchObject([{ joinUrl: 'https://n2:6443' }]);
  },
);

test.each([
  ['recovery-pending', interrupted],
  ['superseded', revive(recovered)],
])('turning fleet-role off is refused with %s', (code, state) => {
  const desired = desiredOf(THREE);
  const off = { ...desired, cluster: { ...desired.cluster, isEnabled: false } };
  expect(nextSteps(clusterStateOf(state, off, INTENT, []))).toMatchObject({ steps: [], refused: [{ code }] });
});

test('the suggested command keeps a snapshot name as one word', async () => {
  const { state } = await recoverModel(outage(), { ...finds({}, "it's $(x)"), ...killedAt('write-role') });
  expect((await recoverModel(state)).plan.refusals[0]?.message).toContain(String.raw`--snapshot it\'s\ \$\(x\) `);
});

test('a majority that is still starting gets time to form a quorum', async () => {
  let probes = 0;
  const probe = async () => known({ etcd: ++probes > 9 ? known('healthy') : notRunning('Connection refused') });
  const { plan, log } = await recoverModel(fleetOf(THREE), { ...NO_API, hosts: { probe } });
  expect({ code: plan.refusals[0]?.code, log }).toEqual({ code: 'has-quorum', log: [] });
});

test('under systemd, a skipped unit counts as stopped, and a repointed agent restarts', async () => {
  const unit = (service) => ({
    ...service,
    program: 'k3s',
    state: service.state === 'stopped' ? 'held' : service.state,
  });
  const distort = (observed) => {
    const hosts = [...observed.hosts].map(([name, host]) => {
      const { server, agent } = host.services?.value ?? {};
      return [name, server ? { ...host, services: known({ server: unit(server), agent: unit(agent) }) } : host];
    });
    return { ...observed, hosts: new Map(hosts) };
  };
  const { failures, log } = await recoverModel(outage(), { distort });
  expect({ failures, stops: log.filter((each) => each.startsWith('stop-')) }).toEqual({
    failures: [],
    stops: ['stop-service n2', 'stop-service n4'],
  });
});

test.each([
  { edit: 'demoted', change: ['SS', 'AA', 'AA'], members: [], message: /demotion was never applied/ },
  { edit: 'deleted', change: ['SS'], members: ['n1-0a', 'n2-0b', 'n3-0c'], message: /lists n2, n3 in etcd/ },
  { edit: 'deleted without a trace', change: ['SS'], members: [], message: /may not be the only etcd member/ },
])('servers that were cut off and then $edit still need --force-unreachable', async ({ change, members, message }) => {
  const start = withMachines(fleetOf(['SS', 'SS', 'SS']), { n2: { at: 'cut' }, n3: { at: 'cut' } });
  const recover = (forceUnreachable) =>
    runOnModel(change, { ...finds({ members }), start, intent: { mode: 'recover', host: 'n1', forceUnreachable } });
  const { log, plan } = await recover(false);
  expect({ log, refusal: plan.refusals[0] }).toMatchObject({
    log: [],
    refusal: { code: 'unreachable', message: expect.stringMatching(message) },
  });
  expect((await recover(true)).log).toContain('reset-cluster n1');
});

test('abandoning a second recovery keeps the record of the first', async () => {
  const { trace } = await recoverModel(recovered, {
    recovery: { snapshot: 'nightly' },
    ...observes('n2', UNRESPONSIVE, 'servers'),
  });
  const killed = trace.findLast(({ step }) => step.action === 'record-recovery').after;
  const abandoned = await recoverModel(killed, { recovery: { abandons: true } });
  expect(abandoned.log).toContain('undo-reset n2');
  const run = await runOnModel(THREE, { start: revive(abandoned.state) });
  expect(run.log, run.story).toContain('stop-service n1');
});

test('a running agent whose old volume cannot be inspected is included', async () => {
  const { log } = await recoverModel(outage(), observes('n4', { datastore: unknown('no container') }));
  expect(log).toEqual(expect.arrayContaining(['write-join-url n4', 'await-ready n4']));
});

test('agents that trust another CA are named, and stopping them lets the recovery proceed', async () => {
  const scenario = { hosts: { authority: async () => 'other' } };
  expect((await recoverModel(outage(), scenario)).plan.refusals).toMatchObject([
    {
      message: expect.stringContaining('(n4)'),
      remedy: {
        actions: [
          { kind: 'stop', host: 'n4', role: 'agent' },
          { kind: 'recover', host: 'n2' },
        ],
      },
    },
  ]);
  expect((await recoverModel(outage({ n4: { agent: 'off' } }), scenario)).log).toContain('start-service n4');
});

test('a survivor that stops at the last step fails the recovery', async () => {
  const beforeStep = (state, { action }) => (action === 'unmark-recovery' ? stop(state, 'n2') : state);
  expect((await recoverModel(outage(), { beforeStep })).plan.refusals).toMatchObject([{ code: 'unhealthy-voter' }]);
});

test.each([false, true])('the marker of an uninstalled host is removed (abandons: %s)', async (abandons) => {
  expect((await recoverModel(uninstall(interrupted, 'n4'), { recovery: { abandons } })).log).toContain(
    'unmark-recovery n4',
  );
});
