import { firstLine } from './output.js';
import { redactSecrets } from './redact.js';
import type { Result } from './ssh/connection.js';

/** Quotes any text as a single shell word. */
export function quote(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** Describes a failed command in one line without a full stop. */
export function describeFailure(result: Exclude<Result, { kind: 'done' }>): string {
  switch (result.kind) {
    case 'unreachable':
      return result.message.replace(/\.$/, '');
    case 'timed-out':
      return `the command timed out after ${result.seconds} seconds`;
    case 'exited': {
      // The error usually follows the progress output.
      const lines = redactSecrets(result.stderr)
        .split('\n')
        .filter((line) => line.trim() !== '');
      return firstLine(lines.at(-1) ?? '') || `the command exited with status ${result.code}`;
    }
  }
}
