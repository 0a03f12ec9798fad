import { expect, test } from 'vitest';
import { makePlan } from '#core/plan/make-plan.js';
import { observedBase, offlinePlan, toolEdit } from '../../../helpers/tool-edit.js';
import { INTENT } from '../../../model/requests.js';

const ETCD = { all: { k3s_etcd_datastore: true } };
const [LONE, JOINS] = [false, true].map((joins) => ({ serverForm: { joins, initsEtcd: false } }));

function positions(from: string, to: string, forms): readonly string[] {
  const input = toolEdit('pyratlabs', from, to, from === 'saa' ? {} : ETCD, ETCD);
  const named = Object.fromEntries(['n1', 'n2', 'n3', 'n4'].map((name) => [name, { nodeName: name, ...forms[name] }]));
  const { steps, refusals } = makePlan(input, INTENT, { ...observedBase(input, named), isLive: true });
  expect(refusals).toEqual([]);
  return steps.flatMap(({ host, position }) => (position ? `${host} ${position.initsEtcd ? 'inits' : 'joins'}` : []));
}

test('positions are written when a cluster grows or its first server changes, and not otherwise', () => {
  expect(positions('saa', 'sss', { n1: LONE })).toEqual(['n1 inits', 'n2 joins', 'n3 joins']);
  expect(positions('sssa', '-sss', { n2: JOINS, n3: JOINS })).toEqual(['n2 inits', 'n4 joins']);
  expect(positions('sssa', 'sssa', { n1: JOINS, n2: LONE })).toEqual([]);
});

test('a server that joins through a virtual address unknown to the inventory is not rewritten', () => {
  const virtual = { joinUrl: 'https://10.0.0.200:6443' };
  const hosts = { n2: { ...JOINS, ...virtual }, n3: { ...JOINS, ...virtual }, n4: virtual };
  expect(positions('sssa', '-sss', hosts)).toEqual([]);
});

test.each([
  [{}, undefined],
  [{ n2: { k3s_server: { disable: ['traefik'] } } }, ['n2']],
  [{ n1: { k3s_primary_control_node: true } }, ['n1', 'n2', 'n3']],
])('with %j, the next PyratLabs run restarts %j', (variables, hosts) => {
  const { notes } = offlinePlan('pyratlabs', 'saa', 'sss', variables, { ...ETCD, ...variables });
  expect(notes.find(({ code }) => code === 'playbook-restarts')?.hosts).toEqual(hosts);
});

test.each([
  ['10.0.0.2', undefined],
  ['10.9.0.2', ['n3', 'n4']],
])('after a move to a first server with the node-ip %s, it restarts %j', (address, hosts) => {
  const { notes } = offlinePlan('pyratlabs', 'sssa', '-sss', { ...ETCD, n2: { k3s_agent: { 'node-ip': address } } });
  expect(notes.find(({ code }) => code === 'playbook-restarts')?.hosts).toEqual(hosts);
});
