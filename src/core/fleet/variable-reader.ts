import type { Inventory, Resolved, Variable } from '#core/inventory/inventory.js';
import { NOT_SHOWN } from '#core/inventory/quoting.js';
import { show, type Value } from '#core/inventory/value.js';
import type { ProblemCode, SourceLocation, VariableProblem } from '#core/messages/problem.js';

// The boolean spellings that Ansible accepts.
const TRUE_WORDS = new Set(['y', 'yes', 'on', '1', 'true', 't', '1.0']);
const FALSE_WORDS = new Set(['n', 'no', 'off', '0', 'false', 'f', '0.0']);

/**
 * Reads one host's variables with type checks. An invalid or unresolvable value is recorded as a problem and treated as
 * unset, so that one pass finds all problems.
 */
export class VariableReader {
  readonly host: string;
  readonly problems: VariableProblem[] = [];
  /** The problems that a run with the Vault password or the SOPS key may not have. */
  readonly locked: VariableProblem[] = [];
  readonly #inventory: Inventory;
  readonly #fallback: SourceLocation;
  readonly #ignored: readonly string[];

  /**
   * @param fallback the host's inventory entry, used for problems that have no location of their own.
   * @param ignored the variables whose values are not read.
   */
  constructor(inventory: Inventory, host: string, fallback: SourceLocation, ignored: readonly string[] = []) {
    this.#inventory = inventory;
    this.host = host;
    this.#fallback = fallback;
    this.#ignored = ignored;
  }

  /** The first of these variables that is set. Defaults to the first name. */
  nameOf(...names: readonly string[]): string {
    return names.find((name) => this.isSet(name)) ?? names[0] ?? '';
  }

  /** An empty string or null counts as unset. */
  isSet(name: string): boolean {
    const written = this.#inventory.valuesOf(this.host, name)[0]?.written;
    return written !== undefined && written !== null && written !== '';
  }

  /** Whether a variable that has been read needs a Vault password or a SOPS key that this run lacks. */
  isLocked(name: string): boolean {
    return this.locked.length > 0 && this.#inventory.isLocked(this.host, name);
  }

  location(name: string): SourceLocation {
    const variable = this.#inventory.valuesOf(this.host, name)[0];
    return variable === undefined ? this.#fallback : { file: variable.file, line: variable.line };
  }

  /** Returns undefined if the variable is unset or unresolvable. The latter also records a problem. */
  value(name: string): Value | undefined {
    if (this.#ignored.includes(name)) return undefined;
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
    this.#reportInvalid(name, value, 'one line of text');
    return undefined;
  }

  /** Returns null if the variable is unset or unresolvable, without recording a problem. */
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
    this.#reportInvalid(name, value, 'true or false (yes, no, on, off, 1 and 0 are also accepted)');
    return fallback;
  }

  /** Also accepts numeric strings. */
  integer(name: string, fallback: number, min: number, max: number): number {
    const value = this.value(name);
    if (value === undefined) return fallback;
    const number = /^\s*\+?\d+\s*$/.test(String(value)) ? Number(value) : Number.NaN;
    if (number >= min && number <= max) return number;
    this.#reportInvalid(name, value, `an integer from ${min} to ${max}`);
    return fallback;
  }

  choice<T extends string>(name: string, choices: readonly T[], code: ProblemCode = 'bad-value'): T | null {
    const text = this.text(name);
    if (text === undefined) return null;
    const found = choices.find((choice) => choice === text.toLowerCase());
    if (found === undefined) this.#reportInvalid(name, text, choices.join(' or '), code);
    return found ?? null;
  }

  /** Reads a string that `accepts` validates. `accepted` describes the valid form in the error message. */
  matching(name: string, accepts: (text: string) => boolean, accepted: string, code?: ProblemCode): string | null {
    const text = this.text(name);
    if (text === undefined) return null;
    if (accepts(text)) return text;
    this.#reportInvalid(name, text, accepted, code);
    return null;
  }

  /** Reads a list of strings. A single string counts as a one-item list. */
  texts(name: string): readonly string[] | null {
    const value = this.value(name);
    if (value === undefined) return null;
    const items: readonly Value[] = Array.isArray(value) ? value : [value];
    const texts = items.map((item) => (typeof item === 'object' ? '' : String(item).trim()));
    if (texts.every((text) => text !== '' && !hasControlCharacter(text))) return texts;
    this.#reportInvalid(name, value, 'a list of strings');
    return null;
  }

  /** Formats a variable's value, or a part of it, for a message. */
  quote(name: string, part: Value): string {
    return quoteFrom(this.#inventory.resolve(this.host, name), part);
  }

  /** Returns a part of a variable's value that will be used on its own, and keeps it as confidential as the whole. */
  part(name: string, part: string): string {
    if (this.#inventory.resolve(this.host, name)?.isConfidential)
      this.#inventory.confidential.set(part, { text: part, variable: name, isCredential: false });
    return part;
  }

  problem(code: ProblemCode, name: string, message: string): void {
    this.problems.push({ code, message, ...this.location(name), hosts: [this.host], variable: name });
  }

  #reportInvalid(name: string, value: Value, accepted: string, code: ProblemCode = 'bad-value'): void {
    const fault = this.#inventory.resolve(this.host, name)?.isConfidential
      ? 'has an invalid value, which is not shown because it may be a secret'
      : `is ${show(value)}`;
    this.problem(code, name, `${name} of ${this.host} ${fault}. Set it to ${accepted}.`);
  }

  #unresolved({ name, why, code, isLocked }: Resolved & { kind: 'unresolved' }): void {
    const message =
      code === 'unresolved-template'
        ? `${name} of ${this.host} is a template that ${why}.${isLocked ? '' : ' Replace it with a literal value.'}`
        : `${name} of ${this.host} ${why}.`;
    if (this.problems.some((known) => known.message === message)) return;
    this.problem(code, name, message);
    if (isLocked) this.locked.push(...this.problems.slice(-1));
  }
}

export function hasControlCharacter(text: string): boolean {
  // Includes the Unicode separators, which some parsers treat as line breaks.
  return /[\p{Cc}\u2028\u2029]/u.test(text);
}

export function quoteFrom(variable: Variable | null, part: Value): string {
  return variable?.isConfidential ? NOT_SHOWN : show(part);
}
