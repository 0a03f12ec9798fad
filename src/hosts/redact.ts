// All text from a host that ends up in a message passes through `redactSecrets`, before it is split or shortened.
// Data that is parsed or written back does not.
//
// A host chooses that text, so every pattern must take linear time. `A.*B` does not: on a line without B, it scans to the
// end from every A. If the first A fails, so do the others, and `A(?<!A.*?A).*B` therefore skips them.

import { isSecretName } from '../text/secret-names.js';

const MASK = '***';
/** Masking a shorter value, such as the token "k3s", would garble messages and give it away. */
const MIN_SECRET_LENGTH = 6;

/** A token that the user chose matches no pattern, so the values that this process has read are masked as well. */
const secrets = new Set<string>();

/** Masks the value of a flag or variable from now on, if its name is that of a secret. */
export function rememberSecret(name: string, value: string): void {
  if (!isSecretName(name)) return;
  const bare = value.trim().replace(/^["']|["']$/g, '');
  for (const part of [bare, bare.replace(/^K10\w*::\w+:|^.*joinKey=([^,]*).*/, '$1')])
    if (part.length >= MIN_SECRET_LENGTH) secrets.add(part);
}

const ENV_ERROR =
  /unterminated quoted value|unexpected character (?<!unexpected character .*?unexpected character ).* in variable name|key cannot contain|invalid template|(?:read|load) (?<!(?:read|load) .*?(?:read|load) ).*: required variable/i;

/** Compose's and YAML's parsers quote what they could not read, over any number of lines. Only the place is kept. */
function withoutSource(text: string, isK3sLog: boolean): string {
  const at = text.search(ENV_ERROR);
  if (at >= 0 && !isK3sLog) {
    const file =
      /failed to (?:read|load) (?<!failed to (?:read|load) [^:\n]*?failed to (?:read|load) )([^:\n]+):/i.exec(
        text,
      )?.[1] ?? '.env';
    const line = /line (\d+): $/.exec(text.slice(0, at))?.[1];
    return `${file} has a syntax error${line ? ` at or before line ${line}` : ''}. Check its quotes and "$" signs`;
  }
  // A log keeps its other lines.
  return text
    .replace(new RegExp(`(${ENV_ERROR.source})[: ].*`, 'gi'), `$1 ${MASK}`)
    .replace(/(invalid interpolation format for [\w.[\]-]*[\w\]]).*/s, '$1. Write "$$" as "$$$$"')
    .replace(
      /^.*level=warning msg="The (?<!level=warning msg="The .*?level=warning msg="The ).* variable is not set.*\n?/gm,
      '',
    )
    .replace(
      /(yaml: (?:unknown anchor|cannot decode|invalid map key)|cannot unmarshal !!\w+|mapping key|non-string key|additional propert(?:y|ies)|invalid (?:spec|containerPort|hostPort):) .*/gi,
      `$1 ${MASK}`,
    );
}

/** Masks known secrets, k3s and Tailscale tokens, credentials in URLs, and values that are named like secrets. */
export function redactSecrets(text: string, { isK3sLog = false } = {}): string {
  return [...secrets]
    .toSorted((a, b) => b.length - a.length)
    .reduce((masked, secret) => masked.replaceAll(secret, MASK), withoutSource(text, isK3sLog))
    .replace(/K10(?<!K10\w*?K10)\w+::\S+|\b[th]skey-[\w-]+|\b[a-z0-9]{6}\.[a-z0-9]{16}\b/g, MASK)
    .replace(/(?<=:\/\/)[^\s/]+(?=@)/g, MASK)
    .replace(
      /((?:token|password|secret|key)\\?"?(?:=|: ?)|(?:token|password|secret|key) (?<=--[\w-]* )|\b(?:Bearer|Basic) )(?!no such file|permission denied)(?:\\?"[^"\n]*"|'[^'\n]*'|\\?["'].*|\S+)/gi,
      `$1${MASK}`,
    );
}

/** For a URL or a name. After a lost line break or quote, such a setting swallows the next one, which may be the token. */
export function withoutSwallowedText(value: string): string {
  return value.replace(/([\s=]).*/s, `$1${MASK}`).replace(/(?<=:\/\/)[^/]+(?=@)/, MASK);
}
