import { CONVERSIONS } from './filters.js';
import { InputError, type Quoting, quoting } from './quoting.js';
import { isValueMap, show, type Value, Vaulted } from './value.js';

/** The data available to a template, which is limited to the inventory. */
export interface TemplateScope {
  /** A variable of a host with its own templates resolved; undefined when it is not set. May throw `Unresolved`. */
  variable(host: string, name: string): Value | undefined;
  /** The names of a group's hosts in order; undefined when there is no such group. */
  group(name: string): readonly string[] | undefined;
  hasHost(name: string): boolean;
  /** Decrypts an item of a mapping. Throws a InventoryParseError without the key. */
  decrypt(value: Vaulted): Value;
  /** Called with the key of each item that is taken from a mapping. */
  selected?(key: string): void;
  /** Called for each conversion, so that a converted secret is masked too. */
  converted?(from: Value, to: Value): void;
}

/** A template cannot be resolved. The message completes "a template that ...". */
export class Unresolved<T extends string = string> extends InputError<T> {}

export function isTemplate(text: string): boolean {
  return /\{[{%#]/.test(text);
}

/**
 * Renders a template for a host. Supports variables, `groups`, `hostvars`, indexing, attributes, literals, `default`,
 * the filters in `CONVERSIONS`, `+` for lists, `~` for text and `A if CONDITION else B`. A single expression keeps its
 * type. Other Jinja syntax throws `Unresolved`, because templates from a pull request must never run code.
 */
export function resolveTemplate(text: string, host: string, scope: TemplateScope): Value {
  if (text.length > MAX_LENGTH) throw new Unresolved(TOO_LONG);
  if (/\{[%#]/.test(text)) throw new Unresolved('contains a Jinja statement or comment');
  const parts = text.split(/\{\{(.*?)\}\}/s);
  const results = parts.map((part, index) =>
    index % 2 === 0 ? part : requireDefined(new Expression(part, host, scope).evaluate()),
  );
  const [before, only, after] = results;
  if (parts.length === 3 && before === '' && /^\n?$/.test(String(after))) return only as Value;
  const rendered = results.map(stringify).join('');
  if (rendered.length > MAX_LENGTH) throw new Unresolved(TOO_LONG);
  return rendered;
}

/** Nested templates can grow exponentially. */
const MAX_LENGTH = 10_000;
const TOO_LONG = 'is longer than 10,000 characters';

/** Formats a value for interpolation, with Python's spelling of booleans. */
function stringify(value: Value): string {
  if (value === null) return '';
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/** An undefined value. The `default` filter replaces it, and any other use throws it. */
export class Missing extends Unresolved {
  constructor(what: string | Quoting) {
    super(quoting`uses ${what}, which is not set`);
  }
}

/** Represents `groups`, `hostvars` or `hostvars['name']`, which support only item access. */
class Lookup {
  readonly item: (key: string) => Result;

  constructor(item: (key: string) => Result) {
    this.item = item;
  }
}

type Result = Value | Missing | Lookup;

function requireDefined(result: Result): Value {
  if (result instanceof Missing) throw result;
  if (result instanceof Lookup) throw new Unresolved('uses groups or hostvars without selecting an item');
  return result;
}

const TOKEN = /\s*(?:([A-Za-z_]\w*)|(-?\d+)|'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)"|([[\]().|,{}+~]))/y;

/** Parses and evaluates one `{{ … }}` expression in a single pass. */
class Expression {
  readonly #text: string;
  readonly #host: string;
  readonly #scope: TemplateScope;
  #position = 0;

  constructor(text: string, host: string, scope: TemplateScope) {
    this.#text = text.trim();
    this.#host = host;
    this.#scope = scope;
  }

  evaluate(): Result {
    const result = this.#parseConditional();
    if (this.#position < this.#text.length) throw this.#unsupported();
    return result;
  }

  #unsupported(): Unresolved {
    return new Unresolved(
      quoting`uses ${show(this.#text.slice(this.#position).trim())}, which only Ansible can evaluate`,
    );
  }

  /** Consumes the next token if it is this symbol. */
  #accept(symbol: string): boolean {
    const match = this.#peek();
    if (match?.[5] !== symbol) return false;
    this.#position += match[0].length;
    return true;
  }

  #peek(): RegExpExecArray | null {
    TOKEN.lastIndex = this.#position;
    return TOKEN.exec(this.#text);
  }

  #expect(symbol: string): void {
    if (!this.#accept(symbol)) throw this.#unsupported();
  }

  /** Consumes the next token if it is this keyword. */
  #acceptWord(word: string): boolean {
    const match = this.#peek();
    if (match?.[1] !== word) return false;
    this.#position += match[0].length;
    return true;
  }

  #parseConditional(): Result {
    const result = this.#parseListSum();
    if (!this.#acceptWord('if')) return result;
    const condition = this.#parseListSum();
    if (!this.#acceptWord('else')) throw this.#unsupported();
    const otherwise = this.#parseConditional();
    return isTruthy(requireDefined(condition)) ? result : otherwise;
  }

  #parseListSum(): Result {
    let result = this.#parseTextJoin();
    while (this.#accept('+')) {
      const [left, right] = [requireDefined(result), requireDefined(this.#parseTextJoin())];
      if (!Array.isArray(left) || !Array.isArray(right))
        throw new Unresolved('applies + to something other than lists');
      result = [...left, ...right];
    }
    return result;
  }

  /** An undefined operand is an error only if the result is used, because both branches of a condition are evaluated. */
  #parseTextJoin(): Result {
    const operands = [this.#parseFilters()];
    while (this.#accept('~')) operands.push(this.#parseFilters());
    if (operands.length === 1) return operands[0] as Result;
    const missing = operands.find((each) => each instanceof Missing);
    if (missing !== undefined) return missing;
    const values = operands.map(requireDefined);
    if (values.some((each) => typeof each === 'object' && each !== null))
      throw new Unresolved('applies ~ to a list or a mapping');
    const text = values.map((each) => (each === null ? 'None' : stringify(each))).join('');
    if (text.length > MAX_LENGTH) throw new Unresolved(TOO_LONG);
    return text;
  }

  #parseFilters(): Result {
    let result = this.#parseItemAccess();
    for (;;) {
      const before = this.#position;
      if (!this.#accept('|')) return result;
      const name = this.#peek()?.[1];
      const convert = CONVERSIONS.get(name ?? '');
      if (name !== 'default' && name !== 'd' && convert === undefined) {
        this.#position = before;
        throw this.#unsupported();
      }
      this.#position += this.#peek()?.[0].length ?? 0;
      if (convert !== undefined) {
        const [fallback] = this.#parseArguments(name === 'int' ? ['default'] : []);
        const value = requireDefined(result);
        if (typeof value === 'object' && value !== null)
          throw new Unresolved(quoting`applies ${String(name)} to a list or a mapping`);
        result = convert(value, fallback === undefined ? undefined : requireDefined(fallback));
        this.#scope.converted?.(value, result);
        continue;
      }
      const [fallback, alsoEmpty] = this.#parseArguments(['default_value', 'boolean']);
      const isEmpty = result instanceof Missing || (alsoEmpty === true && !isTruthy(result));
      if (isEmpty) result = fallback ?? '';
    }
  }

  /** A filter's positional and keyword arguments, in the order of `names`. */
  #parseArguments(names: readonly string[]): readonly (Result | undefined)[] {
    const results: Result[] = [];
    if (!this.#accept('(')) return results;
    while (!this.#accept(')')) {
      if (results.length > 0) this.#expect(',');
      const [prefix = '', keyword] = /^\s*(\w+)\s*=/.exec(this.#text.slice(this.#position)) ?? [];
      const index = keyword === undefined ? results.length : names.indexOf(keyword);
      if (names[index] === undefined) throw this.#unsupported();
      this.#position += prefix.length;
      results[index] = this.#parseTextJoin();
    }
    return results;
  }

  /** Evaluates a comma-separated list up to the closing symbol. */
  #parseList(end: string): readonly Result[] {
    const results: Result[] = [];
    while (!this.#accept(end)) {
      if (results.length > 0) this.#expect(',');
      results.push(this.#parseTextJoin());
    }
    return results;
  }

  #parseItemAccess(): Result {
    let result = this.#parsePrimary();
    for (;;) {
      if (this.#accept('[')) {
        const key = requireDefined(this.#parseFilters());
        this.#expect(']');
        result = this.#selectItem(result, key);
      } else if (this.#accept('.')) {
        const name = this.#peek();
        if (name === null || (name[1] ?? name[2]) === undefined) throw this.#unsupported();
        this.#position += name[0].length;
        result = this.#selectItem(result, name[1] ?? Number(name[2]));
      } else return result instanceof Vaulted ? this.#scope.decrypt(result) : result;
    }
  }

  #parsePrimary(): Result {
    if (this.#accept('(')) {
      const result = this.#parseConditional();
      this.#expect(')');
      return result;
    }
    if (this.#accept('[')) return this.#parseList(']').map(requireDefined);
    if (this.#accept('{')) {
      this.#expect('}');
      return {};
    }
    const token = this.#peek();
    if (token === null || token[5] !== undefined) throw this.#unsupported();
    this.#position += token[0].length;
    const [, name, number, single, double] = token;
    if (number !== undefined) return Number(number);
    if (name === undefined) return (single ?? double ?? '').replace(/\\(.)/g, '$1');
    if (/^[Tt]rue$|^[Ff]alse$/.test(name)) return /^t/i.test(name);
    return /^[Nn]one$/.test(name) ? null : this.#lookUpName(name);
  }

  #lookUpName(name: string): Result {
    const scope = this.#scope;
    if (name === 'groups') return new Lookup((group) => scope.group(group) ?? new Missing(quoting`the group ${group}`));
    if (name === 'hostvars') {
      return new Lookup((host) =>
        scope.hasHost(host)
          ? new Lookup((key) => this.#lookUpVariable(host, key))
          : new Missing(quoting`the host ${host}`),
      );
    }
    if (name === 'inventory_hostname') return this.#host;
    if (name === 'inventory_hostname_short') return this.#host.replace(/\..*/, '');
    const result = this.#lookUpVariable(this.#host, name);
    if (result instanceof Missing && RUNTIME.test(name)) {
      throw new Unresolved(quoting`uses ${name}, which has a value only while Ansible runs`);
    }
    return result;
  }

  /** A variable whose template uses an undefined value is itself undefined. */
  #lookUpVariable(host: string, name: string): Result {
    try {
      const value = this.#scope.variable(host, name);
      return value === undefined ? new Missing(host === this.#host ? name : `${name} of ${host}`) : value;
    } catch (error) {
      if (error instanceof Missing) return error;
      throw error;
    }
  }

  #selectItem(of: Result, key: Value): Result {
    if (of instanceof Missing) return of;
    if (of instanceof Lookup) return of.item(String(key));
    if (Array.isArray(of) && typeof key === 'number')
      return of.at(key) ?? new Missing(quoting`list item ${String(key)}`);
    if (isValueMap(of) && Object.hasOwn(of, String(key))) {
      this.#scope.selected?.(String(key));
      return of[String(key)] as Value;
    }
    return new Missing(quoting`the item ${show(key)}`);
  }
}

/** Facts and magic variables that exist only during a play. Connection variables are ordinary inventory variables. */
const RUNTIME =
  /^(?:ansible_(?!(?:host|port|user|connection|become|password|private_key_file|ssh_\w+)$)\w+|playbook_dir|inventory_(?:dir|file)|lookup|query|role_path)$/;

function isTruthy(result: Result): boolean {
  if (result instanceof Vaulted || result instanceof Lookup) return true;
  if (typeof result === 'object' && result !== null) return Object.keys(result).length > 0;
  return Boolean(result);
}
