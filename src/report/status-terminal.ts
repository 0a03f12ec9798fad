import { type Block, lineText } from './block.js';
import { logText, visible } from './escape.js';
import { itemLines } from './item-lines.js';
import { paragraph, UNBREAKABLE } from './paragraph.js';
import type { TerminalOptions } from './terminal.js';

const MAX_COLUMNS = 80;
const MIN_COLUMNS = 20;
const COMMAND_INDENT = '    ';

/** Renders a status within 80 columns, without shortening any name, path or command. */
export function statusToTerminal(blocks: readonly Block[], options: TerminalOptions): string {
  const columns = Math.max(MIN_COLUMNS, Math.min(options.columns, MAX_COLUMNS));
  return blocks
    .map((block, index) => {
      const [first = '', ...others] = linesOf(block, columns).flatMap((line) => split(line, columns));
      const isBold = options.colours && (index === 0 || block.kind !== 'text');
      return [isBold ? `\x1b[1m${first}\x1b[0m` : first, ...others].join('\n');
    })
    .join('\n\n');
}

function linesOf(block: Block, columns: number): readonly string[] {
  switch (block.kind) {
    case 'heading':
      return [block.text];
    case 'text':
    case 'preformatted':
      return block.lines.flatMap((line) => paragraph(lineText(line), columns, '  '));
    case 'list':
      return [block.title, ...block.items.flatMap((item) => itemLines(item, columns, true))];
    case 'table':
      return tableLines([block.head, ...block.rows], columns);
  }
}

/** Each part is escaped on its own, because it could start like a workflow command. */
function split(line: string, columns: number): readonly string[] {
  // A line that the terminal itself wraps is still copied as one.
  const isCommand = line.startsWith(COMMAND_INDENT) && !line.trimStart().startsWith('#');
  if (isCommand || UNBREAKABLE.test(line)) return [logText(line)];
  const characters = [...logText(line)];
  const first = characters.slice(0, columns).join('');
  return characters.length <= columns ? [first] : [first, ...split(characters.slice(columns).join(''), columns)];
}

/** A first cell that does not fit gets a line of its own above the rest of its row. */
function tableLines(table: readonly (readonly string[])[], columns: number): readonly string[] {
  const rows = table.map((row) => row.map((cell) => logText(visible(cell))));
  const [, ...widths] = (rows[0] ?? []).map((_, index) => Math.max(...rows.map((row) => row[index]?.length ?? 0)));
  const available = columns - widths.reduce((sum, width) => sum + width + 2, 0);
  const nameWidth = Math.max(0, ...rows.map(([name = '']) => name.length).filter((length) => length <= available));
  return rows.flatMap(([name = '', ...cells]) => {
    const rest = cells.map((cell, index) => cell.padEnd(widths[index] ?? 0));
    const line = (first: string): string => [first.padEnd(nameWidth), ...rest].join('  ').trimEnd();
    return name.length <= nameWidth ? [line(name)] : [name, line('')];
  });
}
