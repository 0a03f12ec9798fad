// Finds the words of a variable that may be a host's name or address.
//
// For example, `k3s: {args: "--server https://{{ subnet }}.13:6443"}` has the word 192.0.2.13 under `k3s.args`. A name
// can also be an ordinary word, so `branch: master` and `/opt/blue` do not refer to the hosts master and blue.

import { isCredentialName } from '../../inventory/credentials.js';
import type { Inventory, Variable } from '../../inventory/inventory.js';
import { isTemplate } from '../../inventory/templates.js';
import { isValueMap, type Value, Vaulted } from '../../inventory/value.js';

const WORD = /(?:[\da-f]{0,4}:){2,7}[\da-f]{1,4}(?![\w.])|\w[\w.-]*/g;
const TAG = /\{[{%#](?:(?!\{[{%#]).)*?[}%#]\}/gs;
const HOST_KEY =
  /(?:host(?:name)?|server|master|node|first|bootstrap|primary|leader|init|delegate|endpoint|url|ip|addr(?:ess)?|backend|peer)(?:e?s|_name)?$/i;
const OTHER_KEY = /(?:user(?:name)?|owner|group|role|type|branch|colou?r|theme|namespace|cluster_name)s?$/i;
const COMMON_WORD = /^(?:server|master|main|primary|control(?:ler|-?plane)?|node|agent|worker|k[38]s|ubuntu|debian)$/;
const FILE_NAME = /\.(?:ya?ml|json|conf|cfg|ini|j2|sh|log|txt|crt|key|pem|pub|service|t?gz)$/;

/** Lower case, with the shortest spelling of an IPv6 address. */
export function normalized(name: string): string {
  const url = `https://[${name}]`;
  return name.includes(':') && URL.canParse(url) ? new URL(url).hostname.slice(1, -1) : name.toLowerCase();
}

export function isIpAddress(word: string): boolean {
  return /^\d+(?:\.\d+){3}$/.test(word) || (word.includes(':') && URL.canParse(`https://[${word}]`));
}

/**
 * The words by their path of keys, with templates resolved for `host`. The items of a list share a path, and so do
 * those of a mapping whose keys are hosts.
 */
export function referencesIn(
  inventory: Inventory,
  host: string,
  variable: Variable,
  isHostName: (word: string) => boolean,
): ReadonlyMap<string, ReadonlySet<string>> {
  const found = new Map<string, Set<string>>();
  // Lists that include each other through templates can grow exponentially.
  const expanded = new Set<Value>();
  const add = (path: string, words: readonly string[]): void => {
    for (const word of words) found.set(path, (found.get(path) ?? new Set<string>()).add(word));
  };
  const visit = (value: Value, path: string, isSecret: boolean, isRendered: boolean): void => {
    if (isCredentialName(path)) return;
    if (value instanceof Vaulted) {
      if (HOST_KEY.test(path)) visit(inventory.render(host, value) ?? null, path, true, true);
    } else if (typeof value === 'string' && isTemplate(value) && !isRendered) {
      add(path, hostvarsIn(value));
      const open = inventory.renderPublic(host, value);
      visit(open ?? renderParts(inventory, host, value), path, isSecret || open === undefined, true);
      if (open === undefined) add(path, wordsIn(literalsIn(value), path, isSecret));
    } else if (typeof value === 'string') {
      const items = value.trim().split(/\s+/);
      add(path, wordsIn(items.every(isHostName) ? items.join() : value, path, isSecret));
    } else if (typeof value === 'object' && value !== null && !expanded.has(value)) {
      if (isRendered) expanded.add(value);
      for (const [key, item] of Object.entries(value)) {
        const isHost = isValueMap(value) && !COMMON_WORD.test(key) && (isHostName(key) || isIpAddress(key));
        // In `disks: {blue: /dev/sda}`, the key only selects the host's own value.
        if (isHost && HOST_KEY.test(path)) add(path, [normalized(key)]);
        visit(item, isValueMap(value) && !isHost ? `${path}.${key}` : path, isSecret, isRendered);
      }
    }
  };
  visit(variable.written, variable.name, variable.isConfidential, false);
  return found;
}

/** One expression that only Ansible can evaluate must not hide the rest of a text. */
function renderParts(inventory: Inventory, host: string, template: string): string {
  return template.replace(TAG, (tag) => {
    const value = inventory.render(host, tag);
    if (typeof value === 'string' || typeof value === 'number') return String(value);
    // An unknown value may continue the word before it, as in `192.0.2.1{{ index }}`.
    return tag.startsWith('{{') ? '_' : '\n';
  });
}

function hostvarsIn(template: string): readonly string[] {
  const matches = template.matchAll(/hostvars(?:\.(\w+)|\[\s*['"]([\w.:-]+)['"]\s*\])/g);
  return [...matches].map(([, attribute, item]) => normalized(attribute ?? item ?? ''));
}

/** The quoted strings in a template's expressions, other than subscripts such as `groups['master']`. */
function literalsIn(template: string): string {
  const code = (template.match(TAG) ?? []).filter((tag) => !tag.startsWith('{#')).join(' ');
  return (code.replace(/[\w\]]\[['"][\w.-]*['"](?=\])/g, '').match(/'[^']*'|"[^"]*"/g) ?? []).join(' ');
}

/** Reporting that a secret equals a host's name would give it away, so it counts only where a host is expected. */
function wordsIn(value: string, path: string, isSecret: boolean): readonly string[] {
  const text = value.toLowerCase().replace(/^[ \t]*#.*/gm, '');
  return [...text.matchAll(WORD)].flatMap(({ 0: match, index }) => {
    const word = match.replace(/\.$/, '');
    const before = text.slice(Math.max(0, index - 40), index);
    const after = text.slice(index + match.length, index + match.length + 80);
    if (/^(?::[^\s/@]*)?@/.test(after) || FILE_NAME.test(word)) return [];
    if (isIpAddress(word) || /(?:\/\/|@)$/.test(before) || /^:(?:\d|\/(?!\/))/.test(after)) return normalized(word);
    if (/[/-]$/.test(before) || after.startsWith('/') || OTHER_KEY.test(path)) return [];
    const key = /([\w-]+)(?:=|: +| +)["']?$/.exec(before)?.[1] ?? (word === text.trim() ? path : '');
    if (isSecret || COMMON_WORD.test(word)) return HOST_KEY.test(key) ? word : [];
    const standsAlone = /(?:^|[\n=,:'"[]|(?:^|\s)-[\w-]*) *$/.test(before) && /^ *(?:$|[\n,'"\]-])/.test(after);
    return /[\d.-]/.test(word) || standsAlone || HOST_KEY.test(path) ? word : [];
  });
}
