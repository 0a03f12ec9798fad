// Finds the few k3s server settings that affect a plan in the provisioning tools' free-form variables.
//
// Such a variable is a command line, a YAML document or a mapping, and may have templates that only Ansible can
// evaluate. Those are replaced with a placeholder, so that the rest can be parsed. For example, `--cluster-init
// --https-listen-port={{ lookup('env', 'PORT') }}` gives `cluster-init`, and a port whose value is unknown.

import { split } from 'shlex';
import type { Inventory, Variable } from '#core/inventory/inventory.js';
import { isValueMap, type Value } from '#core/inventory/value.js';
import { parseValue } from '#core/inventory/yaml.js';
import { FLAG_VARIABLES } from '../variables.js';

/** The k3s server settings that affect a plan. */
const NAMES = ['cluster-init', 'datastore-endpoint', 'https-listen-port'] as const;
type SettingName = (typeof NAMES)[number];

export interface K3sSetting {
  /** Null if it is encrypted, or a template that only Ansible can resolve. It may contain a password. */
  readonly value: string | null;
  readonly variable: Variable;
}

export type K3sSettings = { readonly [N in SettingName]?: K3sSetting };

type Render = (value: Value) => Value | undefined;
type Entry = readonly [name: string, value: Value];

/** Stands for an unresolved template. It is one plain word in both YAML and the shell. */
const UNKNOWN = 'FLEET_ROLE_UNRESOLVED';

/** Reads the settings that provisioning tools pass to a host's k3s server. As in k3s, flags override the file. */
export function readK3sSettings(inventory: Inventory, host: string): K3sSettings {
  const render: Render = (value) => inventory.render(host, value);
  const settings: { [N in SettingName]?: K3sSetting } = {};
  for (const variable of FLAG_VARIABLES.toReversed().flatMap((name) => inventory.valuesOf(host, name)[0] ?? [])) {
    const entries = new Map(readEntries(variable, render));
    for (const name of NAMES) {
      const written = entries.get(name);
      if (written === undefined) continue;
      const value = render(written ?? '');
      const isKnown = value !== undefined && !String(value).includes(UNKNOWN);
      settings[name] = { value: isKnown ? String(value ?? '') : null, variable };
    }
  }
  return settings;
}

/** The `server` in k3s-ansible's configuration for agents; null if it is not set or cannot be resolved. */
export function readAgentServer(inventory: Inventory, host: string): string | null {
  const written = inventory.valuesOf(host, 'agent_config_yaml')[0]?.written ?? null;
  const line =
    typeof written === 'string' ? /^\s*server:\s*(["']?)(.*?)\1\s*(?:\s#.*)?$/m.exec(written)?.[2] : undefined;
  const url = inventory.render(host, line ?? (isValueMap(written) ? written.server : null) ?? null);
  return typeof url === 'string' ? url : null;
}

/** Whether a setting is neither empty nor false. An unresolved one may be on, and so counts. */
export function isOn(setting: K3sSetting | undefined): setting is K3sSetting {
  return setting !== undefined && !/^(?:|false|f|0)$/i.test(setting.value ?? 'true');
}

/** The settings in one variable. Of two entries with the same name, the later counts. */
function readEntries({ name, written }: Variable, render: Render): readonly Entry[] {
  const value = render(written) ?? written;
  if (isValueMap(value)) return Object.entries(value);
  const template = [value]
    .flat()
    .filter((item) => typeof item !== 'object')
    .join(' ');
  const { text, unresolved } = renderPartly(template, render);
  // Most values have none of the settings, and parsing them for each of 1,000 hosts would take seconds.
  if (!NAMES.some((each) => text.includes(each) || template.includes(each))) return [];
  const parsed = name.endsWith('_args') ? parseFlags(text) : parseKeys(text);
  return [...guessEntries(text, unresolved), ...parsed];
}

/** A Jinja expression, statement or comment. The capture group is its second character, which tells them apart. */
const JINJA_TAG = /\{([{%#])(?:(?!\{[{%#]).)*?[}%#]\}/gs;

/**
 * Drops statements and comments, and resolves the expressions that can be. Each other expression is replaced with a
 * placeholder that has its index in `unresolved`.
 */
function renderPartly(
  template: string,
  render: Render,
): { readonly text: string; readonly unresolved: readonly string[] } {
  const unresolved: string[] = [];
  const text = template.replace(JINJA_TAG, (tag, kind) => {
    if (kind !== '{') return '';
    const result = render(tag);
    if (result !== undefined) return String(result ?? '');
    unresolved.push(tag);
    return `${UNKNOWN}${unresolved.length - 1}_`;
  });
  return { text, unresolved };
}

/**
 * An expression such as `{{ '--cluster-init' if ha else '' }}` may produce a whole setting. Each word of an unresolved
 * expression therefore counts as a setting with an unknown value, unless it is in a comment.
 */
function guessEntries(text: string, unresolved: readonly string[]): readonly Entry[] {
  const withoutComments = text.replace(/(?:^|\s)#.*/g, '');
  const placeholders = [...withoutComments.matchAll(new RegExp(`${UNKNOWN}(\\d+)_`, 'g'))];
  const words = placeholders.flatMap(([, index]) => unresolved[Number(index)]?.match(/\w[\w-]*/g) ?? []);
  return words.map((word): Entry => [word, UNKNOWN]);
}

function parseFlags(text: string): readonly Entry[] {
  const words = wordsIn(text.replace(/^[ \t]*#.*/gm, ''));
  return words.flatMap((word, index): readonly Entry[] => {
    const [, name, value] = /^--?([\w-]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) return [];
    if (value !== undefined) return [[name, value]];
    // Of the settings that matter, only `cluster-init` takes no value.
    return [[name, name === 'cluster-init' ? true : (words[index + 1] ?? '')]];
  });
}

/** Splits a command line by shell rules. */
export function wordsIn(text: string): readonly string[] {
  try {
    return split(text);
  } catch {
    // The branches of a template can leave a quote unbalanced.
    return text.split(/\s+/);
  }
}

/** Bounds the time to parse a document once for each host. */
const MAX_DOCUMENT_LENGTH = 4096;

/** The branches of a template can make the whole document invalid. Its lines are then read one by one. */
function parseKeys(text: string): readonly Entry[] {
  const read = (part: string): readonly Entry[] | null => {
    const value = parseValue(part) ?? null;
    return isValueMap(value) ? Object.entries(value) : null;
  };
  const lines = text.split('\n');
  const whole = text.length > MAX_DOCUMENT_LENGTH ? null : read(text);
  return (
    whole ??
    NAMES.flatMap((name) => read(lines.findLast((line) => line.trimStart().startsWith(`${name}:`)) ?? '') ?? [])
  );
}
