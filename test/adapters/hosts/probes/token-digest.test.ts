import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { digestOfToken, parseTokenDigest, TOKEN_DIGEST } from '#adapters/hosts/probes/token-digest.js';
import { WITH_SHA256SUM } from '../../../helpers/platform.js';

test.each([
  '',
  'plain\r\n',
  'a:b::ü',
  'K10plain',
  'K10ab::server:a:b::c',
  'K10::node:a',
  'K10ab::node:',
  'K10ab::abcdef.0123456789abcdef',
])('the runner and a host make the same digest of %j', (input) => {
  const output = execFileSync('sh', ['-c', `${WITH_SHA256SUM}${TOKEN_DIGEST}token_digest token`], {
    input,
    encoding: 'utf8',
  });
  expect(digestOfToken(input)).toEqual(parseTokenDigest(output, 'token', 'it is empty'));
});
