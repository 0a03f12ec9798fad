import { option } from '#core/messages/option-names.js';
import type { ProblemCode, SourceLocation } from '#core/messages/problem.js';
import { InputError, ownWords, quoting, type Wording } from './quoting.js';

/** An inventory value: any JSON value, or a string encrypted with Ansible Vault. */
export type Value = null | boolean | number | string | Vaulted | readonly Value[] | ValueMap;

export interface ValueMap {
  readonly [key: string]: Value;
}

/** An Ansible Vault envelope, including its header line. */
export class Vaulted {
  readonly envelope: string;

  constructor(envelope: string) {
    this.envelope = envelope;
  }

  /** Keeps the ciphertext out of messages. */
  toJSON(): string {
    return '<encrypted>';
  }
}

export function isValueMap(value: Value): value is ValueMap {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Vaulted);
}

/** The strings and numbers in a value, at any depth, as trimmed text. */
export function textsIn(value: Value): readonly string[] {
  if (typeof value === 'string' || typeof value === 'number') return [String(value).trim()];
  return Array.isArray(value) || isValueMap(value) ? Object.values(value).flatMap(textsIn) : [];
}

/** Above the length of any valid name or address. */
const MAX_SHOWN_LENGTH = 300;

/** Formats a value for a message. Only the start is kept, because a cut in the middle could drop a secret's label. */
export function show(value: Value): string {
  const text = JSON.stringify(value);
  return text.length > MAX_SHOWN_LENGTH ? `${text.slice(0, MAX_SHOWN_LENGTH)}…` : text;
}

/** A variable's value and the line that sets it. */
export interface Assignment extends SourceLocation {
  readonly value: Value;
  /** The variable, or a key in its value, appears twice. As in Ansible, `value` has the last one. */
  readonly repetition?: InventoryParseError;
  /** The value comes from a wholly encrypted file, or from SOPS. */
  readonly isDecrypted?: boolean;
}

/** The variables from one source, by name. */
export type Variables = Map<string, Assignment>;

/** A fatal error in one file. `CommitReader` adds the path and converts it to a problem. */
export class InventoryParseError<T extends string = string> extends InputError<T> {
  readonly code: ProblemCode;
  /** 1-based; null if no single line applies. */
  readonly line: number | null;

  constructor(code: ProblemCode, message: Wording<T>, line: number | null) {
    super(message);
    this.code = code;
    this.line = line;
  }
}

/**
 * Limits the total number of tokens and values, because a small malicious file can expand to millions. The full budget
 * takes up to 300 MB and three seconds, and fits about 600 hosts in `ansible-inventory --list` format.
 */
export class Budget {
  #remaining = 600_000;

  get isSpent(): boolean {
    return this.#remaining < 0;
  }

  /** Throws an InventoryParseError (`too-big`) when the budget is exhausted. */
  spend(tokens: number, line: number | null): void {
    this.#remaining -= tokens;
    if (this.#remaining >= 0) return;
    throw new InventoryParseError(
      'too-big',
      quoting`the inventory and variables files together exceed 600,000 YAML or INI tokens after expanding aliases and ranges. Move what hosts share to group_vars, or select a smaller inventory with the ${ownWords(option('inventory'))}`,
      line,
    );
  }
}
