import type { FixCommand } from '../plan/status/status.js';

/**
 * A part of a report. The check run, job summary, issue and terminal all render the same blocks. The text is untrusted,
 * so each renderer must escape it.
 */
export type Block =
  | { readonly kind: 'heading'; readonly text: string }
  | { readonly kind: 'text'; readonly lines: readonly Line[] }
  /** Preformatted text in a monospace font. */
  | { readonly kind: 'preformatted'; readonly lines: readonly string[] }
  | { readonly kind: 'list'; readonly title: string; readonly items: readonly Item[] }
  /** Details, which are collapsed in Markdown unless `isExpanded` is set. */
  | {
      readonly kind: 'table';
      readonly title: string;
      readonly isExpanded?: boolean;
      readonly head: readonly string[];
      readonly rows: readonly (readonly string[])[];
    };

export interface Item {
  /** The message code under which the documentation explains this item; null if there is none. */
  readonly code: string | null;
  readonly text: string;
  /** The commands that follow the text of a problem in a status. */
  readonly commands?: readonly FixCommand[];
}

export type Line = string | Item;

/** A line as plain text, followed by its code if it has one. */
export function lineText(line: Line): string {
  if (typeof line === 'string') return line;
  return line.code === null ? line.text : `${line.text} [${line.code}]`;
}
