// How `init`, `move` and `export` write to the terminal. Each paragraph is followed by a blank line.

import { type Block, textBlocks } from '#core/report/block.js';
import { render } from './output.js';

export function show(blocks: readonly Block[]): void {
  if (blocks.length > 0) process.stdout.write(`${render(blocks)}\n\n`);
}

/** Prints one paragraph, or nothing if there are no lines. */
export function say(...lines: readonly string[]): void {
  show(textBlocks(lines));
}
