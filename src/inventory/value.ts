import type { ProblemCode, SourceLocation } from '../problem.js';

/** A value as the inventory's files write it: what JSON can say, and texts that Ansible Vault keeps secret. */
export type Value = null | boolean | number | string | Vaulted | readonly Value[] | ValueMap;

export interface ValueMap {
  readonly [key: string]: Value;
}

/** A text encrypted with Ansible Vault: the envelope, header line and all. */
export class Vaulted {
  readonly envelope: string;

  constructor(envelope: string) {
    this.envelope = envelope;
  }

  /** What is shown in its place. */
  toJSON(): string {
    return '<encrypted>';
  }
}

export function isValueMap(value: Value): value is ValueMap {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Vaulted);
}

/** A value for a message. Only what is longer than any name or address is cut. */
export function show(value: Value): string {
  const text = JSON.stringify(value);
  return text.length > 300 ? `${text.slice(0, 300)}…` : text;
}

/** A value that a file gives to a variable, and the line that does. */
export interface Assignment extends SourceLocation {
  readonly value: Value;
}

/** The variables of one place of the inventory by name. */
export type Variables = Map<string, Assignment>;

/** Why a file cannot be read on. The reader that has the file's name makes a problem of it. */
export class ReadingError extends Error {
  readonly code: ProblemCode;
  /** From 1; null where no single line is to blame. */
  readonly line: number | null;

  constructor(code: ProblemCode, message: string, line: number | null) {
    super(message);
    this.code = code;
    this.line = line;
  }
}

/**
 * How many words and values may be read together: a hostile file of a few bytes can stand for millions. Using all of it
 * takes up to 300 MB and three seconds; six hundred hosts do, as `ansible-inventory --list` prints them.
 */
export class Budget {
  #left = 600_000;

  /** Throws a ReadingError (`too-big`) once there is no room for so many more. */
  spend(words: number, line: number | null): void {
    this.#left -= words;
    if (this.#left >= 0) return;
    throw new ReadingError(
      'too-big',
      'inventories and variables have more than 600,000 words up to here, or stand for as many with aliases and ranges; name a smaller one with the input inventory',
      line,
    );
  }
}
