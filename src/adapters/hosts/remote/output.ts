import { shortenLine } from '#core/text/shorten.js';
import { redactSecrets } from './redact-secrets.js';

const NON_PRINTING = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu;
const SPACING = /[\p{C}\p{Z}]+/gu;

/** The first non-empty line of a program's output, truncated and without secrets or control characters. */
export function firstLine(text: string): string {
  const line = redactSecrets(text)
    .split(/\r\n|\r|\n/)
    .map((each) => each.replace(NON_PRINTING, ' ').trim())
    .find((each) => each !== '');
  if (line === undefined) return '';
  return shortenLine(line)
    .replace(/^ssh: /, '')
    .replace(/[.\s]+$/, '');
}

/** Like `firstLine`, but joins all the lines. */
export function oneLine(text: string): string {
  return shortenLine(redactSecrets(text).replace(SPACING, ' ').trim());
}

/** Scripts print records of the form `KEY VALUE`. This returns the values of one key. */
export function valuesIn(records: readonly string[], key: string): readonly string[] {
  return records.filter((each) => each.startsWith(`${key} `)).map((each) => each.slice(key.length + 1));
}

/** The value in the first line of the form `KEY VALUE`; empty if there is none. */
export function fieldIn(output: string, key: string): string {
  return new RegExp(`^${key} (.*)$`, 'm').exec(output)?.[1] ?? '';
}
