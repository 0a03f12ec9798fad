import type { Block } from './block.js';
import { commandLines } from './command-lines.js';
import { logText } from './escape.js';
import { itemLines } from './item-lines.js';
import { paragraph, unwrapped, WORDS, wrap } from './paragraph.js';

export interface TerminalOptions {
  readonly columns: number;
  readonly colours: boolean;
}

/** Renders the blocks for a terminal, with word wrapping and escaped control characters. */
export function toTerminal(blocks: readonly Block[], { columns, colours }: TerminalOptions): string {
  const bold = (text: string): string => (colours ? `\x1b[1m${text}\x1b[0m` : text);
  const dim = (text: string): string => (colours ? `\x1b[2m${text}\x1b[0m` : text);
  const lines = (block: Block, isFirst: boolean): readonly string[] => {
    switch (block.kind) {
      case 'heading':
        return [bold(logText(block.text))];
      case 'text': {
        const [first = [], ...others] = block.lines.map((line) =>
          typeof line === 'string' ? paragraph(line, columns, '') : itemLines(line, columns, false),
        );
        return [...(isFirst ? first.map(bold) : first), ...others.flat()];
      }
      case 'preformatted':
        return [
          ...(block.title === undefined ? [] : paragraph(block.title, columns, '')),
          ...block.lines.flatMap((line) =>
            block.isCommand
              ? commandLines(line, columns, '  ')
              : `  ${block.isDiff && colours ? colourDiffLine(logText(line)) : logText(line)}`,
          ),
        ];
      case 'list': {
        const items = block.items.flatMap((item) => itemLines(item, columns, true));
        return [bold(block.title), ...items];
      }
      case 'table': {
        const widths = block.head.map((_, index) =>
          Math.max(...[block.head, ...block.rows].map((row) => (row[index] ?? '').length)),
        );
        // Only the widest column shrinks to fit.
        const widest = widths.indexOf(Math.max(...widths));
        const others = widths.reduce((sum, width) => sum + width + 2, 0) - (widths[widest] ?? 0);
        widths[widest] = Math.max(20, Math.min(widths[widest] ?? 0, columns - others));
        const width = widths.reduce((sum, each) => sum + each + 2, -2);
        const hasLongWord = block.rows.some((row) =>
          row[widest]?.match(WORDS)?.some(({ length }) => length > (widths[widest] ?? 0)),
        );
        const hasLongCommand = block.rows.flat().some((cell) => unwrapped(cell, columns) !== logText(cell));
        if (width > columns || hasLongWord || hasLongCommand)
          return [bold(block.title), ...block.rows.flatMap((row) => stackedRow(block.head, row, columns))];
        return [
          bold(block.title),
          ...[block.head, ...block.rows]
            .flatMap((row) => tableRow(row, widths))
            .map((line, index) => (index === 0 ? dim(line) : line)),
        ];
      }
    }
  };
  return blocks.map((block, index) => lines(block, index === 0).join('\n')).join('\n\n');
}

const DIFF_COLOURS: Readonly<Record<string, number>> = { '-': 31, '+': 32, '!': 33, '@': 36 };

function colourDiffLine(line: string): string {
  const colour = DIFF_COLOURS[line.charAt(0)];
  return colour === undefined ? line : `\x1b[${colour}m${line}\x1b[0m`;
}

/** A row of a table that is too wide for the terminal, with one labelled cell per line. */
function stackedRow(
  head: readonly string[],
  [first = '', ...cells]: readonly string[],
  columns: number,
): readonly string[] {
  const details = cells.flatMap((cell, index) =>
    cell === '' ? [] : paragraph(`${head[index + 1]}: ${cell}`, columns, '  ', undefined, '  '),
  );
  return [...wrap(first, columns, ''), ...details];
}

function tableRow(cells: readonly string[], widths: readonly number[]): readonly string[] {
  const wrapped = cells.map((cell, index) => wrap(cell, widths[index] ?? 0, ''));
  const height = Math.max(...wrapped.map(({ length }) => length));
  return Array.from({ length: height }, (_, line) =>
    wrapped
      .map((cell, index) => (cell[line] ?? '').padEnd(widths[index] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
