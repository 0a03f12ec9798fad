import { expect, test } from 'vitest';
import { failed, OK } from '#core/operations/step-result.js';
import { known, unknown } from '#core/state/observed/known.js';
import { NO_LEFTOVER_KEYS } from '#core/state/purge-keys.js';
import { observe } from '#engine/reconcile/observe/observe-cluster.js';
import { assessPurge, executePurge } from '#engine/reconcile/purge-keys.js';
import { readStatus } from '../../helpers/read-status.js';
import { Simulation } from '../../model/clients.js';
import { powerOff } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { INTENT } from '../../model/requests.js';
import { desiredOf, fleetOf } from '../../model/run.js';

const ROLES = ['SS', 'SS', 'SS', 'AA'];
const FLEET = fleetOf(ROLES);
const DEMOTED = withMachine(FLEET, 'n4', { demoted: true, written: FLEET.machines.n1.written });

/** A purge of n4, in a cluster whose servers have no snapshot. */
function setUp(state = DEMOTED, hooks = {}) {
  const simulation = new Simulation(state, hooks);
  const desired = desiredOf(ROLES);
  const input = { desired, preview: false, baseCommit: 'head', changes: [], notes: [] };
  const intent = { ...INTENT, mode: 'purge-keys', relation: 'same' };
  const assess = async (clients) => ({ input, intent, observed: await observe(desired, clients) });
  const options = { ...simulation.clients(), host: 'n4', signal: simulation.signal, assess, progress() {} };
  return { options, log: simulation.log };
}
const lists = (keys) => async () => known({ ...NO_LEFTOVER_KEYS, ...keys });

test('what may be the only backup is deleted under the lock, and only after a new snapshot', async () => {
  const { options, log } = setUp();
  expect((await executePurge(await assessPurge(options), options)).failures).toEqual([]);
  expect(log).toEqual(['lock', 'snapshot n1', 'purge-keys n4']);
});

test('the result says where the snapshot is, and that older ones were not pruned', async () => {
  const { options } = setUp();
  options.cluster.snapshot = async () => ({ kind: 'saved', location: '/snapshots/new', pruneError: 'read-only' });
  const { plan } = await executePurge(await assessPurge(options), options);
  expect(plan.notes).toContainEqual({
    code: 'snapshot-saved',
    isBackground: false,
    message: 'An etcd snapshot was saved on n1: /snapshots/new. Older snapshots were not pruned (read-only).',
    hosts: ['n1'],
  });
});

test.each([
  ['unhealthy-cluster', powerOff(powerOff(DEMOTED, 'n1'), 'n2')],
  ['still-server', fleetOf(['SS', 'SS', 'SS', 'SS'])],
])('%s leaves no step', async (code, state) => {
  expect((await assessPurge(setUp(state).options)).plan).toMatchObject({ steps: [], refusals: [{ code }] });
});

test('files that cannot be listed do not count as deleted, in a purge or in a status', async () => {
  const { options } = setUp();
  options.hosts.listKeys = async () => unknown('permission denied');
  expect((await assessPurge(options)).plan).toMatchObject({ steps: [], refusals: [{ code: 'unknown-state' }] });
  const { problems } = await readStatus(options.assess, options);
  expect(problems.find(({ code }) => code === 'leftover-keys').message).toContain('permission denied');
});

const LOST_LOCK = { kind: 'held', lock: { verify: async () => failed('lost'), release: async () => OK } };
test.each([
  ['the snapshot fails', 'cluster', { snapshot: async () => ({ kind: 'failed', reason: 'disk full' }) }, 'disk full'],
  ['another run has the lock', 'cluster', { acquire: async () => ({ kind: 'busy', message: 'held' }) }, 'held'],
  ['the lock is lost', 'cluster', { acquire: async () => LOST_LOCK }, 'lost'],
  ['other files have appeared', 'hosts', { listKeys: lists({ paths: ['/new'] }) }, '/new appeared'],
  ['the host deletes nothing', 'hosts', { executeStep: async () => OK }, 'These remain'],
])('a confirmed purge fails if %s', async (_, client, fault, reason) => {
  const { options, log } = setUp();
  const confirmed = await assessPurge(options);
  Object.assign(options[client], fault);
  expect((await executePurge(confirmed, options)).failures).toMatchObject([
    { reason: expect.stringContaining(reason) },
  ]);
  expect(log).not.toContain('purge-keys n4');
});

test('the plan names every secret that stays', async () => {
  const { options } = setUp();
  const { probeDatastore } = options.hosts;
  const snapshots = known([{ path: '/backup/snapshot', createdAt: 0 }]);
  options.hosts.probeDatastore = async (host) => ({ ...(await probeDatastore(host)), snapshots });
  options.hosts.listKeys = lists({ paths: ['/a'], tokenFiles: ['/env'], external: ['/nfs'], kubeconfigs: ['/config'] });
  const { notes, steps } = (await assessPurge(options)).plan;
  expect(notes.map(({ message }) => message).join()).toMatch(/token in \/env.*in \/nfs, \/backup stay.*\/config stays/);
  expect(steps).toMatchObject([{ action: 'purge-keys' }]);
});
