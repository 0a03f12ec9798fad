import { expect, test } from 'vitest';
import { findOtherClusterDatastores } from '#core/state/etcd/conflicting-datastores.js';
import { stop } from '../../../model/events.js';
import { desiredOf, fleetOf, observeFleet } from '../../../model/run.js';
import { withHost } from '../../../model/support.js';

test.each([
  ['a rotation', ['new', 'old'], []],
  ['another cluster', ['new'], ['n3']],
])('a stopped server whose CA the agents trust, next to servers with the CA of %s', (_, keys, rivals) => {
  const change = ['SS', 'SS', 'SS', 'AA'];
  const later = { serverCa: 'new', serverBundle: { keys, issuedAt: 2 } };
  const patches = {
    n1: later,
    n2: later,
    n3: { serverCa: 'old', serverBundle: { keys: ['old'], issuedAt: 1 } },
    n4: { trustedCa: 'old' },
  };
  const observed = Object.entries(patches).reduce(
    (each, [name, patch]) => withHost(each, name, () => patch),
    observeFleet(stop(fleetOf(change), 'n3')),
  );
  expect(findOtherClusterDatastores({ desired: desiredOf(change), observed }, ['n1', 'n2'])).toEqual(rivals);
});
