// Masks secrets in the output of a host, before that output becomes part of a message.
//
// All such text passes through `redactSecrets` before it is split or shortened, because a secret that has been cut in
// two no longer matches. Data that is parsed or written back to a host is not redacted. For example:
//
//   failed to join https://admin:hunter2@n1:6443 with --token abc
//   failed to join https://***@n1:6443 with --token ***
//
// A host chooses the text, so every pattern must take linear time. See `firstOccurrence`.

import { stripVTControlCharacters } from 'node:util';
import { anyOf } from '#core/text/patterns.js';
import { isSecretName, MIN_SECRET_LENGTH } from '#core/text/secret-names.js';

const MASK = '***';
const ESC = '\x1b';

/** A token that the user chose matches no pattern, so the values that this process has read are masked as well. */
const knownSecrets = new Set<string>();

/** `stripVTControlCharacters` takes quadratic time on a long sequence that never ends, so it gets short pieces. */
const ESCAPE_SEQUENCE = new RegExp(`${ESC}[^${ESC}]{0,200}(?:${ESC}\\\\)?`, 'g');
const SURROUNDING_QUOTES = /^["']|["']$/g;
/** The part of the k3s token `K10HASH::USER:PASSWORD` that precedes the password. */
const K3S_TOKEN_PREFIX = /^K10\w*::\w+:/;
/** Matches the whole vpn-auth setting `name=tailscale,joinKey=KEY`, and captures the key. */
const VPN_AUTH_SETTING = /^.*joinKey=([^,]*).*/;

/** Masks the value of a flag or variable from now on, if its name is that of a secret. */
export function rememberSecret(name: string, value: string): void {
  if (!isSecretName(name)) return;
  const whole = value.trim().replace(SURROUNDING_QUOTES, '');
  for (const secret of [whole, extractConfidentialPart(whole)]) {
    if (secret.length >= MIN_SECRET_LENGTH) knownSecrets.add(secret);
  }
}

/**
 * Masks a password of the inventory or of an input from now on, also inside a word, as in `-pPASSWORD`. A password of
 * letters alone is left to `Confidential`, because masking a word such as "required" here would keep a host's errors
 * from being recognised.
 */
export function rememberPassword(password: string): void {
  if (/^[a-z]*$/i.test(password)) return;
  rememberSecret('password', password);
  // The URL of a proxy, a registry or a datastore has the password in this form.
  rememberSecret('password', encodeURIComponent(password.toWellFormed()));
}

/** A log may quote only the password of a token, or the key of a vpn-auth setting. Other values are returned whole. */
function extractConfidentialPart(value: string): string {
  if (K3S_TOKEN_PREFIX.test(value)) return value.replace(K3S_TOKEN_PREFIX, '');
  return value.replace(VPN_AUTH_SETTING, '$1');
}

/**
 * Removes the colours from a host's output, because they can separate a secret from its label. Then masks everything
 * that may be a secret, in three passes:
 *
 * 1. The file contents that a parser error quotes. This is first, because it needs the error's exact words.
 * 2. The known secrets. A pattern could mask just a part of one, and the remainder would then not be recognised.
 * 3. The patterns for a secret's format, and for the label in front of it.
 *
 * If Compose reports a syntax error in `.env`, the first pass replaces the whole output. Set `isK3sLog` for the log of
 * a unit or a container, whose other lines are still useful. Only the rest of the error's line is then masked.
 */
export function redactSecrets(output: string, { isK3sLog = false } = {}): string {
  const text = output.replace(ESCAPE_SEQUENCE, stripVTControlCharacters);
  const isEnvFileError = !isK3sLog && ENV_SYNTAX_ERROR.test(text);
  const withoutQuotedSource = isEnvFileError ? describeEnvSyntaxError(text) : maskQuotedSource(text);
  const withoutTokens = maskKnownSecrets(withoutQuotedSource).replace(ANY_TOKEN, MASK);
  return maskUrlCredentials(withoutTokens).replace(LABELLED_SECRET, `$1${MASK}`);
}

/**
 * Makes a setting that should be one word, such as a URL or a name, safe to print. If its file has lost a line break or
 * a quote, the value also contains the next setting, which may be the token. Everything after the first space or "=" is
 * therefore masked, as are the credentials of a URL: `n1 token: abc` becomes `n1 ***`.
 */
export function maskTrailingText(value: string): string {
  const fromFirstSeparator = /([\s=]).*/s;
  const masked = value.replace(fromFirstSeparator, `$1${MASK}`);
  // If an "@" follows the separator, that separator may be in the middle of a URL's password.
  const mayCutPassword = fromFirstSeparator.exec(value)?.[0].includes('@');
  return mayCutPassword ? masked.replace(/(?<=:\/\/).*/s, MASK) : maskUrlCredentials(masked);
}

/** One secret can contain another, so the longest is masked first. */
function maskKnownSecrets(text: string): string {
  const longestFirst = [...knownSecrets].toSorted((a, b) => b.length - a.length);
  return longestFirst.reduce((masked, secret) => masked.replaceAll(secret, MASK), text);
}

/**
 * Builds a pattern that matches only the first `phrase` in a run of `character`s. The default, ".", makes that run a
 * line, and `\w` makes it a word.
 *
 * This keeps a search linear. On a line that repeats A and has no B, the pattern `A.*B` scans to the end from every A,
 * which takes quadratic time. If the first A has no B after it, neither has a later one, so only the first is tried.
 *
 * For example, `firstOccurrence('A')` is `A(?<!A.*?A)`: match an A, then look back, and give up if the text so far ends
 * with an earlier A, any characters, and the A that was just matched.
 */
function firstOccurrence(phrase: string, character = '.'): string {
  const repeatedPhrase = `${phrase}${character}*?${phrase}`;
  return `${phrase}(?<!${repeatedPhrase})`;
}

// --- Parser errors. Compose and YAML parsers quote the text that they could not read, which may hold the token.

/** The errors that Compose reports for a malformed `.env`. */
const ENV_SYNTAX_ERROR = new RegExp(
  anyOf(
    /unterminated quoted value/,
    `${firstOccurrence('unexpected character ')}.* in variable name`,
    'key cannot contain',
    'invalid template',
    `${firstOccurrence('(?:read|load) ')}.*: required variable`,
  ),
  'i',
);
/** Captures the path in `failed to read /srv/.env: …`. */
const UNREADABLE_FILE = new RegExp(`${firstOccurrence('failed to (?:read|load) ', '[^:\\n]')}([^:\\n]+):`, 'i');

/** The quoted text can span any number of lines, so the whole output is replaced. Only the file and line are kept. */
function describeEnvSyntaxError(text: string): string {
  const file = UNREADABLE_FILE.exec(text)?.[1] ?? '.env';
  const beforeError = text.slice(0, text.search(ENV_SYNTAX_ERROR));
  const line = /line (\d+): $/.exec(beforeError)?.[1];
  return `${file} has a syntax error${line ? ` at or before line ${line}` : ''}. Check its quotes and "$" signs`;
}

/** Captures the error, and matches the rest of its line. */
const ENV_ERROR_WITH_SOURCE = new RegExp(`(${ENV_SYNTAX_ERROR.source})[: ].*`, 'gi');
/** Captures the error up to the name of the setting, and matches all later lines, in which Compose quotes the value. */
const INTERPOLATION_ERROR = /(invalid interpolation format for [\w.[\]-]*[\w\]]).*/s;
/** Compose takes the text after a "$" in a token for a variable, and names it in this warning. Matches the line. */
const UNSET_VARIABLE_WARNING = new RegExp(
  `^.*${firstOccurrence('level=warning msg="The ')}.* variable is not set.*\\n?`,
  'gm',
);
/** The errors of the YAML parser and of Compose's schema that are followed by a key or a value of the file. */
const YAML_ERROR = anyOf(
  /yaml: (?:unknown anchor|cannot decode|invalid map key)/,
  /cannot unmarshal !!\w+/,
  /mapping key/,
  /non-string key/,
  /additional propert(?:y|ies)/,
  /invalid (?:spec|containerPort|hostPort):/,
);
const YAML_ERROR_WITH_SOURCE = new RegExp(`(${YAML_ERROR}) .*`, 'gi');

/**
 * Removes what each parser error quotes, and keeps the error itself. Each replacement handles another kind of error,
 * and none relies on an earlier one. In a replacement, `$$` stands for "$", so the advice reads `Write "$" as "$$"`.
 */
function maskQuotedSource(text: string): string {
  return text
    .replace(ENV_ERROR_WITH_SOURCE, `$1 ${MASK}`)
    .replace(INTERPOLATION_ERROR, '$1. Write "$$" as "$$$$"')
    .replace(UNSET_VARIABLE_WARNING, '')
    .replace(YAML_ERROR_WITH_SOURCE, `$1 ${MASK}`);
}

// --- Secrets that are recognised by their format

/** `K10HASH::USER:PASSWORD` */
const K3S_TOKEN = `${firstOccurrence('K10', '\\w')}\\w+::\\S+`;
/** `tskey-…` for Tailscale, and `hskey-…` for Headscale. */
const MESH_KEY = /\b[th]skey-[\w-]+/.source;
/** A Kubernetes bootstrap token, such as `abcdef.0123456789abcdef`. */
const BOOTSTRAP_TOKEN = /\b[a-z0-9]{6}\.[a-z0-9]{16}\b/.source;
const ANY_TOKEN = new RegExp(anyOf(K3S_TOKEN, MESH_KEY, BOOTSTRAP_TOKEN), 'g');

/** The `user:password` in `https://user:password@host`. */
const URL_CREDENTIALS = /(?<=:\/\/)[^\s/]+(?=@)/g;
/** From `user:` or `host:` to the end of the word. After what looks like a port, a quote also ends the URL, as in JSON. */
const URL_WITH_COLON = /(?<=:\/\/)[^\s/:[]*:(?:\d+[/"][^\s"]*|\S*)/g;
/** Go takes a password's text before its first "/" for a port, and quotes it. */
const INVALID_PORT = /(?<=invalid port \\?":)\S+?(?=\\?" after host|\s|$)/g;

/**
 * A password may contain "/", so `user:12/ab@host` cannot be told from `host:12/path@name`. Both are masked up to their
 * last "@", unless that one starts an image's digest, as in `registry:5000/image@sha256:…`.
 */
function maskUrlCredentials(text: string): string {
  return text
    .replace(URL_WITH_COLON, (url) => url.replace(/^.*@(?!sha\d+:)/, `${MASK}@`))
    .replace(URL_CREDENTIALS, MASK)
    .replace(INVALID_PORT, MASK);
}

// --- Secrets that are recognised by the label in front of them

const SECRET_WORD = '(?:token|password|secret|key)';
/**
 * "=" or ":", after an optional closing quote. That quote is `\"` if the log line is itself a quoted string. TOML has
 * spaces around "=", and several if the file aligns its values.
 */
const ASSIGNMENT = /\\?["']?(?: {1,40}= {1,40}|=|: ?)/.source;
/**
 * Looks back from the space after a word, and requires that word to be an option, such as `--agent-token`. Looking back
 * is linear, whereas a pattern that began with the dashes would scan a long row of them again from each one.
 */
const WAS_AN_OPTION = /(?<=--[\w-]* )/.source;
const SECRET_LABEL = anyOf(
  // `K3S_TOKEN=`, `token: `, `'token': ` or `token = `
  `${SECRET_WORD}${ASSIGNMENT}`,
  // `--agent-token `, but not the word "token " in a sentence.
  `${SECRET_WORD} ${WAS_AN_OPTION}`,
  // The scheme of an HTTP Authorization header, but not the words "bearer token" or "basic auth".
  /\b(?:Bearer|Basic) (?!(?:token|auth)\b)/,
);
/** In `cat: /srv/token: No such file or directory`, the label is followed by an error and not by a secret. */
const FILE_ERROR = /no such file|permission denied|no space left|read-only file system|is a directory/.source;
/**
 * Go joins an error to its cause with a colon, as in `failed to validate token: CA cert validation failed`. The label
 * then ends a phrase that names what has failed, and a URL or further words follow it.
 */
const WRAPPED_ERROR = /(?<=\b(?:failed|unable) to(?: [a-z]{1,20}){2,5}: )(?:(?:[a-z]+|x509):? |https?:\/\/)/.source;
const SECRET_VALUE = anyOf(
  // A value in double or single quotes.
  /\\?"[^"\n]*"/,
  /'[^'\n]*'/,
  // A quote that is never closed hides the rest of the line.
  /\\?["'].*/,
  // One unquoted word.
  /\S+/,
);
/** Captures the label, and matches the value after it. */
const LABELLED_SECRET = new RegExp(`(${SECRET_LABEL})(?!${FILE_ERROR}|${WRAPPED_ERROR})(?:${SECRET_VALUE})`, 'gi');
