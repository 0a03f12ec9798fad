// A valid value from an encrypted file is used like any other, so it can reach any message: a directory appears in
// advice, and a user name in an error from ssh. A runner masks its log, but not check runs or comments. Therefore every
// report and log line passes through `Confidential.hide`, which turns `ssh deploy@mini-1` into
// `ssh HIDDEN_ANSIBLE_USER@mini-1`. The placeholder is a plain word, so that a pasted command fails harmlessly.
//
// An operator who has entered the password needs commands that work, so that terminal hides only credentials.
//
// A value may equal text that is public anyway, as the user `fleet-role` or the environment `production` does. Replacing it
// in `fleet-role apply` or in `inventories/production` would break the command and give the value away. Our own words and
// the committed paths are therefore left as they are.

import { asset } from '../assets.js';
import type { Fleet, Host } from '../fleet/fleet.js';
import { isJoinable, parseJoinUrl } from '../fleet/join-url.js';
import { PREFIX } from '../fleet/variables.js';
import type { ConfidentialValue, Inventory } from '../inventory/inventory.js';
import type { CommitFiles } from '../inventory/paths.js';
import { MAX_SHOWN_LENGTH } from '../inventory/value.js';
import type { Legend } from '../report/legend.js';
import { shellWord } from '../text/quoting.js';

/** Keywords, defaults and generic user names. They are shown even as a login, because they are easy to guess. */
const ORDINARY_WORDS = new Set(
  `true false server agent master worker node host cluster order k3s_role k3s_control_node auto etcd sqlite compose native
  bridge local stable latest installed started stopped downloaded uninstalled tailscale headscale_hosted
  headscale_in_cluster root admin user ansible docker default colima fleet github runner rancher kubernetes
  github-runner github-runner-k3s github-runner-k3s-agent ~/.github-runner /var/lib/rancher/k3s`.split(/\s+/),
);
/** A runner that masked a shorter value would damage ordinary words in its log. */
const SHORTEST_MASKED = 4;
/** Very short text, a port, an IPv4 address or a k3s release. The hosts report these too. */
const ORDINARY_FORM = /^(?:.{0,3}|\d{4,5}|\d{1,3}(?:\.\d{1,3}){3}|v\d\.\d+(?:\.\d+)?(?:-rc\d+)?(?:[+-]k3s\d+)?)$/s;

/** Fields that hold our own keywords or a place in the repository, on which the rendering of a report depends. */
const FIXED_FIELDS = new Set(
  'kind code action state status mode effect severity tool file inventory repositoryUrl'.split(' '),
);

/** A fleet, and the inventory and the commit from which it was read. */
interface Reading {
  readonly fleet: Fleet;
  readonly inventory: Inventory | null;
  readonly files: CommitFiles;
}

/** Who can read the output: only the operator who typed the command, or everyone with access to a log or to GitHub. */
export type Audience = 'operator' | 'others';

/** The confidential values of every commit that a run has read. */
export class Confidential {
  readonly #audience: Audience;
  readonly #readings: Reading[] = [];
  #cached = { size: 0, values: [] as readonly ConfidentialValue[], replace: null as Replace | null };

  constructor(audience: Audience) {
    this.#audience = audience;
  }

  add(reading: Reading): this {
    this.#readings.push(reading);
    return this;
  }

  /** A copy of a text, or of data such as a report, with placeholders for the confidential values. */
  hide<T>(data: T): T {
    this.#update();
    const { replace } = this.#cached;
    return replace === null ? data : (mapStrings(data, replace, new Map()) as T);
  }

  /** A sentence about each placeholder that `hide` may write. */
  get legend(): Legend {
    this.#update();
    return new Map(this.#cached.values.map((value) => [placeholderOf(value), describePlaceholder(value)]));
  }

  /** Variables are resolved on demand, so an inventory can gain values after it was added. */
  #update(): void {
    const inventories = this.#readings.flatMap(({ inventory }) => inventory ?? []);
    const size = inventories.reduce(
      (sum, { confidential, secrets, credentials }) => sum + 1 + confidential.size + secrets.size + credentials.size,
      0,
    );
    if (size === this.#cached.size) return;
    const isCredential = (value: ConfidentialValue): boolean =>
      value.isCredential || inventories.some(({ credentials }) => credentials.has(value.text));
    const values = [
      ...inventories.flatMap(unusedSecretsOf),
      ...inventories.flatMap(({ confidential }) => [...confidential.values()]),
    ].filter((value) => !isOrdinary(value.text) && (this.#audience === 'others' || isCredential(value)));
    this.#cached = { size, values, replace: values.length === 0 ? null : replacerFor(values, this.#readings) };
  }
}

/** The decrypted values for a runner to mask. It does so inside any word, so only a credential may be part of public text. */
export function secretsToMask({ inventory, files }: Reading): readonly string[] {
  const secrets = [...(inventory?.secrets ?? [])].filter(({ length }) => length >= SHORTEST_MASKED);
  if (secrets.length === 0) return [];
  const publicText = ownWords() + [...files.entries.keys()].join('\n').toLowerCase();
  const isPublic = (secret: string): boolean =>
    secret
      .toLowerCase()
      .split(/\s+/)
      .every((word) => publicText.includes(word));
  return secrets.filter((secret) => inventory?.credentials.has(secret.trim()) || !isPublic(secret));
}

/** One word or path a line, in lower case. `npm run bundle` collects them from the source. */
function ownWords(): string {
  return asset('loading/own-words.txt');
}

type Replace = (text: string) => string;

function replacerFor(values: readonly ConfidentialValue[], readings: readonly Reading[]): Replace {
  // A null marks public text. It matches first, so that the user `mini` does not damage the host name `mini-1`.
  const placeholders = new Map<string, string | null>(
    values.flatMap((value) => spellingsOf(value.text).map((each) => [each.toLowerCase(), placeholderOf(value)])),
  );
  for (const text of publicTextsWith(patternFor(placeholders.keys()), values, readings)) {
    const placeholder = placeholders.get(text);
    placeholders.set(text, null);
    if (!placeholder || placeholder === UNUSED_PLACEHOLDER) continue;
    // In these places, the word can only be the setting.
    placeholders.set(`${text}@`, `${placeholder}@`).set(`--context ${text}`, `--context ${placeholder}`);
  }
  const pattern = patternFor(placeholders.keys());
  return (text) =>
    text.replace(pattern, (found) => {
      const placeholder = placeholders.get(found.toLowerCase());
      return placeholder === null ? found : (placeholder ?? 'HIDDEN');
    });
}

/** The addresses, names, paths and words of ours in which a confidential value occurs, in lower case. */
function publicTextsWith(
  secret: RegExp,
  values: readonly ConfidentialValue[],
  readings: readonly Reading[],
): ReadonlySet<string> {
  const credentials = values.filter(({ isCredential }) => isCredential).map(({ text }) => text.toLowerCase());
  const addresses = readings
    .flatMap(({ fleet }) => fleet.clusters.filter(({ valid }) => valid))
    .flatMap(({ hosts }) => hosts.flatMap(addressesOf))
    .filter((address) => !credentials.some((each) => address.toLowerCase().includes(each)));
  // Of the many files in `clusters/production`, only that directory is needed.
  const paths = [...new Set(readings.flatMap(({ files }) => [...files.entries.keys()]))].flatMap((path) =>
    [...path.matchAll(secret)].map(({ 0: found, index }) => {
      const end = path.indexOf('/', index + found.length);
      return end < 0 ? path : path.slice(0, end);
    }),
  );
  const texts = [...addresses, ...readings.flatMap(namesOf), ...paths, ...ownWords().split('\n')];
  return new Set(texts.map((text) => text.toLowerCase()).filter((text) => text.search(secret) >= 0));
}

const UNUSED_PLACEHOLDER = 'HIDDEN_VALUE';

function describePlaceholder(value: ConfidentialValue): string {
  const placeholder = placeholderOf(value);
  if (placeholder === UNUSED_PLACEHOLDER) return `${placeholder} stands for a value from an encrypted variable.`;
  return `${placeholder} stands for the confidential value of ${value.variable}. Put that value in its place before you run a command.`;
}

/** A host or the operator's command can print a decrypted value that we never read. Words and phrases are left alone. */
function unusedSecretsOf({ secrets }: Inventory): readonly ConfidentialValue[] {
  return [...secrets]
    .map((secret) => secret.trim())
    .filter((text) => /^\S{8,}$/.test(text) && /[A-Z\d]|[a-z]{16}/.test(text))
    .map((text) => ({ text, variable: 'value', isCredential: false }));
}

function isOrdinary(text: string): boolean {
  return ORDINARY_WORDS.has(text.toLowerCase()) || ORDINARY_FORM.test(text);
}

function placeholderOf({ variable }: ConfidentialValue): string {
  return `HIDDEN_${variable.replace(PREFIX, '').replace(/\W/g, '_').toUpperCase()}`;
}

/** A value as it is written, as a normalized path, domain or address, and as quoted in a message or for a shell. */
function spellingsOf(text: string): readonly string[] {
  const start = text.slice(0, MAX_SPELLING_LENGTH);
  return [start, start.replace(/^(?:~|\.+|\[)|(?:\/+|\])$/g, '')]
    .flatMap((each) => [each, JSON.stringify(each).slice(1, -1), each.replaceAll("'", "'\\''"), shellWord(each)])
    .concat(
      JSON.stringify(start)
        .slice(1, -1)
        .slice(0, MAX_SHOWN_LENGTH - 1),
    )
    .filter((each) => !isOrdinary(each));
}

/** A regular expression has a size limit. No path or name is this long. */
const MAX_SPELLING_LENGTH = 4096;

/** Matches the longest of these texts, in any case, unless it is only part of a word. */
function patternFor(texts: Iterable<string>): RegExp {
  const alternatives = [...texts]
    .sort((a, b) => b.length - a.length)
    .map((text) => {
      const literal = text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
      if (text.length >= MAX_SPELLING_LENGTH) return `${literal}.*`;
      return `${/^[a-z\d]/.test(text) ? '(?<![a-z\\d])' : ''}${literal}${/[a-z\d]$/.test(text) ? '(?![a-z\\d])' : ''}`;
    });
  return new RegExp(alternatives.join('|'), 'gi');
}

/** What a plan shows even if it was encrypted. */
function addressesOf({ nodeName, address, connection, tlsSans, joinUrl, serverUrl, etcdLan }: Host): readonly string[] {
  const urls = [joinUrl, serverUrl].flatMap((url) => {
    const target = parseJoinUrl(url ?? '');
    return url === null || target === null ? [] : [url, target.host];
  });
  const names = [nodeName ?? '', address, connection.host, etcdLan?.address ?? '', ...tlsSans];
  return [...urls, ...names.filter(isJoinable)];
}

function namesOf({ fleet, inventory }: Reading): readonly string[] {
  const groups = [...fleet.clusters, ...(inventory?.groups.named ?? [])];
  return [...groups.map(({ name }) => name), ...(inventory?.groups.hosts.keys() ?? [])];
}

/** `copies` keeps an object that occurs twice identical in the copy, because reports compare hosts and steps by identity. */
function mapStrings(data: unknown, replace: Replace, copies: Map<object, unknown>): unknown {
  if (typeof data === 'string') return replace(data);
  if (typeof data !== 'object' || data === null) return data;
  const map = (item: unknown): unknown => mapStrings(item, replace, copies);
  const copy = (): unknown => {
    if (Array.isArray(data)) return data.map(map);
    if (data instanceof Set) return new Set([...data].map(map));
    if (data instanceof Map) return new Map([...data].map(([key, item]) => [key, map(item)]));
    const mapField = (key: string, item: unknown): unknown => {
      if (typeof item !== 'string') return map(item);
      if (FIXED_FIELDS.has(key)) return item;
      return key === 'user' ? replace(`${item}@`).replace(/@$/, '') : replace(item);
    };
    return Object.fromEntries(Object.entries(data).map(([key, item]) => [key, mapField(key, item)]));
  };
  if (!copies.has(data)) copies.set(data, copy());
  return copies.get(data);
}
