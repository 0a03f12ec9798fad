// A report is a list of blocks. The check run, job summary, issue and terminal all render the same blocks. Their text
// is untrusted, so each renderer must escape it.
//
// A function whose name ends in `Blocks` returns an empty list if it has nothing to show, so callers can spread it.

import type { Diagnostic } from '#core/messages/diagnostic.js';
import type { SourceLocation } from '#core/messages/problem.js';
import { currentWorkflow, IN_TERMINAL } from '#core/messages/workflow-form.js';
import type { FixCommand, Remedy } from '#core/operations/remedy.js';

export type Block = (HeadingBlock | TextBlock | PreformattedBlock | ListBlock | TableBlock) & {
  /** Markdown moves the block to its end, where it is collapsed under this title. A terminal leaves it in place. */
  readonly fold?: Fold;
};

/**
 * In the order in which they are shown. `Background` is what holds for most reports of a kind, or explains the result,
 * and never asks for an action.
 */
export const FOLDS = ['The plan', 'Background'] as const;

type Fold = (typeof FOLDS)[number];

interface HeadingBlock {
  readonly kind: 'heading';
  readonly text: string;
}

export interface TextBlock {
  readonly kind: 'text';
  readonly lines: readonly Line[];
  /** Markdown shows the first line in bold, and the others as a list. */
  readonly hasHeadline?: boolean;
}

/** Text in a monospace font. */
export interface PreformattedBlock {
  readonly kind: 'preformatted';
  readonly lines: readonly string[];
  /** Each line is coloured by its first character. */
  readonly isDiff?: boolean;
  /** Each line is a complete command, which a terminal may continue on further lines. */
  readonly isCommand?: boolean;
  /** Precedes the lines in a terminal. Markdown omits it. */
  readonly title?: string;
}

export interface ListBlock {
  readonly kind: 'list';
  readonly title: string;
  readonly items: readonly Item[];
}

export interface TableBlock {
  readonly kind: 'table';
  readonly title: string;
  /** Markdown collapses a table unless this is set. */
  readonly isExpanded?: boolean;
  /** A terminal omits the title. */
  readonly hidesTitle?: boolean;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** The indexes of the rows that Markdown keeps first if it has to shorten the table. */
  readonly keyRows?: readonly number[];
}

export type Line = string | Item;

/** A finding, such as a warning, as an entry of a list or a line of a summary. Its `code` is null if it has none. */
export interface Item extends Pick<Diagnostic<string | null>, 'code'> {
  /** Such as `Warning`. It precedes the text in a summary. */
  readonly label?: string;
  readonly text: string;
  /** The commands that get lines of their own, below the text. */
  readonly commands?: readonly FixCommand[];
  /** The commands have the operator's options already. */
  readonly hasOptions?: boolean;
  /** One of the operator's choices, which end a text block as a list. */
  readonly isChoice?: boolean;
  /** The full report takes this line out of the summary, and shows it with its background. */
  readonly isBackground?: boolean;
  /** Set if `text` quotes `commands` too. It is the text without them, which is shown wherever they follow it. */
  readonly lead?: string;
  /** Tells a terminal which of the commands that the text quotes are ours. */
  readonly remedy?: Remedy;
  /** The places that the text names. Markdown links to them. */
  readonly locations?: readonly ItemLocation[];
  /** A URL of ours that the text contains. Markdown shows its last segment as a link. */
  readonly url?: string;
}

export interface ItemLocation extends SourceLocation {
  /** Absent for the commit that the report is about. */
  readonly commit?: string;
}

/** The options with which a failed or cancelled run continues. */
export interface Retry {
  /** Quoted for a shell. */
  readonly options: string;
  /** The flags that are left out, because their values may be secret. */
  readonly withheld: readonly string[];
}

export function textBlocks(lines: readonly Line[]): readonly Block[] {
  return lines.length === 0 ? [] : [{ kind: 'text', lines }];
}

export function listBlocks(title: string, items: readonly Item[]): readonly Block[] {
  return items.length === 0 ? [] : [{ kind: 'list', title, items }];
}

export function fold(blocks: readonly Block[], title: Fold = 'Background'): readonly Block[] {
  return blocks.map((block) => ({ fold: title, ...block }));
}

export function backgroundLine(text: string): Item {
  return { code: null, text, isBackground: true };
}

export function commandBlock(title: string, lines: readonly string[]): PreformattedBlock {
  return { kind: 'preformatted', isCommand: true, title, lines };
}

/** The command with which a run continues. `lead` starts the sentence above it, such as `To continue,`. */
export function retryBlock(
  lead: string,
  command: string,
  retry: Retry = { options: '', withheld: [] },
): PreformattedBlock {
  const { options, withheld } = retry;
  const title = withheld.length === 0 ? `${lead} run:` : `${lead} run this with your ${withheld.join(' and ')}:`;
  return commandBlock(title, [`${command} ${options}`.trimEnd()]);
}

/**
 * The shell comment that says where the command at `index` runs. A command for the fleet repository needs one only if
 * it follows a command for a host, or if it is read on GitHub.
 */
export function describeWhereToRun(commands: readonly FixCommand[], index: number): readonly string[] {
  const host = commands[index]?.host ?? null;
  if (host !== null) return [`# on ${host}`];
  if (currentWorkflow() !== null) return index > 0 && commands[index - 1]?.host === null ? [] : [`# ${IN_TERMINAL}`];
  const previousHost = commands[index - 1]?.host ?? null;
  return previousHost === null ? [] : ['# in the fleet repository'];
}

/** A line as plain text, followed by its code if it has one. */
export function lineText(line: Line): string {
  if (typeof line === 'string') return line;
  return prefixLabel(line, line.code === null ? line.text : `${line.text} [${line.code}]`);
}

export function prefixLabel({ label }: Item, text: string): string {
  return label === undefined ? text : `${label}: ${text}`;
}

/** The items that are not among `shownLines` already. */
export function omitShownItems(items: readonly Item[], shownLines: readonly Line[]): readonly Item[] {
  const shown = shownLines.filter((line) => typeof line !== 'string');
  return items.filter(({ code, text }) => !shown.some((line) => line.code === code && line.text === text));
}
