import type { Block, PreformattedBlock, TableBlock, TextBlock } from '../block.js';
import { wrapCommand } from './command-lines.js';
import { escapeForLog } from './escape.js';
import { renderItem } from './item-lines.js';
import { layOutParagraph, layOutWithoutWrapping, wrap } from './paragraph.js';
import { splitIntoWords } from './unbreakable-text.js';
import { withWorkflowAdvice } from './workflow-advice.js';

export interface TerminalOptions {
  readonly columns: number;
  readonly colours: boolean;
}

/** ANSI codes. */
const BOLD = 1;
const DIM = 2;
/** Red, green, yellow and cyan, by the first character of a line of a diff. */
const DIFF_COLOURS: Readonly<Record<string, number>> = { '-': 31, '+': 32, '!': 33, '@': 36 };

const COLUMN_GAP = '  ';
const MIN_WRAPPED_COLUMN_WIDTH = 20;

/** Renders the blocks for a terminal, with word wrapping and escaped control characters. */
export function toTerminal(blocks: readonly Block[], options: TerminalOptions): string {
  return withWorkflowAdvice(blocks)
    .map((block, index) => renderBlock(block, index === 0, options).join('\n'))
    .join('\n\n');
}

function renderBlock(block: Block, isFirstBlock: boolean, options: TerminalOptions): readonly string[] {
  switch (block.kind) {
    case 'heading':
      return [applyStyle(escapeForLog(block.text), BOLD, options)];
    case 'text':
      return renderText(block, isFirstBlock, options);
    case 'preformatted':
      return renderPreformatted(block, options);
    case 'list': {
      const items = block.items.flatMap((item) => renderItem(item, options.columns, { isInList: true }));
      return [applyStyle(block.title, BOLD, options), ...items];
    }
    case 'table':
      if (block.hidesTitle) return renderTable(block, options);
      return [applyStyle(block.title, BOLD, options), ...renderTable(block, options)];
  }
}

function applyStyle(text: string, ansiCode: number | undefined, { colours }: TerminalOptions): string {
  return colours && ansiCode !== undefined ? `\x1b[${ansiCode}m${text}\x1b[0m` : text;
}

/** If the report begins with this block, its first line is bold. */
function renderText(block: TextBlock, isFirstBlock: boolean, options: TerminalOptions): readonly string[] {
  const { columns } = options;
  return block.lines.flatMap((line, index) => {
    const wrapped =
      typeof line === 'string'
        ? layOutParagraph(line, columns, '')
        : renderItem(line, columns, { isInList: line.isChoice === true });
    return isFirstBlock && index === 0 ? wrapped.map((each) => applyStyle(each, BOLD, options)) : wrapped;
  });
}

function renderPreformatted(block: PreformattedBlock, options: TerminalOptions): readonly string[] {
  const title = block.title === undefined ? [] : layOutParagraph(block.title, options.columns, '');
  const lines = block.lines.flatMap((line) => {
    if (block.isCommand) return wrapCommand(line, options.columns, '  ');
    const escaped = escapeForLog(line);
    const colour = block.isDiff ? DIFF_COLOURS[escaped.charAt(0)] : undefined;
    return `  ${applyStyle(escaped, colour, options)}`;
  });
  return [...title, ...lines];
}

/** Renders the table in columns if they fit the terminal, and otherwise with one cell per line. */
function renderTable(table: TableBlock, options: TerminalOptions): readonly string[] {
  const { head, rows } = table;
  const widths = fitColumns(table, options.columns);
  if (widths === null) return rows.flatMap((row) => renderStackedRow(head, row, options.columns));
  const lines = [head, ...rows].flatMap((row) => renderRow(row, widths));
  return lines.map((line, index) => (index === 0 ? applyStyle(line, DIM, options) : line));
}

/** The width of each column; null if the table does not fit. Only the widest column shrinks, by wrapping its cells. */
function fitColumns({ head, rows }: TableBlock, terminalWidth: number): readonly number[] | null {
  const widths = head.map((_, index) => Math.max(...[head, ...rows].map((row) => (row[index] ?? '').length)));
  const widestWidth = Math.max(...widths);
  const widest = widths.indexOf(widestWidth);
  const available = terminalWidth - (sumWithGaps(widths) - widestWidth);
  const wrappedWidth = Math.min(widestWidth, Math.max(MIN_WRAPPED_COLUMN_WIDTH, available));
  widths[widest] = wrappedWidth;

  // No gap follows the last column.
  const isTooWide = sumWithGaps(widths) - COLUMN_GAP.length > terminalWidth;
  const hasLongWord = rows.some((row) => splitIntoWords(row[widest] ?? '').some((word) => word.length > wrappedWidth));
  // `layOutWithoutWrapping` changes a cell if a command in it needs the operator's options, or lines of its own.
  const hasCommandToLayOut = rows
    .flat()
    .some((cell) => layOutWithoutWrapping(cell, terminalWidth) !== escapeForLog(cell));
  return isTooWide || hasLongWord || hasCommandToLayOut ? null : widths;
}

function sumWithGaps(widths: readonly number[]): number {
  return widths.reduce((sum, width) => sum + width + COLUMN_GAP.length, 0);
}

/** The first cell, and below it each other cell that is not empty, labelled with its column's heading. */
function renderStackedRow(head: readonly string[], row: readonly string[], columns: number): readonly string[] {
  const [first = '', ...cells] = row;
  const details = cells.flatMap((cell, index) =>
    cell === '' ? [] : layOutParagraph(`${head[index + 1]}: ${cell}`, columns, '  ', undefined, '  '),
  );
  return [...wrap(first, columns, ''), ...details];
}

/** A row takes as many lines as its tallest wrapped cell. */
function renderRow(cells: readonly string[], widths: readonly number[]): readonly string[] {
  const wrapped = cells.map((cell, index) => wrap(cell, widths[index] ?? 0, ''));
  const height = Math.max(...wrapped.map(({ length }) => length));
  return Array.from({ length: height }, (_, line) =>
    wrapped
      .map((cell, index) => (cell[line] ?? '').padEnd(widths[index] ?? 0))
      .join(COLUMN_GAP)
      .trimEnd(),
  );
}
