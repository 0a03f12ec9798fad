// How `init`, `move` and `export` write to the terminal. Each paragraph is followed by a blank line.

import type { Block } from '../report/block.js';
import { render } from './output.js';

/** Prints text that is already escaped, as a paragraph. */
export function print(text: string): void {
  process.stdout.write(`${text}\n\n`);
}

export function show(blocks: readonly Block[]): void {
  if (blocks.length > 0) print(render(blocks));
}

export function say(message: string): void {
  show([{ kind: 'text', lines: [message] }]);
}
