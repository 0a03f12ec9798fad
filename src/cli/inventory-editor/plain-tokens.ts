// Warns before the operator commits an unencrypted token or password, such as `k3s_token: abc`.

import { isEncrypted } from '../../inventory/commit-reader.js';
import { formatList } from '../../text/lists.js';
import type { Checkout } from './checkout.js';

/** A variable that is named as a token or a password, with a value that is neither empty, a template nor encrypted. */
const PLAIN_TOKEN = new RegExp(
  [
    /^(?![ \t]*[#;]).*?/, // The line is not a comment.
    /\b(\w*(?:token(?:_secret)?|password|_pass))["']?[ \t]*[:=][ \t]*/, // The name is captured.
    /(?!["']?(?:\$?\{\{|ENC\[)|""|''|!vault|#|(?:true|false|yes|no)\s*$)\S/, // These values are harmless.
  ]
    .map(({ source }) => source)
    .join(''),
  'im',
);

/** One warning for all of these files, or none. A variable that HEAD already has in plain text is not reported. */
export function plainTokenWarnings(checkout: Checkout, paths: readonly string[]): readonly string[] {
  const tokenIn = (text: string | null): string | undefined =>
    text === null || isEncrypted(text) ? undefined : PLAIN_TOKEN.exec(text)?.[1];
  const found: string[] = [];
  for (const path of paths) {
    const name = tokenIn(checkout.read(path));
    if (name !== undefined && tokenIn(checkout.git('show', `HEAD:${path}`)) !== name) found.push(`${name} in ${path}`);
  }
  if (found.length === 0) return [];
  return [
    `Do not commit ${formatList(found)} in plain text: anyone who can read the repository could use it. Encrypt it with ansible-vault, or keep it in a variables file of its own that git ignores.`,
  ];
}
