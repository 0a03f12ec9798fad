import { CONVERSIONS } from './filters.js';
import { isValueMap, show, type Value, Vaulted } from './value.js';

/** What a template may see: nothing but the inventory. */
export interface TemplateScope {
  /** A variable of a host with its own templates resolved; undefined when it is not set. May throw `Unresolved`. */
  variable(host: string, name: string): Value | undefined;
  /** The names of a group's hosts in order; undefined when there is no such group. */
  group(name: string): readonly string[] | undefined;
  hasHost(name: string): boolean;
  /** Called for each conversion, so that a converted secret is masked too. */
  converted?(from: Value, to: Value): void;
}

/** Why a template has no value here. Its message follows "because it". */
export class Unresolved extends Error {}

export function isTemplate(text: string): boolean {
  return /\{[{%#]/.test(text);
}

/**
 * The value of a text for a host, its `{{ … }}` replaced: names of variables, `groups[…]`, `hostvars[…]`, items by
 * `[…]` and `.name`, texts and numbers, the filter `default` and those of `CONVERSIONS`. A template that is one
 * expression keeps its type.
 *
 * Everything else that Jinja knows throws `Unresolved`: a template of a pull request is data and runs nothing.
 */
export function resolveTemplate(text: string, host: string, scope: TemplateScope): Value {
  if (text.length > MOST_CHARACTERS) throw new Unresolved(TOO_LONG);
  if (/\{[%#]/.test(text)) throw new Unresolved('has a statement or a comment of Jinja in it');
  const parts = text.split(/\{\{(.*?)\}\}/s);
  const results = parts.map((part, index) =>
    index % 2 === 0 ? part : defined(new Expression(part, host, scope).evaluate()),
  );
  const [before, only, after] = results;
  if (parts.length === 3 && before === '' && /^\n?$/.test(String(after))) return only as Value;
  const made = results.map(inText).join('');
  if (made.length > MOST_CHARACTERS) throw new Unresolved(TOO_LONG);
  return made;
}

/** Templates that stand in each other's texts grow by powers. */
const MOST_CHARACTERS = 10_000;
const TOO_LONG = 'is longer than 10,000 characters';

/** A value within a text, as Python writes it. */
function inText(value: Value): string {
  if (value === null) return '';
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/** Something that is not there: `default` gives it a value, everything else throws it. */
export class Missing extends Unresolved {
  constructor(what: string) {
    super(`uses ${what}, which is not set`);
  }
}

/** `groups`, `hostvars` and `hostvars['name']`: only their items are of use. */
class Lookup {
  readonly item: (key: string) => Result;

  constructor(item: (key: string) => Result) {
    this.item = item;
  }
}

type Result = Value | Missing | Lookup;

function defined(result: Result): Value {
  if (result instanceof Missing) throw result;
  if (result instanceof Lookup) throw new Unresolved('uses all of groups or hostvars, of which only items are read');
  return result;
}

const TOKEN = /\s*(?:([A-Za-z_]\w*)|(-?\d+)|'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)"|([[\]().|,{}]))/y;

/** One expression between `{{` and `}}`: read and worked out in one go. */
class Expression {
  readonly #text: string;
  readonly #host: string;
  readonly #scope: TemplateScope;
  #at = 0;

  constructor(text: string, host: string, scope: TemplateScope) {
    this.#text = text.trim();
    this.#host = host;
    this.#scope = scope;
  }

  evaluate(): Result {
    const result = this.#filtered();
    if (this.#at < this.#text.length) throw this.#unknown();
    return result;
  }

  #unknown(): Unresolved {
    return new Unresolved(`uses ${show(this.#text.slice(this.#at).trim())}, which only Ansible can work out`);
  }

  /** The next token, if it is this sign. */
  #takes(sign: string): boolean {
    const match = this.#peek();
    if (match?.[5] !== sign) return false;
    this.#at += match[0].length;
    return true;
  }

  #peek(): RegExpExecArray | null {
    TOKEN.lastIndex = this.#at;
    return TOKEN.exec(this.#text);
  }

  #expects(sign: string): void {
    if (!this.#takes(sign)) throw this.#unknown();
  }

  #filtered(): Result {
    let result = this.#item();
    for (;;) {
      const before = this.#at;
      if (!this.#takes('|')) return result;
      const name = this.#peek()?.[1];
      const convert = CONVERSIONS.get(name ?? '');
      if (name !== 'default' && name !== 'd' && convert === undefined) {
        this.#at = before;
        throw this.#unknown();
      }
      this.#at += this.#peek()?.[0].length ?? 0;
      if (convert !== undefined) {
        const [fallback] = this.#arguments(name === 'int' ? ['default'] : []);
        const value = defined(result);
        if (typeof value === 'object' && value !== null) throw new Unresolved(`applies ${name} to a list or a mapping`);
        result = convert(value, fallback === undefined ? undefined : defined(fallback));
        this.#scope.converted?.(value, result);
        continue;
      }
      const [fallback, alsoEmpty] = this.#arguments(['default_value', 'boolean']);
      const isEmpty = result instanceof Missing || (alsoEmpty === true && !isTrue(result));
      if (isEmpty) result = fallback ?? '';
    }
  }

  /** A filter's positional and keyword arguments, in the order of `names`. */
  #arguments(names: readonly string[]): readonly (Result | undefined)[] {
    const results: Result[] = [];
    if (!this.#takes('(')) return results;
    while (!this.#takes(')')) {
      if (results.length > 0) this.#expects(',');
      const [prefix = '', keyword] = /^\s*(\w+)\s*=/.exec(this.#text.slice(this.#at)) ?? [];
      const index = keyword === undefined ? results.length : names.indexOf(keyword);
      if (names[index] === undefined) throw this.#unknown();
      this.#at += prefix.length;
      results[index] = this.#filtered();
    }
    return results;
  }

  /** What stands between commas, up to the closing sign. */
  #results(end: string): readonly Result[] {
    const results: Result[] = [];
    while (!this.#takes(end)) {
      if (results.length > 0) this.#expects(',');
      results.push(this.#filtered());
    }
    return results;
  }

  #item(): Result {
    let result = this.#start();
    for (;;) {
      if (this.#takes('[')) {
        const key = defined(this.#filtered());
        this.#expects(']');
        result = this.#itemOf(result, key);
      } else if (this.#takes('.')) {
        const name = this.#peek();
        if (name === null || (name[1] ?? name[2]) === undefined) throw this.#unknown();
        this.#at += name[0].length;
        result = this.#itemOf(result, name[1] ?? Number(name[2]));
      } else return result;
    }
  }

  #start(): Result {
    if (this.#takes('(')) {
      const result = this.#filtered();
      this.#expects(')');
      return result;
    }
    if (this.#takes('[')) return this.#results(']').map(defined);
    if (this.#takes('{')) {
      this.#expects('}');
      return {};
    }
    const token = this.#peek();
    if (token === null || token[5] !== undefined) throw this.#unknown();
    this.#at += token[0].length;
    const [, name, number, single, double] = token;
    if (number !== undefined) return Number(number);
    if (name === undefined) return (single ?? double ?? '').replace(/\\(.)/g, '$1');
    if (/^[Tt]rue$|^[Ff]alse$/.test(name)) return /^t/i.test(name);
    return /^[Nn]one$/.test(name) ? null : this.#name(name);
  }

  #name(name: string): Result {
    const scope = this.#scope;
    if (name === 'groups') return new Lookup((group) => scope.group(group) ?? new Missing(`the group ${group}`));
    if (name === 'hostvars') {
      return new Lookup((host) =>
        scope.hasHost(host) ? new Lookup((key) => this.#variable(host, key)) : new Missing(`the host ${host}`),
      );
    }
    if (name === 'inventory_hostname') return this.#host;
    if (name === 'inventory_hostname_short') return this.#host.replace(/\..*/, '');
    const result = this.#variable(this.#host, name);
    if (result instanceof Missing && RUNTIME.test(name)) {
      throw new Unresolved(`uses ${name}, which has a value only while Ansible runs`);
    }
    return result;
  }

  /** A variable whose own template lacks something is as good as not set. */
  #variable(host: string, name: string): Result {
    try {
      const value = this.#scope.variable(host, name);
      return value === undefined ? new Missing(host === this.#host ? name : `${name} of ${host}`) : value;
    } catch (error) {
      if (error instanceof Missing) return error;
      throw error;
    }
  }

  #itemOf(of: Result, key: Value): Result {
    if (of instanceof Missing) return of;
    if (of instanceof Lookup) return of.item(String(key));
    if (Array.isArray(of) && typeof key === 'number') return of.at(key) ?? new Missing(`item ${key} of a shorter list`);
    if (isValueMap(of) && Object.hasOwn(of, String(key))) return of[String(key)] as Value;
    return new Missing(`the item ${show(key)}, of something without it`);
  }
}

/** Facts of a host and of the playbook; the variables of a connection are unset until somebody sets them. */
const RUNTIME =
  /^(?:ansible_(?!(?:host|port|user|connection|become|password|private_key_file|ssh_\w+)$)\w+|playbook_dir|inventory_(?:dir|file)|lookup|query|role_path)$/;

function isTrue(result: Result): boolean {
  if (result instanceof Vaulted || result instanceof Lookup) return true;
  if (typeof result === 'object' && result !== null) return Object.keys(result).length > 0;
  return Boolean(result);
}
