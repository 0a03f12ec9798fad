import { locationOf } from '#core/messages/problem.js';
import {
  type Block,
  describeWhereToRun,
  FOLDS,
  type Item,
  type ItemLocation,
  type Line,
  type ListBlock,
  type PreformattedBlock,
  prefixLabel,
  type TableBlock,
  type TextBlock,
} from '../block.js';
import { code, escapeInvisible, escapeProse, escapeProseWithLinks, outsideTable } from './escape.js';
import { linkForm, withWorkflowAdvice } from './workflow-advice.js';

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

/** What the report links to. Null means that there is nothing to link to. */
interface LinkTargets {
  /** The URL of the page that explains the message codes. */
  readonly docs: string | null;
  readonly source: WebSource | null;
}

/** The most rows that a list, table or diff may have. These limits are tried in order until the text fits. */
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
  const shown = withWorkflowAdvice(blocks, { linksForm: true });
  const byFold = Map.groupBy(shown, ({ fold }) => fold);
  let text = '';
  for (const maxRows of ROW_LIMITS) {
    const parts = [undefined, ...FOLDS].flatMap((title) => {
      const content = byFold
        .get(title)
        ?.map((block) => renderBlock(block, maxRows, { docs, source }))
        .join('\n\n');
      if (content === undefined) return [];
      return title === undefined ? content : `<details>\n<summary>${title}</summary>\n\n${content}\n\n</details>`;
    });
    text = parts.join('\n\n');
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

function renderBlock(block: Block, maxRows: number, targets: LinkTargets): string {
  switch (block.kind) {
    case 'heading':
      return `### ${code(block.text)}`;
    case 'text':
      return renderText(block, targets);
    case 'preformatted':
      return renderPreformatted(block, maxRows);
    case 'list':
      return renderList(block, maxRows, targets);
    case 'table':
      return renderTable(block, maxRows);
  }
}

function renderText(block: TextBlock, targets: LinkTargets): string {
  const isChoice = (line: Line): line is Item => typeof line !== 'string' && line.isChoice === true;
  const lines = block.lines.flatMap((line) => (isChoice(line) ? [] : renderSummaryLine(line, targets)));
  const choices = block.lines.filter(isChoice).map((item) => renderListItem(item, targets));
  // Two spaces at the end of a line are a line break.
  if (!block.hasHeadline) return [lines.join('  \n'), '', ...choices].join('\n').trimEnd();
  const [headline, ...others] = lines;
  const body = others.length > 1 ? others.map((line) => `- ${line}`) : others;
  return [headline ? `**${headline}**` : '', '', ...body].join('\n').trim();
}

/** The code comes last, because the text already starts with a severity and a location. */
function renderSummaryLine(line: Line, { docs, source }: LinkTargets): string {
  if (typeof line === 'string') return linkForm(outsideTable(escapeProse(line)));
  const text = linkForm(renderWithLocationLinks(line, prefixLabel(line, line.text), source));
  return (line.code === null ? text : `${text} (${renderMessageCode(line.code, docs)})`).trim();
}

function renderPreformatted({ lines, isDiff }: PreformattedBlock, maxRows: number): string {
  // Only a diff is shortened. Its first line has the counts, and is always kept.
  const shown = isDiff ? lines.slice(0, maxRows + 1) : lines;
  // A backtick in the text could close the fence.
  const escaped = shown.map((line) => line.replaceAll('`', "'"));
  const openingFence = isDiff ? '```diff' : '```text';
  return [openingFence, ...escaped, '```', ...describeOmittedRows(lines.length - shown.length)].join('\n');
}

function renderListItem(item: Item, { docs, source }: LinkTargets): string {
  const prefix = item.code === null ? '' : `${renderMessageCode(item.code, docs)}: `;
  const text = linkForm(renderWithLocationLinks(item, item.lead ?? item.text, source));
  return `- ${prefix}${text}${renderCommands(item)}`;
}

function renderList({ title, items }: ListBlock, maxRows: number, targets: LinkTargets): string {
  const lines = items.slice(0, maxRows).map((item) => renderListItem(item, targets));
  return [`**${title}**`, '', ...lines, ...describeOmittedRows(items.length - maxRows)].join('\n');
}

function renderTable({ title, isExpanded, head, rows, keyRows = [] }: TableBlock, maxRows: number): string {
  const indexesByPriority = [...new Set([...keyRows, ...rows.keys()])];
  const keptIndexes = new Set(indexesByPriority.slice(0, maxRows));
  const keptRows = rows.filter((_, index) => keptIndexes.has(index));
  return [
    isExpanded ? '<details open>' : '<details>',
    `<summary>${title}</summary>`,
    '',
    renderRow(head),
    renderRow(head.map(() => '---')),
    ...keptRows.map((cells) => renderRow(cells.map(escapeProse))),
    '',
    ...describeOmittedRows(rows.length - maxRows),
    '</details>',
  ].join('\n');
}

function renderRow(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |`;
}

/** A code block within a list item. No line can close its fence, because each starts with `#` or a program. */
function renderCommands({ commands = [] }: Item): string {
  if (commands.length === 0) return '';
  const lines = commands.flatMap(({ command }, index) => [...describeWhereToRun(commands, index), command]);
  return ['', '```sh', ...lines.map((line) => escapeInvisible(line)), '```'].join('\n  ');
}

function describeOmittedRows(rows: number): readonly string[] {
  return rows > 0 ? [`_and ${rows} more_`] : [];
}

function renderMessageCode(messageCode: string, docs: string | null): string {
  return docs === null ? `**${messageCode}**` : `[**${messageCode}**](${docs}#${messageCode})`;
}

/** Renders an item's text. Where it names one of the item's locations, such as `hosts.yml:12`, that word is a link. */
function renderWithLocationLinks({ locations = [], url }: Item, text: string, source: WebSource | null): string {
  if (url !== undefined) {
    const label = url.slice(url.lastIndexOf('/') + 1);
    return escapeProseWithLinks(text.replace(url, label), new Map([[label, url]]));
  }
  const links = locations.flatMap((location) => buildLink(location, text, source) ?? []);
  const urlsByLabel = new Map(links.map(({ label, url }) => [label, url]));
  const markdown = outsideTable(escapeProseWithLinks(text, urlsByLabel));
  // Only single words become links, so a path with spaces gets none. The first link is then appended.
  const [first] = links;
  if (first === undefined || markdown.includes(first.url)) return markdown;
  return `${markdown} [${code(first.label)}](${first.url})`;
}

/** The label is `FILE:LINE` if the text names the location in that form, and otherwise the file. */
function buildLink(
  location: ItemLocation,
  text: string,
  source: WebSource | null,
): { readonly label: string; readonly url: string } | null {
  const { file, line, commit } = location;
  if (source === null || file === null) return null;
  const fragment = line === null ? '' : `#L${line}`;
  const url = `${source.repositoryUrl}/blob/${commit ?? source.commit}/${encodePath(file)}${fragment}`;
  const fileAndLine = locationOf(location) ?? file;
  return { label: text.includes(fileAndLine) ? fileAndLine : file, url };
}

/** Also encodes parentheses, which would end a Markdown link. */
export function encodePath(path: string): string {
  return encodeURIComponent(path.toWellFormed()).replaceAll('%2F', '/').replaceAll('(', '%28').replaceAll(')', '%29');
}
