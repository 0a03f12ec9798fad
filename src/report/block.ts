import type { Remedy } from '../operations/remedy.js';
import type { SourceLocation } from '../problem.js';
import type { FixCommand } from '../status/status.js';

/**
 * A part of a report. The check run, job summary, issue and terminal all render the same blocks. The text is untrusted,
 * so each renderer must escape it.
 */
export type Block =
  | { readonly kind: 'heading'; readonly text: string }
  /** With `hasHeadline`, Markdown has the first line in bold and the others as a list. */
  | { readonly kind: 'text'; readonly lines: readonly Line[]; readonly hasHeadline?: boolean }
  /** Preformatted text in a monospace font. A diff is coloured by the first character of each line. Only a terminal shows a title. */
  | {
      readonly kind: 'preformatted';
      readonly lines: readonly string[];
      readonly isDiff?: boolean;
      /** Each line is a complete command, which a terminal may continue on further lines. */
      readonly isCommand?: boolean;
      readonly title?: string;
    }
  | { readonly kind: 'list'; readonly title: string; readonly items: readonly Item[] }
  /** Details, which are collapsed in Markdown unless `isExpanded` is set. */
  | {
      readonly kind: 'table';
      readonly title: string;
      readonly isExpanded?: boolean;
      readonly head: readonly string[];
      readonly rows: readonly (readonly string[])[];
      /** The indexes of the rows that a shortened table keeps first. */
      readonly keyRows?: readonly number[];
    };

export interface Item {
  /** The message code under which the documentation explains this item; null if there is none. */
  readonly code: string | null;
  /** Such as `Warning`. It precedes the text in a summary. */
  readonly label?: string;
  readonly text: string;
  /** The commands that get lines of their own. They follow `lead` if `text` quotes them too, and otherwise `text`. */
  readonly commands?: readonly FixCommand[];
  readonly lead?: string;
  /** Tells a terminal which of the commands that the text quotes are ours. */
  readonly remedy?: Remedy;
  /** The places that the text names. */
  readonly locations?: readonly ItemLocation[];
}

/** The comment that says where a command runs. A local command needs one only after a host's command. */
export function commandHeading(commands: readonly FixCommand[], index: number): readonly string[] {
  const host = commands[index]?.host ?? null;
  if (host !== null) return [`# on ${host}`];
  return (commands[index - 1]?.host ?? null) === null ? [] : ['# in the fleet repository'];
}

/** The options with which a failed or cancelled run continues. */
export interface Retry {
  /** Quoted for a shell. */
  readonly options: string;
  /** The flags that are left out, because their values may be secret. */
  readonly withheld: readonly string[];
}

/** `lead` starts the sentence, such as `To continue,`. */
export function retryBlock(
  lead: string,
  command: string,
  { options, withheld }: Retry = { options: '', withheld: [] },
): Block {
  const title = `${lead} run${withheld.length === 0 ? '' : ` this with your ${withheld.join(' and ')}`}:`;
  return { kind: 'preformatted', isCommand: true, title, lines: [`${command} ${options}`.trimEnd()] };
}

export interface ItemLocation extends SourceLocation {
  /** Absent for the commit that the report is about. */
  readonly commit?: string;
}

export type Line = string | Item;

/** A line as plain text, followed by its code if it has one. */
export function lineText(line: Line): string {
  if (typeof line === 'string') return line;
  return labelled(line, line.code === null ? line.text : `${line.text} [${line.code}]`);
}

export function labelled({ label }: Item, text: string): string {
  return label === undefined ? text : `${label}: ${text}`;
}

/** The items that are not among `lines` already. */
export function without(items: readonly Item[], lines: readonly Line[]): readonly Item[] {
  const shown = lines.filter((line) => typeof line !== 'string');
  return items.filter(({ code, text }) => !shown.some((line) => line.code === code && line.text === text));
}
