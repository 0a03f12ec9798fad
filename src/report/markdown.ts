import { locationOf } from '../problem.js';
import { type Block, commandHeading, type Item, type Line, labelled } from './block.js';
import { code, linkedProse, outsideTable, prose, visible } from './escape.js';

/** Size limits in UTF-8 bytes, which is also safe for the limits that GitHub counts in characters. */
export const LIMITS = {
  /** Each of `output.summary` and `output.text` of a check run allows 65,535 characters. */
  checkRun: 60_000,
  /** The body of an issue or a comment allows 65,536 characters. */
  issue: 60_000,
  /** The runner discards a job summary larger than 1,048,576 bytes. */
  jobSummary: 1_000_000,
} as const;

/** Where the inventory can be read on the web. */
export interface WebSource {
  readonly repositoryUrl: string;
  readonly commit: string;
}

/** These limits are tried in order until the text fits. */
const ROW_LIMITS = [10_000, 1_000, 200, 50, 10, 3, 0];

/**
 * Renders at most `bytes` bytes of Markdown. A shortened list or table shows how many rows were omitted. Message codes
 * link to the URL `docs`, and locations to `source`, unless these are null.
 */
export function toMarkdown(
  blocks: readonly Block[],
  bytes: number,
  docs: string | null,
  source: WebSource | null = null,
): string {
  let text = '';
  for (const maxRows of ROW_LIMITS) {
    text = blocks.map((block) => render(block, maxRows, docs, source)).join('\n\n');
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

function render(block: Block, maxRows: number, docs: string | null, source: WebSource | null): string {
  switch (block.kind) {
    case 'heading':
      return `### ${code(block.text)}`;
    case 'text': {
      const lines = block.lines.map((line) => summaryLine(line, docs, source));
      if (!block.hasHeadline) return lines.join('  \n');
      return [`**${lines[0]}**`, '', ...lines.slice(1).map((line) => `- ${line}`)].join('\n').trimEnd();
    }
    case 'preformatted': {
      // The first line of a diff has the counts.
      const shown = block.isDiff ? block.lines.slice(0, maxRows + 1) : block.lines;
      const lines = shown.map((line) => line.replaceAll('`', "'"));
      return [
        block.isDiff ? '```diff' : '```text',
        ...lines,
        '```',
        ...missing(block.lines.length - shown.length),
      ].join('\n');
    }
    case 'list': {
      const items = block.items
        .slice(0, maxRows)
        .map(
          (item) =>
            `- ${item.code === null ? '' : `${link(item.code, docs)}: `}${itemText(item, item.lead ?? item.text, source)}${commandsOf(item)}`,
        );
      return [`**${block.title}**`, '', ...items, ...missing(block.items.length - maxRows)].join('\n');
    }
    case 'table': {
      const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
      const kept = new Set([...new Set([...(block.keyRows ?? []), ...block.rows.keys()])].slice(0, maxRows));
      const rows = block.rows.filter((_, index) => kept.has(index)).map((cells) => row(cells.map(prose)));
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
  const lines = commands.flatMap(({ command }, index) => [...commandHeading(commands, index), command]);
  return lines.length === 0 ? '' : ['', '```sh', ...lines.map((line) => visible(line)), '```'].join('\n  ');
}

function missing(rows: number): readonly string[] {
  return rows > 0 ? [`_and ${rows} more_`] : [];
}

function link(messageCode: string, docs: string | null): string {
  return docs === null ? `**${messageCode}**` : `[**${messageCode}**](${docs}#${messageCode})`;
}

/** The code comes last, because the text already starts with a severity and a location. */
function summaryLine(line: Line, docs: string | null, source: WebSource | null): string {
  if (typeof line === 'string') return outsideTable(prose(line));
  return `${itemText(line, labelled(line, line.text), source)}${line.code === null ? '' : ` (${link(line.code, docs)})`}`;
}

function itemText({ locations = [] }: Item, text: string, source: WebSource | null): string {
  const links = locations.flatMap(({ file, line, commit }): (readonly [label: string, url: string])[] => {
    if (source === null || file === null) return [];
    const url = `${source.repositoryUrl}/blob/${commit ?? source.commit}/${encodePath(file)}${line === null ? '' : `#L${line}`}`;
    const label = locationOf({ file, line }) ?? file;
    return [[text.includes(label) ? label : file, url]];
  });
  const markdown = outsideTable(linkedProse(text, new Map(links)));
  const [first] = links;
  // A path with spaces is not one word.
  return first === undefined || markdown.includes(first[1]) ? markdown : `${markdown} [${code(first[0])}](${first[1]})`;
}

/** Also encodes parentheses, which would end a Markdown link. */
function encodePath(path: string): string {
  return encodeURIComponent(path.toWellFormed()).replaceAll('%2F', '/').replaceAll('(', '%28').replaceAll(')', '%29');
}
