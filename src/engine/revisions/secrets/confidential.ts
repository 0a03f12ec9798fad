// Keeps the values of encrypted variables out of the output.
//
// A valid value from an encrypted file is used like any other, so it can reach any message: a directory appears in
// advice, and a user name in an error from ssh. A runner masks its log, but not check runs or comments. Therefore every
// report and log line passes through `Confidential.hide`, which turns `ssh deploy@mini-1` into `ssh
// HIDDEN_ANSIBLE_USER@mini-1`. The placeholder is a plain word, so that a pasted command fails harmlessly.
//
// There are two exceptions. An operator who has entered the password needs commands that work, so that terminal hides
// only credentials. And text that is public anyway, such as our own words and the committed paths, stays as it is.

import type { ConfidentialValue, Inventory } from '#core/inventory/inventory.js';
import type { Legend } from '#core/report/formats/legend.js';
import { MIN_SECRET_LENGTH } from '#core/text/secret-names.js';
import { mapStrings, type Replace } from './map-strings.js';
import { isOrdinary } from './ordinary-values.js';
import { createReplacer, describePlaceholder, placeholderOf } from './placeholders.js';
import type { Reading } from './public-text.js';

/** Who can read the output: only the operator who typed the command, or everyone with access to a log or to GitHub. */
export type Audience = 'operator' | 'others';

/** The confidential values of every commit that a run has read. */
export class Confidential {
  readonly #audience: Audience;
  readonly #passwords: readonly string[];
  readonly #readings: Reading[] = [];
  #hiddenValues: readonly ConfidentialValue[] = [];
  /** Null while there is nothing to hide. */
  #replace: Replace | null = null;
  /** The result of `countEntries` when the two fields above were computed. */
  #entryCount = 0;

  /** `passwords` are those of the run's inputs. They are hidden like the inventory's credentials. */
  constructor(audience: Audience, passwords: readonly string[] = []) {
    this.#audience = audience;
    this.#passwords = passwords;
  }

  add(reading: Reading): this {
    this.#readings.push(reading);
    return this;
  }

  /** A copy of a text, or of data such as a report, with placeholders for the confidential values. */
  hide<T>(data: T): T {
    this.#refresh();
    return this.#replace === null ? data : mapStrings(data, this.#replace);
  }

  /** A sentence about each placeholder that `hide` may write. */
  get legend(): Legend {
    this.#refresh();
    return new Map(this.#hiddenValues.map((value) => [placeholderOf(value), describePlaceholder(value)]));
  }

  /** Variables are resolved on demand, so an inventory can gain confidential values after it was added. */
  #refresh(): void {
    const inventories = this.#readings.flatMap(({ inventory }) => inventory ?? []);
    const entryCount = countEntries(inventories);
    if (entryCount === this.#entryCount) return;
    const values = selectValuesToHide(inventories, this.#passwords, this.#audience);
    this.#replace = values.length === 0 ? null : createReplacer(values, this.#readings);
    this.#hiddenValues = values;
    this.#entryCount = entryCount;
  }
}

/** Counts the inventories and their values. Neither is ever removed, so an equal count means that nothing is new. */
function countEntries(inventories: readonly Inventory[]): number {
  let count = inventories.length;
  for (const { confidential, secrets, credentials } of inventories)
    count += confidential.size + secrets.size + credentials.size;
  return count;
}

function selectValuesToHide(
  inventories: readonly Inventory[],
  passwords: readonly string[],
  audience: Audience,
): readonly ConfidentialValue[] {
  const wholeCredentials = [...passwords, ...inventories.flatMap((inventory) => [...inventory.credentials])];
  const credentials = new Set([...wholeCredentials, ...wholeCredentials.flatMap(listTokenLikeWords)]);
  // A host or the operator's command can print a value that fleet-role never uses. Such a value is hidden if it is a
  // credential, or looks like a token. Other words and phrases are left alone.
  const quotable = [
    ...[...credentials].filter(({ length }) => length >= MIN_SECRET_LENGTH),
    ...inventories.flatMap(({ secrets }) => [...secrets].flatMap(listTokenLikeWords)),
  ];
  // If a text is in both lists, the later entry chooses its placeholder. That must be the one that names the variable.
  const values = [
    ...quotable.map((text) => ({ text, variable: 'value', isCredential: false })),
    ...inventories.flatMap(({ confidential }) => [...confidential.values()]),
  ].filter(({ text }) => !isOrdinary(text));
  if (audience === 'others') return values;
  return values.filter(({ text, isCredential }) => isCredential || credentials.has(text));
}

/**
 * A secret may be a whole file or a string of flags, of which a host quotes one value. That value is a word, or a part
 * of one such as `--token=abc` or `{"password":"abc"}`.
 */
function listTokenLikeWords(secret: string): readonly string[] {
  const words = new Set([...secret.split(/\s+/), ...secret.split(/[\s"'=:,;@]+/)]);
  return [...words].filter((word) => word.length >= 8 && /[A-Z\d]|[a-z]{16}/.test(word));
}
