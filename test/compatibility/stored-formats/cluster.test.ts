import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { FakeCluster, IDENTITY, N1, until } from '../../adapters/kubernetes/fake-cluster.js';
import {
  AWAITING_UPGRADE,
  clusterObjects,
  FORMATS,
  HALTED_UPGRADE,
  LATE_RESTART,
  OUT_OF_TURN_NODE,
  SQLITE_UPGRADE,
  TAKEN_OUT_NODE,
  UNCHANGED_RESTART,
  UNFINISHED_WORK,
  WAYS_BACK,
} from './releases.js';

const COMMIT = 'b'.repeat(40);
const LEASES = 'leases.coordination.k8s.io';

describe.each(FORMATS)('cluster objects of format %s', (format) => {
  const { configMap, lease, holder, cordon } = clusterObjects(format, COMMIT, IDENTITY);
  let world: FakeCluster;
  beforeEach(() => {
    vi.useFakeTimers();
    world = new FakeCluster(1);
  });
  afterEach(() => {
    vi.useRealTimers();
  });

  test('the ConfigMap gives the last applied commit and is rewritten in the current format', async () => {
    world.put('configmaps', configMap);
    expect((await world.api().observe(N1)).record).toMatchObject({ value: { commit: COMMIT } });
    expect(await world.api({ run: 'next' }).record([N1], true)).toEqual({ ok: true });
    const { data } = world.get('configmaps', 'fleet-role', 'kube-system');
    expect(data).toEqual({ commit: 'a'.repeat(40), repository: 'o/fleet', run: 'next' });
  });

  test('a held Lease blocks this run until it expires', async () => {
    world.put(LEASES, { ...lease, spec: { ...lease.spec, holderIdentity: holder } });
    const acquire = (lockTimeoutSeconds: number) => until(world.api({ lockTimeoutSeconds }).acquire(() => [N1]));
    expect(await acquire(30)).toMatchObject({ kind: 'busy', message: expect.stringContaining('actions/runs/1') });
    expect(await acquire(90)).toMatchObject({ kind: 'held' });
  });

  test('a cordon is recognised as ours', async () => {
    world.node('n1', cordon.metadata, cordon.spec);
    const { nodes } = await world.api().observe(N1);
    expect(nodes.kind === 'known' && nodes.value.get('n1')?.cordonedBy).toContain('actions/runs/1');
  });
});

test('the pending-work and maintenance records of 31807f8 are read whole', async () => {
  const world = new FakeCluster(1);
  const { configMap } = clusterObjects(2, COMMIT, IDENTITY);
  world.put('configmaps', { ...configMap, data: { ...configMap.data, ...UNFINISHED_WORK } });
  expect((await world.api().observe(N1)).record).toMatchObject({
    value: { pending: JSON.parse(UNFINISHED_WORK.pending), maintenance: JSON.parse(UNFINISHED_WORK.maintenance) },
  });
});

test.each([
  ['550d7f7', LATE_RESTART],
  ['2756eb0', UNCHANGED_RESTART],
  ['056beeb', SQLITE_UPGRADE],
  ['8a014f21', AWAITING_UPGRADE],
])('the maintenance record of %s is read whole', async (_, maintenance) => {
  const world = new FakeCluster(1);
  const { configMap } = clusterObjects(2, COMMIT, IDENTITY);
  world.put('configmaps', { ...configMap, data: { ...configMap.data, maintenance } });
  expect((await world.api().observe(N1)).record).toMatchObject({ value: { maintenance: JSON.parse(maintenance) } });
});

test('an upgrade that 8e35238 has halted stays halted after an apply', async () => {
  const world = new FakeCluster(1);
  const { configMap } = clusterObjects(2, COMMIT, IDENTITY);
  world.put('configmaps', { ...configMap, data: { ...configMap.data, ...HALTED_UPGRADE } });
  expect(await world.api().record([N1], true)).toEqual({ ok: true });
  expect((await world.api().observe(N1)).record).toMatchObject({
    value: { commit: 'a'.repeat(40), ...HALTED_UPGRADE },
  });
});

test('a node that 2756eb0 has taken out stays out, and returns without its annotations', async () => {
  const world = new FakeCluster(1);
  world.node('mini', { annotations: { ...TAKEN_OUT_NODE } }, { unschedulable: true });
  const execute = (step: object) => world.api().executeStep([N1], { host: 'mini', why: '', ...step }, 'mini', []);
  await execute({ action: 'uncordon' });
  expect((await world.api().observe(N1)).nodes.value.get('mini')).toMatchObject({
    unschedulable: true,
    cordonedBy: null,
    hasBaseline: true,
    takenOut: JSON.parse(TAKEN_OUT_NODE['fleet-role/taken-out']),
    beforeRestart: JSON.parse(TAKEN_OUT_NODE['fleet-role/before-restart']),
  });
  for (const action of ['take-back', 'uncordon']) await execute({ action });
  const { metadata, spec } = world.get('nodes', 'mini');
  expect([metadata.annotations, Boolean(spec.unschedulable)]).toEqual([{}, false]);
});

test('a node that 056beeb has begun to upgrade out of turn keeps its target', async () => {
  const world = new FakeCluster(1);
  world.node('mini', { annotations: { ...OUT_OF_TURN_NODE } });
  const { beforeRestart } = (await world.api().observe(N1)).nodes.value.get('mini');
  expect(beforeRestart).toEqual(JSON.parse(OUT_OF_TURN_NODE['fleet-role/before-restart']));
});

test('the way back is read as it was written, and outlasts the record of its upgrade', async () => {
  const world = new FakeCluster(1);
  world.put('configmaps', clusterObjects(2, COMMIT, IDENTITY).configMap);
  const wayBack = { release: 'v1.34.1+k3s1', backup: 'node1:/snapshots/a', savedAt: 1_772_366_400_000 };
  await world.api().recordMaintenance([N1], JSON.parse(SQLITE_UPGRADE), { wayBack });
  await world.api().recordMaintenance([N1], null);
  expect((await world.api().observe(N1)).record.value).toEqual({
    commit: COMMIT,
    repository: expect.any(String),
    wayBack,
  });
});

test.each(WAYS_BACK)('the way back of 14314c3 is read whole, also after an apply: %s', async (wayBack) => {
  const world = new FakeCluster(1);
  const { configMap } = clusterObjects(2, COMMIT, IDENTITY);
  world.put('configmaps', { ...configMap, data: { ...configMap.data, wayBack } });
  expect(await world.api().record([N1], true)).toEqual({ ok: true });
  expect((await world.api().observe(N1)).record.value.wayBack).toEqual(JSON.parse(wayBack));
});
