import type { Inventory, Resolved, Variable } from '../inventory/inventory.js';
import { isValueMap, show, type Value, Vaulted } from '../inventory/value.js';
import type { Problem, ProblemCode, SourceLocation } from '../problem.js';
import { DEPRECATED_NAMES } from './deprecated.js';
import type { Source } from './fleet.js';

/** The prefix of the collection exadev.github_runner, whose names for these things fleet-role takes over. */
export const PREFIX = 'github_runner_cluster_';

/** fleet-role's own switch. It defaults to the switch of the collection's role controller. */
export const ENABLED = 'fleet_role_enabled';

/** Variables of the collection that fleet-role reads, by their names without the prefix. */
export const OWN = [
  'group',
  'role_controller',
  'max_servers',
  'api_port',
  'datastore',
  'tailnet_domain',
  'node_role',
  'node_mode',
  'bootstrap',
  'server_url',
  'tls_sans',
  'node_name',
  'node_address',
  'voter_eligible',
  'voter_pinned',
  'dir',
  'compose_project',
  'compose_files',
  'container_name',
  'agent_container_name',
  'docker_context',
];

/** Ansible's connection variables that fleet-role reads; every other `ansible_*` is left alone. */
export const CONNECTION_VARIABLES = [
  'ansible_host',
  'ansible_port',
  'ansible_user',
  'ansible_connection',
  'ansible_become',
  'ansible_ssh_private_key_file',
  'ansible_ssh_common_args',
  'ansible_ssh_extra_args',
  // Other names of the same, which old inventories have.
  'ansible_ssh_host',
  'ansible_ssh_port',
  'ansible_ssh_user',
  'ansible_private_key_file',
];

/** What other collections call the address that all nodes join through. */
export const ENDPOINT_VARIABLES = [
  'api_endpoint',
  'apiserver_endpoint',
  'k3s_registration_address',
  'k3s_control_node_address',
];

/** Where other collections pass on flags of k3s, of which some say where the data is. */
export const FLAG_VARIABLES = ['extra_server_args', 'extra_server_init_args', 'server_config_yaml', 'k3s_server'];

/** By which hosts of other collections say their role themselves. */
export const HOST_ROLE_VARIABLES = ['k3s_control_node', 'k3s_role', 'k3s_node_type'];

const READ = new Set([
  ENABLED,
  ...OWN.map((short) => PREFIX + short),
  ...CONNECTION_VARIABLES,
  ...ENDPOINT_VARIABLES,
  ...FLAG_VARIABLES,
  ...HOST_ROLE_VARIABLES,
  'api_port',
  'k3s_server_location',
  'k3s_etcd_datastore',
]);

const DEPRECATED = new Set(DEPRECATED_NAMES.values());

/** Whether a plan can depend on a variable of this name. */
export function isRead(name: string): boolean {
  return READ.has(name) || DEPRECATED.has(name);
}

/** Free texts, in which a token or a password may stand. */
const NOT_SHOWN = new Set([...FLAG_VARIABLES, 'ansible_ssh_common_args', 'ansible_ssh_extra_args']);

/** Where a variable got its value, and what may be shown of that: nothing of free texts, nor of what was encrypted. */
export function sourceOf({ secrets }: Inventory, { name, written, source, file, line }: Variable): Source {
  const value = typeof written === 'string' ? written : show(written);
  const isSecret = NOT_SHOWN.has(name) || [...secrets].some((secret) => value.includes(secret));
  return { file, line, source, value, shown: isSecret ? null : value };
}

const PREFIXED = /^(?:ansible|github_runner|k3s|apiserver)_/;

/** Of names that decide roles the last word alone is taken for the whole. */
const LAST_WORDS: Readonly<Record<string, string>> = {
  role: 'node_role',
  controller: 'role_controller',
  eligible: 'voter_eligible',
  pinned: 'voter_pinned',
};

/**
 * The variable that a name was meant to be: one that is read, with a slip of the pen, or one of ours with a word less.
 * Null for every other name, such as the 150 further ones of the collection. Outside it a plural is a name of its own,
 * and so is what begins with another plain word: `app_port` is not `api_port`.
 */
export function misspelt(name: string): string | null {
  if (isRead(name)) return null;
  const short = name.startsWith('github_runner_') ? name.replace(/^github_runner_(?:cluster_)?/, '') : null;
  const own = short === null ? undefined : OWN.find((each) => each === (LAST_WORDS[short] ?? short));
  if (own !== undefined) return PREFIX + own;
  const firstWord = (text: string): string => text.slice(0, text.indexOf('_'));
  const isAlike = (read: string): boolean => PREFIXED.test(read) || firstWord(read) === firstWord(name);
  const isMeant = (read: string): boolean =>
    isAlike(read) && (short !== null || name !== `${read}s`) && isOneTypo(name, read);
  return [...READ].find(isMeant) ?? null;
}

/** One character more, fewer or other, or two that changed places. */
export function isOneTypo(written: string, meant: string): boolean {
  let start = 0;
  while (start < written.length && written[start] === meant[start]) start++;
  let end = 0;
  const most = Math.min(written.length, meant.length) - start;
  while (end < most && written.at(-1 - end) === meant.at(-1 - end)) end++;
  const left = written.slice(start, written.length - end);
  const right = meant.slice(start, meant.length - end);
  return (left.length <= 1 && right.length <= 1) || (left.length === 2 && left === [...right].reverse().join(''));
}

// Ansible's own words for true and false.
const TRUE_WORDS = new Set(['y', 'yes', 'on', '1', 'true', 't', '1.0']);
const FALSE_WORDS = new Set(['n', 'no', 'off', '0', 'false', 'f', '0.0']);

/**
 * Reads the variables of one host with their types. A value of the wrong type, or one that cannot be had, becomes a
 * problem that names its file and line, and counts as not set, so that all problems are found in one go.
 */
export class VariableReader {
  readonly host: string;
  readonly problems: Problem[] = [];
  readonly #inventory: Inventory;
  readonly #fallback: SourceLocation;

  /** `fallback` is where the host is listed: the place of problems that have no other. */
  constructor(inventory: Inventory, host: string, fallback: SourceLocation) {
    this.#inventory = inventory;
    this.host = host;
    this.#fallback = fallback;
  }

  /** The first of these names that is set for the host; where none is, the first name. */
  nameOf(...names: readonly string[]): string {
    return names.find((name) => this.isSet(name)) ?? names[0] ?? '';
  }

  /** Empty and null mean the default, as if nothing were written. */
  isSet(name: string): boolean {
    const written = this.#inventory.valuesOf(this.host, name)[0]?.written;
    return written !== undefined && written !== null && written !== '';
  }

  place(name: string): SourceLocation {
    const variable = this.#inventory.valuesOf(this.host, name)[0];
    return variable === undefined ? this.#fallback : { file: variable.file, line: variable.line };
  }

  /** The value; undefined where it is not set, and, with a problem, where it cannot be had. */
  value(name: string): Value | undefined {
    const resolved = this.#inventory.resolve(this.host, name);
    if (resolved?.kind === 'unresolved') this.#unresolved(resolved);
    if (resolved?.kind !== 'known' || resolved.value === null || resolved.value === '') return undefined;
    return resolved.value;
  }

  text(name: string): string | undefined {
    const value = this.value(name);
    if (value === undefined) return undefined;
    const text = typeof value === 'object' ? '' : String(value).trim();
    if (text !== '' && !hasControlCharacter(text)) return text;
    this.#bad(name, value, 'one line of text');
    return undefined;
  }

  /** The text; null where it is not set or cannot be had, which is then no problem. */
  textIfKnown(name: string): string | null {
    const resolved = this.#inventory.resolve(this.host, name);
    return resolved?.kind === 'known' && typeof resolved.value === 'string' ? resolved.value : null;
  }

  boolean<F extends boolean | null>(name: string, fallback: F): boolean | F {
    const value = this.value(name);
    if (value === undefined) return fallback;
    const word = typeof value === 'object' ? '' : String(value).trim().toLowerCase();
    if (TRUE_WORDS.has(word)) return true;
    if (FALSE_WORDS.has(word)) return false;
    this.#bad(name, value, 'true or false (yes, no, on, off, 1 and 0 count as such)');
    return fallback;
  }

  /** A whole number; text that is one counts. */
  integer(name: string, fallback: number, min: number, max: number): number {
    const value = this.value(name);
    if (value === undefined) return fallback;
    const number = /^\s*\+?\d+\s*$/.test(String(value)) ? Number(value) : Number.NaN;
    if (number >= min && number <= max) return number;
    this.#bad(name, value, `a whole number from ${min} to ${max}`);
    return fallback;
  }

  choice<T extends string>(name: string, choices: readonly T[], code: ProblemCode = 'bad-value'): T | null {
    const text = this.text(name);
    if (text === undefined) return null;
    const found = choices.find((choice) => choice === text.toLowerCase());
    if (found === undefined) this.#bad(name, text, choices.join(' or '), code);
    return found ?? null;
  }

  /** A text of this form; one that is not is a problem that says what is accepted, and then counts as not set. */
  matching(name: string, accepts: (text: string) => boolean, accepted: string, code?: ProblemCode): string | null {
    const text = this.text(name);
    if (text === undefined) return null;
    if (accepts(text)) return text;
    this.#bad(name, text, accepted, code);
    return null;
  }

  /** A list of texts; one text counts as a list of one. */
  texts(name: string): readonly string[] | null {
    const value = this.value(name);
    if (value === undefined) return null;
    const items: readonly Value[] = Array.isArray(value) ? value : [value];
    const texts = items.map((item) => (typeof item === 'object' ? '' : String(item).trim()));
    if (texts.every((text) => text !== '' && !hasControlCharacter(text))) return texts;
    this.#bad(name, value, 'a list of texts');
    return null;
  }

  problem(code: ProblemCode, name: string, message: string): void {
    this.problems.push({ code, message, ...this.place(name), hosts: [this.host] });
  }

  #bad(name: string, value: Value, accepted: string, code: ProblemCode = 'bad-value'): void {
    this.problem(code, name, `${name} of ${this.host} is ${show(value)}; give ${accepted}.`);
  }

  #unresolved({ name, why, code }: Resolved & { kind: 'unresolved' }): void {
    const message =
      code === 'unresolved-template'
        ? `${name} of ${this.host} is a template that ${why}; write the value out.`
        : `${name} of ${this.host} ${why}.`;
    if (!this.problems.some((known) => known.message === message)) this.problem(code, name, message);
  }
}

/** Whether any text inside a value holds this one. */
export function mentions(value: Value | undefined, text: string): boolean {
  if (typeof value === 'string') return value.includes(text);
  if (Array.isArray(value)) return value.some((item) => mentions(item, text));
  if (value === undefined || value instanceof Vaulted || !isValueMap(value)) return false;
  return Object.entries(value).some(([key, item]) => (key.includes(text) && item !== false) || mentions(item, text));
}

export function hasControlCharacter(text: string): boolean {
  // The line separators too, which some readers treat as line breaks.
  return /[\p{Cc}\u2028\u2029]/u.test(text);
}
