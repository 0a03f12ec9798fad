import { expect, test } from 'vitest';
import { sketchFleet } from '../../../helpers/inventory.js';

const [GROUP, OWN] = ['a'.repeat(64), 'b'.repeat(64)];

test.each([
  [` ${OWN.toUpperCase()}\n`, OWN],
  ['{{ k3s_arm_sum }}', OWN],
  ['', undefined],
  ['{{ k3s_no_sum }}', undefined],
  ['{{ sums[ansible_architecture] }}', null],
  [`sha256:${OWN}`, null],
  [{ amd64: OWN }, null],
])("a host's own pin %j is %s, and blocks no plan", (value, expected) => {
  const [cluster] = sketchFleet('head', {
    groupVars: { k3s_version: 'v1.34.2+k3s1', native_k3s_sha256: GROUP, k3s_arm_sum: OWN, k3s_no_sum: '' },
    hosts: { n1: {}, n2: { native_k3s_sha256: value }, n3: {} },
  }).clusters;
  expect(cluster.hosts.map(({ k3sVersion }) => k3sVersion.pin?.sha256)).toEqual([GROUP, expected, GROUP]);
  expect(cluster.problems).toEqual([]);
});
