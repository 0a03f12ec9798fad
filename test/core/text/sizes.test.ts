import { expect, test } from 'vitest';
import { formatBytes, MIB } from '#core/text/sizes.js';

test.each([
  [0, '0 MiB'],
  [1.5 * MIB, '1.5 MiB'],
  [512.4 * MIB, '512 MiB'],
  [1638 * MIB, '1.6 GiB'],
])('%d bytes are %s', (bytes, text) => {
  expect(formatBytes(bytes)).toBe(text);
});
