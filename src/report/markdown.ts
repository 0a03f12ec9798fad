import type { Block, Item } from './block.js';
import { code, prose, visible } from './escape.js';

/** Size limits in UTF-8 bytes, which is also safe for the limits that GitHub counts in characters. */
export const LIMITS = {
  /** Each of `output.summary` and `output.text` of a check run allows 65,535 characters. */
  checkRun: 60_000,
  /** An issue's body allows 65,536 characters. */
  issue: 60_000,
  /** The runner discards a job summary larger than 1,048,576 bytes. */
  jobSummary: 1_000_000,
} as const;

/** These limits are tried in order until the text fits. */
const ROW_LIMITS = [10_000, 1_000, 200, 50, 10, 3, 0];

/**
 * Renders at most `bytes` bytes of Markdown. A shortened list or table shows how many rows were omitted. Message codes
 * link to the URL `docs` unless it is null.
 */
export function toMarkdown(blocks: readonly Block[], bytes: number, docs: string | null): string {
  let text = '';
  for (const maxRows of ROW_LIMITS) {
    text = blocks.map((block) => render(block, maxRows, docs)).join('\n\n');
    if (Buffer.byteLength(text) <= bytes) return text;
  }
  return truncate(text, bytes);
}

/**
 * Truncates to at most `bytes` bytes of UTF-8, ending in `…`. A partial name could be mistaken for another name, so the
 * cut is between words unless that would lose half of the text.
 */
export function truncate(text: string, bytes: number): string {
  if (Buffer.byteLength(text) <= bytes) return text;
  const start = Buffer.from(text).subarray(0, bytes - Buffer.byteLength(' …'));
  // A character that was cut in two is replaced by U+FFFD.
  const whole = start.toString().replace(/\uFFFD+$/, '');
  const words = whole.replace(/\s+\S*$/, '');
  return words.length > whole.length / 2 ? `${words} …` : `${whole}…`;
}

function render(block: Block, maxRows: number, docs: string | null): string {
  switch (block.kind) {
    case 'heading':
      return `### ${code(block.text)}`;
    case 'text':
      return block.lines
        .map((line) => (typeof line === 'string' ? prose(line) : `${link(line, docs)}${prose(line.text)}`))
        .join('  \n');
    case 'preformatted':
      return ['```text', ...block.lines.map((line) => line.replaceAll('`', "'")), '```'].join('\n');
    case 'list': {
      const items = block.items
        .slice(0, maxRows)
        .map((item) => `- ${link(item, docs)}${prose(item.text)}${commandsOf(item)}`);
      return [`**${block.title}**`, '', ...items, ...missing(block.items.length - maxRows)].join('\n');
    }
    case 'table': {
      const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
      const rows = block.rows.slice(0, maxRows).map((cells) => row(cells.map(prose)));
      const table = [
        row(block.head),
        row(block.head.map(() => '---')),
        ...rows,
        '',
        ...missing(block.rows.length - maxRows),
      ];
      return [
        block.isExpanded ? '<details open>' : '<details>',
        `<summary>${block.title}</summary>`,
        '',
        ...table,
        '</details>',
      ].join('\n');
    }
  }
}

/** No line can close the fence, because each starts with a comment sign or a program. */
function commandsOf({ commands = [] }: Item): string {
  const lines = commands.flatMap(({ host, command }) => (host === null ? [command] : [`# on ${host}`, command]));
  return lines.length === 0 ? '' : ['', '```sh', ...lines.map((line) => visible(line)), '```'].join('\n  ');
}

function missing(rows: number): readonly string[] {
  return rows > 0 ? [`_and ${rows} more_`] : [];
}

function link({ code: kind }: Item, docs: string | null): string {
  if (kind === null) return '';
  return docs === null ? `**${kind}**: ` : `[**${kind}**](${docs}#${kind}): `;
}
