import { withGivenOptions } from '../options.js';
import { commandHeading, type Item, labelled } from './block.js';
import { commandLines } from './command-lines.js';
import { visible } from './escape.js';
import { paragraph } from './paragraph.js';

/** A problem on a terminal: its code, its text, and then each command on a line of its own. */
export function itemLines(item: Item, columns: number, isListed: boolean): readonly string[] {
  const { code, text, lead = text, commands = [], remedy } = item;
  const coded = labelled(item, code === null ? lead : `[${code}] ${lead}`);
  const indent = isListed ? '  ' : '';
  const commandIndent = `${indent}  `;
  return [
    ...paragraph(isListed ? `- ${coded}` : coded, columns, indent, remedy),
    ...commands.flatMap(({ command }, index) => [
      ...commandHeading(commands, index).map((heading) => commandIndent + visible(heading)),
      ...commandLines(withGivenOptions(command), columns, commandIndent),
    ]),
  ];
}
