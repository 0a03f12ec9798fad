import { expect, test } from 'vitest';
import { notesOf } from '../../src/plan/notes.js';
import { INTENT } from '../model/explore.js';
import { clusterStateOf, desiredOf, fleetOf } from '../model/run.js';

test.each([
  ['v1.29.9+k3s1', ['n1']],
  ['v1.31.6+k3s1', ['n1']],
  ['v1.31.7+k3s1', []],
  ['v1.34.0+k3s1', []],
])('with %s, the key rotation note names %j', (version, hosts) => {
  const change = ['SS', 'SS', 'SS'];
  const state = clusterStateOf(fleetOf(change), desiredOf(change), INTENT, []);
  for (const { nodes } of state.observed.servers.values()) {
    for (const node of nodes.value.values()) node.version = version;
  }
  expect(notesOf(state).flatMap((note) => (note.code === 'key-rotation' ? note.hosts : []))).toEqual(hosts);
});
