import { expect, test } from 'vitest';
import { collectStateNotes } from '#core/plan/notes/state-notes.js';
import { powerOff } from '../../../model/events.js';
import { INTENT } from '../../../model/requests.js';
import { clusterStateOf, desiredOf, fleetOf } from '../../../model/run.js';

test.each([
  ['v1.29.9+k3s1', ['n1']],
  ['v1.31.6+k3s1', ['n1']],
  ['v1.31.7+k3s1', []],
  ['v1.34.0+k3s1', []],
])('with %s, the key rotation note names %j', (version, hosts) => {
  const change = ['SS', 'SS', 'SS'];
  const state = clusterStateOf(fleetOf(change, { systemd: true }), desiredOf(change), INTENT, []);
  for (const { nodes } of state.observed.servers.values()) {
    for (const node of nodes.value.values()) node.version = version;
  }
  expect(collectStateNotes(state).flatMap((note) => (note.code === 'key-rotation' ? note.hosts : []))).toEqual(hosts);
});

test.each([
  { takenDown: undefined, hosts: ['n2'] },
  { takenDown: { role: 'server', start: 'up', create: 'up --no-start' }, hosts: [] },
])('inactive guards are reported for $hosts, because a removed container says nothing', ({ takenDown, hosts }) => {
  const change = ['SS', 'SS', 'SS'];
  const state = clusterStateOf(fleetOf(change), desiredOf(change), INTENT, []);
  const host = state.observed.hosts.get('n2');
  host.services.value.server.guarded = false;
  host.takenDown = takenDown;
  if (takenDown) host.services.value.server.state = 'stopped';
  expect(collectStateNotes(state).flatMap((note) => (note.code === 'guards-not-in-force' ? note.hosts : []))).toEqual(
    hosts,
  );
});

test.each([
  [false, 'until fleet-role has connected and fenced it'],
  [true, 'wipe it'],
])('a removed host that is off, with force-unreachable %s: %s', (forceUnreachable, advice) => {
  const change = ['SS', 'SS', 'S-', 'AS'];
  const state = clusterStateOf(powerOff(fleetOf(change), 'n3'), desiredOf(change), { ...INTENT, forceUnreachable }, []);
  expect(collectStateNotes(state).find(({ code }) => code === 'unreachable').message).toContain(advice);
});
