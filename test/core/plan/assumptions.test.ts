import { describe, expect, test } from 'vitest';
import { makePlan } from '#core/plan/make-plan.js';
import { describeUnmanaged } from '#core/report/sections/topology.js';
import { observedBase, offlinePlan, toolEdit } from '../../helpers/tool-edit.js';
import { INTENT } from '../../model/requests.js';

const textOf = (findings, code: string): string =>
  findings.flatMap((each) => (each.code === code ? each.message : [])).join('\n');
const NAMES = Object.fromEntries(['n1', 'n2', 'n3', 'n4'].map((name) => [name, { nodeName: name }]));
const livePlan = (input, actual = input) => makePlan(input, INTENT, { ...observedBase(actual, NAMES), isLive: true });

describe('the datastore of a single server', () => {
  const on = (datastore: string) => ({ all: { github_runner_cluster_datastore: datastore } });
  const swap = (before, after) => offlinePlan('k3s-ansible', 'saa', 'asa', before, after);

  test('can be corrected in the edit that moves it', () => {
    expect(textOf(swap({}, {}).refusals, 'sqlite-moves')).toContain('datastore: etcd in this edit');
    const { refusals, notes, impact } = swap({}, on('etcd'));
    expect(refusals).toEqual([]);
    expect(impact.availability?.sizes).toEqual([1, 2, 1]);
    expect(textOf(notes, 'sqlite-moves')).toContain('assumes that n1 already runs etcd');
  });

  test('is not taken from the inventory by a run that finds SQLite', () => {
    const { refusals, steps } = livePlan(
      toolEdit('k3s-ansible', 'saa', 'asa', {}, on('etcd')),
      toolEdit('k3s-ansible', 'saa', 'asa'),
    );
    expect(refusals[0]?.message).toMatch(/to another server\. Demote or remove n1/);
    expect(steps).toEqual([]);
  });

  test('needs an earlier commit if the base declares SQLite', () => {
    expect(textOf(swap(on('sqlite'), on('etcd')).refusals, 'sqlite-moves')).toContain('first, as a separate commit');
    expect(swap(on('etcd'), on('etcd')).refusals).toEqual([]);
  });

  test('is still migrated when the cluster grows', () => {
    expect(offlinePlan('k3s-ansible', 'saa', 'sss', {}, on('etcd')).impact.restarted).toContain('n1');
  });
});

describe('a join address', () => {
  test.each([
    ['a move', 'ssas', {}],
    ['a new agent', 'sssaa', {}],
    ['an adoption', 'sssa', { all: { fleet_role_enabled: false } }],
  ])('is marked as assumed in %s, unless it is declared or observed', (_, to, before) => {
    const input = toolEdit('pyratlabs', 'sssa', to, before, {});
    expect(textOf(makePlan(input, INTENT, null).notes, 'join-url')).toContain(
      'https://10.0.0.1:6443 is assumed, because k3s_registration_address',
    );
    expect(textOf(livePlan(input).notes, 'join-url')).not.toContain('assumed');
    for (const tool of ['k3s-ansible', 'techno-tim'] as const)
      expect(textOf(offlinePlan(tool, 'sssa', to, before, {}).notes, 'join-url')).not.toContain('assumed');
  });

  test.each([
    ['pyratlabs', true],
    ['k3s-ansible', false],
  ] as const)('is marked wherever it is shown: %s', (tool, isAssumed) => {
    const { impact, cluster } = offlinePlan(tool, 'sssa', 'asss');
    expect(impact.joinUrls).toContainEqual({ host: 'n3', url: 'https://10.0.0.2:6443', isAssumed });
    expect(describeUnmanaged(cluster)[0]?.includes(':6443 (assumed)')).toBe(isAssumed);
  });
});

const LAN = { all: { github_runner_cluster_etcd_peers_over_lan: true } };
test.each([
  ['old-k3s', 'k3s-ansible', { all: { k3s_version: 'v1.29.9+k3s1' } }, { all: { k3s_version: 'v1.30.9+k3s1' } }],
  ['etcd-lan-address', 'collection', LAN, { ...LAN, n4: { github_runner_cluster_etcd_lan_address: '10.1.0.4' } }],
] as const)('the fix of %s comes too late in the edit that moves a server', (code, tool, before, after) => {
  const late = toolEdit(tool, 'sssa', 'ssas', before, after);
  expect(textOf(makePlan(late, INTENT, null).cluster.warnings, code)).toContain('first, as a separate commit');
  expect(textOf(livePlan(late).cluster.warnings, code)).toBe('');
  expect(textOf(offlinePlan(tool, 'sssa', 'ssas', after).cluster.warnings, code)).toBe('');
});
