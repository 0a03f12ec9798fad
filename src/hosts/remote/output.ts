import { redactSecrets } from './redact-secrets.js';

const NON_PRINTING = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu;

/** The first non-empty line of a program's output, truncated and without secrets or control characters. */
export function firstLine(text: string): string {
  const line = redactSecrets(text)
    .split(/\r\n|\r|\n/)
    .map((each) => each.replace(NON_PRINTING, ' ').trim())
    .find((each) => each !== '');
  if (line === undefined) return '';
  // Go programs, such as Docker, put the cause at the end.
  const short = line.length > 400 ? `${line.slice(0, 200)}…${line.slice(-200)}` : line;
  return short.replace(/^ssh: /, '').replace(/[.\s]+$/, '');
}
