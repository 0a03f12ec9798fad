// Finds the lines of a file that look like an unencrypted secret. A name can give one away, as in `k3s_token: abc`, and
// so can the value, as in `join: tskey-auth-…`. No rule finds every secret, so the other lines still need a reader.

import { anyOf } from '#core/text/patterns.js';
import { isSecretName } from '#core/text/secret-names.js';

/** Text that looks random, but is encrypted or public. */
const PUBLISHABLE = new RegExp(
  anyOf(
    /(?:!vault[ |>-]*\s+)?\$ANSIBLE_VAULT;.*(?:\r?\n[ \t]*[\da-f]+$)*/,
    /ENC\[.*?\]|\bage1\w+/, // A value of SOPS, and its recipient.
    /-----BEGIN (?:AGE ENCRYPTED FILE|PGP MESSAGE|CERTIFICATE)-----[\w\s+/=]*/,
    /(?:ssh|ecdsa)-\S+ AAAA[\w+/=]+(?: [\w@.-]+(?=["']|$))?/, // A public key, and its comment.
    /(?:@|\bcommit |\bsha\d+[:-])[\da-f]{40,}/,
    /_k3s_sha256["']?[:=] *["']?[\da-f]{64}/, // The checksum that an inventory pins for the k3s binary.
    /(?<=^# .*\. )Digest: [\da-f]{16}$/, // The first line of a workflow that init writes.
  ),
  'gm',
);

/** A match stops a commit, so these are narrower than the formats that `redactSecrets` masks in a log. */
const SECRET_FORMAT = new RegExp(
  anyOf(
    /\bK10\w+::|\b[th]skey-\w/, // A token of k3s, Tailscale or Headscale.
    /\b[a-z\d]{6}\.(?=[a-z]*\d)[a-z\d]{16}\b/, // A bootstrap token.
    /:\/\/[^\s/:@[]*:(?!\d+\/)[^\s@{$]+@/, // A URL with a password.
    /PRIVATE KEY-----/,
  ),
);

/** A variable or a flag, up to its value. */
const NAME = /(?<![\w-])(?:([\w-]+)["']?[ \t]*[:=]|(--[\w-]+) (?!-))[ \t]*/g;

/** Names that the reports do not mask, and names that describe a secret without holding it. */
const FURTHER_NAME = /(?:passwords|tokens|_pat|psk)$/i;
const DESCRIBING_NAME = /(?:_ttl|length|_name|timeout|lifetime|pull_?secret|existing_?secret|pub(?:lic)?_?key)$/i;

/** The start of a value that is empty, a template, a path, a switch, or a permission of a workflow. */
const HARMLESS_VALUE = new RegExp(
  anyOf(
    /^(?:["']{2})?(?:\s*# |[\s,}]*$)/,
    /^["']?\$?\{[{%](?!.*\bdefault\(["']\w)/,
    /^["']?~?\/\w*[./]/,
    /^(?:true|false|yes|no|null|write)\s*$/,
  ),
  'i',
);

/** A comment that goes on after the colon, as in `# The token: see the vault`. */
const PROSE = /^\s*[#;] *\w+ .*: \w+ \w+/;

/** For each line, null if it looks harmless. Otherwise the name of its secret, which is empty if it has none. */
export function findPlainSecrets(text: string): readonly (string | null)[] {
  // In YAML, a value may continue on the lines that are indented further than its key.
  let open: { readonly name: string; readonly indent: number } | null = null;
  const lines = text.replace(PUBLISHABLE, (match) => match.replace(/[^\n]/g, '')).split('\n');
  return lines.map((line) => {
    const indent = line.search(/\S/);
    if (indent < 0) return null;
    if (open !== null && indent <= open.indent) open = null;
    if (open !== null && !HARMLESS_VALUE.test(line.replace(/^\s*(?:- |[\w-]+:\s)?\s*/, ''))) return open.name;
    for (const match of PROSE.test(line) ? [] : line.matchAll(NAME)) {
      const name = match[1] ?? match[2] ?? '';
      if (!(isSecretName(name) || FURTHER_NAME.test(name)) || DESCRIBING_NAME.test(name)) continue;
      const value = line.slice(match.index + match[0].length);
      if (/^(?:[|>][+-]?)?\s*$/.test(value)) open = { name, indent: match.index };
      else if (!HARMLESS_VALUE.test(value)) return name;
    }
    return SECRET_FORMAT.test(line) || line.match(/[a-z\d]{16,}/gi)?.some(looksRandom) ? '' : null;
  });
}

/** In random text, digits and the two cases alternate far more often than in a name such as `nodeSelectorTerms`. */
function looksRandom(word: string): boolean {
  return (word.match(/\d+|[A-Z]?[a-z]+|[A-Z]+/g) ?? []).length > word.length / 4;
}

/** @param own lines that fleet-role writes, without their indentation. A checksum in them is no secret. */
export function withoutPlainSecrets(lines: readonly string[], own: ReadonlySet<string>): readonly string[] {
  const secrets = findPlainSecrets(lines.join('\n'));
  return lines.map((line, index) => (secrets[index] === null || own.has(line.trim()) ? line : '(a secret, not shown)'));
}
