import { type Block, lineText, type TableBlock } from '../block.js';
import { escapeForLog, escapeInvisible } from '../formats/escape.js';
import { renderItem } from '../formats/item-lines.js';
import { layOutParagraph } from '../formats/paragraph.js';
import type { TerminalOptions } from '../formats/terminal.js';
import { hasUnbreakableText } from '../formats/unbreakable-text.js';
import { withWorkflowAdvice } from '../formats/workflow-advice.js';

const MAX_COLUMNS = 80;
const MIN_COLUMNS = 20;
/** How far the commands of an item or a paragraph are indented. */
const COMMAND_INDENT = '    ';
const COLUMN_GAP = '  ';

/** Renders a status within 80 columns, without shortening any name, path or command. */
export function statusToTerminal(blocks: readonly Block[], options: TerminalOptions): string {
  const columns = Math.max(MIN_COLUMNS, Math.min(options.columns, MAX_COLUMNS));
  return withWorkflowAdvice(blocks)
    .map((block, index) => {
      const [first = '', ...others] = renderBlock(block, columns).flatMap((line) => breakLongLine(line, columns));
      const startsWithHeading = index === 0 || block.kind !== 'text';
      return [options.colours && startsWithHeading ? `\x1b[1m${first}\x1b[0m` : first, ...others].join('\n');
    })
    .join('\n\n');
}

function renderBlock(block: Block, columns: number): readonly string[] {
  switch (block.kind) {
    case 'heading':
      return [block.text];
    case 'text':
    case 'preformatted':
      return block.lines.flatMap((line) => layOutParagraph(lineText(line), columns, '  '));
    case 'list':
      return [block.title, ...block.items.flatMap((item) => renderItem(item, columns, { isInList: true }))];
    case 'table':
      return renderTable(block, columns);
  }
}

/**
 * Breaks a line that is still too long after word wrapping, such as a path. Each piece is escaped on its own, because
 * it could start like a workflow command.
 */
function breakLongLine(line: string, columns: number): readonly string[] {
  // Text that the operator pastes is left for the terminal to wrap, because it is then still copied as one line.
  const isCommand = line.startsWith(COMMAND_INDENT) && !line.trimStart().startsWith('#');
  if (isCommand || hasUnbreakableText(line)) return [escapeForLog(line)];
  const characters = [...escapeForLog(line)];
  const first = characters.slice(0, columns).join('');
  if (characters.length <= columns) return [first];
  return [first, ...breakLongLine(characters.slice(columns).join(''), columns)];
}

/** The first column has the hosts' names. A name that does not fit gets a line of its own above the rest of its row. */
function renderTable(table: TableBlock, columns: number): readonly string[] {
  const rows = [table.head, ...table.rows].map((row) => row.map((cell) => escapeForLog(escapeInvisible(cell))));
  const widths = table.head.map((_, index) => Math.max(...rows.map((row) => row[index]?.length ?? 0)));
  const valueWidths = widths.slice(1);
  const roomForNames = columns - valueWidths.reduce((sum, width) => sum + width + COLUMN_GAP.length, 0);
  const nameLengths = rows.map(([name = '']) => name.length);
  const nameWidth = Math.max(0, ...nameLengths.filter((length) => length <= roomForNames));
  return rows.flatMap(([name = '', ...values]) => {
    const padded = values.map((value, index) => value.padEnd(valueWidths[index] ?? 0));
    const formatLine = (first: string): string => [first.padEnd(nameWidth), ...padded].join(COLUMN_GAP).trimEnd();
    return name.length <= nameWidth ? [formatLine(name)] : [name, formatLine('')];
  });
}
