import { type Block, lineText } from './block.js';

/** For each placeholder of a confidential value, such as `HIDDEN_ANSIBLE_USER`, a sentence that says what it stands for. */
export type Legend = ReadonlyMap<string, string>;

/** The sentences about the placeholders that occur in a text. */
export function legendFor(text: string, legend: Legend): readonly string[] {
  return [...new Set(text.match(/HIDDEN_\w+/g))].flatMap((placeholder) => legend.get(placeholder) ?? []);
}

/** Ends a report with an explanation of the placeholders that it shows. */
export function withLegend(blocks: readonly Block[], legend: Legend | undefined): readonly Block[] {
  const lines = legend === undefined || legend.size === 0 ? [] : legendFor(blocks.flatMap(textsOf).join(' '), legend);
  return lines.length === 0 ? blocks : [...blocks, { kind: 'text', lines }];
}

function textsOf(block: Block): readonly string[] {
  if (block.kind === 'heading') return [block.text];
  if (block.kind === 'table') return block.rows.flat();
  const lines = block.kind === 'list' ? block.items : block.lines;
  const commands = lines.flatMap((line) => (typeof line === 'string' ? [] : (line.commands ?? [])));
  return [...lines.map(lineText), ...commands.map(({ command }) => command)];
}
