import { expect, test } from 'vitest';
import { credentialIn } from '#core/inventory/credentials.js';

test.each([
  ['https://robot:Ab3x9@registry.example.org', 'Ab3x9@registry.example.org'],
  ['https://robot:Ab3/x9@registry.example.org', 'Ab3/x9@registry.example.org'],
  ['oci://registry:5000/chart@sha256:0123', ''],
  ['oci://[fd00::1]:5000/chart@sha256:0123', ''],
])('the credential in %s is %j', (url, credential) => {
  expect(credentialIn(url)).toBe(credential);
});
