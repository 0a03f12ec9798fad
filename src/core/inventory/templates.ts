// Evaluates the subset of Jinja that inventories commonly use, as in:
//
//   {{ hostvars[groups['server'][0]]['ansible_host'] | default(groups['server'][0]) }}
//
// `Expression` is a recursive-descent parser that computes the value as it goes. Its grammar, from the loosest binding
// to the tightest, has one method for each rule:
//
//   Conditional  ListSum [if ListSum else Conditional]
//   ListSum      TextJoin {+ TextJoin}
//   TextJoin     Filters {~ Filters}
//   Filters      ItemAccess {| name [(arguments)]}
//   ItemAccess   Primary {[Filters] or .name}
//   Primary      a literal, a list, {}, a name or (Conditional)

import { memoizeByValue } from '#core/cache/memoize.js';
import { CONVERSIONS, type Conversion } from './filters.js';
import { InputError, type Quoting, quoting } from './quoting.js';
import { isValueMap, show, type Value, Vaulted } from './value.js';

/** The data available to a template, which is limited to the inventory. */
export interface TemplateScope {
  /** A variable of a host with its own templates resolved; undefined when it is not set. May throw `Unresolved`. */
  variable(host: string, name: string): Value | undefined;
  /** The names of a group's hosts in order; undefined when there is no such group. */
  group(name: string): readonly string[] | undefined;
  hasHost(name: string): boolean;
  /** Decrypts an item of a mapping. Throws an InventoryParseError without the key. */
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
  // The parts alternate between plain text and expressions.
  const parts = text.split(/\{\{(.*?)\}\}/s);
  const results = parts.map((part, index) =>
    index % 2 === 0 ? part : requireDefined(new Expression(part, host, scope).evaluate()),
  );
  const [before, only, after] = results;
  const isSingleExpression = parts.length === 3 && before === '' && /^\n?$/.test(String(after));
  if (isSingleExpression) return only as Value;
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

const TOKEN =
  /\s*(?:(?<name>[A-Za-z_]\w*)|(?<number>-?\d+)|'(?<singleQuoted>(?:[^'\\]|\\.)*)'|"(?<doubleQuoted>(?:[^"\\]|\\.)*)"|(?<symbol>[[\]().|,{}+~]))/y;

/** Exactly one of the optional fields is set. */
interface Token {
  /** Includes the white space before it. */
  readonly length: number;
  readonly name?: string;
  readonly number?: string;
  readonly singleQuoted?: string;
  readonly doubleQuoted?: string;
  readonly symbol?: string;
}

/** Finds the token at a position of a text, and keeps it: a group's template is evaluated for each of its hosts. */
const tokensOf = memoizeByValue((text: string) =>
  memoizeByValue((position: number): Token | null => {
    TOKEN.lastIndex = position;
    const match = TOKEN.exec(text);
    return match === null ? null : { ...match.groups, length: match[0].length };
  }),
);

/** Parses and evaluates one `{{ … }}` expression in a single pass. */
class Expression {
  readonly #text: string;
  readonly #host: string;
  readonly #scope: TemplateScope;
  readonly #tokenAt: (position: number) => Token | null;
  #position = 0;

  constructor(text: string, host: string, scope: TemplateScope) {
    this.#text = text.trim();
    this.#tokenAt = tokensOf(this.#text);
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

  #peek(): Token | null {
    return this.#tokenAt(this.#position);
  }

  /** Consumes the next token if it is this symbol or keyword. */
  #accept(text: string): boolean {
    const token = this.#peek();
    if (token === null || (token.symbol ?? token.name) !== text) return false;
    this.#position += token.length;
    return true;
  }

  #expect(symbol: string): void {
    if (!this.#accept(symbol)) throw this.#unsupported();
  }

  #parseConditional(): Result {
    const result = this.#parseListSum();
    if (!this.#accept('if')) return result;
    const condition = this.#parseListSum();
    this.#expect('else');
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

  /** Both branches of a condition are evaluated, so an undefined operand is an error only if the result is used. */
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
      const start = this.#position;
      if (!this.#accept('|')) return result;
      const name = this.#peek()?.name ?? '';
      const convert = CONVERSIONS.get(name);
      if (name !== 'default' && name !== 'd' && convert === undefined) {
        // The error quotes the filter with its bar.
        this.#position = start;
        throw this.#unsupported();
      }
      this.#expect(name);
      result = convert === undefined ? this.#applyDefault(result) : this.#applyConversion(result, name, convert);
    }
  }

  /** `default(x)` replaces an undefined value, and `default(x, true)` also an empty one. */
  #applyDefault(input: Result): Result {
    const [fallback, replacesEmpty] = this.#parseArguments(['default_value', 'boolean']);
    const isReplaced = input instanceof Missing || (replacesEmpty === true && !isTruthy(input));
    return isReplaced ? (fallback ?? '') : input;
  }

  #applyConversion(input: Result, name: string, convert: Conversion): Value {
    const [fallback] = this.#parseArguments(name === 'int' ? ['default'] : []);
    const value = requireDefined(input);
    if (typeof value === 'object' && value !== null)
      throw new Unresolved(quoting`applies ${name} to a list or a mapping`);
    const converted = convert(value, fallback === undefined ? undefined : requireDefined(fallback));
    this.#scope.converted?.(value, converted);
    return converted;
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
        const token = this.#peek();
        if (token === null || (token.name ?? token.number) === undefined) throw this.#unsupported();
        this.#position += token.length;
        result = this.#selectItem(result, token.name ?? Number(token.number));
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
    if (token === null || token.symbol !== undefined) throw this.#unsupported();
    this.#position += token.length;
    const { name, number, singleQuoted, doubleQuoted } = token;
    if (number !== undefined) return Number(number);
    if (name === undefined) return (singleQuoted ?? doubleQuoted ?? '').replace(/\\(.)/g, '$1');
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

  #selectItem(container: Result, key: Value): Result {
    if (container instanceof Missing) return container;
    if (container instanceof Lookup) return container.item(String(key));
    if (Array.isArray(container) && typeof key === 'number')
      return container.at(key) ?? new Missing(quoting`list item ${String(key)}`);
    if (isValueMap(container) && Object.hasOwn(container, String(key))) {
      this.#scope.selected?.(String(key));
      return container[String(key)] as Value;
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
