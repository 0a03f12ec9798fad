import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { parseTokenDigest, TOKEN_DIGEST } from '#adapters/hosts/probes/token-digest.js';
import { asset } from '#assets.js';
import { known, unknown } from '#core/state/observed/known.js';
import { WITH_SHA256SUM } from '../../../helpers/platform.js';
import { shells } from '../../../node/shells.js';

const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');

/** As `docker compose config --format json` prints it: Go escapes HTML's characters, and Compose doubles `$`. */
const configOf = (services: object) =>
  JSON.stringify({ name: 'p', services, volumes: { k3s: { name: 'p_k3s' } } }, null, 2)
    .replace(/[&<>]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`)
    .replaceAll('$', () => '$$');

describe.each(shells())('under $name', ({ command: [shell, ...options] }) => {
  function digestOf(environment: object) {
    const script = `compose() { cat; }\ndocker() { [ "$1" = image ] && echo id || token_digest token; }
${WITH_SHA256SUM}${TOKEN_DIGEST}${asset('adapters/hosts/compose/image.sh')}load_service p k3s; inspect_image '' ''`;
    const input = configOf({ k3s: { environment }, 'k3s-agent': { environment: { K3S_TOKEN: 'other' } } });
    return parseTokenDigest(execFileSync(shell, [...options, '-c', script], { input }).toString(), 'token', 'none');
  }

  test.each([
    { token: 'a$b&<c>"d\\e:f', password: 'a$b&<c>"d\\e:f', authority: null, isBootstrap: false },
    { token: 'K10abc::server:p:q', password: 'p:q', authority: 'abc', isBootstrap: false },
    {
      token: 'K10abc::abcdef.0123456789abcdef',
      password: 'abcdef.0123456789abcdef',
      authority: 'abc',
      isBootstrap: true,
    },
  ])('the token $token is hashed as k3s reads it', ({ token, password, ...rest }) => {
    expect(digestOf({ K3S_TOKEN: token, LAST: '' })).toEqual(known({ password: sha256(password), ...rest }));
  });

  test('a token file makes the token unknown', () => {
    expect(digestOf({ K3S_TOKEN: 'unused', K3S_TOKEN_FILE: '/token' })).toEqual(unknown('none'));
  });
});
