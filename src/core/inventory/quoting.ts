// A parser does not know whether its input was encrypted, and its errors reach pull request comments. So an error keeps
// our words apart from the words that it quotes, and the code that knows the input's origin joins them:
//
//   quoting`the key ${key} is already defined on line ${3}`

/** Stands for text that may be a secret. */
export const NOT_SHOWN = '(not shown)';

/** A string is a quotation from the input. A number, such as a line, and a `Quoting` are ours. */
type Insert = string | number | Quoting;

/** A message that may quote its input. */
export class Quoting {
  readonly #words: readonly string[];
  readonly #inserts: readonly Insert[];

  constructor(words: readonly string[], inserts: readonly Insert[]) {
    this.#words = words;
    this.#inserts = inserts;
  }

  /** The message, with `NOT_SHOWN` in place of each secret quotation. By default, all of them are secret. */
  text(isSecret: (quotation: string) => boolean = () => true): string {
    const inserts = this.#inserts.map((insert) => {
      if (insert instanceof Quoting) return insert.text(isSecret);
      return typeof insert === 'string' && isSecret(insert) ? NOT_SHOWN : insert;
    });
    return String.raw({ raw: this.#words }, ...inserts);
  }
}

export function quoting(words: TemplateStringsArray, ...inserts: readonly Insert[]): Quoting {
  return new Quoting(words, inserts);
}

/** Computed text that contains nothing from the input, such as the name of an option. */
export function ownWords(text: string): Quoting {
  return new Quoting([text], []);
}

/**
 * A string literal or a `Quoting`. Any other string is a type error, because it may contain the input. The condition
 * tells them apart: an empty object fits `Record<string, true>`, but not a record with a literal key.
 */
export type Wording<T extends string> = Quoting | (Record<never, never> extends Record<T, true> ? never : T);

/** An error about an input. Its `message` omits every quotation. */
export class InputError<T extends string = string> extends Error {
  readonly wording: Quoting;

  constructor(wording: Wording<T>) {
    const message = wording instanceof Quoting ? wording : ownWords(wording);
    super(message.text());
    this.wording = message;
  }
}
