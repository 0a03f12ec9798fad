// A valid value from an encrypted file is used like any other, so it can reach any message: a directory appears in
// advice, and a user name in an error from ssh. A runner masks its log, but not check runs or comments. Therefore every
// report and log line passes through `Confidential.hide`, which turns `ssh deploy@mini-1` into
// `ssh HIDDEN_ANSIBLE_USER@mini-1`. The placeholder is a plain word, so that a pasted command fails harmlessly.

import type { ConfidentialValue, Inventory } from '../inventory/inventory.js';
import { MAX_SHOWN_LENGTH } from '../inventory/value.js';
import type { Fleet, Host } from './fleet.js';
import { isJoinable, parseJoinUrl } from './join-url.js';
import { shellWord } from './shell-word.js';
import { PREFIX } from './variables.js';

/** Keywords, defaults and generic user names. Messages use them anyway, so replacing them would give them away. */
const ORDINARY_WORDS = new Set(
  `true false server agent master worker node host cluster order k3s_role k3s_control_node auto etcd sqlite compose native
  bridge local stable latest installed started stopped downloaded uninstalled tailscale headscale_hosted
  headscale_in_cluster root admin user ansible docker default colima fleet github runner rancher kubernetes
  github-runner github-runner-k3s github-runner-k3s-agent ~/.github-runner /var/lib/rancher/k3s`.split(/\s+/),
);
/** Very short text, a port, an IPv4 address or a k3s release. The hosts report these too. */
const ORDINARY_FORM = /^(?:.{0,3}|\d{4,5}|\d{1,3}(?:\.\d{1,3}){3}|v\d\.\d+(?:\.\d+)?(?:-rc\d+)?(?:[+-]k3s\d+)?)$/s;

/** Fields that hold our own keywords or a place in the repository, on which the rendering of a report depends. */
const FIXED_FIELDS = new Set(
  'kind code action state status mode effect severity tool file inventory repositoryUrl'.split(' '),
);

/** A fleet, and the inventory from which it was read. */
interface Reading {
  readonly fleet: Fleet;
  readonly inventory: Inventory | null;
}

/** The confidential values of every commit that a run has read. */
export class Confidential {
  readonly #readings: Reading[] = [];
  #cached = { size: 0, replace: null as Replace | null };

  add(reading: Reading): this {
    this.#readings.push(reading);
    return this;
  }

  /** A copy of a text, or of data such as a report, with placeholders for the confidential values. */
  hide<T>(data: T): T {
    // Variables are resolved on demand, so an inventory can gain values after it was added.
    const size = this.#readings.reduce(
      (sum, { inventory }) => sum + 1 + (inventory ? inventory.confidential.size + inventory.secrets.size : 0),
      0,
    );
    if (size !== this.#cached.size) this.#cached = { size, replace: replacerFor(this.#readings) };
    const { replace } = this.#cached;
    return replace === null ? data : (mapStrings(data, replace, new Map()) as T);
  }
}

type Replace = (text: string) => string;

function replacerFor(readings: readonly Reading[]): Replace | null {
  const inventories = readings.flatMap(({ inventory }) => inventory ?? []);
  const values = [
    ...inventories.flatMap(unusedSecretsOf),
    ...inventories.flatMap(({ confidential }) => [...confidential.values()]),
  ].filter(({ text }) => !isOrdinary(text));
  if (values.length === 0) return null;
  // A null marks a public name. It matches first, so that the user `mini` does not damage the host name `mini-1`.
  const placeholders = new Map<string, string | null>(
    values.flatMap((value) => spellingsOf(value.text).map((each) => [each.toLowerCase(), placeholderOf(value)])),
  );
  const credentials = values.filter(({ isCredential }) => isCredential).map(({ text }) => text.toLowerCase());
  const addresses = readings
    .flatMap(({ fleet }) => fleet.clusters.filter(({ valid }) => valid))
    .flatMap(({ hosts }) => hosts.flatMap(addressesOf))
    .filter((address) => !credentials.some((each) => address.toLowerCase().includes(each)));
  const names = [...addresses, ...readings.flatMap(namesOf)].map((name) => name.toLowerCase());
  for (const name of names) placeholders.delete(name);
  if (placeholders.size === 0) return null;
  const secret = patternFor(placeholders.keys());
  for (const name of names) if (name.search(secret) >= 0) placeholders.set(name, null);
  const pattern = patternFor(placeholders.keys());
  return (text) =>
    text.replace(pattern, (found) => {
      const placeholder = placeholders.get(found.toLowerCase());
      return placeholder === null ? found : (placeholder ?? 'HIDDEN');
    });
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
    const isFixed = (key: string, item: unknown): boolean => typeof item === 'string' && FIXED_FIELDS.has(key);
    return Object.fromEntries(Object.entries(data).map(([key, item]) => [key, isFixed(key, item) ? item : map(item)]));
  };
  if (!copies.has(data)) copies.set(data, copy());
  return copies.get(data);
}
