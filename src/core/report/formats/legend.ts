// A report shows a placeholder, such as `HIDDEN_ANSIBLE_USER`, in place of each confidential value. Its legend says
// what the placeholders stand for.

import { type Block, lineText, textBlocks } from '../block.js';

/** For each placeholder, a sentence that says what it stands for. */
export type Legend = ReadonlyMap<string, string>;

/** The sentences about the placeholders that occur in a text. */
export function legendFor(text: string, legend: Legend): readonly string[] {
  return [...new Set(text.match(/HIDDEN_\w+/g))].flatMap((placeholder) => legend.get(placeholder) ?? []);
}

/** Ends a report with an explanation of the placeholders that it shows. */
export function withLegend(blocks: readonly Block[], legend: Legend | undefined): readonly Block[] {
  if (legend === undefined || legend.size === 0) return blocks;
  const text = blocks.flatMap(listTexts).join(' ');
  return [...blocks, ...textBlocks(legendFor(text, legend))];
}

/** The texts of a block that can contain a placeholder. */
function listTexts(block: Block): readonly string[] {
  if (block.kind === 'heading') return [block.text];
  if (block.kind === 'table') return block.rows.flat();
  const lines = block.kind === 'list' ? block.items : block.lines;
  const commands = lines.flatMap((line) => (typeof line === 'string' ? [] : (line.commands ?? [])));
  return [...lines.map(lineText), ...commands.map(({ command }) => command)];
}
