import { expect, onTestFinished, test } from 'vitest';
import { openReleases } from '#adapters/hosts/upgrade/verified-releases.js';
import { Mirror } from '../../../helpers/mirror.js';

test.each([
  [undefined, false],
  ['https://mirror.test', false],
  ['http://localhost:8080', false],
  ['http://127.0.0.2/k3s', false],
  ['http://[::1]:8080', false],
  ['HTTP://192.0.2.1', true],
  ['http://127.0.0.1.mirror.test', true],
])('the mirror %s is insecure: %s', (url, isInsecure) => {
  expect(openReleases(url).insecureMirror).toBe(isInsecure ? url : undefined);
});

test('a checksum file has a lower size limit than a binary', async () => {
  const mirror = await Mirror.start();
  onTestFinished(() => mirror.close());
  const large = Buffer.alloc(2 ** 21);
  mirror.publish('v1', large);
  mirror.files.set('v1/sha256sum-arm.txt', large);
  const releases = openReleases(mirror.url);
  expect((await releases.binary('v1', 'amd64')).kind).toBe('known');
  expect((await releases.binary('v1', 'arm')).why).toMatch(/txt is larger than 1 MiB/);
});
