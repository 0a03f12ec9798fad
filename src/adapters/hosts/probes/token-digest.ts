// Lets k3s tokens be compared without being revealed. A digest has the hash of a token's password, its kind, and the
// hash of the CA that it pins.

import { asset } from '#assets.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { TokenDigest } from '#core/state/observed/preflight-evidence.js';
import { sha256 } from '../sha256.js';

/** Defines the shell function `token_digest`, so that tokens can be compared without leaving their hosts. */
export const TOKEN_DIGEST: string = asset('adapters/hosts/probes/token-digest.sh');

/** The digest that `token_digest LABEL` printed. `otherwise` says why there may be none. */
export function parseTokenDigest(output: string, label: string, otherwise: string): Known<TokenDigest> {
  const [, password, kind, authority] = new RegExp(`^${label} ([0-9a-f]{64}) (\\w+) (.*)$`, 'm').exec(output) ?? [];
  if (password === undefined) return unknown(otherwise);
  return known({ password, isBootstrap: kind === 'bootstrap', authority: authority || null });
}

/** The same digest for a token that this process has read. It may be a server's, so no host is asked to hash it. */
export function digestOfToken(token: string): Known<TokenDigest> {
  const { password, authority } = parseToken(token);
  if (password === '') return unknown('it is empty');
  return known({ password: sha256(password), isBootstrap: /^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(password), authority });
}

/** A token is a password, or `K10CAHASH::USER:PASSWORD`. */
export function parseToken(token: string): { readonly password: string; readonly authority: string | null } {
  const line = token.trim().replace(/[\r\n]/g, '');
  const [prefix = '', authority] = /^K10(.*?)::(?:[^:]*:)?/.exec(line) ?? [];
  return { password: line.slice(prefix.length), authority: authority || null };
}
