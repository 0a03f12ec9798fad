import { expect, test } from 'vitest';
import { isOlderThan, parseK3sVersion } from '#core/fleet/k3s-version.js';
import { checkUpgradePath } from '#core/fleet/upgrade/upgrade-path.js';

test.each([
  ['1.33.4-k3s1', 'v1.33.4+k3s1'],
  ['v1.33.4-k3s1-arm64', 'v1.33.4+k3s1'],
  ['v1.33.4-rc2-k3s1', 'v1.33.4-rc2+k3s1'],
  ['v1.33.4+k3s-0a1b2c3d', 'v1.33.4'],
  ['v1.33', undefined],
  ['latest', undefined],
])('%s is the release %s', (text, release) => {
  expect(parseK3sVersion(text)?.text).toBe(release);
});

test('releases are ordered by number, revision and candidate', () => {
  const ordered = [
    'v1.9.9+k3s1',
    'v1.33.9-rc1+k3s1',
    'v1.33.9+k3s1',
    'v1.33.9-rc1+k3s2',
    'v1.33.9+k3s2',
    'v1.33.10+k3s1',
  ];
  for (const [index, version] of ordered.entries())
    expect(ordered.filter((other) => isOlderThan(other, version))).toEqual(ordered.slice(0, index));
});

test.each([
  ['v1.33.4+k3s2', 'v1.33.4+k3s1', ['downgrade']],
  ['v1.33', 'v1.32', ['downgrade']],
  ['v1.33.4+k3s1', 'v1.33', []],
  ['v1.33.4+k3s1', 'stable', []],
  ['v1.30.4+k3s1', 'v1.32.1+k3s1', ['skipped-minor']],
  ['v1.33.4+k3s1', 'v1.36.1+k3s1', ['skipped-minor', 'etcd-stepping-stone']],
  ['v1.34.1+k3s1', 'v1.35.1+k3s1', []],
])('%s to %s: %j', (from, to, kinds) => {
  expect(checkUpgradePath(from, to, true).map(({ kind }) => kind)).toEqual(kinds);
});

test.each([
  ['v1.33.7+k3s1', 'v1.33.7+k3s3', 'v1.34.1+k3s1'],
  ['v1.33.4+k3s1', 'v1.33.7+k3s3', 'v1.33.13+k3s1'],
  ['v1.32.9+k3s1', 'v1.32.11+k3s3', 'v1.33.13+k3s1'],
  ['v1.36.1+k3s1', 'v1.36.2+k3s1', 'v1.37.0+k3s1'],
])('etcd goes from %s through %s to %s', (from, stone, to) => {
  expect(checkUpgradePath(from, to, true)).toEqual([
    { kind: 'etcd-stepping-stone', message: expect.stringContaining(stone) },
  ]);
  expect([...checkUpgradePath(from, stone, true), ...checkUpgradePath(stone, to, true)]).toEqual([]);
  expect(checkUpgradePath(from, to, false)).toEqual([]);
});

const RELEASES = ['30.4', '31.9', '32.5', '32.11', '33.6', '33.8', '33.13', '34.2', '34.9', '35.1', '36.1', '37.1'].map(
  (each) => `v1.${each}+k3s1`,
);

test.each([true, false])('all faults of a path advise the same release, which can come next (etcd: %s)', (hasEtcd) => {
  for (const [index, from] of RELEASES.entries()) {
    for (const to of RELEASES.slice(index + 1)) {
      const faults = checkUpgradePath(from, to, hasEtcd);
      const advised = faults.map(({ message }) => /Upgrade to (\S+)/.exec(message)[1]);
      expect(advised, `${from} to ${to}`).toEqual(advised.map(() => advised[0]));
      // Of a minor release, an operator picks a late patch.
      const next = advised.map((each) => (each.includes('k3s') ? each : `${each}.30+k3s1`));
      expect(
        next.flatMap((each) => checkUpgradePath(from, each, hasEtcd)),
        `${from} to ${to}`,
      ).toEqual([]);
    }
  }
});
