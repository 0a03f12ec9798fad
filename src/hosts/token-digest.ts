import { asset } from '../assets.js';
import { type Known, known, unknown } from '../state/observation.js';
import type { TokenDigest } from '../state/preflight-evidence.js';

/** Defines the shell function `token_digest`, so that tokens can be compared without leaving their hosts. */
export const TOKEN_DIGEST: string = asset('hosts/token-digest.sh');

/** The digest that `token_digest LABEL` printed. `otherwise` says why there may be none. */
export function parseTokenDigest(output: string, label: string, otherwise: string): Known<TokenDigest> {
  const [, password, kind, authority] = new RegExp(`^${label} ([0-9a-f]{64}) (\\w+) (.*)$`, 'm').exec(output) ?? [];
  if (password === undefined) return unknown(otherwise);
  return known({ password, isBootstrap: kind === 'bootstrap', authority: authority || null });
}
