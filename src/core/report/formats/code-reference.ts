import { describeCodeReference } from '#core/messages/manual.js';
import { type Block, lineText, textBlocks } from '../block.js';

/**
 * If the blocks show a message code, adds a line that says where to look it up. The line follows the last block with a
 * code. If that block ends a report of several blocks, the line precedes it, so that the next command stays last.
 * @param checkAndMarkShown says whether an earlier report of this run has had the line.
 */
export function withCodeReference(
  blocks: readonly Block[],
  checkAndMarkShown: (text: string) => boolean = () => false,
): readonly Block[] {
  const last = blocks.findLastIndex(showsCode);
  const reference = describeCodeReference();
  if (last < 0 || checkAndMarkShown(reference)) return blocks;
  const position = Math.max(1, Math.min(last + 1, blocks.length - 1));
  return blocks.toSpliced(position, 0, ...textBlocks([reference]));
}

/** `lineText` puts an item's code last, which is also where a plain line has one. */
function showsCode(block: Block): boolean {
  if (block.kind !== 'list' && block.kind !== 'text') return false;
  const lines = block.kind === 'list' ? block.items : block.lines;
  return lines.some((line) => / \[[a-z\d-]+\]$/.test(lineText(line)));
}
